import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { CompilerOutput } from "hardhat/types";
import { DEFAULT_SETTINGS, SOLC_VERSION } from "../compiler/settings";
import { loadSolc } from "../compiler/solc";
import { FOREIGN } from "./triage";

type Output = CompilerOutput & {
  readonly errors?: readonly { readonly severity: string; readonly formattedMessage: string }[];
};

/**
 * Writes the ASTs of all production contracts to `artifacts`, as a single Hardhat build-info file without bytecode. A
 * real build is unsuitable because Slither analyzes each compilation job separately, and the split into jobs depends on
 * the number of CPU cores and on earlier builds.
 */
export function writeBuildInfo(repository: string, artifacts: string): void {
  const read = (...path: readonly string[]): string => readFileSync(join(repository, ...path), "utf8");
  const sources = readdirSync(join(repository, "contracts"), { recursive: true, encoding: "utf8" })
    .map((file) => `contracts/${file.replaceAll("\\", "/")}`)
    .filter((file) => file.endsWith(".sol") && !FOREIGN.test(file))
    .sort();
  const input = {
    language: "Solidity",
    sources: Object.fromEntries(sources.map((file) => [file, { content: read(file) }])),
    settings: { ...DEFAULT_SETTINGS, outputSelection: { "*": { "": ["ast"], "*": ["abi"] } } },
  };
  const imports = { import: (path: string) => ({ contents: read("node_modules", path) }) };
  const output = JSON.parse(loadSolc().compile(JSON.stringify(input), imports)) as Output;
  const errors = (output.errors ?? []).filter(({ severity }) => severity === "error");
  if (errors.length > 0) throw new Error(errors.map(({ formattedMessage }) => formattedMessage).join("\n"));

  const none = { object: "", opcodes: "", sourceMap: "", linkReferences: {} };
  for (const contract of Object.values(output.contracts).flatMap((ofSource) => Object.values(ofSource))) {
    contract.evm = { bytecode: none, deployedBytecode: none, methodIdentifiers: {} };
  }
  mkdirSync(join(artifacts, "build-info"));
  writeFileSync(join(artifacts, "build-info/all.json"), JSON.stringify({ solcVersion: SOLC_VERSION, input, output }));
}
