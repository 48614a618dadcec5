import type { Position } from "../../../../../sdk/board/host";
import type { PastState } from "../../../../../sdk/board/localTable";
import { t } from "../../../ui/language";
import { showSheet } from "../../../ui/Sheet";
import { Glyph } from "../board/Glyph";
import { WithHistory, type GameRecord } from "./WithHistory";

type Outcome = Pick<Position, "state" | "shares">;

/** Opens a sheet that compares a game's displayed outcome with the one that its rules give for its moves. */
export function showVerification(record: GameRecord, shown: Outcome): void {
  showSheet(t("Verify this game"), (done) => (
    <>
      <div role="status">
        <WithHistory record={record}>{(history) => <Verdict history={history} shown={shown} />}</WithHistory>
      </div>
      {typeof record === "string" ? (
        <>
          <p>
            {t(
              "The moves and the rules came from this site. To check them against the blockchain, open the game in the explorer and verify its batch.",
            )}
          </p>
          <a class="button" href={`/explorer/sessions/${record}`} onClick={done}>
            {t("Open in the explorer")}
          </a>
        </>
      ) : (
        <p>
          {t(
            "This game ran only in your browser, with the same smart contract that decides online games. Online games are also recorded on the blockchain, where anyone can check them.",
          )}
        </p>
      )}
    </>
  )).catch(() => undefined);
}

function Verdict({ history, shown }: { readonly history: readonly PastState[]; readonly shown: Outcome }) {
  const end = history.at(-1);
  if (end?.state !== shown.state || `${end.shares}` !== `${shown.shares}`) {
    return <p class="problem">{t("The recorded moves lead to a different result than this page shows.")}</p>;
  }
  return (
    <p class="verified">
      <Glyph name="verify" />
      {t("Your browser checked every move against the game’s rules. They lead to this result.")}
    </p>
  );
}
