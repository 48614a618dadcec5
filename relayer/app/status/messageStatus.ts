import { decodeMessage, messageId, type Message } from "../../../protocol/crosschain/message";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { opposite } from "../../cassini/lane";
import { chainOf, type RelayerConfig } from "../../config/config";
import type { Store } from "../../store/store";
import { laneName } from "./relayerStatus";
import { EVIDENCE_SECONDS } from "../../store/retention/retentionWindows";
import { laneSeries } from "../../store/retention/watermarks";
import { parseId } from "../../../protocol/input/amount";
import { InputError, tryParse } from "../../../protocol/input/inputError";
import { cleanText } from "../../../protocol/input/text";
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
  `status      pruned, because it was delivered and acknowledged more than ${EVIDENCE_SECONDS / 86_400n} days ago. ` +
  "Look it up in a site's explorer.";

function describeContent(message: Message): readonly string[] {
  return [
    `sender      ${message.sender}`,
    `recipient   ${message.recipient}`,
    `gas limit   ${message.gasLimit}`,
    `deadline    ${message.deadline === 0n ? "never" : new Date(Number(message.deadline) * 1000).toISOString()}`,
    `reclaimable ${message.reclaimable ? "yes" : "no"}`,
    `payload     ${message.payload}`,
  ];
}

/** Describes everything that the relayer's database knows about one cross-chain message. */
export async function describeMessage(
  config: RelayerConfig,
  store: Store,
  lane: LaneEnds,
  seq: bigint,
): Promise<readonly string[]> {
  const id = messageId({ ...lane, seq });
  const lines = [`message     ${id}`, `lane        ${laneName(config, lane)}, sequence ${seq}`];
  const isPruned = async (series: string): Promise<boolean> =>
    seq > 0n && seq <= ((await store.retention.prunedThrough(series)) ?? 0n);
  if (await isPruned(laneSeries(lane, "to_seq"))) return [...lines, PRUNED];
  const [message] = await store.blocks.messages(lane, seq, seq);
  if (message === undefined) return [...lines, "status      not seen in a finalized block of the source"];
  lines.push(...describeContent(decodeMessage(message.packed)));
  lines.push(`sent        block ${message.block}, transaction ${message.transactionHash}`);

  const header = await store.blocks.headerOfMessage(lane, seq);
  if (header === undefined) return [...lines, "status      no header yet"];
  lines.push(`header      block ${header.header.sourceBlock}, epoch ${header.header.epoch}, digest ${header.digest}`);
  for (const signer of (await store.attestations.signaturesOf(lane, header.digest)).keys()) {
    lines.push(`  signed by ${signer}`);
  }
  for (const delivery of await store.deliveries.ofMessage(lane, seq)) {
    lines.push(`own delivery ${delivery.status}, transaction ${delivery.transactionHash ?? "none"}`);
  }
  const result = await store.blocks.resultOf(opposite(lane), seq);
  if (result === undefined && (await isPruned(laneSeries(opposite(lane), "ack_seq")))) return [...lines, PRUNED];
  if (result === undefined) return [...lines, "status      no result in a finalized block of the target yet"];
  const failed = ((result.failures >> (seq - result.first)) & 1n) === 1n;
  lines.push(`delivered   block ${result.block}, transaction ${result.transactionHash}, paid to ${result.payout}`);
  return [...lines, `status      ${failed ? "failed" : "executed"}`];
}
