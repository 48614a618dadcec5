import { ZeroAddress, keccak256 } from "ethers";
import { VALIDATOR_REGISTRY, type ValidatorRegistryAbi } from "../../protocol/abi/validatorRegistry";
import type { Views } from "../../protocol/contractAbi";
import { turnMsOn } from "../../runtime/chain/blockTime";
import { decodeCallResult, revertOf } from "../../runtime/chain/callResult";
import { ContractRevert } from "../../runtime/errors";
import type { TransactionOutcome, TxManager } from "../../runtime/ports";
import { gasLimitFor } from "../../runtime/txManager/fees/gasLimit";
import { turnOf } from "../cassini/deliverer/deliveryPlan";
import { ContractView } from "../layer2/contract/contractView";
import type { Evidence } from "../store/repositories/evidenceRepository";
import { submitAttempt } from "../store/submitAttempt";
import { attemptAll } from "./attemptAll";
import type { EvidenceDeps, HomeChain } from "./evidenceDeps";
import type { Examiner } from "./examiner";
import { encodeProof } from "./proofs";

/**
 * The part of a turn that does not depend on the block time. It covers the time for which one relayer may see an offense
 * before another does.
 */
export const TURN_MS = 30_000;
/** The seed of the pseudorandom order in which relayers take turns to pause the lanes. */
const PAUSE_TURN = "0x7061757365";

/**
 * Submits the proofs of open evidence to the home chain.
 *
 * A reporter receives no reward, so there is nothing to race for. Relayers take turns instead, in an order that differs
 * for each offender, and each one simulates the proof at its turn. Normally only the first of them pays for gas.
 */
export class Reporter {
  /** The time of this relayer's next turn in Unix milliseconds, and the length of a round, by the seed of the order. */
  private readonly turns = new Map<string, { next: number; readonly roundMs: number }>();

  /** @param needsOwnValidator Submits no proof while none of this relayer's signing keys is registered. */
  constructor(
    private readonly home: HomeChain,
    private readonly txManager: TxManager,
    private readonly examiner: Pick<Examiner, "recheck">,
    private readonly deps: Pick<EvidenceDeps, "ownKeys" | "store" | "clock" | "log" | "metrics">,
    private readonly needsOwnValidator: boolean,
  ) {}

  async step(signal: AbortSignal): Promise<void> {
    const all = await this.deps.store.evidence.all();
    if (all.length === 0) return;
    const reports = all.map((evidence) => async () => {
      const { validator, status, isOwn, foundAt } = evidence;
      // Evidence against the operator's own validator means a stolen key, and submitting it would forfeit the collateral.
      if (status !== "open" || isOwn) this.turns.delete(validator);
      else await this.inTurn(validator, foundAt, () => this.report(evidence, signal), signal);
    });
    await attemptAll([...reports, () => this.pauseIfDue(signal)], signal);
  }

  private async pauseIfDue(signal: AbortSignal): Promise<void> {
    const { reader, registry } = this.home;
    const response = await reader.cachedCall(registry, VALIDATOR_REGISTRY.encodeFunctionData("pauseDue"), signal);
    if (!decodeCallResult(VALIDATOR_REGISTRY, "pauseDue", response)) this.turns.delete(PAUSE_TURN);
    else await this.inTurn(PAUSE_TURN, this.deps.clock.now(), () => this.pauseLanes(signal), signal);
  }

  /** Runs `act` if this relayer's turn has come, and then waits for the next round unless `act` has thrown. */
  private async inTurn(seed: string, since: number, act: () => Promise<void>, signal: AbortSignal): Promise<void> {
    const { clock } = this.deps;
    const turn = this.turns.get(seed) ?? (await this.firstTurn(seed, since, signal));
    this.turns.set(seed, turn);
    if (clock.now() < turn.next) return;
    await act();
    turn.next += turn.roundMs * (1 + Math.floor((clock.now() - turn.next) / turn.roundMs));
  }

  private async firstTurn(seed: string, since: number, signal: AbortSignal) {
    const registry = await this.registry(signal);
    const [, signers] = await registry("epochRecord", await registry("latestEpoch"));
    const self = this.deps.ownKeys.find((key) => signers.includes(key)) ?? this.txManager.address;
    const position = { inSeq: this.home.chainId, ackSeq: 0n };
    // Relayers outside the signer set come after its members. They do not know each other, so they may share a turn.
    const place = signers.includes(self)
      ? turnOf(seed, position, signers, self)
      : signers.length + turnOf(seed, position, [...signers, self], self);
    const turnMs = turnMsOn(this.home.reader, TURN_MS);
    return { next: since + place * turnMs, roundMs: (2 * signers.length + 1) * turnMs };
  }

  private async report(evidence: Evidence, signal: AbortSignal): Promise<void> {
    const { log, metrics } = this.deps;
    const { validator, offense } = evidence;
    if (this.needsOwnValidator && !(await this.hasOwnValidator(signal))) {
      return log.warn({ validator, offense }, "slashing proof not sent: this relayer's signing key is not registered");
    }
    const proof = await this.examiner.recheck(evidence, signal);
    if (proof === undefined) return;
    const { contract, data } = encodeProof(proof);
    const to = await (await this.registry(signal))(contract);
    const sent = await this.send(`slash:${validator.toLowerCase()}:${keccak256(data)}`, to, data, signal);
    // A proof fails if another reporter was faster, or if the lane has moved on. The next recheck handles both.
    if (sent instanceof ContractRevert) {
      metrics.evidenceSubmissions.inc({ outcome: "skipped" });
      return log.info({ validator, offense, error: sent }, "slashing proof not sent: its simulation reverted");
    }
    metrics.evidenceSubmissions.inc({ outcome: sent.succeeded ? "slashed" : "reverted" });
    const fields = { validator, offense, transactionHash: sent.hash };
    if (!sent.succeeded) return log.warn(fields, "slashing proof reverted");
    log.warn(fields, "validator slashed");
    await this.pauseLanes(signal);
  }

  /** False while an operator replaces a lost or stolen key, when the offender may be that operator's own validator. */
  private async hasOwnValidator(signal: AbortSignal): Promise<boolean> {
    const registry = await this.registry(signal);
    const keys = await Promise.all(this.deps.ownKeys.map((key) => registry("keyOf", key)));
    return keys.some(({ operator }) => operator !== ZeroAddress);
  }

  /**
   * Pauses the lanes if a third of the signer set has been slashed. A slash does this itself if it has enough gas, but
   * it also succeeds without, so its gas estimate may not cover the pause.
   */
  private async pauseLanes(signal: AbortSignal): Promise<void> {
    const { clock, log } = this.deps;
    const data = VALIDATOR_REGISTRY.encodeFunctionData("pauseLanes");
    const sent = await this.send(`slash:pause:${clock.now()}`, this.home.registry, data, signal);
    if (!(sent instanceof ContractRevert) && sent.succeeded) {
      log.warn({ transactionHash: sent.hash }, "lanes paused: a third of the signer set is slashed");
    }
  }

  /** Simulates a call, and sends it unless it reverts. */
  private async send(
    key: string,
    to: string,
    data: string,
    signal: AbortSignal,
  ): Promise<TransactionOutcome | ContractRevert> {
    const { home, txManager } = this;
    const gas = await home.reader.estimateGas({ from: txManager.address, to, data }, signal).catch(revertOf);
    if (gas instanceof ContractRevert) return gas;
    const call = { chainId: home.chainId, key, to, data, gasLimit: gasLimitFor(gas) };
    return submitAttempt(this.deps.store, txManager, call, signal);
  }

  private async registry(signal: AbortSignal): Promise<Views<ValidatorRegistryAbi>> {
    const { reader, registry } = this.home;
    const view = new ContractView(VALIDATOR_REGISTRY, registry, reader);
    const block = await reader.finalized(signal);
    return (name, ...args) => view.read(name, args, block, signal);
  }
}
