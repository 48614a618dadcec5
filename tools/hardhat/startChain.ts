import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { HardhatRuntimeEnvironment } from "hardhat/types";

/** The parts of a build info that stack traces do not use. Most of its size is the syntax trees of function bodies. */
const UNUSED_KEYS = new Set(["body", "documentation", "metadata", "storageLayout"]);

/** Returns the path of a copy of a build info without its unused parts. The file's name is a hash of its sources. */
function compactCopyOf(buildInfo: string, folder: string): string {
  const copy = join(folder, basename(buildInfo));
  if (existsSync(copy)) return copy;
  const content: unknown = JSON.parse(readFileSync(buildInfo, "utf8"));
  const compact = JSON.stringify(content, (key, value: unknown) => (UNUSED_KEYS.has(key) ? undefined : value));
  // Other workers may be writing the same copy.
  const draft = `${copy}.${process.pid}.tmp`;
  writeFileSync(draft, compact);
  renameSync(draft, copy);
  return copy;
}

/**
 * Starts the in-process chain with compact copies of the build infos, from which it decodes Solidity stack traces. With
 * the complete files, the process would keep about 450 MB more memory. Call this before the chain's first request.
 */
export async function startChain({ artifacts, config, network }: HardhatRuntimeEnvironment): Promise<void> {
  const folder = join(config.paths.cache, "stack-traces");
  mkdirSync(folder, { recursive: true });
  const copies = (await artifacts.getBuildInfoPaths()).map((buildInfo) => compactCopyOf(buildInfo, folder));
  for (const name of readdirSync(folder)) {
    const isOutdated = name.endsWith(".json") && !copies.includes(join(folder, name));
    if (isOutdated) rmSync(join(folder, name), { force: true });
  }

  // Hardhat has no option for these files. It asks for their paths once, when the first request creates the chain.
  const { getBuildInfoPaths } = artifacts;
  artifacts.getBuildInfoPaths = async () => copies;
  try {
    await network.provider.send("eth_chainId");
  } finally {
    artifacts.getBuildInfoPaths = getBuildInfoPaths;
  }
}
