import { keccak256 } from "ethers";
import { wordToHex } from "../../../protocol/hex";
import type { BatchReplay } from "../../../protocol/layer2/batches/batchReplay";
import { isGuest } from "../../../protocol/layer2/guest";
import { encodeLeaf, type Leaf, type LeafOf, type SessionLeaf } from "../../../protocol/layer2/ledger/leaves";
import { tableName } from "../../../protocol/layer2/tableName";
import { paidOf } from "../../../protocol/layer2/transition/turns";
import { leftSeat, signingOf } from "../../../protocol/layer2/transactions/signing";
import { RESULT } from "../../../protocol/layer2/transition/result";
import type { ExecutedStep } from "../../../protocol/layer2/batches/segment";
import { toJson } from "../../../runtime/json";
import type { Sale } from "./gameStats";
import type { Ending } from "./results";

const RESULT_NAMES = new Map<number, string>(Object.entries(RESULT).map(([name, value]) => [value, name]));

/** Returns the address that owns a leaf, or undefined for game, market and session leaves. */
export function ownerOf(replay: BatchReplay, leaf: Leaf | undefined): string | undefined {
  if (leaf === undefined) return undefined;
  if ("owner" in leaf) return toJson(leaf.owner);
  return "account" in leaf ? ownerOf(replay, replay.peek(leaf.account)) : undefined;
}

/** Returns true if a session is a free game whose seats are all taken, at least one of them by a guest. */
function startsWithGuest(replay: BatchReplay, { stake, joined, players, seats }: Omit<SessionLeaf, "kind">): boolean {
  if (stake !== 0n || joined < players) return false;
  return seats.some((seat) => {
    const { account } = replay.peek(seat.balance) as LeafOf<"Balance">;
    return isGuest(replay.peek(account) as LeafOf<"Account">);
  });
}

/** Returns the JSON of a leaf's or a transaction's fields, without its kind. */
export function fieldsOf(value: object): Record<string, unknown> {
  const fields: Record<string, unknown> = {};
  for (const [name, each] of Object.entries(value)) {
    if (name !== "kind" && each !== undefined) fields[name] = toJson(each);
  }
  return fields;
}

/**
 * Converts the step that a replay has just executed into an event. The event contains the step's fields, result and
 * signer, and its effects on balances and sessions.
 */
export function describeStep(replay: BatchReplay, step: ExecutedStep) {
  const given = "entry" in step ? step.entry : step.signed.transaction;
  const action = given.kind === "Forced" ? (given.transaction ?? given) : given;
  const args = fieldsOf(action);
  args.result = RESULT_NAMES.get(step.result);
  const subjects: string[] = [];
  if (given.kind === "Forced") {
    const forcedBy = toJson(given.sender);
    args.forcedBy = forcedBy;
    subjects.push(forcedBy);
  }
  const gains: object[] = [];
  const touched = replay.takeStep();
  const transaction =
    "signed" in step ? step.signed.transaction : step.entry.kind === "Forced" && step.entry.transaction;
  if (transaction && step.result === RESULT.Applied) {
    const before = { leaf: (index: number) => (touched.has(index) ? touched.get(index) : replay.peek(index)) };
    const signer = signingOf(before, transaction)?.address;
    if (signer !== undefined) {
      args.signerSlot = transaction.signerSlot ?? 0;
      const address = toJson(signer);
      args.signer = address;
      subjects.push(address);
    }
  }
  for (const [index, before] of touched) {
    const after = replay.peek(index);
    const leaf = after ?? before;
    // Skip rejected transactions, because anyone can refer to anyone else's leaves in one.
    if (leaf === undefined || step.result !== RESULT.Applied) continue;
    const owner = ownerOf(replay, leaf);
    subjects.push(`leaf:${index}`, ...(owner === undefined ? [] : [owner]));
    if ("id" in leaf) subjects.push(`item:${leaf.id}`);
    if ("id" in leaf && action.kind.startsWith("Item")) args.id = `${leaf.id}`;
    if ("gameId" in leaf && !action.kind.startsWith("Session")) subjects.push(`game:${leaf.gameId}`);
    if (leaf.kind.endsWith("Exit")) args.exit = index;
    if ("receiver" in leaf) subjects.push(toJson(leaf.receiver));
    if (leaf.kind === "Exit") {
      args.exitHash = keccak256(encodeLeaf(leaf));
      subjects.push(`exit:${args.exitHash}`);
    }
    if (leaf.kind === "Balance") {
      const amount = leaf.amount - (before?.kind === "Balance" ? before.amount : 0n);
      if (amount !== 0n) gains.push({ owner, asset: leaf.asset, amount: `${amount}` });
    }
    if ("opening" in leaf && (action.kind.startsWith("Session") || action.kind === "GiveSeat")) {
      const game = replay.peek(leaf.game);
      const sessionId = wordToHex(leaf.opening);
      subjects.push(`session:${sessionId}`, ...(action.kind === "SessionOpen" ? [`table:${index}`] : []));
      Object.assign(args, {
        sessionId,
        session: index,
        gameId: game?.kind === "Game" ? `${game.gameId}` : undefined,
        seats: leaf.seats.flatMap(({ balance }) => ownerOf(replay, replay.peek(balance)) ?? []),
        ...((action.kind === "SessionOpen" || action.kind === "SessionJoin") && {
          sitter: ownerOf(replay, replay.peek(action.balance)),
        }),
        ...(action.kind === "SessionLeave" && before?.kind === "Session" && { leftSeat: leftSeat(before, action) }),
        ...(action.kind === "SessionJoin" && startsWithGuest(replay, leaf) && { hasGuest: true }),
        state: leaf.joined === leaf.players ? toJson(leaf.state) : undefined,
      });
    }
  }
  const proceeds = action.kind === "ItemOffer" && step.result === RESULT.Applied && replay.peek(action.receive);
  if (proceeds && proceeds.kind === "Balance") args.asset = proceeds.asset;
  if (gains.length > 0) args.gains = gains;
  return { name: action.kind, args, subjects };
}

/**
 * Returns the result of the game that a step has just paid out according to its outcome, or undefined if there is none.
 * `name` and `args` come from `describeStep`.
 * @param shares The payout shares from the latest result of the game's rules.
 */
export function resultOf(
  replay: BatchReplay,
  name: string,
  args: Readonly<Record<string, unknown>>,
  shares: readonly bigint[],
): Omit<Ending, "time" | "key"> | undefined {
  if (args.sessionId === undefined || !/^Session(Settle|Timeout)$/.test(name)) return undefined;
  const index = args.session as number;
  const session = replay.peek(index);
  const game = session?.kind === "FinishedSession" ? replay.peek(session.game) : undefined;
  if (session?.kind !== "FinishedSession" || game?.kind !== "Game") return undefined;
  const { opening, stake, moveSeconds, state } = session;
  return {
    table: tableName({ index, opening }),
    sessionId: wordToHex(opening),
    gameId: Number(game.gameId),
    seats: args.seats as string[],
    shares: shares.map(Number),
    stake: `${stake}`,
    asset: game.asset,
    moveSeconds,
    paid: paidOf(stake, game.rakeBps, shares).map(String),
    state: toJson(state),
  };
}

/** Returns the sale that an applied `ItemBuy` has just made. `args` comes from `describeStep`. */
export function saleOf(replay: BatchReplay, { id, amount, price, pay }: Readonly<Record<string, unknown>>): Sale {
  const { asset } = replay.peek(Number(pay)) as LeafOf<"Balance">;
  return { id: BigInt(`${id}`), amount: BigInt(`${amount}`), price: BigInt(`${price}`), asset };
}
