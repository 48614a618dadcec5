import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { JsonFragment } from "ethers";
import type { ContractDefinition, EnumDefinition, StructDefinition } from "solidity-ast";
import type { SolcOutput } from "solidity-ast/solc";
import { astDereferencer, findAll, type ASTDereferencer } from "solidity-ast/utils";
import { loadSolc } from "../../compiler/solc";
import { isProductionSource } from "../../contractSources";

// The reference reads the compiler's syntax trees itself, because `solidity-docgen` can neither check a function's
// callers against the table of roles nor list the errors that the function can revert with.

/** A compiled contract or interface from this repository. */
export interface Compiled {
  readonly name: string;
  readonly source: string;
  readonly abi: readonly JsonFragment[];
  /** False for interfaces, abstract contracts, and libraries with only internal functions. */
  readonly isDeployed: boolean;
  readonly node: ContractDefinition;
  /** The contract itself and its bases, the most derived one first. */
  readonly bases: readonly ContractDefinition[];
  /** Looks up any AST node of the build by its ID. */
  readonly deref: ASTDereferencer;
}

export interface Build {
  readonly contracts: readonly Compiled[];
  readonly types: readonly (StructDefinition | EnumDefinition)[];
}

interface Output extends SolcOutput {
  readonly errors?: readonly { readonly severity: string; readonly formattedMessage: string }[];
  readonly contracts: Readonly<Record<string, Readonly<Record<string, { readonly abi: readonly JsonFragment[] }>>>>;
}

export const isOurs = (source: string): boolean => source.startsWith("contracts/");

/** Compiles to syntax trees and ABIs only, which takes seconds and needs no earlier build. */
function outputOf(root: string): Output {
  const files = readdirSync(join(root, "contracts"), { recursive: true, encoding: "utf8" })
    .map((file) => `contracts/${file.replaceAll("\\", "/")}`)
    .filter((file) => file.endsWith(".sol") && isProductionSource(file));
  const input = {
    language: "Solidity",
    sources: Object.fromEntries(files.map((file) => [file, { content: readFileSync(join(root, file), "utf8") }])),
    settings: { evmVersion: "cancun", outputSelection: { "*": { "": ["ast"], "*": ["abi"] } } },
  };
  const output = JSON.parse(
    loadSolc().compile(JSON.stringify(input), {
      import: (path: string) => ({ contents: readFileSync(join(root, "node_modules", path), "utf8") }),
    }),
  ) as Output;
  const failed = (output.errors ?? []).filter(({ severity }) => severity === "error");
  if (failed.length > 0) throw new Error(failed.map(({ formattedMessage }) => formattedMessage).join("\n"));
  return output;
}

/** Returns the contracts, structs and enums of the production sources, sorted by name. */
export function buildOf(root: string): Build {
  const output = outputOf(root);
  const deref = astDereferencer(output);
  const units = Object.values(output.sources).flatMap(({ ast }) => (isOurs(ast.absolutePath) ? [ast] : []));
  const contracts = units.flatMap((unit) =>
    Array.from(findAll("ContractDefinition", unit), (node): Compiled => {
      const name = node.name;
      const source = unit.absolutePath;
      const abi = output.contracts[source]?.[name]?.abi ?? [];
      const isWhole = node.contractKind !== "interface" && !node.abstract;
      const isDeployed = isWhole && abi.some(({ type }) => type === "function");
      const bases = node.linearizedBaseContracts.map(deref("ContractDefinition"));
      return { name, source, abi, isDeployed, node, bases, deref };
    }),
  );
  const types = units.flatMap((unit) => [...findAll(["StructDefinition", "EnumDefinition"], unit)]);
  return {
    contracts: contracts.sort((a, b) => (a.name < b.name ? -1 : 1)),
    types: types.sort((a, b) => (a.canonicalName < b.canonicalName ? -1 : 1)),
  };
}
