import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import { tableName } from "../../../../../protocol/layer2/tableName";
import type { SessionId } from "../../../../../sdk/layer2/terms";
import { rulesOfCode } from "../../../../../sdk/rules/ruleBook";
import type { PlayerAccount } from "../../../../../sdk/site/playerAccount";
import { apiOf } from "../../../../../sdk/site/siteL2";
import { Table } from "../../../../../sdk/site/table/table";
import type { TableView } from "../../../../../sdk/site/table/tableView";
import { forcingAt, topicsOf } from "../../../../../sdk/site/watch";
import { store } from "../../../account/owner";
import { isLive, onChange } from "../../../chain/changes";
import { requireNetwork, server } from "../../../chain/networkState";
import { formatError } from "../../../chain/errorMessages";
import { takeFoundTable } from "../foundTable";
import { signedSeat } from "../signedSeats";

/** Feeds a table the notifications that it needs from the page's change stream. Returns a function that stops this. */
function subscribeTable(table: Table, session: SessionId): () => void {
  const topics = topicsOf(session);
  const subscriptions = new Map<Table["needs"][number], () => void>();
  const subscribeTo = (needs: Table["needs"]): void => {
    for (const [need, end] of subscriptions) {
      if (needs.includes(need)) continue;
      end();
      subscriptions.delete(need);
    }
    for (const need of needs) {
      const listener = (pushed?: unknown): void => (need === "moves" ? table.poll(pushed) : table.compare(pushed));
      if (!subscriptions.has(need)) subscriptions.set(need, onChange(topics[need], listener));
    }
  };
  table.onNeeds = () => subscribeTo(table.needs);
  table.onNeeds();
  // After a reconnection, the stream itself calls every listener.
  const endStatus = isLive.subscribe((live) => {
    table.isTold = live;
    if (!live) table.poll();
  });
  return () => {
    table.onNeeds = () => undefined;
    subscribeTo([]);
    endStatus();
  };
}

/**
 * Tracks a table's state while the component is mounted. If `player` is undefined, it follows the table as a spectator.
 */
export function useTable({ code, callGas }: GameWithRules, session: SessionId, player: PlayerAccount | undefined) {
  const view = useSignal<TableView | undefined>(undefined);
  const problem = useSignal<string | undefined>(undefined);
  const table = useRef<Table | undefined>(undefined);
  useEffect(() => {
    const closed = new AbortController();
    const { signal } = closed;
    const follow = async (): Promise<void> => {
      const rules = await rulesOfCode(code, callGas);
      const forcing = forcingAt(server, requireNetwork(), session);
      if (signal.aborted) return;
      const own = new Table({
        api: apiOf(server),
        player,
        session: takeFoundTable(session),
        agreed: signedSeat(tableName(session)),
        rules,
        store,
        forcing,
        onView: (now) => {
          view.value = now;
        },
      });
      table.current = own;
      // Poll immediately when the device wakes up or comes back online.
      const poll = (): void => own.poll();
      for (const event of ["online", "pageshow"]) addEventListener(event, poll, { signal });
      document.addEventListener("visibilitychange", poll, { signal });
      const following = own.follow(signal, server);
      await following.finally(subscribeTable(own, session));
    };
    follow().catch((error: unknown) => {
      problem.value = formatError(error);
    });
    return () => closed.abort();
  }, [session.opening]);
  return { table: table.current, view: view.value, problem: problem.value };
}
