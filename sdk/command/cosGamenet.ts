import { existsSync, realpathSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { createInterface } from "node:readline";
import { Command, Option } from "commander";
import { parseGasPrice } from "../chain/gasPrice";
import { cleanText } from "../../protocol/input/text";
import { SdkError } from "../errors";
import { ServerError } from "../site/server";
import { limitConnectionReuse } from "../transport/connectionReuse";
import { bridge } from "./bridge";
import { checkRules } from "./checkRules";
import { CommandError } from "./commandError";
import { createGame, type TemplateOptions } from "./createGame";
import { dev } from "./dev";
import { earnings } from "./earnings";
import { parseNumberFlag, parseRecipient, parseSpendLimit, parseUrl } from "./flags";
import { GAME_FILE, readGameFile } from "./gameFile";
import { packGame } from "./packGame";
import { publish } from "./publish";
import { publishedVersions } from "./published";
import { stockShop } from "./stockShop";
import { MAX_SPEND, keyOf, withStudio, type Studio } from "./studio";
import { inspect } from "node:util";
import { print, printError, printQuestion } from "../terminal";
import { oneLine } from "../printable";
import { variableValue } from "../../protocol/input/variable";
import { InputError, tryParse } from "../../protocol/input/inputError";

/** The installed package's folder that contains this file and is next to `template`. */
const INSTALLED = dirname(realpathSync(process.argv[1] ?? ""));
const HERE = ".";
const say = print;

interface SiteOptions {
  readonly site: string;
  readonly rpc?: string;
  readonly spend?: string;
  readonly nonce?: number;
}

interface GameOptions extends SiteOptions {
  readonly game?: number;
  readonly to?: string;
  readonly isReadOnly?: boolean;
}

/** Returns the gas price that the `GAS_PRICE` environment variable sets, in wei. */
function chosenGasPrice(): bigint | undefined {
  const text = variableValue(process.env.GAS_PRICE);
  const price = text === undefined ? undefined : tryParse(() => parseGasPrice(text));
  if (price instanceof InputError) throw new CommandError(`GAS_PRICE: ${price.message}`);
  return price;
}

/** Returns the options with which a command records and prices its transactions. */
function sendingOptions(name: string, { game, to }: GameOptions) {
  const flags = [...(game === undefined ? [] : ["--game", game]), ...(to === undefined ? [] : ["--to", to])];
  const line = ["cos-gamenet", name, ...flags].join(" ");
  // Without --game, the folder decides which game is meant.
  const identity = game === undefined ? `${line} in ${realpathSync(HERE)}` : line;
  return { command: { line, identity }, gasPrice: chosenGasPrice(), say };
}

/** Asks a question in the terminal. Without a terminal, the answer is no. */
async function confirm(question: string): Promise<boolean> {
  if (!process.stdin.isTTY) return false;
  printQuestion(`${question} [y/N] `);
  const lines = createInterface(process.stdin);
  const { value = "" } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return /^y(es)?$/i.test(cleanText(value));
}

const program = new Command("npx cos-gamenet").description("Create, test and publish games for COS GameNet.");
const atSite = (name: string, description: string): Command =>
  program
    .command(name)
    .description(description)
    .option("--site <url>", "URL of the COS GameNet site", parseUrl, "http://localhost:7480");
const onChain = (name: string, description: string): Command =>
  atSite(name, description)
    .option("--rpc <url>", "RPC URL of the site's home chain (default: the URL that the site provides)", parseUrl)
    .option(
      "--spend <amount>",
      "maximum to spend in this run, including gas, in the native token (ignored on local chains)",
      parseSpendLimit,
      MAX_SPEND,
    )
    .option(
      "--nonce <number>",
      "nonce of the first transaction, to replace a pending one that has no record",
      parseNumberFlag,
    );
const forGame = (name: string, description: string): Command =>
  onChain(name, description).option(
    "--game <number>",
    "game ID (default: the newest ID in published.json)",
    parseNumberFlag,
  );

/** Connects to the site as the studio, and runs `work` for a game that has already been published. */
const withGame = (
  name: string,
  options: GameOptions,
  work: (studio: Studio, gameId: number) => Promise<void>,
): Promise<void> =>
  withStudio({ ...options, ...sendingOptions(name, options), key: keyOf(HERE, say, false) }, async (studio) => {
    const id = options.game ?? (await publishedVersions(studio, HERE)).at(-1);
    if (id === undefined) {
      throw new CommandError(
        "This game has not been published on that site. Run npm run release first, or pass its ID with --game.",
      );
    }
    return work(studio, id);
  });

program
  .command("create <folder>")
  .description("create a game project in a new folder, by default a turn-based game for two players")
  .option("--single-player", "create a game for one player, with a daily leaderboard")
  .addOption(new Option("--real-time", "create a real-time game for two to four players").conflicts("singlePlayer"))
  .action((folder: string, options: TemplateOptions) => say(createGame(dirname(INSTALLED), folder, options)));
program
  .command("dev")
  .description("preview the game locally with all seats side by side, reloading when a file changes")
  .option("--port <number>", "port of the preview server, or 0 for any free port", parseNumberFlag, 7_460)
  .action(async ({ port }: { readonly port: number }) => say(`Open ${await dev(HERE, INSTALLED, port, say)}`));
program
  .command("check <artifact>")
  .description(
    "check that the game registry would accept compiled rules, and measure their gas use (takes a Hardhat " +
      "or Foundry artifact, or a file with hex bytecode)",
  )
  .action(async (path: string) => {
    const isOfThisGame = existsSync(GAME_FILE) && resolve(readGameFile(HERE).contract) === resolve(path);
    say(await checkRules(path, isOfThisGame ? (await packGame(HERE)).manifest : undefined));
  });
onChain(
  "publish",
  "deploy and register the game in this folder, list it on layer 2 and upload its files (safe to rerun)",
)
  .option("--yes", "register changed rules as a new version without asking")
  .action(async ({ yes, ...options }: SiteOptions & { readonly yes?: true }) => {
    // A mistake in the file is reported before a key is created or the site is contacted.
    readGameFile(HERE);
    const key = keyOf(HERE, say, true);
    await withStudio({ ...options, ...sendingOptions("publish", options), key }, (studio) =>
      publish(studio, HERE, async (text) => yes ?? confirm(text)),
    );
  });
forGame(
  "items",
  "mint the items in game.json, offer them for sale on layer 2 and create the quests (safe to rerun)",
).action((options: GameOptions) => {
  const game = readGameFile(HERE);
  return withGame("items", options, (studio, id) => stockShop(studio, id, game));
});
forGame("earnings", "show the game's players, tables, sales and income, and optionally withdraw it (safe to rerun)")
  .option("--to <address>", "pay out what is available to this address, and start withdrawing the rest", parseRecipient)
  .action((options: GameOptions) =>
    withGame("earnings", { ...options, isReadOnly: options.to === undefined }, (studio, id) =>
      earnings(studio, id, options.to),
    ),
  );
atSite(
  "bridge <game>",
  "start a WebSocket bridge so that a local game engine can play <game>, a game ID or its path on the site",
)
  .option("--data <folder>", "folder that stores the bridge's session key and game secrets", ".bridge")
  .option("--port <number>", "port that the engine connects to, or 0 for any free port", parseNumberFlag, 0)
  .action(async (game: string, options: SiteOptions & { readonly data: string; readonly port: number }) =>
    say(
      `Connect your engine to ${await bridge({ ...options, game: cleanText(game), say, signal: new AbortController().signal })}`,
    ),
  );

function describeFailure(error: unknown): string {
  if (error instanceof ServerError) return `The request to the site failed with ${oneLine(error.code)}. Try again.`;
  if (error instanceof CommandError) return error.message;
  return error instanceof SdkError ? oneLine(error.message) : inspect(error);
}

limitConnectionReuse();
program.parseAsync().catch((error: unknown) => {
  printError(describeFailure(error));
  process.exit(1);
});
