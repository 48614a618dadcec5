import { relative } from "node:path";
import { programCommand } from "../../../runtime/hints";
import type { InitKey } from "./initKey";
import type { InitOptions } from "./initOptions";
import { shellWord } from "../../../runtime/shellWord";

/** Formats a path for a command, relative to the working directory. */
export const shown = (path: string): string => shellWord(relative(".", path));

/** Returns the command-line options that a Hardhat task needs to find the deployment file. */
export const taskOptions = ({ network, deployment }: Pick<InitOptions, "network" | "deployment">): string =>
  `--network ${network}${deployment === undefined ? "" : ` --deployment ${shellWord(deployment)}`}`;

/** Returns the environment variables that make a Hardhat task send from a key's account. */
export const keystoreVariables = ({ keystore, passwordFile }: InitKey): string =>
  `KEYSTORE=${shown(keystore)}${passwordFile === undefined ? "" : ` KEYSTORE_PASSWORD_FILE=${shown(passwordFile)}`}`;

/** Returns the step that starts a relayer and checks it. */
export const startStep = (config: string): string =>
  [
    "Start the relayer within four days, and check its setup from a second terminal:",
    `${programCommand("relayer", "run")} --config ${shellWord(config)}`,
    `${programCommand("relayer", "doctor")} --config ${shellWord(config)}`,
  ].join("\n");
