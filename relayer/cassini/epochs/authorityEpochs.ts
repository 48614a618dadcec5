import type { Rotation, Target } from "../../../protocol/crosschain/header";
import type { ChainReader, EpochReader, ProvenEpoch } from "../../../runtime/ports";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { type SignerSets, calledEpoch } from "../signerSets";

/**
 * The maximum number of epochs by which a gateway can lag and still have a valid signer set. The lag is bounded because
 * rotations are hours apart and a signer set is valid for days.
 */
export const EPOCHS_BACK = 32n;

/**
 * The authority gateway, whose epochs all other gateways follow, together with the validator registry that publishes
 * those epochs.
 */
export interface Authority extends Target {
  /**
   * The address of the validator registry. If absent, epochs are published in some other way, and only the current
   * epoch can be relayed.
   */
  readonly registry?: string;
  /** The address of the `Liveness` contract. If absent, this relayer sends no liveness transactions. */
  readonly liveness?: string;
}

/** Reads the epochs of the authority gateway and provides them as signer set rotations for the other gateways. */
export class AuthorityEpochs {
  /** True if the latest call of `current` found an epoch that is not final yet. */
  isAwaitingFinality = false;
  private proven: ProvenEpoch | undefined;

  constructor(
    private readonly authority: Authority,
    private readonly reader: ChainReader & EpochReader,
    private readonly sets: SignerSets,
  ) {}

  /**
   * Returns the current epoch at the latest finalized block, verified with a storage proof and the gateway's code hash.
   * This is the only epoch whose rotation may be signed. Because an epoch never changes, the proof is repeated only
   * when an `eth_call` reports a different epoch number.
   */
  async current(signal: AbortSignal): Promise<ProvenEpoch> {
    const { gateway } = this.authority;
    const epoch = await calledEpoch(this.reader, this.authority, signal);
    if (this.proven?.epoch !== epoch) {
      this.proven = await this.reader.currentEpoch(gateway, await this.reader.finalized(signal), signal);
    }
    this.isAwaitingFinality = this.proven.epoch !== epoch;
    return this.proven;
  }

  /**
   * Returns the rotation to an epoch, or undefined if the epoch is unknown. The current epoch is verified with a proof.
   * Earlier epochs are read from the registry with an unverified call. This is safe because delivering a rotation
   * requires a quorum of signatures, all of which were made while that epoch was current.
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

  /**
   * Returns the signer set of an epoch, read with an unverified call. The result is empty if the epoch has no signer
   * set.
   */
  signers(epoch: bigint, signal: AbortSignal): Promise<readonly string[]> {
    return this.sets.of(this.authority, epoch, signal);
  }
}
