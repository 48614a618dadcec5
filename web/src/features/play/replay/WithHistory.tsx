import type { ComponentChildren } from "preact";
import type { LocalTable, PastState } from "../../../../../sdk/board/localTable";
import { server } from "../../../chain/networkState";
import { useCachedQuery } from "../../../chain/queries";
import { t } from "../../../ui/language";

/** Polling interval for a game whose last moves have not been posted to layer 1 yet. */
const POSTED_MS = 8_000;

/** Where a game's history comes from: the table of a local game, or the session ID of a game on layer 2. */
export type GameRecord = Pick<LocalTable, "history"> | string;

interface WithHistoryProps<Record> {
  readonly record: Record;
  readonly children: (history: readonly PastState[]) => ComponentChildren;
}

/** Renders its children with the history of a finished game, or else says why that history is not available. */
export const WithHistory = ({ record, children }: WithHistoryProps<GameRecord>) =>
  typeof record === "string" ? <Posted record={record}>{children}</Posted> : <>{children(record.history)}</>;

/** Recomputes a session's states from its posted moves. Returns the reason as text if that is impossible. */
async function readHistory(sessionId: string): Promise<readonly PastState[] | string> {
  const { playedGame } = await import("./gameFrames");
  try {
    return (await playedGame(server, sessionId)).frames;
  } catch (error) {
    if (error instanceof RangeError) return error.message;
    throw error;
  }
}

const isComplete = (found: readonly PastState[] | string | undefined): boolean =>
  typeof found === "string" || Boolean(found?.at(-1)?.shares);

function Posted({ record, children }: WithHistoryProps<string>) {
  const { value, failure } = useCachedQuery(`history ${record}`, () => readHistory(record), {
    topics: [record],
    everyMs: (found) => (isComplete(found) ? undefined : POSTED_MS),
  });
  if (typeof value === "string") {
    return <p class="problem">{t("This game cannot be replayed. {game}", { game: value })}</p>;
  }
  if (value !== undefined && isComplete(value)) return <>{children(value)}</>;
  if (failure !== undefined) return <p class="problem">{t("The moves failed to load. Retrying…")}</p>;
  return (
    <p class="muted">
      {value === undefined
        ? t("Loading…")
        : t("A recent game appears here automatically once it is posted. Old games are not stored.")}
    </p>
  );
}
