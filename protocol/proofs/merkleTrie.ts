import { decodeRlp, keccak256, type RlpStructuredData } from "ethers";
import { hexToBytes } from "../hex";

/** Root of an empty trie. */
export const EMPTY_TRIE_ROOT = "0x56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421";

const EMPTY = "0x";

/** Thrown when a Merkle proof is malformed or does not verify against the expected root. */
export class InvalidProof extends Error {}

const invalid = (reason: string): InvalidProof => new InvalidProof(`invalid trie proof: ${reason}`);

function decode(node: Uint8Array): RlpStructuredData {
  try {
    return decodeRlp(node);
  } catch {
    throw invalid("a node is not valid RLP");
  }
}

/** Decodes the compact path of a leaf or extension node. */
function decodePath(encoded: RlpStructuredData): { readonly nibbles: string; readonly leaf: boolean } {
  if (typeof encoded !== "string" || encoded.length < 4) throw invalid("a leaf or extension node has no path");
  const flag = Number.parseInt(encoded.charAt(2), 16);
  if (flag > 3 || (flag % 2 === 0 && encoded.charAt(3) !== "0")) throw invalid("a compact path is malformed");
  return { nibbles: encoded.slice(flag % 2 === 0 ? 4 : 3), leaf: flag >= 2 };
}

/**
 * Looks up a key in the Merkle-Patricia trie with this root. `proof` is a set of encoded nodes in any order, found by
 * their hashes. Returns the value, or undefined if the nodes prove its absence; throws InvalidProof if they prove
 * neither.
 */
export function proveTrieValue(root: string, key: string, proof: readonly string[]): string | undefined {
  if (root === EMPTY_TRIE_ROOT) return undefined;
  const nodes = new Map(Array.from(new Set(proof), hexToBytes).map((node) => [keccak256(node), node]));
  const nibbles = key.slice(2).toLowerCase();

  let reference: RlpStructuredData = root;
  let at = 0;
  // Every step except the last consumes at least one nibble.
  for (let depth = 0; depth <= nibbles.length + 1; depth++) {
    if (reference === EMPTY) return undefined;
    let node: RlpStructuredData = reference;
    if (typeof reference === "string") {
      // Children shorter than 32 bytes are embedded as lists, so a string is a hash.
      const encoded = nodes.get(reference);
      if (encoded === undefined) throw invalid(`no node hashes to ${reference}`);
      node = decode(encoded);
    }
    if (typeof node === "string") throw invalid("a node is not a list");

    if (node.length === 17) {
      const next: RlpStructuredData | undefined =
        node[at === nibbles.length ? 16 : Number.parseInt(nibbles.charAt(at), 16)];
      if (next === undefined) throw invalid("the key is not hexadecimal");
      if (at === nibbles.length) return leafValue(next);
      at += 1;
      reference = next;
    } else if (node.length === 2) {
      const path = decodePath(node[0] as RlpStructuredData);
      const child = node[1] as RlpStructuredData;
      const matches = nibbles.startsWith(path.nibbles, at);
      if (path.leaf) {
        return matches && at + path.nibbles.length === nibbles.length ? leafValue(child) : undefined;
      }
      if (!matches) return undefined;
      if (path.nibbles.length === 0 || child === EMPTY) throw invalid("an extension node has an empty path or child");
      at += path.nibbles.length;
      reference = child;
    } else {
      throw invalid(`a node has ${node.length} items, expected 2 or 17`);
    }
  }
  throw invalid("the path is longer than the key");
}

function leafValue(value: RlpStructuredData): string | undefined {
  if (typeof value !== "string") throw invalid("the value is a list, expected bytes");
  return value === EMPTY ? undefined : value;
}
