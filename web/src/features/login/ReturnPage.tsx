import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { PORTAL_PATH, RETURN_PATH, type AccountLogins } from "../../../../protocol/api/identity";
import { useSignal } from "@preact/signals";
import { t } from "../../ui/language";
import { Title } from "../../ui/parts";
import { Failure, useAction } from "../../chain/useAction";
import { askIdentity, finishLogin, rethrow, takeVisit } from "./identity";
import { shown } from "./LoginsPage";

const LOGINS_PATH = "/account/logins";

/**
 * Callback page that Google and Apple redirect the player to. It completes the login or account linking that this tab
 * started.
 */
export function ReturnPage() {
  const { problem, run } = useAction();
  const { route } = useLocation();
  const again = useSignal(LOGINS_PATH);
  const finish = async (): Promise<void> => {
    const visit = takeVisit();
    const response = (location.hash || location.search).slice(1);
    history.replaceState(null, "", RETURN_PATH);
    if (visit === null) return rethrow({ code: "PROVIDER_REJECTED" });
    const given = { provider: visit.provider, flow: visit.flow, response };
    if ("query" in visit) {
      again.value = `${PORTAL_PATH}?${visit.query}`;
      return finishLogin(visit.query, { bound: given });
    }
    const { proof } = visit;
    shown.value = { proof, ...(await askIdentity<AccountLogins>("account", { proof, bind: given })) };
    route(LOGINS_PATH, true);
  };
  useEffect(() => run(finish), []);
  return (
    <>
      <Title text={t("Logins")} />
      <Failure problem={problem} />
      <p>{problem === undefined ? t("Loading…") : <a href={again.value}>{t("Back")}</a>}</p>
    </>
  );
}
