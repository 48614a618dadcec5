import { join, relative, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Wallet } from "ethers";
import { MINUTE_MS } from "../../protocol/durations";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import { ACCOUNTS, type LocalChain } from "../../devnet/network";
import { INTERRUPTED, runAndExit } from "../../devnet/runAndExit";
import { until } from "../../devnet/site/passTime";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { urlOf } from "../../services/site/serverUrl";
import { Actor } from "./actors/actor";
import { auditAll } from "./audit/all";
import { Burners } from "./actors/burners";
import { Crowd } from "./actors/crowd";
import { Disturber } from "./actors/disturber";
import { Duelists } from "./actors/duelists";
import { Flooder } from "./actors/flooder";
import { Endpoints } from "./endpoints";
import { Forger } from "./actors/forger";
import { Gamers } from "./gamers";
import { Journal } from "./journal";
import { LaneFiller } from "./actors/laneFiller";
import { Messenger, deployReceivers } from "./actors/messenger";
import { SEQUENCER, startChaosNetwork, type ChaosNetwork } from "./network";
import { readOptions, type ChaosOptions } from "./options";
import { scheduleOf } from "./schedule";
import { settle } from "./settle";
import { Promises } from "./site/promises";
import { SERVED, Visitors } from "./site/visitors";
import { Stranger } from "./actors/stranger";
import { Supervisor } from "./supervisor";

/**
 * Entry point of `npm run chaos`. It starts two chains, four relayers and a site, and generates traffic while it kills
 * processes, injects false RPC responses and causes reorgs. It then waits for all pending work to settle and audits
 * both chains. `--minutes` sets the duration, `--seed` reproduces an earlier run, and `--standby` adds failovers.
 */
const DIRECTORY = resolve(__dirname, "../../.data/chaos");
const OPERATORS = 4;
const CHALLENGE_SECONDS = 300;
const POLL_MS = 1_000;
/** Block time during deployment. */
const SETTING_UP_SECONDS = 0.5;
const PROGRESS_MS = 5_000;
const RESTART_MS = 120_000;
/** Indices of otherwise unused accounts of the node's mnemonic. */
const FORGER = 9;
const FILLER = 14;
const STRANGER = 15;
const FLOODER = 16;
const FORCER = 17;
const PAYER = 18;
const RECLAIMER = 19;

async function main(signal: AbortSignal): Promise<void> {
  // Use the fast hash implementation, because the RPC proxies of all processes run in this process.
  await useFastKeccak();
  const options = readOptions(process.argv.slice(2));
  const { minutes, seed, standby } = options;
  const flags = `--minutes ${minutes} --seed ${seed}${standby ? " --standby" : ""}`;
  say(`seed ${seed}, ${minutes} minutes: npm run chaos -- ${flags} repeats this run`);
  const passed = await run(options, signal).catch((error: unknown) => {
    if (signal.aborted) return undefined;
    throw error;
  });
  say(`seed ${seed}`);
  if (passed === true) return;
  process.exitCode = passed === undefined ? INTERRUPTED : 1;
}

async function run(options: ChaosOptions, signal: AbortSignal): Promise<boolean> {
  const { seed, minutes, standby } = options;
  const quit = (): never => process.exit(INTERRUPTED);
  signal.addEventListener("abort", quit);
  const endpoints = new Endpoints();
  const network = await startChaosNetwork(
    {
      directory: DIRECTORY,
      operators: OPERATORS,
      challengeSeconds: CHALLENGE_SECONDS,
      blockTime: SETTING_UP_SECONDS,
      useAnvil: true,
      pollMs: POLL_MS,
      endpointsOf: (name, chain) => endpoints.make(name, chain),
      preload: resolve(__dirname, "preload.ts"),
      onProgress: say,
      standby,
    },
    signal,
  );
  const ending = new AbortController();
  try {
    signal.removeEventListener("abort", quit);
    const { sequencers, pair, relayers, services, tokens, home, remote } = network;
    await until("the site", async () => (await fetch(`${urlOf(network.site.sponsor.relayer.api)}/ready`)).ok);
    say(`site: ${network.origin}`);
    const created = await Promise.all([tokens.gold, tokens.frost].map(({ home: qsc }) => qsc.totalSupply()));
    const receivers = await deployReceivers(network);
    const journal = new Journal(join(DIRECTORY, "acknowledged.jsonl"));
    const [gamers, burners] = await Promise.all([
      Gamers.start(network, journal, actorOf(home, PAYER), seed, signal),
      Burners.start(network, "one", seed, signal),
    ]);
    const crowd = await Crowd.start(network, journal, burners.gameId, seed);
    const duelists = await Duelists.start(network, gamers.game, actorOf(home, FORCER));
    const flooder = new Flooder(
      actorOf(home, FLOODER),
      home.deployment.deploymentFile.contracts.Rollup?.address ?? "",
      burners.session,
    );
    const actors = {
      home: actorOf(home, ACCOUNTS.alice),
      remote: actorOf(remote, ACCOUNTS.bob),
      reclaimer: actorOf(home, RECLAIMER),
    };
    const messenger = new Messenger(network, tokens, receivers, actors, seed);
    const forger = new Forger(network, actorOf(home, FORGER), burners.session);
    const supervisor = new Supervisor([...relayers, ...sequencers, ...services]);
    const fillers = { home: actorOf(home, FILLER), remote: actorOf(remote, FILLER) };
    const stranger = new Stranger(actorOf(home, STRANGER), relayers);
    const filler = await LaneFiller.prepare(network, fillers, endpoints, stranger);
    const promises = new Promises();
    const users = { developer: actorOf(home, ACCOUNTS.issuer), saver: actorOf(home, ACCOUNTS.bob) };
    const visitors = await Visitors.start({ network, promises, signal: ending.signal }, users, burners.gameId);
    const disturber = new Disturber(network, endpoints, supervisor, forger, filler, flooder);
    await disturber.calm();
    const schedule = scheduleOf(seed, minutes * MINUTE_MS, {
      relayers: relayers.map(({ name }) => name),
      sequencer: SEQUENCER,
      hasStandby: standby,
      services: services.map(({ name }) => name),
    });
    say(`${schedule.length} disturbances in ${minutes} minutes`);

    const traffic = AbortSignal.any([signal, ending.signal]);
    const calm = new AbortController();
    const disturbing = AbortSignal.any([traffic, calm.signal]);
    const watching = supervisor.watch(traffic);
    const admitting = forger.admit(disturbing);
    const quiet = new AbortController();
    const busy = AbortSignal.any([traffic, quiet.signal]);
    const talking = Promise.all([
      messenger.run(busy),
      gamers.run(busy),
      burners.run(busy),
      crowd.run(disturbing),
      visitors.run(busy),
      duelists.run(busy, traffic),
    ]);
    const telling = tell({ network, messenger, journal, disturber, forger }, traffic);
    // Stop withdrawing halfway through. Later withdrawals would only make the run wait for their challenge window.
    setTimeout(
      () => {
        gamers.withdraws = false;
      },
      (minutes * MINUTE_MS) / 2,
    ).unref();
    await disturber.run(schedule, minutes * MINUTE_MS, signal);
    say("disturbances ended; waiting until everything is settled");
    calm.abort();
    await disturber.calm();
    quiet.abort();
    await talking;
    await supervisor.allRun(RESTART_MS);
    await admitting;
    for (const exit of gamers.offered) promises.add("exit", `${exit.index}, payments`, 1, () => gamers.timesPaid(exit));
    if (pair !== undefined) promises.add("standby", "is ready", true, async () => (await pair.roles()) !== undefined);
    const settled = await settle({ network, messenger, gamers, promises, say }, signal);
    ending.abort();
    await Promise.all([watching, telling]);

    const audit = await auditAll({
      network,
      tokens: [
        { token: tokens.gold, created: created[0] as bigint },
        { token: tokens.frost, created: created[1] as bigint },
      ],
      receivers,
      acknowledged: journal.acknowledged,
      forger: forger.address,
      tables: duelists.tables,
      deaths: supervisor.deaths,
      suffered: disturber.suffered,
      processes: supervisor.processes,
    });
    const problems = [...settled, ...promises.missing(SERVED), ...audit.problems];
    for (const [what, count] of audit.errors) say(`error lines: ${count} × ${what}`);
    for (const problem of problems) say(`PROBLEM: ${problem}`);
    if (problems.length > 0) {
      say(`logs, databases and acknowledged transactions: ${relative(process.cwd(), DIRECTORY)}`);
      say(
        "the next run empties that folder: copy it first, then look for each problem's ids in the logs of those times",
      );
    }
    const summary = {
      passed: problems.length === 0,
      seed,
      minutes,
      disturbances: Object.fromEntries(disturber.done),
      passedOver: disturber.passedOver,
      drainedSeconds: forger.drainedSeconds,
      maxWaiting: filler.peak,
      deaths: supervisor.deaths.length,
      calls: endpoints.calls,
      ...audit.summary,
      rejections: { layer1: messenger.rejected, ...Object.fromEntries(gamers.rejections) },
      promises: Object.fromEntries(promises.made),
      unserved: Object.fromEntries(visitors.rejections),
      burners: Object.fromEntries(burners.moves),
      crowd: crowd.acknowledged,
      duelists: duelists.summary,
      flooded: flooder.queued,
      problems: problems.length,
    };
    process.stdout.write(`${JSON.stringify(summary)}\n`);
    return problems.length === 0;
  } finally {
    ending.abort();
    await network.stop();
    await endpoints.stop();
  }
}

function actorOf(chain: LocalChain, index: number): Actor {
  return new Actor(chain.account(index).signer as Wallet, chain.provider, chain.node.chainId);
}

/** Prints a line of progress every few seconds. */
async function tell(
  {
    network: { home, remote, sequencerUrl },
    messenger,
    journal,
    disturber,
    forger,
  }: {
    readonly network: ChaosNetwork;
    readonly messenger: Messenger;
    readonly journal: Journal;
    readonly disturber: Disturber;
    readonly forger: Forger;
  },
  signal: AbortSignal,
): Promise<void> {
  const api = new SequencerApi(sequencerUrl, fetch);
  const laneOf = async (from: LocalChain, to: LocalChain): Promise<string> => {
    const [out, into] = await Promise.all([
      from.deployment.gateway.laneState(to.node.chainId),
      to.deployment.gateway.laneState(from.node.chainId),
    ]);
    return `${out.outSeq}/${into.inSeq}/${out.ackSeq}`;
  };
  while (!signal.aborted) {
    await delay(PROGRESS_MS, undefined, { signal }).catch(() => undefined);
    const lanes = await Promise.all([laneOf(home, remote), laneOf(remote, home)]).catch(() => ["?", "?"]);
    const layer2 = await api.info().then(
      ({ sealed, posted, certified, final }) => `${sealed}/${posted}/${certified}/${final}`,
      () => "down",
    );
    const words = journal.acknowledged.length;
    say(
      `sent/executed/acknowledged ${lanes.join(" ")}, reclaimed ${messenger.reclaimed}; layer 2: ${words} acknowledged, ` +
        `batches sealed/posted/certified/final ${layer2}, forged ${forger.posted}; ${disturber.activity().join(", ")}`,
    );
  }
}

const began = performance.now();

function say(line: string): void {
  process.stdout.write(`[${((performance.now() - began) / 1000).toFixed(0).padStart(4)} s] ${line}\n`);
}

runAndExit(main);
