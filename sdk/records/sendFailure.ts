import { UnconfirmedError } from "../chain/awaitReceipt";
import { TransactionRejected } from "../chain/broadcaster";
import { RecordError } from "./recordError";

const AGAIN = "run this command again, which cannot pay twice.";

const OUTCOME_ADVICE: Readonly<Record<UnconfirmedError["outcome"], string>> = {
  reverted: "It paid only for gas. Look it up in a block explorer for the reason.",
  replaced: "It had no effect. Make sure that no other program uses this account, and run this command again.",
  unknown: `To keep waiting, or to replace it after you have set GAS_PRICE to a higher price in gwei, ${AGAIN}`,
  untraced: "Look it up in a block explorer.",
};

const REJECTION_ADVICE: Partial<Record<TransactionRejected["kind"], string>> = {
  nonceUsed: `Another transaction has used its nonce. Make sure that no other program uses this account, and ${AGAIN}`,
  underpriced: `Set GAS_PRICE to a higher price in gwei, and ${AGAIN}`,
  insufficientFunds: `Fund the account, and ${AGAIN}`,
};

/** Turns the sender's errors into one that names the step and says what to do. Other errors are returned as they are. */
export function explainFailure(what: string, cause: unknown): unknown {
  if (cause instanceof UnconfirmedError) {
    return new RecordError(`${what}: ${cause.message} ${OUTCOME_ADVICE[cause.outcome]}`, { cause });
  }
  if (!(cause instanceof TransactionRejected)) return cause;
  const advice =
    REJECTION_ADVICE[cause.kind] ?? `Repeating it did not help. Wait or use another endpoint, and ${AGAIN}`;
  return new RecordError(`The RPC endpoint rejected the transaction (${cause.message}): ${what}. ${advice}`, { cause });
}
