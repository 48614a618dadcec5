import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { IS_PACKAGE, PRODUCT_FOLDER, hostProject } from "./installation";

// Every message that names a command or a document gets it from here, so that it fits the user's installation.

const PACKAGE_COMMAND = "npx cos-gamenet";

/** The programs, each of which is an npm script of a checkout and a subcommand of the package. */
export type ProgramName = "start" | "trial" | "rehearsal" | "relayer" | "site";

/** Returns the command line that runs a task, such as `npx hardhat qcp:status`. */
export function taskCommand(task: string): string {
  if (!IS_PACKAGE) return `npx hardhat ${task}`;
  const host = hostProject();
  return host === undefined ? `${PACKAGE_COMMAND} ${task}` : `npx hardhat ${host.taskName(task)}`;
}

/** Returns the command line of one of Hardhat's own tasks, or undefined if the user has no Hardhat project. */
export function hardhatCommand(task: string): string | undefined {
  return IS_PACKAGE && hostProject() === undefined ? undefined : `npx hardhat ${task}`;
}

/** Returns the command line that runs a program, such as `npm run relayer -- doctor`. */
export function programCommand(program: ProgramName, args?: string): string {
  if (args !== undefined) return `${programUsage(program)} ${args}`;
  if (IS_PACKAGE) return `${PACKAGE_COMMAND} ${program}`;
  return program === "start" ? "npm start" : `npm run ${program}`;
}

/** Returns what the user types before a program's arguments, such as `npm run relayer --`. */
export function programUsage(program: ProgramName): string {
  const command = programCommand(program);
  return IS_PACKAGE ? command : `${command} --`;
}

/** Returns the command line that installs the npm packages again. */
export const installCommand = (): string => (IS_PACKAGE ? "npm install" : "npm ci");

/** Returns what to do if the folder that `web.appDirectory` names has no web app. Only a checkout can build one. */
export function webAppRemedy(): string {
  const canBuild = !IS_PACKAGE && existsSync(join(PRODUCT_FOLDER, "web"));
  return canBuild ? "run npm run build, or correct web.appDirectory" : "correct or remove web.appDirectory";
}

/** Returns the path at which the user can open a program's example configuration, which documents every setting. */
export function exampleConfigLink(program: "relayer" | "site"): string {
  return documentLink(`${program === "site" ? "services" : "relayer"}/config.example.yaml`);
}

/**
 * Returns the path at which the user can open one of the product's documents.
 * @param path The path in the repository, which may end with an anchor.
 */
export function documentLink(path: string): string {
  return IS_PACKAGE ? relative(process.cwd(), join(PRODUCT_FOLDER, path)) : path;
}
