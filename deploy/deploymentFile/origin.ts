import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { IS_PACKAGE, PRODUCT_FOLDER } from "../../runtime/installation";
import { releasedCommit } from "../../runtime/version";
import type { CompilationSource } from "../build/compilation";
import type { ContractName } from "../contracts";
import type { Origin } from "./deploymentFile";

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
 * Returns the current Git commit, followed by `-dirty` if there are uncommitted changes. In the npm package, this is
 * the commit that was packed. Returns undefined if neither is known.
 */
export async function checkedOut(): Promise<string | undefined> {
  if (IS_PACKAGE) return releasedCommit();
  try {
    const commit = await git("rev-parse", "HEAD");
    return (await git("status", "--porcelain", "--", ".", UNRELATED)) === "" ? commit : `${commit}-dirty`;
  } catch {
    return undefined;
  }
}

async function git(...args: readonly string[]): Promise<string> {
  const { stdout } = await promisify(execFile)("git", args, { cwd: PRODUCT_FOLDER });
  return stdout.trim();
}
