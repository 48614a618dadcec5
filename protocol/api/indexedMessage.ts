import type { ResultRecord } from "../crosschain/hashChain";
import type { Header } from "../crosschain/header";
import type { IndexedDelivery, SignedHeader, WholeMessage } from "./indexerApi";

/* Converts cross-chain messages, acknowledgments and lane headers from the indexer's JSON format. */

type JsonRecord = Pick<IndexedDelivery, "first" | "last" | "failures" | "payout">;

/** The number of messages between two checkpoints of a lane. A checkpoint is a stored head of the lane's hash chain. */
export const CHECKPOINT_INTERVAL = 256;

export function partsOfId(id: string): { readonly source: number; readonly target: number; readonly seq: number } {
  const part = (index: number): number => Number(`0x${id.slice(2 + 16 * index, 18 + 16 * index)}`);
  return { source: part(0), target: part(1), seq: part(3) };
}

/** Packs a message into the same bytes as `encodeMessage`, without depending on ethers. */
export function packMessage({
  seq,
  sender,
  recipient,
  gasLimit,
  deadline,
  reclaimable,
  payload,
}: WholeMessage): string {
  const hex = (value: number, bytes: number): string =>
    BigInt(value)
      .toString(16)
      .padStart(2 * bytes, "0");
  const head = [hex(seq, 8), sender.slice(2), recipient.slice(2), hex(gasLimit, 4), hex(deadline, 5)];
  if (head.map(({ length }) => length).join() !== "16,40,40,8,10") {
    throw new RangeError("a message field is out of range");
  }
  return `0x${head.join("")}${reclaimable ? "01" : "00"}${payload.slice(2)}`;
}

export function recordOf({ first, last, failures, payout }: JsonRecord): ResultRecord {
  return { first: BigInt(first), last: BigInt(last), failures: BigInt(failures), payout };
}

/** Returns true if the message with sequence number `seq` failed in this delivery. */
export const hasFailed = ({ first, failures }: JsonRecord, seq: number): boolean =>
  ((BigInt(failures) >> BigInt(seq - first)) & 1n) === 1n;

export function headerOf({ source, sourceBlock, epoch, toSeq, acc, ackSeq, resAcc }: SignedHeader["header"]): Header {
  return {
    source: BigInt(source),
    sourceBlock: BigInt(sourceBlock),
    epoch: BigInt(epoch),
    toSeq: BigInt(toSeq),
    acc,
    ackSeq: BigInt(ackSeq),
    resAcc,
  };
}
