import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { Notifier } from "../../runtime/async/notifier";
import type { AttestationPeer, AttestationSigner, TxManager } from "../../runtime/ports";
import { whileSending } from "../../runtime/txManager/whileSending";
import { Attestor } from "./attestor/attestor";
import type { CassiniChain, CassiniRun } from "./cassiniRun";
import { Collector } from "./attestor/collector";
import { Deliverer } from "./deliverer/deliverer";
import { DEFAULT_LIMITS } from "./deliverer/deliveryPlan";
import { Watcher } from "./watcher/watcher";

/** The watcher of an idle lane advances this often, so that the search for its next logs fits in one request. */
const IDLE_STEP_MS = 300_000;

/**
 * Runs the background loops of one lane, which watch the source chain, sign lane headers, collect peers' signatures and
 * deliver messages.
 */
export class LaneLoops {
  private readonly source: CassiniChain;
  private readonly target: CassiniChain;
  private readonly watched = new Notifier();

  constructor(
    private readonly lane: LaneEnds,
    private readonly run: CassiniRun,
  ) {
    this.source = run.chain(lane.sourceChainId);
    this.target = run.chain(lane.targetChainId);
  }

  /** Resolves when all loops have ended. */
  async ended(): Promise<void> {
    const { signers } = this.run.deps;
    const { txManager } = this.target;
    await Promise.all([
      this.watch(),
      this.collect(),
      ...signers.map((signer) => this.sign(signer)),
      txManager === undefined ? undefined : this.deliver(txManager),
    ]);
  }

  private watch(): Promise<void> {
    const { lane, run, source } = this;
    const { store, emit, clock } = run.deps;
    const watcher = new Watcher(lane, {
      reader: source.reader,
      startBlock: source.startBlock,
      store,
      emit,
      logs: run.logsOf(lane.sourceChainId),
      logAttempts: run.options.logAttempts,
    });
    const step = async (until: AbortSignal): Promise<void> => {
      if (await watcher.step(until)) {
        this.watched.notify();
        // Signatures that arrived before their header become usable now.
        run.attested.notify();
      }
      const wait = { facts: ["lane headers"], ...watcher.progress, timeoutMs: IDLE_STEP_MS } as const;
      await Promise.all([clock.sleep(source.pollMs, until), source.reader.untilFinal(wait, until)]);
    };
    return run.loop("watcher", step, { lane });
  }

  private sign(signer: AttestationSigner): Promise<void> {
    const { lane, run, source, target } = this;
    const { store, peers, clock, emit } = run.deps;
    const attestor = new Attestor(lane, {
      signer,
      source: source.reader,
      target: target.reader,
      store,
      sets: run.sets,
      peers,
      clock,
      emit,
      ownKeys: run.ownKeys,
    });
    const listener = this.watched.listen();
    const step = async (until: AbortSignal): Promise<void> => {
      if (await attestor.step(until)) return;
      await run.wait({ facts: [], since: clock.monotonic(), pauseMs: 0, dueMs: Infinity, listener }, until);
    };
    return run.loop("attestor", step, { lane });
  }

  /** Collects signatures from all known peers, running a separate loop for each peer. */
  private async collect(): Promise<void> {
    const { signal, deps, options } = this.run;
    const running = new Map<string, { readonly stop: AbortController; readonly done: Promise<void> }>();
    while (!signal.aborted) {
      const announced = new Map(deps.peers().map((peer) => [peer.publicUrl, peer]));
      for (const [publicUrl, { stop }] of running) {
        if (announced.has(publicUrl)) continue;
        stop.abort();
        running.delete(publicUrl);
      }
      for (const [publicUrl, peer] of announced) {
        if (running.has(publicUrl)) continue;
        const stop = new AbortController();
        running.set(publicUrl, { stop, done: this.collectFrom(peer, AbortSignal.any([signal, stop.signal])) });
      }
      const changed = deps.untilPeersChange?.(signal) ?? deps.clock.sleep(options.rotationMs, signal);
      await changed.catch(() => undefined);
    }
    await Promise.all([...running.values()].map(({ done }) => done));
  }

  private collectFrom(peer: AttestationPeer, until: AbortSignal): Promise<void> {
    const { lane, run, source, target } = this;
    const { store, emit, clock } = run.deps;
    const collector = new Collector(lane, peer, {
      store,
      sets: run.sets,
      emit,
      clock,
      target: target.reader,
      onCollected: (sourceBlock) => {
        source.reader.hint("lane headers", sourceBlock);
        run.attested.notify();
      },
    });
    return run.loop("collector", (signal) => collector.step(signal), { lane, peer: peer.publicUrl }, until);
  }

  private deliver(txManager: TxManager): Promise<void> {
    const { lane, run, source, target } = this;
    const { store, clock, emit } = run.deps;
    const deliverer = new Deliverer(lane, {
      target: target.reader,
      txManager,
      store,
      sets: run.sets,
      clock,
      emit,
      operator: run.operatorOr(txManager.address),
      options: {
        ...run.options,
        limits: target.limits ?? DEFAULT_LIMITS,
        payout: source.payout,
        pollMs: target.pollMs,
        ackDelayMs: target.ackDelayMs ?? 0,
      },
    });
    const listener = run.attested.listen();
    const step = async (until: AbortSignal): Promise<void> => {
      const since = clock.monotonic();
      const held = async (term: AbortSignal): Promise<number> => (await deliverer.step(term)) ?? Infinity;
      const name = `deliverer from chain ${lane.sourceChainId}`;
      // A standby polls for the sender's lease.
      const dueMs = (await whileSending(txManager, name, held, until)) ?? target.pollMs;
      const facts = [[target, ["lanes", "epoch"]]] as const;
      if (dueMs !== 0) await run.wait({ facts, since, pauseMs: target.pollMs, dueMs, listener }, until);
    };
    return run.loop("deliverer", step, { lane });
  }
}
