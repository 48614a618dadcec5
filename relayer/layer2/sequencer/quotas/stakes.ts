import type { AbiTypes, Args, ContractAbi, FunctionName, Returned } from "../../../../protocol/contractAbi";
import { COS_STAKING } from "../../../../protocol/abi/cosStaking";
import { GAME_REGISTRY } from "../../../../protocol/abi/gameRegistry";
import { GAME_REVENUE } from "../../../../protocol/abi/gameRevenue";
import { ROLLUP } from "../../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../../protocol/abi/rollupVault";
import { decodeCallResult } from "../../../../runtime/chain/callResult";
import type { ChainReader, Clock } from "../../../../runtime/ports";
import type { StakeSource } from "../sequencerPorts";
import { StakeChanges, type StakeReader } from "./stakeChanges";
import { growingCache } from "../../../../runtime/growingCache";

/**
 * How long a game's developer is cached, and a stake that has been read only once. A second read with the same result
 * rules out a reorg or one wrong response, so that stake is cached until an event changes it.
 */
const TTL_MS = 60_000;
/** The minimum time between two reads of the staking contract's events, and the timeout for one. */
const EVENTS_MS = 15_000;
/** Timeout for a read, and also the delay before a failed read is retried. */
const READ_MS = 5_000;
/** Maximum number of entries in each cache. The least recently used entry is evicted first. */
const MAX_CACHE_ENTRIES = 100_000;

interface Known<Value> {
  readonly value: Value | undefined;
  readonly generation: number;
  /** The monotonic time from which the value is stale. */
  readonly until: number;
}

/** Caches values read from the chain. While reads fail, the last known value is kept. */
class ReadCache<Value> {
  private readonly known = growingCache<string, Known<Value>>(MAX_CACHE_ENTRIES);
  private readonly asked = new Map<string, Promise<void>>();
  /** Values that were requested before the last call of `invalidateAll` are stale. */
  private generation = 0;

  constructor(
    private readonly read: (key: string) => Promise<Value>,
    /** Returns how long a value is cached, given whether the previous read had the same result. */
    private readonly ttlMs: (isConfirmed: boolean) => number,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  /** Returns the last known value, and starts a background refresh if it is stale. */
  last(key: string): Value | undefined {
    const { generation } = this;
    const known = this.known.get(key);
    const isFresh = known?.generation === generation && this.clock.monotonic() < known.until;
    if (isFresh || this.asked.has(key)) return known?.value;
    const keep = (value: Value | undefined, ms: number): void => {
      // The key was invalidated during the read, so the value may already be stale.
      if (this.asked.get(key) !== asking) return;
      this.known.set(key, { value, generation, until: this.clock.monotonic() + ms });
      this.asked.delete(key);
    };
    const asking: Promise<void> = this.read(key).then(
      (value) => keep(value, this.ttlMs(value === known?.value)),
      () => keep(known?.value, READ_MS),
    );
    this.asked.set(key, asking);
    return known?.value;
  }

  async fresh(key: string): Promise<Value | undefined> {
    this.last(key);
    await this.asked.get(key);
    return this.last(key);
  }

  /** Makes the next use of a key read it again. */
  invalidate(key: string): void {
    const known = this.known.get(key);
    if (known !== undefined) this.known.set(key, { ...known, until: -Infinity });
    this.asked.delete(key);
  }

  invalidateAll(): void {
    this.generation += 1;
  }
}

/**
 * Reads stakes from `COSStaking` and game developers from the rollup's game registry. Values are cached and refreshed
 * in the background, so transactions never wait for a read. An owner's stake is read twice when the owner first appears,
 * and then only after an event has changed it, so the number of reads does not grow with the time that players stay.
 */
export class ChainStakes implements StakeSource {
  private readonly stakes: ReadCache<bigint>;
  private readonly developers: ReadCache<string>;
  private readonly changes: StakeChanges;
  /** The latest read of the events, and the monotonic time from which the next one may start. */
  private following = { done: Promise.resolve(), until: -Infinity };
  private registry: string | undefined;
  /** The last known number of games. Game IDs count up from 1, and no game is ever removed. */
  private gameCount = 0n;

  constructor(
    private readonly contracts: { readonly staking: string; readonly rollup: string },
    private readonly reader: Pick<ChainReader, "call"> & StakeReader,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {
    const { staking } = contracts;
    const readStake = (owner: string): Promise<bigint> => this.call(staking, COS_STAKING, "stakedOf", owner);
    this.stakes = new ReadCache(readStake, (isConfirmed) => (isConfirmed ? Infinity : TTL_MS), clock);
    this.developers = new ReadCache(
      (gameId) => this.readDeveloper(gameId),
      () => TTL_MS,
      clock,
    );
    this.changes = new StakeChanges(staking, reader);
  }

  shareOf(owner: string): number {
    void this.follow();
    return this.shareOfStake(this.stakes.last(owner));
  }

  async readShare(owner: string): Promise<number> {
    await this.follow();
    return this.shareOfStake(await this.stakes.fresh(owner));
  }

  developerOf(gameId: bigint): string | undefined {
    return this.developers.last(gameId.toString());
  }

  async hasGame(gameId: bigint): Promise<boolean> {
    if (gameId > this.gameCount) {
      this.gameCount = await this.call(await this.readRegistry(), GAME_REGISTRY, "gameCount");
    }
    return gameId <= this.gameCount;
  }

  /** Reads the staking contract's new events if that is due, and invalidates the stakes that they have changed. */
  private follow(): Promise<void> {
    if (this.clock.monotonic() < this.following.until) return this.following.done;
    const read = async (): Promise<void> => {
      const owners = await this.changes.next(AbortSignal.timeout(EVENTS_MS)).catch(() => []);
      if (owners === undefined) this.stakes.invalidateAll();
      for (const owner of owners ?? []) this.stakes.invalidate(owner);
      this.following = { done, until: this.clock.monotonic() + EVENTS_MS };
    };
    const done: Promise<void> = read();
    this.following = { done, until: Infinity };
    return done;
  }

  /** A stake is read at the latest block, so it can briefly exceed the total at the last finalized one. */
  private shareOfStake(stake = 0n): number {
    const total = this.changes.totalStaked;
    return stake === 0n || total === undefined ? 0 : Math.min(1, Number(stake) / Number(total));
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
