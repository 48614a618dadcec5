import { setTimeout as delay } from "node:timers/promises";
import { decodePosting } from "../../../relayer/layer2/contract/rollupCalls";
import { ACCOUNTS, type LocalNetwork } from "../../../devnet/network";
import type { Actor } from "./actor";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";
import { encodeSegments, stateHash, type StateHeader } from "../../../protocol/layer2/batch";
import { METER, SEGMENT_METER } from "../../../protocol/layer2/batches/meter";
import { MICROS, MILLIS, charged } from "../../../protocol/layer2/batches/batchRateLimiter";
import { crypto, segmentOf } from "../../../test/support/layer2/ledger";

/** Time for attempts: the sequencer may be faster, and other disturbances keep transactions out of blocks. */
const TIMEOUT_MS = 90_000;
/** Segments of a false batch, each full of calls to rules. */
const SEGMENTS = 16;
const CALLS = Math.floor(SEGMENT_METER / METER.SessionSettle);
const POLL_MS = 1_000;
/** Usual time until a transaction is in a block. */
const MINED_MS = 2_500;
const GAS_LIMIT = 300_000;

/**
 * A hostile poster, admitted and bonded. Its batches have true segments that burn gas, then a false one, which claims
 * all the work and all the leaves that layer 1's clocks admit.
 */
export class Forger {
  /** Number of its batches that no reorg undid. */
  posted = 0;
  /** Seconds of the work clock that they used up. */
  drainedSeconds = 0;

  constructor(
    private readonly network: LocalNetwork,
    private readonly actor: Actor,
    /** Leaf of a running session whose calls get the most gas. */
    private readonly session: number,
  ) {}

  get address(): string {
    return this.actor.address;
  }

  /** Lets the multisig admit the forger, which takes the role's delay; repeats it after a reorg. */
  async admit(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      if (await this.isAdmitted().catch(() => false)) return;
      await this.bringOn().catch(() => undefined);
      await delay(POLL_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  private async isAdmitted(): Promise<boolean> {
    const { rollup } = this.contracts();
    return (await rollup.posterOf(this.actor.address, { blockTag: "finalized" })).sequencer;
  }

  /** Schedules the admission, or executes it if it is due. */
  private async bringOn(): Promise<void> {
    const { deployment, provider, account } = this.network.home;
    const { rollup } = this.contracts();
    const multisig = account(ACCOUNTS.multisig);
    multisig.reset();
    const manager = deployment.accessManager.connect(multisig) as typeof deployment.accessManager;
    const call = rollup.interface.encodeFunctionData("setSequencer", [this.actor.address, true]);
    const target = await rollup.getAddress();
    const operation = await manager.hashOperation(await multisig.getAddress(), target, call);
    const at = await manager.getSchedule(operation);
    const isKnown = (await rollup.posterOf(this.actor.address)).sequencer;
    const now = (await provider.getBlock("latest"))?.timestamp ?? 0;
    if (isKnown) return;
    if (at === 0n) await manager.schedule(target, call, 0, { gasLimit: GAS_LIMIT });
    else if (BigInt(now) > at) await manager.execute(target, call, { gasLimit: GAS_LIMIT });
    await delay(MINED_MS);
  }

  /** Posts a false batch on the latest one. Throws if no attempt succeeds in time. */
  async post(signal: AbortSignal): Promise<void> {
    const { rollup } = this.contracts();
    const target = await rollup.getAddress();
    const deadline = performance.now() + TIMEOUT_MS;
    for (;;) {
      try {
        if (!(await this.isAdmitted())) throw new Error("the second poster is not admitted yet");
        if ((await rollup.posterOf(this.actor.address)).bond === 0n) {
          const data = rollup.interface.encodeFunctionData("payBond");
          await this.actor.send({ to: target, data, value: await rollup.BOND() }, signal);
        }
        const { claim, segments, seconds } = await this.invalidBatch();
        const data = rollup.interface.encodeFunctionData("postBatch", [claim, segments]);
        const receipt = await this.actor.send({ to: target, data }, signal);
        for (const log of receipt.logs) {
          const parsed = rollup.interface.parseLog(log);
          if (parsed?.name !== "BatchPosted") continue;
          if (await this.stays(parsed.args.number, parsed.args.batchHash, signal)) {
            this.posted += 1;
            this.drainedSeconds += seconds;
            return;
          }
        }
        throw new Error("a reorg undid the false batch");
      } catch (error) {
        if (performance.now() > deadline || signal.aborted) throw error;
        await delay(POLL_MS, undefined, { signal });
      }
    }
  }

  /** True if the batch is in a final block or already proven false. */
  private async stays(number: bigint, hash: string, signal: AbortSignal): Promise<boolean> {
    const { rollup } = this.contracts();
    for (;;) {
      if (await rollup.isProvenInvalid(hash)) return true;
      if ((await rollup.batchHashOf(number, { blockTag: "finalized" })) === hash) return true;
      if ((await rollup.batchHashOf(number)) !== hash) return false;
      await delay(POLL_MS, undefined, { signal });
    }
  }

  private async invalidBatch() {
    const { rollup } = this.contracts();
    const { provider } = this.network.home;
    const head = await rollup.head();
    const parent = await rollup.batchHashOf(head.number);
    const block = Number(head.blockNumber);
    const [log] = await rollup.queryFilter(rollup.filters.BatchPosted(head.number), block, block);
    const transaction = log && (await provider.getTransaction(log.transactionHash));
    const posting = transaction && decodePosting(transaction.data);
    if (posting === undefined || posting === null) throw new Error(`no call of batch ${head.number} was found`);
    const before = posting.claim.state;
    const { queuedAt } = await rollup.l1QueueEntryOf(before.queue);
    const now = BigInt((await provider.getBlock("latest"))?.timestamp ?? 0);
    const time = now > head.time ? now : head.time;
    const queueTime = queuedAt === 0n || queuedAt > time ? time : queuedAt - 1n;
    const [rates, challengeSeconds, work] = await Promise.all([
      rollup.workRates(),
      rollup.CHALLENGE_SECONDS(),
      rollup.rateLimitState(),
    ]);
    const load = { ...before, entries: 0, segments: SEGMENTS, blobs: 0 };
    const { busyUntil, grownUntil } = charged({ rates, challengeSeconds }, work, load, now);
    const micros = now * MICROS - busyUntil;
    const state = {
      root: crypto.keccak256(before.root),
      nextLeaf: before.nextLeaf + Number((now * MILLIS - grownUntil) / rates.leafMillis),
      queue: before.queue,
      gas: before.gas + micros * rates.gasPerMicro,
    };
    const claim = { parent, parentBlock: head.blockNumber, state, time, queueTime };
    return { claim, segments: this.segmentsAfter(before), seconds: Number(micros / MICROS) };
  }

  /** Settling a running game changes only the state's gas, so the true states are known without a ledger. */
  private segmentsAfter(before: StateHeader): Uint8Array {
    const settle = [{ kind: "SessionSettle", session: this.session }] as const;
    const body = segmentOf(0, ...Array<typeof settle>(CALLS).fill(settle));
    const claimed = (count: number): Uint8Array =>
      stateHash(crypto, { ...before, gas: before.gas + BigInt(count * CALLS * MAX_CALL_GAS) });
    return encodeSegments(Array.from({ length: SEGMENTS }, (_, i) => ({ body, claimed: claimed(i + 1) })));
  }

  private contracts() {
    const { rollup } = this.network.home.deployment;
    if (rollup === undefined) throw new Error("the local network has no layer 2");
    return rollup;
  }
}
