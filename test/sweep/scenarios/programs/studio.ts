import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setBalance, takeSnapshot } from "@nomicfoundation/hardhat-network-helpers";
import { parseEther, type Provider } from "ethers";
import { config, ethers } from "hardhat";
import type { Deployment } from "../../../../deploy/deployment";
import { equipmentId } from "../../../../protocol/game/assetId";
import { SAMPLE_RULES } from "../../../../protocol/game/sampleRules";
import { earnings } from "../../../../sdk/command/earnings";
import { GAME_FILE, sourceSchema } from "../../../../sdk/command/gameFile";
import { publish } from "../../../../sdk/command/publish";
import { stockShop } from "../../../../sdk/command/stockShop";
import { withStudio, type Studio } from "../../../../sdk/command/studio";
import { Layer2 } from "../../../../sdk/layer2/layer2";
import { ASSET } from "../../../../sdk/layer2/rollupClient";
import { SequencerApi } from "../../../../sdk/layer2/sequencerApi";
import { namedWallet } from "../../../support/namedWallet";
import { deployRunningHome, parts } from "../../../support/scenes/deployment";
import { startLayer2 } from "../../../support/scenes/layer2";
import { until } from "../../../support/until";
import { bondedLayer2 } from "../../../tasks/layer2/postedLayer2";
import { deployed } from "../../../tasks/support";
import { Program } from "../../harness/program";
import type { Job, Scenario } from "../../harness/scenario";
import { MemoryLayer2 } from "./memoryLayer2";
import { ProgramProvider } from "./programProvider";
import { questsOf, startStudioSite, type Exchange, type Reply } from "./studioSite";

type Work = (studio: Studio) => Promise<unknown>;

const STUDIO = namedWallet("a swept studio");
const BUYER = namedWallet("a swept studio's buyer");
const PAYEE = namedWallet("a swept studio's payee").address;
const PRICE = "1";

const TEXTS = { name: "Swept", line: "A game.", picture: "picture.png" };
const GAME = { ...TEXTS, contract: "rules.json", board: "board.html", tables: [{ seats: 2, moves: 9 }] };
/** The game with one item and one quest. It is published without them, so that the simplest rules will do. */
const SHOP = sourceSchema.parse({
  ...GAME,
  items: [{ ...TEXTS, number: 1, price: PRICE, stock: 5 }],
  quests: [{ item: 1, played: 1, won: 0, claims: 1, until: "9000-01-01" }],
});

/** Returns a home chain whose rollup has its first batch, without which its L1 queue is closed. */
async function launchedHome(): Promise<Deployment> {
  const fixture = await deployed();
  const layer2 = await bondedLayer2(fixture, (await parts()).sequencer);
  await layer2.launch();
  return fixture.deployment;
}

/** Writes the game's files, funds the accounts, and returns the ID that the game will get. */
async function prepareGame({ games }: Deployment, folder: string): Promise<number> {
  writeFileSync(join(folder, GAME_FILE), JSON.stringify(GAME));
  writeFileSync(
    join(folder, "rules.json"),
    JSON.stringify({ deployedBytecode: SAMPLE_RULES.TicTacToe, callGas: 10_000 }),
  );
  writeFileSync(join(folder, "board.html"), "<!doctype html>");
  copyFileSync(join(config.paths.root, "sdk/template/picture.png"), join(folder, "picture.png"));
  for (const { address } of [STUDIO, BUYER]) await setBalance(address, parseEther("10"));
  return Number(await games!.registry.gameCount()) + 1;
}

function runStudio(site: string, program: Program, work: Work): Promise<unknown> {
  const command = { line: "studio", identity: "studio" };
  const rpc = new ProgramProvider(program);
  return withStudio({ site, rpc, key: STUDIO.privateKey, to: PAYEE, command, say: () => undefined }, work);
}

/** Runs a step of a scenario's setup, which nothing interrupts. */
function setUp(site: string, work: Work): Promise<unknown> {
  return runStudio(site, new Program({ request: (_, { act }) => act(), pause: async () => undefined }), work);
}

/** Publishes the game, stocks its shop, and lets a player buy an item. */
async function sellItem(site: string, folder: string, gameId: number): Promise<void> {
  await setUp(site, async (studio) => {
    await publish(studio, folder);
    const provider: Provider = ethers.provider;
    const layer2 = await Layer2.connect(studio.network.rollup, site, provider, fetch);
    const buyer = await layer2.deposit(
      BUYER.connect(provider),
      ASSET.BNB,
      parseEther("2"),
      new AbortController().signal,
    );
    await stockShop(studio, gameId, { ...SHOP, quests: [] });
    const [offered] = (await layer2.sequencer.offersOf(equipmentId(gameId, 1))).leaves.filter(
      (leaf) => leaf.kind === "Item",
    );
    const sale = { amount: 1n, price: parseEther(PRICE), validUntil: await layer2.after(3_600) };
    await buyer.buyItem(offered!, sale, (await buyer.balance(ASSET.BNB))!);
  });
}

/**
 * Returns a job whose site lags: its sequencer and its indexer see the chain only while the command pauses.
 * @param before Prepares the chain and layer 2 through the site, which does not lag yet.
 */
async function laggingJob(
  deployment: Deployment,
  before: (site: string) => Promise<unknown>,
  work: Work,
): Promise<Job> {
  let layer2 = await MemoryLayer2.start(deployment);
  let quests: readonly object[] = [];
  let isPrepared = false;
  const submissions: Parameters<Exchange>[] = [];
  const respond: Exchange = async (url, body) => {
    if (!isPrepared) await layer2.catchUp();
    if (!isPrepared && body !== "") submissions.push([url, body]);
    return layer2.respond(url, body);
  };
  const site = await startStudioSite(deployment, respond, () => ({ quests, collections: [] }));
  await before(site.url);
  isPrepared = true;
  return {
    run: (program) => runStudio(site.url, program, work),
    async duringPause() {
      await layer2.catchUp();
      quests = await questsOf(deployment);
    },
    effects: async () => layer2.leaves(),
    async reset() {
      await layer2.stop();
      layer2 = await MemoryLayer2.start(deployment);
      for (const submission of submissions) await layer2.respond(...submission);
      quests = [];
    },
    close: async () => void (await Promise.all([site.stop(), layer2.stop()])),
  };
}

/**
 * Returns a job that claims final withdrawals. Their proofs need a sequencer that posts to the tests' chain, which would
 * disturb the sweep, so the site repeats the responses that it gave during a first run.
 */
async function payoutJob(folder: string): Promise<Job> {
  const deployment = await deployRunningHome();
  const gameId = await prepareGame(deployment, folder);
  const layer2 = await startLayer2(deployment);
  const replies = new Map<string, Reply>();
  const collections: object[] = [];
  let isRunning = true;
  const respond: Exchange = async (url, body) => {
    if (isRunning) {
      const posting = { method: "POST", body, headers: { "content-type": "application/json" } };
      const response = await fetch(layer2.url + url, body === "" ? {} : posting);
      replies.set(url, { status: response.status, text: await response.text() });
    }
    return replies.get(url) ?? { status: 500, text: "" };
  };
  const site = await startStudioSite(deployment, respond, () => ({ quests: [], collections }));
  const work: Work = (studio) => earnings(studio, gameId, PAYEE);
  await sellItem(site.url, folder, gameId);
  await setUp(site.url, work);

  const api = new SequencerApi(layer2.url, fetch);
  const [sale] = await api.exitsOf(STUDIO.address);
  const collected = await api.leaf(sale!.index + 1);
  if (collected?.kind !== "MarketExit") throw new Error("The market's earnings were not collected.");
  const { index, asset, id, fees, royalties } = collected;
  collections.push({ index, asset, item: `${id}`, fees: `${fees}`, royalties: `${royalties}` });
  await until("the withdrawals are posted", () => api.proof(index, "posted"));
  await layer2.passTime(await deployment.rollup!.rollup.CHALLENGE_SECONDS());
  await until("the withdrawals are final", () => api.proof(index, "final"));

  const snapshot = await takeSnapshot();
  await setUp(site.url, work);
  isRunning = false;
  await layer2.stop();
  await snapshot.restore();
  return { run: (program) => runStudio(site.url, program, work), close: site.stop };
}

export const STUDIO_COMMANDS: readonly Scenario[] = [
  {
    command: "cos-gamenet publish",
    async prepare(folder) {
      const deployment = await launchedHome();
      await prepareGame(deployment, folder);
      return laggingJob(
        deployment,
        async () => undefined,
        (studio) => publish(studio, folder),
      );
    },
  },
  {
    command: "cos-gamenet items",
    async prepare(folder) {
      const deployment = await launchedHome();
      const gameId = await prepareGame(deployment, folder);
      const before = (site: string) => setUp(site, (studio) => publish(studio, folder));
      return laggingJob(deployment, before, (studio) => stockShop(studio, gameId, SHOP));
    },
  },
  {
    command: "cos-gamenet earnings",
    variant: "to start the withdrawals on layer 2",
    async prepare(folder) {
      const deployment = await launchedHome();
      const gameId = await prepareGame(deployment, folder);
      const before = (site: string) => sellItem(site, folder, gameId);
      return laggingJob(deployment, before, (studio) => earnings(studio, gameId, PAYEE));
    },
  },
  { command: "cos-gamenet earnings", variant: "to claim and forward them", prepare: payoutJob },
];
