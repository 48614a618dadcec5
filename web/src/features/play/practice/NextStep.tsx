import { useEffect, useMemo } from "preact/hooks";
import { playerName } from "../../../account/knownNames";
import { remembered } from "../../../account/remembered";
import { readyNetwork } from "../../../chain/networkState";
import { Failure, useAction } from "../../../chain/useAction";
import { t } from "../../../ui/language";

/** The key in `localStorage` that is set once the sign-up sheet has opened by itself. */
const OFFERED = "sign-up offered";
/** How long the player can enjoy a first win before the sign-up sheet opens. */
const CELEBRATION_MS = 1_800;

interface NextStepProps {
  readonly hasWon: boolean;
  /** The URL of the page on which the player finds an opponent. */
  readonly overviewPath: string;
}

/**
 * The row on a practice game's result card that leads to games against people. A visitor is offered an account. The
 * sheet opens by itself only once per browser, after the first win.
 */
export function NextStep({ hasWon, overviewPath }: NextStepProps) {
  const { run, problem } = useAction();
  const left = useMemo(() => new AbortController(), []);
  const account = remembered.value?.address;
  const isReady = readyNetwork() !== undefined;
  const open = (): void =>
    run(async () => {
      localStorage.setItem(OFFERED, "");
      await (await import("../../../account/SignUpSheet")).signUp(left.signal);
    });
  useEffect(() => () => left.abort(), []);
  useEffect(() => {
    if (!hasWon || !isReady || account !== undefined) return undefined;
    const timer = setTimeout(() => localStorage.getItem(OFFERED) === null && open(), CELEBRATION_MS);
    return () => clearTimeout(timer);
  }, [isReady, account]);
  if (!isReady) return null;
  const name = account && playerName(account);
  const detail = name ? t("You play as {name}.", { name }) : t("Get a rating and earn items.");
  return (
    <>
      <div class="result-row">
        <div>
          <strong>{t("Play real opponents")}</strong>
          <small key={detail}>{detail}</small>
        </div>
        {account === undefined ? (
          <button onClick={open}>{t("Sign up")}</button>
        ) : (
          <a class="button" href={overviewPath}>
            {t("Play online")}
          </a>
        )}
      </div>
      <Failure problem={problem} />
    </>
  );
}
