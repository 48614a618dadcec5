import { ZeroAddress } from "ethers";
import type { FunctionTaking, Returned } from "../../../protocol/contractAbi";
import { ContractRevert } from "../../../runtime/errors";
import type { ChainReader, Clock, TxManager } from "../../../runtime/ports";
import type { Store } from "../../store/store";
import { submitAttempt } from "../../store/submitAttempt";
import type { Authority } from "./authorityEpochs";
import type { Emit } from "../cassiniEvents";
import { turnOf, type Participant } from "../deliverer/deliveryPlan";
import { gasLimitFor } from "../../../runtime/txManager/fees/gasLimit";
import { VALIDATOR_REGISTRY, type ValidatorRegistryAbi } from "../../../protocol/abi/validatorRegistry";
import { resubmissionMsOn, turnMsOn } from "../../../runtime/chain/blockTime";
import { decodeCallResult, revertName, revertOf } from "../../../runtime/chain/callResult";
import { msUntil } from "../chainTime";
import type { SignerSets } from "../signerSets";

/** The seed of the pseudorandom order in which validators take turns to publish an epoch. */
const PUBLICATION_TURN = "0x7075626c69636174696f6e";

/**
 * Publishes the registry's validator set as the authority gateway's next epoch, as soon as the registry allows it. That
 * happens after the set has changed, or when it must be renewed before it expires.
 *
 * Before publishing, it moves eligible standby validators into the active set, one per turn. Doing so earlier would
 * gain nothing, because the signer set changes only with a new epoch. The first epoch is published during deployment
 * instead.
 */
export class EpochPublisher {
  private since: { readonly at: string; readonly time: number } | undefined;
  /**
   * The standby validators that this relayer has tried to move into the active set since epoch `after`. Each is tried
   * only once.
   */
  private tried: { readonly after: bigint; readonly operators: Set<string> } | undefined;
  private published: { readonly after: bigint; readonly time: number } | undefined;
  private rejected = "";

  constructor(
    private readonly authority: Authority & { readonly registry: string },
    private readonly deps: {
      readonly reader: ChainReader;
      readonly txManager: TxManager;
      readonly store: Store;
      readonly sets: SignerSets;
      readonly clock: Clock;
      readonly emit: Emit;
      readonly operator: Participant;
      readonly staggerMs: number;
      readonly resubmissionTimeoutMs: number;
    },
  ) {}

  /** @returns The number of milliseconds until the next step is due, unless the registry changes first. */
  async step(signal: AbortSignal): Promise<number> {
    const latest = await this.view("latestEpoch", signal);
    const from = await this.view("publishableFrom", signal);
    const dueMs = latest === 0n ? Infinity : await msUntil(from, this.deps, signal);
    if (dueMs === 0) await this.takeTurn(latest, signal);
    else this.since = undefined;
    return dueMs;
  }

  private async takeTurn(latest: bigint, signal: AbortSignal): Promise<void> {
    const { clock, reader, staggerMs, resubmissionTimeoutMs } = this.deps;
    const timeoutMs = resubmissionMsOn(reader, resubmissionTimeoutMs);
    // After a successful publication, the RPC endpoint may lag or a reorg may have undone it. Wait before retrying.
    if (this.published?.after === latest && clock.monotonic() < this.published.time + timeoutMs) return;
    const standby = await this.nextActiveSetCandidate(latest, signal);
    const at = `${latest}:${standby ?? ""}`;
    if (this.since?.at !== at) this.since = { at, time: clock.monotonic() };
    const turn = await this.turn(latest, signal);
    if (clock.monotonic() < this.since.time + turn * turnMsOn(reader, staggerMs)) return;
    if (standby === undefined) await this.publish(latest, signal);
    else await this.enterActiveSet(latest, standby, signal);
  }

  private async nextActiveSetCandidate(latest: bigint, signal: AbortSignal): Promise<string | undefined> {
    if (this.tried?.after !== latest) this.tried = { after: latest, operators: new Set() };
    const operator = await this.view("nextActiveSetCandidate", signal);
    return operator === ZeroAddress || this.tried.operators.has(operator) ? undefined : operator;
  }

  private async view<Name extends FunctionTaking<ValidatorRegistryAbi, []>>(
    name: Name,
    signal: AbortSignal,
  ): Promise<Returned<ValidatorRegistryAbi, Name>> {
    const { reader } = this.deps;
    const data = await reader.cachedCall(this.authority.registry, VALIDATOR_REGISTRY.encodeFunctionData(name), signal);
    return decodeCallResult(VALIDATOR_REGISTRY, name, data);
  }

  private async turn(latest: bigint, signal: AbortSignal): Promise<number> {
    const { sets, operator } = this.deps;
    const set = await sets.of(this.authority, latest, signal);
    return turnOf(PUBLICATION_TURN, { inSeq: this.authority.chainId, ackSeq: latest }, set, operator);
  }

  /** Moves a standby validator into the active set. If that fails, the epoch is published without this validator. */
  private async enterActiveSet(latest: bigint, operator: string, signal: AbortSignal): Promise<void> {
    const { reader, txManager, store, emit } = this.deps;
    const { registry, chainId } = this.authority;
    const data = VALIDATOR_REGISTRY.encodeFunctionData("enterActiveSet", [operator]);
    const gas = await reader.estimateGas({ from: txManager.address, to: registry, data }, signal).catch(revertOf);
    this.tried?.operators.add(operator);
    if (gas instanceof ContractRevert) return;
    const key = `activate:${registry.toLowerCase()}:${latest}:${operator.toLowerCase()}`;
    const outcome = await submitAttempt(
      store,
      txManager,
      { chainId, key, to: registry, data, gasLimit: gasLimitFor(gas) },
      signal,
    );
    if (outcome.succeeded) {
      emit({ kind: "active_set_entered", target: this.authority, operator, transactionHash: outcome.hash });
    }
  }

  private async publish(latest: bigint, signal: AbortSignal): Promise<void> {
    const { reader, txManager, store, clock, emit } = this.deps;
    const { registry, chainId } = this.authority;
    const data = VALIDATOR_REGISTRY.encodeFunctionData("publishEpoch");
    const gas = await reader.estimateGas({ from: txManager.address, to: registry, data }, signal).catch(revertOf);
    if (gas instanceof ContractRevert) {
      const reason = revertName(VALIDATOR_REGISTRY, gas);
      // Another validator was faster, the set change was undone, or the chain's clock lags. Wait for the next turn.
      this.since = undefined;
      if (reason !== "PublishedTooEarly") this.reject(latest, reason);
      return;
    }
    const key = `publish:${registry.toLowerCase()}:${latest}`;
    const call = { chainId, key, to: registry, data, gasLimit: gasLimitFor(gas) };
    const outcome = await submitAttempt(store, txManager, call, signal);
    this.since = undefined;
    if (!outcome.succeeded || this.published?.after === latest) return;
    this.published = { after: latest, time: clock.monotonic() };
    emit({ kind: "epoch_published", target: this.authority, after: latest, transactionHash: outcome.hash });
  }

  /** Emits a `publication_rejected` event, unless the previous one had the same epoch and reason. */
  private reject(latest: bigint, reason: string): void {
    if (this.rejected === `${latest}:${reason}`) return;
    this.rejected = `${latest}:${reason}`;
    this.deps.emit({ kind: "publication_rejected", target: this.authority, after: latest, reason });
  }
}
