import { getAddress } from "ethers";
import type { Cause, DecodedError } from "../../protocol/api/messageDiagnosis";
import { isoTime } from "../isoTime";

/** The meanings of Solidity's panic codes. */
const PANICS: ReadonlyMap<number, string> = new Map([
  [0x01, "an assertion failed"],
  [0x11, "an arithmetic overflow or underflow"],
  [0x12, "a division by zero"],
  [0x21, "an invalid enum value"],
  [0x31, "a pop from an empty array"],
  [0x32, "an array index out of bounds"],
  [0x41, "too much memory"],
]);

function describeError({ name, args, meaning }: DecodedError): string {
  // The quotes set the recipient's own words apart from the report's.
  if (name === "Error") return `Error(${JSON.stringify(args)})`;
  const explanation = name === "Panic" ? PANICS.get(Number(args)) : meaning;
  return `${name}(${args})${explanation === undefined ? "" : `: ${explanation}`}`;
}

/** Words a cause for the terminal, in one line. */
export function describeCause(cause: Cause): string {
  switch (cause.code) {
    case "NOT_FINAL":
      return `Its block on chain ${cause.chainId} is not final yet.`;
    case "NOT_INDEXED":
      return `The lane is not indexed on chain ${cause.chainId}.`;
    case "LANE_PAUSED":
      return `The lane is paused on chain ${cause.chainId}.`;
    case "EPOCH_OVER":
      return `The gateway on chain ${cause.chainId} has no valid signer set.`;
    case "EPOCH_BEHIND":
      return `The signers have changed, and the new set has not reached chain ${cause.chainId} yet.`;
    case "HEADER_NOT_DUE":
      return `Validators sign every few blocks of chain ${cause.chainId}, and the next such block is not final yet.`;
    case "SIGNERS_UNAVAILABLE":
      return "It has not been delivered. Its signatures are unknown, because no validator could be asked for them.";
    case "SIGNATURES_MISSING": {
      const missing = cause.missing.map((signer) => getAddress(signer)).join(", ");
      return `It has ${cause.signed} of ${cause.required} required signatures. The missing signers are ${missing}.`;
    }
    case "AWAITING_DELIVERY":
      return `It is signed, and waits for someone to deliver it to chain ${cause.chainId}.`;
    case "BLOCKED":
      return `A lane delivers in order, and the earlier message ${cause.seq} blocks it: ${cause.id}.`;
    case "REVERTED":
      if (cause.error !== undefined) return `The recipient reverts with ${describeError(cause.error)}.`;
      if (cause.selector === undefined) return "The recipient reverts without a reason.";
      return `The recipient reverts with the unknown error ${cause.selector}.`;
    case "OUT_OF_GAS": {
      const { gasLimit, sufficientGas } = cause;
      const more =
        sufficientGas === undefined ? "No higher limit was found that suffices" : `${sufficientGas} suffices`;
      return `The recipient runs out of gas at the message's gas limit of ${gasLimit}. ${more}.`;
    }
    case "NO_CODE":
      return `The recipient ${getAddress(cause.recipient)} has no code on the target chain.`;
    case "NOT_A_RECIPIENT":
      return `The recipient ${getAddress(cause.recipient)} is not a contract that accepts messages (ERC-7786).`;
    case "EXPIRED":
      return `The message's deadline passed at ${isoTime(BigInt(cause.deadline))}.`;
    case "SUCCEEDED":
      return "The message succeeded.";
    case "RETRIED":
      return "The message failed on delivery, and was then retried successfully.";
    case "RECLAIMED":
      return "The message failed for good, and its tokens have been reclaimed.";
    case "ACCEPTED_NOW":
      return "The message failed on delivery, but the recipient accepts it now.";
    case "NOT_SIMULATED":
      return "The message failed on delivery. The cause is unknown, because the RPC endpoint did not simulate it.";
    case "OUTCOME_UNKNOWN":
      return "The message was delivered. Its outcome is not in the target's recent logs, and is not acknowledged yet.";
  }
}
