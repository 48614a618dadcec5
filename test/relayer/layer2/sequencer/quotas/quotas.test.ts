import { expect } from "chai";
import { unitsOf, unitsOfGas } from "../../../../../relayer/layer2/sequencer/quotas/costs";
import { Quotas, STAKED_CLOCK, type Payer, type Quota } from "../../../../../relayer/layer2/sequencer/quotas/quotas";
import { DEFAULTS, tally } from "../../../../support/layer2/sequencerScene";
import { Random } from "../../../../support/random";
import { needOf } from "../../../../../relayer/layer2/sequencer/quotas/rations";

/** Cost of each transaction, in microseconds: a signer may send 20 at once, an address 200, and 500 are free. */
const COST = 10_000;
const SPONSORED = { id: 7n, quotas: [] };
const SEAT = { key: "seat", everyMs: 30_000 };

describe("Sequencer Quotas: allowances that pay for players' transactions", () => {
  let time: number;
  let quotas: Quotas;
  let strangers: number;
  let isOnReserve: boolean;

  beforeEach(() => {
    time = 0;
    strangers = 0;
    isOnReserve = false;
    quotas = new Quotas(
      { ...DEFAULTS.quotas, sponsored: new Set([7n, 8n]) },
      { monotonic: () => time },
      { isOnReserve: () => isOnReserve },
    );
  });

  /** A new signer at a new address. */
  const stranger = (more: Partial<Payer> = {}): Payer => ({
    source: `${++strangers}`,
    signer: `${strangers}`,
    ...more,
  });
  const stake = (percent: number): Quota => [`stake ${percent}`, (STAKED_CLOCK * percent) / 100];

  /** Executes a transaction; returns who has paid. */
  function pay(payer: Payer, isApplied = true, more = 0): string {
    const taken = quotas.take(payer, COST);
    const payment = taken && quotas.confirm(payer, taken, COST);
    if (payment !== undefined) quotas.settle(payment, COST, more, isApplied);
    return payment?.by ?? "nobody";
  }

  const paidBy = (count: number, payer: () => Payer, isApplied = true): Record<string, number> =>
    tally(Array.from({ length: count }, () => pay(payer(), isApplied)));

  it("on reserve, pays for reserved moves, but not for free, sponsored or staked transactions", () => {
    isOnReserve = true;
    const payers = [{}, { game: SPONSORED }, { own: [stake(50)] }, { seat: SEAT }];
    expect(payers.map((payer) => pay(stranger(payer)))).to.deep.equal(["nobody", "nobody", "nobody", "seat"]);
  });

  it("rejects a transaction that was waiting when the balance fell to the reserve", () => {
    const payers = [stranger(), stranger({ own: [stake(50)] })];
    const taken = payers.map((payer) => quotas.take(payer, COST)!);
    isOnReserve = true;
    expect(payers.map((payer, at) => quotas.confirm(payer, taken[at]!, COST))).to.deep.equal([undefined, undefined]);
  });

  it("on reserve, rations exits by address and in total, and keeps a separate ration for games", () => {
    isOnReserve = true;
    const exit = { need: "exit" } as const;
    expect(paidBy(50, () => stranger({ ...exit, source: "flood" }))).to.deep.equal({ free: 40, nobody: 10 });
    expect(paidBy(200, () => stranger(exit))).to.deep.equal({ free: 160, nobody: 40 });
    expect(pay(stranger({ need: "play" }))).to.equal("free");
    time += 1_000;
    expect(paidBy(3, () => stranger(exit))).to.deep.equal({ free: 2, nobody: 1 });
  });

  it("does not charge failed transactions to the ration for exits", () => {
    isOnReserve = true;
    expect(paidBy(300, () => stranger({ need: "exit" }), false)).to.deep.equal({ free: 300 });
  });

  it("pays for an exit after free traffic has used up the daily gas", () => {
    quotas.posted(2n * BigInt(DEFAULTS.quotas.dailyGas));
    expect([pay(stranger()), pay(stranger({ need: "exit" }))]).to.deep.equal(["nobody", "ration"]);
  });

  it("pays for a withdrawal of 0.001 BNB while a flood of tiny exits has used up their ration", () => {
    quotas.posted(2n * BigInt(DEFAULTS.quotas.dailyGas));
    const withdrawing = (amount: bigint, asset: number) => {
      const fields = { from: 1, amount, receiver: new Uint8Array(20), fee: 0n, fillDeadline: 0n };
      return stranger({ need: needOf({ kind: "Withdraw", ...fields }, () => asset) });
    };
    expect(paidBy(300, () => withdrawing(1n, 0))).to.deep.equal({ ration: 200, nobody: 100 });
    expect([pay(withdrawing(10n ** 15n, 1)), pay(withdrawing(10n ** 15n, 0))]).to.deep.equal(["nobody", "ration"]);
  });

  it("limits free transactions to 2% of capacity per signer, 25% per IP address and 50% in total", () => {
    const one = stranger();
    expect(paidBy(30, () => one)).to.deep.equal({ free: 20, nobody: 10 });
    expect(paidBy(300, () => stranger({ source: "one place", client: `client:${strangers}` }))).to.deep.equal({
      free: 250,
      nobody: 50,
    });
    expect(paidBy(300, stranger)).to.deep.equal({ free: 230, nobody: 70 });
    time = 1_000;
    expect(paidBy(30, () => one)).to.deep.equal({ free: 2, nobody: 28 });
    expect(paidBy(300, stranger)).to.deep.equal({ free: 48, nobody: 252 });
  });

  it("gives a staker with 1% of the stake 1% of the stakers' capacity, even when the free quota is exhausted", () => {
    const small = stranger({ own: [stake(1)] });
    const large = stranger({ own: [stake(99)] });
    /** Two seconds in which all send more than they may. */
    const flood = () => {
      time += 2_000;
      paidBy(600, stranger);
      return [paidBy(600, () => large), paidBy(600, () => small)];
    };
    flood();
    const expected = [
      { stake: 99, nobody: 501 },
      { stake: 1, nobody: 599 },
    ];
    for (let i = 0; i < 10; i++) expect(flood()).to.deep.equal(expected);
  });

  it("charges a player's transactions to the game's stake-backed quota, then to the operator's quota for sponsored games, up to each limit", () => {
    paidBy(500, stranger);
    const one = stranger({ game: SPONSORED });
    expect(paidBy(30, () => one)).to.deep.equal({ game: 20, nobody: 10 });
    // Two games share the operator's quarter.
    expect(paidBy(200, () => stranger({ game: { id: 7n, quotas: [stake(10)] } }))).to.include({ game: 50 + 105 });
    expect(paidBy(200, () => stranger({ game: { id: 8n, quotas: [] } }))).to.include({ game: 125 });
    expect(pay(stranger({ game: { id: 9n, quotas: [] } }))).to.equal("nobody");
  });

  it("charges a rejected transaction to its signer and IP address, but not to any shared quota [SEQ-5]", () => {
    const game = { id: 7n, quotas: [stake(1)] };
    for (const more of [{}, { game }, { own: [stake(2)] }]) paidBy(1_000, () => stranger(more), false);
    const one = stranger({ game });
    const staker = stranger({ own: [stake(2)] });
    expect(paidBy(100, () => one, false)).to.deep.equal({ game: 20, nobody: 80 });
    expect(paidBy(100, () => staker, false)).to.deep.equal({ stake: 41, nobody: 59 });
    expect(paidBy(600, stranger)).to.include({ free: 500 });
    expect(paidBy(200, () => stranger({ game, own: [stake(2)] }))).to.include({ stake: 10, game: 5 + 125 });
  });

  it("suspends free transactions while batch posting has exceeded its daily L1 gas budget", () => {
    quotas.posted(BigInt(DEFAULTS.quotas.dailyGas));
    expect(pay(stranger())).to.equal("free");
    quotas.posted(BigInt(DEFAULTS.quotas.dailyGas / 100));
    const payers = [{}, { own: [stake(1)] }, { game: SPONSORED }, { seat: SEAT }];
    expect(payers.map((more) => pay(stranger(more)))).to.deep.equal(["nobody", "stake", "game", "seat"]);
    time = 863_999;
    expect(pay(stranger())).to.equal("nobody");
    time = 864_000;
    expect(pay(stranger())).to.equal("free");
  });

  it("rejects a signer's transactions until the extra cost of an expensive one is paid off", () => {
    const one = stranger();
    pay(one, true, 290_000);
    time = 5_000;
    expect(pay(one)).to.equal("nobody");
    time = 5_001;
    expect(pay(one)).to.equal("free");
  });

  for (const [name, more, first] of [
    ["the sender's small staking quota", { own: [stake(0.001)] }, "stake"],
    ["a game developer's small staking quota", { game: { id: 9n, quotas: [stake(0.001)] } }, "game"],
    ["the free quota", {}, "free"],
  ] as const) {
    it(`pays for queued transactions only while some quota has room at execution, even if they were admitted under ${name}`, () => {
      const waiting = Array.from({ length: 600 }, () => stranger(more)).map((payer) => ({
        payer,
        taken: quotas.take(payer, COST)!,
      }));
      const paid = waiting.map(({ payer, taken }) => {
        const payment = quotas.confirm(payer, taken, COST);
        if (payment !== undefined) quotas.settle(payment, COST, 0, true);
        return payment?.by ?? "nobody";
      });
      expect([paid[0], tally(paid.slice(1))]).to.deep.equal([first, { free: 499, nobody: 100 }]);
    });
  }

  it("limits a client to half of its IP address's quota, and gives each seated player a separate quota [SEAT-2]", () => {
    const rejectedFrom = (client?: string) => paidBy(200, () => stranger({ source: "school", client }), false).free;
    expect([undefined, "client:a", "client:b"].map(rejectedFrom)).to.deep.equal([125, 125, undefined]);
    expect(["seat:1/a", "seat:1/b"].map(rejectedFrom)).to.deep.equal([20, 20]);
  });

  it("guarantees a seated player one move every half turn, despite any other traffic from the same IP address or account", () => {
    const mine = { source: "here", signer: "me", game: SPONSORED };
    for (let seed = 0; seed < 20; seed++) {
      const random = new Random(seed);
      time += SEAT.everyMs;
      for (let i = 0; i < 300; i++) {
        const more = random.pick<Partial<Payer>>([
          {},
          mine,
          { source: "here" },
          { game: SPONSORED },
          { own: [stake(50)] },
        ]);
        const seat = random.pick([undefined, { ...SEAT, key: `${random.below(50)}` }]);
        pay(stranger({ ...more, seat }), random.below(2) === 0, random.below(100_000));
        if (random.below(50) === 0) quotas.posted(10n ** 10n);
      }
      expect(pay({ ...mine, seat: SEAT }), `seed ${seed}`).to.equal("seat");
      expect(pay({ ...mine, seat: SEAT }), `seed ${seed}`).to.equal("nobody");
    }
  });

  it("measures a transaction's cost by its execution time, in multiples of a transfer", () => {
    expect(unitsOf("Transfer")).to.equal(1);
    expect(unitsOf("SessionMove")).to.be.closeTo(2.32, 0.01);
    // A transfer takes 110 µs, and 20 million gas take a second.
    expect(unitsOfGas(1_000_000)).to.be.closeTo(50_000 / 110, 0.01);
  });
});
