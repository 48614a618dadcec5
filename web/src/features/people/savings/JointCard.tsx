import { useMemo } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { accountText } from "../../../account/knownNames";
import { ActionForm } from "../../../chain/useAction";
import type { SavingsProps } from "./forms";
import { jointOf, sendJoint, signJoint, type Joint } from "./joint";
import { t } from "../../../ui/language";

export const CopyLink = ({ path }: { readonly path: string }) => (
  <ActionForm
    label={t("Copy page link")}
    action={() => navigator.clipboard.writeText(location.origin + path).then(() => t("Copied"))}
  />
);

/**
 * Shows a Safe transaction that all owners must sign, decoded from a shared link: what it does, whose signatures are
 * missing, and a button to sign or execute it.
 */
export function JointCard({ user, savings, query }: SavingsProps & { readonly query: string }) {
  const { route } = useLocation();
  const path = `/wallet/savings/${savings.safe}`;
  const joint = useMemo((): Joint | string => {
    try {
      return jointOf(user.site, savings, query);
    } catch (error) {
      return (error as Error).message;
    }
  }, [savings, query]);
  if (typeof joint === "string") return <p class="problem">{joint}</p>;
  const others = joint.missing.filter((owner) => owner !== user.address);
  const sign = async (): Promise<string> => {
    route(`${path}?${await signJoint(user, joint)}`, true);
    return t("Signed. Send the link to the other owners.");
  };
  const send = async (): Promise<string> => {
    const { label } = await sendJoint(user, joint);
    route(path, true);
    return label;
  };
  return (
    <section class="panel" aria-label={t("Transaction for all owners to sign")}>
      <h2>{t("Transaction for all owners to sign")}</h2>
      <ul>
        {joint.steps.map(({ text }) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      <p class="problem">
        {t(
          "A thief who has the key can also send this link. Before you sign, speak to the account holder and compare the addresses.",
        )}
      </p>
      {others.length > 0 && (
        <p>
          {t("Signatures needed: {owners}", { owners: joint.missing.map((owner) => accountText(owner)).join(", ") })}
        </p>
      )}
      {others.length === 0 && <ActionForm key="send" look="primary" label={t("Execute")} action={send} />}
      {joint.missing.includes(user.address) && (
        <ActionForm
          key="sign"
          look={others.length > 0 ? "primary" : undefined}
          label={t("Sign (no gas)")}
          action={sign}
        />
      )}
      {joint.signatures.size > 0 && <CopyLink path={`${path}?${query}`} />}
    </section>
  );
}
