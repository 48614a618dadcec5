import type { Diagnosis } from "../../../../protocol/api/indexedDiagnosis";
import type { IndexedMessage } from "../../../../protocol/api/indexerApi";
import { adviceFor, productNetworkOf, type Subject } from "../../../../sdk/bridge/diagnosis/adviceFor";

/** A visitor may not have the package, and `npx cos-gamenet` would then look for that name on the public registry. */
const task = (name: string): string => `npx hardhat ${name}`;
const network = (chainId: bigint): string => `--network ${productNetworkOf(chainId)}`;

const isHex = (text: string): boolean => /^0x[0-9a-f]+$/.test(text);

/**
 * Returns the command to run next for a message, or undefined if none can help. The indexer is not trusted, so only its
 * numbers and hex strings reach the user's shell.
 */
export function nextCommand(
  { id, source, target, sender, sent }: IndexedMessage,
  { cause, next }: Diagnosis,
  known: Pick<Subject, "refund" | "homeChainId">,
): string | undefined {
  if (cause === undefined || next === undefined) return undefined;
  const texts = [id, sender, sent.transaction, ...("id" in next ? [next.id] : [])];
  const chainIds = [source, target, ...("chainId" in next ? [next.chainId] : [])];
  if (!texts.every(isHex) || !chainIds.every(Number.isInteger)) return undefined;
  const lane = { sourceChainId: BigInt(source), targetChainId: BigInt(target) };
  const sending = { message: { sender }, transaction: sent.transaction };
  const diagnose = (wanted: string): string =>
    `${task("qcp:status")} ${network(lane.targetChainId)} --source ${productNetworkOf(lane.sourceChainId)} --id ${wanted}`;
  const words = { task, network, source: productNetworkOf, diagnose, peerSetting: "--peer-urls" };
  return adviceFor({ ...known, lane, id, sending, diagnosis: { cause, next } }, words).command;
}
