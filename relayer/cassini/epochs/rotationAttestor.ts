import type { Rotation, Target } from "../../../protocol/crosschain/header";
import type { AttestationSigner } from "../../../runtime/ports";
import type { Store } from "../../store/store";
import { EPOCHS_BACK, type AuthorityEpochs } from "./authorityEpochs";
import type { Emit } from "../cassiniEvents";

/**
 * Signs each finalized epoch of the authority gateway as a rotation for every other gateway, even one that is currently
 * unreachable. To catch up later, such a gateway needs signatures from validators who may have left by then.
 * For the same reason, a replaced key keeps signing rotations for as long as the relayer holds it.
 */
export class RotationAttestor {
  private signed = 0n;

  constructor(
    private readonly targets: readonly Target[],
    private readonly deps: {
      readonly epochs: AuthorityEpochs;
      readonly store: Store;
      readonly signer: AttestationSigner;
      readonly emit: Emit;
    },
  ) {}

  async step(signal: AbortSignal): Promise<void> {
    const rotation = await this.deps.epochs.current(signal);
    if (rotation.epoch === this.signed) return;
    // A gateway accepts signatures from its own current signer set, which may be that of any earlier epoch.
    if (!(await this.wasMemberBefore(rotation.epoch, signal))) return;
    for (const target of this.targets) await this.sign(rotation, target, signal);
    this.signed = rotation.epoch;
  }

  private async wasMemberBefore(epoch: bigint, signal: AbortSignal): Promise<boolean> {
    const { epochs, signer } = this.deps;
    const oldest = epoch > EPOCHS_BACK ? epoch - EPOCHS_BACK : 1n;
    for (let before = epoch - 1n; before >= oldest; before--) {
      if ((await epochs.signers(before, signal)).includes(signer.address)) return true;
    }
    return false;
  }

  private async sign(rotation: Rotation, target: Target, signal: AbortSignal): Promise<void> {
    const { signer, store, emit } = this.deps;
    const own = await store.attestations.rotations(target, rotation.epoch - 1n, { own: true, limit: 64 });
    if (own.some((known) => known.rotation.epoch === rotation.epoch && known.signer === signer.address)) return;
    await store.attestations.signRotation(target, rotation, signer, signal);
    emit({ kind: "rotation_signed", target, rotation });
  }
}
