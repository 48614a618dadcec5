import { execFile } from "node:child_process";
import { resolve } from "node:path";
import { promisify } from "node:util";
import type { CompilationSource } from "../build/compilation";
import type { ContractName } from "../contracts";
import type { Origin } from "./deploymentFile";

const REPOSITORY = resolve(__dirname, "../..");
/**
 * A Git pathspec that excludes the deployment files. They change with every deployment but do not affect the code, so
 * they do not make the checkout dirty.
 */
const UNRELATED = ":(exclude)deploy/deployments";

/**
 * Returns a function that looks up a contract's compiler version and the current Git commit, for the deployment file.
 */
export function buildOrigin(compilations: CompilationSource): (name: ContractName) => Promise<Origin> {
  const commit = checkedOut();
  return async (name) => {
    const { compiler } = await compilations(name);
    const found = await commit;
    return found === undefined ? { compiler } : { compiler, commit: found };
  };
}

/**
 * Returns the current Git commit, followed by `-dirty` if there are uncommitted changes. Returns undefined outside a
 * Git checkout.
 */
export async function checkedOut(): Promise<string | undefined> {
  try {
    const commit = await git("rev-parse", "HEAD");
    return (await git("status", "--porcelain", "--", ".", UNRELATED)) === "" ? commit : `${commit}-dirty`;
  } catch {
    return undefined;
  }
}

async function git(...args: readonly string[]): Promise<string> {
  const { stdout } = await promisify(execFile)("git", args, { cwd: REPOSITORY });
  return stdout.trim();
}
