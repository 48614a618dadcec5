#!/usr/bin/env node
import { realpathSync } from "node:fs";
import { resolve } from "node:path";
import { checkRules } from "./checkRules";
import { createGame } from "./createGame";
import { CommandError } from "./commandError";

const USAGE = `cos-gamenet create my-game                  makes a game of your own in a new folder
cos-gamenet check build/MyGame.json         says whether the registry admits compiled rules: the artifact of
                                            Hardhat or Foundry, or a file with the deployed bytecode as hex`;

/** Runs the package's command, `cos-gamenet`; returns what it prints. */
function run([command, path, ...rest]: readonly string[]): string {
  if (command === undefined || command === "--help") return USAGE;
  if (path === undefined || rest.length > 0) throw new CommandError(USAGE);
  if (command === "check") return checkRules(path);
  // The package has this file in `dist`, beside `template`.
  if (command === "create") return createGame(resolve(realpathSync(process.argv[1] ?? ""), "../.."), path);
  throw new CommandError(USAGE);
}

try {
  console.log(run(process.argv.slice(2)));
} catch (error) {
  if (!(error instanceof CommandError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
