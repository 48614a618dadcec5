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

/** The package has this file in `dist`, beside `template`. */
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
  throw new InvalidArgumentError("give a URL, such as https://play.example");
}

function whole(text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError("give a whole number");
}

function parseSpendLimit(text: string): string {
  if (/^\d+(\.\d{1,18})?$/.test(text)) return text;
  throw new InvalidArgumentError("give an amount, such as 0.2");
}

const program = new Command("cos-gamenet");
const atSite = (name: string, description: string): Command =>
  program.command(name).description(description).option("--site <url>", "the site", url, "http://localhost:7480");
const onChain = (name: string, description: string): Command =>
  atSite(name, description)
    .option("--rpc <url>", "an endpoint of its chain; default: the one that it names", url)
    .option("--spend <amount>", "the most that this run pays, with gas", parseSpendLimit, MAX_SPEND);
const asStudio = (options: SiteOptions, work: (studio: Studio) => Promise<unknown>): Promise<void> =>
  withStudio({ ...options, say, key: keyOf(HERE, say) }, work).then(() => undefined);

program
  .command("create <folder>")
  .description("make a game of your own in a new folder")
  .action((folder: string) => say(createGame(dirname(INSTALLED), folder)));
program
  .command("dev")
  .description("show all seats side by side, and reload on a change")
  .option("--port <number>", "of the page; 0 for any", whole, 7_490)
  .action(async ({ port }: { readonly port: number }) => say(`Open ${await dev(HERE, INSTALLED, port, say)}`));
program
  .command("check <artifact>")
  .description(
    "say if the registry admits compiled rules, and measure their gas: Hardhat's or Foundry's artifact, or hex",
  )
  .action(async (path: string) => say(await checkRules(path)));
onChain("publish", "deploy, register, list on layer 2 and upload this folder's game; it can be repeated").action(
  (options: SiteOptions) => asStudio(options, (studio) => publish(studio, HERE)),
);
onChain("items", "define, mint, deposit and offer the items of game.json, and open its quests; it can be repeated")
  .option("--game <number>", "default: the one that publish has registered", whole)
  .action(({ game, ...options }: SiteOptions & { readonly game?: number }) =>
    asStudio(options, (studio) => {
      const id = game ?? publishedIn(HERE)[studio.network.id];
      if (id === undefined) throw new CommandError("this game is not on that site: run cos-gamenet publish first");
      return stockShop(studio, id, readGameFile(HERE));
    }),
  );
atSite("bridge <game>", "let an engine on this machine play a game, by its number or its path on the site")
  .option("--data <folder>", "of the bridge's key and secrets", ".bridge")
  .option("--port <number>", "for the engine; 0 for any", whole, 0)
  .action(async (game: string, options: SiteOptions & { readonly data: string; readonly port: number }) =>
    say(`The engine connects to ${await bridge({ ...options, game, say, signal: new AbortController().signal })}`),
  );

program.parseAsync().catch((error: unknown) => {
  if (error instanceof ServerError) console.error(`the site answers ${printable(error.code)}: try again`);
  else if (error instanceof CommandError || error instanceof SdkError) console.error(printable(error.message));
  else throw error;
  process.exit(1);
});
