import { expect } from "chai";
import { ZeroAddress, parseEther, toBeHex, zeroPadValue } from "ethers";
import type { COSStaking } from "../../../../typechain-types";
import type { ExactPool } from "../../../contracts/staking/exactPool";
import { ModelRun, type Player } from "./modelRun";
import { COOLDOWN, FOREVER, MINIMUM, TERMS, deployCOSPool } from "../../../support/contracts/staking";
import { repeatOperations } from "../../../support/operationCount";

const OPERATIONS = 3_400;
const SEED = 20_261_122;
const UNIT = parseEther("10000");
/** Maximum per account and stake; small numbers of units keep the exact denominators short. */
const MAX_UNITS = 4;
const MAX_HELD = 24;
/** The run's streams are sometimes above this rate, and sometimes below. */
const YEARLY_BPS = 2_500n;

interface Position {
  readonly id: number;
  readonly owner: Player;
  readonly term: number;
  readonly amount: bigint;
  /** Undefined for an open-ended stake before `leave`. */
  end: bigint | undefined;
  withdrawn: boolean;
  claimed: boolean;
}

class COSRun extends ModelRun<COSStaking> {
  readonly positions: Position[] = [];
  readonly multipliers = TERMS.map((term) => 10_000n + (30_000n * term) / (730n * 86_400n));
  readonly delegates = new Map<Player, Player>();
  private receivers = 0;

  async step(): Promise<void> {
    this.pass();
    const operations = [
      () => this.stake(),
      () => this.stake(),
      () => this.stake(),
      () => this.onPosition((position) => this.leave(position)),
      () => this.onPosition((position) => this.claim(position)),
      () => this.onPosition((position) => this.claim(position)),
      () => this.onPosition((position) => this.withdraw(position)),
      () => this.onPosition((position) => this.withdraw(position)),
      () => this.onPosition((position) => this.withdraw(position)),
      () => this.delegate(),
      () => this.sync(),
      () => this.fund(),
      () => (this.below(4) === 0 ? this.sweepUndistributed() : this.poke()),
    ];
    await operations[this.below(operations.length)]!();
  }

  /** Checks the module's invariants of stakes, and those of every pool. */
  async verify(): Promise<void> {
    const ids = this.inspected();
    const held = this.positions.filter(({ withdrawn }) => !withdrawn);
    const sum = (positions: readonly Position[]): bigint => positions.reduce((total, { amount }) => total + amount, 0n);
    const staked = sum(held);
    const values = await this.check(
      ids,
      [
        this.view("totalStaked"),
        ...this.players.map(({ address }) => this.view("stakedOf", BigInt(address))),
        ...this.players.map(({ address }) => this.view("getVotes", BigInt(address))),
        ...ids.map((id) => this.view("principalOf", id)),
        ...ids.map((id) => this.view("withdrawableAt", id)),
      ],
      staked,
    );
    let index = 0;
    const next = (): bigint => values[index++]!;
    expect(next()).to.equal(staked);
    const stakedOf = this.players.map((player) => sum(held.filter(({ owner }) => owner === player)));
    for (const amount of stakedOf) expect(next()).to.equal(amount);
    // STAKE-10: votes follow the delegates, and end with the weight or the withdrawal.
    const voting = held.filter(({ id }) => this.exact.positions.get(id)!.to === 0n);
    for (const player of this.players) {
      expect(next()).to.equal(sum(voting.filter(({ owner }) => this.delegates.get(owner) === player)));
    }
    for (const id of ids) expect(next()).to.equal(this.of(id).withdrawn ? 0n : this.of(id).amount);
    for (const id of ids) expect(next()).to.equal(this.freeAt(this.of(id)));
  }

  protected paidOf({ rate, earning }: ExactPool): bigint {
    const max = (earning * YEARLY_BPS) / (10_000n * 365n * 86_400n);
    return max < rate ? max : rate;
  }

  protected openIds(): readonly number[] {
    return this.positions.filter(({ withdrawn, claimed }) => !withdrawn || !claimed).map(({ id }) => id);
  }

  protected isClaimed(id: number): boolean {
    return this.of(id).claimed;
  }

  protected deadlines(): readonly bigint[] {
    const held = this.positions.filter(({ withdrawn }) => !withdrawn);
    return held.flatMap((position) => [position.end ?? 0n, this.freeAt(position)]);
  }

  private of(id: number): Position {
    return this.positions[id - 1]!;
  }

  private freeAt({ term, end }: Position): bigint {
    if (end === undefined) return FOREVER;
    return term === 0 ? end + COOLDOWN : end;
  }

  private async onPosition(operation: (position: Position) => Promise<void>): Promise<void> {
    if (this.positions.length === 0) return this.stake();
    const open = this.openIds();
    const ended = open.filter((id) => (this.of(id).end ?? FOREVER) <= this.clock);
    const from = this.below(10);
    const id =
      from < 6 && ended.length > 0 ? this.one(ended) : from < 9 && open.length > 0 ? this.one(open) : undefined;
    return operation(id === undefined ? this.one(this.positions) : this.of(id));
  }

  private ownerOr(position: Position): Player {
    return this.below(15) === 0 ? this.one(this.players) : position.owner;
  }

  private async stake(): Promise<void> {
    const owner = this.one(this.players);
    const term = this.below(30) === 0 ? TERMS.length : this.below(TERMS.length);
    const many = this.positions.filter(({ withdrawn }) => !withdrawn).length >= MAX_HELD;
    const usual = UNIT * BigInt(1 + this.below(MAX_UNITS));
    const amount = many || this.below(20) === 0 ? MINIMUM - 1n : usual;
    const minEnd = this.below(8) === 0 ? this.exact.emissionEnd + BigInt(this.below(2)) : 0n;
    let expected: string | undefined;
    if (term >= TERMS.length) expected = "UnknownTerm";
    else if (amount < MINIMUM) expected = "PledgeBelowMinimum";
    else if (this.exact.emissionEnd < minEnd) expected = "EmissionEndsTooEarly";
    if (!(await this.operate("pledge", owner, [term, amount, minEnd], expected))) return;
    this.advance();
    const id = this.positions.length + 1;
    const end = term === 0 ? undefined : this.clock + TERMS[term]!;
    this.positions.push({ id, owner, term, amount, end, withdrawn: false, claimed: false });
    this.exact.open(id, (amount * this.multipliers[term]!) / 10_000n, end, term, amount);
    if (!this.delegates.has(owner)) this.delegates.set(owner, owner);
  }

  private async leave(position: Position): Promise<void> {
    const caller = this.ownerOr(position);
    let expected: string | undefined;
    if (caller !== position.owner) expected = "NotPositionOwner";
    else if (position.term !== 0) expected = "NoEarlyExit";
    else if (position.end !== undefined) expected = "AlreadyLeft";
    if (!(await this.operate("leave", caller, [position.id], expected))) return;
    this.advance();
    this.exact.end(position.id);
    position.end = this.clock;
  }

  private async claim(position: Position): Promise<void> {
    const caller = this.ownerOr(position);
    const receiver = zeroPadValue(toBeHex(0x10_000 + ++this.receivers), 20);
    let expected: string | undefined;
    if (caller !== position.owner) expected = "NotPositionOwner";
    else if (position.end === undefined || this.clock < position.end) expected = "NotEnded";
    else if (position.claimed || this.rewardAtEnd(position) === 0n) expected = "NothingToClaim";
    const walks = this.exact.positions.get(position.id)!.to === 0n;
    if (!(await this.operate("claim", caller, [position.id, receiver], expected))) return;
    if (walks) this.advance();
    position.claimed = true;
    await this.claimed(position.id, receiver);
  }

  private rewardAtEnd({ id }: Position): bigint {
    if (this.exact.positions.get(id)!.to !== 0n) return this.exact.reward(id).exact;
    const future = this.exact.copy();
    future.advance(this.clock);
    return future.reward(id).exact;
  }

  private async withdraw(position: Position): Promise<void> {
    const caller = this.ownerOr(position);
    const to = this.below(20) === 0 ? ZeroAddress : position.owner.address;
    let expected: string | undefined;
    if (caller !== position.owner) expected = "NotPositionOwner";
    else if (to === ZeroAddress) expected = "ZeroReceiver";
    else if (position.withdrawn) expected = "AlreadyWithdrawn";
    else if (this.clock < this.freeAt(position)) expected = "PledgeLocked";
    const before = await this.cos.balanceOf(position.owner.address);
    if (!(await this.operate("withdraw", caller, [position.id, to], expected))) return;
    expect((await this.cos.balanceOf(position.owner.address)) - before).to.equal(position.amount);
    position.withdrawn = true;
  }

  private async delegate(): Promise<void> {
    const owner = this.one(this.players);
    const to = this.one(this.players);
    if (await this.operate("delegate", owner, [to.address], undefined)) this.delegates.set(owner, to);
  }
}

describe("COSStaking: random operations against a reference model", () => {
  it("matches the stakes, votes and rewards of a model that uses exact fractions [STAKE-2, STAKE-4, STAKE-5, STAKE-6]", async () => {
    const fixture = await deployCOSPool(TERMS, undefined, YEARLY_BPS);
    const { alice, bob, carol } = fixture;
    const [first, second, third] = await Promise.all(
      [alice, bob, carol].map(async (account): Promise<Player> => ({ address: await account.getAddress() })),
    );
    const players = [first!, second!, third!];
    const run = new COSRun(players, SEED);
    await run.prepare(fixture, fixture.pool);
    const wanted = [
      "pledge",
      "pledge: UnknownTerm",
      "pledge: PledgeBelowMinimum",
      "leave",
      "leave: NoEarlyExit",
      "leave: AlreadyLeft",
      "claim",
      "claim: NotEnded",
      "claim: NothingToClaim",
      "withdraw",
      "withdraw: PledgeLocked",
      "withdraw: AlreadyWithdrawn",
      "delegate",
      "fund",
      "fund: RateTooLow",
      "poke",
      "sweepUndistributed",
      "pays all",
      "pays a part",
    ];
    const missing = (): readonly string[] => wanted.filter((label) => !run.seen.has(label));
    const operate = async (): Promise<void> => {
      await run.step();
      await run.verify();
    };
    await repeatOperations(OPERATIONS, operate, () => missing().length === 0);
    expect(missing()).to.deep.equal([]);
  });
});
