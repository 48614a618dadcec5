import { expect } from "chai";
import { concat, getBytes, hexlify, zeroPadValue, toBeHex } from "ethers";
import { encodeL1QueueEntry } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import { RelayerError } from "../../../../runtime/errors";
import type { BlockBody, BlockCall, ChainLog, VerifiedBlock } from "../../../../runtime/ports";
import { QueueReader } from "../../../../relayer/layer2/follower/queueReader";
import { ROLLUP } from "../../../../protocol/abi/rollup";
import { Store } from "../../../../relayer/store/store";
import { L1Queue__factory, RollupVault__factory } from "../../../../typechain-types";
import { EMPTY_QUEUE_HASH, nextQueueHash } from "../../../../protocol/layer2/batches/queueHash";

const TARGET = { chainId: 31_337n, rollup: `0x${"11".repeat(20)}` };
const ENTRY = `0x${"ab".repeat(40)}`;
const BLOCK = { number: 9n, hash: `0x${"22".repeat(32)}`, timestamp: 1_000n } as VerifiedBlock;
const FORCER = `0x${"f0".repeat(20)}`;
const { signal } = new AbortController();

function logOf(number: bigint, data: string, logIndex: number): ChainLog {
  const topics = [ROLLUP.getEvent("L1QueueEntryAdded")!.topicHash, zeroPadValue(toBeHex(number), 32)];
  const place = { blockNumber: 5n, blockHash: `0x${"33".repeat(32)}`, transactionHash: `0x${"44".repeat(32)}` };
  return { address: TARGET.rollup, topics, data, logIndex, ...place };
}

const emitted = (entry: string): string => ROLLUP.dynamic.encodeEventLog("L1QueueEntryAdded", [0n, entry]).data;

describe("QueueReader: reading the rollup's L1 queue", () => {
  let store: Store;
  beforeEach(async () => {
    store = await Store.open({ sqlite: ":memory:" });
  });
  afterEach(() => store.close());

  const readerOf = (logs: readonly ChainLog[]): QueueReader => {
    const unused = (): never => {
      throw new Error("nothing else is asked for");
    };
    return new QueueReader(TARGET, {
      reader: { logs: async ({ to }) => ({ logs, to }), timestampOf: unused, fromBody: unused },
      view: { entry: async () => ({ queueHash: nextQueueHash(EMPTY_QUEUE_HASH, getBytes(ENTRY)), queuedAt: 900n }) },
      store,
      peers: () => [],
      startBlock: 1n,
    });
  };

  for (const [what, data] of [
    ["a single 32-byte word instead of ABI-encoded bytes", `0x${"0d".repeat(32)}`],
    ["empty", "0x"],
    ["truncated", emitted(ENTRY).slice(0, 2 + 64 * 2)],
  ] as const) {
    it(`skips a log whose data is ${what}`, async () => {
      const reader = readerOf([logOf(0n, emitted(ENTRY), 0), logOf(1n, data, 1)]);
      await reader.sync(BLOCK, signal);
      const kept = await store.rollup.entries(TARGET, 0n, 2n);
      expect([...kept].map(([number, bytes]) => [number, Buffer.from(bytes).toString("hex")])).to.deep.equal([
        [0n, ENTRY.slice(2)],
      ]);
      expect(await store.rollup.queueBlock(TARGET)).to.equal(BLOCK.number);
    });
  }

  /** A reader without logs, of a chain with a block a second; every endpoint shows a body for each block. */
  const withoutLogs = (bodies: readonly BlockBody[], expected: string): QueueReader =>
    new QueueReader(TARGET, {
      reader: {
        logs: async ({ to }) => ({ logs: [], to }),
        timestampOf: async (number) => number,
        async fromBody(_, accept) {
          for (const body of bodies) {
            const found = accept(body);
            if (found !== undefined) return found;
          }
          throw new RelayerError("DATA_UNAVAILABLE", "no endpoint has it", { retriable: true });
        },
      },
      view: { entry: async () => ({ queueHash: nextQueueHash(EMPTY_QUEUE_HASH, getBytes(expected)), queuedAt: 5n }) },
      store,
      peers: () => [],
      startBlock: 1n,
    });
  const forcing = (transaction: string): BlockCall => {
    const input = L1Queue__factory.createInterface().encodeFunctionData("force", [transaction]);
    return { hash: `0x${"44".repeat(32)}`, from: FORCER, to: TARGET.rollup, input, blobHashes: [] };
  };
  const FORCED = concat([toBeHex(5, 8), toBeHex(3, 1), FORCER, "0xabcd"]);

  it("finds an entry in a block body if any RPC endpoint includes it, and throws DATA_UNAVAILABLE otherwise", async () => {
    const block = { number: 5n, timestamp: 5n };
    const bodies = [
      { ...block, calls: [] },
      { ...block, calls: [forcing("0xabcd")] },
    ];
    const [entry] = await withoutLogs(bodies, FORCED).entries(0n, 1n, BLOCK, signal);
    expect(hexlify(entry as Uint8Array)).to.equal(FORCED.toLowerCase());
    await store.rollup.dropEntry(TARGET, 0n);
    const rejected = await withoutLogs(bodies.slice(0, 1), FORCED)
      .entries(0n, 1n, BLOCK, signal)
      .catch((error: unknown) => error);
    expect(rejected).to.have.property("code", "DATA_UNAVAILABLE");
  });

  it("finds deposits and other vault calls nested in the calldata of a contract wallet", async () => {
    const place = { queuedAt: 5n, to: getBytes(FORCER) };
    const vault = RollupVault__factory.createInterface();
    for (const [data, entry] of [
      [
        vault.encodeFunctionData("deposit", [7, 2n ** 127n, FORCER, 9]),
        encodeL1QueueEntry({ kind: "Deposit", ...place, asset: 7, amount: 2n ** 127n, balance: 9 }),
      ],
      [
        vault.encodeFunctionData("depositItems", [2n ** 255n, 3, FORCER, 9]),
        encodeL1QueueEntry({ kind: "ItemDeposit", ...place, id: 2n ** 255n, amount: 3n, account: 9 }),
      ],
      [
        concat([vault.encodeFunctionData("closeGame", [2n ** 255n, 9]), vault.encodeFunctionData("closeGame", [4, 9])]),
        encodeL1QueueEntry({ kind: "CloseGame", queuedAt: 5n, gameId: 4n, game: 9 }),
      ],
      [
        vault.encodeFunctionData("reopenGame", [4, 9]),
        encodeL1QueueEntry({ kind: "ReopenGame", queuedAt: 5n, gameId: 4n, game: 9 }),
      ],
    ] as const) {
      await store.rollup.dropEntry(TARGET, 0n);
      const body = {
        number: 5n,
        timestamp: 5n,
        calls: [{ ...forcing("0x"), input: concat(["0x123456", data, "0x78"]) }],
      };
      expect(await withoutLogs([body], hexlify(entry)).entries(0n, 1n, BLOCK, signal)).to.deep.equal([entry]);
    }
  });

  it("finds an entry that follows an attacker's transaction that repeats the function selector 32,000 times", async () => {
    const selector = forcing("0x").input.slice(2, 10);
    const stranger = { ...forcing("0x"), input: `0x${selector.repeat(32_000)}` };
    const body = { number: 5n, timestamp: 5n, calls: [stranger, forcing("0xabcd")] };
    expect(await withoutLogs([body], FORCED).entries(0n, 1n, BLOCK, signal)).to.have.length(1);
  });

  it("verifies 256 entries with two contract reads, and repairs a corrupt and a missing entry with a few more [FOLLOWER-1]", async () => {
    const entries = Array.from({ length: 257 }, (_, i) => getBytes(toBeHex(i, 2)));
    let hash = EMPTY_QUEUE_HASH;
    const hashes = entries.map((entry) => {
      hash = nextQueueHash(hash, entry);
      return hash;
    });
    const all = new Map(entries.map((entry, i) => [BigInt(i), entry]));
    let reads = 0;
    const reader = new QueueReader(TARGET, {
      reader: {
        logs: async ({ to }) => ({ logs: [], to }),
        timestampOf: async () => 0n,
        fromBody: () => Promise.reject(new Error("no block has that second")),
      },
      view: {
        entry: async (number) => {
          reads += 1;
          return { queueHash: hashes[Number(number)]!, queuedAt: 5n };
        },
      },
      store,
      peers: () => [{ publicUrl: "peer", entries: async () => all }],
      startBlock: 1n,
    });
    await store.rollup.keepEntries(TARGET, new Map([...all, [7n, Uint8Array.of(1)]]), undefined);
    await store.rollup.dropEntry(TARGET, 200n);
    for (const expected of [17, 2]) {
      reads = 0;
      expect(await reader.entries(1n, 257n, BLOCK, signal)).to.deep.equal(entries.slice(1));
      expect(reads).to.equal(expected);
    }
  });
});
