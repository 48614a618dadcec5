import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { POTIONS, deployItemBridge, itemSendId, type ItemBridgeFixture } from "../../../../support/contracts/items";
import { HOME, REMOTE, STATUS } from "../../../../support/contracts/qsc";
import { operationCount } from "../../../../support/operationCount";
import { Random } from "../../../../support/random";

const OPERATIONS = operationCount(2_500);
const DAY = 86_400n;
/** Index of a receiver that refuses ERC-1155; the holders come before it. */
const REJECTING_RECEIVER = 2;

type Side = "home" | "remote";
const OTHER = { home: "remote", remote: "home" } as const;

interface Bucket {
  capacity: bigint;
  /** In pieces times `DAY`, so that no second's refill is rounded. */
  level: bigint;
  at: bigint;
}

interface Item {
  readonly id: bigint;
  readonly balances: Readonly<Record<Side, bigint[]>>;
  readonly buckets: Readonly<Record<Side, Bucket>>;
}

/** A transfer that is under way, or waits for its reclaim. */
interface Transfer {
  readonly sendId: string;
  readonly side: Side;
  readonly item: Item;
  readonly from: number;
  readonly to: number;
  readonly amount: bigint;
  readonly room: bigint;
  hasFailed: boolean;
}

const sum = (values: readonly bigint[]): bigint => values.reduce((total, value) => total + value, 0n);
const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);
const bucketsOf = (capacity: bigint) => ({
  home: { capacity, level: 0n, at: 0n },
  remote: { capacity, level: 0n, at: 0n },
});

/** Both ends with their model: each operation is applied to both, and must have the same result. */
class Run {
  readonly seen = new Set<string>();
  readonly items: readonly Item[];
  private readonly open = new Set<Transfer>();
  private readonly random = new Random(1_155);
  private readonly ends;
  private readonly holders;

  constructor(
    private readonly fixture: ItemBridgeFixture,
    private now: bigint,
  ) {
    const { potion, hero, alice, bob } = fixture;
    const item = (id: bigint, held: bigint, buckets: Item["buckets"]) => ({
      id,
      buckets,
      balances: { home: [held, 0n], remote: [0n, 0n] },
    });
    const heroes = bucketsOf(20n);
    this.items = [item(potion, POTIONS, bucketsOf(1_000n)), item(hero + 1n, 1n, heroes), item(hero + 2n, 1n, heroes)];
    this.holders = [alice, bob];
    this.ends = {
      home: { end: fixture.lockbox, token: fixture.assets, gateway: fixture.homeGateway, chainId: REMOTE },
      remote: { end: fixture.bridged, token: fixture.bridged, gateway: fixture.remoteGateway, chainId: HOME },
    };
  }

  async step(): Promise<void> {
    const { random } = this;
    this.now += BigInt(1 + random.below(3_000));
    await time.setNextBlockTimestamp(this.now);
    const transfer = random.below(6) < this.open.size ? random.pick([...this.open]) : undefined;
    const item = transfer?.item ?? this.items[random.pick([0, 0, 0, 1, 2])]!;
    const side = random.pick(["home", "remote"] as const);
    if (transfer) await (transfer.hasFailed ? this.reclaim(transfer) : this.deliver(transfer));
    else await (random.below(30) === 0 ? this.raise(item, side) : this.send(item, side));
    await this.compare(item, side);
  }

  async compare(item: Item, side: Side): Promise<void> {
    const { lockbox, bridged } = this.fixture;
    const { id, balances } = item;
    const { end, token, chainId } = this.ends[side];
    const owed = sum(balances.remote) + sum([...this.open].map((each) => (each.item === item ? each.amount : 0n)));
    expect(await lockbox.locked(REMOTE, id)).to.equal(owed);
    expect(await bridged["totalSupply(uint256)"](id)).to.equal(sum(balances.remote));
    expect(await token.balanceOfBatch(this.holders, [id, id])).to.deep.equal(balances[side]);
    expect((await end.inboundLimit(chainId, id)).available).to.equal(this.available(item.buckets[side]));
  }

  private level({ capacity, level, at }: Bucket): bigint {
    return level - min(level, (this.now - at) * capacity);
  }

  private available(bucket: Bucket): bigint {
    return (bucket.capacity * DAY - this.level(bucket)) / DAY;
  }

  private fill(bucket: Bucket, amount: bigint): void {
    const level = this.level(bucket) + amount * DAY;
    Object.assign(bucket, { level: level < 0n ? 0n : level, at: this.now });
  }

  private async send(item: Item, side: Side): Promise<void> {
    const { end, chainId } = this.ends[side];
    const bucket = item.buckets[side];
    const from = this.random.below(2);
    const to = this.random.pick([0, 0, 1, 1, REJECTING_RECEIVER]);
    const held = item.balances[side][from]!;
    const amount = min(held || 1n, BigInt(1 + this.random.below(1_200)));
    const receiver = this.holders[to] ?? this.fixture.manager;
    const sent = end.connect(this.holders[from]).send(chainId, receiver, item.id, amount, 0, 0, { gasLimit: 1e6 });
    if (amount > min(held, bucket.capacity)) {
      await expect(sent).to.be.revertedWithCustomError(
        this.fixture.bridged,
        amount > held ? "ERC1155InsufficientBalance" : "ItemAmountOutOfRange",
      );
      return;
    }
    const room = min(bucket.capacity - this.available(bucket), amount);
    if (room > 0n) this.fill(bucket, -room);
    item.balances[side][from] = held - amount;
    this.open.add({ sendId: await itemSendId(end, sent), side, item, from, to, amount, room, hasFailed: false });
  }

  private async deliver(transfer: Transfer): Promise<void> {
    const { sendId, side, item, to, amount } = transfer;
    const { gateway } = this.ends[side];
    const bucket = item.buckets[OTHER[side]];
    await gateway.deliver(sendId, this.ends[OTHER[side]].gateway);
    const outcome = to === REJECTING_RECEIVER ? "refused" : amount > this.available(bucket) ? "limited" : "arrived";
    this.seen.add(`${side} ${outcome}`);
    transfer.hasFailed = outcome !== "arrived";
    expect(await gateway.statusOf(sendId)).to.equal(transfer.hasFailed ? STATUS.failedFinal : STATUS.succeeded);
    if (transfer.hasFailed) return;
    this.fill(bucket, amount);
    item.balances[OTHER[side]][to]! += amount;
    this.open.delete(transfer);
  }

  private async reclaim(transfer: Transfer): Promise<void> {
    const { sendId, side, item, from, amount, room } = transfer;
    const { end, chainId } = this.ends[side];
    const holder = this.holders[from]!;
    const sent = end.reclaim(sendId, holder, chainId, item.id, amount, holder, { gasLimit: 1e6 });
    if (room > this.available(item.buckets[side])) {
      await expect(sent).to.be.revertedWithCustomError(end, "ItemLimitExceeded");
      return;
    }
    await sent;
    this.seen.add(`${side} reclaimed`);
    this.fill(item.buckets[side], room);
    item.balances[side][from]! += amount;
    this.open.delete(transfer);
  }

  private async raise({ id, buckets }: Item, side: Side): Promise<void> {
    const { end, chainId } = this.ends[side];
    this.fill(buckets[side], 0n);
    await end.raiseLimit(chainId, id, ++buckets[side].capacity);
  }
}

describe("ItemBridge: random operations against a reference model", () => {
  it("keeps each item's locked amount equal to the amount minted on the remote chain plus the amount in transit [ITEM-1]", async () => {
    const run = new Run(await deployItemBridge(), BigInt(await time.latest()));
    for (let done = 0; done < OPERATIONS; done++) await run.step();
    for (const item of run.items) for (const side of Object.values(OTHER)) await run.compare(item, side);
    const outcomes = ["arrived", "refused", "limited", "reclaimed"];
    expect([...run.seen]).to.have.members(outcomes.flatMap((outcome) => [`home ${outcome}`, `remote ${outcome}`]));
  });
});
