import { decodeMessage, messageId, type Message } from "../../../protocol/crosschain/message";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { opposite } from "../../cassini/lane";
import { chainOf, type RelayerConfig } from "../../config/config";
import type { Store } from "../../store/store";
import { EVIDENCE_SECONDS } from "../../store/retention/retentionWindows";
import { laneSeries } from "../../store/retention/watermarks";
import { parseId } from "../../../protocol/input/amount";
import { InputError, tryParse } from "../../../protocol/input/inputError";
import { cleanText } from "../../../protocol/input/text";
import { hasFailedIn } from "../../../runtime/messages/messageLogs";
import { reportLine } from "../../../runtime/messages/messageReport";
import { storable } from "../../../runtime/json";

/**
 * Resolves command-line arguments to a cross-chain message's lane and sequence number. The arguments are either a
 * message ID, or a source chain, a target chain and a sequence number. Chains can be given by name or by chain ID.
 */
export function findMessage(
  config: RelayerConfig,
  words: readonly string[],
): { readonly lane: LaneEnds; readonly seq: bigint } | undefined {
  const [first, second, third] = words.map(cleanText);
  if (first !== undefined && second === undefined && /^0x[0-9a-fA-F]{64}$/.test(first)) {
    const seq = BigInt(`0x${first.slice(50)}`);
    const lane = config.lanes.find((each) => messageId({ ...each, seq }) === first.toLowerCase());
    return lane && { lane, seq };
  }
  const seq = tryParse(() => parseId(third ?? ""));
  if (seq instanceof InputError || seq !== storable(seq)) return undefined;
  const named = (word: string | undefined, chainId: bigint): boolean =>
    word === chainId.toString() || word === chainOf(config, chainId).name;
  const lane = config.lanes.find((each) => named(first, each.sourceChainId) && named(second, each.targetChainId));
  return lane && { lane, seq };
}

const PRUNED =
  `pruned, because it was delivered and acknowledged more than ${EVIDENCE_SECONDS / 86_400n} days ago. ` +
  "Look it up in a site's explorer.";

/** What the relayer's store knows about one cross-chain message. */
export interface StoredView {
  /** The status as far as the store shows it. It does not record retries. */
  readonly status: string;
  readonly sending?: { readonly message: Message; readonly block: bigint; readonly transaction: string };
  readonly header?: {
    readonly block: bigint;
    readonly epoch: bigint;
    readonly digest: string;
    readonly signers: readonly string[];
  };
  readonly ownDeliveries?: readonly { readonly status: string; readonly transaction: string | undefined }[];
  readonly arrival?: {
    readonly hasFailed: boolean;
    readonly block: bigint;
    readonly transaction: string;
    readonly payout: string;
  };
}

export async function readStored(store: Store, lane: LaneEnds, seq: bigint): Promise<StoredView> {
  const isPruned = async (series: string): Promise<boolean> =>
    seq > 0n && seq <= ((await store.retention.prunedThrough(series)) ?? 0n);
  if (await isPruned(laneSeries(lane, "to_seq"))) return { status: PRUNED };
  const [stored] = await store.blocks.messages(lane, seq, seq);
  if (stored === undefined) return { status: "not seen in a finalized block of the source" };
  const sending = { message: decodeMessage(stored.packed), block: stored.block, transaction: stored.transactionHash };

  const covering = await store.blocks.headerOfMessage(lane, seq);
  if (covering === undefined) return { sending, status: "no header yet" };
  const { digest } = covering;
  const signers = [...(await store.attestations.signaturesOf(lane, digest)).keys()];
  const header = { block: covering.header.sourceBlock, epoch: covering.header.epoch, digest, signers };
  const ownDeliveries = (await store.deliveries.ofMessage(lane, seq)).map(({ status, transactionHash }) => {
    return { status, transaction: transactionHash };
  });
  const known = { sending, header, ownDeliveries };

  const result = await store.blocks.resultOf(opposite(lane), seq);
  if (result === undefined) {
    const hasResultPruned = await isPruned(laneSeries(opposite(lane), "ack_seq"));
    return { ...known, status: hasResultPruned ? PRUNED : "no result in a finalized block of the target yet" };
  }
  const hasFailed = hasFailedIn(result, seq);
  const arrival = { hasFailed, block: result.block, transaction: result.transactionHash, payout: result.payout };
  return { ...known, arrival, status: hasFailed ? "failed on delivery, and may have been retried since" : "executed" };
}

function describeContent(message: Message): readonly string[] {
  return [
    reportLine("sender", message.sender),
    reportLine("recipient", message.recipient),
    reportLine("gas limit", `${message.gasLimit}`),
    reportLine("deadline", message.deadline === 0n ? "never" : new Date(Number(message.deadline) * 1000).toISOString()),
    reportLine("reclaimable", message.reclaimable ? "yes" : "no"),
    reportLine("payload", message.payload),
  ];
}

/** Describes a stored message, without its status. */
export function describeStored({ sending, header, ownDeliveries = [], arrival }: StoredView): readonly string[] {
  const lines: string[] = [];
  if (sending !== undefined) {
    lines.push(...describeContent(sending.message));
    lines.push(reportLine("sent", `block ${sending.block}, transaction ${sending.transaction}`));
  }
  if (header !== undefined) {
    lines.push(reportLine("header", `block ${header.block}, epoch ${header.epoch}, digest ${header.digest}`));
    lines.push(...header.signers.map((signer) => `  signed by ${signer}`));
  }
  for (const { status, transaction } of ownDeliveries) {
    lines.push(reportLine("own delivery", `${status}, transaction ${transaction ?? "none"}`));
  }
  if (arrival !== undefined) {
    const { block, transaction, payout } = arrival;
    lines.push(reportLine("delivered", `block ${block}, transaction ${transaction}, paid to ${payout}`));
  }
  return lines;
}
