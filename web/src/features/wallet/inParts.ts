import { LAYER_2, isPartial, type Journal, type PartialEntry, type Payment } from "../../chain/journal";
import { totalOf, type Balance, type Recorder } from "../../chain/layer2";
import type { ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { amountText, withoutDust, type Unit } from "../../ui/text";
import { UserFacingError, isPending } from "../../ui/userFacingError";

interface SplitPayment extends Omit<Payment, "asset"> {
  /** Describes the whole payment. */
  readonly label: string;
  readonly token: Unit;
  readonly parts: readonly Balance[];
  /** The entry of the payment whose rest these parts are. */
  readonly resumed: PartialEntry | undefined;
}

/**
 * Sends a payment as one transaction per part. The journal has what is left from the moment that the first part is
 * submitted, so the user can finish the payment after an error or a reload.
 * @throws UserFacingError `PARTLY_SENT` if it stops after some parts, or if another tab has taken over.
 */
export async function inParts(
  { journal }: ConnectedAccount,
  { kind, label, token, receiver, parts, resumed }: SplitPayment,
  send: (part: Balance, recorder: Recorder) => Promise<unknown>,
): Promise<void> {
  const whole = resumed ?? { id: crypto.randomUUID(), label, chainId: LAYER_2, at: Date.now() };
  let before = resumed;
  for (const [count, part] of parts.entries()) {
    const left = totalOf(parts.slice(count + 1));
    const payment = { kind, asset: part.asset, receiver };
    const after: PartialEntry | undefined =
      left === 0n ? undefined : { ...whole, state: "partial", payment, left: `${left}` };
    await send(part, partRecorder(journal, whole.id, before, after)).catch((cause: unknown) => {
      const unsent = isPending(cause) ? left : left + part.amount;
      const isUntouched = count === 0 && !isPending(cause);
      const isNearlyDone = isPending(cause) && withoutDust(unsent, token) === 0n;
      const isTakenOver = cause instanceof UserFacingError && cause.code === "PARTLY_SENT";
      if (isUntouched || isNearlyDone || isTakenOver) throw cause;
      const sentence = t("Only a part was sent. {left} is still in your game balance.", {
        left: amountText(unsent, token),
      });
      throw new UserFacingError("PARTLY_SENT", sentence, { cause });
    });
    before = after;
  }
}

/**
 * Returns a recorder that changes a payment's entry from `before` to `after` in the same write that records a part. A
 * payment has no entry before its first part and after its last.
 */
function partRecorder(
  journal: Journal,
  id: string,
  before: PartialEntry | undefined,
  after: PartialEntry | undefined,
): Recorder {
  const isAt = (expected: PartialEntry | undefined): boolean => {
    const partials = journal.entries().filter(isPartial);
    return partials.find((entry) => entry.id === id)?.left === expected?.left;
  };
  return {
    submitted(entry) {
      if (!isAt(before)) {
        throw new UserFacingError("PARTLY_SENT", t("This payment was continued or discarded in another tab."));
      }
      const part = { ...entry, partOf: id };
      journal.replace([id, part.id], after === undefined ? [part] : [part, after]);
      return part;
    },
    rejected(part) {
      if (isAt(after)) journal.replace([id, part.id], before === undefined ? [] : [before]);
      else journal.forget(part.id);
    },
  };
}
