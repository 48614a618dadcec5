import { parseAddress } from "../../../protocol/input/address";
import { parseAmount, type AmountFormat } from "../../../protocol/input/amount";
import { InputError, tryParse } from "../../../protocol/input/inputError";
import type { AirdropEntry } from "../../../protocol/token/airdrop";
import { knownLoss } from "../../../sdk/receivers/receiverRule";
import { describeLoss } from "../../../sdk/receivers/requireReceiver";
import { mentionsAccount, quoted } from "./cells";
import type { Columns } from "./columns";
import type { Row } from "./rows";
import { withoutChainName } from "./safeList";

function describeAccountError(cell: string, { code, message }: InputError): string {
  const isOtherText = code !== "UNDECODED" && !mentionsAccount(cell);
  const advice = isOtherText ? " If this line is a total, a title or a note, delete it." : "";
  return `the recipient ${quoted(cell)}: ${message}${advice}`;
}

function describeAmountError(cell: string, { code, message }: InputError, format: AmountFormat): string {
  const start = `the amount ${quoted(cell)}: ${message}`;
  if (code === "AMBIGUOUS_AMOUNT") return `${start} For the whole list, add --decimal-mark point or comma.`;
  if (code === "NOT_WHOLE") return `${start} With --unit wei, an amount is a whole number of wei.`;
  const isMarkKnown = code === "NOT_AN_AMOUNT" && format.decimalMark !== "unknown";
  return isMarkKnown ? `${start} The decimal mark of this list is "${format.decimalMark}".` : start;
}

/** Returns a row's entry, or the reason why it is invalid. */
export function entryOf({ cells }: Row, columns: Columns, format: AmountFormat): AirdropEntry | string {
  const accountCell = cells[columns.account] ?? "";
  const account = tryParse(() => parseAddress(withoutChainName(accountCell)));
  if (account instanceof InputError) return describeAccountError(accountCell, account);
  const loss = knownLoss(account, {});
  if (loss !== undefined) return `${describeLoss(loss)} cannot be a recipient. Delete this line.`;
  const amountCell = cells[columns.amount] ?? "";
  if (amountCell.startsWith(",")) {
    return `the amount ${quoted(amountCell)} starts with a comma. Remove the comma, or write 0 before it.`;
  }
  const amount = tryParse(() => parseAmount(amountCell, format));
  if (amount instanceof InputError) return describeAmountError(amountCell, amount, format);
  return amount === 0n ? "the amount must be greater than 0." : { account, amount };
}
