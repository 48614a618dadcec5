import { setTimeout as delay } from "node:timers/promises";
import { decodePosting } from "../../../relayer/layer2/contract/rollupCalls";
import { ACCOUNTS, type LocalNetwork } from "../../../devnet/network";
import type { Actor } from "./actor";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";
import { encodeSegments, stateHash, type StateHeader } from "../../../protocol/layer2/batch";
import { METER, SEGMENT_METER } from "../../../protocol/layer2/batches/meter";
import { MICROS, MILLIS, charged } from "../../../protocol/layer2/batches/batchRateLimiter";
import { FORBIDDEN, workOfTransaction } from "../../../protocol/layer2/work";
import { crypto, segmentOf } from "../../../test/support/layer2/ledger";

/**
 * How long to keep trying to post. An attempt can fail because the sequencer posts first, or because another
 * disturbance prevents it from being mined.
 */
const TIMEOUT_MS = 90_000;
/** Number of segments in an invalid batch. Each is filled with calls to game rules. */
const SEGMENTS = 16;
const CALLS = Math.floor(SEGMENT_METER / METER.SessionSettle);
const POLL_MS = 1_000;
/** Typical time for a transaction to be mined. */
const MINED_MS = 2_500;
const GAS_LIMIT = 300_000;

/**
 * A malicious poster that is authorized as a sequencer and has paid the bond. The segments of its batches burn gas,
 * and only the last one claims a false state, so a follower must execute them all. That state claims as much work and
 * as many new leaves as the rate limits on layer 1 allow.
 */
export class Forger {
  /** Number of invalid batches that were posted and not undone by a reorg. */
  posted = 0;
  /** How much of the batch rate limit those batches consumed, in seconds. */
  drainedSeconds = 0;

  constructor(
    private readonly network: LocalNetwork,
    private readonly actor: Actor,
    /** Leaf index of a running session whose rules calls have the maximum gas limit. */
    private readonly session: number,
  ) {}

  get address(): string {
    return this.actor.address;
  }

  /**
   * Has the multisig authorize the forger as a sequencer, which takes as long as the role's delay. Repeats the steps if
   * a reorg undoes them.
   */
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

  /** Schedules the call that authorizes the forger, or executes it once its delay has passed. */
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

  /** Posts an invalid batch on top of the latest batch. Throws if no attempt succeeds in time. */
  async post(signal: AbortSignal): Promise<void> {
    const { rollup } = this.contracts();
    const target = await rollup.getAddress();
    const deadline = performance.now() + TIMEOUT_MS;
    for (;;) {
      try {
        if (!(await this.isAdmitted())) {
          throw new Error("the account that posts invalid batches is not admitted as a poster yet");
        }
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
        throw new Error("a reorg removed the deliberately invalid batch from the chain");
      } catch (error) {
        if (performance.now() > deadline || signal.aborted) throw error;
        await delay(POLL_MS, undefined, { signal });
      }
    }
  }

  /**
   * Waits until the batch is in a finalized block or is proven invalid, and then returns true. Returns false if a reorg
   * removed it.
   */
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
    if (posting === undefined || posting === null) {
      throw new Error(`cannot find or decode the transaction that posted batch ${head.number}`);
    }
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
      work: before.work + micros * rates.gasPerMicro,
    };
    const claim = { parent, parentBlock: head.blockNumber, state, time, queueTime };
    return { claim, segments: this.segmentsAfter(before), seconds: Number(micros / MICROS) };
  }

  /**
   * Builds segments that try to settle a game that is still running. That changes only the state's work counter, which
   * also gets the `FORBIDDEN` bit. The correct state hashes can therefore be computed without the layer 2 state.
   */
  private segmentsAfter(before: StateHeader): Uint8Array {
    const settle = [{ kind: "SessionSettle", session: this.session }] as const;
    const body = segmentOf(0, ...Array<typeof settle>(CALLS).fill(settle));
    const ofSegment = CALLS * (workOfTransaction("SessionSettle") + MAX_CALL_GAS);
    const claimed = (count: number): Uint8Array =>
      stateHash(crypto, { ...before, work: (before.work + BigInt(count * ofSegment)) | FORBIDDEN });
    return encodeSegments(Array.from({ length: SEGMENTS }, (_, i) => ({ body, claimed: claimed(i + 1) })));
  }

  private contracts() {
    const { rollup } = this.network.home.deployment;
    if (rollup === undefined) throw new Error("the local network has no layer 2");
    return rollup;
  }
}
