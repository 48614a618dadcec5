import { expect } from "chai";
import { Mempool, type Waiting } from "../../../../../relayer/layer2/sequencer/intake/mempool";

interface Item extends Waiting {
  readonly name: string;
}

const item = (line: string, name: string, change: Partial<Item> = {}): Item => ({
  line,
  name,
  favoured: false,
  units: 1,
  bytesHeld: 10,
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

describe("Sequencer Mempool", () => {
  it("serves the senders' queues round-robin, each in FIFO order", () => {
    const pool = new Mempool<Item>(LIMITS);
    for (const each of [...many("flood", 50), ...many("a", 2), ...many("b", 2)]) pool.add(each);
    const taken = names(take(pool, 12));
    for (const name of ["a0", "a1", "b0", "b1"]) expect(taken).to.include(name);
    expect(taken.filter((name) => name.startsWith("flood"))).to.deep.equal(names(many("flood", 8)));
    expect(pool.length).to.equal(42);
  });

  it("serves seated players' transactions first, and evicts other transactions to make room for them [SEAT-2]", () => {
    const pool = new Mempool<Item>(LIMITS);
    for (let line = 0; line < 100; line++) pool.add(item(`paid${line}`, `paid${line}`, { favoured: true }));
    const dropped = many("seat", 2, { favoured: true, isSeated: true }).flatMap((each) => pool.add(each));
    expect([names(dropped), names(take(pool, 2))]).to.deep.equal([
      ["paid0", "paid1"],
      ["seat0", "seat1"],
    ]);
  });

  it("leaves a quarter of the execution time to other senders, however expensive seated players' transactions are", () => {
    const pool = new Mempool<Item>({ transactions: 1_000, bytes: 1_000_000 });
    for (const each of [...many("seat", 50, { isSeated: true }), ...many("other", 900)]) pool.add(each);
    const taken = take(pool, 303, ({ isSeated }) => (isSeated === true ? 299 : 0));
    expect(taken.filter(({ isSeated }) => isSeated === true)).to.have.lengthOf(4);
  });

  it("takes every second transaction from staked or sponsored senders, no matter how many free senders are waiting", () => {
    const pool = new Mempool<Item>(LIMITS);
    for (let line = 0; line < 60; line++) pool.add(item(`free${line}`, `free${line}`));
    for (const each of many("staked", 10, { favoured: true })) pool.add(each);
    const taken = names(take(pool, 20));
    expect(taken.filter((name) => name.startsWith("staked"))).to.have.length(10);
  });

  it("gives staked or sponsored senders priority after a free sender's expensive move, to make up for the time it took", () => {
    const pool = new Mempool<Item>(LIMITS);
    for (let line = 0; line < 12; line++) pool.add(item(`heavy${line}`, `heavy${line}`));
    take(pool, 1, () => 476);
    for (const each of many("staked", 50, { favoured: true })) pool.add(each);
    expect(names(take(pool, 50))).to.deep.equal(names(many("staked", 50)));
  });

  it("deprioritizes a sender whose transactions cost more than estimated", () => {
    const pool = new Mempool<Item>(LIMITS);
    for (const each of [...many("heavy", 20), ...many("light", 20)]) pool.add(each);
    const taken = names(take(pool, 22, ({ line }) => (line === "heavy" ? 476 : 0)));
    expect(taken.filter((name) => name.startsWith("heavy"))).to.deep.equal(["heavy0", "heavy1"]);
  });

  it("evicts the newest transaction of the free sender with the longest queue when it is full", () => {
    const pool = new Mempool<Item>({ transactions: 6, bytes: 100_000 });
    for (const each of [...many("staked", 3, { favoured: true }), ...many("flood", 3)]) pool.add(each);
    expect(names(pool.add(item("late", "late0")))).to.deep.equal(["flood2"]);
    expect(names(pool.add(item("staked", "staked3", { favoured: true })))).to.deep.equal(["flood1"]);
    expect(pool.length).to.equal(6);
  });

  it("evicts a transaction to stay within its byte limit [SEQ-6]", () => {
    const pool = new Mempool<Item>({ transactions: 100, bytes: 25 });
    pool.add(item("a", "a0"));
    pool.add(item("a", "a1"));
    expect(names(pool.add(item("b", "b0")))).to.deep.equal(["a1"]);
    expect(pool.bytes).to.equal(20);
  });
});
