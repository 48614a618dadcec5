import { AbiCoder, ZeroAddress, keccak256 } from "ethers";
import { SAFE } from "../../protocol/abi/safe";
import { SAFE_CONTRACTS, SENTINEL } from "../../protocol/safe";

/** Code hashes of `SafeProxy` 1.4.1, and of 1.5.0, which local chains have. */
const PROXIES = [
  "0xd7d408ebcd99b2b70be43e20253d6d92a8ea8fab29bd3be7f55b10032331fb4c",
  "0x4e381985ca68b3e5d27b4425fa581c19cf33146d3f887a3cfca96f55528ea46f",
];
/** Slots of a Safe's lists of modules and of owners. */
const SLOT = { modules: 1, owners: 2 } as const;
/** A Safe with more owners is not followed. */
const MAX_OWNERS = 8;

/** A chain's state. */
export interface SafeReader {
  code(account: string): Promise<string>;
  call(to: string, data: string): Promise<string>;
}

/**
 * Returns the owners of a Safe that has `module` enabled, in lowercase and in the order of its list; undefined for any
 * other account. No account can make it throw: it runs Safe's own code only, and walks the list itself, because
 * `getOwners` fails on storage that an owner has forged.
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
