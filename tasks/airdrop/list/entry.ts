import { ZeroAddress } from "ethers";
import { parseAddress } from "../../../protocol/input/address";
import { parseAmount, type AmountFormat } from "../../../protocol/input/amount";
import { InputError, tryParse } from "../../../protocol/input/inputError";
import type { AirdropEntry } from "../../../protocol/token/airdrop";
import type { Keccak256 } from "../../../runtime/airdrop/airdropTree";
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

/**
 * Returns true for an address in lowercase or with a valid checksum (EIP-55). `parseAddress` would take several times as
 * long, which is most of the time of a long list.
 */
function isClean(address: string, hash: Keccak256): boolean {
  if (!/^0x[\da-fA-F]{40}$/.test(address)) return false;
  const lowercase = address.toLowerCase();
  if (address === lowercase) return true;
  const checksum = hash(Buffer.from(lowercase.slice(2), "latin1"));
  for (let at = 0; at < 40; at++) {
    const digit = address.charAt(2 + at);
    const isHigh = ((checksum[at >> 1] as number) & (at % 2 === 0 ? 0x80 : 0x08)) !== 0;
    if (digit > "9" && digit < "a" !== isHigh) return false;
  }
  return true;
}

/** Returns a row's entry, or the reason why it is invalid. */
export function entryOf(
  { cells }: Row,
  columns: Columns,
  format: AmountFormat,
  hash: Keccak256,
): AirdropEntry | string {
  const accountCell = cells[columns.account] ?? "";
  const address = withoutChainName(accountCell);
  const account = isClean(address, hash) ? address : tryParse(() => parseAddress(address));
  if (account instanceof InputError) return describeAccountError(accountCell, account);
  if (account === ZeroAddress) return `${describeLoss({ reason: "zero" })} cannot be a recipient. Delete this line.`;
  const amountCell = cells[columns.amount] ?? "";
  if (amountCell.startsWith(",")) {
    return `the amount ${quoted(amountCell)} starts with a comma. Remove the comma, or write 0 before it.`;
  }
  const amount = tryParse(() => parseAmount(amountCell, format));
  if (amount instanceof InputError) return describeAmountError(amountCell, amount, format);
  return amount === 0n ? "the amount must be greater than 0." : { account, amount };
}
