import { repeat, untilTick } from "../../runtime/async/loop";
import { observeFailure } from "../../runtime/log/observeFailure";
import { whileSending } from "../../runtime/txManager/whileSending";
import { HttpPeer } from "../cassini/attestor/httpPeer";
import { NodePeer } from "../layer2/peers/nodePeer";
import type { PeerRequest } from "../role/peerRequest";
import type { Context, Reader, Role } from "../role/role";
import type { EvidenceDeps } from "./evidenceDeps";
import { Examiner } from "./examiner";
import { Intake } from "./intake";
import { Reporter } from "./reporter";
import { ChainScanner } from "./scanners/chainScanner";
import { PeerScanner, type ScannedPeer } from "./scanners/peerScanner";
import { StoreScanner } from "./scanners/storeScanner";

const POLL_MS = 10_000;
const PEER_POLL_MS = 60_000;

/** The parts of a relayer's context that misbehavior detection uses. */
export type EvidenceContext = Omit<Context, "senderKey" | "signerMonitor">;

/** One background loop of misbehavior detection. */
export interface EvidenceLoop {
  readonly part: "evidence scanner" | "evidence examiner" | "evidence reporter";
  readonly pollMs: number;
  readonly step: (signal: AbortSignal) => Promise<void>;
  /** Waits for more work after the poll interval has passed. */
  readonly untilChanged?: (signal: AbortSignal) => Promise<void>;
}

/** Starts the detection of validators' misbehavior, and the submission of proofs if it is enabled. */
export function startEvidence(context: Context): Role {
  const { clock } = context;
  const loops = evidenceLoops(context);
  const run = ({ part, pollMs, step, untilChanged }: EvidenceLoop, signal: AbortSignal): Promise<void> => {
    const onError = (error: unknown): void => observeFailure(context, part, { kind: "failed", part, error });
    const poll = async (until: AbortSignal): Promise<void> => {
      await step(until);
      await untilTick(clock, pollMs, until);
      await untilChanged?.(until);
    };
    return repeat(poll, { clock, backoffMs: pollMs, maxBackoffMs: PEER_POLL_MS, onError }, signal);
  };
  return { name: "evidence", run: async (signal) => void (await Promise.all(loops.map((loop) => run(loop, signal)))) };
}

/** Returns the loops that a process runs. It has none unless one of its roles handles validators' signatures. */
export function evidenceLoops(context: EvidenceContext): readonly EvidenceLoop[] {
  const { config, peers, txManagers } = context;
  const { attestor, deliverer, certifier, challenger } = config.roles;
  if (!(attestor || deliverer || certifier || challenger)) return [];
  const deps = depsOf(context);
  const intake = new Intake(deps);
  const examiner = new Examiner(deps);
  const scan = (scanner: Pick<EvidenceLoop, "step">, pollMs = POLL_MS): EvidenceLoop => ({
    part: "evidence scanner",
    pollMs,
    step: (signal) => scanner.step(signal),
  });
  const { home } = deps;
  const loops: EvidenceLoop[] = [
    ...deps.lanes.map((lane) => scan(new StoreScanner(lane, intake, deps))),
    ...deps.chains.map((chain): EvidenceLoop => {
      const scanner = new ChainScanner(chain, intake, deps);
      return { ...scan(scanner), untilChanged: (signal) => scanner.untilChanged(signal) };
    }),
    ...(home === undefined ? [] : [scan(new PeerScanner(home, peers.madeBy(peerAt), intake, deps), PEER_POLL_MS)]),
    { part: "evidence examiner", pollMs: POLL_MS, step: (signal) => examiner.step(signal) },
  ];
  const txManager = home && txManagers.get(home.chainId);
  if (!config.submitEvidence || home === undefined || txManager === undefined) return loops;
  const reporter = new Reporter(home, txManager, examiner, deps, config.isEvidenceDefault);
  const report = (signal: AbortSignal): Promise<void> =>
    whileSending(txManager, "evidence reporter", (term) => reporter.step(term), signal);
  return [...loops, { part: "evidence reporter", pollMs: POLL_MS, step: report }];
}

function depsOf({ config, readers, signers, store, clock, log, metrics }: EvidenceContext): EvidenceDeps {
  const chains = config.chains.map(({ chainId, gateway, registry }) => ({
    chainId,
    gateway,
    registry,
    reader: readers.get(chainId) as Reader,
    rollup: config.rollup?.chainId === chainId ? config.rollup.address : undefined,
  }));
  const [home] = chains.flatMap(({ registry, ...chain }) => (registry === undefined ? [] : [{ ...chain, registry }]));
  const lanes = config.roles.attestor || config.roles.deliverer ? config.lanes : [];
  return { chains, home, lanes, ownKeys: signers.map(({ address }) => address), store, clock, log, metrics };
}

function peerAt(publicUrl: string, request: PeerRequest): ScannedPeer {
  const relayer = new HttpPeer(publicUrl, request);
  const node = new NodePeer(publicUrl, request);
  return { publicUrl, rotations: relayer.rotations.bind(relayer), certificates: node.certificates.bind(node) };
}
