import { execFileSync } from "node:child_process";
import { temporaryFolder } from "./temporaryFolder";

/** Turns a folder into an empty Git repository, like a user's new project, and returns its path. */
export function gitProject(folder = temporaryFolder("project-")): string {
  execFileSync("git", ["init", "--quiet"], { cwd: folder });
  return folder;
}

/** Returns the files that `git add .` would add, whatever the developer's own global rules ignore. */
export function exposedFiles(project: string): readonly string[] {
  const args = ["-c", "core.excludesFile=", "status", "--porcelain", "-z", "--untracked-files=all"];
  const entries = execFileSync("git", args, { cwd: project, encoding: "utf8" }).split("\0");
  return entries.filter((entry) => entry !== "").map((entry) => entry.slice("?? ".length));
}
