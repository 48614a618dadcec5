import { concat, keccak256 } from "ethers";
import type { Certificate, RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { quorumProof } from "../../../protocol/crosschain/quorum";
import { whileSending } from "../../../runtime/txManager/whileSending";
import { turnMsOn } from "../../../runtime/chain/blockTime";
import { RelayerError } from "../../../runtime/errors";
import type { ChainReader, Clock, TxManager } from "../../../runtime/ports";
import type { Layer2Store } from "../layer2Store";
import type { CertifierEpochs, CertifierSet } from "./certifierEpochs";
import type { EmitRollup } from "../follower/followerEvents";
import type { Follower } from "../follower/follower";
import { NODE_PAGE } from "../follower/nodeMessages";
import type { KnownBatch } from "../replica/knownBatch";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { abiBatch } from "../contract/rollupCalls";
import type { RollupAt, RollupView } from "../contract/rollupView";
import { sendOnce } from "../contract/sendOnce";

/**
 * The part of a turn to submit a certificate that does not depend on the block time. Validators may notice a batch a
 * whole hint period and a poll apart.
 */
const STAGGER_MS = 9_000;
/**
 * The maximum number of batches tracked as awaiting a certificate, which equals the page size of a peer's response.
 * Older batches can be ignored, because a certificate also covers all earlier batches.
 */
const MAX_PENDING = NODE_PAGE;
/** The number of newest batches that each step checks for an on-chain certificate. */
const CHECKED_AT_ONCE = 4;

/** The validator's signing key, wrapped in the database's protection against equivocation. */
export interface CertifierKey {
  readonly address: string;
  /**
   * Signs and stores a certificate. Rejects with SIGNING_CONFLICT if this key has already signed a different batch with
   * the same number.
   */
  sign(certificate: Certificate, signal: AbortSignal): Promise<unknown>;
}

/**
 * Signs certificates for batches that this node has re-executed, and submits them to the rollup contract once a quorum
 * of validators has signed. A certificate covers all earlier batches, so only the newest batch with a quorum is
 * submitted.
 *
 * Run `step` and `submit` in separate loops. They use different keys, and either one can be unavailable.
 */
export class Certifier {
  /** True if the last attempt to submit found too few signatures for the newest pending batch. */
  lacksQuorum = false;
  /** The pending batches that have already been signed, as `hash:epoch` keys. */
  private signed = new Set<string>();
  /** Highest batch known to be certified on chain. */
  private certifiedTo = -1n;
  private isRefreshed = false;
  private turn: { readonly hash: string; readonly since: number } | undefined;

  constructor(
    private readonly rollup: RollupTarget,
    private readonly deps: {
      readonly node: Pick<Follower, "at" | "replica">;
      readonly epochs: Pick<CertifierEpochs, "current">;
      readonly view: Pick<RollupView, "isCertified">;
      /** The validator's signing keys, of which there are two during a key rotation. Absent if it does not sign. */
      readonly signers?: readonly CertifierKey[];
      /** Absent if this process does not send. */
      readonly txManager?: TxManager;
      readonly reader: Pick<ChainReader, "estimateGas" | "blockMs">;
      readonly store: Layer2Store;
      readonly clock: Pick<Clock, "monotonic">;
      readonly emit: EmitRollup;
      readonly staggerMs?: number;
    },
  ) {}

  /** Newest executed batches that are neither final nor certified, oldest first. */
  get pending(): readonly KnownBatch[] {
    const newest = this.deps.node.replica.newest(MAX_PENDING);
    return newest.filter(({ batch }) => batch.number > 0n && batch.number > this.certifiedTo);
  }

  /** Signs the pending batches that this validator has not signed yet. */
  async step(signal: AbortSignal): Promise<void> {
    const { node, epochs } = this.deps;
    const { at } = node;
    if (at === undefined || at.head.frozen) return;
    await this.refresh(at, signal);
    this.isRefreshed = true;
    const { pending } = this;
    if (pending.length === 0) return;
    await this.sign(pending, await epochs.current(at.block, signal), signal);
  }

  /**
   * Submits the newest pending batch that has a quorum if it is this validator's turn, and waits for the transaction's
   * outcome. That wait lasts for as long as the sender's remote signer is unavailable.
   */
  async submit(signal: AbortSignal): Promise<void> {
    const { node, epochs, txManager } = this.deps;
    const { at } = node;
    if (txManager === undefined || at === undefined || at.head.frozen) return;
    // Until `step` has run, batches that were certified before a restart would still count as pending.
    if (!this.isRefreshed || this.pending.length === 0) return;
    const set = await epochs.current(at.block, signal);
    await whileSending(txManager, "certifier", (term) => this.send(txManager, this.pending, set, term), signal);
  }

  /** Returns this validator's key in a signer set, or undefined if it is not a member. */
  private keyIn(set: readonly string[]): CertifierKey | undefined {
    return this.deps.signers?.find(({ address }) => set.includes(address));
  }

  /**
   * Updates the number of the highest batch that is certified on chain. If that batch was rolled back, earlier batches
   * become pending again.
   */
  private async refresh({ block }: RollupAt, signal: AbortSignal): Promise<void> {
    const { node, view } = this.deps;
    if (this.certifiedTo > node.replica.at.batch.number) this.certifiedTo = -1n;
    for (const { batch, hash } of this.pending.slice(-CHECKED_AT_ONCE).reverse()) {
      if (!(await view.isCertified(hash, block, signal))) continue;
      this.certifiedTo = batch.number;
      this.deps.emit({ kind: "certified_on_chain", number: batch.number });
      return;
    }
  }

  private async sign(
    pending: readonly KnownBatch[],
    { epoch, signers }: CertifierSet,
    signal: AbortSignal,
  ): Promise<void> {
    const { emit } = this.deps;
    const signer = this.keyIn(signers);
    if (signer === undefined) return;
    for (const { batch, hash } of pending) {
      signal.throwIfAborted();
      const key = `${hash}:${epoch}`;
      if (this.signed.has(key)) continue;
      const certificate = { batchHash: hash, number: batch.number, epoch };
      try {
        await signer.sign(certificate, signal);
        emit({ kind: "certificate_signed", ...certificate });
      } catch (error) {
        if (!(error instanceof RelayerError) || error.code !== "SIGNING_CONFLICT") throw error;
        emit({ kind: "certifying_rejected", number: batch.number, batchHash: hash, error });
      }
      this.signed.add(key);
    }
    this.signed = new Set(pending.map(({ hash }) => `${hash}:${epoch}`));
  }

  private async send(
    txManager: TxManager,
    pending: readonly KnownBatch[],
    set: CertifierSet,
    signal: AbortSignal,
  ): Promise<void> {
    const { store, emit } = this.deps;
    for (const { batch, hash } of [...pending].reverse()) {
      const signatures = await store.rollup.signaturesOf(this.rollup, hash, set.epoch);
      const proof = quorumProof(set.signers, signatures);
      if (hash === pending.at(-1)?.hash) this.lacksQuorum = proof === undefined;
      if (proof === undefined) continue;
      if (!this.isTurn(hash, set)) return;
      const data = ROLLUP.encodeFunctionData("certify", [abiBatch(batch), set.epoch, proof.signers, proof.signatures]);
      const sent = await sendOnce(
        { ...this.deps, txManager, rollup: this.rollup },
        `rollup:certify:${hash}`,
        data,
        signal,
      );
      if (typeof sent === "string" || !sent.outcome.succeeded) return;
      this.certifiedTo = batch.number;
      if (!sent.known) {
        emit({ kind: "certified", number: batch.number, batchHash: hash, transactionHash: sent.outcome.hash });
      }
      return;
    }
  }

  /**
   * Returns true if it is this validator's turn to submit the certificate. The order is derived from the batch hash,
   * and an offline validator delays the submission by one turn.
   */
  private isTurn(hash: string, { signers }: CertifierSet): boolean {
    const { txManager, clock, reader, staggerMs = STAGGER_MS } = this.deps;
    const now = clock.monotonic();
    if (this.turn?.hash !== hash) this.turn = { hash, since: now };
    const order = [...signers].sort((a, b) => (rankOf(hash, a) < rankOf(hash, b) ? -1 : 1));
    const place = order.indexOf(this.keyIn(signers)?.address ?? txManager?.address ?? "");
    const turns = place < 0 ? order.length : place;
    return now - this.turn.since >= turns * turnMsOn(reader, staggerMs);
  }
}

function rankOf(hash: string, signer: string): string {
  return keccak256(concat([hash, signer]));
}
