import type { Cause } from "../../../protocol/api/messageDiagnosis";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { MessageDiagnosis } from "./diagnoseMessage";

/** The words with which a user's commands reach the chains. They are quoted for a shell, and contain no secret. */
export interface CommandWords {
  /** Returns the command line that runs a task. */
  task(name: string): string;
  /** Returns the flags that connect a task to a chain. */
  network(chainId: bigint): string;
  /** Returns the value of `--source` for a chain. */
  source(chainId: bigint): string;
  /** Returns the command that diagnoses a message. */
  diagnose(id: string): string;
  /** The flag or the setting that lists validators' public URLs. */
  readonly peerSetting: string;
}

/** A diagnosed message, with the details that its next command needs. */
export interface Subject {
  readonly lane: Pick<LaneEnds, "sourceChainId" | "targetChainId">;
  readonly id: string;
  readonly diagnosis: Pick<MessageDiagnosis, "cause" | "acknowledgment" | "next">;
  readonly sending?: { readonly message: { readonly sender: string }; readonly transaction?: string } | undefined;
  /** The encoded message, if a retry's command should contain it instead of reading it from the source chain. */
  readonly packed?: string | undefined;
  /** What the message's sender refunds, if it is one of the product's bridges. */
  readonly refund?: "tokens" | "items" | undefined;
  readonly homeChainId?: bigint | undefined;
}

export interface Advice {
  readonly text: string;
  readonly command?: string;
}

/** Returns the name that a chain has among the product's networks. */
export function productNetworkOf(chainId: bigint): string {
  return { 56: "bsc", 97: "bscTestnet", 31337: "localhost" }[Number(chainId)] ?? "custom";
}

function retryCommand({ lane, id, sending, packed }: Subject, words: CommandWords): string {
  const retry = `${words.task("qcp:retry")} ${words.network(lane.targetChainId)}`;
  if (packed !== undefined) return `${retry} --chain ${lane.sourceChainId} --message ${packed}`;
  return `${retry} --source ${words.source(lane.sourceChainId)} --id ${id} --transaction ${sending?.transaction}`;
}

function reclaimAdvice({ lane, id, sending, refund }: Subject, words: CommandWords): Advice {
  const network = words.network(lane.sourceChainId);
  if (refund === "tokens") {
    const command = `${words.task("qcp:reclaim")} ${network} --token ${sending?.message.sender} --id ${id}`;
    return { text: "It has failed for good. Return the tokens to their sender:", command };
  }
  if (refund === "items" && sending?.transaction !== undefined) {
    const command = `${words.task("asset:reclaim")} ${network} --sent ${sending.transaction} --id ${id}`;
    return { text: "It has failed for good. Return the items to their sender, unless that has been done:", command };
  }
  return { text: "It has failed for good, so no retry is possible. The application that sent it can refund it." };
}

function restoreAdvice(chainId: bigint, { homeChainId }: Subject, words: CommandWords): Advice {
  const network = words.network(chainId);
  if (chainId === homeChainId) {
    return { text: "Anyone can publish a new signer set:", command: `${words.task("qcp:rotate")} ${network}` };
  }
  if (homeChainId === undefined) {
    const text = "Only the multisig can restore it, with qcp:restore. See the expired set:";
    return { text, command: `${words.task("qcp:status")} ${network}` };
  }
  const command = `${words.task("qcp:restore")} ${network} --home ${homeChainId} --safe restore.json`;
  return { text: "Only the multisig can restore it. Propose the home chain's set:", command };
}

function whileWaiting({ code }: Cause, { peerSetting }: CommandWords): string {
  if (code === "SIGNATURES_MISSING") return "If this lasts, contact the missing signers' operators. Check again:";
  if (code === "SIGNERS_UNAVAILABLE") return `Give the validators' public URLs in ${peerSetting}, and check again:`;
  if (code === "AWAITING_DELIVERY") return "If this lasts, raise the message's fee with qcp:top-up. Check again:";
  return "Check again soon:";
}

/** Words a diagnosis's next step in English, and builds its command. */
export function adviceFor(subject: Subject, words: CommandWords): Advice {
  const { lane, id, diagnosis } = subject;
  const { next, cause } = diagnosis;
  switch (next.action) {
    case "none":
      return { text: "Nothing needs to be done." };
    case "wait":
      return { text: whileWaiting(diagnosis.acknowledgment ?? cause, words), command: words.diagnose(id) };
    case "diagnose":
      return { text: "Find out why that message waits:", command: words.diagnose(next.id) };
    case "retry":
      return { text: "Retry it. A retry is not bound by the gas limit:", command: retryCommand(subject, words) };
    case "fixAndRetry":
      return {
        text: "Once the recipient can accept the message, retry it:",
        command: retryCommand(subject, words),
      };
    case "reclaim":
      return reclaimAdvice(subject, words);
    case "sendAgain":
      return { text: "It has failed for good, so no retry is possible. Its sender must send a new message." };
    case "unpause": {
      const chainId = BigInt(next.chainId);
      const other = chainId === lane.targetChainId ? lane.sourceChainId : lane.targetChainId;
      const call = `--contract Gateway --function unpauseLane --args ${other} --safe resume.json`;
      const command = `${words.task("role:call")} ${words.network(chainId)} ${call}`;
      return {
        text: "Only the multisig can resume the lane. Once the reason for the pause is gone, propose it:",
        command,
      };
    }
    case "rotate": {
      const text =
        "Relayers pass on a new set by themselves. Check that they have funds there, and see the current set:";
      return { text, command: `${words.task("qcp:status")} ${words.network(BigInt(next.chainId))}` };
    }
    case "restoreSigners":
      return restoreAdvice(BigInt(next.chainId), subject, words);
  }
}
