import { getAddress } from "ethers";
import { hasFingerprint, type CodeFingerprint } from "./codeFingerprint";
import { EARLIER_CODE } from "./earlierCode";
import { SERVED_CODE } from "./servedCode";

/** One of this project's contracts on a chain. */
export interface NamedContract {
  /** The contract's name in the deployment file. */
  readonly name: string;
  readonly address: string;
}

/** A contract whose code this release cannot serve. */
export interface CodeMismatch extends NamedContract {
  /** The release whose code it has. Undefined if this program knows no such release. */
  readonly release: string | undefined;
}

/** The parts of a deployment file that list contracts. */
interface ListedContracts {
  readonly contracts: Readonly<Record<string, { readonly address: string } | undefined>>;
  readonly lockboxes?: readonly { readonly address: string }[] | undefined;
}

/** Returns the contracts of a deployment file whose code can be checked, which are all but the sample games. */
export function checkableContracts({ contracts, lockboxes = [] }: ListedContracts): readonly NamedContract[] {
  const listed = Object.keys(SERVED_CODE).flatMap((name) => {
    const address = contracts[name]?.address;
    return address === undefined ? [] : [{ name, address }];
  });
  return [...listed, ...lockboxes.map(({ address }) => ({ name: "Lockbox", address }))];
}

/**
 * Compares a contract's runtime code with the code that this release serves. Empty code is not a mismatch, because a
 * node that is still syncing reports it too.
 */
export function mismatchOf({ name, address }: NamedContract, code: string): CodeMismatch | undefined {
  const matches = (table: Readonly<Record<string, CodeFingerprint>>): boolean =>
    table[name] !== undefined && hasFingerprint(code, table[name]);
  if (code === "0x" || SERVED_CODE[name] === undefined || matches(SERVED_CODE)) return undefined;
  const earlier = Object.entries(EARLIER_CODE).find(([, table]) => matches(table));
  return { name, address, release: earlier?.[0] };
}

/**
 * Explains a mismatch on the chain that users know as `chain`, and names the release that can serve the contract.
 * @param guide The path at which the user can open the page about releases.
 */
export function describeMismatch({ name, address, release }: CodeMismatch, chain: string, guide?: string): string {
  const subject = `The ${name} contract at ${getAddress(address)} on ${chain}`;
  const problem =
    release === undefined
      ? "has code that this release does not know. Check the deployment file and the RPC URL. If both are right, use " +
        "the release that deployed the contract, whose commit is in the deployment file"
      : `belongs to release ${release}, whose contracts this release cannot serve. Use release ${release} for this network`;
  return `${subject} ${problem}${guide === undefined ? "" : ` (${guide})`}.`;
}
