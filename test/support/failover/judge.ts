import { getBytes, hexlify } from "ethers";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { decodeSegments } from "../../../protocol/layer2/batch";
import { readPosted, withoutPrefixes } from "../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../protocol/layer2/wireFormat";
import { LONG_WAIT, until } from "../until";
import type { SeededRollup } from "./seededRollup";

/** A sequencer's promise that a transaction has a certain place on layer 1. */
export interface Acknowledgment {
  readonly player: number;
  readonly nonce: number;
  /** The signed transaction, in hex. */
  readonly bytes: string;
  readonly batch: number;
  readonly segment: number;
  readonly position: number;
}

export interface Verdict {
  /** Receipts whose transaction is not at the promised place on layer 1. */
  readonly lostReceipts: number;
  /** Nonces, and places in a batch, that were promised to two different transactions. */
  readonly doubleAcknowledged: number;
  /** Transactions of the posting key that did not add a batch, such as reverted ones. */
  readonly wastedPostings: number;
}

const placeOf = ({ batch, segment, position }: Pick<Acknowledgment, "batch" | "segment" | "position">): string =>
  `${batch}/${segment}/${position}`;

/**
 * Waits until layer 1 has every batch that a receipt refers to, and compares the receipts with the posted data. It asks
 * no sequencer for anything.
 * @param explain Describes the sequencers if a batch is never posted.
 */
export async function judge(
  { fixture, provider }: SeededRollup,
  receipts: readonly Acknowledgment[],
  explain: () => string,
): Promise<Verdict> {
  const { rollup, sequencer, beginning } = fixture;
  const last = receipts.reduce((max, { batch }) => Math.max(max, batch), 0);
  // Anvil shows the state of a new block before its logs, so wait for both.
  const hasLog = async () => last === 0 || (await rollup.queryFilter(rollup.filters.BatchPosted(last))).length > 0;
  await until(`batch ${last} is posted`, async () => (await rollup.head()).number >= last && hasLog(), {
    ...LONG_WAIT,
    details: explain,
  });

  const block = await provider.getBlockNumber();
  const events = await rollup.queryFilter(rollup.filters.BatchPosted(), Number(beginning.blockNumber) + 1, block);
  const posted = new Map<string, string>();
  for (const event of events) {
    const [, data] = ROLLUP.decodeFunctionData("postBatch", (await event.getTransaction()).data);
    for (const [segment, { body }] of decodeSegments(getBytes(data), new Uint8Array())!.entries()) {
      // A body starts with its number of L1 queue entries, which is always 0 here.
      const reader = new WireReader(body, 1);
      for (let position = 0; reader.left > 0; position++) {
        const start = reader.offset;
        const transaction = readPosted(reader);
        if (transaction === undefined) throw new Error(`batch ${event.args.number} is malformed`);
        const place = placeOf({ batch: Number(event.args.number), segment, position });
        posted.set(place, hexlify(withoutPrefixes(transaction, body.subarray(start, reader.offset))));
      }
    }
  }
  const sent = (await provider.getTransactionCount(sequencer, block)) - (await events[0]!.getTransaction()).nonce;
  return {
    lostReceipts: receipts.filter((receipt) => posted.get(placeOf(receipt)) !== receipt.bytes).length,
    doubleAcknowledged: conflicts(receipts, placeOf) + conflicts(receipts, ({ player, nonce }) => `${player}/${nonce}`),
    wastedPostings: sent - events.length,
  };
}

/** Counts the keys that receipts of different transactions share. */
function conflicts(receipts: readonly Acknowledgment[], keyOf: (receipt: Acknowledgment) => string): number {
  const latest = new Map(receipts.map((receipt) => [keyOf(receipt), receipt.bytes]));
  return new Set(receipts.filter((receipt) => latest.get(keyOf(receipt)) !== receipt.bytes).map(keyOf)).size;
}
