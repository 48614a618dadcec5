import { InvalidArgumentError } from "commander";
import { ZeroAddress, formatEther } from "ethers";
import { parseAddress } from "../../protocol/input/address";
import { parseAmount, parseId } from "../../protocol/input/amount";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { cleanText } from "../../protocol/input/text";

const MAX_NUMBER = 999_999_999n;

/** Runs a parser, and turns its error into one that Commander prints after the flag's name. */
function flagValue<Value>(parse: () => Value): Value {
  const value = tryParse(parse);
  if (value instanceof InputError) throw new InvalidArgumentError(`Cause: ${value.message}`);
  return value;
}

export function parseUrl(text: string): string {
  const url = cleanText(text);
  if (/^https?:\/\//i.test(url) && URL.canParse(url)) return url;
  throw new InvalidArgumentError("Expected an http or https URL, such as https://play.example.");
}

/** Parses a game's ID, a nonce or a port. */
export function parseNumberFlag(text: string): number {
  const number = flagValue(() => parseId(text));
  if (number <= MAX_NUMBER) return Number(number);
  throw new InvalidArgumentError(`Expected a whole number of at most ${MAX_NUMBER}.`);
}

/** Returns an amount of the native token as a plain decimal number. */
export function parseSpendLimit(text: string): string {
  return formatEther(flagValue(() => parseAmount(text, { decimals: 18, symbol: "BNB" })));
}

export function parseRecipient(text: string): string {
  const address = flagValue(() => parseAddress(text));
  if (address !== ZeroAddress) return address;
  throw new InvalidArgumentError("The zero address cannot receive funds. Copy an address from your wallet.");
}
