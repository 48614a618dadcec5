import { getBytes, hexlify } from "ethers";
import { encodeLeaf } from "../../protocol/layer2/ledger/leaves";
import type { LeafNamed } from "./sequencerApi";

/** A withdrawal, which layer 1 pays once its batch is final. A rollback may change its `index`, but nothing else. */
export type Exit = LeafNamed<"Exit">;

/** Bytes of an exit's leaf in hex, by which the vault knows it. */
export function exitBytes(exit: Exit): string {
  return hexlify(encodeLeaf({ ...exit, owner: getBytes(exit.owner), receiver: getBytes(exit.receiver) }));
}
