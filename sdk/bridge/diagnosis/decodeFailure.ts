import type { ErrorDescription } from "ethers";
import { BRIDGED_ITEMS } from "../../../protocol/abi/bridgedItems";
import { ECHO } from "../../../protocol/abi/echo";
import { GATEWAY_MESSAGING } from "../../../protocol/abi/gatewayMessaging";
import { ITEM_LOCKBOX } from "../../../protocol/abi/itemLockbox";
import { LOCKBOX } from "../../../protocol/abi/lockbox";
import { QSC } from "../../../protocol/abi/qsc";
import { CONTRACT_ERRORS } from "../../../protocol/allContractErrors";
import type { DecodedError, Failure } from "../../../protocol/api/messageDiagnosis";
import { findExplanation } from "../../../protocol/errorExplanations";
import { parseRevert } from "../../../protocol/revertData";
import { shorten } from "../../../protocol/shorten";
import { oneLine } from "../../printable";

/** The product's recipients, and the gateway that a recipient calls to reply. */
const PRODUCT_ABIS = [QSC, LOCKBOX, BRIDGED_ITEMS, ITEM_LOCKBOX, ECHO, GATEWAY_MESSAGING];
const MAX_ARGUMENT_CHARACTERS = 200;

/** Decodes revert data as an error of the user's own contracts. Resolves with null if none declares it. */
export type ErrorParser = (data: string) => Promise<ErrorDescription | null>;

function decoded({ name, args }: ErrorDescription): DecodedError {
  return { name, args: oneLine(shorten(args.join(", "), MAX_ARGUMENT_CHARACTERS)) };
}

/** Describes a recipient's revert data, which can be any bytes. The text of the result is short and has one line. */
export async function decodeFailure(data: string | undefined, parseOwnError?: ErrorParser): Promise<Failure> {
  if (data === undefined) return { code: "REVERTED" };
  const selector = data.slice(0, 10);
  for (const abi of PRODUCT_ABIS) {
    const error = parseRevert(abi.dynamic, data);
    if (error === null) continue;
    const meaning = findExplanation(CONTRACT_ERRORS, error.name)?.[0];
    return { code: "REVERTED", selector, error: { ...decoded(error), ...(meaning !== undefined && { meaning }) } };
  }
  const error = await parseOwnError?.(data).catch(() => null);
  return { code: "REVERTED", selector, ...(error && { error: decoded(error) }) };
}
