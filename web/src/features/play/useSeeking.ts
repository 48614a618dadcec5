import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { MatchmakingTicket } from "../../../../protocol/api/lobby";
import { tableName } from "../../../../protocol/layer2/tableName";
import type { SessionId } from "../../../../sdk/layer2/terms";
import { findTable } from "../../../../sdk/site/lobby";
import { isFast } from "../../../../sdk/site/tableSettings";
import { becomePlayer } from "../../account/player";
import { server } from "../../chain/networkState";
import { useAction } from "../../chain/useAction";
import { ownItem } from "../../account/items";
import { keepSeat } from "./signedSeats";
import { tablePath } from "./tablePaths";

/** Runs matchmaking while the component is mounted, and navigates to the table once a match is found. */
export function useSeeking() {
  const [{ route }, attempt] = [useLocation(), useAction()];
  const [stage, activeTicket] = [
    useSignal<"waiting" | "sitting" | "offline" | undefined>(undefined),
    useSignal<MatchmakingTicket | undefined>(undefined),
  ];
  const ended = useRef(new AbortController());
  const cancel = (): void => ended.current.abort();
  useEffect(() => cancel, []);
  /**
   * Starts matchmaking.
   * @param itemId The item that the player brings to the table, or 0 for none.
   */
  const seek = (ticket: MatchmakingTicket, itemId = 0n): void =>
    attempt.run(async () => {
      const { signal } = (ended.current = new AbortController());
      const player = await becomePlayer(ticket, signal);
      const item = itemId === 0n ? undefined : await ownItem(player, itemId);
      activeTicket.value = ticket;
      sessionStorage.setItem(`item ${ticket.gameId}`, `${itemId}`);
      const { stake, moveSeconds } = ticket;
      const keep = (table: SessionId, doubtedSince?: number): void =>
        keepSeat({ table: tableName(table), stake, moveSeconds, doubtedSince });
      const table = await findTable({
        ...{ server, player, ticket, item, signal },
        onStage: (next) => (stage.value = next),
        onSeat: (seat) => keep(seat, isFast(ticket) ? undefined : Date.now()),
      }).finally(() => (stage.value = undefined));
      if (table === undefined) return;
      keep(table);
      route(tablePath(tableName(table)));
    });
  return { ...attempt, stage: stage.value, ticket: activeTicket.value, seek, cancel };
}

export type Seeking = ReturnType<typeof useSeeking>;
