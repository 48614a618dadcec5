import { hexlify } from "ethers";
import { isGuest } from "../../protocol/layer2/guest";
import type { LeafContext, Transaction } from "../../protocol/layer2/transactions/transactions";
import type { ReceiverSources } from "../receivers/receiverRule";
import { checkReceiver } from "../receivers/requireReceiver";
import type { L2Signer } from "./l2Signer";
import type { SequencerApi } from "./sequencerApi";

/** Returns a function that asks a sequencer whether an address is a guest's. */
export const guestsAt =
  (sequencer: SequencerApi) =>
  async (address: string): Promise<boolean> =>
    (await sequencer.accountsOf(address)).some(isGuest);

/** A transaction names its receiver itself, or refers to a leaf whose owner is in the context. */
function receiverIn(transaction: Transaction, context: LeafContext): unknown {
  if ("receiver" in transaction) return transaction.receiver;
  return "to" in transaction && transaction.to instanceof Uint8Array ? transaction.to : context.receiver;
}

/**
 * Checks the receiver of a layer 2 transaction, if it has one other than `owner`.
 * @throws The errors of `checkReceiver`.
 */
export async function checkTransaction(
  transaction: Transaction,
  context: LeafContext,
  owner: string,
  sources: ReceiverSources,
): Promise<void> {
  const receiver = receiverIn(transaction, context);
  if (!(receiver instanceof Uint8Array) || hexlify(receiver) === owner.toLowerCase()) return;
  const paid = context.asset ? "token" : "native";
  await checkReceiver(hexlify(receiver), { ...sources, payment: transaction.kind === "Withdraw" ? paid : undefined });
}

/** Returns a signer that signs nothing for a receiver that would lose the funds, however the transaction names it. */
export function checkedSigner(signer: L2Signer, sequencer: SequencerApi): L2Signer {
  const sources = { ...sequencer.layer1, isGuest: guestsAt(sequencer) };
  const { address, signText } = signer;
  return {
    address,
    ...(signText && { signText: signText.bind(signer) }),
    async sign(transaction, context, account) {
      await checkTransaction(transaction, context, hexlify(account.owner), sources);
      return signer.sign(transaction, context, account);
    },
  };
}
