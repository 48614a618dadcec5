import { getBytes } from "ethers";
import { MAX_MOVE_BYTES, isEncodableMove } from "../../protocol/game/gameCall";
import {
  MAX_LIFE_SECONDS,
  MAX_PLAYERS,
  MIN_MOVES_IN_LIFE,
  MIN_MOVE_SECONDS,
} from "../../protocol/layer2/transition/seats";
import { PROTECTED_MOVE_SECONDS } from "../../protocol/layer2/transition/turns";
import { taskCommand } from "../../runtime/hints";
import type { L2Account } from "../../sdk/layer2/l2Account";
import { NO_ITEM, type GameTerms, type ItemId, type SessionId } from "../../sdk/layer2/terms";
import { formatTime } from "../explain";
import { rejectLiveGame } from "../game/liveGame";
import { adviseToContinue } from "../game/openedSessions";
import { parseDuration, parseNumber } from "../parseValues";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import { heldItem } from "./heldItem";
import { openBalance, parsePayable, timeAfter, type Asset, type Layer2, type SpendingArgs } from "./layer2";
import { onLayer2 } from "./onLayer2";

/** The CLI parameters of `layer2:play` that define a table's settings. */
export interface TableArgs extends SpendingArgs {
  readonly game?: string;
  readonly stake: string;
  readonly players: string;
  readonly moveTime: string;
  readonly life?: string;
  readonly setup: string;
  readonly startIn: string;
  readonly guests?: string;
  readonly item?: string;
  readonly allowItems?: boolean;
  readonly fast?: boolean;
}

/** Opens a game session on layer 2, and returns its ID. */
export async function openTable(
  session: Session,
  layer2: Layer2,
  account: L2Account,
  asset: Asset,
  args: TableArgs,
): Promise<SessionId> {
  const gameId = parseNumber("game", args.game ?? "");
  const games = await onLayer2(() => layer2.sequencer.games());
  const game = games.find((leaf) => leaf.gameId === gameId && leaf.asset === asset.number);
  if (game === undefined) {
    throw new TaskError(`--game ${gameId} is not listed on layer 2 in ${args.asset}. List it with layer2:list-game.`);
  }
  if (game.retired !== 0) throw new TaskError(`--game ${gameId} is retired and accepts no new wagers.`);
  await rejectLiveGame(session, game.rules, `--game ${gameId}`);
  const stake = parsePayable(asset, "stake", args.stake);
  const { index: balance } = await openBalance(account, asset, stake);
  const { moveSeconds, lifeSeconds } = parseTimes(args);
  acceptPace(moveSeconds, args);
  if (moveSeconds < PROTECTED_MOVE_SECONDS) {
    const { fastStakes } = await onLayer2(() => layer2.sequencer.info());
    const max = fastStakes.find((each) => each.asset === asset.number)?.stake ?? 0n;
    if (stake > max) {
      throw new TaskError(`--stake ${args.stake}: this sequencer limits wagers at fast tables to ${asset.show(max)}.`);
    }
  }
  const players = Number(parseNumber("players", args.players));
  if (players < 2 || players > MAX_PLAYERS) {
    throw new TaskError(`--players ${players}: a session must have 2 to ${MAX_PLAYERS} players.`);
  }
  if (!isEncodableMove(args.setup)) {
    throw new TaskError(`--setup ${args.setup}: expected at most ${MAX_MOVE_BYTES} bytes of hex.`);
  }
  const item = await shownItem(account, args);
  const startBy = await timeAfter(session, "start-in", args.startIn);
  const guests = await guestsOf(session, args, players);
  const seats = { players, startBy, guests, item, allowsItems: args.allowItems === true };
  await session.confirm(
    `Open a session of ${formatGame(game)} on layer 2, with a wager of ${asset.show(stake)} each. It can ` +
      `start at any time until ${formatTime(startBy)}, so be ready to play or leave with --leave`,
  );
  const terms = { game, stake, moveSeconds, lifeSeconds, setup: getBytes(args.setup), ...seats };
  const { index, opening } = (await onLayer2(() => account.openSession(balance, terms))).session;
  adviseToContinue(session, index);
  session.say(`  Opened session ${index}. Other players join from their own accounts with:`);
  const fast = moveSeconds < PROTECTED_MOVE_SECONDS ? " --fast" : "";
  const setup = args.setup === "0x" ? "" : ` --setup ${args.setup}`;
  const options = `--stake ${args.stake}${setup}${fast}`;
  session.say(`  ${taskCommand("layer2:play")} --network ${session.network} --session ${index} ${options}`);
  return { index, opening };
}

export const formatGame = ({ gameId, rules, rakeBps }: GameTerms): string =>
  `game ${gameId} (rules ${rules}, rake ${rakeBps / 100} %)`;

export async function shownItem(account: L2Account, { item }: TableArgs): Promise<ItemId> {
  return item === undefined ? NO_ITEM : heldItem(account, item, 1n);
}

function parseTimes(args: TableArgs): { readonly moveSeconds: number; readonly lifeSeconds: number } {
  const moveSeconds = Number(parseNumber("move-time", args.moveTime, parseDuration));
  if (moveSeconds < MIN_MOVE_SECONDS) {
    throw new TaskError(`--move-time ${moveSeconds}: layer 2 requires at least ${MIN_MOVE_SECONDS} seconds per move.`);
  }
  const min = MIN_MOVES_IN_LIFE * moveSeconds;
  const lifeSeconds = args.life === undefined ? min : Number(parseNumber("life", args.life, parseDuration));
  if (lifeSeconds < min || lifeSeconds > MAX_LIFE_SECONDS) {
    const given = args.life === undefined ? `--move-time ${moveSeconds}` : `--life ${lifeSeconds}`;
    throw new TaskError(
      `${given}: the maximum game duration must be at least ${MIN_MOVES_IN_LIFE} times the move time, and at ` +
        `most ${MAX_LIFE_SECONDS} seconds.`,
    );
  }
  return { moveSeconds, lifeSeconds };
}

async function guestsOf(session: Session, { guests: text }: TableArgs, players: number): Promise<readonly string[]> {
  if (text === undefined) return [];
  const guests = await Promise.all(text.split(",").map((guest) => session.account("guests", guest)));
  if (guests.length === players - 1) return guests;
  throw new TaskError(`--guests ${text}: list exactly one owner for each of the ${players - 1} other seats.`);
}

/**
 * Throws if the move time is too short to force a move through layer 1, unless the player has accepted that risk with
 * `--fast`.
 */
export function acceptPace(moveSeconds: number, { fast }: TableArgs): void {
  if (moveSeconds >= PROTECTED_MOVE_SECONDS || fast === true) return;
  throw new TaskError(
    `${moveSeconds} seconds per move is too short to force a move through layer 1 if the sequencer censors ` +
      "it. Add --fast to trust the sequencer with this wager.",
  );
}
