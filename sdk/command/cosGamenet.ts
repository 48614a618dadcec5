#!/usr/bin/env node
import { realpathSync } from "node:fs";
import { dirname } from "node:path";
import { Command, InvalidArgumentError } from "commander";
import { SdkError } from "../errors";
import { printable } from "../printable";
import { ServerError } from "../site/server";
import { bridge } from "./bridge";
import { checkRules } from "./checkRules";
import { CommandError } from "./commandError";
import { createGame } from "./createGame";
import { dev } from "./dev";
import { readGameFile } from "./packGame";
import { publish } from "./publish";
import { stockShop } from "./stockShop";
import { MAX_SPEND, keyOf, publishedIn, withStudio, type Studio } from "./studio";

/** The installed package's `dist` folder, which contains this file and is next to `template`. */
const INSTALLED = dirname(realpathSync(process.argv[1] ?? ""));
const HERE = ".";
const say = (line: string): void => console.log(printable(line));

interface SiteOptions {
  readonly site: string;
  readonly rpc?: string;
  readonly spend?: string;
}

function url(text: string): string {
  if (/^https?:\/\//.test(text) && URL.canParse(text)) return text;
  throw new InvalidArgumentError("Expected an http or https URL, such as https://play.example.");
}

function whole(text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError("Expected a whole number.");
}

function parseSpendLimit(text: string): string {
  if (/^\d+(\.\d{1,18})?$/.test(text)) return text;
  throw new InvalidArgumentError("Expected an amount, such as 0.2.");
}

const program = new Command("cos-gamenet").description("Create, test and publish games for COS GameNet.");
const atSite = (name: string, description: string): Command =>
  program
    .command(name)
    .description(description)
    .option("--site <url>", "URL of the COS GameNet site", url, "http://localhost:7480");
const onChain = (name: string, description: string): Command =>
  atSite(name, description)
    .option("--rpc <url>", "RPC URL of the site's home chain (default: the URL that the site provides)", url)
    .option(
      "--spend <amount>",
      "maximum to spend in this run, including gas, in the native token (ignored on local chains)",
      parseSpendLimit,
      MAX_SPEND,
    );
const asStudio = (options: SiteOptions, work: (studio: Studio) => Promise<unknown>): Promise<void> =>
  withStudio({ ...options, say, key: keyOf(HERE, say) }, work).then(() => undefined);

program
  .command("create <folder>")
  .description("create a game project from the template in a new folder")
  .action((folder: string) => say(createGame(dirname(INSTALLED), folder)));
program
  .command("dev")
  .description("preview the game locally with all seats side by side, reloading when a file changes")
  .option("--port <number>", "port of the preview server, or 0 for any free port", whole, 7_490)
  .action(async ({ port }: { readonly port: number }) => say(`Open ${await dev(HERE, INSTALLED, port, say)}`));
program
  .command("check <artifact>")
  .description(
    "check that the game registry would accept compiled rules, and measure their gas use (takes a Hardhat " +
      "or Foundry artifact, or a file with hex bytecode)",
  )
  .action(async (path: string) => say(await checkRules(path)));
onChain(
  "publish",
  "deploy and register the game in this folder, list it on layer 2 and upload its files (safe to rerun)",
).action((options: SiteOptions) => asStudio(options, (studio) => publish(studio, HERE)));
onChain("items", "mint the items in game.json, offer them for sale on layer 2 and create the quests (safe to rerun)")
  .option("--game <number>", "game ID (default: the ID that publish saved in published.json)", whole)
  .action(({ game, ...options }: SiteOptions & { readonly game?: number }) =>
    asStudio(options, (studio) => {
      const id = game ?? publishedIn(HERE)[studio.network.id];
      if (id === undefined)
        throw new CommandError(
          "This game has not been published on that site. Run cos-gamenet publish first, or pass its ID with --game.",
        );
      return stockShop(studio, id, readGameFile(HERE));
    }),
  );
atSite(
  "bridge <game>",
  "start a WebSocket bridge so that a local game engine can play <game>, a game ID or its path on the site",
)
  .option("--data <folder>", "folder that stores the bridge's session key and game secrets", ".bridge")
  .option("--port <number>", "port that the engine connects to, or 0 for any free port", whole, 0)
  .action(async (game: string, options: SiteOptions & { readonly data: string; readonly port: number }) =>
    say(`Connect your engine to ${await bridge({ ...options, game, say, signal: new AbortController().signal })}`),
  );

program.parseAsync().catch((error: unknown) => {
  if (error instanceof ServerError)
    console.error(`The request to the site failed with ${printable(error.code)}. Try again.`);
  else if (error instanceof CommandError || error instanceof SdkError) console.error(printable(error.message));
  else throw error;
  process.exit(1);
});
