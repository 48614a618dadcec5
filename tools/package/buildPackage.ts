import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { EXTERNAL_ARTIFACTS, externalArtifact, type ExternalName } from "../../devnet/externalContracts";
import { PRODUCT_FOLDER } from "../../runtime/installation";
import { licencesOf } from "../build/licences";
import { ensureBuilt } from "../build/targets.cjs";
import { copyShipped } from "../release/shippedFiles";
import { bundlePrograms } from "./bundlePrograms";
import { bundleSdk } from "./bundleSdk";

const TEMPLATES = ["template", "singlePlayerTemplate", "realTimeTemplate"];

/** Copies the ABI and code of each third-party contract, and returns the files that they came from. */
async function copyExternalContracts(folder: string): Promise<readonly string[]> {
  mkdirSync(folder);
  for (const name of Object.keys(EXTERNAL_ARTIFACTS) as ExternalName[]) {
    const { abi, bytecode, deployedBytecode } = await externalArtifact(name);
    writeFileSync(join(folder, `${name}.json`), JSON.stringify({ abi, bytecode, deployedBytecode }));
  }
  return Object.values(EXTERNAL_ARTIFACTS).map((artifact) => require.resolve(artifact));
}

async function copyWebApp(folder: string): Promise<void> {
  const filter = (file: string): boolean => !basename(file).startsWith(".");
  cpSync(await ensureBuilt("web"), folder, { recursive: true, filter });
}

/**
 * Writes everything that the npm package has beyond the repository's own files. It never compiles a contract.
 * @param folder Takes the place of `dist/package`, and must be at the same depth.
 */
export async function buildPackage(folder: string): Promise<void> {
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }\n');
  const [bundled, external] = await Promise.all([
    bundlePrograms(folder),
    copyExternalContracts(join(folder, "external")),
    bundleSdk(folder),
    copyWebApp(join(folder, "web")),
  ]);
  for (const template of TEMPLATES) copyShipped(PRODUCT_FOLDER, `sdk/${template}`, join(folder, template));
  // The compiled contracts contain OpenZeppelin's code.
  const compiled = require.resolve("@openzeppelin/contracts/package.json");
  writeFileSync(join(folder, "licences.txt"), licencesOf([...bundled, ...external, compiled]));
}
