import { LRUCache } from "lru-cache";
import type { Target } from "../../protocol/crosschain/header";
import type { ChainReader, Clock } from "../../runtime/ports";
import { GATEWAY } from "../../protocol/abi/gateway";
import { decodeCallResult } from "../../runtime/chain/callResult";

/** Time for which a set is cached. */
const BELIEVED_MS = 30_000;
const CACHED_SETS = 256;

/**
 * A cache of signer sets by epoch. Each set is read from a single RPC endpoint without verification, and is read again
 * when its cache entry expires. A wrong set can only cause unnecessary or ignored signatures, because the gateway
 * contract verifies every delivery.
 */
export class SignerSets {
  private readonly known = new LRUCache<string, { readonly signers: readonly string[]; readonly until: number }>({
    max: CACHED_SETS,
  });

  constructor(
    private readonly readers: ReadonlyMap<bigint, ChainReader>,
    private readonly clock: Clock,
  ) {}

  /**
   * Returns a gateway's signer set for `epoch`, in ascending order of address. The result is empty if the epoch has no
   * signer set.
   */
  async of(gateway: Target, epoch: bigint, signal: AbortSignal): Promise<readonly string[]> {
    const key = `${gateway.chainId}:${gateway.gateway}:${epoch}`;
    const known = this.known.get(key);
    if (known !== undefined && known.until > this.clock.monotonic()) return known.signers;
    const reader = this.readers.get(gateway.chainId);
    if (reader === undefined) return [];
    // A set that is new or was wrong needs a fresh call. Any other is only checked again.
    const method = known === undefined ? "call" : "cachedCall";
    const data = await reader[method](gateway.gateway, GATEWAY.encodeFunctionData("signersOf", [epoch]), signal);
    const signers = [...decodeCallResult(GATEWAY, "signersOf", data)];
    if (signers.length > 0) this.known.set(key, { signers, until: this.clock.monotonic() + BELIEVED_MS });
    return signers;
  }

  /** Signer set of `epoch` on the first of `gateways` that has one. */
  async ofAny(gateways: readonly Target[], epoch: bigint, signal: AbortSignal): Promise<readonly string[]> {
    for (const gateway of gateways) {
      const signers = await this.of(gateway, epoch, signal);
      if (signers.length > 0) return signers;
    }
    return [];
  }

  /** Removes a signer set from the cache, for use when it has turned out to be wrong. */
  forget(gateway: Target, epoch: bigint): void {
    this.known.delete(`${gateway.chainId}:${gateway.gateway}:${epoch}`);
  }
}

/** Current epoch of a gateway, by a cached call to a single endpoint. */
export async function calledEpoch(reader: ChainReader, { gateway }: Target, signal: AbortSignal): Promise<bigint> {
  const response = await reader.cachedCall(gateway, GATEWAY.encodeFunctionData("currentEpoch"), signal);
  return decodeCallResult(GATEWAY, "currentEpoch", response);
}
