import { BSC_CHAIN_ID, isLocalChain } from "../../protocol/chains";
import { parseId } from "../../protocol/input/amount";
import { InputError, tryParse } from "../../protocol/input/inputError";

const REMEDY = "Use the ID of a public testnet, such as 97 or 5611.";

/** Parses the value of `--chain-id`. Throws if a deployment cannot be rehearsed safely on a chain with that ID. */
export function parseRehearsalChainId(value: string): number {
  const chainId = tryParse(() => parseId(value));
  if (chainId instanceof InputError || chainId === 0n || chainId > Number.MAX_SAFE_INTEGER) {
    throw new Error(`--chain-id ${value} is not a positive integer. ${REMEDY}`);
  }
  if (isLocalChain(chainId)) {
    throw new Error(
      `--chain-id ${value} is reserved for local chains. Tasks expect their nodes to sign transactions, which a ` +
        `rehearsal chain does not do. ${REMEDY}`,
    );
  }
  if (chainId === BSC_CHAIN_ID) {
    throw new Error(
      `--chain-id ${value} is the ID of BSC's mainnet, where anyone could replay the rehearsal's transactions. ${REMEDY}`,
    );
  }
  return Number(chainId);
}
