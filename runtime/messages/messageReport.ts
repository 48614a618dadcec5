import { dataLength } from "ethers";
import type { Cause, NextStep } from "../../protocol/api/messageDiagnosis";
import { encodeMessage } from "../../protocol/crosschain/message";
import type { MessageDiagnosis } from "../../sdk/bridge/diagnosis/diagnoseMessage";
import { oneLine } from "../../sdk/printable";
import { taskCommand } from "../hints";
import { withoutCredentials } from "../secretUrl";
import { describeCause } from "./describeCause";
import type { Examination } from "./examineMessage";

/** The size in bytes up to which a command contains the whole message, so that it needs no access to the source. */
const MAX_INLINE_BYTES = 512;

/** The words with which a user's commands reach the chains. They are quoted for a shell, and contain no secret. */
export interface CommandWords {
  /** Returns the flags that connect a task to a chain. */
  network(chainId: bigint): string;
  /** Returns the value of `--source` for a chain. */
  source(chainId: bigint): string;
  /** Returns the command that diagnoses a message. */
  diagnose(id: string): string;
  /** The flag or the setting that lists validators' public URLs. */
  readonly peerSetting: string;
}

/** A diagnosis as a command prints it with `--json`. */
export interface MessageReport extends Omit<MessageDiagnosis, "next"> {
  readonly silentPeers: readonly string[];
  /** `command` is absent if no command can help. */
  readonly next: NextStep & Advice;
}

interface Advice {
  readonly text: string;
  readonly command?: string;
}

/** Returns the name that a chain has among the product's networks. */
export function productNetworkOf(chainId: bigint): string {
  return { 56: "bsc", 97: "bscTestnet", 31337: "localhost" }[Number(chainId)] ?? "custom";
}

function retryCommand({ lane, id, sending }: Examination, words: CommandWords): string {
  const retry = `${taskCommand("qcp:retry")} ${words.network(lane.targetChainId)}`;
  const packed = sending && encodeMessage(sending.message);
  if (packed !== undefined && (dataLength(packed) <= MAX_INLINE_BYTES || sending?.transaction === undefined)) {
    return `${retry} --chain ${lane.sourceChainId} --message ${packed}`;
  }
  return `${retry} --source ${words.source(lane.sourceChainId)} --id ${id} --transaction ${sending?.transaction}`;
}

function reclaimAdvice({ lane, id, sending, refund }: Examination, words: CommandWords): Advice {
  const network = words.network(lane.sourceChainId);
  if (refund === "tokens") {
    const command = `${taskCommand("qcp:reclaim")} ${network} --token ${sending?.message.sender} --id ${id}`;
    return { text: "It has failed for good. Return the tokens to their sender:", command };
  }
  if (refund === "items" && sending?.transaction !== undefined) {
    const command = `${taskCommand("asset:reclaim")} ${network} --sent ${sending.transaction} --id ${id}`;
    return { text: "It has failed for good. Return the items to their sender, unless that has been done:", command };
  }
  return { text: "It has failed for good, so no retry is possible. The application that sent it can refund it." };
}

function restoreAdvice(chainId: bigint, { homeChainId }: Examination, words: CommandWords): Advice {
  const network = words.network(chainId);
  if (chainId === homeChainId) {
    return { text: "Anyone can publish a new signer set:", command: `${taskCommand("qcp:rotate")} ${network}` };
  }
  if (homeChainId === undefined) {
    const text = "Only the multisig can restore it, with qcp:restore. See the expired set:";
    return { text, command: `${taskCommand("qcp:status")} ${network}` };
  }
  const command = `${taskCommand("qcp:restore")} ${network} --home ${homeChainId} --safe restore.json`;
  return { text: "Only the multisig can restore it. Propose the home chain's set:", command };
}

function whileWaiting({ code }: Cause, { peerSetting }: CommandWords): string {
  if (code === "SIGNATURES_MISSING") return "If this lasts, contact the missing signers' operators. Check again:";
  if (code === "SIGNERS_UNAVAILABLE") return `Give the validators' public URLs in ${peerSetting}, and check again:`;
  if (code === "AWAITING_DELIVERY") return "If this lasts, raise the message's fee with qcp:top-up. Check again:";
  return "Check again soon:";
}

function adviceFor(examination: Examination, words: CommandWords): Advice {
  const { lane, id, diagnosis } = examination;
  const { next, cause } = diagnosis;
  switch (next.action) {
    case "none":
      return { text: "Nothing needs to be done." };
    case "wait":
      return { text: whileWaiting(diagnosis.acknowledgment ?? cause, words), command: words.diagnose(id) };
    case "diagnose":
      return { text: "Find out why that message waits:", command: words.diagnose(next.id) };
    case "retry":
      return { text: "Retry it. A retry is not bound by the gas limit:", command: retryCommand(examination, words) };
    case "fixAndRetry":
      return {
        text: "Once the recipient can accept the message, retry it:",
        command: retryCommand(examination, words),
      };
    case "reclaim":
      return reclaimAdvice(examination, words);
    case "sendAgain":
      return { text: "It has failed for good, so no retry is possible. Its sender must send a new message." };
    case "unpause": {
      const chainId = BigInt(next.chainId);
      const other = chainId === lane.targetChainId ? lane.sourceChainId : lane.targetChainId;
      const call = `--contract Gateway --function unpauseLane --args ${other} --safe resume.json`;
      const command = `${taskCommand("role:call")} ${words.network(chainId)} ${call}`;
      return {
        text: "Only the multisig can resume the lane. Once the reason for the pause is gone, propose it:",
        command,
      };
    }
    case "rotate": {
      const text =
        "Relayers pass on a new set by themselves. Check that they have funds there, and see the current set:";
      return { text, command: `${taskCommand("qcp:status")} ${words.network(BigInt(next.chainId))}` };
    }
    case "restoreSigners":
      return restoreAdvice(BigInt(next.chainId), examination, words);
  }
}

/** Adds the next command to a diagnosis. */
export function reportOf(examination: Examination, words: CommandWords): MessageReport {
  const { diagnosis } = examination;
  const silentPeers = examination.silentPeers.map(withoutCredentials).toSorted();
  return { ...diagnosis, silentPeers, next: { ...diagnosis.next, ...adviceFor(examination, words) } };
}

/** Formats a line of a report, with its label in a column. */
export const reportLine = (label: string, text: string): string => `${label.padEnd(11)} ${oneLine(text)}`;

/** Returns the lines of a report. The last one is the next command, if there is one. */
export function describeReport(report: MessageReport): readonly string[] {
  const { status, cause, failure, acknowledgment, silentPeers, next } = report;
  const lines = [reportLine("status", status), reportLine("cause", describeCause(cause))];
  if (failure !== undefined && failure.code !== cause.code) {
    lines.push(reportLine("would fail", describeCause(failure)));
  }
  if (acknowledgment !== undefined) {
    lines.push(reportLine("refund", `A refund needs the acknowledgment. ${describeCause(acknowledgment)}`));
  }
  if (silentPeers.length > 0) lines.push(reportLine("no response", silentPeers.join(", ")));
  lines.push(reportLine("next", next.text));
  return next.command === undefined ? lines : [...lines, `  ${oneLine(next.command)}`];
}
