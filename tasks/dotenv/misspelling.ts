import { distance } from "fastest-levenshtein";

// The file also holds other tools' variables, so these rules are narrower than those of `nearest`. To that function,
// ETH_RPC is a misspelling of BSC_RPC.

/** A shorter name is often one letter away from an unrelated one, as EAS is from GAS. */
const MIN_LETTERS = 6;

const lettersOf = (name: string): string => name.toUpperCase().replaceAll(/[^A-Z\d]/g, "");
const sorted = (letters: string): string => letters.split("").sort().join("");

/** True if `name` differs from `known` only in letter case and separators, in one letter, or in the order of two. */
export function isMisspelling(name: string, known: string): boolean {
  const typed = lettersOf(name);
  const meant = lettersOf(known);
  if (meant.length < MIN_LETTERS) return typed === meant;
  const edits = distance(typed, meant);
  return edits <= 1 || (edits === 2 && sorted(typed) === sorted(meant));
}

/** Reduces a name to the chain that it mentions, so that BSC_MAINNET_RPC_URL and BNB_RPC both become BSC. */
function chainOf(name: string): string {
  return lettersOf(name)
    .replaceAll(/RPC|URL|ENDPOINT|MAINNET/g, "")
    .replace("BNB", "BSC");
}

/** True if `known` holds an RPC URL of BSC, and `name` is either a mistake for it or another tool's name for it. */
export function resemblesRpcVariable(name: string, known: string): boolean {
  if (!/^BSC_.*RPC$/.test(known)) return false;
  const isClose = lettersOf(name).startsWith("BSC") && distance(lettersOf(name), lettersOf(known)) <= 2;
  return isClose || sorted(chainOf(name)) === sorted(chainOf(known));
}
