import { RUNNING, type LeafOf, type Seat, type SessionLeaf } from "../ledger/leaves";
import { leafOf, type LedgerView } from "../ledger/ledgerView";
import type { TransactionOf } from "../transactions/transactions";
import { authorizeAt, same, type Step } from "./authority";
import { gameTime, isHalted } from "./gameClock";
import { RESULT, type Result } from "./result";
import type { Asking, Outcome } from "./rulesCall";
import { BPS, credit, plus } from "./transfers";

/**
 * Shortest turn of a protected table. A poster may show the opponent's move 15 minutes late, and keep a follower 30
 * minutes behind: 15 minutes remain to force the answer. At a fast table, with a shorter turn, players trust the poster.
 */
export const PROTECTED_MOVE_SECONDS = 3_600;
/** Time after a deadline within which a running sequencer times out; a later time-out follows an outage. */
export const PROMPT_SECONDS = 900n;
/** Times that one turn is given again, so that no poster can put a time-out off for ever. */
export const MAX_EXTENSIONS = 3;
const MAX_EXTENSION_SECONDS = 7n * 86_400n;

type Game = LeafOf<"Game">;

/** Applies a move, also after the deadline: only a time-out ends a turn. */
export function* playMove(step: Step, transaction: TransactionOf<"SessionMove">): Asking<Result> {
  const { view, context } = step;
  const { player, move } = transaction;
  const session = leafOf(view, transaction.session, "Session");
  if (session === undefined) return RESULT.WrongLeaf;
  if (session.phase !== RUNNING || player >= session.players) return RESULT.WrongPhase;
  if (hasEnded(session) || isHalted(context.movesHalt, step.clock)) return RESULT.WrongTime;
  const seat = session.seats[player] as Seat;
  const nonce = authorizeAt(step, (view.leaf(seat.balance) as LeafOf<"Balance">).account, seat);
  if (nonce === undefined) return RESULT.NotAuthorized;
  const game = view.leaf(session.game) as Game;
  const response = yield { call: "play", ...grantCall(view, game), state: session.state, player, move };
  if (response === undefined || !("state" in response)) return RESULT.RulesRejected;

  const seats = session.seats.with(player, { ...seat, nonce });
  view.put(transaction.session, { ...nextTurn(step, session, response.state), seats });
  return RESULT.Applied;
}

/**
 * Handles an expired deadline. A finished game is paid, however late. A turn that an outage may have cut short is given
 * again; otherwise the rules decide. Stakes are returned if they cannot, or if the session never started or has ended.
 */
export function* timeOut(step: Step, { session: index }: TransactionOf<"SessionTimeout">): Asking<Result> {
  const { view, context } = step;
  const session = leafOf(view, index, "Session");
  if (session === undefined) return RESULT.WrongLeaf;
  if (session.phase !== RUNNING) {
    if (context.time <= session.startBy) return RESULT.WrongTime;
    giveBack(view, index, session);
    return RESULT.Applied;
  }
  if (isHalted(context.movesHalt, step.clock) || !(hasEnded(session) || isOverdue(step, session)))
    return RESULT.WrongTime;
  const game = view.leaf(session.game) as Game;
  const outcome = yield* outcomeOf(view, session, game);
  const now = gameTime(context.movesHalt, context.time);
  const isPrompt = step.forced === undefined && now <= session.deadline + PROMPT_SECONDS;
  if (outcome?.over === true) payOutcome(step, index, session, game, outcome.shareBps);
  else if (outcome === undefined || hasEnded(session)) giveBack(view, index, session);
  else if (isPrompt || session.extensions === MAX_EXTENSIONS) yield* expire(step, index, session, game);
  else view.put(index, extended(now, session));
  return RESULT.Applied;
}

/** A session whose turn is given again, for twice its delay if that is longer: the outage may not be over. */
function extended(now: bigint, session: SessionLeaf): SessionLeaf {
  const twice = 2n * (now - session.deadline);
  const longer = (twice < MAX_EXTENSION_SECONDS ? twice : MAX_EXTENSION_SECONDS) - BigInt(session.moveSeconds);
  return { ...turnFrom(longer > 0n ? now + longer : now, session, 0n), extensions: session.extensions + 1 };
}

function isOverdue({ forced, clock, queue, context }: Step, session: SessionLeaf): boolean {
  const { movesHalt, queueTo, queueTime } = context;
  // All moves that were forced in time come first: they are before a forced time-out in the queue.
  if (forced === undefined) return queue === queueTo && gameTime(movesHalt, queueTime) > session.deadline;
  // A running sequencer's time-out comes first: otherwise a player could give itself the turn again.
  const queued = gameTime(movesHalt, clock);
  return queued > session.deadline + PROMPT_SECONDS && queued > turnBegan(session) + BigInt(PROTECTED_MOVE_SECONDS);
}

function* expire(step: Step, index: number, session: SessionLeaf, game: Game): Asking<void> {
  const { view } = step;
  const response = yield { call: "expire", ...grantCall(view, game), state: session.state };
  if (response === undefined || !("state" in response) || same(response.state, session.state))
    giveBack(view, index, session);
  else view.put(index, nextTurn(step, session, response.state));
}

/** Ends a finished game and pays its outcome; refunds the stakes if the outcome is malformed. */
export function* settle(step: Step, { session: index }: TransactionOf<"SessionSettle">): Asking<Result> {
  const { view, context } = step;
  const session = leafOf(view, index, "Session");
  if (session === undefined) return RESULT.WrongLeaf;
  if (session.phase !== RUNNING) return RESULT.WrongPhase;
  if (isHalted(context.movesHalt, step.clock)) return RESULT.WrongTime;
  const game = view.leaf(session.game) as Game;
  const outcome = yield* outcomeOf(view, session, game);
  if (outcome?.over === false) return RESULT.RulesRejected;
  if (outcome === undefined) giveBack(view, index, session);
  else payOutcome(step, index, session, game, outcome.shareBps);
  return RESULT.Applied;
}

const turnBegan = ({ deadline, moveSeconds }: SessionLeaf): bigint => deadline - BigInt(moveSeconds);

/** True if a running session's life is used up: it has no further turn. */
export const hasEnded = (session: SessionLeaf): boolean => turnBegan(session) >= session.endsBy;

/**
 * A session in the turn after a step. The past turn counts for its life until the step was sent, and at most until its
 * deadline: otherwise a poster could run the life out for the loser.
 */
function nextTurn({ context, clock }: Step, session: SessionLeaf, state: Uint8Array): SessionLeaf {
  const [sent, now] = [gameTime(context.movesHalt, clock), gameTime(context.movesHalt, context.time)];
  const end = [sent, now, session.deadline].reduce((a, b) => (a < b ? a : b));
  const began = turnBegan(session);
  return { ...turnFrom(now, session, end > began ? end - began : 0n), extensions: 0, state };
}

/** A session whose turn begins `now`, and whose life has lost only `used` seconds since the last one began. */
function turnFrom(now: bigint, session: SessionLeaf, used: bigint): SessionLeaf {
  const endsBy = session.endsBy + now - turnBegan(session) - used;
  return { ...session, deadline: now + BigInt(session.moveSeconds), endsBy };
}

/** Outcome of a session's state; undefined if the rules fail or answer malformed data. */
function* outcomeOf(view: LedgerView, { players, state }: SessionLeaf, game: Game): Asking<Outcome | undefined> {
  const response = yield { call: "outcome", ...grantCall(view, game), state, players };
  return response !== undefined && "over" in response ? response : undefined;
}

/** Counts the gas of one call, and returns the rules to call. */
export function grantCall(view: LedgerView, { rules, callGas }: Game): Pick<Game, "rules" | "callGas"> {
  view.grant(callGas);
  return { rules, callGas };
}

/** Divides the pot minus the rake by each player's share; the last player gets the rounding. */
export function paidOf(stake: bigint, rakeBps: number, shareBps: readonly bigint[]): readonly bigint[] {
  const pot = stake * BigInt(shareBps.length);
  const prize = pot - (pot * BigInt(rakeBps)) / BPS;
  const parts = shareBps.slice(0, -1).map((bps) => (prize * bps) / BPS);
  return [...parts, parts.reduce((left, part) => left - part, prize)];
}

/** Pays the pot. The session stays as a finished one. */
function payOutcome(
  { view, context }: Step,
  index: number,
  session: SessionLeaf,
  game: Game,
  shareBps: readonly bigint[],
): void {
  const parts = paidOf(session.stake, game.rakeBps, shareBps);
  const rake = parts.reduce((left, part) => left - part, session.stake * BigInt(session.players));
  view.put(session.game, { ...game, fees: plus(game.fees, rake) });
  session.seats.forEach(({ balance }, player) => credit(view, balance, parts[player] as bigint));
  view.put(index, { ...session, kind: "FinishedSession", endsBy: context.time });
}

/** Returns the stakes and removes the session. */
export function giveBack(view: LedgerView, index: number, { seats, joined, stake }: SessionLeaf): void {
  for (const { balance } of seats.slice(0, joined)) credit(view, balance, stake);
  view.put(index, undefined);
}
