import { mine } from "@nomicfoundation/hardhat-network-helpers";
import { BrowserProvider, ZeroAddress, ZeroHash } from "ethers";
import { ethers, network } from "hardhat";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { DAY_SECONDS } from "../../protocol/durations";
import { findMessage } from "../../sdk/bridge/findMessage";
import { GovernanceClient } from "../../sdk/exports/governance";
import { RuleBook } from "../../sdk/rules/ruleBook";
import { SessionClient } from "../../sdk/session/sessionClient";
import { addressesOf } from "../../tasks/openDeployment";
import { deployGames } from "../../test/support/contracts/gamesFixture";
import { MAX_LOG_BLOCKS, MeteredChain } from "../../test/support/endpoints/meteredChain";
import { AS_MULTISIG, SENDER } from "../../test/sweep/scenarios/home";
import { run as runTask, deployedWithDefaults } from "../../test/tasks/support";
import { clientCostOf, ratioOf } from "./costs";
import { useNewUser } from "./newUser";
import type { Fixture, Row, Run } from "./row";

/** The blocks between a task's first run and its second. */
const HOUR_BLOCKS = 3_600;
const TERMS = {
  setup: "0x",
  players: 2,
  token: ZeroAddress,
  stake: 1n,
  moveSeconds: 100,
  lifeSeconds: 10_000,
  invited: [],
};
const WINNING_MOVES = ["0x00", "0x03", "0x01", "0x04", "0x02"];

/** A task, its arguments, and whether its first run must read all logs. */
type Read = readonly [task: string, args: Readonly<Record<string, unknown>>, firstRun: Row["growth"]];

const READS: readonly Read[] = [
  ["status", {}, "flat"],
  ["validator:status", {}, "flat"],
  ["qcp:status", {}, "flat"],
  ["name:show", {}, "flat"],
  ["payouts", {}, "flat"],
  ["payouts", { all: true }, "linear"],
  ["govern:show", {}, "flat"],
  ["govern:show", { all: true }, "linear"],
  ["role:pending", {}, "flat"],
  ["roles", {}, "linear"],
  ["qsc:show", { token: "OLD" }, "linear"],
  ["verify:state", { cached: true }, "linear"],
];

/** Returns a client with a session that is settled and one that is not. */
async function playSessions(provider: BrowserProvider) {
  const { engine, registry, developer, players } = await deployGames();
  const rules = await ethers.deployContract("TicTacToe");
  await registry.connect(developer).registerGame(rules, 500n, 1_000_000, "ipfs://tic-tac-toe", 0);
  const gameId = await registry.gameCount();
  const client = new SessionClient(await engine.getAddress(), provider, new RuleBook(provider));
  const playerAt = async (seat: number) => provider.getSigner(await players[seat % 2]?.getAddress());
  const settled = await client.create(await playerAt(0), gameId, TERMS);
  await client.join(await playerAt(1), settled, TERMS);
  for (const [turn, move] of WINNING_MOVES.entries()) await client.play(await playerAt(turn), settled, move);
  return { client, settled, open: await client.create(await playerAt(0), gameId, TERMS) };
}

async function measureSdk(
  { measure }: Run,
  chain: MeteredChain,
  provider: BrowserProvider,
  { deploymentFile, gateway }: DeployedContracts,
  { client, settled, open }: Awaited<ReturnType<typeof playSessions>>,
): Promise<void> {
  const governance = new GovernanceClient(provider, addressesOf(deploymentFile));
  const reads: readonly (readonly [name: string, growth: Row["growth"], read: () => Promise<unknown>])[] = [
    ["SessionClient.view", "flat", () => client.view(settled)],
    ["SessionClient.payouts of a settled session", "flat", () => client.payouts(settled, 0)],
    ["SessionClient.payouts of an open session", "flat", () => client.payouts(open, 0)],
    ["findMessage", "flat", async () => findMessage(provider, await gateway.getAddress(), ZeroHash)],
    ["GovernanceClient.proposals", "linear", () => governance.proposals(provider, 0)],
  ];
  for (const [name, growth, read] of reads) {
    await measure({ name, covers: name.split(" ", 1), growth }, () => clientCostOf(chain, read));
  }
}

/** A deployment after which one block has followed in each second. */
export const oldChain: Fixture = {
  usual: 36,
  unit: "days",
  async run(run) {
    const { size, seed, measure } = run;
    useNewUser();
    const { file, ...deployment } = await deployedWithDefaults();
    const provider = new BrowserProvider({ request: (args) => network.provider.request(args) }, undefined, {
      cacheTimeout: -1,
    });
    const sessions = await playSessions(provider);
    await runTask(file, "qsc:certify", { issuer: SENDER, ...AS_MULTISIG });
    await runTask(file, "qsc:create", { name: "Old", symbol: "OLD", holders: `${SENDER}:1` });
    await mine(size * DAY_SECONDS);
    using chain = new MeteredChain(seed);
    for (const [task, args, growth] of READS) {
      useNewUser();
      const name = [task, ...Object.keys(args).flatMap((flag) => (args[flag] === true ? [`--${flag}`] : []))].join(" ");
      const cost = () => clientCostOf(chain, () => runTask(file, task, { ...args, noCompile: true }));
      await measure({ name, covers: [task], growth }, cost);
      await mine(HOUR_BLOCKS);
      await measure({ name: `${name}, an hour later`, growth: "flat" }, cost);
    }
    const name = "verify:state afresh, beside the fewest requests for logs";
    await measure({ name, growth: "linear", budget: { ratio: 1.05 } }, async () => {
      const before = chain.logRequests;
      const cost = await clientCostOf(chain, () => runTask(file, "verify:state", { noCompile: true }));
      const fewest = (await provider.getBlockNumber()) / MAX_LOG_BLOCKS;
      return { ...cost, ratio: ratioOf(chain.logRequests - before, fewest) };
    });
    await measureSdk(run, chain, provider, deployment, sessions);
  },
};
