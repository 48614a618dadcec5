import { hexlify } from "ethers";
import { LRUCache } from "lru-cache";
import { COS_STAKING } from "../../../../protocol/abi/cosStaking";
import { contractAnswer } from "../../../../runtime/chain/contractAnswer";
import type { ChainReader, Clock } from "../../../../runtime/ports";
import { addressKey } from "../execution/ownerIndex";
import type { StakeSource } from "../sequencerPorts";

/** Time for which a stake is cached. */
const KEPT_MS = 60_000;
/** Time limit of a read, and the pause after a failed one. */
const READ_MS = 5_000;
/** Most owners in memory; the least recently used one is dropped first. */
const MAX_OWNERS = 100_000;

interface Known {
  readonly stake: bigint;
  readonly until: number;
}

/**
 * Stakes from `COSStaking`, read at most once a minute: quotas may lag by that much. While reads fail, an owner keeps
 * its last stake; one that was never read has none.
 */
export class ChainStakes implements StakeSource {
  private readonly known = new LRUCache<string, Known>({ max: MAX_OWNERS });
  private readonly asked = new Map<string, Promise<bigint>>();

  constructor(
    private readonly staking: string,
    private readonly reader: Pick<ChainReader, "call">,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  stakeOf(owner: Uint8Array): Promise<bigint> {
    const key = addressKey(owner);
    const known = this.known.get(key);
    if (known !== undefined && this.clock.monotonic() < known.until) return Promise.resolve(known.stake);
    const asked = this.asked.get(key) ?? this.ask(key, owner).finally(() => this.asked.delete(key));
    this.asked.set(key, asked);
    // Known owners get the old value while the new one is read.
    return known === undefined ? asked : Promise.resolve(known.stake);
  }

  private async ask(key: string, owner: Uint8Array): Promise<bigint> {
    const data = COS_STAKING.encodeFunctionData("stakedOf", [hexlify(owner)]);
    const read = await this.reader
      .call(this.staking, data, AbortSignal.timeout(READ_MS))
      .then((answer) => contractAnswer<bigint>(COS_STAKING, "stakedOf", answer))
      .catch(() => undefined);
    const stake = read ?? this.known.get(key)?.stake ?? 0n;
    this.known.set(key, { stake, until: this.clock.monotonic() + (read === undefined ? READ_MS : KEPT_MS) });
    return stake;
  }
}

/** Used without a staking contract. */
export const NO_STAKES: StakeSource = { stakeOf: async () => 0n };
