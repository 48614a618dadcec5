import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Wish } from "../../../../protocol/api/lobby";
import { tableName } from "../../../../protocol/layer2/tableName";
import type { SessionId } from "../../../../sdk/layer2/terms";
import { findTable } from "../../../../sdk/site/lobby";
import { isFast } from "../../../../sdk/site/tableTerms";
import { becomePlayer } from "../../account/player";
import { server } from "../../shell/networkState";
import { useAction } from "../../ui/useAction";
import { ownItem } from "../items";
import { keepSeat } from "../signedSeats";
import { tablePath } from "../tablePaths";

/** Waits in the lobby while the page is shown, and goes to the table. */
export function useSeeking() {
  const [{ route }, attempt] = [useLocation(), useAction()];
  const [stage, wished] = [
    useSignal<"waiting" | "sitting" | "offline" | undefined>(undefined),
    useSignal<Wish | undefined>(undefined),
  ];
  const ended = useRef(new AbortController());
  const cancel = (): void => ended.current.abort();
  useEffect(() => cancel, []);
  /** @param itemId The item that the player shows; 0 for none. */
  const seek = (wish: Wish, itemId = 0n): void =>
    attempt.run(async () => {
      const { signal } = (ended.current = new AbortController());
      const guest = await becomePlayer(wish, signal);
      const item = itemId === 0n ? undefined : await ownItem(guest, itemId);
      wished.value = wish;
      sessionStorage.setItem(`item ${wish.gameId}`, `${itemId}`);
      const { stake, moveSeconds } = wish;
      const keep = (table: SessionId, doubtedSince?: number): void =>
        keepSeat({ table: tableName(table), stake, moveSeconds, doubtedSince });
      const table = await findTable({
        ...{ server, guest, wish, item, signal },
        onStage: (next) => (stage.value = next),
        onSeat: (seat) => keep(seat, isFast(wish) ? undefined : Date.now()),
      }).finally(() => (stage.value = undefined));
      if (table === undefined) return;
      keep(table);
      route(tablePath(tableName(table)));
    });
  return { ...attempt, stage: stage.value, wish: wished.value, seek, cancel };
}

export type Seeking = ReturnType<typeof useSeeking>;
