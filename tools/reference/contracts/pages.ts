import type { RoleDefinition } from "../../../deploy/roles/roles";
import { moduleFolderOf, moduleOf } from "../../modules";
import { headed, pageOf, type Pages } from "../../docs/blocks";
import type { Build, Compiled } from "./build";
import { ContractSection } from "./contractSection";
import { typeSection, typesIn } from "./types";

export interface ContractReference {
  /** One page per contract, in a folder per module. */
  readonly pages: Pages;
  /** A message for each function whose NatSpec is missing, malformed, or wrong about who may call it. */
  readonly problems: readonly string[];
}

/**
 * True if a contract gets its own page. An interface with a single implementation is described with that contract.
 */
function isShown({ isDeployed, node }: Compiled, _index: number, all: readonly Compiled[]): boolean {
  const implementations = all.filter((other) => other.isDeployed && other.bases.includes(node));
  return isDeployed || (node.contractKind === "interface" && implementations.length !== 1);
}

/** Generates the reference of the contracts from their ABIs and NatSpec. */
export function contractReference({ contracts, types }: Build, roles: readonly RoleDefinition[]): ContractReference {
  const pages = new Map<string, string>();
  const problems = new Set<string>();
  for (const contract of contracts.filter(isShown)) {
    const section = new ContractSection(contract, roles);
    const named = typesIn(contract.abi.flatMap(({ inputs = [], outputs = [] }) => [...inputs, ...outputs]));
    const used = types.filter(({ canonicalName }) => named.includes(canonicalName));
    const module = moduleOf(moduleFolderOf(contract.source.slice("contracts/".length)));
    pages.set(
      `contracts/${module}/${contract.name}.md`,
      pageOf([...section.render(), ...headed("## Types", used.flatMap(typeSection))]),
    );
    for (const problem of section.problems) problems.add(problem);
  }
  return { pages, problems: [...problems] };
}
