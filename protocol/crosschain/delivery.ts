import { concat, dataLength, dataSlice, getAddress, toBeHex } from "ethers";
import type { Header } from "./header";
import type { QuorumProof } from "./quorum";
import { encodeResult, type ResultRecord } from "./hashChain";

/**
 * The contents of one delivery to a gateway's inbox: a signed lane header, with the messages and acknowledgments that
 * it proves.
 */
export interface Delivery extends QuorumProof {
  readonly header: Header;
  /** Address on the source chain that receives the deliverer's fees. */
  readonly payout: string;
  /** The head of the source outbox's hash chain just before `messages`. It is ignored if there are no messages. */
  readonly accBefore: string;
  /** The packed messages to execute, at most 256. They start at the inbox's next sequence number. */
  readonly messages: readonly string[];
  /** The hashes of the later messages that the lane header also covers. It is empty if `messages` is empty. */
  readonly messagesAfter: readonly string[];
  /** The acknowledgments to process, starting after the last one that the gateway has already processed. */
  readonly results: readonly ResultRecord[];
  /** The hashes of the later acknowledgments that the lane header also covers. It is empty if `results` is empty. */
  readonly resultsAfter: readonly string[];
}

/**
 * Encodes the argument of `Gateway.deliver`. The format is defined in
 * `contracts/crosschain/libraries/DeliveryCodec.sol`.
 */
export function encodeDelivery(delivery: Delivery): string {
  const { header } = delivery;
  return concat([
    toBeHex(header.source, 8),
    toBeHex(header.sourceBlock, 8),
    toBeHex(header.epoch, 8),
    toBeHex(header.toSeq, 8),
    header.acc,
    toBeHex(header.ackSeq, 8),
    header.resAcc,
    delivery.payout,
    toBeHex(delivery.signers, 3),
    toBeHex(delivery.messages.length, 2),
    toBeHex(delivery.results.length, 2),
    delivery.accBefore,
    delivery.signatures,
    ...delivery.messages.flatMap((message) => [toBeHex(dataLength(message), 3), message]),
    ...delivery.messagesAfter,
    ...delivery.results.map(encodeResult),
    ...delivery.resultsAfter,
  ]);
}

/** Decodes the output of {@link encodeDelivery}. Throws a `RangeError` if there are too few or too many bytes. */
export function decodeDelivery(packed: string): Delivery {
  const length = dataLength(packed);
  let cursor = 0;
  const take = (count: number): string => {
    if (cursor + count > length) {
      throw new RangeError(`the delivery is truncated: it has ${length} bytes, expected at least ${cursor + count}`);
    }
    cursor += count;
    return `0x${packed.slice(2 + 2 * (cursor - count), 2 + 2 * cursor)}`;
  };
  const takeUint = (count: number): bigint => BigInt(take(count));
  const takeMany = <Item>(count: number, one: () => Item): Item[] => Array.from({ length: count }, one);

  const header: Header = {
    source: takeUint(8),
    sourceBlock: takeUint(8),
    epoch: takeUint(8),
    toSeq: takeUint(8),
    acc: take(32),
    ackSeq: takeUint(8),
    resAcc: take(32),
  };
  const payout = getAddress(take(20));
  const signers = takeUint(3);
  const messageCount = Number(takeUint(2));
  const resultCount = Number(takeUint(2));
  const accBefore = take(32);
  const signatures = take(64 * [...signers.toString(2)].filter((bit) => bit === "1").length);
  const messages = takeMany(messageCount, () => take(Number(takeUint(3))));
  const lastMessage = messages.at(-1);
  // Read only the sequence number, as a gateway does, because a forged message may have invalid flags.
  const after = lastMessage === undefined ? 0 : Number(header.toSeq - BigInt(dataSlice(lastMessage, 0, 8)));
  const messagesAfter = takeMany(after, () => take(32));
  const results = takeMany(resultCount, () => ({
    first: takeUint(8),
    last: takeUint(8),
    failures: takeUint(32),
    payout: getAddress(take(20)),
  }));
  if ((length - cursor) % 32 !== 0) {
    throw new RangeError(`the delivery has ${length - cursor} unexpected trailing bytes`);
  }
  const resultsAfter = takeMany((length - cursor) / 32, () => take(32));
  return { header, payout, signers, accBefore, signatures, messages, messagesAfter, results, resultsAfter };
}
