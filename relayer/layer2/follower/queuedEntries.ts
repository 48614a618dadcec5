import { getBytes } from "ethers";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { encodeL1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import type { BlockBody, BlockCall } from "../../../runtime/ports";

/** The contract functions whose L1 queue entry can be reconstructed from the call's arguments. */
const QUEUEING = [
  { name: "force", fragment: ROLLUP.getFunction("force") } as const,
  ...(["deposit", "depositItems", "depositAllowance", "closeGame", "reopenGame"] as const).map((name) => ({
    name,
    fragment: ROLLUP_VAULT.getFunction(name),
  })),
];

type Queueing = (typeof QUEUEING)[number]["name"];

type Arguments = readonly (string | bigint)[];

/** The number of hex digits in a function selector. */
const SELECTOR = 8;
/** The number of hex digits in an ABI word. */
const WORD = 64;
/** The maximum size of a forced transaction, in bytes. Equal to `L1Queue.MAX_FORCED_BYTES`. */
const MAX_FORCED_BYTES = 512;
/** ABI offset of the bytes argument of `force`. */
const BYTES_OFFSET = "20".padStart(WORD, "0");

/** Returns the L1 queue entries that a call with these arguments could have created at time `queuedAt`. */
function entriesOf(name: Queueing, args: Arguments, call: BlockCall, queuedAt: bigint): readonly Uint8Array[] {
  const [first, second, third, fourth] = args as [never, never, never, never];
  switch (name) {
    case "force": {
      // The entry's sender is the caller of `force`, which is either the transaction's sender or the contract it
      // called.
      const senders = call.to === undefined ? [call.from] : [call.from, call.to];
      return senders.map((sender) =>
        encodeL1QueueEntry({ kind: "Forced", queuedAt, sender: getBytes(sender), body: getBytes(first) }),
      );
    }
    case "deposit":
      return [
        encodeL1QueueEntry({
          kind: "Deposit",
          queuedAt,
          to: getBytes(third),
          balance: Number(fourth),
          asset: Number(first),
          amount: second,
        }),
      ];
    case "closeGame":
    case "reopenGame": {
      const kind = name === "closeGame" ? "CloseGame" : "ReopenGame";
      // Truncate the game ID, because arbitrary calldata can hold a larger number than fits in the entry's 64 bits.
      return [encodeL1QueueEntry({ kind, queuedAt, gameId: BigInt.asUintN(64, first), game: Number(second) })];
    }
    default:
      return [
        encodeL1QueueEntry({
          kind: name === "depositItems" ? "ItemDeposit" : "Allow",
          queuedAt,
          to: getBytes(third),
          account: Number(fourth),
          id: first,
          amount: second,
        }),
      ];
  }
}

/**
 * Yields the L1 queue entries that a block's transactions may have created. It also finds calls that are nested in
 * calldata, such as those made through smart contract wallets. The results are only candidates, so callers must check
 * them against a known hash.
 */
export function* entriesWithin(body: BlockBody): Generator<Uint8Array> {
  for (const call of body.calls) {
    const data = call.input.slice(2);
    for (const { name, selector, inputs } of FUNCTIONS) {
      for (let at = data.indexOf(selector); at >= 0; at = data.indexOf(selector, at + 1)) {
        if (at % 2 !== 0) continue;
        const args = name === "force" ? forcedAt(data, at + SELECTOR) : wordsAt(data, at + SELECTOR, inputs);
        if (args !== undefined) yield* entriesOf(name, args, call, body.timestamp);
      }
    }
  }
}

// Arguments are decoded by hand for speed, because calldata may contain a matching selector every four bytes.
const FUNCTIONS = QUEUEING.map(({ name, fragment: { selector, inputs } }) => ({
  name,
  selector: selector.slice(2),
  inputs: inputs.map(({ type }) => type),
}));

function forcedAt(data: string, at: number): Arguments | undefined {
  if (!data.startsWith(BYTES_OFFSET, at)) return undefined;
  const start = at + 2 * WORD;
  const end = start + 2 * Number(`0x${data.slice(at + WORD, start)}`);
  return end <= Math.min(data.length, start + 2 * MAX_FORCED_BYTES) ? [`0x${data.slice(start, end)}`] : undefined;
}

/** Decodes single-word arguments; undefined if one does not match its type. */
function wordsAt(data: string, at: number, types: readonly string[]): Arguments | undefined {
  const args: (string | bigint)[] = [];
  for (const [index, type] of types.entries()) {
    const word = data.slice(at + index * WORD, at + (index + 1) * WORD);
    const digits = type === "address" ? 40 : Number(type.slice("uint".length)) / 4;
    if (word.length < WORD || !word.startsWith("0".repeat(WORD - digits))) return undefined;
    args.push(type === "address" ? `0x${word.slice(-digits)}` : BigInt(`0x${word}`));
  }
  return args;
}
