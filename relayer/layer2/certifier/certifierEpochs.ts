import { LRUCache } from "lru-cache";
import type { StateReader, VerifiedBlock } from "../../../runtime/ports";
import { GATEWAY, type GatewayAbi } from "../../../protocol/abi/gateway";
import { ContractView } from "../contract/contractView";

const CACHED_SETS = 64;

/** The signer set that certifies batches during one epoch. */
export interface CertifierSet {
  readonly epoch: bigint;
  /** The Unix time in seconds until which the set is valid. */
  readonly validUntil: bigint;
  /** The signers' addresses, in ascending order. */
  readonly signers: readonly string[];
}

/**
 * Reads a gateway's signer sets by epoch at finalized blocks. The sets are cached, because an epoch's set never
 * changes.
 */
export class CertifierEpochs {
  private readonly known = new LRUCache<bigint, CertifierSet>({ max: CACHED_SETS });

  private readonly gateway: ContractView<GatewayAbi>;

  constructor(gateway: string, reader: StateReader) {
    this.gateway = new ContractView(GATEWAY, gateway, reader);
  }

  async current(block: VerifiedBlock, signal: AbortSignal): Promise<CertifierSet> {
    const epoch = await this.gateway.read("currentEpoch", [], block, signal);
    return this.of(epoch, block, signal);
  }

  /** Returns the signer set of an epoch. Its list of signers is empty if the epoch does not exist. */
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
