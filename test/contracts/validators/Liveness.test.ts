import { anyUint } from "@nomicfoundation/hardhat-chai-matchers/withArgs";
import { loadFixture, mine, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress, ZeroHash, concat, parseEther, type ContractTransactionResponse } from "ethers";
import { headerDigest, type Header } from "../../../protocol/crosschain/header";
import { mined } from "../../../sdk/chain/mined";
import type { Liveness, ReleaseMock } from "../../../typechain-types";
import type { RewardCreditedEvent } from "../../../typechain-types/contracts/validators/Delegation";
import { REMOTE_CHAIN, deploy, signDigest } from "../../support/contracts/crosschain";
import {
  ABSENCE,
  DAY,
  INTERVAL,
  LANE,
  RENEW_AFTER,
  STATUS,
  admit,
  at,
  deployFull,
  deployPublished,
  header,
  highS,
  messagesEvidence,
  now,
  register,
  setBond,
  type Member,
  type RegistryFixture,
} from "../../support/contracts/validators";

const SLOTS = 24n;
const SLOT = DAY / SLOTS;
const GRACE = 3_600n;
/** Bond of each member. */
const BOND = parseEther("1000");
/** Amount that streams in a year; its rate divides without a remainder. */
const STREAM = parseEther("365000");
/** Reward of a period; the next constant is its proposer's part. */
const REWARD = (STREAM / (365n * DAY)) * DAY;
const PROPOSER = (REWARD * 4n) / 100n;

interface LivenessFixture extends RegistryFixture {
  readonly liveness: Liveness;
  readonly schedule: ReleaseMock;
}

/** Epoch 1 of five members with equal bonds, at the start of a period; rewards stream for 365 periods from then on. */
const deployLive = async (): Promise<LivenessFixture> => begin(await loadFixture(deployPublished));

async function begin(fixture: RegistryFixture): Promise<LivenessFixture> {
  const { vault, cos, delegation, members } = fixture;
  const schedule = await deploy<ReleaseMock>("ReleaseMock", []);
  const liveness = await makeLiveness(fixture, schedule);
  for (const member of members) await setBond(fixture, member, BOND);
  const start = ((await now()) / DAY + 1n) * DAY;
  await at(start);
  await vault.fund(cos, delegation, STREAM, start + 365n * DAY);
  await time.increase(GRACE);
  await liveness.closePeriod();
  return { ...fixture, liveness, schedule };
}

/** Like {@link deployLive}, with equal bonds of all 21 seated operators, and a member on standby. */
async function deployContested(): Promise<LivenessFixture> {
  const fixture = await loadFixture(deployFull);
  await admit(fixture, fixture.others[0]!);
  return begin(fixture);
}

async function makeLiveness(
  { delegation, registry }: RegistryFixture,
  schedule: ReleaseMock,
  slots = SLOTS,
  grace = GRACE,
): Promise<Liveness> {
  const addresses = [await registry.getAddress(), await schedule.getAddress()];
  const liveness = await deploy<Liveness>("Liveness", [...addresses, slots, grace]);
  for (const counted of [registry, delegation]) await counted.setLiveness(liveness);
  return liveness;
}

/** The members in the order of their keys, as in the set. */
const inOrder = (members: readonly Member[]): Member[] =>
  [...members].sort((a, b) => (BigInt(a.key.address) < BigInt(b.key.address) ? -1 : 1));

/** A header of this chain at its latest block. */
async function fresh(change: Partial<Header> = {}): Promise<Header> {
  return header({ source: 31_337n, sourceBlock: BigInt(await ethers.provider.getBlockNumber()), ...change });
}

/** Bitmap and signatures of the set's members at `indices`. */
function signatures(set: readonly Member[], digest: string, indices: readonly number[]) {
  const ascending = [...indices].sort((a, b) => a - b);
  return {
    bits: ascending.reduce((bits, index) => bits | (1n << BigInt(index)), 0n),
    bytes: concat(ascending.map((index) => signDigest(set[index]!.key, digest))),
  };
}

/** Opens the slot's sample with the signatures of the set's members at `indices`. */
async function open(fixture: LivenessFixture, indices: readonly number[], of?: Header): Promise<bigint> {
  const shown = of ?? (await fresh());
  const { bits, bytes } = signatures(inOrder(fixture.members), headerDigest(shown, LANE), indices);
  const slot = await fixture.liveness.currentSlot();
  await fixture.liveness.openCheck(REMOTE_CHAIN, shown, bits, bytes);
  return slot;
}

/** Puts the next block into the next slot. */
async function nextSlot(liveness: Liveness): Promise<void> {
  await at(((await liveness.currentSlot()) + 1n) * SLOT);
  await mine();
}

/** Makes a member miss 31 samples in two periods that are not closed yet. */
async function missMany(fixture: LivenessFixture): Promise<Member> {
  const absent = inOrder(fixture.members)[1]!;
  for (let missed = 0; missed < 31; ++missed) {
    await open(fixture, [0, 2, 3, 4]);
    await nextSlot(fixture.liveness);
  }
  return absent;
}

/** Closes the open period; returns the credit of each operator. */
async function close(fixture: LivenessFixture): Promise<ReadonlyMap<string, bigint>> {
  const { liveness } = fixture;
  const from = await liveness.closableAt();
  if ((await now()) < from) await time.increaseTo(from);
  return creditedBy(fixture, await liveness.closePeriod());
}

/** Credits of each operator's bonds in a transaction. */
async function creditedBy(
  { delegation }: LivenessFixture,
  sent: ContractTransactionResponse,
): Promise<ReadonlyMap<string, bigint>> {
  const credited = new Map<string, bigint>();
  for (const log of (await mined(sent)).logs) {
    const event = delegation.interface.parseLog(log);
    if (event?.name !== "RewardCredited") continue;
    const { validator, commission, toDelegators } = event.args as unknown as RewardCreditedEvent.OutputObject;
    credited.set(validator, (credited.get(validator) ?? 0n) + commission + toDelegators);
  }
  return credited;
}

const operatorsOf = (members: readonly Member[]): string[] => members.map(({ address }) => address);

describe("Liveness (validator uptime checks)", () => {
  describe("constructor", () => {
    for (const slots of [0n, 7n]) {
      it(`reverts with InvalidSlots for ${slots} checks per period, because the period cannot be split into that many equal slots`, async () => {
        const fixture = await loadFixture(deployPublished);
        const none = await ethers.getContractAt("Liveness", ZeroAddress);
        const schedule = await deploy<ReleaseMock>("ReleaseMock", []);
        await expect(makeLiveness(fixture, schedule, slots))
          .to.be.revertedWithCustomError(none, "InvalidSlots")
          .withArgs(slots, DAY);
      });
    }

    it("reverts with GraceTooLong if the grace time for late signatures is longer than a period", async () => {
      const fixture = await loadFixture(deployPublished);
      const none = await ethers.getContractAt("Liveness", ZeroAddress);
      const schedule = await deploy<ReleaseMock>("ReleaseMock", []);
      await expect(makeLiveness(fixture, schedule, SLOTS, DAY + 1n))
        .to.be.revertedWithCustomError(none, "GraceTooLong")
        .withArgs(DAY + 1n, DAY);
      await makeLiveness(fixture, schedule, SLOTS, DAY);
    });

    it("reverts with NotAContract if the reward release schedule has no code", async () => {
      const { registry, stranger } = await loadFixture(deployPublished);
      const factory = await ethers.getContractFactory("Liveness");
      await expect(factory.deploy(registry, stranger, SLOTS, GRACE))
        .to.be.revertedWithCustomError(factory, "NotAContract")
        .withArgs(await stranger.getAddress());
    });

    it("reads the period length, the gateway and the delegation contract from the registry", async () => {
      const fixture = await loadFixture(deployPublished);
      const schedule = await deploy<ReleaseMock>("ReleaseMock", []);
      const liveness = await makeLiveness(fixture, schedule);
      expect(await liveness.SCHEDULE()).to.equal(await schedule.getAddress());
      expect(await liveness.REGISTRY()).to.equal(await fixture.registry.getAddress());
      expect(await liveness.DELEGATION()).to.equal(await fixture.delegation.getAddress());
      expect(await liveness.GATEWAY()).to.equal(await fixture.gateway.getAddress());
      expect([await liveness.PERIOD(), await liveness.SLOTS(), await liveness.GRACE()]).to.deep.equal([
        DAY,
        SLOTS,
        GRACE,
      ]);
      expect(await liveness.openPeriod()).to.equal((await now()) / DAY);
    });
  });

  describe("openCheck, which records who signed a recent lane header (cross-chain message summary)", () => {
    const setup = async () => {
      const fixture = await loadFixture(deployLive);
      const set = inOrder(fixture.members);
      const call = async (
        of: Header,
        indices: readonly number[],
        change: { bits?: bigint; bytes?: string; target?: bigint } = {},
      ) => {
        const { bits, bytes } = signatures(set, headerDigest(of, LANE), indices);
        return fixture.liveness.openCheck(
          change.target ?? REMOTE_CHAIN,
          of,
          change.bits ?? bits,
          change.bytes ?? bytes,
        );
      };
      return { ...fixture, set, call };
    };

    it("reverts with CheckExists if the current time slot already has a liveness check", async () => {
      const { liveness, call } = await setup();
      await call(await fresh(), [0, 1, 2, 3]);
      await expect(call(await fresh(), [0, 1, 2, 3]))
        .to.be.revertedWithCustomError(liveness, "CheckExists")
        .withArgs(await liveness.currentSlot());
    });

    it("reverts with WrongSource if the signed lane header is from another chain", async () => {
      const { liveness, call } = await setup();
      await expect(call(await fresh({ source: 97n }), [0, 1, 2, 3]))
        .to.be.revertedWithCustomError(liveness, "WrongSource")
        .withArgs(97, 31_337);
    });

    it("accepts a lane header whose block is 256 blocks old, and reverts with SourceBlockOutOfRange at 257", async () => {
      const { liveness, call } = await setup();
      await mine(300);
      const next = BigInt(await ethers.provider.getBlockNumber()) + 1n;
      await expect(call(await fresh({ sourceBlock: next - 257n }), [0, 1, 2, 3]))
        .to.be.revertedWithCustomError(liveness, "SourceBlockOutOfRange")
        .withArgs(next - 257n, next - 256n, next - 1n);
      await call(await fresh({ sourceBlock: next + 1n - 256n }), [0, 1, 2, 3]);
    });

    it("reverts with SourceBlockOutOfRange if the lane header's block has not been mined yet", async () => {
      const { liveness, call } = await setup();
      const next = BigInt(await ethers.provider.getBlockNumber()) + 1n;
      await expect(call(await fresh({ sourceBlock: next }), [0, 1, 2, 3])).to.be.revertedWithCustomError(
        liveness,
        "SourceBlockOutOfRange",
      );
    });

    it("reverts with SourceBlockOutOfRange unless the lane header's block is newer than that of the previous check [VAL-9]", async () => {
      const { liveness, call } = await setup();
      await mine(300);
      const first = await fresh();
      await call(first, [0, 1, 2, 3]);
      await nextSlot(liveness);
      const latest = await ethers.provider.getBlockNumber();
      await expect(call(first, [0, 1, 2, 3]))
        .to.be.revertedWithCustomError(liveness, "SourceBlockOutOfRange")
        .withArgs(first.sourceBlock, first.sourceBlock + 1n, latest);
      await call({ ...first, sourceBlock: first.sourceBlock + 1n }, [0, 1, 2, 3]);
    });

    it("reverts with CheckEpochExpired for an epoch that the registry never published", async () => {
      const { liveness, call } = await setup();
      for (const epoch of [0n, 2n]) {
        await expect(call(await fresh({ epoch }), [0, 1, 2, 3]))
          .to.be.revertedWithCustomError(liveness, "CheckEpochExpired")
          .withArgs(epoch, anyUint, 0);
      }
    });

    it("reverts with EpochNotAccountable after a validator is slashed, until a new signer set is published [VAL-16]", async () => {
      const { registry, slashing, liveness, members, call } = await setup();
      await slashing.proveMessages(...messagesEvidence(members[4]!.key));
      await expect(call(await fresh(), [0, 1, 2, 3]))
        .to.be.revertedWithCustomError(liveness, "EpochNotAccountable")
        .withArgs(1);

      await registry.publishEpoch();
      const signed = await fresh({ epoch: 2n });
      const keys = inOrder(members.slice(0, 4)).map(({ key }) => key);
      const signatures = concat(keys.map((key) => signDigest(key, headerDigest(signed, LANE))));
      await expect(liveness.openCheck(REMOTE_CHAIN, signed, 0b1111n, signatures)).to.not.be.reverted;
    });

    it("reverts with CheckEpochExpired if the lane header's epoch has expired at the gateway", async () => {
      const { registry, liveness, gateway, call } = await setup();
      await time.increase(RENEW_AFTER);
      await registry.publishEpoch();
      const validUntil = await gateway.epochValidUntil(1);
      await at(validUntil + 1n);
      await expect(call(await fresh(), [0, 1, 2, 3]))
        .to.be.revertedWithCustomError(liveness, "CheckEpochExpired")
        .withArgs(1, validUntil + 1n, validUntil);
    });

    it("accepts a lane header from the previous epoch while the gateway still accepts that epoch", async () => {
      const { registry, liveness, gateway, call } = await setup();
      await time.increase(RENEW_AFTER);
      await registry.publishEpoch();
      await at(await gateway.epochValidUntil(1));
      await call(await fresh(), [0, 1, 2, 3]);
      expect((await liveness.checkOf(await liveness.currentSlot())).epoch).to.equal(1);
    });

    it("reverts when the lane is unknown", async () => {
      const { gateway, call } = await setup();
      await expect(call(await fresh(), [0, 1, 2, 3], { target: 1n }))
        .to.be.revertedWithCustomError(gateway, "UnknownLane")
        .withArgs(1);
    });

    it("reverts if the signer bitmap is empty, has a bit outside the signer set, or does not match the signature count", async () => {
      const { liveness, call } = await setup();
      await expect(call(await fresh(), [0, 1, 2, 3], { bits: 0n }))
        .to.be.revertedWithCustomError(liveness, "SignersOutsideSet")
        .withArgs(0, 5);
      await expect(call(await fresh(), [0, 1, 2, 3], { bits: 0b101111n }))
        .to.be.revertedWithCustomError(liveness, "SignersOutsideSet")
        .withArgs(0b101111n, 5);
      await expect(call(await fresh(), [0, 1, 2, 3], { bits: 0b11111n }))
        .to.be.revertedWithCustomError(liveness, "SignaturesMismatch")
        .withArgs(256, 320);
    });

    it("reverts with NotSignedByMember if a signature is from the wrong validator or has a high s value [VAL-9]", async () => {
      const { liveness, set, call } = await setup();
      const shown = await fresh();
      const digest = headerDigest(shown, LANE);
      const good = [0, 1, 2, 3].map((index) => signDigest(set[index]!.key, digest));
      const other = signDigest(set[4]!.key, digest);
      await expect(call(shown, [0, 1, 2, 3], { bytes: concat([good[0]!, good[1]!, other, good[3]!]) }))
        .to.be.revertedWithCustomError(liveness, "NotSignedByMember")
        .withArgs(2, set[4]!.key.address, set[2]!.key.address);
      await expect(call(shown, [0, 1, 2, 3], { bytes: concat([highS(good[0]!), ...good.slice(1)]) }))
        .to.be.revertedWithCustomError(liveness, "NotSignedByMember")
        .withArgs(0, ZeroAddress, set[0]!.key.address);
    });

    it("reverts with NoQuorum if only three of five validators signed", async () => {
      const { liveness, call } = await setup();
      await expect(call(await fresh(), [0, 2, 4]))
        .to.be.revertedWithCustomError(liveness, "NoQuorum")
        .withArgs(3, 5);
    });

    it("accepts signatures from exactly two thirds of the validators (14 of 21)", async () => {
      const fixture = await loadFixture(deployContested);
      const slot = await open(fixture, [...Array(14).keys()]);
      expect((await fixture.liveness.checkOf(slot)).signed).to.equal(2 ** 14 - 1);
    });

    it("stores the liveness check with its signer bitmap and emits CheckOpened, for any caller", async () => {
      const { liveness, set, stranger } = await setup();
      const shown = await fresh();
      const digest = headerDigest(shown, LANE);
      const { bits, bytes } = signatures(set, digest, [0, 2, 3, 4]);
      const slot = await liveness.currentSlot();
      await expect(liveness.connect(stranger).openCheck(REMOTE_CHAIN, shown, bits, bytes))
        .to.emit(liveness, "CheckOpened")
        .withArgs(slot, REMOTE_CHAIN, 1, shown.sourceBlock, digest, 0b11101n);
      expect(await liveness.checkOf(slot)).to.deep.equal([digest, 1n, 0b11101n]);
      expect(await liveness.lastCheckedBlock()).to.equal(shown.sourceBlock);
    });
  });

  describe("addSignatures", () => {
    it("reverts with CheckNotFound if the time slot has no liveness check", async () => {
      const { liveness } = await loadFixture(deployLive);
      const slot = await liveness.currentSlot();
      await expect(liveness.addSignatures(slot, 1, "0x"))
        .to.be.revertedWithCustomError(liveness, "CheckNotFound")
        .withArgs(slot);
    });

    it("reverts with NotSignedByMember if the signature is over a different lane header", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness } = fixture;
      const set = inOrder(fixture.members);
      const shown = await fresh();
      const slot = await open(fixture, [0, 1, 2, 3], shown);
      const wrong = signDigest(set[4]!.key, headerDigest({ ...shown, acc: ZeroHash }, LANE));
      await expect(liveness.addSignatures(slot, 0b10000n, wrong)).to.be.revertedWithCustomError(
        liveness,
        "NotSignedByMember",
      );
    });

    it("accepts late signatures until the period is closed, then reverts with PeriodAlreadyClosed", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, stranger } = fixture;
      const set = inOrder(fixture.members);
      const shown = await fresh();
      const slot = await open(fixture, [0, 1, 2, 3], shown);
      const late = signatures(set, headerDigest(shown, LANE), [4, 0]);
      const period = await liveness.openPeriod();
      await at((await liveness.closableAt()) - 1n);
      await expect(liveness.connect(stranger).addSignatures(slot, late.bits, late.bytes))
        .to.emit(liveness, "SignaturesAdded")
        .withArgs(slot, 0b10001n);
      expect((await liveness.checkOf(slot)).signed).to.equal(0b11111n);
      await liveness.closePeriod();
      await expect(liveness.addSignatures(slot, late.bits, late.bytes))
        .to.be.revertedWithCustomError(liveness, "PeriodAlreadyClosed")
        .withArgs(period, period + 1n);
    });
  });

  describe("closePeriod", () => {
    it("reverts with PeriodStillOpen until the grace time after the period's end has passed", async () => {
      const { liveness } = await loadFixture(deployLive);
      const period = await liveness.openPeriod();
      const from = (period + 1n) * DAY + GRACE;
      expect(await liveness.closableAt()).to.equal(from);
      await at(from - 1n);
      await expect(liveness.closePeriod())
        .to.be.revertedWithCustomError(liveness, "PeriodStillOpen")
        .withArgs(period, from - 1n, from);
      await at(from);
      await liveness.closePeriod();
      expect(await liveness.openPeriod()).to.equal(period + 1n);
    });

    it("closes overdue periods one at a time, and settles their rewards together when the last one is closed [VAL-10]", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, delegation, schedule } = fixture;
      const period = await liveness.openPeriod();
      const releases = await schedule.releases();
      const settledAt = await delegation.settledAt();
      const before = await delegation.unsweptCommunity();
      // The second period is closed in the second from which the third can be.
      const late = (await liveness.closableAt()) + 2n * DAY - 1n;
      for (const offset of [0n, 1n]) {
        await at(late + offset);
        await expect(liveness.closePeriod())
          .to.emit(liveness, "PeriodClosed")
          .withArgs(period + offset, 0, ZeroAddress, []);
        expect(await delegation.nextRewardEpoch()).to.equal(period);
      }
      const last = await liveness.closePeriod();
      expect(await delegation.nextRewardEpoch()).to.equal(period + 3n);
      expect(await schedule.releases()).to.equal(releases + 1n);
      const reward = ((await now()) - settledAt) * (REWARD / DAY);
      await expect(last)
        .to.emit(delegation, "EpochSettled")
        .withArgs(period + 2n, reward, (await delegation.unsweptCommunity()) - before, 0);
      await expect(liveness.closePeriod()).to.be.revertedWithCustomError(liveness, "PeriodStillOpen");
    });

    it("pays overdue periods based on uptime across all of them, not only the last one", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, members } = fixture;
      const set = inOrder(members);
      // The fifth misses one of three, the fourth none; the second day has no sample.
      await open(fixture, [0, 1, 2, 3]);
      await nextSlot(liveness);
      for (let check = 0; check < 2; ++check) {
        await open(fixture, [0, 1, 2, 3, 4]);
        await nextSlot(liveness);
      }
      await time.increaseTo((await liveness.closableAt()) + DAY);
      await liveness.closePeriod();
      expect([...(await close(fixture)).keys()]).to.have.members(operatorsOf(set.slice(0, 4)));
      expect([...(await close(fixture)).keys()]).to.have.members(operatorsOf(set));
    });

    it("calls release on the reward schedule, and still closes the period if that call reverts", async () => {
      const fixture = await loadFixture(deployLive);
      const { delegation, schedule } = fixture;
      const releases = await schedule.releases();
      const settled = await delegation.nextRewardEpoch();
      await close(fixture);
      expect([await schedule.releases(), await delegation.nextRewardEpoch()]).to.deep.equal([
        releases + 1n,
        settled + 1n,
      ]);
      await schedule.setBroken(true);
      await close(fixture);
      expect([await schedule.releases(), await delegation.nextRewardEpoch()]).to.deep.equal([
        releases + 1n,
        settled + 2n,
      ]);
    });

    it("pays every validator that was active and records no misses if the period had no liveness checks", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, registry, delegation, members } = fixture;
      const left = members[3]!;
      await registry.connect(left.account).revoke();
      const period = await liveness.openPeriod();
      expect([...(await close(fixture)).keys()]).to.have.members(operatorsOf(members));
      expect(await delegation.nextRewardEpoch()).to.equal(period + 1n);
      const later = await close(fixture);
      expect([...later.keys()]).to.have.members(operatorsOf(members.filter((member) => member !== left)));
      for (const member of members) expect(await liveness.missedOf(member.address)).to.equal(0);
    });

    it("pays only validators that signed at least 70% of the period's liveness checks [VAL-10]", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, members } = fixture;
      const set = inOrder(members);
      for (let check = 0; check < 10; ++check) {
        // The fifth signs in time six times, the fourth seven times.
        const signers = check < 7 ? [0, 1, 2, 3] : [0, 1, 2, 4];
        if (check >= 4 && check < 7) signers.push(4);
        await open(fixture, signers);
        await nextSlot(liveness);
      }
      const credited = await close(fixture);
      expect([...credited.keys()]).to.have.members(operatorsOf(set.slice(0, 4)));
      const uptime = await liveness.uptimeOf(set[4]!.address);
      expect([uptime.checked, uptime.missed]).to.deep.equal([10n, 4n]);
      expect((await liveness.uptimeOf(set[3]!.address)).missed).to.equal(3);
      expect(await liveness.missedOf(set[4]!.address)).to.equal(400);
      expect(uptime.window).to.equal(0b1111000000n);
    });

    it("pays a validator replaced seconds before the period closes for nearly the whole period, and its successor for those seconds [VAL-13]", async () => {
      const fixture = await loadFixture(deployContested);
      const { liveness, registry, delegation, members, others } = fixture;
      // Among equals the one with the highest key has the weakest seat.
      const victim = inOrder(members).at(-1)!;
      const successor = others[0]!;
      while ((await liveness.proposer()) === victim.address) await close(fixture);
      const usual = (REWARD - PROPOSER) / 21n;
      await at((await liveness.closableAt()) - 10n);
      await setBond(fixture, successor, BOND + 1n);
      await registry.enterActiveSet(successor.address);
      const credited = await close(fixture);
      const seconds = (credited.get(successor.address)! * DAY) / usual;
      expect(seconds).to.be.within(8n, 12n);
      expect(credited.get(victim.address)! + credited.get(successor.address)!).to.be.closeTo(usual, usual / 10n ** 15n);
      expect(await delegation.departed()).to.deep.equal([]);
      expect((await close(fixture)).has(victim.address)).to.equal(false);
    });

    it("pays a validator that left and returned for the time in which it was active", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, registry, members } = fixture;
      const [absent] = members as [Member];
      const start = (await liveness.closableAt()) - DAY + 1n;
      await at(start + DAY / 2n);
      await registry.connect(absent.account).revoke();
      await at(start + (DAY * 3n) / 4n);
      await registry.connect(absent.account).unjail();
      const credited = await close(fixture);
      const elected = await liveness.queryFilter(liveness.filters.PeriodClosed());
      const proposer = elected.at(-1)!.args.proposer;
      for (const { address } of members) {
        const [seconds, ofProposer] = address === absent.address ? [3n, (PROPOSER * 3n) / 4n] : [4n, PROPOSER];
        const part = ((REWARD - PROPOSER) * seconds) / 19n + (address === proposer ? ofProposer : 0n);
        expect(credited.get(address)).to.be.closeTo(part, 1n);
      }
    });

    it("counts a late signature as signed if it was added before the period closed", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, members } = fixture;
      const set = inOrder(members);
      const shown = await fresh();
      const slot = await open(fixture, [0, 1, 2, 3], shown);
      const late = signatures(set, headerDigest(shown, LANE), [4]);
      await liveness.addSignatures(slot, late.bits, late.bytes);
      const credited = await close(fixture);
      expect([...credited.keys()]).to.have.members(operatorsOf(members));
      expect(await liveness.missedOf(set[4]!.address)).to.equal(0);
    });

    it("does not pay a new validator that was not in the signer set of any of the period's liveness checks", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, registry, members, others } = fixture;
      await open(fixture, [0, 1, 2, 3, 4]);
      const newcomer = others[0]!;
      await register(registry, newcomer);
      await setBond(fixture, newcomer, BOND);
      for (const member of members) await registry.connect(member.account).vote(newcomer.address);
      await registry.admit(newcomer.address);
      expect([...(await close(fixture)).keys()]).to.have.members(operatorsOf(members));
      // Samples of another period do not count either.
      await nextSlot(liveness);
      expect([...(await close(fixture)).keys()]).to.have.members(operatorsOf([...members, newcomer]));
    });

    it("evaluates each liveness check against the signer set of its own epoch", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, registry, members } = fixture;
      const set = inOrder(members);
      await open(fixture, [0, 1, 2, 3]);
      await registry.connect(set[4]!.account).revoke();
      await time.increase(INTERVAL);
      await registry.publishEpoch();
      await nextSlot(liveness);
      await open(fixture, [0, 1, 2], await fresh({ epoch: 2n }));
      const credited = await close(fixture);
      expect((await liveness.uptimeOf(set[4]!.address)).checked).to.equal(1);
      expect((await liveness.uptimeOf(set[3]!.address)).checked).to.equal(2);
      expect((await liveness.uptimeOf(set[3]!.address)).missed).to.equal(1);
      expect([...credited.keys()]).to.have.members(operatorsOf(set.slice(0, 3)));
    });

    it("jails a validator that missed more than 30 of the last 100 liveness checks, and slashes 0.01% of its bond [VAL-11]", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, registry, delegation, members } = fixture;
      const set = inOrder(members);
      const absent = set[2]!;
      let missed = 0;
      for (; missed < 30; ++missed) {
        await open(fixture, [0, 1, 3, 4]);
        await nextSlot(liveness);
      }
      while ((await liveness.openPeriod()) < (await now()) / DAY) await close(fixture);
      // 30 missed samples in two periods: 3,000 attestations are not more than 3,000.
      await time.increase(GRACE);
      await close(fixture);
      expect(await liveness.missedOf(absent.address)).to.equal(3_000);
      expect((await registry.operatorOf(absent.address)).status).to.equal(STATUS.active);

      await nextSlot(liveness);
      await open(fixture, [0, 1, 3, 4]);
      const period = await liveness.openPeriod();
      await time.increaseTo(await liveness.closableAt());
      const sent = liveness.closePeriod();
      await expect(sent).to.emit(liveness, "DowntimeLimitExceeded").withArgs(absent.address, period, 3_100);
      await expect(sent).to.emit(registry, "StatusSet").withArgs(absent.address, STATUS.inactive, ABSENCE.missed);
      expect(await delegation.bondOf(absent.address)).to.equal((BOND * 9_999n) / 10_000n);
      const credited = await creditedBy(fixture, await sent);
      expect([...credited.keys()]).to.have.members(operatorsOf(members.filter((member) => member !== absent)));
      expect(await liveness.missedOf(absent.address)).to.equal(0);

      // A returning operator starts with an empty window, and an absent one is not jailed twice.
      await registry.connect(absent.account).unjail();
      expect((await registry.operatorOf(absent.address)).status).to.equal(STATUS.active);
    });

    it("stops counting a missed liveness check after 100 later checks", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, registry, members } = fixture;
      const set = inOrder(members);
      for (let check = 0; check < 101; ++check) {
        const epoch = await registry.latestEpoch();
        await open(fixture, check === 0 ? [1, 2, 3, 4] : [0, 1, 2, 3, 4], await fresh({ epoch }));
        await nextSlot(liveness);
        while ((await now()) >= (await liveness.closableAt())) await close(fixture);
        if ((await now()) >= (await registry.publishableFrom())) await registry.publishEpoch();
        if (check === 90) {
          expect(await liveness.missedOf(set[0]!.address)).to.equal(100);
        }
      }
      await close(fixture);
      expect(await liveness.missedOf(set[0]!.address)).to.equal(0);
      expect((await registry.operatorOf(set[0]!.address)).status).to.equal(STATUS.active);
    });

    it("slashes 0.01% from an offline validator that left before the period closed, without changing its status", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, registry, delegation } = fixture;
      const absent = await missMany(fixture);
      await registry.connect(absent.account).revoke();
      const { inactiveSince } = await registry.operatorOf(absent.address);
      await close(fixture);
      await close(fixture);
      expect(await delegation.bondOf(absent.address)).to.equal((BOND * 9_999n) / 10_000n);
      const record = await registry.operatorOf(absent.address);
      expect([record.status, record.absence]).to.deep.equal([STATUS.inactive, ABSENCE.revoked]);
      expect(record.inactiveSince).to.equal(inactiveSince);
      expect(await registry.members()).to.equal(4);
      expect(await liveness.missedOf(absent.address)).to.equal(0);
    });

    it("does not slash an offline validator whose registration was already closed", async () => {
      const fixture = await loadFixture(deployLive);
      const { registry, delegation } = fixture;
      const absent = await missMany(fixture);
      await registry.connect(absent.account).revoke();
      await registry.publishEpoch();
      await time.increaseTo(await registry.closableAt(absent.address));
      await registry.close(absent.address);
      await close(fixture);
      await close(fixture);
      expect(await delegation.bondOf(absent.address)).to.equal(BOND);
      expect((await registry.operatorOf(absent.address)).status).to.equal(STATUS.closed);
    });
  });

  describe("election of each period's proposer, a validator that earns a reward bonus", () => {
    it("elects validators in turn, in proportion to their bonded COS plus one wei, so that one with no bond is also elected", async () => {
      const published = await loadFixture(deployPublished);
      const members = inOrder(published.members);
      const weights = [3n, 1n, 0n, 4n, 1n];
      for (const [index, member] of members.entries()) await setBond(published, member, weights[index]!);
      await time.increase(DAY);
      // An operator that was elected before the bonds changed would otherwise wait according to the old bonds.
      const schedule = await deploy<ReleaseMock>("ReleaseMock", []);
      const liveness = await makeLiveness(published, schedule);
      const settler = await ethers.getImpersonatedSigner(await liveness.getAddress());
      await setBalance(settler.address, parseEther("100"));
      await published.delegation
        .connect(settler)
        .settle((await now()) / DAY - 1n, ZeroAddress, [], operatorsOf(members));
      const fixture = { ...published, liveness, schedule };
      // Credits rise by 4, 2, 1, 5 and 2. The highest, among equals the first, pays 14; after 14 turns all are zero.
      const turns = [3, 0, 1, 4, 3, 0, 2, 3, 0, 3, 1, 4, 0, 3];
      for (const index of [...turns, ...turns]) {
        await close(fixture);
        expect(await liveness.proposer()).to.equal(members[index]!.address);
      }
    });

    it("elects a validator at most one extra time for a very large bond that it held only briefly", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, members } = fixture;
      const passing = [members[0]!, members[1]!];
      for (const member of passing) await setBond(fixture, member, 100n * BOND);
      await close(fixture);
      for (const member of passing) await setBond(fixture, member, BOND);
      const turns = new Map<string, number>();
      for (let round = 0; round < 20; ++round) {
        await close(fixture);
        const elected = await liveness.proposer();
        turns.set(elected, (turns.get(elected) ?? 0) + 1);
      }
      // Four turns each, plus or minus the one that is owed.
      for (const { address } of members) expect(turns.get(address) ?? 0, address).to.be.within(3, 5);
    });

    it("does not elect a validator because of a bond that was added just before the election", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, members } = fixture;
      // It was just elected.
      const elected = await liveness.proposer();
      const passing = members.find(({ address }) => address === elected)!;
      await time.increaseTo(await liveness.closableAt());
      await setBond(fixture, passing, 100n * BOND);
      await expect(await liveness.closePeriod())
        .to.emit(liveness, "ProposerElected")
        .withArgs(await liveness.openPeriod(), await liveness.proposer());
      expect(await liveness.proposer()).to.not.equal(passing.address);
    });

    it("pays the proposer its 4% bonus on top of its regular share for the period that it was elected for", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, members } = fixture;
      const elected = await liveness.proposer();
      expect(elected).to.not.equal(ZeroAddress);
      const credited = await close(fixture);
      for (const address of operatorsOf(members)) {
        const part = address === elected ? PROPOSER : 0n;
        expect(credited.get(address)).to.equal((REWARD - PROPOSER) / 5n + part);
      }
      expect(await liveness.proposer()).to.not.equal(elected);
    });

    it("sends the bonus to the community pool if the proposer missed the checks, or a pro rata part if it left during the period", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, registry, delegation, members } = fixture;
      const set = inOrder(members);
      const elected = await liveness.proposer();
      const before = await delegation.unsweptCommunity();
      const away = set.findIndex(({ address }) => address === elected);
      await open(
        fixture,
        [0, 1, 2, 3, 4].filter((one) => one !== away),
      );
      const unsigned = await close(fixture);
      expect((await liveness.queryFilter(liveness.filters.PeriodClosed())).at(-1)!.args.proposer).to.equal(ZeroAddress);
      const others = operatorsOf(set).filter((address) => address !== elected);
      expect([...unsigned.keys()]).to.have.members(others);
      for (const address of others) expect(unsigned.get(address)).to.equal((REWARD - PROPOSER) / 4n);
      expect((await delegation.unsweptCommunity()) - before).to.equal(PROPOSER);

      const next = set.find(({ address }) => address !== elected)!;
      await setBond(fixture, next, 1_000n * BOND);
      await close(fixture);
      expect(await liveness.proposer()).to.equal(next.address);
      const community = await delegation.unsweptCommunity();
      await at((await now()) + DAY / 4n);
      await registry.connect(next.account).revoke();
      await close(fixture);
      expect((await delegation.unsweptCommunity()) - community).to.be.closeTo((PROPOSER * 3n) / 4n, 100n);
    });

    it("elects nobody if the active set is empty, and leaves the period's reward undistributed", async () => {
      const fixture = await loadFixture(deployLive);
      const { liveness, registry, delegation, members } = fixture;
      for (const member of members) await registry.connect(member.account).revoke();
      expect([...(await close(fixture)).keys()]).to.have.members(operatorsOf(members));
      const before = await delegation.undistributed();
      expect((await close(fixture)).size).to.equal(0);
      expect(await liveness.proposer()).to.equal(ZeroAddress);
      expect((await delegation.undistributed()) - before).to.equal(REWARD);
    });
  });
});
