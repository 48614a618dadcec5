import { execFile } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { announceWait } from "../../../sdk/announceWait";
import { plainEnvironment } from "../../support/processes/commandLine";

const REPOSITORY = resolve(__dirname, "../../..");

/** The oldest release from which a network upgrades in place. */
export const RELEASE = { version: "3.0.0", commit: "5e7a1736a0a506b2669fe6de215a9689c4b26c3e" } as const;

/**
 * Builds the release from the repository's history, and installs its SDK in its own `node_modules`. The build is kept
 * for later runs.
 * @returns The folder of its checkout.
 */
export async function buildRelease(): Promise<string> {
  const folder = join(REPOSITORY, ".data/releases", RELEASE.version);
  const marker = join(folder, ".built");
  if (existsSync(marker)) return folder;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const sdk = "node_modules/cos-gamenet";
  const commands = [
    ["git", "-C", REPOSITORY, "archive", `--output=${join(folder, "sources.tar")}`, RELEASE.commit],
    ["tar", "-xf", "sources.tar"],
    ["npm", "ci"],
    ["npm", "run", "build"],
    ["npm", "run", "pack:sdk"],
    ["mkdir", sdk],
    ["tar", "-xzf", `.data/sdk/cos-gamenet-${RELEASE.version}.tgz`, "--strip-components=1", "-C", sdk],
  ];
  const options = { cwd: folder, env: { ...plainEnvironment(), NODE_OPTIONS: "" } };
  for (const [program = "", ...args] of commands) {
    const running = promisify(execFile)(program, args, options);
    await announceWait(`${program} ${args.join(" ")} in release ${RELEASE.version}`, running);
  }
  writeFileSync(marker, "");
  return folder;
}
