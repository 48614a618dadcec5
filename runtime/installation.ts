import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { variableValue } from "../protocol/input/variable";

// The product runs from a checkout, a release archive or an installed npm package. This file says where its own files
// and the user's are. Hardhat's configuration loads it for every command, so it imports only small modules.

/** The bundler defines this constant in the npm package, and nowhere else. */
declare const PACKAGED: true | undefined;

/** True in the npm package, which is read-only and has neither a compiler nor TypeScript sources. */
export const IS_PACKAGE = typeof PACKAGED !== "undefined";

/** The folder of the product's own `package.json`. The files below it have the same paths in every installation. */
export const PRODUCT_FOLDER = resolve(__dirname, "..");

/** The folder that contains the bundled programs in `bin`, and the web app in `web`. */
export const BUILD_FOLDER = join(PRODUCT_FOLDER, IS_PACKAGE ? "dist/package" : "dist");

/** A user's Hardhat project that has loaded the package as a plugin. */
export interface HostProject {
  readonly root: string;
  /** The name that each of our tasks has there. */
  readonly taskName: (name: string) => string;
}

let host: HostProject | undefined;

/** Records that the tasks run in a user's Hardhat project. */
export function setHostProject(project: HostProject): void {
  host = project;
}

/** Returns the user's Hardhat project, or undefined unless the tasks run as its plugin. */
export const hostProject = (): HostProject | undefined => host;

/**
 * Returns the absolute path of one of the user's files, such as a key or a deployment file. They belong to the checkout,
 * to the Hardhat project that loaded the plugin, or else to the working directory.
 */
export function projectPath(...segments: readonly string[]): string {
  const folder = IS_PACKAGE ? (host?.root ?? process.cwd()) : PRODUCT_FOLDER;
  return resolve(folder, ...segments);
}

/** The folder of `networks` and `deployments`, and its substitute in a project that needs that name for itself. */
const DEPLOY_FOLDER = "deploy";
const SUBSTITUTE_FOLDER = "gamenet";

/**
 * Returns the name of the folder in a project that contains `networks` and `deployments`. A folder that already has one
 * of them stays in use, so installing another tool never hides a deployment.
 */
export function deployFolderOf(project: string, isPackage = IS_PACKAGE): string {
  if (!isPackage) return DEPLOY_FOLDER;
  const has = (...segments: readonly string[]): boolean => existsSync(join(project, ...segments));
  const used = [SUBSTITUTE_FOLDER, DEPLOY_FOLDER].find((name) => has(name, "networks") || has(name, "deployments"));
  // hardhat-deploy runs every file below `deploy` as a script.
  const isTaken = has(DEPLOY_FOLDER) || has("node_modules/hardhat-deploy");
  return used ?? (isTaken ? SUBSTITUTE_FOLDER : DEPLOY_FOLDER);
}

/** Returns the absolute path of a network file or a deployment file in the user's project, or of their folder. */
export const deployPath = (kind: "networks" | "deployments", file = ""): string =>
  projectPath(deployFolderOf(projectPath()), kind, file);

type Variables = Readonly<Record<string, string | undefined>>;

/** Returns the absolute path of the folder with a trial's files, which is the user's project unless `TRIAL_ROOT` is set. */
export const trialRoot = (environment: Variables): string =>
  resolve(variableValue(environment.TRIAL_ROOT) ?? projectPath());

/** Returns the absolute path of a trial's deployment file. */
export function trialDeploymentPath(environment: Variables): string {
  const root = trialRoot(environment);
  return join(root, deployFolderOf(root), "deployments/trial.json");
}
