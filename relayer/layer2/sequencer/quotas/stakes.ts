import type { AbiTypes, Args, ContractAbi, FunctionName, Returned } from "../../../../protocol/contractAbi";
import { COS_STAKING } from "../../../../protocol/abi/cosStaking";
import { GAME_REGISTRY } from "../../../../protocol/abi/gameRegistry";
import { GAME_REVENUE } from "../../../../protocol/abi/gameRevenue";
import { ROLLUP } from "../../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../../protocol/abi/rollupVault";
import { decodeCallResult } from "../../../../runtime/chain/callResult";
import type { ChainReader, Clock } from "../../../../runtime/ports";
import type { StakeSource } from "../sequencerPorts";
import { growingCache } from "../../../../runtime/growingCache";

/** How long a value read from the chain is cached. */
const CACHE_TTL_MS = 60_000;
/** Timeout for a read, and also the delay before a failed read is retried. */
const READ_MS = 5_000;
/** Maximum number of entries in each cache. The least recently used entry is evicted first. */
const MAX_CACHE_ENTRIES = 100_000;

/**
 * Caches values read from the chain, refreshing each at most once a minute. While reads fail, the last known value is
 * kept.
 */
class ReadCache<Value> {
  private readonly known = growingCache<string, { readonly value: Value | undefined; readonly until: number }>(
    MAX_CACHE_ENTRIES,
  );
  private readonly asked = new Map<string, Promise<void>>();

  constructor(
    private readonly read: (key: string) => Promise<Value>,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /** Returns the last known value, and starts a background refresh if it is stale. */
  last(key: string): Value | undefined {
    const { value, until = -Infinity } = this.known.get(key) ?? {};
    if (this.clock.monotonic() < until || this.asked.has(key)) return value;
    const keep = (read: Value | undefined, ms: number): void => {
      this.known.set(key, { value: read, until: this.clock.monotonic() + ms });
      this.asked.delete(key);
    };
    this.asked.set(
      key,
      this.read(key).then(
        (read) => keep(read, CACHE_TTL_MS),
        () => keep(value, READ_MS),
      ),
    );
    return value;
  }

  async fresh(key: string): Promise<Value | undefined> {
    this.last(key);
    await this.asked.get(key);
    return this.last(key);
  }
}

/**
 * Reads stakes from `COSStaking` and game developers from the rollup's game registry. Values are cached and refreshed
 * in the background, so transactions never wait for a read.
 */
export class ChainStakes implements StakeSource {
  private readonly shares: ReadCache<number>;
  private readonly developers: ReadCache<string>;
  private registry: string | undefined;
  /** The last known number of games. Game IDs count up from 1, and no game is ever removed. */
  private gameCount = 0n;

  constructor(
    private readonly contracts: { readonly staking: string; readonly rollup: string },
    private readonly reader: Pick<ChainReader, "call">,
    clock: Pick<Clock, "monotonic">,
  ) {
    const total = new ReadCache(() => this.call(contracts.staking, COS_STAKING, "totalStaked"), clock);
    this.shares = new ReadCache(async (owner) => {
      const stake = await this.call(contracts.staking, COS_STAKING, "stakedOf", owner);
      if (stake === 0n) return 0;
      const all = await total.fresh("all");
      if (all === undefined) {
        throw new Error(
          `cannot calculate the stake-based quota of ${owner}, because reading totalStaked from the staking ` +
            "contract failed",
        );
      }
      return Math.min(1, Number(stake) / Number(all));
    }, clock);
    this.developers = new ReadCache((gameId) => this.readDeveloper(gameId), clock);
  }

  shareOf(owner: string): number {
    return this.shares.last(owner) ?? 0;
  }

  async readShare(owner: string): Promise<number> {
    return (await this.shares.fresh(owner)) ?? 0;
  }

  developerOf(gameId: bigint): string | undefined {
    return this.developers.last(gameId.toString());
  }

  async hasGame(gameId: bigint): Promise<boolean> {
    if (gameId > this.gameCount)
      this.gameCount = await this.call(await this.readRegistry(), GAME_REGISTRY, "gameCount");
    return gameId <= this.gameCount;
  }

  private async readDeveloper(gameId: string): Promise<string> {
    const { developer } = await this.call(await this.readRegistry(), GAME_REGISTRY, "gameOf", BigInt(gameId));
    return developer.toLowerCase();
  }

  private async readRegistry(): Promise<string> {
    if (this.registry === undefined) {
      const vault = await this.call(this.contracts.rollup, ROLLUP, "vault");
      const revenue = await this.call(vault, ROLLUP_VAULT, "REVENUE");
      this.registry = await this.call(revenue, GAME_REVENUE, "REGISTRY");
    }
    return this.registry;
  }

  private async call<Abi extends AbiTypes, Name extends FunctionName<Abi>>(
    to: string,
    abi: ContractAbi<Abi>,
    name: Name,
    ...args: Args<Abi, Name>
  ): Promise<Returned<Abi, Name>> {
    const response = await this.reader.call(to, abi.encodeFunctionData(name, args), AbortSignal.timeout(READ_MS));
    return decodeCallResult(abi, name, response);
  }
}

/** A stake source that reports no stakes, used when no staking contract is configured. */
export const NO_STAKES: StakeSource = {
  shareOf: () => 0,
  readShare: async () => 0,
  developerOf: () => undefined,
  hasGame: async () => false,
};
