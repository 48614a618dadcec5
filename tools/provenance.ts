import { spawnSync } from "node:child_process";
import { availableParallelism, cpus, totalmem } from "node:os";

/**
 * Returns the commit of the Git repository that contains `cwd`, followed by "with changes" if tracked files differ from
 * it. Saved results do not count as changes, because one benchmark often runs after another.
 */
export function describeCommit(cwd: string): string {
  const git = (...args: string[]) => spawnSync("git", args, { cwd, encoding: "utf8" });
  const head = git("rev-parse", "HEAD");
  if (head.status !== 0) return "unknown";
  const isChanged = git("diff", "--quiet", "HEAD", "--", ":(top,exclude)tools/bench/results").status !== 0;
  return isChanged ? `${head.stdout.trim()} with changes` : head.stdout.trim();
}

/** Returns the current date, the Git commit and a description of the machine, for labeling benchmark results. */
export function provenance(): { readonly date: string; readonly commit: string; readonly machine: string } {
  const memory = `${Math.round(totalmem() / 2 ** 30)} GiB`;
  return {
    date: new Date().toISOString().slice(0, 10),
    commit: describeCommit(__dirname),
    machine: `${availableParallelism()} cores of ${cpus()[0]?.model}, ${memory}, Node ${process.versions.node}`,
  };
}
