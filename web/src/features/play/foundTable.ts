import type { SessionId } from "../../../../sdk/layer2/terms";
import type { FoundTable } from "../../../../sdk/site/seatToken";

let latest: FoundTable | undefined;

/** Hands the table that matchmaking has found to the table's page, which knows only the name in its URL. */
export function keepFoundTable(table: FoundTable): void {
  latest = table;
}

/** Returns the session together with its confirmed seat, if matchmaking has just found it. */
export function takeFoundTable(session: SessionId): FoundTable {
  const found = latest;
  latest = undefined;
  return found?.opening === session.opening ? found : session;
}
