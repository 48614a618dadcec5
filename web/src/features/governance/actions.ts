// eslint-disable-next-line no-restricted-imports -- The user chooses the function in a form.
import { FunctionFragment, Interface } from "ethers";
import type { FunctionName } from "../../../../protocol/contractAbi";
import type { DeployedAbis } from "../../../../protocol/deployedAbis";
import type { AppContractName } from "../../../../protocol/api/onchainConfig";
import type { ProposalCall } from "../../../../protocol/apps/governance/proposal";
import type { Site } from "../../chain/site";
import { t, untranslated } from "../../ui/language";
import { isSameAddress } from "../../ui/text";
import { fieldText } from "./fields";

/** A function of a deployed contract, as `Contract.function`. */
export type ActionName = {
  [Name in AppContractName]: `${Name}.${FunctionName<DeployedAbis[Name]>}`;
}[AppContractName];

/** A contract function that a proposal can call, identified as `Contract.function`. */
export interface Action {
  readonly name: string;
  readonly contract: AppContractName;
  /** The function's ABI fragment. Its argument names are keys of `FIELDS`. */
  readonly fragment: FunctionFragment;
  /** Untranslated description template, with a placeholder for each argument. */
  readonly sentence: string;
}

/**
 * Description templates for every action that a proposal can contain: grants, and all functions of the roles that the
 * multisig can transfer to governance.
 */
const SENTENCES = untranslated({
  "StakeGovernor.grant(address to, uint256 cos, uint64 vesting, string purpose)":
    "Grant {cos} from the budget to {to}, {vesting}, for: {purpose}",
  "Marketplace.setFee(uint16 fee)": "Set the marketplace fee to {fee}",
  "GameRegistry.setShares(uint16 developers, uint16 stakers, uint16 treasury)":
    "Split new games’ revenue: {developers} to the developer, {stakers} to stakers, {treasury} to the treasury",
  "RevenueSplitter.setNodeShare(uint16 nodes)":
    "Give node stakes {nodes} of the stakers’ revenue, and COS stakes the rest",
  "RevenueSplitter.setTokenAllowed(address token, bool allowed)": "Accept revenue in {token}: {allowed}",
  "ReleaseSchedule.setPhase(uint256 phase, uint128 cos)": "Release {cos} in issuance phase {phase}",
  "Files.rule(uint256 complaint, bool upheld, uint64 until)":
    "Uphold complaint {complaint}: {upheld}. If so, block its subject until {until}",
} satisfies Record<`${ActionName}(${string})`, string>);

export const ACTIONS: readonly Action[] = Object.entries(SENTENCES).map(([key, sentence]) => {
  const [contract, signature] = key.split(".") as [AppContractName, string];
  const fragment = FunctionFragment.from(signature);
  return { name: `${contract}.${fragment.name}`, contract, fragment, sentence };
});

export const actionNamed = (name: string): Action | undefined => ACTIONS.find((action) => action.name === name);

export const callOf = (site: Site, { contract, fragment }: Action, values: readonly unknown[]): ProposalCall => ({
  to: site.addressOf(contract),
  value: "0",
  data: new Interface([fragment]).encodeFunctionData(fragment, values),
});

/**
 * Describes an action with its argument values filled in. If `values` is omitted, each argument is shown as an
 * ellipsis.
 */
export function sentenceOf(site: Site, { fragment, sentence }: Action, values?: readonly unknown[]): string {
  const named = Object.fromEntries(fragment.inputs.map(({ name }, at) => [name, values?.[at]]));
  const texts = Object.keys(named).map((name) => [name, values === undefined ? "…" : fieldText(site, name, named)]);
  return t(sentence, Object.fromEntries(texts));
}

/**
 * Describes what a proposal's call does. Returns undefined unless the call is a known action, is canonically
 * ABI-encoded and sends no value.
 */
export function callText(site: Site, { to, value, data }: ProposalCall): string | undefined {
  const action = ACTIONS.find(
    ({ contract, fragment }) => isSameAddress(site.contracts[contract], to) && data.startsWith(fragment.selector),
  );
  if (action === undefined || value !== "0") return undefined;
  try {
    const values = new Interface([action.fragment]).decodeFunctionData(action.fragment, data).toArray(true);
    return callOf(site, action, values).data === data ? sentenceOf(site, action, values) : undefined;
  } catch {
    return undefined;
  }
}
