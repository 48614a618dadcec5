import { authorized, same, type Step } from "./authority";
import type { LedgerCrypto } from "../crypto";
import { RUNNING, WAITING, type LeafOf, type SessionLeaf, type Leaf } from "../ledger/leaves";
import { RESULT, type Result } from "./result";
import type { Asking, Outcome } from "./rulesCall";
import { SCOPE, type TransactionOf, type SignerAccount } from "../transactions/transactions";
import { AMOUNT_LIMIT } from "./transfers";
import { hasCapacity, leafOf, type LedgerView } from "../ledger/ledgerView";
import { WireReader, WireWriter } from "../wireFormat";
import { gameTime, isHalted } from "./gameClock";

export const MAX_PLAYERS = 8;
/**
 * Minimum time per move. A poster may show the opponent's move 15 minutes late, and keep a follower 30 minutes behind:
 * 15 minutes remain to force the answer, which counts when it is queued.
 */
export const MIN_MOVE_SECONDS = 3_600;
export const MAX_LIFE_SECONDS = 90 * 86_400;
/** Minimum life of a session in moves: it ends games whose rules never do, not games that are being lost. */
export const MIN_MOVES_IN_LIFE = 100;
const BPS = 10_000n;

type Balance = LeafOf<"Balance">;
type GameLeaf = LeafOf<"Game">;

export function openSession(step: Step, transaction: TransactionOf<"SessionOpen">): Result {
  const { view, context, at } = step;
  const balance = leafOf(view, transaction.balance, "Balance");
  const game = leafOf(view, transaction.game, "Game");
  const account = balance && leafOf(view, balance.account, "Account");
  if (balance === undefined || account === undefined || game?.asset !== balance.asset) return RESULT.WrongLeaf;
  const id = shownId(view, transaction.item, balance);
  if (id === undefined) return RESULT.WrongLeaf;
  const { stake, players, moveSeconds, lifeSeconds, setup } = transaction;
  if (players < 2 || players > MAX_PLAYERS) return RESULT.WrongTerms;
  if (
    moveSeconds < MIN_MOVE_SECONDS ||
    lifeSeconds < MIN_MOVES_IN_LIFE * moveSeconds ||
    lifeSeconds > MAX_LIFE_SECONDS
  ) {
    return RESULT.WrongTerms;
  }
  if (stake > balance.amount) return RESULT.WrongAmount;
  if (at === undefined && !hasCapacity(view, 1)) return RESULT.TreeFull;
  if (at !== undefined && (at >= view.nextLeaf || !isFree(view.leaf(at)))) return RESULT.WrongLeaf;
  const right = { scope: SCOPE.Games, game: transaction.game };
  const after = authorized(step, balance.account, 0, right);
  if (after === undefined) return RESULT.NotAuthorized;

  // Also a forced transaction uses a nonce here, so that no two sessions have the same opening.
  view.put(balance.account, after.nonce === account.nonce ? { ...after, nonce: after.nonce + 1n } : after);
  view.put(transaction.balance, { ...balance, amount: balance.amount - stake });
  const session: SessionLeaf = {
    kind: "Session",
    game: transaction.game,
    stake,
    players,
    joined: 1,
    phase: WAITING,
    moveSeconds,
    lifeSeconds,
    deadline: 0n,
    endsBy: 0n,
    opening: openingOf({ ...account, holder: balance.account }, setup, context.crypto),
    balances: [transaction.balance, ...Array<number>(players - 1).fill(0)],
    moveNonces: Array<bigint>(players).fill(0n),
    state: setup,
    items: transaction.item === 0 ? [] : [id],
  };
  if (at === undefined) view.append(session);
  else view.put(at, session);
  return RESULT.Applied;
}

/** True if a new session may take a leaf that was used before. */
export function isFree(leaf: Leaf | undefined): boolean {
  return leaf === undefined || leaf.kind === "FinishedSession";
}

/** Id of the item that a player shows, 0 for none; undefined unless it is an item of the balance's account. */
function shownId(view: LedgerView, index: number, { account }: Balance): bigint | undefined {
  if (index === 0) return 0n;
  const item = leafOf(view, index, "Item");
  return item?.account === account ? item.id : undefined;
}

/** The game clock some seconds after the batch's time. */
function fromNow({ movesHalt, time }: Step["context"], seconds: number): bigint {
  return gameTime(movesHalt, time) + BigInt(seconds);
}

/**
 * A session's times for the next turn. Its life is extended by the time that a forced transaction has waited in this
 * one: otherwise a poster could run it out for the loser.
 */
function nextTurn({ context, clock }: Step, session: SessionLeaf): Pick<SessionLeaf, "deadline" | "endsBy"> {
  const [began, queued] = [session.deadline - BigInt(session.moveSeconds), gameTime(context.movesHalt, clock)];
  const waited = fromNow(context, 0) - (queued > began ? queued : began);
  return { deadline: fromNow(context, session.moveSeconds), endsBy: session.endsBy + (waited > 0n ? waited : 0n) };
}

/** Identity of a session: the hash of the opener's account, its owner, its nonce and the setup. */
export function openingOf(
  { holder, owner, nonce }: SignerAccount,
  setup: Uint8Array,
  { keccak256 }: Pick<LedgerCrypto, "keccak256">,
): bigint {
  const bytes = new WireWriter()
    .write("u32", holder)
    .write("address", owner)
    .write("u64", nonce)
    .write("bytes8", setup)
    .bytes();
  return new WireReader(keccak256(bytes)).read("u256") as bigint;
}

export function* joinSession(step: Step, transaction: TransactionOf<"SessionJoin">): Asking<Result> {
  const { view, context } = step;
  const session = leafOf(view, transaction.session, "Session");
  const balance = leafOf(view, transaction.balance, "Balance");
  const account = balance && leafOf(view, balance.account, "Account");
  const game = session && leafOf(view, session.game, "Game");
  if (session === undefined || balance === undefined || account === undefined) return RESULT.WrongLeaf;
  if (game?.asset !== balance.asset) return RESULT.WrongLeaf;
  if (session.phase !== WAITING) return RESULT.WrongPhase;
  const id = shownId(view, transaction.item, balance);
  if (id === undefined) return RESULT.WrongLeaf;
  if (transaction.item !== 0 && session.items.length === 0) return RESULT.WrongTerms;
  if (session.stake > balance.amount) return RESULT.WrongAmount;
  const joined = session.joined + 1;
  const full = joined === session.players;
  if (full && isHalted(context.movesHalt, step.clock)) return RESULT.WrongTime;
  const right = { scope: SCOPE.Games, game: session.game };
  const after = authorized(step, balance.account, 0, right);
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(balance.account, after);
  view.put(transaction.balance, { ...balance, amount: balance.amount - session.stake });
  const balances = session.balances.map((seat, player) => (player === session.joined ? transaction.balance : seat));
  const items = session.items.length === 0 ? [] : [...session.items, id];
  const seated: SessionLeaf = { ...session, joined, balances, items };
  if (!full) {
    view.put(transaction.session, seated);
    return RESULT.Applied;
  }
  const answer = yield {
    call: "start",
    ...grantCall(view, game),
    setup: session.state,
    players: session.players,
    items,
  };
  if (answer === undefined || !("state" in answer)) {
    giveBack(view, transaction.session, seated);
    return RESULT.Applied;
  }
  view.put(transaction.session, {
    ...seated,
    phase: RUNNING,
    deadline: fromNow(context, session.moveSeconds),
    endsBy: fromNow(context, session.lifeSeconds),
    state: answer.state,
    items: [],
  });
  return RESULT.Applied;
}

/** A player leaves before the session is full; later players move up one seat. */
export function leaveSession(step: Step, transaction: TransactionOf<"SessionLeave">): Result {
  const { view } = step;
  const session = leafOf(view, transaction.session, "Session");
  if (session === undefined) return RESULT.WrongLeaf;
  if (session.phase !== WAITING || transaction.player >= session.joined) return RESULT.WrongPhase;
  const seat = session.balances[transaction.player] as number;
  const balance = leafOf(view, seat, "Balance");
  const account = balance && leafOf(view, balance.account, "Account");
  if (balance === undefined || account === undefined) return RESULT.WrongLeaf;
  const right = { scope: SCOPE.Games, game: session.game };
  const after = authorized(step, balance.account, 0, right);
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(balance.account, after);
  view.put(seat, credited(balance, session.stake));
  const others = session.balances.filter((_, player) => player !== transaction.player);
  const items = session.items.filter((_, player) => player !== transaction.player);
  const joined = session.joined - 1;
  view.put(transaction.session, joined === 0 ? undefined : { ...session, joined, balances: [...others, 0], items });
  return RESULT.Applied;
}

export function* playMove(step: Step, transaction: TransactionOf<"SessionMove">): Asking<Result> {
  const { view, context } = step;
  const session = leafOf(view, transaction.session, "Session");
  const game = session && leafOf(view, session.game, "Game");
  if (session === undefined || game === undefined) return RESULT.WrongLeaf;
  const { player, move } = transaction;
  if (session.phase !== RUNNING || player >= session.players) return RESULT.WrongPhase;
  const balance = leafOf(view, session.balances[player] as number, "Balance");
  const account = balance && leafOf(view, balance.account, "Account");
  if (balance === undefined || account === undefined) return RESULT.WrongLeaf;
  const clock = gameTime(context.movesHalt, step.clock);
  if (clock > session.deadline || clock > session.endsBy) return RESULT.WrongTime;
  if (isHalted(context.movesHalt, step.clock)) return RESULT.WrongTime;
  const right = { scope: SCOPE.Games, game: session.game };
  // Only a move of the same seat uses up the nonce of a forced one: a sequencer may have kept any other signature for it.
  const used = "sender" in step.authority ? step.authority.lastNonce : account.nonce;
  if (used !== undefined && used < (session.moveNonces[player] as bigint)) return RESULT.NotAuthorized;
  const isPassed = used !== undefined && used < account.nonce;
  const authority = isPassed ? { ...step.authority, lastNonce: undefined } : step.authority;
  const after = authorized({ ...step, authority }, balance.account, 0, right);
  if (after === undefined) return RESULT.NotAuthorized;
  const answer = yield { call: "play", ...grantCall(view, game), state: session.state, player, move };
  if (answer === undefined || !("state" in answer)) return RESULT.RulesRefused;

  view.put(balance.account, after);
  const moveNonces = session.moveNonces.map((nonce, seat) =>
    seat === player && used !== undefined ? used + 1n : nonce,
  );
  view.put(transaction.session, { ...session, ...nextTurn(step, session), moveNonces, state: answer.state });
  return RESULT.Applied;
}

/**
 * Handles an expired deadline. A finished game is paid out, however late; otherwise the rules decide. Stakes are
 * refunded if they cannot, or if the session's life ended before the deadline.
 */
export function* timeOut(step: Step, transaction: TransactionOf<"SessionTimeout">): Asking<Result> {
  const { view, queue, context } = step;
  const session = leafOf(view, transaction.session, "Session");
  const game = session && leafOf(view, session.game, "Game");
  if (session === undefined || game === undefined) return RESULT.WrongLeaf;
  if (session.phase !== RUNNING) return RESULT.WrongPhase;
  // All moves that were forced in time come first: they are before a forced time-out in the queue.
  const isForced = "sender" in step.authority && step.authority.sender.some((byte) => byte !== 0);
  if (!isForced && queue !== context.queueTo) return RESULT.WrongTime;
  const clock = gameTime(context.movesHalt, isForced ? step.clock : context.queueTime);
  const ended = session.deadline >= session.endsBy;
  if (clock <= (ended ? session.endsBy : session.deadline)) return RESULT.WrongTime;
  if (isHalted(context.movesHalt, step.clock)) return RESULT.WrongTime;
  const outcome = yield* outcomeOf(view, session, game);
  if (outcome?.over === true) {
    payOutcome(step, transaction.session, session, game, outcome.shareBps);
    return RESULT.Applied;
  }
  const answer =
    ended || outcome === undefined
      ? undefined
      : yield { call: "expire", ...grantCall(view, game), state: session.state };
  if (answer === undefined || !("state" in answer) || same(answer.state, session.state)) {
    giveBack(view, transaction.session, session);
    return RESULT.Applied;
  }
  view.put(transaction.session, { ...session, ...nextTurn(step, session), state: answer.state });
  return RESULT.Applied;
}

/** Ends a finished game and pays its outcome; refunds the stakes if the outcome is malformed. */
export function* settle(step: Step, transaction: TransactionOf<"SessionSettle">): Asking<Result> {
  const { view, context } = step;
  const session = leafOf(view, transaction.session, "Session");
  const game = session && leafOf(view, session.game, "Game");
  if (session === undefined || game === undefined) return RESULT.WrongLeaf;
  if (session.phase !== RUNNING) return RESULT.WrongPhase;
  if (isHalted(context.movesHalt, step.clock)) return RESULT.WrongTime;
  const outcome = yield* outcomeOf(view, session, game);
  if (outcome?.over === false) return RESULT.RulesRefused;
  if (outcome === undefined) giveBack(view, transaction.session, session);
  else payOutcome(step, transaction.session, session, game, outcome.shareBps);
  return RESULT.Applied;
}

/** Outcome of a session's state; undefined if the rules fail or answer malformed data. */
function* outcomeOf(view: LedgerView, session: SessionLeaf, game: GameLeaf): Asking<Outcome | undefined> {
  const { players, state } = session;
  const answer = yield { call: "outcome", ...grantCall(view, game), state, players };
  return answer !== undefined && "over" in answer ? answer : undefined;
}

/** Counts the gas of one call, and returns the rules to call. */
function grantCall(view: LedgerView, { rules, callGas }: GameLeaf): Pick<GameLeaf, "rules" | "callGas"> {
  view.grant(callGas);
  return { rules, callGas };
}

/** Pays the pot minus the rake by shares; the last player gets the rounding. The session stays as a finished one. */
function payOutcome(
  { view, context }: Step,
  index: number,
  session: SessionLeaf,
  game: GameLeaf,
  shareBps: readonly bigint[],
): void {
  const pot = session.stake * BigInt(session.players);
  const rake = (pot * BigInt(game.rakeBps)) / BPS;
  const prize = pot - rake;
  const parts = shareBps.map((bps) => (prize * bps) / BPS);
  const last = parts.pop() as bigint;
  const rounding = prize - last - parts.reduce((sum, part) => sum + part, 0n);
  view.put(session.game, { ...game, fees: (game.fees + rake) % AMOUNT_LIMIT });
  pay(view, index, session, [...parts, last + rounding]);
  view.put(index, { ...session, kind: "FinishedSession", endsBy: context.time });
}

export function collectFees(view: LedgerView, transaction: TransactionOf<"CollectFees">): Result {
  const game = leafOf(view, transaction.game, "Game");
  if (game === undefined) return RESULT.WrongLeaf;
  if (game.fees === 0n) return RESULT.WrongAmount;
  if (!hasCapacity(view, 1)) return RESULT.TreeFull;

  view.put(transaction.game, { ...game, fees: 0n });
  view.append({ kind: "FeeExit", gameId: game.gameId, asset: game.asset, amount: game.fees });
  return RESULT.Applied;
}

function giveBack(view: LedgerView, index: number, session: SessionLeaf): void {
  pay(view, index, session, Array<bigint>(session.players).fill(session.stake));
}

/** Credits each player and removes the session. */
function pay(view: LedgerView, index: number, session: SessionLeaf, parts: readonly bigint[]): void {
  for (const [player, seat] of session.balances.entries()) {
    view.put(seat, credited(view.leaf(seat) as Balance, parts[player] as bigint));
  }
  view.put(index, undefined);
}

/** Adds to a balance. It cannot overflow: the total of an asset stays below 2^128. */
function credited(balance: Balance, amount: bigint): Balance {
  return { ...balance, amount: (balance.amount + amount) % AMOUNT_LIMIT };
}
