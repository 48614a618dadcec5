import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { includesBot } from "../../../../protocol/api/bots";
import type { HostedGame } from "../../../../protocol/api/hostedGames";
import { admitsGuests, type MatchmakingTicket } from "../../../../protocol/api/lobby";
import { tableName } from "../../../../protocol/layer2/tableName";
import type { SessionId } from "../../../../sdk/layer2/terms";
import type { findTable } from "../../../../sdk/site/lobby";
import type { PlayerAccount } from "../../../../sdk/site/playerAccount";
import { isFast } from "../../../../sdk/site/tableSettings";
import { readyNetwork, server } from "../../chain/networkState";
import { useAction } from "../../chain/useAction";
import { keepFoundTable } from "./foundTable";
import { keepSeat, setDoubted, signedSeat, type SignedSeat } from "./signedSeats";
import { tablePath } from "./tablePaths";

interface SeekOptions {
  /** A player who has already confirmed the ticket's wager. By default, the user is asked to sign in and confirm it. */
  readonly player?: PlayerAccount;
  /** Called with the table's name when the game has started. */
  readonly onStart?: (table: string) => void;
  readonly onFailure?: (error: unknown) => void;
}

/** Runs matchmaking for a game while the component is mounted, and navigates to the table once a match is found. */
export function useSeeking(game: HostedGame) {
  const { route } = useLocation();
  const attempt = useAction();
  const stage = useSignal<"loading" | "waiting" | "sitting" | "offline" | undefined>(undefined);
  const activeTicket = useSignal<MatchmakingTicket | undefined>(undefined);
  const ended = useRef(new AbortController());
  const next = useRef<MatchmakingTicket | undefined>(undefined);
  /** Withdraws the current ticket, and continues with another one unless a game has started in the meantime. */
  const switchTo = (ticket: MatchmakingTicket | undefined): void => {
    next.current = ticket;
    ended.current.abort();
  };
  const cancel = (): void => switchTo(undefined);
  useEffect(() => cancel, []);
  const sit = async (ticket: MatchmakingTicket, itemId: bigint, given?: PlayerAccount): Promise<string | undefined> => {
    next.current = undefined;
    ended.current = new AbortController();
    const { signal } = ended.current;
    // The code that signs transactions is loaded only now, because many visitors only play a bot.
    const [lobby, { becomePlayer }] = await Promise.all([
      import("../../../../sdk/site/lobby"),
      import("../../account/player"),
    ]);
    const player = given ?? (await becomePlayer(ticket, signal, admitsGuests(ticket)));
    const item = itemId === 0n ? undefined : await (await import("../../account/items")).ownItem(player, itemId);
    activeTicket.value = ticket;
    sessionStorage.setItem(`item ${ticket.gameId}`, `${itemId}`);
    const { stake, moveSeconds, players = [] } = ticket;
    const keep = (session: SessionId, changes?: Partial<SignedSeat>): void => {
      const table = tableName(session);
      keepSeat({ ...signedSeat(table), table, stake, moveSeconds, ...changes });
    };
    const findMatch: typeof findTable = async (options) => {
      stage.value = "loading";
      const { loadAndFindMatch } = await import("./matchSeeking");
      return loadAndFindMatch({ ...options, onMatch: (seat, matchToken) => keep(seat, { matchToken }) });
    };
    const isAgainstBots = includesBot(readyNetwork(), players) && !signal.aborted;
    const find: typeof findTable = game.manifest.live ? findMatch : isAgainstBots ? lobby.playBots : lobby.findTable;
    const table = await find({
      server,
      player,
      ticket,
      item,
      signal,
      onStage: (reached) => {
        stage.value = reached;
      },
      onSeat: keep,
      onWager: (opening) => setDoubted(opening, !isFast(ticket)),
    });
    if (table === undefined) return next.current && sit(next.current, itemId);
    keep(table);
    setDoubted(table.opening, false);
    keepFoundTable(table);
    return tableName(table);
  };
  /**
   * Starts matchmaking. If the ticket's players include the site's bots, it starts a game against them instead.
   * @param itemId The item that the player brings to the table, or 0 for none.
   */
  const seek = (ticket: MatchmakingTicket, itemId = 0n, { player, onStart, onFailure }: SeekOptions = {}): void =>
    attempt.run(async () => {
      const table = await sit(ticket, itemId, player)
        .catch((error: unknown) => {
          onFailure?.(error);
          throw error;
        })
        .finally(() => {
          stage.value = undefined;
        });
      if (table === undefined) return;
      onStart?.(table);
      route(tablePath(table));
    });
  return { ...attempt, stage: stage.value, ticket: activeTicket.value, seek, switchTo, cancel };
}

export type Seeking = ReturnType<typeof useSeeking>;
