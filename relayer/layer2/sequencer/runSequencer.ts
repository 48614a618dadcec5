import { BLOB_BYTES } from "../../../protocol/layer2/batches/blobs";
import { insist, repeat } from "../../../runtime/async/loop";
import { VisitorRpc } from "../../../runtime/chain/endpoints/visitorRpc";
import type { ForkedChain } from "../../../runtime/chain/unknownForks";
import type { BodyReader, ChainReader, Clock, GasMarket, StateReader, TxManager } from "../../../runtime/ports";
import type { SequencerConfig } from "../../config/config";
import type { Layer2Store } from "../layer2Store";
import { RelayerError } from "../../../runtime/errors";
import type { Tokens } from "../../../runtime/http/tokens";
import { addRollupRoutes } from "./api/layer2Routes";
import type { Router } from "./api/router";
import { SubmissionRate } from "./api/submissionRate";
import { Layer2Socket, type SendText } from "./api/layer2Socket";
import type { SocketHandler } from "../../../runtime/http/socketServer";
import type { BlobProver } from "../kzg/blobProver";
import { KnownSigners } from "../signatures/knownSigners";
import { ReplicaArchive } from "./api/replicaArchive";
import type { RollupRunner } from "../runFollower";
import type { RollupDomain } from "../follower/rollupReaders";
import type { SignatureRecovery } from "../signatures/signatureBatch";
import { ChainStates } from "./recovery/chainStates";
import type { EmitSequencer } from "./sequencerEvents";
import { Layer1 } from "./posting/layer1";
import { hardLimits, workLimits } from "./batches/batchLimits";
import { STALL_MS } from "./intake/outages";
import { Poster } from "./posting/poster";
import { Sequencer } from "./sequencer";
import type { SequencerOptions } from "./sequencerOptions";
import type { StakeSource } from "./sequencerPorts";
import { FileLogStore } from "./storage/fileLogStore";
import { logScope, type LogStore } from "./storage/logPort";
import { Sidecars } from "./posting/sidecars";
import type { StakeReader } from "./quotas/stakeChanges";
import { ChainStakes, NO_STAKES } from "./quotas/stakes";
import { RepricingWatch } from "./repricingWatch";
import { chainFunds, type PostingAccount } from "./posting/chainFunds";

export interface SequencerRunDeps {
  readonly chainId: bigint;
  /** Address of the rollup contract, in lowercase. */
  readonly rollup: string;
  readonly pollMs: number;
  readonly config: SequencerConfig;
  readonly reader: ChainReader & StateReader & BodyReader;
  readonly txManager: TxManager & GasMarket;
  readonly account: PostingAccount;
  /** The endpoints that are asked for hard forks, and the forks that are known. */
  readonly chain: ForkedChain;
  readonly blobProver: BlobProver;
  readonly recovery: SignatureRecovery;
  readonly store: Pick<Layer2Store, "transactions">;
  /** The follower that re-executes the same rollup in this process. */
  readonly runner: Pick<RollupRunner, "node" | "between" | "batches" | "readers" | "isFailing">;
  readonly clock: Clock;
  readonly emit: EmitSequencer;
  /** Issues seat tokens. Without it, the sequencer has no seat lane. */
  readonly tokens?: Tokens | undefined;
}

export interface RunningSequencer {
  readonly sequencer: Sequencer;
  /** Registers the sequencer's routes. */
  routes(router: Router): void;
  /** Creates the message handler for a `SocketServer`, given that server's `send` function. */
  sockets(send: SendText): SocketHandler;
  /** Runs the sequencer until `signal` aborts. Rejects on an error that requires operator action. */
  work(signal: AbortSignal): Promise<void>;
}

/** Longest backoff after a failure of the archive. */
const MAX_BACKOFF_MS = 15_000;
/** Maximum time that an empty batch stays open: a third of the timestamp tolerance of the rollup contract. */
const MAX_EMPTY_AGE_MS = 5_000;
/**
 * Minimum age at which a batch is sealed while earlier batches are waiting to be posted. A longer wait would leave its
 * timestamp far behind L1 time.
 */
const AGE_BEHIND_MS = 15_000;

/** Assembles a sequencer. Reads the contract's constants first, and retries until `signal` aborts. */
export async function assembleSequencer(deps: SequencerRunDeps, signal: AbortSignal): Promise<RunningSequencer> {
  const { chainId, rollup, config, reader, txManager, blobProver, store, clock, emit, runner } = deps;
  const { crypto, view, queue, codes } = runner.readers;
  const rules = runner.readers.rules.ofSequencer;
  const domain = await domainOf(deps, signal);
  const { digests } = domain;
  // A takeover needs the last batch's commitments. The KZG thread takes seconds to start, so a standby starts it now.
  if (config.postgres !== undefined && config.mode !== "calldata") await blobProver.prove(new Uint8Array(BLOB_BYTES));
  const sidecars = new Sidecars(blobProver, clock, emit);
  const poster = new Poster({ chainId, rollup, route: config.mode, reader, txManager, store, sidecars });
  const layer1 = new Layer1({ rollup, crypto, reader, view, queue, poster, sidecars, clock });
  const repricing = new RepricingWatch({ ...deps.chain, chainId }, deps);
  const sequencer = new Sequencer(optionsOf(deps, domain), {
    crypto,
    digests,
    rules,
    codes,
    clock,
    emit,
    logs: await logStoreOf(deps),
    signers: new KnownSigners(crypto),
    recovery: deps.recovery,
    stakes: stakesOf(deps),
    funds: chainFunds(deps.account, txManager, config.mode),
    repricing,
    chain: layer1,
    queue: layer1,
    states: new ChainStates(runner, crypto),
    send: true,
    follower: runner,
  });
  const archive = new ReplicaArchive(runner, crypto, view, clock);
  const rate = new SubmissionRate(config.perClient, 4 * config.perClient, clock);
  const seats = deps.tokens && { tokens: deps.tokens, clock };
  return {
    sequencer,
    routes: (router) =>
      addRollupRoutes(
        router,
        { chainId, rollup, mode: config.mode, fastStakes: config.fastStakes, sequencer, archive, seats },
        rate,
      ),
    sockets: (send) => new Layer2Socket({ sequencer, rate, send }),
    work: async (until) => {
      const end = new AbortController();
      const both = AbortSignal.any([until, end.signal]);
      const watching = Promise.all([reportProgress(deps, sequencer, archive, both), repricing.run(both)]);
      try {
        await sequencer.run(both);
      } finally {
        end.abort();
        await watching;
      }
    },
  };
}

async function logStoreOf({ config, chainId, rollup, clock }: SequencerRunDeps): Promise<LogStore> {
  const scope = logScope(chainId, rollup);
  if (config.postgres === undefined) return new FileLogStore(config.directory, scope);
  // Imported lazily, because the default setup does not need the PostgreSQL driver in this thread.
  const { PostgresLogStore } = await import("./storage/postgres/postgresLogStore");
  return new PostgresLogStore(config.postgres, scope, clock);
}

/** Returns the source of stakes. Any transaction or quota delegation can cause a read, so those count as visitors'. */
export function stakesOf({
  config,
  rollup,
  reader,
  clock,
}: Pick<SequencerRunDeps, "config" | "rollup" | "reader" | "clock">): StakeSource {
  if (config.staking === undefined) return NO_STAKES;
  const visitors = config.visitorRpc && VisitorRpc.of("sequencer", config.visitorRpc, clock);
  const call: ChainReader["call"] = (to, data, signal) =>
    visitors?.call(undefined, to, data, signal) ?? reader.call(to, data, signal);
  const events: StakeReader = {
    finalized: (...given) => reader.finalized(...given),
    logs: (...given) => reader.logs(...given),
    callAt: (...given) => reader.callAt(...given),
  };
  return new ChainStakes({ staking: config.staking, rollup }, { ...events, call }, clock);
}

/** Reads the rollup contract's constants, retrying for as long as the chain is unavailable. */
function domainOf(
  { config, txManager, runner, clock, emit }: SequencerRunDeps,
  signal: AbortSignal,
): Promise<RollupDomain> {
  const ask = async (): Promise<RollupDomain> => {
    if (config.mode === "blobs") await requireBlobs(txManager, signal);
    return runner.readers.domain(signal);
  };
  const onError = (error: unknown, retryInMs: number): void =>
    emit({ kind: "failed", part: "sequencer", error, retryInMs });
  return insist(ask, { clock, maxBackoffMs: MAX_BACKOFF_MS, onError }, signal);
}

/** Reports which batches are certified and final, until `signal` aborts. */
async function reportProgress(
  { clock, emit, pollMs }: SequencerRunDeps,
  sequencer: Sequencer,
  archive: ReplicaArchive,
  signal: AbortSignal,
): Promise<void> {
  const step = async (until: AbortSignal): Promise<void> => {
    const { certified, final } = sequencer.progress;
    await archive.report(sequencer.progress, until);
    const now = { certified: sequencer.progress.certified, final: sequencer.progress.final };
    if (certified !== now.certified || final !== now.final) {
      emit({ kind: "confirmed", ...now });
      sequencer.announce();
    }
    await clock.sleep(pollMs, until);
  };
  const onError = (error: unknown, retryInMs: number): void =>
    emit({ kind: "failed", part: "progress", error, retryInMs });
  await repeat(step, { clock, maxBackoffMs: MAX_BACKOFF_MS, onError }, signal);
}

async function requireBlobs(market: GasMarket, signal: AbortSignal): Promise<void> {
  if ((await market.prices(signal)).blobGas !== undefined) return;
  throw new RelayerError(
    "BLOBS_NOT_TAKEN",
    "This chain does not support blobs (EIP-4844). Set the mode to calldata or cheapest (rollup.sequencer.mode in " +
      "relayer.yaml, or sequencer.mode in site.yaml).",
    { alert: true },
  );
}

/** Derives the sequencer's options from its configuration and the rollup contract's constants. */
export function optionsOf(
  { config, pollMs }: Pick<SequencerRunDeps, "config" | "pollMs">,
  { openSeconds, challengeSeconds, rates }: Pick<RollupDomain, "openSeconds" | "challengeSeconds" | "rates">,
): SequencerOptions {
  const { mode, batch, quotas } = config;
  const limits = hardLimits(mode, batch.blobs);
  const work = { rates, challengeSeconds };
  const affordable = workLimits(work);
  return {
    limits: {
      ...limits,
      transactions: batch.transactions,
      bytes: Math.min(limits.bytes, batch.bytes ?? limits.bytes),
      entries: Math.min(limits.entries, affordable.entries, batch.entries),
      work: affordable.work,
      gasMargin: config.gasMarginPercent,
      ageMs: batch.ageMs,
      ageBehindMs: Math.max(batch.ageMs, AGE_BEHIND_MS),
      emptyAgeMs: Math.min(batch.ageMs, MAX_EMPTY_AGE_MS),
    },
    work,
    mempool: config.mempool,
    quotas,
    fastStakes: config.fastStakes,
    wagers: config.wagers,
    receipts: config.receipts,
    isProbed: config.origin !== undefined,
    stallMs: STALL_MS,
    maxUnposted: config.maxUnposted,
    // Post well within `openSeconds`, after which anyone may post batches.
    heartbeatSeconds: Math.floor(Number(openSeconds) / 4),
    checkpointBytes: config.checkpointBytes,
    takeOver: config.takeOver,
    pollMs,
  };
}
