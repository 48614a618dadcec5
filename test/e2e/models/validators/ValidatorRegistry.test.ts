import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, ZeroHash, id } from "ethers";
import { ethers } from "hardhat";
import { sortSigners } from "../../../../protocol/crosschain/quorum";
import type { Delegation, ValidatorRegistry } from "../../../../typechain-types";
import { REMOTE_CHAIN } from "../../../support/contracts/crosschain";
import { expectDeepEqual } from "../../../support/expectDeepEqual";
import { generator } from "../../../support/random";
import { readValues } from "../../../support/contracts/readValues";
import {
  ABSENCE,
  DAY,
  GENESIS,
  INTERVAL,
  OFFENCE,
  RENEW_AFTER,
  RETURN,
  STATUS,
  VALIDITY,
  VOTING,
  at,
  claim,
  deployRegistry,
  now,
  register,
  type Member,
  type RegistryFixture,
} from "../../../support/contracts/validators";
import { seedsOf } from "../../../support/operationCount";

const OPERATIONS = 700;
/** Number of final operations, every second of them a slash, so that the lanes pause. */
const LAST = 60;
/** Few operators that admit many; and many operators, so that seats are contested from the beginning. */
const RUNS = seedsOf([
  // Together, these two do everything.
  [
    { seed: 1, genesis: 6 },
    { seed: 300, genesis: 23 },
  ],
  [{ seed: 20, genesis: 14 }],
]).flat();
/** The part of a bond that an absence costs, in basis points. */
const MISSED_BPS = 1n;
/** The part of a bond that an offence costs, in basis points. */
const OFFENCE_BPS = 2_000n;
const OPERATORS = 30;
const MAX_ACTIVE_VALIDATORS = 21;
const MIN_SIGNERS = 4;

interface ModelOperator {
  readonly member: Member;
  readonly genesis: boolean;
  readonly keys: Wallet[];
  status: bigint;
  since: bigint;
  /** The reason for its latest inactivity. */
  absence: bigint;
  shares: bigint;
  /** Shares times their seconds with a seat. */
  stood: bigint;
  /** Remaining value of a share, exactly; it starts at one wei. */
  worth: { readonly over: bigint; readonly under: bigint };
  expiresAt: bigint;
  voters: Set<ModelOperator>;
}

function bondOf({ shares, worth }: ModelOperator): bigint {
  return (shares * worth.over) / worth.under;
}

/** Reduces the value of every share by this many basis points. */
function devalue(operator: ModelOperator, bps: bigint): void {
  const { over, under } = operator.worth;
  operator.worth = { over: over * (10_000n - bps), under: under * 10_000n };
}

/** Model of the registry, as plain as possible: values that can be computed are not stored. */
class Model {
  readonly operators: ModelOperator[];
  readonly epochs: { readonly at: bigint; readonly signers: string[] }[] = [];
  changed = false;
  passedUntil = 0n;
  /** Slashes of members of the set that was the latest at the time, by its index in `epochs`. */
  readonly slashes: { readonly of: number; paused: boolean }[] = [];

  constructor(members: readonly Member[], others: readonly Member[]) {
    const make = (member: Member, genesis: boolean): ModelOperator => ({
      member,
      genesis,
      keys: [member.key],
      status: STATUS.none,
      since: 0n,
      absence: ABSENCE.none,
      shares: 0n,
      stood: 0n,
      worth: { over: 1n, under: 1n },
      expiresAt: 0n,
      voters: new Set(),
    });
    this.operators = [...members.map((one) => make(one, true)), ...others.map((one) => make(one, false))];
  }

  /** Lets time pass for operators with a seat. */
  pass(until: bigint): void {
    for (const operator of this.with(STATUS.active)) operator.stood += operator.shares * (until - this.passedUntil);
    this.passedUntil = until;
  }

  with(...statuses: bigint[]): ModelOperator[] {
    return this.operators.filter(({ status }) => statuses.includes(status));
  }

  get members(): ModelOperator[] {
    return this.with(STATUS.active, STATUS.standby);
  }

  get activeSet(): ModelOperator[] {
    const byKey = new Map(this.with(STATUS.active).map((one) => [one.keys.at(-1)!.address, one]));
    return sortSigners([...byKey.keys()]).map((key) => byKey.get(key)!);
  }

  get signers(): string[] {
    return this.activeSet.map(({ keys }) => keys.at(-1)!.address);
  }

  /** The weakest operator; among equals the last one. */
  get weakest(): ModelOperator | undefined {
    return this.activeSet.reduce<ModelOperator | undefined>(
      (weakest, each) => (weakest === undefined || bondOf(each) <= bondOf(weakest) ? each : weakest),
      undefined,
    );
  }

  enter(operator: ModelOperator): void {
    operator.status = this.with(STATUS.active).length < MAX_ACTIVE_VALIDATORS ? STATUS.active : STATUS.standby;
    if (operator.status === STATUS.active) this.changed = true;
  }

  leave(operator: ModelOperator, status: bigint): void {
    if (operator.status === STATUS.active) this.changed = true;
    operator.status = status;
  }

  held(operator: ModelOperator): boolean {
    return operator.keys.some((key) => this.epochs.at(-1)?.signers.includes(key.address) === true);
  }

  closableAt(operator: ModelOperator): bigint {
    const free = operator.since + RETURN;
    const dutyUntil = this.held(operator) ? this.epochs.at(-1)!.at + VALIDITY : 0n;
    return free > dutyUntil ? free : dutyUntil;
  }

  /** The number of members and jailed operators. */
  get operatorCount(): number {
    const jailed = this.with(STATUS.inactive).filter(({ absence }) => absence === ABSENCE.missed);
    return this.members.length + jailed.length;
  }

  get electorate(): number {
    return Math.max(4, this.operatorCount);
  }

  joinsWithoutVote({ genesis }: ModelOperator, time: bigint): boolean {
    return genesis && (this.epochs.length === 0 || time < this.epochs[0]!.at + GENESIS);
  }

  /** True if `epoch` was published and contains no key of a slashed operator. It must be one of the last two. */
  isAccountable(epoch: number): boolean {
    const signers = this.epochs[epoch - 1]?.signers;
    const slashedKeys = this.with(STATUS.slashed).flatMap(({ keys }) => keys);
    return signers !== undefined && !slashedKeys.some(({ address }) => signers.includes(address));
  }

  get publishableFrom(): bigint {
    const latest = this.epochs.at(-1);
    if (latest === undefined || this.slashedOf(this.epochs.length) > 0) return 0n;
    return latest.at + (this.changed ? INTERVAL : RENEW_AFTER);
  }

  slashedOf(epoch: number): number {
    return this.slashes.filter(({ of }) => of === epoch).length;
  }

  /**
   * True if slashes since the last pause reach a third of the latest set: of its members, and of earlier sets back to
   * one without a slash.
   */
  get pauseDue(): boolean {
    let first = this.epochs.length;
    while (this.slashedOf(first - 1) > 0) --first;
    const recent = this.slashes.slice(this.slashes.findLastIndex(({ paused }) => paused) + 1);
    return 3 * recent.filter(({ of }) => of >= first).length >= this.epochs.at(-1)!.signers.length;
  }

  votes(candidate: ModelOperator): number {
    return [...candidate.voters].filter((voter) => this.members.includes(voter)).length;
  }
}

describe("ValidatorRegistry: random operations against a reference model", () => {
  /** Number of successes of each operation, over all seeds. */
  const done = new Map<string, number>();

  for (const { seed, genesis } of RUNS) {
    const deployModelled = (): Promise<RegistryFixture> =>
      deployRegistry({ genesis, others: OPERATORS - genesis, minSigners: MIN_SIGNERS });

    it(`matches the model's active set, statuses and epochs over ${OPERATIONS} operations (seed ${seed}, ${genesis} genesis validators) [VAL-1, VAL-2, VAL-3, VAL-12, VAL-13, VAL-14, VAL-16]`, async () => {
      const { registry, gateway, nodes, delegation, admin, backer, members, others } =
        await loadFixture(deployModelled);
      const bonds = delegation.connect(backer);
      const reader = await ethers.deployContract("ReaderMock");
      await registry.setLiveness(admin);
      const model = new Model(members, others);
      const random = generator(seed);
      const pick = <Item>(list: readonly Item[]): Item => list[random(list.length)]!;
      /** Nine times in ten an operator with a suitable status. */
      const aim = (...statuses: bigint[]): ModelOperator => {
        const meant = model.with(...statuses);
        return meant.length > 0 && random(10) > 0 ? pick(meant) : pick(model.operators);
      };
      let keys = 0;
      let ending = false;

      /** Must succeed, or fail with exactly the named error. */
      const attempt = async (
        sent: () => Promise<unknown>,
        error: string | undefined,
        by: ValidatorRegistry | Delegation = registry,
      ): Promise<boolean> => {
        if (error === undefined) await sent();
        else await expect(sent()).to.be.revertedWithCustomError(by, error);
        model.pass(await now());
        return error === undefined;
      };
      const as = (operator: ModelOperator) => registry.connect(operator.member.account);

      const operations: Record<string, () => Promise<boolean>> = {
        register: async () => {
          const operator = aim(STATUS.none);
          const next = (await now()) + 1n;
          await at(next);
          const error = operator.status === STATUS.none ? undefined : "WrongOperatorStatus";
          // A registered key is taken; the status is checked first.
          if (!(await attempt(() => register(registry, operator.member), error))) return false;
          if (model.joinsWithoutVote(operator, next)) model.enter(operator);
          else {
            operator.status = STATUS.candidate;
            operator.expiresAt = next + VOTING;
          }
          return true;
        },
        propose: async () => {
          const operator = aim(STATUS.candidate);
          const next = (await now()) + 1n;
          await at(next);
          const open = next < operator.expiresAt ? "ProposalOpen" : undefined;
          const error = operator.status === STATUS.candidate ? open : "NotACandidate";
          if (!(await attempt(() => as(operator).propose(), error))) return false;
          operator.expiresAt = next + VOTING;
          operator.voters = new Set();
          return true;
        },
        vote: async () => {
          const candidates = model.with(STATUS.candidate).sort((a, b) => model.votes(b) - model.votes(a));
          const candidate = candidates.length > 0 && random(10) > 0 ? candidates[0]! : aim(STATUS.candidate);
          const fresh = model.members.filter((member) => !candidate.voters.has(member));
          const voter = fresh.length > 0 && random(10) > 0 ? pick(fresh) : aim(STATUS.active, STATUS.standby);
          const next = (await now()) + 1n;
          await at(next);
          const again = candidate.voters.has(voter) ? "VotedAlready" : undefined;
          const expired = next >= candidate.expiresAt ? "ProposalExpired" : again;
          const open = candidate.status === STATUS.candidate ? expired : "NotACandidate";
          const error = model.members.includes(voter) ? open : "NotAMember";
          if (!(await attempt(() => as(voter).vote(candidate.member.address), error))) return false;
          candidate.voters.add(voter);
          return true;
        },
        admit: async () => {
          const candidates = model.with(STATUS.candidate).sort((a, b) => model.votes(b) - model.votes(a));
          const candidate = candidates.length > 0 && random(10) > 0 ? candidates[0]! : aim(STATUS.candidate);
          const next = (await now()) + 1n;
          await at(next);
          const votes = model.votes(candidate);
          const isRecovery = random(4) === 0;
          const enough = isRecovery
            ? 3 * votes > model.operatorCount || model.operatorCount === 0
            : 2 * votes > model.electorate || model.joinsWithoutVote(candidate, next);
          const few = enough ? undefined : "TooFewVotes";
          const expired = next >= candidate.expiresAt ? "ProposalExpired" : few;
          const error = candidate.status === STATUS.candidate ? expired : "NotACandidate";
          const admit = isRecovery ? registry.admitByRecovery : registry.admit;
          if (!(await attempt(() => admit(candidate.member.address), error))) return false;
          model.enter(candidate);
          return true;
        },
        bond: async () => {
          const operator = pick(model.operators);
          const { address } = operator.member;
          if (operator.shares > 0n) await bonds.undelegate(address, operator.shares);
          model.pass(await now());
          operator.shares = 0n;
          const amount = BigInt(random(12));
          if (amount === 0n) return true;
          const isDeactivated = ([STATUS.closed, STATUS.slashed] as readonly bigint[]).includes(operator.status);
          const error = operator.status === STATUS.none ? "UnknownPool" : isDeactivated ? "PoolClosed" : undefined;
          if (!(await attempt(() => bonds.delegate(address, amount), error, delegation))) return false;
          operator.shares = (amount * operator.worth.under) / operator.worth.over;
          return true;
        },
        enterActiveSet: async () => {
          const operator = aim(STATUS.standby);
          const weakest = model.activeSet.length === MAX_ACTIVE_VALIDATORS ? model.weakest : undefined;
          const outranked = weakest !== undefined && bondOf(operator) <= bondOf(weakest) ? "NotOutranking" : undefined;
          const error = operator.status === STATUS.standby ? outranked : "WrongOperatorStatus";
          if (!(await attempt(() => registry.enterActiveSet(operator.member.address), error))) return false;
          if (weakest !== undefined) weakest.status = STATUS.standby;
          operator.status = STATUS.active;
          model.changed = true;
          return true;
        },
        setSigner: async () => {
          const operator = pick(model.operators);
          const key = new Wallet(id(`model ${seed} ${++keys}`));
          const consent = await claim(registry, operator.member.address, key);
          const gone = [STATUS.none, STATUS.closed, STATUS.slashed] as readonly bigint[];
          const error = gone.includes(operator.status) ? "NotRegistered" : undefined;
          if (!(await attempt(() => as(operator).setSigner(key.address, consent), error))) return false;
          operator.keys.push(key);
          if (operator.status === STATUS.active) model.changed = true;
          return true;
        },
        leave: async () => {
          const operator = aim(STATUS.active, STATUS.standby);
          const next = (await now()) + 1n;
          await at(next);
          const isJailed = random(2) === 0;
          const { address } = operator.member;
          const candidate = !isJailed && operator.status === STATUS.candidate;
          const again = isJailed && operator.status === STATUS.inactive;
          const error = candidate || again || model.members.includes(operator) ? undefined : "NotAMember";
          const send = () => (isJailed ? registry.jailMissing(address) : as(operator).revoke());
          if (!(await attempt(send, error))) return false;
          if (!again) {
            model.leave(operator, candidate ? STATUS.closed : STATUS.inactive);
            operator.since = next;
            operator.absence = isJailed ? ABSENCE.missed : ABSENCE.revoked;
          }
          if (isJailed) devalue(operator, MISSED_BPS);
          return true;
        },
        unjail: async () => {
          const operator = aim(STATUS.inactive);
          const next = (await now()) + 1n;
          await at(next);
          const late = next >= operator.since + RETURN ? "ReturnTooLate" : undefined;
          const error = operator.status === STATUS.inactive ? late : "WrongOperatorStatus";
          if (!(await attempt(() => as(operator).unjail(), error))) return false;
          model.enter(operator);
          return true;
        },
        close: async () => {
          const operator = aim(STATUS.inactive);
          const next = (await now()) + 1n;
          await at(next);
          const early = next < model.closableAt(operator) ? "CloseTooEarly" : undefined;
          const error = operator.status === STATUS.inactive ? early : "WrongOperatorStatus";
          if (!(await attempt(() => registry.close(operator.member.address), error))) return false;
          operator.status = STATUS.closed;
          return true;
        },
        publish: async () => {
          const next = (await now()) + 1n;
          await at(next);
          const few = model.activeSet.length < MIN_SIGNERS ? "TooFewOperators" : undefined;
          const error = next < model.publishableFrom ? "PublishedTooEarly" : few;
          if (!(await attempt(() => registry.publishEpoch(), error))) return false;
          model.epochs.push({ at: next, signers: model.signers });
          model.changed = false;
          return true;
        },
        slash: async () => {
          // Rarely before the end, because it is permanent.
          if (!ending && random(5) > 0) return false;
          const operator = pick(model.operators);
          const stands = [STATUS.active, STATUS.standby, STATUS.inactive, STATUS.closed] as readonly bigint[];
          const error = stands.includes(operator.status) ? undefined : "NotSlashable";
          const key = pick(operator.keys).address;
          if (!(await attempt(() => registry.slash(key, OFFENCE.block, ZeroHash), error))) return false;
          const slash = { of: model.epochs.length, paused: false };
          if (model.held(operator)) {
            model.slashes.push(slash);
            slash.paused = model.pauseDue;
          }
          expect((await gateway.laneState(REMOTE_CHAIN)).paused, `seed ${seed}`).to.equal(slash.paused);
          if (slash.paused) {
            await gateway.unpauseLane(REMOTE_CHAIN);
            done.set("pause", (done.get("pause") ?? 0) + 1);
          }
          model.leave(operator, STATUS.slashed);
          devalue(operator, OFFENCE_BPS);
          return true;
        },
        wait: async () => {
          await time.increase(pick([1n, 60n, INTERVAL, INTERVAL, RETURN, DAY, RENEW_AFTER]));
          return true;
        },
      };
      const often = [
        "register",
        "vote",
        "vote",
        "vote",
        "vote",
        "vote",
        "admit",
        "admit",
        "enterActiveSet",
        "publish",
        "bond",
      ];
      const weighted = [...Object.keys(operations), ...often, ...often];

      for (let step = 0; step < OPERATIONS; ++step) {
        ending = step >= OPERATIONS - LAST;
        const usual = ending ? ["slash", "slash", "publish", "wait"] : weighted;
        const name = step < genesis ? "register" : pick(usual);
        const where = `seed ${seed}, step ${step}, ${name}`;
        if (await operations[name]!()) done.set(name, (done.get(name) ?? 0) + 1);

        const operator = pick(model.operators);
        const { address, position } = operator.member;
        expect(await registry.activeSigners(), where).to.deep.equal(model.signers);
        expect((await registry.operatorOf(address)).status, where).to.equal(operator.status);
        const latest = model.epochs.length;
        const previous = Math.max(0, latest - 1);
        const { settledAt, averageBond, principal, ...found } = await readValues(reader, {
          members: [registry, "members"],
          electorate: [registry, "electorate"],
          publishableFrom: [registry, "publishableFrom"],
          latestEpoch: [registry, "latestEpoch"],
          isLatestAccountable: [registry, "isAccountable", BigInt(latest)],
          isPreviousAccountable: [registry, "isAccountable", BigInt(previous)],
          closableAt: [registry, "closableAt", address],
          presentVotes: [registry, "presentVotes", address],
          principal: [nodes, "principalOf", position],
          boundPosition: [nodes, "boundPosition", address],
          bond: [delegation, "bondOf", address],
          settledAt: [delegation, "settledAt"],
          averageBond: [delegation, "averageBondOf", address],
        });
        const free = ([STATUS.none, STATUS.closed, STATUS.slashed] as readonly bigint[]).includes(operator.status);
        expectDeepEqual(
          found,
          {
            // VAL-1 to VAL-4.
            members: BigInt(model.members.length),
            electorate: BigInt(model.electorate),
            publishableFrom: model.publishableFrom,
            latestEpoch: BigInt(model.epochs.length),
            // VAL-16.
            isLatestAccountable: BigInt(model.isAccountable(latest)),
            isPreviousAccountable: BigInt(model.isAccountable(previous)),
            // VAL-5 to VAL-7.
            closableAt: operator.status === STATUS.inactive ? model.closableAt(operator) : 0n,
            presentVotes: BigInt(model.votes(operator)),
            boundPosition: free ? 0n : position,
            bond: bondOf(operator),
          },
          where,
        );
        expect(principal === 0n, where).to.equal(operator.status === STATUS.slashed);
        // VAL-13.
        model.pass(await now());
        const elapsed = model.passedUntil - settledAt;
        const average = (operator.stood * operator.worth.over) / operator.worth.under / elapsed;
        expect(averageBond, where).to.equal(average);
      }

      for (const operator of model.operators) {
        const { status } = await registry.operatorOf(operator.member.address);
        expect(status, operator.member.address).to.equal(operator.status);
      }
      for (const [index, { at: publishedAt, signers }] of model.epochs.entries()) {
        const epoch = index + 1;
        expect(await registry.epochRecord(epoch)).to.deep.equal([publishedAt + VALIDITY, signers]);
        expect(await gateway.signersOf(epoch)).to.deep.equal(signers);
      }
    });
  }

  it("exercises each main operation, including slashing and the lane pause, at least twice across all seeds", () => {
    for (const name of [
      "register",
      "vote",
      "admit",
      "bond",
      "enterActiveSet",
      "leave",
      "unjail",
      "close",
      "publish",
      "slash",
      "pause",
      "setSigner",
    ]) {
      expect(done.get(name) ?? 0, name).to.be.greaterThan(1);
    }
  });
});
