import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { useFastKeccak } from "../runtime/fastKeccak";
import { projectPath } from "../runtime/installation";
import { LOCAL_APPLICATIONS } from "./applications";
import { currentArtifacts } from "./compileContracts";
import { playOnLayer2, standOf } from "./traffic/layer2";
import type { LocalNetwork } from "./network";
import { findAndProve } from "./traffic/explore";
import { playScriptedMatch } from "./traffic/scriptedPlayer";
import { holdAsNewcomer } from "./traffic/newcomer";
import { Observer, summarize } from "./traffic/observer";
import { say } from "./say";
import type { Front } from "./site/front";
import { startPlayground } from "./site/playground";
import { SupplyObserver } from "./traffic/supply";
import type { LocalTokens } from "./tokens";
import { bridgeToken, reclaim, type BridgeTransfer } from "./traffic/traffic";
import { onScreen, renderView } from "./traffic/view";
import { print, printScreen } from "../sdk/terminal";

const ROUND = { fromHome: 6, fromRemote: 4 } as const;
const TIMEOUT_MS = 90_000;
/**
 * The length of the opening phase, in which frequent demo traffic shows what the network does. The traffic then slows
 * down to leave the CPU to players.
 */
const OPENING_MS = 60_000;
/** The pause between two rounds of demo traffic, during the opening phase and after it. */
const TRAFFIC_MS = [3_000, 300_000] as const;
const VIEW_MS = process.stdout.isTTY ? ([500, 3_000] as const) : ([5_000, 5_000] as const);

export interface RunOptions {
  /** True to run one round of traffic and check it, instead of running until `signal` aborts. */
  readonly once: boolean;
  /** Name of the network's folder in `.data`. */
  readonly name: string;
  readonly front: Front;
  /** Called when the network is ready for players. */
  readonly onReady: () => void;
}

/**
 * Starts the `npm start` network behind its local proxy (`front`), sends demo traffic through it, and finally stops it.
 */
export async function runNetwork({ once, name, front, onReady }: RunOptions, signal: AbortSignal): Promise<void> {
  // Hashing accounts for a sixth of the deployment's CPU time.
  await useFastKeccak();
  const { network, webApp, tokens, stockShop, seed, stop } = await startPlayground({
    directory: projectPath(".data", name),
    artifacts: () => currentArtifacts(say),
    front,
    onProgress: say,
  });
  try {
    onReady();
    if (once) await runOnce(network, webApp, tokens, signal);
    else {
      const seeds = LOCAL_APPLICATIONS.map(({ name }) => seed(name));
      for (const work of [...seeds, stockShop()]) {
        work.catch((error: unknown) => signal.aborted || say(`example data failed: ${String(error)}`));
      }
      await runLive(network, webApp, tokens, signal);
    }
  } finally {
    await stop();
  }
}

/**
 * Runs one round of demo traffic, with bridge transfers to the remote chain, one transfer that fails, and transfers
 * back. It then checks the results and prints a summary.
 */
async function runOnce(network: LocalNetwork, webApp: Front, tokens: LocalTokens, signal: AbortSignal): Promise<void> {
  const { home, remote } = network;
  const transfers: BridgeTransfer[] = [];
  const observer = new Observer(network, transfers);
  const supplies = await SupplyObserver.start(network, [tokens.gold, tokens.frost]);
  // Play on layer 2 in parallel with the bridge transfers, because its challenge period takes the longest.
  const layer2 = playOnLayer2(network, webApp.url, say, signal);
  layer2.catch(() => undefined);
  await playScriptedMatch(webApp.url);
  say("web app: two players finished a game");
  const web = { firstByteMs: Math.round((await webApp.respondedAt) - performance.timeOrigin), games: 1 };
  const settled = (): boolean => transfers.every(({ status }) => status === "acknowledged" || status === "failed");

  for (let count = 0; count < ROUND.fromHome; count++) {
    transfers.push(await bridgeToken(tokens.gold, home, remote, network));
  }
  transfers.push(await bridgeToken(tokens.frost, home, remote, network));
  say(`sent: ${transfers.length} bridge transfers to the remote chain, the last one of a token that is paused there`);
  await observer.until(settled, "acknowledgments of all transfers to the remote chain", TIMEOUT_MS, signal);

  for (let count = 0; count < ROUND.fromRemote; count++) {
    transfers.push(await bridgeToken(tokens.gold, remote, home, network));
  }
  say(`sent: ${ROUND.fromRemote} bridge transfers back to the home chain`);
  await observer.until(settled, "acknowledgments of all transfers to the home chain", TIMEOUT_MS, signal);

  for (const failed of transfers.filter(({ status }) => status === "failed")) {
    await reclaim(tokens.frost, failed, network);
    say(`reclaimed: ${failed.symbol} from the failed transfer in message ${failed.seq}`);
  }

  const supply = await supplies.poll();
  const explored = await findAndProve(
    webApp.url,
    transfers.map(({ sendId }) => sendId),
    signal,
  );
  say(`explorer: found ${explored.messages} messages through the indexer API and verified the first one`);
  const held = await holdAsNewcomer(webApp.url, layer2);
  say("web app: a new user staked, delegated and bridged, then withdrew everything two simulated years later");
  const l2 = await layer2;
  const summary = { ...summarize(transfers, observer.deliveries), l2, web: { ...web, ...explored, ...held } };
  const problems = [
    ...(held.bridged === 2 && held.withdrawn === 1 ? [] : ["the new user's stake or COS was not returned"]),
    ...(l2.exits === 1 ? [] : ["the winner's withdrawal from layer 2 was not paid in full"]),
    ...(l2.certified > 0 ? [] : ["no layer 2 batch was certified"]),
    ...(summary.executed === ROUND.fromHome + ROUND.fromRemote ? [] : ["some bridge transfers were not executed"]),
    ...(summary.failed === 1 && summary.reclaimed === 1 ? [] : ["expected one failed and reclaimed transfer"]),
    ...(supply.unchanged ? [] : [`the supply changed: ${supply.lines.join("; ")}`]),
    ...(observer.deliveries.every(({ signatures, members }) => 3 * signatures >= 2 * members)
      ? []
      : ["a delivery was signed by fewer than two thirds of the validators"]),
  ];
  for (const problem of problems) say(`problem: ${problem}`);
  for (const line of supply.lines) say(`supply: ${line}`);
  print(JSON.stringify(summary));
  if (problems.length > 0) process.exitCode = 1;
}

/** Runs traffic and a live view until Ctrl-C. */
async function runLive(network: LocalNetwork, webApp: Front, tokens: LocalTokens, signal: AbortSignal): Promise<void> {
  const { home, remote } = network;
  const transfers: BridgeTransfer[] = [];
  const observer = new Observer(network, transfers);
  const supplies = await SupplyObserver.start(network, [tokens.gold, tokens.frost]);
  let activity = "starting a game";
  const restsFrom = performance.now() + OPENING_MS;
  /** Repeats an action and ignores failures. They happen on a busy machine, and must not stop the network. */
  const repeat = async (
    action: (count: number) => Promise<void>,
    [opening, resting]: readonly [number, number],
  ): Promise<void> => {
    for (let count = 1; !signal.aborted; count++) {
      await action(count).catch((error: unknown) => {
        activity = `a round of demo traffic failed, continuing with the next one: ${String(error)}`;
      });
      await delay(performance.now() < restsFrom ? opening : resting, undefined, { signal }).catch(() => undefined);
    }
  };
  const traffic = async (count: number): Promise<void> => {
    transfers.push(await bridgeToken(count % 10 === 0 ? tokens.frost : tokens.gold, home, remote, network));
    const arrived = transfers.some(({ from, status }) => from === home && status === "acknowledged");
    if (arrived && count % 2 === 0) transfers.push(await bridgeToken(tokens.gold, remote, home, network));
    for (const failed of transfers.filter(({ status }) => status === "failed")) {
      await reclaim(tokens.frost, failed, network);
    }
  };
  const game = async (): Promise<void> => {
    await playOnLayer2(
      network,
      webApp.url,
      (line) => {
        activity = line.replace("layer 2: ", "");
      },
      signal,
    );
  };
  const show = async (): Promise<void> => {
    await observer.poll();
    const { lines } = await supplies.poll();
    const stand = [await standOf(network), activity];
    const view = await renderView(network, webApp.url, transfers, observer.deliveries, lines, stand);
    if (process.stdout.isTTY) printScreen(onScreen(view, process.stdout.columns));
    else print(`${view}\n`);
  };
  void Promise.all([repeat(traffic, TRAFFIC_MS), repeat(game, TRAFFIC_MS), repeat(show, VIEW_MS)]);
  // Does not wait for the current round: Ctrl-C also ends the chains, so it might never finish.
  if (!signal.aborted) await once(signal, "abort");
  say("stopping the relayers and the chains");
}
