import type { KnownEventName } from "../../../../../protocol/abi/all";
import { type NamedEvent, nameFilter } from "../../../../../protocol/api/indexedEvents";
import { bytesToHex, hexToBytes } from "../../../../../protocol/hex";
import type { IndexedEvent, Page } from "../../../../../protocol/api/indexerApi";
import { sharesOf, type PastState } from "../../../../../sdk/board/localTable";
import { RuleBook } from "../../../../../sdk/rules/ruleBook";
import { ask, type Server } from "../../../../../sdk/site/server";
import { t } from "../../../ui/language";

/** Maximum number of events in a game session that can be replayed. */
const MAX_EVENTS = 2_000;

/** A game's state after an event. */
export interface Frame extends PastState {
  readonly event: IndexedEvent;
}

export interface PlayedGame {
  readonly gameId: number;
  readonly seats: readonly string[];
  readonly frames: readonly Frame[];
}

/**
 * Replays an L1 or L2 game session. It computes every state from the initial state and the moves, by running the game's
 * bytecode.
 * @throws RangeError if the rules reject a move, if the session is too long, or if its first events are no longer
 * stored.
 */
export async function playedGame(server: Server, id: string): Promise<PlayedGame> {
  const eventsOf = (query: string) => ask<Page<IndexedEvent>>(server, `/api/events?${query}`);
  const events: IndexedEvent[] = [];
  for (let asked = 0, cursor: string | undefined = ""; cursor !== undefined; asked += 100) {
    if (asked >= MAX_EVENTS) throw new RangeError(t("It has too many moves to show."));
    const { rows, next }: Page<IndexedEvent> = await eventsOf(
      `subject=session:${id}&limit=100${cursor && `&before=${cursor}`}`,
    );
    events.unshift(...rows.slice(0, 100).reverse());
    cursor = next;
  }
  if (events[0]?.contract === "Layer2" && events[0].name !== "SessionOpen") {
    throw new RangeError(t("Its first moves are no longer stored."));
  }
  if (events.length === 0) return { gameId: 0, seats: [], frames: [] };
  const gameId = Number(events[0]?.args.gameId);
  const seats = (events.map(({ args }) => args.seats ?? args.accounts).findLast(Boolean) ?? []) as string[];
  const registered = await eventsOf(`subject=game:${gameId}&${nameFilter("GameRegistered")}`);
  const { chainId, args: game } = registered.rows[0] as NamedEvent<"GameRegistered">;
  const code = await ask<{ result: string }>(server, `/api/chains/${chainId}/rpc`, {
    method: "eth_getCode",
    params: [game.rules, "latest"],
  });
  const book = new RuleBook({ getCode: async () => code.result });
  const rules = await book.rulesAt(String(game.rules), Number(game.callGas));
  const frames: Frame[] = [];
  let before: Uint8Array | undefined;
  const add = async (bytes: Uint8Array, event: IndexedEvent, seat: number | undefined): Promise<void> => {
    before = bytes;
    const state = bytesToHex(bytes);
    const shares = await sharesOf(rules, state, seats.length);
    const turn = await rules.turn(bytes);
    frames.push({ state, event, seat, shares, turn });
  };
  for (const event of events) {
    const { name, args } = event;
    const told = typeof args.state === "string" ? hexToBytes(args.state) : undefined;
    const seat = args.move === undefined ? undefined : Number(args.player ?? seats.indexOf(args.account as string));
    const isMissed =
      name === ("MoveMissed" satisfies KnownEventName) || (name === "SessionTimeout" && `${told}` !== `${before}`);
    const move = hexToBytes(seat === undefined ? "0x" : (args.move as string));
    if (before === undefined) {
      if (told !== undefined) await add(told, event, seat);
    } else if (seat !== undefined || isMissed) {
      const state = await (seat === undefined ? rules.expire(before) : rules.play(before, BigInt(seat), move));
      if (state === undefined || `${state}` !== `${told ?? state}`) {
        throw new RangeError(t("Move {frames} breaks the game’s rules.", { frames: frames.length }));
      }
      await add(state, event, seat);
    }
  }
  return { gameId, seats, frames };
}
