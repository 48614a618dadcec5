import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildCompilations } from "../../deploy/build/compilation";
import { CONTRACT_NAMES, buildArtifacts } from "../../deploy/contracts";
import { compileContracts } from "../../devnet/compileContracts";
import { ROOT } from "./manifest";

/**
 * Compiles the contracts, and writes two files for each deployable one. `artifacts/<name>.json` has the ABI and the
 * bytecode. `inputs/<name>.json` is the solc standard JSON input that reproduces that bytecode.
 */
export async function stageContracts(folder: string): Promise<void> {
  await compileContracts();
  const artifacts = buildArtifacts();
  const compilations = buildCompilations();
  for (const subfolder of ["artifacts", "inputs"]) mkdirSync(join(folder, subfolder), { recursive: true });
  copyFileSync(join(ROOT, "LICENSE"), join(folder, "LICENSE"));
  for (const name of CONTRACT_NAMES) {
    const { input, ...compilation } = await compilations(name);
    const { bytecode } = await artifacts(name);
    const write = (subfolder: string, content: object): void =>
      writeFileSync(join(folder, subfolder, `${name}.json`), `${JSON.stringify(content, null, 2)}\n`);
    write("artifacts", { ...compilation, bytecode });
    write("inputs", input);
  }
}
