import { isInForce, type AttestationKind, type EasAttestation } from "../../../../protocol/apps/eas/attestations";
import { Address } from "../explorer/parts";
import { t } from "../../ui/language";
import { Badge } from "../../ui/parts";
import { momentText } from "../../ui/text";
import type { Marks } from "./attestations";

export const KINDS: Readonly<Record<AttestationKind, string>> = {
  trace: t("Supply chain trace"),
  notice: t("Public notice"),
  credit: t("Credit record"),
  identity: t("Identity check"),
  consent: t("Consent"),
};

export const Writer = ({ writer, isCertified }: { readonly writer: string; readonly isCertified: boolean }) => (
  <>
    <Address id={writer} />{" "}
    <Badge
      word={isCertified ? "active" : "unknown"}
      text={isCertified ? t("certified attester") : t("not certified")}
    />
  </>
);

/** Shows a badge if an attestation has been revoked or is no longer valid. */
export const Ended = ({ attestation, now }: { readonly attestation: EasAttestation; readonly now: number }) =>
  !isInForce(attestation, now) && (
    <Badge word="failed" text={attestation.revoked ? t("revoked by attester") : t("no longer valid")} />
  );

export const AttestationLink = ({
  attestation: { uid, kind, lot, text },
}: {
  readonly attestation: EasAttestation;
}) => (
  <a href={`/attestations/${uid}`}>
    <bdi>{lot === undefined ? (text ?? KINDS[kind]) : `${lot}: ${text}`}</bdi>
  </a>
);

/** Shows who created an attestation, and when. */
export const Byline = ({ attestation, marks }: { readonly attestation: EasAttestation; readonly marks: Marks }) => (
  <div class="byline">
    <Writer writer={attestation.writer} isCertified={marks.certified.includes(attestation.writer)} />{" "}
    <span class="muted ago">{momentText(attestation.time)}</span> <Ended attestation={attestation} now={marks.now} />
  </div>
);

export const Caution = () => (
  <p class="muted">
    {t(
      "An attestation proves who published it and when, but not that it is true. Anyone can publish one under any lot name, so check the attester. Certified attesters are the accounts that this network currently allows to issue tokens.",
    )}
  </p>
);
