import type { HostedGame } from "../../protocol/api/hostedGames";
import type { TableTerms } from "../../protocol/api/lobby";
import { MAX_LIFE_SECONDS, MIN_MOVES_IN_LIFE, MIN_MOVE_SECONDS } from "../../protocol/layer2/transition/seats";
import { PROTECTED_MOVE_SECONDS } from "../../protocol/layer2/transition/turns";
import type { LedgerSession, SequencerApi } from "../layer2/sequencerApi";

/** Highest stakes of a site, in wei. @property fast That of the sequencer's fast tables. */
interface Stakes {
  readonly most: bigint;
  readonly fast: bigint;
}

/** Reads the highest stake of the sequencer's fast tables, in wei. */
export const fastStake = async (api: SequencerApi): Promise<bigint> =>
  (await api.info()).fastStakes.find(({ asset }) => asset === 0)?.stake ?? 0n;

/** True for a table whose turn is too short for a forced move: its players trust the sequencer with this stake. */
export const isFast = ({ moveSeconds }: Pick<TableTerms, "moveSeconds">): boolean =>
  moveSeconds < PROTECTED_MOVE_SECONDS;

/**
 * Returns the tables that a site offers for a game, the free one first; for a game that is not listed, only that. Each
 * outlives the longest game, so that a losing player cannot run out the clock.
 */
export function tablesOffered(
  { id, manifest, isListed }: HostedGame,
  seats: number,
  { most, fast }: Stakes,
): readonly TableTerms[] {
  const size = manifest.tables.find((each) => each.seats === seats);
  const staked = [
    [fast < most ? fast : most, MIN_MOVE_SECONDS],
    [most, PROTECTED_MOVE_SECONDS],
  ] as const;
  return [[0n, MIN_MOVE_SECONDS] as const, ...staked.filter(([stake]) => isListed && stake > 0n)]
    .map(([stake, moveSeconds]) => ({
      ...{ gameId: id, stake: `${stake}`, seats, moveSeconds, allowsItems: manifest.items.length > 0 },
      lifeSeconds: Math.max(size?.moves ?? Infinity, MIN_MOVES_IN_LIFE) * moveSeconds,
    }))
    .filter(({ lifeSeconds }) => lifeSeconds <= MAX_LIFE_SECONDS);
}

/** True if a session waits for players on exactly these terms, with the game's default setup. */
export function waitsOn(session: LedgerSession, terms: TableTerms): boolean {
  const { phase, state, game, stake, seats, moveSeconds, lifeSeconds, items } = session;
  const isUsual = phase === "waiting" && state === "0x" && game.asset === 0 && items.length > 0 === terms.allowsItems;
  const wanted = [terms.gameId, terms.stake, terms.seats, terms.moveSeconds, terms.lifeSeconds];
  return isUsual && `${[game.gameId, stake, seats, moveSeconds, lifeSeconds]}` === `${wanted}`;
}
