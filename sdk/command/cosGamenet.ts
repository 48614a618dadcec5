#!/usr/bin/env node
import { realpathSync } from "node:fs";
import { resolve } from "node:path";
import { checkRules } from "./checkRules";
import { createGame } from "./createGame";
import { CommandError } from "./commandError";

const USAGE = `cos-gamenet create my-game                  makes a game of your own in a new folder
cos-gamenet check build/MyGame.json         says whether the registry admits compiled rules: the artifact of
                                            Hardhat or Foundry, or a file with the deployed bytecode as hex.
                                            Fails rules that accept a move after the end of a trial game`;

/** Runs the package's command, `cos-gamenet`; returns what it prints. */
async function run([command, path, ...rest]: readonly string[]): Promise<string> {
  if (command === undefined || command === "--help") return USAGE;
  if (path === undefined || rest.length > 0) throw new CommandError(USAGE);
  if (command === "check") return checkRules(path);
  // The package has this file in `dist`, beside `template`.
  if (command === "create") return createGame(resolve(realpathSync(process.argv[1] ?? ""), "../.."), path);
  throw new CommandError(USAGE);
}

run(process.argv.slice(2)).then(console.log, (error: unknown) => {
  if (!(error instanceof CommandError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
});
