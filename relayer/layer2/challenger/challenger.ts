import { ZeroAddress, hexlify, randomBytes } from "ethers";
import type { ErrorName } from "../../../protocol/contractAbi";
import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import { orAborted } from "../../../runtime/async/abort";
import type { ChainReader, TxManager } from "../../../runtime/ports";
import type { Layer2Store } from "../layer2Store";
import type { BlobProver } from "../kzg/blobProver";
import type { EmitRollup } from "../follower/followerEvents";
import { commitmentOf, fraudProofCall } from "./fraudProof";
import type { Follower } from "../follower/follower";
import type { InvalidSegment } from "../replica/replica";
import { ROLLUP, type RollupAbi } from "../../../protocol/abi/rollup";
import { abiBatch, firstBatch } from "../contract/rollupCalls";
import type { RollupAt, RollupConstants, RollupView } from "../contract/rollupView";
import { sendOnce, type Sent } from "../contract/sendOnce";
import { servedAt } from "../contract/servedAt";

/** The name under which the challenger's steps are reported to the transaction manager. */
export const CHALLENGER_LOOP = "challenger";

/** Revert reasons that mean that the fraud proof is no longer needed. */
const OVERTAKEN: ReadonlySet<string> = new Set<ErrorName<RollupAbi>>(["NotCanonical", "RollupIsFrozen"]);
/** Revert reasons that mean that the fraud proof was sent too early and must be retried. */
const TOO_EARLY: ReadonlySet<string> = new Set<ErrorName<RollupAbi>>(["CommitmentTooYoung", "NoCommitment"]);

/**
 * Submits fraud proofs against invalid batches and withdraws the rewards. It can also freeze a rollup whose sequencer
 * has stopped posting batches or processing the L1 queue.
 */
export class Challenger {
  private rewardSeenAt: string | undefined;
  private lastRejection: string | undefined;
  private made: { readonly commitment: string; readonly call: Promise<string> } | undefined;

  constructor(
    private readonly rollup: RollupTarget,
    private readonly deps: {
      readonly node: Pick<Follower, "fraud" | "at" | "isCurrent" | "replica">;
      readonly reader: Pick<ChainReader, "estimateGas">;
      readonly view: Pick<RollupView, "reward" | "entry" | "delay">;
      readonly txManager: TxManager;
      readonly store: Layer2Store;
      readonly crypto: LedgerCrypto;
      readonly blobProver: Pick<BlobProver, "open">;
      readonly constants: Pick<RollupConstants, "challengeSeconds" | "openSeconds">;
      /** Address that receives rewards. */
      readonly payout: string;
      /** Whether to freeze the rollup once it has been overdue for long enough. */
      readonly freezes: boolean;
      readonly emit: EmitRollup;
    },
  ) {}

  /**
   * Performs any action that is due at the latest finalized block. It is idempotent, so it is safe to repeat and to run
   * in several processes.
   */
  async step(signal: AbortSignal): Promise<void> {
    const { node, freezes } = this.deps;
    if (node.fraud !== undefined) {
      // The proof rolls the head back to a batch at which the reward was already checked, so force a new check.
      this.rewardSeenAt = undefined;
      await this.prove(node.fraud, signal);
    } else if (freezes && node.at !== undefined && node.isCurrent) await this.freeze(node.at, signal);
    if (node.at !== undefined) await this.withdraw(node.at, signal);
  }

  private async prove(found: InvalidSegment, signal: AbortSignal): Promise<void> {
    const { store, txManager, emit } = this.deps;
    const { batch, hash } = found.batch;
    const { number } = batch;
    const { segment } = found;
    // Store the salt before publishing the commitment, which is worthless without it.
    const claim = await store.rollup.claimProof(this.rollup, {
      batchHash: hash,
      number,
      prover: txManager.address,
      segment,
      salt: hexlify(randomBytes(32)),
    });
    const commitment = commitmentOf(found, claim);
    const commit = ROLLUP.encodeFunctionData("commitProof", [commitment]);
    const committed = await this.send(`rollup:commit:${commitment}`, commit, signal);
    if (typeof committed === "string") return this.rejected(found, committed);
    if (!committed.known) {
      emit({ kind: "proof_committed", number, segment, transactionHash: committed.outcome.hash });
    }

    // Cache the proof, because building one for a blob batch may take longer than this process holds the sender lease.
    if (this.made?.commitment !== commitment) {
      const call = fraudProofCall(this.deps, found, claim);
      call.catch(() => {
        this.made = undefined;
      });
      this.made = { commitment, call };
    }
    txManager.reportStep?.({ kind: "computing", loop: CHALLENGER_LOOP });
    const proof = await orAborted(this.made.call, signal);
    const proven = await this.send(`rollup:prove:${commitment}`, proof, signal);
    if (typeof proven === "string") {
      // A proof that was sent too early is retried at the next block.
      if (!TOO_EARLY.has(proven)) this.rejected(found, proven);
      return;
    }
    if (proven.outcome.succeeded && !proven.known) {
      emit({ kind: "fraud_proven", number, segment, transactionHash: proven.outcome.hash });
    }
  }

  private rejected({ batch, segment }: InvalidSegment, reason: string): void {
    const rejection = `${batch.hash}:${reason}`;
    if (OVERTAKEN.has(reason) || this.lastRejection === rejection) return;
    this.lastRejection = rejection;
    this.deps.emit({ kind: "proof_rejected", number: batch.batch.number, segment, reason });
  }

  /**
   * Freezes a launched rollup once posting has been open to everyone for a full challenge window. Posting opens when no
   * batch has been posted, or the L1 queue has not been processed, for `openSeconds`.
   */
  private async freeze({ block, head }: RollupAt, signal: AbortSignal): Promise<void> {
    const { node, view, constants, emit } = this.deps;
    if (head.frozen) return;
    const since = await servedAt(head, {
      l1QueueEntryOf: (number) => view.entry(number, block, signal),
      delayOf: (number) => view.delay(number, block, signal),
    });
    if (since === undefined || block.timestamp < since + constants.openSeconds + constants.challengeSeconds) return;
    const [last, next] = node.replica.batches;
    if (last === undefined) return;
    const ignored = firstBatch({ number: 0n, timestamp: 0n });
    const data = ROLLUP.encodeFunctionData("freeze", [abiBatch(last.batch), abiBatch(next?.batch ?? ignored)]);
    const sent = await this.send(`rollup:freeze:${last.hash}:${head.number}`, data, signal);
    if (typeof sent === "string" || sent.known || !sent.outcome.succeeded) return;
    emit({ kind: "freeze_sent", number: last.batch.number, transactionHash: sent.outcome.hash });
  }

  /**
   * Withdraws this account's fraud proof rewards. The balance is checked only once per head batch, because a reward is
   * earned by a proof, and every proof changes the head.
   */
  private async withdraw({ block, headHash }: RollupAt, signal: AbortSignal): Promise<void> {
    const { view, txManager, payout, emit } = this.deps;
    if (this.rewardSeenAt === headHash) return;
    const amount = await view.reward(txManager.address, block, signal);
    if (amount > 0n) {
      const data = ROLLUP.encodeFunctionData("withdraw", [ZeroAddress, payout]);
      const sent = await this.send(`rollup:reward:${block.number}`, data, signal);
      if (typeof sent === "string") return;
      if (sent.outcome.succeeded && !sent.known) {
        emit({ kind: "reward_withdrawn", amount, transactionHash: sent.outcome.hash });
      }
    }
    this.rewardSeenAt = headHash;
  }

  private send(key: string, data: string, signal: AbortSignal): Promise<Sent> {
    const { reader, txManager, store } = this.deps;
    return sendOnce({ reader, txManager, store, rollup: this.rollup }, key, data, signal);
  }
}
