import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import type { DefinedItem } from "../../../tasks/asset/define";
import type { RegisteredGame } from "../../../tasks/game/register";
import type { JobHooks, Scenario } from "../harness/scenario";
import { DAY, OTHER, SENDER, onHome, type HomeStage } from "./home";

const AS_OTHER = { from: OTHER };
const ORDER = { amount: "3", price: "0.25" };

/** Each order has a random salt, on which its signature depends. */
const WITHOUT_SALT: JobHooks = {
  normalizeFile: (name, text) => (name === "order.json" ? text.replaceAll(/"(salt|signature)": ?"\w+"/g, "") : text),
};

/** Registers a game of the sender's, and returns the arguments that define an item in it. */
async function definition({ run, deployment }: HomeStage): Promise<{ readonly game: string }> {
  const rules = deployment.deploymentFile.contracts.TicTacToe?.address;
  const { gameId } = await run<RegisteredGame>("game:register", { rules, callGas: "200000" });
  const args = { game: `${gameId}`, kind: "item", cap: "100" };
  return args;
}

/** Returns the ID of a new item, of which the other account has five. */
async function mintedItem(stage: HomeStage): Promise<string> {
  const { itemId } = await stage.run<DefinedItem>("asset:define", await definition(stage));
  await stage.run("asset:mint", { item: `${itemId}`, amount: "5", to: OTHER });
  return `${itemId}`;
}

async function listing(stage: HomeStage, terms: object): Promise<{ readonly out: string }> {
  const expiry = `${(await time.latest()) + DAY}`;
  const args = { ...ORDER, expiry, id: await mintedItem(stage), out: join(stage.folder, "order.json"), ...terms };
  return args;
}

/** Lists an order, and returns the argument that names its file. */
async function listed(stage: HomeStage, terms: object): Promise<object> {
  const args = await listing(stage, terms);
  await stage.run("market:list", args);
  return { order: args.out };
}

const list = (variant: string, terms: object): Scenario =>
  onHome("market:list", { variant, args: (stage) => listing(stage, terms), hooks: WITHOUT_SALT });

export const GAME_TASKS: readonly Scenario[] = [
  onHome("game:register", {
    variant: "with a new rules contract",
    args: () => ({ contract: "TicTacToe", callGas: "200000", noCompile: true }),
  }),
  onHome("game:claim-quest", {
    async args(stage) {
      const item = await mintedItem(stage);
      const { registry, quests } = stage.deployment.games!;
      const gameId = await registry.gameCount();
      const until = (await time.latest()) + DAY;
      await registry.setOperator(gameId, quests, true);
      await quests.defineQuest({ gameId, until, played: 0, won: 0, claims: 9, achievements: 1, item, amount: 2 });
      await quests.grantAchievements(gameId, SENDER, 1);
      return { quest: "1" };
    },
  }),
  onHome("asset:define", { args: definition }),
  onHome("asset:mint", { args: async (stage) => ({ item: await mintedItem(stage), amount: "2" }) }),
  list("to sell", AS_OTHER),
  list("to bid BNB", { bid: true }),
  list("to bid COS", { bid: true, token: "COS" }),
  onHome("market:buy", {
    variant: "with an approval of COS",
    args: async (stage) => ({ ...(await listed(stage, { token: "COS", ...AS_OTHER })), amount: "1" }),
  }),
  onHome("market:buy", {
    variant: "with an approval of items",
    args: async (stage) => ({ ...(await listed(stage, { bid: true })), amount: "1", ...AS_OTHER }),
  }),
  onHome("market:cancel", { variant: "for one order", args: (stage) => listed(stage, { bid: true }) }),
  onHome("market:cancel", { variant: "for all orders", args: () => ({ all: true }) }),
];
