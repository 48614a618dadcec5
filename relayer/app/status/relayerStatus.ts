import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { ChainAccess } from "../chainAccess";
import { relayerChecks } from "../checks/relayerChecks";
import { runCheck, unknownState, type BalanceFigures, type Figures } from "../checks/stateCheck";
import { chainOf, onlyDelivers, type ChainConfig, type RelayerConfig, type RollupConfig } from "../../config/config";
import { isoTime } from "../../../runtime/isoTime";
import { systemClock } from "../../../runtime/systemClock";
import { staleFinality } from "../monitor";
import { endpointTrust } from "../endpointTrust";
import { fallbackWarnings } from "../hardForks";
import { describeEvidence } from "./evidenceStatus";
import { describeKeys } from "./keyStatus";
import { askOwnProcess, ownMetrics, type OwnProcess } from "./ownProcess";
import { describeRollup } from "./layer2Status";
import type { Store } from "../../store/store";

/** The number of recent lane headers over which the status report counts each signer's signatures. */
const LATELY = 20;

export const laneName = (config: RelayerConfig, lane: LaneEnds): string =>
  `${chainOf(config, lane.sourceChainId).name} → ${chainOf(config, lane.targetChainId).name}`;

/** The age at which a pending transaction is reported as needing the operator's attention. */
const STUCK_MS = 900_000;

/** Addresses of the operator's keys; undefined if not configured. */
export interface OwnAccounts {
  readonly signer: string | undefined;
  readonly nextSigner?: string | undefined;
  readonly sender: string | undefined;
}

/** How many messages of a lane have been sent, executed on the target, and acknowledged on the source. */
interface LaneFigures {
  readonly source: string;
  readonly target: string;
  readonly sent: bigint;
  readonly executed: bigint;
  readonly acknowledged: bigint;
  readonly isPaused: boolean;
}

export interface StatusReport {
  /** True if there are no problems. */
  readonly ok: boolean;
  readonly verdict: string;
  /** What the operator must solve. */
  readonly problems: readonly string[];
  readonly balances: readonly BalanceFigures[];
  /** Undefined if the relayer does not sign, or if the quorum could not be read. */
  readonly quorum: Figures["quorum"];
  readonly lanes: readonly LaneFigures[];
  /** Lines about lanes, signer sets, pending transactions, balances and layer 2. */
  readonly details: readonly string[];
}

/** Formats a status report for the terminal. */
export function statusLines({ verdict, problems, details }: StatusReport): readonly string[] {
  return [verdict, ...problems.map((problem) => `! ${problem}`), "", ...details];
}

function verdictOf({ length }: readonly string[]): string {
  if (length === 0) return "healthy: nothing needs the operator";
  return `unhealthy: ${length} ${length === 1 ? "problem needs" : "problems need"} the operator`;
}

/**
 * Reads a relayer's status from its store, its process, the chains and its peers.
 * @param known The problems that the caller has already found.
 */
export async function readStatus(
  config: RelayerConfig,
  store: Store,
  accounts: OwnAccounts,
  signal: AbortSignal,
  known: readonly string[] = [],
): Promise<StatusReport> {
  const access = new Map(config.chains.map((chain) => [chain.chainId, new ChainAccess(chain)]));
  const status: Status = { config, store, accounts, access, signal, lines: [], needs: [...known], lanes: [] };
  const { lines, needs, lanes } = status;
  const process = await askOwnProcess(config, signal);
  if (process.kind === "unavailable") {
    needs.push("the relayer is not responding. Start it, or check its log for overload if it is already running.");
  } else if (!process.ready) needs.push(`the relayer is not ready: ${process.reasons.join("; ")}`);
  needs.push(...fallbackWarnings(config.chains, await ownMetrics(config, signal)));
  for (const lane of config.lanes) {
    await describeLane(status, lane);
    await describeSigning(status, lane);
  }
  for (const chain of config.chains) {
    const trust = endpointTrust(chain);
    if (trust !== undefined) lines.push(`${chain.name}: relies on ${trust}`);
    await describeFinality(status, chain);
    if (chain.stateChannels !== undefined && (config.roles.watchtower || config.api.channels)) {
      const contract = { chainId: chain.chainId, channels: chain.stateChannels };
      lines.push(`${chain.name}: watching ${await store.channels.count(contract)} channels`);
    }
    if (accounts.sender !== undefined) await describeSender(status, chain, accounts.sender);
  }
  await describeKeys(status);
  const evidence = describeEvidence(await store.evidence.all(), config);
  lines.push(...evidence.lines);
  needs.push(...evidence.needs);
  if (config.rollup !== undefined && !onlyDelivers(config)) await describeLayer2(status, config.rollup, process);
  const figures = await describeChecks(status, process);
  return {
    ok: needs.length === 0,
    verdict: verdictOf(needs),
    problems: needs,
    balances: figures.flatMap(({ balance }) => balance ?? []),
    quorum: figures.find(({ quorum }) => quorum !== undefined)?.quorum,
    lanes,
    details: lines,
  };
}

/** The inputs and accumulated output of a status report that is being built. */
interface Status {
  readonly config: RelayerConfig;
  readonly store: Store;
  readonly accounts: OwnAccounts;
  readonly access: ReadonlyMap<bigint, ChainAccess>;
  readonly signal: AbortSignal;
  readonly lines: string[];
  /** Problems that the operator must solve. */
  readonly needs: string[];
  readonly lanes: LaneFigures[];
}

async function describeLane({ config, access, signal, lines, needs, lanes }: Status, lane: LaneEnds): Promise<void> {
  const name = laneName(config, lane);
  try {
    const source = await (access.get(lane.sourceChainId) as ChainAccess).lane(lane.targetChainId, signal);
    const target = await (access.get(lane.targetChainId) as ChainAccess).lane(lane.sourceChainId, signal);
    const paused = [...(source.paused ? ["source"] : []), ...(target.paused ? ["target"] : [])];
    if (paused.length > 0) needs.push(`${name} is paused. The RECOVERY role can resume it.`);
    lanes.push({
      source: chainOf(config, lane.sourceChainId).name,
      target: chainOf(config, lane.targetChainId).name,
      sent: source.outSeq,
      executed: target.inSeq,
      acknowledged: source.ackSeq,
      isPaused: paused.length > 0,
    });
    lines.push(
      `${name}: sent ${source.outSeq}, executed ${target.inSeq}, acknowledged ${source.ackSeq}, ` +
        `backlog ${source.outSeq - target.inSeq}${paused.length === 0 ? "" : `, paused on ${paused.join(" and ")}`}`,
    );
  } catch (error) {
    needs.push(unknownState(`the state of the lane ${name}`, error));
  }
}

/** Reports up to which source block a lane has been read, and which signers signed its latest lane headers. */
async function describeSigning({ store, lines }: Status, lane: LaneEnds): Promise<void> {
  const headers = await store.attestations.attested(lane, 0n, LATELY);
  const read = (await store.lanes.cursor(lane)) ?? 0n;
  const ahead = await store.unprovenLogs.end(lane);
  const behind = ahead === undefined ? "" : `, catching up: logs fetched up to block ${ahead}`;
  const counts = new Map<string, number>();
  for (const { signatures } of headers) {
    for (const signer of signatures.keys()) counts.set(signer, (counts.get(signer) ?? 0) + 1);
  }
  const signed = [...counts].map(([signer, count]) => `${signer} ${count}`).join(", ");
  lines.push(
    `  read up to block ${read}${behind}; signatures on the last ${headers.length} lane headers: ` +
      `${signed || "none"}`,
  );
}

async function describeFinality({ access, signal, lines, needs }: Status, chain: ChainConfig): Promise<void> {
  try {
    const block = await (access.get(chain.chainId) as ChainAccess).finalBlock(signal);
    const stale = staleFinality(chain, block, Date.now());
    lines.push(`${chain.name}: final block ${block.number} of ${isoTime(block.timestamp)}`);
    if (stale !== undefined) needs.push(`${chain.name} or its RPC endpoints are stalled: ${stale}`);
  } catch (error) {
    needs.push(unknownState(`the final block of ${chain.name}`, error));
  }
}

/** Runs the same checks as the relayer's monitor, so that the report agrees with the alerts. */
async function describeChecks(status: Status, process: OwnProcess): Promise<readonly Figures[]> {
  const { config, store, accounts, access, signal, lines, needs } = status;
  const signers = [accounts.signer, accounts.nextSigner].filter((address) => address !== undefined);
  const { balances, schedules } = store;
  const isDown = process.kind === "unavailable" || !process.ready;
  const deps = { access, signers, sender: accounts.sender, isDown, balances, schedules, clock: systemClock };
  const running = relayerChecks(config, deps).map(async (check) => ({ ...check, ...(await runCheck(check, signal)) }));
  const readings = await Promise.all(running);
  for (const { subject, summary, details = [], problems } of readings) {
    lines.push(`${subject}: ${summary}`, ...details.map((detail) => `  ${detail}`));
    needs.push(...problems.map(({ message }) => message));
  }
  return readings.flatMap(({ figures }) => figures ?? []);
}

async function describeSender({ store, lines, needs }: Status, chain: ChainConfig, sender: string): Promise<void> {
  const { chainId, name } = chain;
  const { count, since } = await store.transactions.waiting({ chainId, sender });
  lines.push(
    `${name}: open transactions ${count}` +
      `${since === undefined ? "" : `, the oldest since ${isoTime(BigInt(since) / 1_000n)}`}`,
  );
  if (since !== undefined && Date.now() - since > STUCK_MS) {
    needs.push(`a transaction has been pending on ${name} since ${isoTime(BigInt(since) / 1_000n)}`);
  }
}

async function describeLayer2(status: Status, rollup: RollupConfig, process: OwnProcess): Promise<void> {
  const { config, store, accounts, signal, lines, needs } = status;
  const access = status.access.get(rollup.chainId) as ChainAccess;
  try {
    const report = await describeRollup({ ...config, rollup }, { access, store, process }, accounts, signal);
    lines.push(...report.lines);
    needs.push(...report.needs);
  } catch (error) {
    needs.push(unknownState("the rollup's latest batch", error));
  }
}
