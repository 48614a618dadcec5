import { decodeRlp, keccak256 } from "ethers";
import { InvalidProof, proveTrieValue } from "./merkleTrie";

/** Code hash of accounts without code. */
export const EMPTY_CODE_HASH = keccak256("0x");

export interface ProvenAccount {
  readonly nonce: bigint;
  /** In wei. */
  readonly balance: bigint;
  readonly codeHash: string;
  readonly storageRoot: string;
  /** Values of the requested slots in order; 0 if absent. */
  readonly values: readonly bigint[];
}

/**
 * Verifies the nodes of `eth_getProof` (EIP-1186) against a state root and returns the account with the values of its
 * `slots`. An absent account is empty. Throws InvalidProof if the proof is invalid.
 */
export function proveAccount(
  stateRoot: string,
  account: string,
  slots: readonly string[],
  nodes: { readonly account: readonly string[]; readonly storage: readonly string[] },
): ProvenAccount {
  const state = proveTrieValue(stateRoot, keccak256(account), nodes.account);
  if (state === undefined) {
    // The root of an empty trie is the hash of the empty string's encoding.
    const storageRoot = keccak256("0x80");
    return { nonce: 0n, balance: 0n, codeHash: EMPTY_CODE_HASH, storageRoot, values: slots.map(() => 0n) };
  }

  const [nonce, balance, storageRoot, codeHash] = accountItems(state);
  const values = slots.map((slot) => {
    const value = proveTrieValue(storageRoot, keccak256(slot), nodes.storage);
    return value === undefined ? 0n : storageValue(value);
  });
  return { nonce: integer(nonce), balance: integer(balance), codeHash, storageRoot, values };
}

/** Decodes an RLP-encoded account into its nonce, balance, storage root and code hash. */
function accountItems(encoded: string): readonly [string, string, string, string] {
  const items = decodeRlp(encoded);
  const [nonce, balance, storageRoot, codeHash] = typeof items === "string" ? [] : items;
  if (typeof nonce === "string" && typeof balance === "string" && isHash(storageRoot) && isHash(codeHash)) {
    return [nonce, balance, storageRoot, codeHash];
  }
  throw new InvalidProof("the proven value is not a valid account");
}

const isHash = (item: unknown): item is string => typeof item === "string" && item.length === 66;
const integer = (hex: string): bigint => (hex === "0x" ? 0n : BigInt(hex));

function storageValue(encoded: string): bigint {
  const value = decodeRlp(encoded);
  if (typeof value !== "string" || value.length > 66) {
    throw new InvalidProof("the proven storage value is not a 32-byte word");
  }
  // Anvil keeps slots that were set to zero; other nodes delete them.
  return integer(value);
}
