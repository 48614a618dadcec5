import { LRUCache } from "lru-cache";
import type { AbiTypes, ContractAbi, FunctionName, ParsedError, Returned, ErrorName } from "../../protocol/contractAbi";
import { RelayerError, ContractRevert } from "../errors";

/** The total length of the return data whose decoded form is kept, per contract. */
const DECODED_CHARACTERS = 128 * 1_024;
/** Loops read the same cached responses again and again. Decoded results are frozen, so callers can share them. */
const decoded = new WeakMap<object, LRUCache<string, { readonly value: unknown }>>();

const newCache = (): LRUCache<string, { readonly value: unknown }> =>
  new LRUCache({ maxSize: DECODED_CHARACTERS, sizeCalculation: (_, key) => key.length });

/**
 * Decodes the return data of a view function. Malformed data is treated as a fault of the RPC endpoint and throws a
 * retriable error.
 */
export function decodeCallResult<Abi extends AbiTypes, Name extends FunctionName<Abi>>(
  contract: ContractAbi<Abi>,
  name: Name,
  returnData: string,
): Returned<Abi, Name> {
  const cache = decoded.getOrInsertComputed(contract, newCache);
  const key = `${name} ${returnData}`;
  const known = cache.get(key);
  if (known !== undefined) return known.value as Returned<Abi, Name>;
  try {
    const value = contract.decodeReturned(name, returnData);
    cache.set(key, { value });
    return value;
  } catch (cause) {
    throw new RelayerError("ENDPOINT_UNAVAILABLE", `An RPC endpoint returned a malformed response to ${name}.`, {
      retriable: true,
      cause,
    });
  }
}

/** Decodes revert data; undefined if it is not an error of this contract. */
export function contractError<Abi extends AbiTypes>(
  contract: ContractAbi<Abi>,
  { data }: ContractRevert,
): ParsedError<Abi> | undefined {
  return contract.parseError(data) ?? undefined;
}

/** The name of a contract's error, or the revert data if it is not one of that contract's errors. */
export type RevertName<Abi extends AbiTypes> = ErrorName<Abi> | `0x${string}`;

export function revertName<Abi extends AbiTypes>(contract: ContractAbi<Abi>, revert: ContractRevert): RevertName<Abi> {
  return (contractError(contract, revert)?.name ?? revert.data) as RevertName<Abi>;
}

/**
 * Returns `error` if it is a contract revert, and rethrows any other error. Use it with `catch` to treat a revert as a
 * result.
 */
export function revertOf(error: unknown): ContractRevert {
  if (error instanceof ContractRevert) return error;
  throw error;
}
