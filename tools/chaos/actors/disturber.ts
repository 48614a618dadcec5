import { on } from "node:events";
import { existsSync, mkdirSync, rmSync, statSync, watch, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { toQuantity, parseUnits } from "ethers";
import { BLOCK_BYTES } from "../../../protocol/files/cid";
import { Random } from "../../../test/support/random";
import { commandValidators, rosterOf } from "../../../devnet/bsc/roster";
import type { LocalChain } from "../../../devnet/network";
import { betweenBlocks } from "../../../devnet/nodes/nodes";
import type { RelayerProcess } from "../../../devnet/relayerProcess";
import type { Fault } from "../../../test/support/endpoints/faultyEndpoint";
import { FAULT } from "../../../test/support/layer2/threadFaults";
import { stepClock } from "../clocks";
import type { Endpoints } from "../endpoints";
import type { Flooder } from "./flooder";
import type { Forger } from "./forger";
import { Invention } from "../invention";
import { laneBetween } from "../laneHistory";
import type { LaneFiller } from "./laneFiller";
import { SEQUENCER, type ChaosNetwork } from "../network";
import { nameOf, type ChainName, type Disturbance, type Planned, type PlannedFault } from "../schedule";
import type { Supervisor } from "../supervisor";

/** Seconds between blocks of both chains. */
const BLOCK_SECONDS = 1;

const READY_MS = 2_000;
const UPLOAD_MS = 45_000;
const POLL_MS = 200;
/**
 * Number of the home chain's validators to take offline. It is half of them, which stops blocks from becoming final.
 */
const OFFLINE_VALIDATORS = 2;
/**
 * Number of blocks with validator votes to mine after a reorg, with a margin for late votes. Without them, consecutive
 * reorgs could leave a BSC epoch's header unproven until the next validator set starts voting, and no relayer could
 * follow the chain after that.
 */
const VOTED_BLOCKS = 7;
/** Maximum attempts to bring the validators back online. Together they outlast the longest simulated halt of a node. */
const ATTEMPTS = 100;

interface ReplacedBlock {
  readonly miner: string;
  readonly transactions: readonly { readonly from: string; readonly hash: string }[];
}

/**
 * Returns true if a process reports that it is ready. A service without a `/ready` route counts as ready as soon as it
 * responds.
 */
async function isReady({ url }: RelayerProcess): Promise<boolean> {
  const { ok, status } = await fetch(`${url}/ready`, { signal: AbortSignal.timeout(READY_MS) });
  return ok || status === 404;
}

/** Resolves when the file server has stored one block of a large file, and throws on timeout. */
async function blockStored({ directory }: RelayerProcess): Promise<void> {
  const blocks = join(directory, "blocks");
  mkdirSync(blocks, { recursive: true });
  const watcher = watch(blocks);
  try {
    for await (const [, name] of on(watcher, "change", { signal: AbortSignal.timeout(UPLOAD_MS) })) {
      if (statSync(join(blocks, name)).size === BLOCK_BYTES) return;
    }
  } finally {
    watcher.close();
  }
}

/** Injects faults (disturbances) into the running network according to a schedule. */
export class Disturber {
  /** Number of disturbances by kind. */
  readonly done = new Map<Disturbance["kind"], number>();
  /** The kinds of disturbance that each process has experienced, including those of its RPC endpoints. */
  readonly suffered = new Map<string, Set<Disturbance["kind"]>>();
  /** Number of disturbances skipped as impossible, such as killing a stopped process. */
  passedOver = 0;
  private latest: string[] = [];
  private readonly running = new Set<Promise<void>>();

  constructor(
    private readonly network: ChaosNetwork,
    private readonly endpoints: Endpoints,
    private readonly supervisor: Supervisor,
    private readonly forger: Forger,
    private readonly filler: LaneFiller,
    private readonly flooder: Flooder,
  ) {}

  /** Returns the disturbances since the last call. */
  activity(): readonly string[] {
    return this.latest.splice(0);
  }

  async run(schedule: readonly Planned[], lengthMs: number, signal: AbortSignal): Promise<void> {
    const began = performance.now();
    const until = async (atMs: number): Promise<void> => {
      await delay(Math.max(0, began + atMs - performance.now()), undefined, { signal });
    };
    for (const { atMs, disturbance } of schedule) {
      await until(atMs);
      const doing = this.perform(disturbance, signal).catch(() => {
        this.passedOver += 1;
      });
      this.running.add(doing);
      void doing.finally(() => this.running.delete(doing));
    }
    await until(lengthMs);
  }

  /** Ends all disturbances, and waits until they are over. */
  async calm(): Promise<void> {
    await Promise.all(this.running);
    for (const chain of [this.network.home, this.network.remote]) {
      process.kill(chain.node.pid, "SIGCONT");
      await this.mine(chain, true);
    }
  }

  /** Directs a disturbance of the sequencer at the leader, if there are two. An outage applies to both. */
  private async aim(planned: Disturbance): Promise<Disturbance> {
    const { pair } = this.network;
    if (pair === undefined || !("victim" in planned) || planned.victim !== SEQUENCER) return planned;
    return planned.kind === "outage" ? planned : { ...planned, victim: (await pair.leaseHolder()).name };
  }

  /** Returns the names of the processes that a disturbance affects. A disturbed chain affects all of them. */
  private victimsOf(disturbance: Disturbance): readonly string[] {
    if (disturbance.kind === "outage") return this.network.sequencers.map(({ name }) => name);
    return "victim" in disturbance ? [disturbance.victim] : this.supervisor.processes.map(({ name }) => name);
  }

  private record(disturbance: Disturbance, victims: readonly string[]): void {
    this.done.set(disturbance.kind, (this.done.get(disturbance.kind) ?? 0) + 1);
    this.latest.push(nameOf(disturbance));
    for (const name of victims) this.suffered.getOrInsert(name, new Set()).add(disturbance.kind);
  }

  private async perform(planned: Disturbance, signal: AbortSignal): Promise<void> {
    const disturbance = await this.aim(planned);
    // Aborting ends the wait early; the disturbance is still undone.
    const wait = (ms: number): Promise<void> => delay(ms, undefined, { signal }).catch(() => undefined);
    const count = (): void => this.record(disturbance, this.victimsOf(disturbance));
    switch (disturbance.kind) {
      case "kill":
      case "halt":
        return this.bringDown(disturbance, wait, count, signal);
      case "outage":
      case "cutUpload":
        return this.keepDown(disturbance, wait, count, signal);
      case "failover": {
        const onBegin = (leader: string): void => this.record(disturbance, [leader]);
        return this.network.pair?.failOver(disturbance.by, { supervisor: this.supervisor, wait, onBegin, signal });
      }
      case "flood":
        count();
        return this.alone("queue", () => this.flooder.flood(signal));
      case "threadCrash":
        return this.crashThread(disturbance.victim, wait, count, signal);
      case "clockStep":
        return this.alone(`clock of ${disturbance.victim}`, async () => {
          const victim = this.supervisor.processes.find(({ name }) => name === disturbance.victim);
          if (victim === undefined) {
            throw new Error(
              `cannot shift the clock of ${disturbance.victim}, because no supervised process has that name`,
            );
          }
          count();
          stepClock(victim.directory, disturbance.byMs);
          await wait(disturbance.forMs);
          stepClock(victim.directory, 0);
        });
      case "reorg":
        await this.alone("blocks of home", () => this.reorg(disturbance.depth, new Random(disturbance.dice), signal));
        return count();
      case "noBlocks":
        // This must not overlap a reorg, because it would restart interval mining while validators are offline.
        return this.alone(`blocks of ${disturbance.chain}`, async () => {
          const chain = this.chain(disturbance.chain);
          count();
          await this.mine(chain, false);
          await wait(disturbance.forMs);
          await this.mine(chain, true);
        });
      case "nodeHalts": {
        const { pid } = this.chain(disturbance.chain).node;
        count();
        process.kill(pid, "SIGSTOP");
        await wait(disturbance.forMs);
        process.kill(pid, "SIGCONT");
        return;
      }
      case "feeSpike": {
        const method = disturbance.chain === "home" ? "anvil" : "hardhat";
        const fee = toQuantity(parseUnits(`${disturbance.gwei}`, "gwei"));
        await this.chain(disturbance.chain).node.rpc(`${method}_setNextBlockBaseFeePerGas`, [fee]);
        return count();
      }
      case "highMinTip": {
        const tip = parseUnits(`${disturbance.gwei}`, "gwei");
        count();
        const end = this.endpoints.disturbAll(disturbance.chain, { kind: "minTip", tip });
        await wait(disturbance.forMs);
        return end();
      }
      case "invalidBatch":
        await this.forger.post(signal);
        return count();
      case "fullLanes":
        await this.alone("lanes", () => this.filler.fill(signal));
        return count();
      default:
        return this.misbehave(disturbance, wait, count);
    }
  }

  private async bringDown(
    disturbance: Extract<Disturbance, { readonly kind: "kill" | "halt" }>,
    wait: (ms: number) => Promise<void>,
    count: () => void,
    signal: AbortSignal,
  ): Promise<void> {
    const alone = await this.supervisor.alone(disturbance.victim, async (process) => {
      if (!process.isRunning()) throw new Error(`cannot disturb ${process.name}, because it is not running`);
      const early = disturbance.kind === "halt" || disturbance.early;
      if (!early && !(await isReady(process))) throw new Error(`${process.name} is not ready yet`);
      count();
      if (disturbance.kind === "halt") {
        process.signal("SIGSTOP");
        await wait(disturbance.forMs);
        process.signal("SIGCONT");
        return;
      }
      await process.kill();
      await wait(disturbance.downMs);
      if (!signal.aborted) await this.supervisor.start(process);
    });
    if (!alone) throw new Error(`${disturbance.victim} is being killed or started`);
  }

  /**
   * Kills the victims and restarts them after a delay. These disturbances are too rare to skip, so this first waits for
   * any other disturbance of those processes to end.
   */
  private async keepDown(
    disturbance: Extract<Disturbance, { readonly kind: "outage" | "cutUpload" }>,
    wait: (ms: number) => Promise<void>,
    count: () => void,
    signal: AbortSignal,
  ): Promise<void> {
    const { supervisor } = this;
    const outage = async (victims: readonly RelayerProcess[]): Promise<void> => {
      if (disturbance.kind === "cutUpload") await Promise.all(victims.map(blockStored));
      count();
      await Promise.all(victims.map((victim) => supervisor.kill(victim)));
      await wait(disturbance.downMs);
      if (!signal.aborted) await Promise.all(victims.map((victim) => supervisor.start(victim)));
    };
    while (!signal.aborted && !(await supervisor.together(this.victimsOf(disturbance), outage))) await wait(POLL_MS);
  }

  private async crashThread(
    victim: string,
    wait: (ms: number) => Promise<void>,
    count: () => void,
    signal: AbortSignal,
  ): Promise<void> {
    const alone = await this.supervisor.alone(victim, async (process) => {
      if (!(await isReady(process))) throw new Error(`${victim} is not ready yet`);
      const order = join(process.directory, FAULT.crash);
      count();
      writeFileSync(order, "");
      while (existsSync(order) && process.isRunning() && !signal.aborted) await wait(POLL_MS);
      // Remove the crash trigger file, or it would also crash the next start.
      rmSync(order, { force: true });
    });
    if (!alone) throw new Error(`${victim} is being killed or started`);
  }

  /**
   * Injects faults into a process's RPC endpoints. Only one such disturbance runs at a time, because two faulty
   * endpoints out of three would form a quorum.
   */
  private async misbehave(
    { victim, chains, faults, forMs }: Extract<Disturbance, { readonly faults: unknown }>,
    wait: (ms: number) => Promise<void>,
    count: () => void,
  ): Promise<void> {
    const places = chains.map((chain) => `endpoints of ${victim}/${chain}`);
    await this.alone(places, async () => {
      const present = await this.present(faults);
      count();
      const end = this.endpoints.disturb(victim, chains, present);
      await wait(forMs);
      end();
    });
  }

  /**
   * Converts planned faults into concrete ones. An `invention` fault becomes a fabricated history that builds on the
   * chain's current state.
   */
  private async present(faults: readonly (readonly PlannedFault[])[]): Promise<readonly (readonly Fault[])[]> {
    if (!faults.flat().some(({ kind }) => kind === "invention")) return faults as readonly (readonly Fault[])[];
    const { home, remote } = this.network;
    const script = await Invention.script(home.node, await laneBetween(home, remote));
    const invention: Fault = { kind: "scripted", script };
    return faults.map((own) => own.map((fault) => (fault.kind === "invention" ? invention : fault)));
  }

  private readonly taken = new Set<string>();

  /** Runs an action with exclusive use of the named resources. Throws if another disturbance is using one of them. */
  private async alone(things: string | readonly string[], action: () => Promise<void>): Promise<void> {
    const all = [things].flat();
    const taken = all.find((thing) => this.taken.has(thing));
    if (taken !== undefined) throw new Error(`${taken} is already affected by another disturbance`);
    for (const thing of all) this.taken.add(thing);
    try {
      await action();
    } finally {
      for (const thing of all) this.taken.delete(thing);
    }
  }

  /**
   * Causes a reorg of the home chain. Validators are taken offline first, because blocks that they have finalized must
   * never be undone.
   */
  private async reorg(depth: number, random: Random, signal: AbortSignal): Promise<void> {
    const { node } = this.network.home;
    const head = async (): Promise<number> => Number(await node.rpc<string>("eth_blockNumber"));
    const blocks = async (count: number): Promise<void> => {
      const wanted = (await head()) + count;
      while ((await head()) < wanted) await delay(POLL_MS, undefined, { signal });
    };
    try {
      // Mine the blocks without votes manually. Interval mining would continue if this process stalled, and missing
      // votes across a whole validator set change would delay every relayer until its light client has recovered.
      await betweenBlocks(node, BLOCK_SECONDS, async () => {
        await commandValidators(node, { offline: OFFLINE_VALIDATORS });
        for (let mined = 0; mined <= depth; mined++) {
          await delay(1_000 * BLOCK_SECONDS, undefined, { signal });
          await node.rpc("evm_mine");
        }
        await this.replaceBlocks(depth, random).finally(() => this.letVote());
      });
    } finally {
      for (let voted = 0; voted < VOTED_BLOCKS; voted++) {
        await this.letVote();
        await blocks(1);
      }
    }
  }

  /**
   * Brings the validators back online. It retries in case the node is halted, because validators that stay offline
   * would stop finality permanently.
   */
  private async letVote(): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await commandValidators(this.network.home.node, { offline: 0 });
      } catch (error) {
        if (attempt === ATTEMPTS) throw error;
        await delay(POLL_MS);
      }
    }
  }

  /**
   * Replaces the last `depth` blocks. The transactions of some senders are dropped, and the rest are reordered into
   * other blocks.
   */
  private async replaceBlocks(depth: number, random: Random): Promise<void> {
    const { node } = this.network.home;
    const head = Number(await node.rpc<string>("eth_blockNumber"));
    const blockAt = (number: number) => node.rpc<ReplacedBlock>("eth_getBlockByNumber", [toQuantity(number), true]);
    const replaced = new Map<string, string[]>();
    for (let number = head - depth + 1; number <= head; number++) {
      const { miner, transactions } = await blockAt(number);
      if (rosterOf(miner).offline !== OFFLINE_VALIDATORS) {
        throw new Error(`cannot reorg block ${number}, because it has validator votes and may be final`);
      }
      for (const { from, hash } of transactions) {
        replaced.set(from, [
          ...(replaced.get(from) ?? []),
          await node.rpc<string>("eth_getRawTransactionByHash", [hash]),
        ]);
      }
    }
    const kept: (readonly [raw: string, block: number])[] = [];
    for (const raws of replaced.values()) {
      if (random.below(2) === 0) continue;
      const block = random.below(depth);
      const pairs = raws.map((raw) => [raw, block] as const);
      if (random.below(2) === 0) kept.push(...pairs);
      else kept.unshift(...pairs);
    }
    await node.rpc("anvil_reorg", [depth, kept]).catch(async () => {
      // A reorg that failed halfway has already shortened the chain, so repeating it at full depth would undo final
      // blocks.
      const left = Number(await node.rpc<string>("eth_blockNumber")) - (head - depth);
      if (left > 0) await node.rpc("anvil_reorg", [left, []]);
    });
    // A reorg sets anvil's clock back, which no real chain does, so restore the current time.
    await node.rpc("anvil_setTime", [Math.floor(Date.now() / 1_000)]);
  }

  private mine({ name, node }: LocalChain, on: boolean): Promise<unknown> {
    const interval = on ? BLOCK_SECONDS * (name === "home" ? 1 : 1_000) : 0;
    return node.rpc("evm_setIntervalMining", [interval]);
  }

  private chain(name: ChainName): LocalChain {
    return this.network[name];
  }
}
