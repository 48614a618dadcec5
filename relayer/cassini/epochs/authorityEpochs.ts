import type { Rotation, Target } from "../../../protocol/crosschain/header";
import type { ChainReader, EpochReader, ProvenEpoch } from "../../../runtime/ports";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { type SignerSets, calledEpoch } from "../signerSets";

/**
 * Epochs that a gateway may be behind with a signer set that is still valid: rotations are hours apart, sets are valid
 * for days.
 */
export const EPOCHS_BACK = 32n;

/** The gateway whose epochs all others follow, and the registry that publishes them. */
export interface Authority extends Target {
  /** Absent: the epochs are published in another way, and only the current one can be relayed. */
  readonly registry?: string;
  /** Absent: this operator sends no liveness transactions. */
  readonly liveness?: string;
}

/** Epochs of the authority, as rotations for the other gateways. */
export class AuthorityEpochs {
  private proven: ProvenEpoch | undefined;

  constructor(
    private readonly authority: Authority,
    private readonly reader: ChainReader & EpochReader,
    private readonly sets: SignerSets,
  ) {}

  /**
   * Current epoch at the latest finalized block, proven by storage and code hash: the one that may be signed. Proven
   * again only when a call reports a new epoch, since epochs never change.
   */
  async current(signal: AbortSignal): Promise<ProvenEpoch> {
    const { gateway } = this.authority;
    const epoch = await calledEpoch(this.reader, this.authority, signal);
    if (this.proven?.epoch === epoch) return this.proven;
    const rotation = await this.reader.currentEpoch(gateway, await this.reader.finalized(signal), signal);
    this.proven = rotation;
    return rotation;
  }

  /**
   * Rotation to an epoch; undefined if unknown. The current one is proven, earlier ones are read from the registry by
   * call: they need a quorum's signatures, all made while the epoch was the current one.
   */
  async rotation(epoch: bigint, signal: AbortSignal): Promise<Rotation | undefined> {
    const current = await this.current(signal);
    if (epoch === current.epoch) return current;
    const { registry } = this.authority;
    if (registry === undefined || epoch > current.epoch) return undefined;
    const data = await this.reader.call(
      registry,
      VALIDATOR_REGISTRY.encodeFunctionData("epochRecord", [epoch]),
      signal,
    );
    const [validUntil, signers] = VALIDATOR_REGISTRY.decodeFunctionResult("epochRecord", data);
    return validUntil === 0n ? undefined : { epoch, validUntil, signers: [...signers] };
  }

  /** Signer set of an epoch, read by call; empty if there is none. */
  signers(epoch: bigint, signal: AbortSignal): Promise<readonly string[]> {
    return this.sets.of(this.authority, epoch, signal);
  }
}
