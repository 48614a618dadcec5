import { getBytes, hexlify } from "ethers";
import { encodeLeaf } from "../../protocol/layer2/ledger/leaves";
import type { LeafNamed } from "./sequencerApi";

/**
 * A withdrawal from layer 2, which can be claimed on layer 1 once its batch is final.
 * - `index` is its leaf index. This is the only field that a rollback can change.
 * - `owner`, `account` and `nonce` identify who made it, from which account, and with which transaction.
 * - `asset`, `amount` and `receiver` describe the payment.
 * - `fee` is the part of `amount` that goes to anyone who pays the receiver early.
 */
export type Exit = LeafNamed<"Exit">;

/** Returns the encoded state leaf of a withdrawal as hex. The vault identifies the withdrawal by these bytes. */
export function exitBytes(exit: Exit): string {
  return hexlify(encodeLeaf({ ...exit, owner: getBytes(exit.owner), receiver: getBytes(exit.receiver) }));
}
