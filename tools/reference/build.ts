import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { JsonFragment } from "ethers";
import { loadSolc } from "../compiler/solc";
import { nodesOf, textOf, walk, type AstNode } from "./ast";

/** The compiler's syntax trees: nodes by id, and the file of each definition. */
export interface Build {
  readonly byId: ReadonlyMap<number, AstNode>;
  readonly sourceOf: ReadonlyMap<number, string>;
}

/** A contract or interface of this repository. */
export interface Compiled {
  readonly name: string;
  readonly source: string;
  readonly abi: readonly JsonFragment[];
  /** False for interfaces, abstract contracts, and libraries with only internal functions. */
  readonly isDeployed: boolean;
  readonly node: AstNode;
  readonly build: Build;
}

interface Output {
  readonly errors?: readonly { readonly severity: string; readonly formattedMessage: string }[];
  readonly sources: Readonly<Record<string, { readonly ast: AstNode }>>;
  readonly contracts: Readonly<Record<string, Readonly<Record<string, { readonly abi: readonly JsonFragment[] }>>>>;
}

const IS_TEST_ONLY = /^contracts\/(mocks|games)\//;
const DEFINITIONS: readonly string[] = ["ContractDefinition", "StructDefinition", "EnumDefinition"];

function sourcesOf(root: string): Record<string, { content: string }> {
  const files = readdirSync(join(root, "contracts"), { recursive: true, encoding: "utf8" })
    .map((file) => `contracts/${file.replaceAll("\\", "/")}`)
    .filter((file) => file.endsWith(".sol") && !IS_TEST_ONLY.test(file))
    .sort();
  return Object.fromEntries(files.map((file) => [file, { content: readFileSync(join(root, file), "utf8") }]));
}

/** Compiles to syntax trees and ABIs only, which takes seconds and needs no earlier build. */
function outputOf(root: string): Output {
  const input = {
    language: "Solidity",
    sources: sourcesOf(root),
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

function buildOf(output: Output): Build {
  const byId = new Map<number, AstNode>();
  const sourceOf = new Map<number, string>();
  for (const [source, { ast }] of Object.entries(output.sources)) {
    for (const node of walk(ast)) {
      byId.set(node.id, node);
      if (DEFINITIONS.includes(node.nodeType)) sourceOf.set(node.id, source);
    }
  }
  return { byId, sourceOf };
}

/** Returns all contracts and interfaces except test contracts and the developers' own games in `contracts/games`. */
export function compiledContracts(root: string): readonly Compiled[] {
  const output = outputOf(root);
  const build = buildOf(output);
  const ours = Object.entries(output.sources).filter(([source]) => source.startsWith("contracts/"));
  const all = ours.flatMap(([source, { ast }]) =>
    nodesOf(ast, "nodes")
      .filter(({ nodeType }) => nodeType === "ContractDefinition")
      .map((node): Compiled => {
        const name = textOf(node, "name");
        const abi = output.contracts[source]?.[name]?.abi ?? [];
        const isWhole = textOf(node, "contractKind") !== "interface" && node.abstract === false;
        const isDeployed = isWhole && abi.some(({ type }) => type === "function");
        return { name, source, abi, isDeployed, node, build };
      }),
  );
  return all.sort((a, b) => (a.name < b.name ? -1 : 1));
}
