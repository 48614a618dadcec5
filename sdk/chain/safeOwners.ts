import { AbiCoder, ZeroAddress, keccak256 } from "ethers";
import { SAFE } from "../../protocol/abi/safe";
import { SAFE_CONTRACTS, SENTINEL } from "../../protocol/safe";

/** The code hashes of `SafeProxy` 1.4.1 and 1.5.0. Local development chains use version 1.5.0. */
const PROXIES = [
  "0xd7d408ebcd99b2b70be43e20253d6d92a8ea8fab29bd3be7f55b10032331fb4c",
  "0x4e381985ca68b3e5d27b4425fa581c19cf33146d3f887a3cfca96f55528ea46f",
];
/** The storage slots of the mappings in which a Safe keeps its linked lists of modules and owners. */
const SLOT = { modules: 1, owners: 2 } as const;
/** The maximum number of owners to read. A Safe with more owners is not supported. */
const MAX_OWNERS = 8;

/** Read access to a chain through `eth_getCode` and `eth_call`. */
export interface SafeReader {
  code(account: string): Promise<string>;
  call(to: string, data: string): Promise<string>;
}

/**
 * Returns the owners of a Safe that has `module` enabled, as lowercase addresses in the order of the Safe's owner list.
 * Returns `undefined` for any other account.
 *
 * A malicious account cannot make this function throw, because it only calls the official Safe code. It also walks the
 * owner list in storage itself, because `getOwners` can fail if an owner has tampered with the Safe's storage.
 */
export async function ownersOf(chain: SafeReader, safe: string, module: string): Promise<string[] | undefined> {
  const addressIn = async (data: string, word: number): Promise<string> =>
    `0x${(await chain.call(safe, data)).slice(26 + 64 * word, 66 + 64 * word)}`;
  const after = (list: keyof typeof SLOT, entry: string): Promise<string> => {
    const slot = keccak256(AbiCoder.defaultAbiCoder().encode(["address", "uint256"], [entry, SLOT[list]]));
    return addressIn(SAFE.encodeFunctionData("getStorageAt", [BigInt(slot), 1]), 2);
  };
  if (!PROXIES.includes(keccak256(await chain.code(safe)))) return undefined;
  const singleton = await addressIn(SAFE.encodeFunctionData("masterCopy"), 0);
  if (singleton !== SAFE_CONTRACTS.SafeL2.toLowerCase()) return undefined;
  const [enabled, first] = await Promise.all([after("modules", module), after("owners", SENTINEL)]);
  if (enabled === ZeroAddress) return undefined;
  const owners: string[] = [];
  for (let next = first; next !== SENTINEL; next = await after("owners", next)) {
    if (next === ZeroAddress || owners.push(next) > MAX_OWNERS) return undefined;
  }
  return owners;
}
