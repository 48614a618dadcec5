import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { packedArtifacts } from "../../deploy/build/packedArtifacts";
import { checkedOut } from "../../deploy/deploymentFile/origin";
import { PRODUCT_FOLDER } from "../../runtime/installation";
import { buildIfStale } from "../build/cache.cjs";
import { requireLockedVersions } from "../build/lockedVersions.cjs";
import { TARGETS } from "../build/targets.cjs";
import { buildPackage } from "./buildPackage";
import { publishCopy } from "./publishCopy";

// Brings `dist/package` up to date. It is a copy of a cached build, because npm does not pack symbolic links.

const FOLDER = join(PRODUCT_FOLDER, "dist/package");
/** The cache skips the Markdown files in a folder, so the one that is copied is named. */
const INPUTS = [...TARGETS.devnet.inputs, "sdk/template/README.md", "cli", "tools/package", "tools/release"];

async function requireCurrentContracts(): Promise<void> {
  const packed = await packedArtifacts();
  if (packed.kind === "current") return;
  throw new Error(`Cannot pack the contracts, because ${packed.reason}. Run "npm run snapshot -- packed".`);
}

function build(draft: string): Promise<void> {
  requireLockedVersions(PRODUCT_FOLDER);
  // Standard output belongs to npm, which prints the tarball's name there.
  console.error("Building the package...");
  return buildPackage(draft);
}

async function preparePackage(): Promise<void> {
  await requireCurrentContracts();
  const built = await buildIfStale({ root: PRODUCT_FOLDER, inputs: INPUTS, output: "dist/bundles", build });
  // Sources that were unpacked inside another repository must not get that repository's commit.
  const gitHead = existsSync(join(PRODUCT_FOLDER, ".git")) ? await checkedOut() : undefined;
  const manifest = JSON.stringify({ type: "module", gitHead, build: basename(built) }, undefined, 2);
  await publishCopy(built, FOLDER, manifest);
}

preparePackage().catch((error: Error) => {
  // esbuild has already printed the errors that it found in the sources, and tsc's are in its output.
  if (!("errors" in error)) console.error(error.message, "stdout" in error ? error.stdout : "");
  process.exitCode = 1;
});
