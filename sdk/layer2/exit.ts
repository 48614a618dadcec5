import { getBytes, hexlify } from "ethers";
import { encodeLeaf } from "../../protocol/layer2/ledger/leaves";
import type { LeafNamed } from "./sequencerApi";

/**
 * A withdrawal from layer 2, which can be claimed on layer 1 once its batch is final.
 * - `index` is its leaf index. This is the only field that a rollback can change.
 * - `owner`, `account` and `nonce` identify who made it, from which account, and with which transaction.
 * - `asset`, `amount` and `receiver` describe the payment.
 * - `fee` is the part of `amount` that goes to anyone who pays the receiver early.
 * - `fillDeadline` is the last Unix second in which someone can do so.
 */
export type Exit = LeafNamed<"Exit">;

/** The terms of a fast withdrawal. Layer 2 rejects a `fillDeadline` that is more than 12 hours ahead of its clock. */
export type FillOffer = Pick<Exit, "fee" | "fillDeadline">;

/** The default time for which a withdrawal can be filled: six hours, which leaves room for an inaccurate clock. */
const OFFER_SECONDS = 21_600n;

/**
 * Returns the terms that offer `fee` for the next six hours. Without a fee, nobody can fill the withdrawal.
 *
 * @param now The current time on layer 1, in Unix seconds.
 */
export function fillOffer(fee: bigint, now: bigint): FillOffer {
  return { fee, fillDeadline: fee === 0n ? 0n : now + OFFER_SECONDS };
}

/** Returns the encoded state leaf of a withdrawal as hex. The vault identifies the withdrawal by these bytes. */
export function exitBytes(exit: Exit): string {
  return hexlify(encodeLeaf({ ...exit, owner: getBytes(exit.owner), receiver: getBytes(exit.receiver) }));
}
