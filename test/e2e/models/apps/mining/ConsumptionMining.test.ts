import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther, toBeHex } from "ethers";
import { deployMining } from "../../../../support/contracts/mining";
import { DAY, errorOf } from "../../../../support/contracts/token";
import { operationCount } from "../../../../support/operationCount";
import { Random } from "../../../../support/random";

const OPERATIONS = operationCount(3_000);
const WHOLE = parseEther("1");
const SCALE = 2n ** 128n;
const DAILY = 40n * WHOLE;
const CEILING = 3n * WHOLE + 1n;
const GAS = { gasLimit: 500_000 };
const sum = (values: readonly bigint[]): bigint => values.reduce((a, b) => a + b, 0n);
const min = (...values: bigint[]): bigint => values.reduce((a, b) => (a < b ? a : b));

/** `accrued` is in wei times SCALE, and is rounded into `earned` when its holder settles. */
const newAccount = () => ({ points: 0n, mined: 0n, locked: 0n, earned: 0n, accrued: 0n });
type Account = ReturnType<typeof newAccount>;

/** A programme that walks through every day and every account. The first account is the operator's. */
interface Model {
  at: bigint;
  unmined: bigint;
  reserve: bigint;
  stream: bigint;
  readonly accounts: readonly [Account, ...Account[]];
}

function share({ accounts }: Model, streamed: bigint): void {
  const locked = sum(accounts.map((each) => each.locked));
  if (locked === 0n) accounts[0].earned += streamed;
  else for (const each of accounts) each.accrued += each.locked * ((streamed * SCALE) / locked);
}

function passDays(model: Model, now: bigint): void {
  let streamed = 0n;
  for (; model.at / DAY < now / DAY; model.at += DAY - (model.at % DAY)) {
    const points = sum(model.accounts.map((each) => each.points));
    streamed += model.stream;
    model.stream = points - points / 5n;
    if (points === 0n) continue;
    const issue = min((points * CEILING) / WHOLE, DAILY, model.unmined);
    const released = (model.reserve * issue) / model.unmined;
    for (const each of model.accounts) {
      each.mined = each.mined + (each.points * issue) / points;
      each.points = 0n;
    }
    model.unmined = model.unmined - issue;
    model.reserve = model.reserve - released;
    model.accounts[0].mined += released;
    model.accounts[0].earned += points / 5n;
  }
  share(model, streamed);
}

function settle(model: Model, account: Account, now: bigint): void {
  passDays(model, now);
  const streamed = (model.stream * (now - model.at)) / (DAY - (model.at % DAY));
  model.stream = model.stream - streamed;
  model.at = now;
  share(model, streamed);
  account.earned = account.earned + account.accrued / SCALE;
  account.accrued = 0n;
}

/** Each operation on the model; it returns the error that the contract must give. */
const RULES = {
  pay(model, own, amount, payee) {
    if (model.unmined === 0n && amount >= 200n) return "NothingToMine";
    own.points += amount / 200n;
    payee.points += amount / 200n;
  },
  fund(model, own, amount) {
    if (own !== model.accounts[0]) return "NotCampaignOperator";
    model.unmined = model.unmined + amount / 30n;
    model.reserve = model.reserve + amount;
  },
  lock: (_, own, amount) => {
    own.locked += amount;
  },
  unlock: (_, own, amount) => {
    if (amount > own.locked) return "UnlockExceedsLocked";
    own.locked -= amount;
  },
  claim: (_, own) => {
    if (own.mined === 0n) return "NothingToTransfer";
    own.mined = 0n;
  },
  collect: (_, own) => {
    if (own.earned === 0n) return "NothingToTransfer";
    own.earned = 0n;
  },
} satisfies Record<string, (model: Model, own: Account, amount: bigint, payee: Account) => string | void>;
const KINDS = ["pay", "pay", "pay", "fund", "lock", "unlock", "unlock", "claim", "collect"] as const;

const tokensOwed = ({ unmined, reserve, accounts }: Model): bigint =>
  unmined + reserve + sum(accounts.map(({ mined, locked }) => mined + locked));
const cosOwed = ({ stream, accounts }: Model): bigint =>
  stream + sum(accounts.map(({ points, earned, accrued }) => points + earned + accrued / SCALE));

describe("ConsumptionMining: random operations against a reference model", () => {
  it("matches the model's rewards to the wei in two campaigns, and never owes more tokens than it holds [MINING-1]", async () => {
    const { mining, cos, token: first, other, everybody, operator } = await deployMining();
    for (const token of [first, other]) await mining.create(token, operator, DAILY, CEILING);
    const random = new Random(20_261_228);
    const seen = new Set<string>();
    let now = BigInt(await time.latest());
    now += DAY - (now % DAY);
    const campaigns = [first, other].map((token) => {
      const accounts = [newAccount(), ...everybody.slice(1).map(newAccount)] as const;
      return { token, model: { at: now, unmined: 0n, reserve: 0n, stream: 0n, accounts } as Model };
    });

    for (let step = 1; step <= OPERATIONS; step++) {
      const toMidnight = DAY - (now % DAY);
      const jumps = [toMidnight, toMidnight + DAY - 1n, toMidnight + DAY, 9n * DAY];
      now += random.below(12) === 0 ? random.pick(jumps) : BigInt(1 + random.below(5_000));
      const campaign = random.pick(campaigns);
      const kind = random.pick(KINDS);
      const who = random.below(5);
      const whom = random.below(5);
      const { token } = campaign;
      const model = structuredClone(campaign.model);
      const sender = everybody[who]!;
      const own = model.accounts[who]!;
      const some = BigInt(1 + random.below(3_000)) * random.pick([1n, WHOLE + 7n, WHOLE + 7n]);
      const amount = (kind === "unlock" && random.below(3) > 0 && own.locked) || some;

      if (kind !== "pay") settle(model, own, now);
      else if (amount >= 200n) passDays(model, now);
      const expected = RULES[kind](model, own, amount, model.accounts[whom]!);
      if (expected === undefined) campaign.model = model;
      const args = {
        pay: [everybody[whom], amount, toBeHex(0, 16)],
        fund: [amount / 30n, amount],
        lock: [amount],
        unlock: [amount, false],
        claim: [false],
        collect: [],
      }[kind];
      await time.setNextBlockTimestamp(now);
      const send = () => mining.connect(sender).getFunction(kind as string)(token, ...args, GAS);
      expect(await errorOf([mining.interface], send), `step ${step}`).to.equal(expected);
      seen.add(`${kind} ${expected}`);

      const view = structuredClone(campaign.model);
      const viewed = view.accounts[whom]!;
      settle(view, viewed, now);
      const read = await mining.settle.staticCall(token, everybody[whom]!);
      for (const key of ["unmined", "reserve", "stream"] as const) expect(read.campaign[key], key).to.equal(view[key]);
      for (const key of ["points", "mined", "locked", "earned"] as const) {
        expect(read.account[key], key).to.equal(viewed[key]);
      }
      const owed = sum(campaigns.map((each) => cosOwed(each.model)));
      expect((await cos.balanceOf(mining)) - owed).to.be.within(0, 5 * step);
      expect((await token.balanceOf(mining)) - tokensOwed(campaign.model)).to.be.within(0, 5 * step);
    }
    expect(seen.size, [...seen].join()).to.equal(11);
  });
});
