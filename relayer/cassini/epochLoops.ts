import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import type { Target } from "../../protocol/crosschain/header";
import type { AttestationSigner, TxManager } from "../../runtime/ports";
import { whileSending } from "../../runtime/txManager/whileSending";
import { AuthorityEpochs, type Authority } from "./epochs/authorityEpochs";
import type { Awaited, CassiniChain, CassiniRun } from "./cassiniRun";
import type { Part } from "./cassiniEvents";
import type { Participant } from "./deliverer/deliveryPlan";
import { EpochPublisher } from "./epochs/epochPublisher";
import { targetOf } from "./lane";
import { LivenessKeeper } from "./liveness/livenessKeeper";
import { RotationAttestor } from "./epochs/rotationAttestor";
import { RotationRelay } from "./epochs/rotationRelay";

/**
 * Runs the background loops that keep every gateway's signer set in sync with the validator registry. One loop
 * publishes new epochs, one signs the resulting rotations, and one loop per remote gateway delivers them. A further
 * loop sends the transactions for validator liveness checks.
 */
export class EpochLoops {
  private readonly home: CassiniChain;
  private readonly epochs: AuthorityEpochs;

  constructor(
    private readonly authority: Authority,
    private readonly run: CassiniRun,
  ) {
    this.home = run.chain(authority.chainId);
    this.epochs = new AuthorityEpochs(authority, this.home.reader, run.sets);
  }

  /** Resolves when all loops have ended. */
  async ended(): Promise<void> {
    const { signers, lanes } = this.run.deps;
    const { txManager } = this.home;
    const gateways = gatewaysBut(this.authority, lanes);
    await Promise.all([
      ...(txManager === undefined ? [] : [this.keepAlive(txManager), this.publish(txManager)]),
      ...signers.map((signer) => this.sign(signer, gateways)),
      ...gateways.map((gateway) => this.deliver(gateway)),
    ]);
  }

  private async keepAlive(txManager: TxManager): Promise<void> {
    const { liveness, chainId } = this.authority;
    if (liveness === undefined) return;
    const { lanes } = this.run.deps;
    const fromHome = lanes.filter(({ sourceChainId }) => sourceChainId === chainId);
    const keeper = new LivenessKeeper({ ...this.authority, liveness }, fromHome, {
      ...this.turns,
      reader: this.home.reader,
      txManager,
      operator: this.operator,
      ownKeys: this.run.ownKeys,
    });
    const awaited = { facts: [[this.home, ["liveness", "epoch"]]], listener: this.run.attested.listen() } as const;
    await this.whenever("liveness", awaited, (until) =>
      whileSending(txManager, "liveness", (term) => keeper.step(term), until),
    );
  }

  private async publish(txManager: TxManager): Promise<void> {
    const { registry } = this.authority;
    if (registry === undefined) return;
    const { resubmissionTimeoutMs } = this.run.options;
    const publisher = new EpochPublisher(
      { ...this.authority, registry },
      { ...this.turns, reader: this.home.reader, txManager, operator: this.operator, resubmissionTimeoutMs },
    );
    await this.whenever("epoch publisher", { facts: [[this.home, ["validators"]]] }, (until) =>
      whileSending(txManager, "epoch publisher", (term) => publisher.step(term), until),
    );
  }

  private sign(signer: AttestationSigner, gateways: readonly Target[]): Promise<void> {
    const { store, emit } = this.run.deps;
    const attestor = new RotationAttestor(gateways, { epochs: this.epochs, store, signer, emit });
    return this.whenever("rotation attestor", { facts: [[this.home, ["epoch"]]] }, async (until) => {
      await attestor.step(until);
      return this.epochs.isAwaitingFinality ? 0 : Infinity;
    });
  }

  private async deliver(gateway: Target): Promise<void> {
    const { peers } = this.run.deps;
    const chain = this.run.chain(gateway.chainId);
    const { reader, txManager } = chain;
    if (txManager === undefined) return;
    const operator = this.run.operatorOr(txManager.address);
    const relay = new RotationRelay(gateway, { ...this.turns, epochs: this.epochs, reader, txManager, operator });
    const facts = [this.home, chain].map((each) => [each, ["epoch"]] as const);
    await this.whenever("rotation deliverer", { facts }, async (until) => {
      const isCurrent = await relay.step(peers(), until);
      return isCurrent && !this.epochs.isAwaitingFinality ? Infinity : 0;
    });
  }

  /** The addresses that determine this validator's turn to send transactions on the home chain. */
  private get operator(): Participant {
    return this.run.operatorOr(this.home.payout);
  }

  /** The dependencies shared by all tasks that validators take turns to perform. */
  private get turns() {
    const { deps, sets, options } = this.run;
    const { clock, emit, store } = deps;
    return { sets, clock, emit, store, staggerMs: options.rotationStaggerMs };
  }

  /**
   * Repeats a step whenever something that it awaits has happened, with a pause after each.
   * @param step Resolves to the number of milliseconds until it is due again, or to undefined in a standby, which polls
   * for the sender's lease.
   */
  private whenever(
    part: Part,
    awaited: Pick<Awaited, "facts" | "listener">,
    step: (until: AbortSignal) => Promise<number | undefined>,
  ): Promise<void> {
    const { run } = this;
    const { clock } = run.deps;
    return run.loop(part, async (until) => {
      const since = clock.monotonic();
      const dueMs = (await step(until)) ?? 0;
      const pause = clock.sleep(run.options.rotationMs, until);
      await Promise.all([pause, run.wait({ ...awaited, since, pauseMs: 0, dueMs }, until)]);
    });
  }
}

/** Returns the target gateways of all lanes, except for the authority gateway. */
function gatewaysBut(authority: Target, lanes: readonly LaneEnds[]): readonly Target[] {
  const targets = new Map(lanes.map((lane) => [lane.targetChainId, targetOf(lane)]));
  targets.delete(authority.chainId);
  return [...targets.values()];
}
