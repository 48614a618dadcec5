import type { StateReader, VerifiedBlock } from "../../../runtime/ports";
import { GATEWAY, type GatewayAbi } from "../../../protocol/abi/gateway";
import { ContractView } from "../contract/contractView";

/** Signer set of an epoch that certifies batches. */
export interface CertifierSet {
  readonly epoch: bigint;
  /** Unix seconds. */
  readonly validUntil: bigint;
  /** Ascending. */
  readonly signers: readonly string[];
}

/** Signer sets of a gateway by epoch, read at final blocks and cached: they never change. */
export class CertifierEpochs {
  private readonly known = new Map<bigint, CertifierSet>();

  private readonly gateway: ContractView<GatewayAbi>;

  constructor(gateway: string, reader: StateReader) {
    this.gateway = new ContractView(GATEWAY, gateway, reader);
  }

  async current(block: VerifiedBlock, signal: AbortSignal): Promise<CertifierSet> {
    const epoch = await this.gateway.read("currentEpoch", [], block, signal);
    return this.of(epoch, block, signal);
  }

  /** Signer set of an epoch; without signers if the epoch does not exist. */
  async of(epoch: bigint, block: VerifiedBlock, signal: AbortSignal): Promise<CertifierSet> {
    const known = this.known.get(epoch);
    if (known !== undefined) return known;
    const [signers, validUntil] = await Promise.all([
      this.gateway.read("signersOf", [epoch], block, signal),
      this.gateway.read("epochValidUntil", [epoch], block, signal),
    ]);
    const set = { epoch, validUntil, signers: [...signers] };
    if (set.signers.length > 0) this.known.set(epoch, set);
    return set;
  }
}
