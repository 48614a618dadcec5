import { setMaxListeners } from "node:events";
import { mkdirSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Wallet } from "ethers";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import { ACCOUNTS, startLocalNetwork, type LocalChain, type LocalNetwork } from "../../devnet/network";
import { createLinkedToken } from "../../devnet/tokens";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { Actor } from "./actors/actor";
import { auditAll } from "./audit/all";
import { Burners } from "./actors/burners";
import { Disturber } from "./actors/disturber";
import { Duelists } from "./actors/duelists";
import { Flooder } from "./actors/flooder";
import { Endpoints } from "./endpoints";
import { Forger } from "./actors/forger";
import { Gamers } from "./actors/gamers";
import { Journal } from "./journal";
import { LaneFiller } from "./actors/laneFiller";
import { Messenger, deployReceivers, type Tokens } from "./actors/messenger";
import { readOptions, type ChaosOptions } from "./options";
import { scheduleOf } from "./schedule";
import { settle } from "./settle";
import { Stranger } from "./actors/stranger";
import { Supervisor } from "./supervisor";

/**
 * Entry point of `npm run chaos`: two chains, four relayers, a sequencer and traffic, disturbed by killed processes,
 * lying endpoints and reorgs. Afterwards all work is settled, and both chains are audited. `--minutes` sets the
 * duration, `--seed` repeats a run.
 */
const DIRECTORY = resolve(__dirname, "../../.data/chaos");
const OPERATORS = 4;
const CHALLENGERS = 2;
/** Challenge window. A long run gets up to twice as much: its backlog stalls a slow machine's chains for minutes. */
const CHALLENGE_SECONDS = 300;
const POLL_MS = 400;
/** Block time during deployment. */
const SETTING_UP_SECONDS = 0.2;
const PROGRESS_MS = 5_000;
const MINUTE_MS = 60_000;
const RESTART_MS = 120_000;
/** Indices of otherwise unused accounts of the node's mnemonic. */
const PAYER = 7;
const RECLAIMER = 8;
const FORGER = 9;
const FILLER = 14;
const STRANGER = 15;
const FLOODER = 16;
const FORCER = 17;
/** Exit code after Ctrl-C. */
const INTERRUPTED = 130;

async function main(): Promise<void> {
  // The endpoints of all processes run here.
  await useFastKeccak();
  const options = readOptions(process.argv.slice(2));
  const { minutes, seed } = options;
  say(`seed ${seed}, ${minutes} minutes: npm run chaos -- --minutes ${minutes} --seed ${seed} repeats this run`);
  const stopped = new AbortController();
  for (const name of ["SIGINT", "SIGTERM"] as const) process.once(name, () => stopped.abort());
  const passed = await run(options, stopped.signal).catch((error: unknown) => {
    if (stopped.signal.aborted) return undefined;
    throw error;
  });
  say(`seed ${seed}`);
  if (passed === true) return;
  process.exitCode = passed === undefined ? INTERRUPTED : 1;
}

async function run(options: ChaosOptions, signal: AbortSignal): Promise<boolean> {
  const { seed, minutes } = options;
  const quit = (): never => process.exit(INTERRUPTED);
  signal.addEventListener("abort", quit);
  const endpoints = new Endpoints();
  const network = await startLocalNetwork({
    directory: DIRECTORY,
    operators: OPERATORS,
    challengers: CHALLENGERS,
    challengeSeconds: Math.min(Math.max(CHALLENGE_SECONDS, Math.round(60 * minutes)), 2 * CHALLENGE_SECONDS),
    blockTime: SETTING_UP_SECONDS,
    pollMs: POLL_MS,
    layer2: true,
    endpointsOf: (name, chain) => endpoints.make(name, chain),
    preload: resolve(__dirname, "preload.ts"),
    onProgress: say,
  }).catch(async (error: unknown) => {
    await endpoints.stop();
    throw error;
  });
  const ending = new AbortController();
  try {
    signal.removeEventListener("abort", quit);
    const { sequencer, relayers, home, away } = network;
    if (sequencer === undefined) throw new Error("the local network has no layer 2");
    const tokens = await createTokens(network);
    const created = await Promise.all([tokens.gold, tokens.frost].map(({ home: qsc }) => qsc.totalSupply()));
    const receivers = await deployReceivers(network);
    mkdirSync(DIRECTORY, { recursive: true });
    const journal = new Journal(join(DIRECTORY, "acknowledged.jsonl"));
    const gamers = await Gamers.start(network, journal, actorOf(home, PAYER), seed, signal);
    const burners = await Burners.start(network, "one", seed, signal);
    const duelists = await Duelists.start(network, gamers.game, actorOf(home, FORCER));
    const flooder = new Flooder(
      actorOf(home, FLOODER),
      home.deployment.record.contracts.Rollup?.address ?? "",
      burners.session,
    );
    const actors = {
      home: actorOf(home, ACCOUNTS.alice),
      away: actorOf(away, ACCOUNTS.bob),
      reclaimer: actorOf(home, RECLAIMER),
    };
    const messenger = new Messenger(network, tokens, receivers, actors, seed);
    const forger = new Forger(network, actorOf(home, FORGER), burners.session);
    const supervisor = new Supervisor([...relayers, sequencer]);
    const fillers = { home: actorOf(home, FILLER), away: actorOf(away, FILLER) };
    const stranger = new Stranger(actorOf(home, STRANGER), relayers);
    const filler = await LaneFiller.prepare(network, fillers, endpoints, stranger);
    const disturber = new Disturber(network, endpoints, supervisor, forger, filler, flooder);
    await disturber.calm();
    const schedule = scheduleOf(seed, minutes * MINUTE_MS, {
      relayers: relayers.map(({ name }) => name),
      sequencer: sequencer.name,
    });
    say(`${schedule.length} disturbances in ${minutes} minutes`);

    const traffic = AbortSignal.any([signal, ending.signal]);
    const calm = new AbortController();
    const disturbing = AbortSignal.any([traffic, calm.signal]);
    const watching = supervisor.watch(traffic);
    const admitting = forger.admit(disturbing);
    const quiet = new AbortController();
    const busy = AbortSignal.any([traffic, quiet.signal]);
    // Every player waits on it.
    setMaxListeners(0, busy);
    const talking = Promise.all([
      messenger.run(busy),
      gamers.run(busy),
      burners.run(busy),
      duelists.run(busy, traffic),
    ]);
    const telling = tell({ network, messenger, journal, disturber, forger }, traffic);
    await disturber.run(schedule, minutes * MINUTE_MS, signal);
    say("disturbances ended; waiting until everything is settled");
    calm.abort();
    await disturber.calm();
    quiet.abort();
    await talking;
    await supervisor.allRun(RESTART_MS);
    await admitting;
    const settled = await settle({ network, messenger, gamers, say }, signal);
    ending.abort();
    await Promise.all([watching, telling]);

    const audit = await auditAll({
      network,
      tokens: [
        { token: tokens.gold, created: created[0] as bigint },
        { token: tokens.frost, created: created[1] as bigint },
      ],
      receivers,
      acknowledged: journal.acknowledged.map(({ hash }) => hash),
      forger: forger.address,
      tables: duelists.tables,
      deaths: supervisor.deaths,
      suffered: disturber.suffered,
      processes: supervisor.processes,
    });
    const problems = [...settled, ...audit.problems];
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
      mostWaiting: filler.most,
      deaths: supervisor.deaths.length,
      calls: endpoints.calls,
      ...audit.summary,
      refusals: { layer1: messenger.refused, ...Object.fromEntries(gamers.refusals) },
      burners: Object.fromEntries(burners.moves),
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

async function createTokens(network: LocalNetwork): Promise<Tokens> {
  const gold = await createLinkedToken(network, "GOLD", "Game Gold");
  const frost = await createLinkedToken(network, "FROST", "Frozen Gold");
  await (await frost.away.pause()).wait();
  return { gold, frost };
}

function actorOf(chain: LocalChain, index: number): Actor {
  return new Actor(chain.account(index).signer as Wallet, chain.provider, chain.node.chainId);
}

/** Prints a line of progress every few seconds. */
async function tell(
  {
    network: { home, away, sequencer },
    messenger,
    journal,
    disturber,
    forger,
  }: {
    readonly network: LocalNetwork;
    readonly messenger: Messenger;
    readonly journal: Journal;
    readonly disturber: Disturber;
    readonly forger: Forger;
  },
  signal: AbortSignal,
): Promise<void> {
  const api = new SequencerApi(sequencer?.url ?? "", fetch);
  const laneOf = async (from: LocalChain, to: LocalChain): Promise<string> => {
    const [out, into] = await Promise.all([
      from.deployment.gateway.laneState(to.node.chainId),
      to.deployment.gateway.laneState(from.node.chainId),
    ]);
    return `${out.outSeq}/${into.inSeq}/${out.ackSeq}`;
  };
  while (!signal.aborted) {
    await delay(PROGRESS_MS, undefined, { signal }).catch(() => undefined);
    const lanes = await Promise.all([laneOf(home, away), laneOf(away, home)]).catch(() => ["?", "?"]);
    const layer2 = await api.info().then(
      ({ sealed, posted, certified, final }) => `${sealed}/${posted}/${certified}/${final}`,
      () => "down",
    );
    const words = journal.acknowledged.length;
    say(
      `sent/executed/acknowledged ${lanes.join(" ")}, reclaimed ${messenger.reclaimed}; layer 2: ${words} acknowledged, ` +
        `batches sealed/posted/certified/final ${layer2}, forged ${forger.posted}; ${disturber.news().join(", ")}`,
    );
  }
}

const began = performance.now();

function say(line: string): void {
  process.stdout.write(`[${((performance.now() - began) / 1000).toFixed(0).padStart(4)} s] ${line}\n`);
}

main().catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
  process.exitCode = 1;
});
