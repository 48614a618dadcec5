import type { Wallet } from "ethers";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { Rotation } from "../../../protocol/crosschain/header";
import { sortSigners } from "../../../protocol/crosschain/quorum";
import type { CassiniEvent } from "../../../relayer/cassini/cassiniEvents";
import { targetOf } from "../../../relayer/cassini/lane";
import type { CassiniDeps, CassiniOptions } from "../../../relayer/cassini/cassiniRun";
import { runCassini } from "../../../relayer/cassini/runCassini";
import type { AttestationPeer, AttestationSigner, Clock } from "../../../runtime/ports";
import { Store } from "../../../relayer/store/store";
import { temporaryFolder } from "../temporaryFolder";
import { KeySigner } from "../../../runtime/config/keystore";
import { namedWallet } from "../namedWallet";

export function walletOf(name: string): Wallet {
  return namedWallet(`cassini test ${name}`);
}

export const attestationSigner = (name: string): KeySigner => new KeySigner(walletOf(name).privateKey);

export function epochOf(epoch: bigint, names: readonly string[], validUntil = 2_000_000_000n): Rotation {
  return { epoch, validUntil, signers: sortSigners(names.map((name) => walletOf(name).address)) };
}

export const realClock: Clock = {
  now: () => Date.now(),
  monotonic: () => performance.now(),
  async sleep(milliseconds, signal) {
    await delay(milliseconds, undefined, { signal }).catch(() => undefined);
    signal.throwIfAborted();
  },
};

/** Serves a store as the attestation endpoint does; offline while `down`. */
export class StorePeer implements AttestationPeer {
  down = false;

  constructor(
    readonly publicUrl: string,
    private readonly lanes: readonly LaneEnds[],
    private readonly store: () => Store,
  ) {}

  async attestations(query: Parameters<AttestationPeer["attestations"]>[0], signal: AbortSignal) {
    const lane = this.lanes.find(
      (each) => each.sourceChainId === query.source && each.targetChainId === query.target,
    ) as LaneEnds;
    const until = Date.now() + Math.min(query.waitMs, 2_000);
    for (;;) {
      if (this.down) throw new Error(`${this.publicUrl} is down`);
      const found = await this.store().attestations.bySigner(lane, query.signer, query.after, 100);
      if (found.length > 0 || Date.now() >= until || signal.aborted) return found;
      await this.attested(until - Date.now(), signal);
    }
  }

  private async attested(milliseconds: number, signal: AbortSignal): Promise<void> {
    const stop = new AbortController();
    const forget = this.store().onAttested(() => stop.abort());
    await delay(milliseconds, undefined, { signal: AbortSignal.any([signal, stop.signal]) }).catch(() => undefined);
    forget();
  }

  async rotations(query: Parameters<AttestationPeer["rotations"]>[0]) {
    if (this.down) throw new Error(`${this.publicUrl} is down`);
    const lane = this.lanes.find((each) => each.targetChainId === query.target) as LaneEnds;
    return this.store().attestations.rotations(targetOf(lane), query.afterEpoch, { own: true, limit: 100 });
  }
}

const FAST_OPTIONS: Partial<CassiniOptions> = {
  staggerMs: 100,
  rotationMs: 200,
  maxBackoffMs: 200,
  resubmissionTimeoutMs: 2_000,
};

/** One operator in this process: its store, its key, and a relayer that can be stopped and started. */
export class Operator {
  readonly events: CassiniEvent[] = [];
  readonly signer: KeySigner;
  /** The key that replaces `signer` in a key rotation. Set it before `start`. */
  nextSigner: AttestationSigner | undefined;
  private readonly folder = temporaryFolder("cassini-");
  private opened: Store | undefined;
  private running: { readonly stop: AbortController; readonly done: Promise<void> } | undefined;

  constructor(
    readonly name: string,
    key = name,
  ) {
    this.signer = attestationSigner(key);
  }

  get store(): Store {
    if (this.opened === undefined) throw new Error(`${this.name} is not open`);
    return this.opened;
  }

  get database(): string {
    return join(this.folder, "relayer.sqlite");
  }

  async open(): Promise<Store> {
    this.opened ??= await Store.open({ sqlite: this.database });
    return this.opened;
  }

  async start(
    deps: Pick<CassiniDeps, "lanes" | "chains" | "peers"> & Pick<Partial<CassiniDeps>, "authority" | "clock">,
    options: Partial<CassiniOptions> | "defaults" = {},
  ): Promise<void> {
    const store = await this.open();
    const stop = new AbortController();
    const emit = (event: CassiniEvent): void => void this.events.push(event);
    const done = runCassini(
      {
        clock: realClock,
        ...deps,
        store,
        signers: this.nextSigner === undefined ? [this.signer] : [this.signer, this.nextSigner],
        emit,
        options: options === "defaults" ? {} : { ...FAST_OPTIONS, ...options },
      },
      stop.signal,
    );
    this.running = { stop, done };
  }

  async stop(): Promise<void> {
    this.running?.stop.abort();
    await this.running?.done;
    this.running = undefined;
  }

  async close(): Promise<void> {
    await this.stop();
    await this.opened?.close();
    this.opened = undefined;
  }

  /** Sums its events up, for a test that has waited in vain. */
  toString(): string {
    const told = this.events.map((event) =>
      event.kind === "failed"
        ? `${event.part}: ${String(event.error)}`
        : `${event.kind}${"reason" in event ? ` ${event.reason}` : ""}`,
    );
    return `${this.name}: ${[...new Set(told)].join(", ")}`;
  }

  count(kind: CassiniEvent["kind"]): number {
    return this.events.filter((event) => event.kind === kind).length;
  }
}
