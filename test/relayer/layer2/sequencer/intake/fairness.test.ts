import { expect } from "chai";
import { Mempool, type Waiting } from "../../../../../relayer/layer2/sequencer/intake/mempool";
import { Quotas, unitsOf, unitsOfGas, type Payer } from "../../../../../relayer/layer2/sequencer/intake/quotas";

interface Item extends Waiting {
  readonly name: string;
}

const item = (line: string, name: string, change: Partial<Item> = {}): Item => ({
  ...{ line, name, favoured: false, units: 1, bytesHeld: 10 },
  ...change,
});

const many = (line: string, count: number, change: Partial<Item> = {}): readonly Item[] =>
  Array.from({ length: count }, (_, i) => item(line, `${line}${i}`, change));

const LIMITS = { transactions: 100, bytes: 100_000 };
const names = (items: readonly Item[]): readonly string[] => items.map(({ name }) => name);

/** Takes up to `count` items; each costs `extra` more than was known. */
function take(pool: Mempool<Item>, count: number, extra: (item: Item) => number = () => 0): readonly Item[] {
  const taken: Item[] = [];
  for (let next = pool.next(); next !== undefined; next = taken.length < count ? pool.next() : undefined) {
    taken.push(next);
    pool.charge(next, extra(next));
  }
  return taken;
}

describe("mempool", () => {
  it("serves lines by turns, each in its own order", () => {
    const pool = new Mempool<Item>(LIMITS);
    for (const each of [...many("flood", 50), ...many("a", 2), ...many("b", 2)]) pool.add(each);
    const taken = names(take(pool, 12));
    for (const name of ["a0", "a1", "b0", "b1"]) expect(taken).to.include(name);
    expect(taken.filter((name) => name.startsWith("flood"))).to.deep.equal(names(many("flood", 8)));
    expect(pool.length).to.equal(42);
  });

  it("gives those who pay every other turn, however many do not", () => {
    const pool = new Mempool<Item>(LIMITS);
    for (let line = 0; line < 60; line++) pool.add(item(`free${line}`, `free${line}`));
    for (const each of many("staked", 10, { favoured: true })) pool.add(each);
    const taken = names(take(pool, 20));
    expect(taken.filter((name) => name.startsWith("staked"))).to.have.length(10);
  });

  it("lets those who pay go first until they have had as much time as a heavy move that nobody paid for", () => {
    const pool = new Mempool<Item>(LIMITS);
    for (let line = 0; line < 12; line++) pool.add(item(`heavy${line}`, `heavy${line}`));
    take(pool, 1, () => 476);
    for (const each of many("staked", 50, { favoured: true })) pool.add(each);
    expect(names(take(pool, 50))).to.deep.equal(names(many("staked", 50)));
  });

  it("serves a line whose items cost more than was known after all others", () => {
    const pool = new Mempool<Item>(LIMITS);
    for (const each of [...many("heavy", 20), ...many("light", 20)]) pool.add(each);
    const taken = names(take(pool, 22, ({ line }) => (line === "heavy" ? 476 : 0)));
    expect(taken.filter((name) => name.startsWith("heavy"))).to.deep.equal(["heavy0", "heavy1"]);
  });

  it("drops the last one of the longest line that nobody paid for when it is full", () => {
    const pool = new Mempool<Item>({ transactions: 6, bytes: 100_000 });
    for (const each of [...many("staked", 3, { favoured: true }), ...many("flood", 3)]) pool.add(each);
    expect(names(pool.add(item("late", "late0")))).to.deep.equal(["flood2"]);
    expect(names(pool.add(item("staked", "staked3", { favoured: true })))).to.deep.equal(["flood1"]);
    expect(pool.length).to.equal(6);
  });

  it("holds no more bytes than it may", () => {
    const pool = new Mempool<Item>({ transactions: 100, bytes: 25 });
    pool.add(item("a", "a0"));
    pool.add(item("a", "a1"));
    expect(names(pool.add(item("b", "b0")))).to.deep.equal(["a1"]);
    expect(pool.bytes).to.equal(20);
  });
});

describe("quotas", () => {
  const clock = { time: 0, monotonic: () => clock.time };
  const terms = { free: 1, perStakedCos: 2, most: 50, burstSeconds: 3, sponsored: new Map([[7n, 10]]) };
  const COS = 10n ** 18n;

  const payer = (change: Partial<NonNullable<Payer["signer"]>> = {}, source = "here"): Payer => ({
    source,
    signer: { owner: "a", stake: 0n, origin: "deposit 1", gameId: undefined, ...change },
  });

  /** Counts transactions by the kind of quota that paid for them. */
  const paidBy = (quotas: Quotas, count: number, from: (i: number) => Payer): Record<string, number> => {
    const counts: Record<string, number> = {};
    for (let i = 0; i < count; i++) {
      const by = quotas.take(from(i), 1)?.by ?? "nobody";
      counts[by] = (counts[by] ?? 0) + 1;
    }
    return counts;
  };

  beforeEach(() => (clock.time = 0));

  it("lets an owner send what its stake gives, then what is free, and again as time goes by", () => {
    const quotas = new Quotas(terms, clock);
    const staked = payer({ stake: 4n * COS });
    expect(paidBy(quotas, 40, () => staked)).to.deep.equal({ stake: 24, free: 3, nobody: 13 });
    clock.time = 1_000;
    expect(paidBy(quotas, 40, () => staked)).to.deep.equal({ stake: 8, free: 1, nobody: 31 });
    const rich = payer({ owner: "b", stake: 10n ** 24n, origin: "deposit 2" }, "there");
    expect(paidBy(quotas, 151, () => rich)).to.deep.equal({ stake: 150, free: 1 });
  });

  it("uses up a sponsor's quota first, then the player's own", () => {
    const quotas = new Quotas(terms, clock);
    expect(paidBy(quotas, 34, () => payer({ gameId: 7n }))).to.deep.equal({ sponsor: 30, free: 3, nobody: 1 });
    expect(quotas.take(payer({ gameId: 8n, origin: "deposit 2" }, "there"), 1)?.by).to.equal("free");
  });

  it("gives nothing to new owners at an address that has used up what is free, nor elsewhere by the same deposit", () => {
    const quotas = new Quotas(terms, clock);
    const owners = (i: number): Payer => payer({ owner: `${i}`, origin: `deposit ${i}` });
    expect(paidBy(quotas, 10, owners)).to.deep.equal({ free: 3, nobody: 7 });
    const addresses = (i: number): Payer => payer({ owner: `${i}`, origin: "opened by 99" }, `address ${i}`);
    expect(paidBy(quotas, 10, addresses)).to.deep.equal({ free: 3, nobody: 7 });
  });

  it("charges what nobody signs to the network address alone", () => {
    const quotas = new Quotas(terms, clock);
    expect(paidBy(quotas, 10, () => ({ source: "there", signer: undefined }))).to.deep.equal({ free: 3, nobody: 7 });
    expect(paidBy(quotas, 30, () => payer({ gameId: 7n }))).to.deep.equal({ sponsor: 30 });
  });

  it("takes nothing more until what a transaction has cost is paid off", () => {
    const quotas = new Quotas(terms, clock);
    const payment = quotas.take(payer(), 1)!;
    quotas.charge(payment, 5);
    expect(quotas.isOverdrawn(payment)).to.equal(false);
    quotas.charge(payment, 1);
    expect(quotas.isOverdrawn(payment)).to.equal(true);
    clock.time = 4_000;
    expect(quotas.take(payer(), 1)).to.equal(undefined);
    clock.time = 5_000;
    expect(quotas.take(payer(), 1)).to.not.equal(undefined);
  });

  it("gives nothing where the quota is zero", () => {
    const quotas = new Quotas({ ...terms, free: 0 }, clock);
    expect(quotas.take(payer(), 1)).to.equal(undefined);
  });

  it("counts a transaction by the time that it takes the executing thread", () => {
    expect(unitsOf("Transfer")).to.equal(1);
    expect(unitsOf("SessionMove")).to.be.closeTo(2.26, 0.01);
    // A transfer is 105 µs, and 20 million gas are a second.
    expect(unitsOfGas(1_000_000n)).to.be.closeTo(50_000 / 105, 0.01);
  });
});
