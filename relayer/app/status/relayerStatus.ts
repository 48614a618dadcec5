import { formatEther } from "ethers";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { quorumOf } from "../../../protocol/crosschain/quorum";
import { ChainAccess, FIRST_EPOCH, renewedBeforeSeconds } from "../chainAccess";
import { chainOf, type ChainConfig, type RelayerConfig, type RollupConfig } from "../../config/config";
import { isoTime } from "../../../runtime/isoTime";
import { describeError } from "../../../runtime/errors";
import { RESERVE_GAS, staleFinality } from "../monitor";
import { endpointTrust } from "../endpointTrust";
import { fallbackWarnings } from "../hardForks";
import { describeValidator, isMember, readOwnValidator } from "../ownValidator";
import { RESTORE_RESERVE, quorumReserve } from "../quorumReserve";
import { describeEvidence } from "./evidenceStatus";
import { describeKeys } from "./keyStatus";
import { askOwnProcess, ownMetrics, type OwnProcess } from "./ownProcess";
import { describeRollup } from "./layer2Status";
import type { Store } from "../../store/store";

/** The number of recent lane headers over which the status report counts each signer's signatures. */
const LATELY = 20;

export const laneName = (config: RelayerConfig, lane: LaneEnds): string =>
  `${chainOf(config, lane.sourceChainId).name} → ${chainOf(config, lane.targetChainId).name}`;

const unknownDueTo = (error: unknown): string => `unknown (${describeError(error)})`;

/** The age at which a pending transaction is reported as needing the operator's attention. */
const STUCK_MS = 900_000;

/** The last line of the status report when there are no problems. */
export const NOTHING_NEEDED = "nothing needs the operator";

/** Addresses of the operator's keys; undefined if not configured. */
export interface OwnAccounts {
  readonly signer: string | undefined;
  readonly nextSigner?: string | undefined;
  readonly sender: string | undefined;
}

/**
 * Returns the lines of the relayer's status report. The report covers lanes, current signer sets, pending transactions,
 * balances and layer 2, and ends with any problems that need the operator's attention.
 */
export async function describeStatus(
  config: RelayerConfig,
  store: Store,
  accounts: OwnAccounts,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const access = new Map(config.chains.map((chain) => [chain.chainId, new ChainAccess(chain)]));
  const status: Status = { config, store, accounts, access, signal, lines: [], needs: [] };
  const { lines, needs } = status;
  const process = await askOwnProcess(config, signal);
  if (process.kind === "unavailable")
    needs.push("the relayer is not responding. Start it, or check its log for overload if it is already running.");
  else if (!process.ready) needs.push(`the relayer is not ready: ${process.reasons.join("; ")}`);
  needs.push(...fallbackWarnings(config.chains, await ownMetrics(config, signal)));
  for (const lane of config.lanes) {
    await describeLane(status, lane);
    await describeSigning(status, lane);
  }
  for (const chain of config.chains) {
    const trust = endpointTrust(chain);
    if (trust !== undefined) lines.push(`${chain.name}: relies on ${trust}`);
    await describeFinality(status, chain);
    await describeEpoch(status, chain);
    await describeReserve(status, chain);
    await describeMembership(status, chain);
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
  if (config.rollup !== undefined) await describeLayer2(status, config.rollup, process);
  return [...lines, ...(needs.length === 0 ? [NOTHING_NEEDED] : needs.map((need) => `! ${need}`))];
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
}

async function describeLane({ config, access, signal, lines, needs }: Status, lane: LaneEnds): Promise<void> {
  const name = laneName(config, lane);
  try {
    const source = await (access.get(lane.sourceChainId) as ChainAccess).lane(lane.targetChainId, signal);
    const target = await (access.get(lane.targetChainId) as ChainAccess).lane(lane.sourceChainId, signal);
    const paused = [...(source.paused ? ["source"] : []), ...(target.paused ? ["target"] : [])];
    if (paused.length > 0) needs.push(`${name} is paused. The RECOVERY role can resume it.`);
    lines.push(
      `${name}: sent ${source.outSeq}, executed ${target.inSeq}, acknowledged ${source.ackSeq}, ` +
        `backlog ${source.outSeq - target.inSeq}${paused.length === 0 ? "" : `, paused on ${paused.join(" and ")}`}`,
    );
  } catch (error) {
    lines.push(`${name}: ${unknownDueTo(error)}`);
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
    lines.push(`${chain.name}: final block ${unknownDueTo(error)}`);
  }
}

async function describeEpoch(status: Status, { chainId, name }: ChainConfig): Promise<void> {
  const { access, signal, lines, needs } = status;
  const { signer, nextSigner } = status.accounts;
  const isOwn = (key: string): boolean => key === signer || key === nextSigner;
  const chain = access.get(chainId) as ChainAccess;
  try {
    const { epoch, validUntil, signers } = await chain.currentEpoch(signal);
    if (epoch === 0n) return void needs.push(`${name} has ${FIRST_EPOCH}`);
    const quorum = `quorum ${quorumOf(signers.length)} of ${signers.length}`;
    lines.push(`${name}: epoch ${epoch}, ${quorum}, valid until ${isoTime(validUntil)}`);
    const open = await chain.publishableFrom(signal);
    if (open !== undefined) lines.push(`  the registry accepts the next epoch from ${isoTime(open)} on`);
    lines.push(...signers.map((each) => `  ${each}${isOwn(each) ? " (this operator)" : ""}`));
    const now = BigInt(Math.floor(Date.now() / 1_000));
    if (validUntil - now < renewedBeforeSeconds(chainId))
      needs.push(`the signer set of ${name} is only valid until ${isoTime(validUntil)}`);
    if (signer !== undefined && !signers.some(isOwn)) {
      needs.push(`this operator's signer ${signer} is not in epoch ${epoch} of ${name}`);
    }
  } catch (error) {
    lines.push(`${name}: epoch ${unknownDueTo(error)}`);
  }
}

async function describeReserve(status: Status, { chainId, registry }: ChainConfig): Promise<void> {
  const { access, accounts, signal, lines, needs } = status;
  if (registry === undefined || accounts.signer === undefined) return;
  try {
    const { hasReserve, summary } = await quorumReserve(
      status.config,
      access.get(chainId) as ChainAccess,
      registry,
      accounts.signer,
      signal,
    );
    lines.push(`  ${summary}`);
    if (!hasReserve) needs.push(`the quorum cannot tolerate another signer going offline. ${RESTORE_RESERVE}`);
  } catch (error) {
    needs.push(`the quorum's health is ${unknownDueTo(error)}. Run \`relayer doctor\` to check the RPC endpoints.`);
  }
}

async function describeMembership(status: Status, { chainId, name, registry }: ChainConfig): Promise<void> {
  const { access, accounts, signal, lines, needs } = status;
  if (registry === undefined || accounts.signer === undefined) return;
  try {
    const validator = await readOwnValidator(access.get(chainId) as ChainAccess, registry, accounts.signer, signal);
    (isMember(validator.status) ? lines : needs).push(`${name}: this validator ${describeValidator(validator)}`);
  } catch (error) {
    needs.push(`${name}: this validator's status is ${unknownDueTo(error)}`);
  }
}

async function describeSender(status: Status, chain: ChainConfig, sender: string): Promise<void> {
  const { access, store, signal, lines, needs } = status;
  const { chainId, name } = chain;
  const balance = await (access.get(chainId) as ChainAccess).balance(sender, signal).catch(unknownDueTo);
  const min = chain.maxGasPrice * RESERVE_GAS;
  const { count, since } = await store.transactions.waiting({ chainId, sender });
  lines.push(
    `${name}: sender ${sender} has ${typeof balance === "bigint" ? formatEther(balance) : balance}, ` +
      `open transactions ${count}${since === undefined ? "" : `, the oldest since ${isoTime(BigInt(since) / 1_000n)}`}`,
  );
  if (typeof balance === "bigint" && balance < min) {
    needs.push(`the sender has less than ${formatEther(min)} on ${name}. Send it native tokens to pay for gas.`);
  }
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
    needs.push(
      `the rollup's state is ${unknownDueTo(error)}. Run \`relayer doctor\` to check the RPC endpoints and the ` +
        `deployment file.`,
    );
  }
}
