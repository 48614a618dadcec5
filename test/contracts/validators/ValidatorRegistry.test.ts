import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroAddress, keccak256, solidityPacked, type Wallet } from "ethers";
import { sortSigners } from "../../../protocol/crosschain/quorum";
import type { ValidatorRegistry } from "../../../typechain-types";
import { deploy, signDigest, signerWallets } from "../../support/contracts/crosschain";
import { STATE } from "../../support/contracts/staking";
import {
  ABSENCE,
  ADMISSION_BPS,
  DAY,
  PUBLIC_URL,
  INTERVAL,
  RENEW_AFTER,
  MAX_ACTIVE_VALIDATORS,
  STATUS,
  TERMS,
  VALIDITY,
  VOTING,
  admit,
  at,
  claim,
  claimDigest,
  deployFull,
  deployPublished,
  deployRegistered,
  deployRegistry,
  highS,
  messagesEvidence,
  now,
  register,
  registration,
  registryParams,
  setBond,
  type Member,
} from "../../support/contracts/validators";

const fresh = (label: string): Wallet => signerWallets(1, label)[0]!;
const addresses = (keys: readonly Wallet[]): string[] => sortSigners(keys.map((key) => key.address));

describe("ValidatorRegistry", () => {
  describe("constructor", () => {
    type Params = Awaited<ReturnType<typeof registryParams>>;
    const make = async (
      change: { authority?: string; gateway?: string } & Partial<Params>,
    ): Promise<ValidatorRegistry> => {
      const { manager, gateway, nodes, delegation } = await loadFixture(deployRegistry);
      const { authority, gateway: target, ...params } = change;
      return deploy<ValidatorRegistry>("ValidatorRegistry", [
        authority ?? (await manager.getAddress()),
        target ?? (await gateway.getAddress()),
        { ...(await registryParams(nodes, delegation)), ...params },
      ]);
    };
    const nowhere = async () => ethers.getContractAt("ValidatorRegistry", ZeroAddress);

    for (const key of ["authority", "gateway", "nodes", "delegation"] as const) {
      it(`reverts with NotAContract if the "${key}" parameter is an address without code`, async () => {
        const account = fresh("nobody").address;
        const none = await nowhere();
        await expect(make({ [key]: account }))
          .to.be.revertedWithCustomError(none, "NotAContract")
          .withArgs(account);
      });
    }

    for (const [name, renewAfter] of [
      ["sooner than a changed one", INTERVAL - 1n],
      ["only after it expired", VALIDITY],
    ] as const) {
      it(`reverts with RenewalOutOfRange if the renewal time would let an unchanged signer set be republished ${name}`, async () => {
        const none = await nowhere();
        await expect(make({ renewAfter }))
          .to.be.revertedWithCustomError(none, "RenewalOutOfRange")
          .withArgs(renewAfter, INTERVAL, VALIDITY - 1n);
      });
    }

    for (const admissionBps of [4_999n, 10_000n]) {
      it(`reverts with AdmissionShareOutOfRange if admitting a validator needs ${admissionBps} basis points of the votes (allowed: 5000 to 9999)`, async () => {
        const none = await nowhere();
        await expect(make({ admissionBps }))
          .to.be.revertedWithCustomError(none, "AdmissionShareOutOfRange")
          .withArgs(admissionBps, 5_000, 9_999);
      });
    }

    for (const votingSeconds of [0n, 90n * DAY + 1n]) {
      it(`reverts with VotingPeriodOutOfRange for an admission voting period of ${votingSeconds} seconds (allowed: 1 second to 90 days)`, async () => {
        const none = await nowhere();
        await expect(make({ votingSeconds }))
          .to.be.revertedWithCustomError(none, "VotingPeriodOutOfRange")
          .withArgs(votingSeconds, 1, 90n * DAY);
      });
    }

    it("accepts the minimum and maximum values of the renewal time, admission threshold and voting period", async () => {
      for (const change of [
        { renewAfter: INTERVAL, admissionBps: 9_999n, votingSeconds: 1n },
        { renewAfter: VALIDITY - 1n, admissionBps: 5_000n, votingSeconds: 90n * DAY },
      ]) {
        const registry = await make(change);
        expect(await registry.RENEW_AFTER()).to.equal(change.renewAfter);
        expect(await registry.ADMISSION_BPS()).to.equal(change.admissionBps);
        expect(await registry.VOTING_SECONDS()).to.equal(change.votingSeconds);
      }
    });

    it("stores its contract addresses and parameters", async () => {
      const { registry, gateway, manager, nodes, delegation } = await loadFixture(deployRegistry);
      expect(await registry.authority()).to.equal(await manager.getAddress());
      expect(await registry.GATEWAY()).to.equal(await gateway.getAddress());
      expect(await registry.NODES()).to.equal(await nodes.getAddress());
      expect(await registry.DELEGATION()).to.equal(await delegation.getAddress());
      expect(await registry.RENEW_AFTER()).to.equal(RENEW_AFTER);
      expect(await registry.MIN_INTERVAL()).to.equal(INTERVAL);
      expect(await registry.MIN_ACTIVE_VALIDATORS()).to.equal(4);
      expect(await registry.ADMISSION_BPS()).to.equal(ADMISSION_BPS);
      expect(await registry.VOTING_SECONDS()).to.equal(VOTING);
    });
  });

  describe("register", () => {
    const setup = async () => {
      const fixture = await loadFixture(deployRegistry);
      const member = fixture.members[0]!;
      type Given = Awaited<ReturnType<typeof registration>>;
      const call = async (change: Partial<Given> = {}, as: Member = member) =>
        fixture.registry.connect(as.account).register({ ...(await registration(fixture.registry, as)), ...change });
      return { ...fixture, member, call };
    };

    it("reverts with WrongOperatorStatus if the caller is already registered", async () => {
      const { registry, member, call } = await setup();
      await call();
      await expect(call())
        .to.be.revertedWithCustomError(registry, "WrongOperatorStatus")
        .withArgs(member.address, STATUS.active, STATUS.none);
    });

    it("reverts with ZeroSigner if the signing key is the zero address", async () => {
      const { registry, call } = await setup();
      await expect(call({ signer: ZeroAddress })).to.be.revertedWithCustomError(registry, "ZeroSigner");
    });

    it("reverts with SignerTaken if the signing key belongs to another operator", async () => {
      const { registry, members, call } = await setup();
      const other = members[1]!;
      await register(registry, other);
      await expect(call({ signer: other.key.address }))
        .to.be.revertedWithCustomError(registry, "SignerTaken")
        .withArgs(other.key.address, other.address);
    });

    it("reverts with NotSignedBySigner if the signing key's consent signature is for another operator", async () => {
      const { registry, members, member, call } = await setup();
      const consent = await claim(registry, members[1]!.address, member.key);
      await expect(call({ consent })).to.be.revertedWithCustomError(registry, "NotSignedBySigner");
    });

    it("reverts with NotSignedBySigner if the consent signature is from a different key than the signing key", async () => {
      const { registry, member, call } = await setup();
      const other = fresh("other");
      const consent = signDigest(other, await claimDigest(registry, member.address, member.key.address));
      await expect(call({ consent }))
        .to.be.revertedWithCustomError(registry, "NotSignedBySigner")
        .withArgs(other.address, member.key.address);
    });

    it("reverts with NotSignedBySigner if the signing key's consent signature is for another registry", async () => {
      const { registry, manager, gateway, nodes, delegation, member, call } = await setup();
      const other = await deploy<ValidatorRegistry>("ValidatorRegistry", [
        await manager.getAddress(),
        await gateway.getAddress(),
        await registryParams(nodes, delegation),
      ]);
      const consent = await claim(other, member.address, member.key);
      await expect(call({ consent })).to.be.revertedWithCustomError(registry, "NotSignedBySigner");
    });

    it("reverts with NotSignedBySigner if the consent signature has a high s value or a wrong length", async () => {
      const { registry, member, call } = await setup();
      const consent = await claim(registry, member.address, member.key);
      for (const bad of [highS(consent), `${consent}00`, consent.slice(0, -2), "0x"]) {
        await expect(call({ consent: bad }))
          .to.be.revertedWithCustomError(registry, "NotSignedBySigner")
          .withArgs(ZeroAddress, member.key.address);
      }
    });

    for (const length of [0, 257]) {
      it(`reverts with PublicUrlLengthOutOfRange if the public URL is ${length} bytes long`, async () => {
        const { registry, call } = await setup();
        await expect(call({ publicUrl: "a".repeat(length) }))
          .to.be.revertedWithCustomError(registry, "PublicUrlLengthOutOfRange")
          .withArgs(length, 1, 256);
      });
    }

    it("reverts with NotPositionOwner if the collateral position belongs to another account", async () => {
      const { nodes, members, member, call } = await setup();
      const { position } = members[1]!;
      await expect(call({ position }))
        .to.be.revertedWithCustomError(nodes, "NotPositionOwner")
        .withArgs(member.address, members[1]!.address);
    });

    it("reverts with NotCore if the collateral is a cellular node (1 BNB) instead of a core node (100 BNB)", async () => {
      const { nodes, admin, member, members, call } = await setup();
      // The cellular node that opened core nodes to everyone.
      const position = BigInt(members.length) + 1n;
      const owner = { ...member, account: admin, address: await admin.getAddress(), position };
      await expect(call({}, owner)).to.be.revertedWithCustomError(nodes, "NotCore").withArgs(position);
    });

    it("reverts with WrongNodeState if the collateral was already withdrawn", async () => {
      const { nodes, member, call } = await setup();
      const { position } = member;
      await time.increaseTo(await nodes.withdrawableAt(position));
      await nodes.connect(member.account).withdraw(position, member.address);
      await expect(call())
        .to.be.revertedWithCustomError(nodes, "WrongNodeState")
        .withArgs(position, STATE.withdrawn, STATE.held);
    });

    it("reverts with CommissionOutOfRange if the commission exceeds the operator's declared maximum", async () => {
      const { delegation, call } = await setup();
      await expect(call({ commissionBps: TERMS.maxCommissionBps + 1n }))
        .to.be.revertedWithCustomError(delegation, "CommissionOutOfRange")
        .withArgs(TERMS.maxCommissionBps + 1n, TERMS.maxCommissionBps);
    });

    it("activates a genesis operator without a vote, binds its collateral and opens its delegation pool", async () => {
      const { registry, nodes, delegation, member, call } = await setup();
      const publicUrl = "a".repeat(256);
      const sent = call({ publicUrl });
      await expect(sent).to.emit(registry, "OperatorRegistered").withArgs(member.address, member.position);
      await expect(sent).to.emit(registry, "SignerChanged").withArgs(member.address, member.key.address);
      await expect(sent).to.emit(registry, "PublicUrlSet").withArgs(member.address, publicUrl);
      await expect(sent).to.emit(registry, "StatusSet").withArgs(member.address, STATUS.active, ABSENCE.none);
      await expect(sent).to.not.emit(registry, "AdmissionProposed");
      expect(await registry.operatorOf(member.address)).to.deep.equal([
        STATUS.active,
        ABSENCE.none,
        0n,
        member.key.address,
        publicUrl,
      ]);
      expect(await registry.keyOf(member.key.address)).to.deep.equal([member.address, 1n]);
      expect(await registry.operators()).to.deep.equal([member.address]);
      expect(await registry.activeOperators()).to.deep.equal([member.address]);
      expect(await registry.activeSigners()).to.deep.equal([member.key.address]);
      expect(await registry.members()).to.equal(1);
      expect(await nodes.boundPosition(member.address)).to.equal(member.position);
      const { opened, closed, maxCommissionBps, maxChangeBps, commissionBps } = await delegation.poolOf(member.address);
      expect([opened, closed]).to.deep.equal([true, false]);
      expect([maxCommissionBps, maxChangeBps, commissionBps]).to.deep.equal([
        TERMS.maxCommissionBps,
        TERMS.maxChangeBps,
        TERMS.commissionBps,
      ]);
      expect(await registry.signerClaimDigest(member.address, member.key.address)).to.equal(
        await claimDigest(registry, member.address, member.key.address),
      );
    });

    it("returns 0 from votesNeeded only for a genesis operator", async () => {
      const { registry, member, others } = await setup();
      expect(await registry.votesNeeded(member.address)).to.equal(0);
      // More than two thirds of the smallest electorate, which is four.
      expect(await registry.votesNeeded(others[0]!.address)).to.equal(3);
    });

    it("registers a non-genesis operator as a candidate with an open admission proposal", async () => {
      const { registry, nodes, others, call } = await setup();
      const other = others[0]!;
      const timestamp = (await now()) + 5n;
      await at(timestamp);
      const sent = call({}, other);
      await expect(sent)
        .to.emit(registry, "AdmissionProposed")
        .withArgs(other.address, timestamp + VOTING);
      expect((await registry.operatorOf(other.address)).status).to.equal(STATUS.candidate);
      expect(await registry.proposalOf(other.address)).to.deep.equal([timestamp + VOTING, []]);
      expect(await registry.members()).to.equal(0);
      expect(await registry.activeSigners()).to.deep.equal([]);
      expect(await nodes.boundPosition(other.address)).to.equal(other.position);
    });
  });

  describe("setSigner and setPublicUrl", () => {
    it("revert with NotRegistered if the caller never registered, has exited permanently or was slashed", async () => {
      const { registry, slashing, members, others } = await loadFixture(deployPublished);
      const never = others[0]!;
      const closed = members[0]!;
      const slashed = members[1]!;
      await registry.connect(closed.account).revoke();
      await time.increaseTo(await registry.closableAt(closed.address));
      await registry.close(closed.address);
      await slashing.proveMessages(...messagesEvidence(slashed.key));
      for (const [member, status] of [
        [never, STATUS.none],
        [closed, STATUS.closed],
        [slashed, STATUS.slashed],
      ] as const) {
        const as = registry.connect(member.account);
        for (const attempt of [() => as.setSigner(fresh("key").address, "0x"), () => as.setPublicUrl(PUBLIC_URL)]) {
          await expect(attempt())
            .to.be.revertedWithCustomError(registry, "NotRegistered")
            .withArgs(member.address, status);
        }
      }
    });

    it("revert for a signing key that is zero, in use, previously used or lacks a consent signature", async () => {
      const { registry, members } = await loadFixture(deployPublished);
      const [member, other] = members;
      const as = registry.connect(member!.account);
      await expect(as.setSigner(ZeroAddress, "0x")).to.be.revertedWithCustomError(registry, "ZeroSigner");
      await expect(as.setSigner(other!.key.address, "0x"))
        .to.be.revertedWithCustomError(registry, "SignerTaken")
        .withArgs(other!.key.address, other!.address);
      const key = fresh("second");
      await expect(as.setSigner(key.address, "0x"))
        .to.be.revertedWithCustomError(registry, "NotSignedBySigner")
        .withArgs(ZeroAddress, key.address);
      await as.setSigner(key.address, await claim(registry, member!.address, key));
      const back = await claim(registry, member!.address, member!.key);
      await expect(as.setSigner(member!.key.address, back))
        .to.be.revertedWithCustomError(registry, "SignerTaken")
        .withArgs(member!.key.address, member!.address);
    });

    it("revert with SignerTaken for the signing key of another operator that has left [VAL-6]", async () => {
      const { registry, members } = await loadFixture(deployPublished);
      const [member, other] = members;
      await registry.connect(member!.account).revoke();
      const consent = await claim(registry, other!.address, member!.key);
      await expect(registry.connect(other!.account).setSigner(member!.key.address, consent))
        .to.be.revertedWithCustomError(registry, "SignerTaken")
        .withArgs(member!.key.address, member!.address);
    });

    it("replace a validator's signing key starting with the next epoch", async () => {
      const { registry, gateway, members } = await loadFixture(deployPublished);
      const member = members[2]!;
      const key = fresh("second");
      const consent = await claim(registry, member.address, key);
      await expect(registry.connect(member.account).setSigner(key.address, consent))
        .to.emit(registry, "SignerChanged")
        .withArgs(member.address, key.address);
      expect(await gateway.signersOf(1)).to.include(member.key.address);
      expect(await registry.keyOf(member.key.address)).to.deep.equal([member.address, 1n]);

      await time.increase(INTERVAL);
      await registry.publishEpoch();
      const keys = members.map((one) => (one === member ? key : one.key));
      expect(await gateway.signersOf(2)).to.deep.equal(addresses(keys));
      expect(await registry.keyOf(member.key.address)).to.deep.equal([member.address, 1n]);
      expect(await registry.keyOf(key.address)).to.deep.equal([member.address, 2n]);
    });

    it("do not add an extra entry to the list of validators that left the active set if a validator changes its key and then leaves", async () => {
      const fixture = await loadFixture(deployPublished);
      const { registry, delegation, members } = fixture;
      const first = members[0]!;
      const second = members[1]!;
      const key = fresh("second");
      for (const member of [first, second]) await setBond(fixture, member, 1n);
      await registry.connect(second.account).setSigner(key.address, await claim(registry, second.address, key));
      for (const { account } of [first, second]) await registry.connect(account).revoke();
      expect(await delegation.departed()).to.deep.equal([first.address, second.address]);
    });

    it("never publish a signing key that was replaced again before the next epoch", async () => {
      const { registry, gateway, members } = await loadFixture(deployPublished);
      const member = members[0]!;
      const second = fresh("second");
      const third = fresh("third");
      for (const key of [second, third]) {
        await registry.connect(member.account).setSigner(key.address, await claim(registry, member.address, key));
      }
      await time.increase(INTERVAL);
      await registry.publishEpoch();
      expect(await gateway.signersOf(2))
        .to.include(third.address)
        .and.not.include(second.address);
      expect((await registry.epochRecord(2)).signers).to.not.include(second.address);
    });

    it("let an inactive operator change its signing key, which is used once the operator returns", async () => {
      const { registry, members } = await loadFixture(deployPublished);
      const member = members[4]!;
      const as = registry.connect(member.account);
      await as.revoke();
      expect(await registry.keyOf(ZeroAddress)).to.deep.equal([ZeroAddress, 0n]);
      const key = fresh("second");
      await as.setSigner(key.address, await claim(registry, member.address, key));
      expect(await registry.activeSigners()).to.deep.equal(addresses(members.slice(0, 4).map((one) => one.key)));
      await as.unjail();
      expect(await registry.activeSigners())
        .to.include(key.address)
        .and.not.include(member.key.address);
    });

    it("update the public URL and emit PublicUrlSet, and revert for an empty URL", async () => {
      const { registry, members } = await loadFixture(deployRegistered);
      const member = members[0]!;
      const as = registry.connect(member.account);
      await expect(as.setPublicUrl("")).to.be.revertedWithCustomError(registry, "PublicUrlLengthOutOfRange");
      await expect(as.setPublicUrl("http://a")).to.emit(registry, "PublicUrlSet").withArgs(member.address, "http://a");
      const record = await registry.operatorOf(member.address);
      expect(record.publicUrl).to.equal("http://a");
    });
  });

  describe("publishEpoch, which installs the active validators' keys as the gateway's signer set", () => {
    it("reverts with TooFewOperators if there are fewer than four active validators", async () => {
      const { registry, members } = await loadFixture(deployRegistry);
      for (const member of members.slice(0, 3)) await register(registry, member);
      await expect(registry.publishEpoch()).to.be.revertedWithCustomError(registry, "TooFewOperators").withArgs(3, 4);
    });

    it("succeeds even if the AccessManager has closed the gateway to restricted calls", async () => {
      const { registry, gateway, manager } = await loadFixture(deployRegistered);
      await manager.setTargetClosed(gateway, true);
      await expect(registry.publishEpoch()).to.emit(gateway, "EpochRotated");
    });

    it("installs the first signer set immediately, sorted by address and valid for 7 days", async () => {
      const { registry, gateway, members, stranger } = await loadFixture(deployRegistered);
      const signers = addresses(members.map((member) => member.key));
      expect(await registry.publishableFrom()).to.equal(0);
      const timestamp = (await now()) + 10n;
      await at(timestamp);
      const sent = registry.connect(stranger).publishEpoch();
      const setHash = keccak256(solidityPacked(["address[]"], [signers]));
      await expect(sent)
        .to.emit(registry, "EpochPublished")
        .withArgs(1, timestamp + VALIDITY, setHash);
      await expect(sent)
        .to.emit(gateway, "EpochRotated")
        .withArgs(1, timestamp + VALIDITY, signers);
      expect(await registry.latestEpoch()).to.equal(1);
      expect(await registry.epochRecord(1)).to.deep.equal([timestamp + VALIDITY, signers]);
      expect(await registry.keyOf(signers[0]!)).to.deep.equal([
        members.find(({ key }) => key.address === signers[0])!.address,
        1n,
      ]);
      expect(await registry.publishableFrom()).to.equal(timestamp + RENEW_AFTER);
    });

    it("reverts with PublishedTooEarly for an unchanged signer set until the renewal time (RENEW_AFTER) has passed", async () => {
      const { registry, gateway, members } = await loadFixture(deployPublished);
      const earliest = (await now()) + RENEW_AFTER;
      await at(earliest - 1n);
      await expect(registry.publishEpoch())
        .to.be.revertedWithCustomError(registry, "PublishedTooEarly")
        .withArgs(earliest - 1n, earliest);
      await at(earliest);
      await registry.publishEpoch();
      expect(await gateway.currentEpoch()).to.equal(2);
      expect(await registry.keyOf(members[0]!.key.address)).to.deep.equal([members[0]!.address, 1n]);
    });

    it("reverts with PublishedTooEarly for a changed signer set until twice the gateway's rotation delay has passed", async () => {
      const { registry, gateway, members } = await loadFixture(deployPublished);
      const earliest = (await now()) + 2n * (await gateway.ROTATION_DELAY());
      await registry.connect(members[0]!.account).revoke();
      expect(await registry.publishableFrom()).to.equal(earliest);
      await at(earliest - 1n);
      await expect(registry.publishEpoch())
        .to.be.revertedWithCustomError(registry, "PublishedTooEarly")
        .withArgs(earliest - 1n, earliest);
      await at(earliest);
      await registry.publishEpoch();
      expect(await gateway.signersOf(2)).to.deep.equal(addresses(members.slice(1).map((member) => member.key)));
    });

    it("keeps a replaced epoch's original expiry in the registry, although the gateway shortens it [VAL-2]", async () => {
      const { registry, gateway, members } = await loadFixture(deployPublished);
      const before = await registry.epochRecord(1);
      await registry.connect(members[0]!.account).revoke();
      await time.increase(INTERVAL);
      await registry.publishEpoch();
      expect(await gateway.epochValidUntil(1)).to.be.lessThan(before.validUntil);
      expect(await registry.epochRecord(1)).to.deep.equal(before);
    });

    it("allows publishing immediately if the latest signer set contains a slashed key", async () => {
      const { registry, slashing, gateway, members } = await loadFixture(deployPublished);
      await slashing.proveMessages(...messagesEvidence(members[1]!.key));
      expect(await registry.publishableFrom()).to.equal(0);
      await registry.publishEpoch();
      expect(await gateway.signersOf(2)).to.not.include(members[1]!.key.address);
      const earliest = (await now()) + RENEW_AFTER;
      expect(await registry.publishableFrom()).to.equal(earliest);
    });
  });

  describe("enterActiveSet", () => {
    it("reverts with WrongOperatorStatus if the operator is not on standby", async () => {
      const { registry, members, others } = await loadFixture(deployFull);
      for (const [operator, status] of [
        [members[0]!, STATUS.active],
        [others[0]!, STATUS.none],
      ] as const) {
        await expect(registry.enterActiveSet(operator.address))
          .to.be.revertedWithCustomError(registry, "WrongOperatorStatus")
          .withArgs(operator.address, status, STATUS.standby);
      }
    });

    it("leaves a newly admitted validator on standby if the active set already has 21 validators", async () => {
      const fixture = await loadFixture(deployFull);
      const { registry, others } = fixture;
      await admit(fixture, others[0]!);
      expect((await registry.operatorOf(others[0]!.address)).status).to.equal(STATUS.standby);
      expect(await registry.members()).to.equal(MAX_ACTIVE_VALIDATORS + 1);
      expect(await registry.nextActiveSetCandidate()).to.equal(ZeroAddress);
    });

    it("lets a standby validator vote on admissions and leave without changing the active set", async () => {
      const fixture = await loadFixture(deployFull);
      const { registry, others } = fixture;
      const standby = others[0]!;
      const candidate = others[1]!;
      await admit(fixture, standby);
      await register(registry, candidate);
      const as = registry.connect(standby.account);
      await expect(as.vote(candidate.address))
        .to.emit(registry, "AdmissionVoted")
        .withArgs(candidate.address, standby.address);
      expect(await registry.presentVotes(candidate.address)).to.equal(1);

      const signers = await registry.activeSigners();
      const publishableFrom = await registry.publishableFrom();
      await expect(as.revoke())
        .to.emit(registry, "StatusSet")
        .withArgs(standby.address, STATUS.inactive, ABSENCE.revoked);
      expect(await registry.members()).to.equal(MAX_ACTIVE_VALIDATORS);
      expect(await registry.presentVotes(candidate.address)).to.equal(0);
      expect(await registry.activeSigners()).to.deep.equal(signers);
      expect(await registry.publishableFrom()).to.equal(publishableFrom);
    });

    it("reverts with NotOutranking if the standby validator's bond only equals the lowest active bond [VAL-4]", async () => {
      const fixture = await loadFixture(deployFull);
      const { registry, others } = fixture;
      await admit(fixture, others[0]!);
      await setBond(fixture, others[0]!, 80n);
      expect(await registry.nextActiveSetCandidate()).to.equal(ZeroAddress);
      await expect(registry.enterActiveSet(others[0]!.address))
        .to.be.revertedWithCustomError(registry, "NotOutranking")
        .withArgs(others[0]!.address, 80, 80);
    });

    it("swaps the active validator with the lowest bond for a standby validator with a higher one, and allows the reverse later [VAL-4]", async () => {
      const fixture = await loadFixture(deployFull);
      const { registry, gateway, members, others, stranger } = fixture;
      const weakest = members[20]!;
      const other = others[0]!;
      await admit(fixture, other);
      for (const [index, member] of members.entries()) await setBond(fixture, member, BigInt(200 - 2 * index));
      await setBond(fixture, other, 161n);
      expect(await registry.nextActiveSetCandidate()).to.equal(other.address);
      const sent = registry.connect(stranger).enterActiveSet(other.address);
      await expect(sent).to.emit(registry, "StatusSet").withArgs(weakest.address, STATUS.standby, ABSENCE.none);
      await expect(sent).to.emit(registry, "StatusSet").withArgs(other.address, STATUS.active, ABSENCE.none);
      expect(await registry.members()).to.equal(MAX_ACTIVE_VALIDATORS + 1);
      expect((await registry.activeOperators()).includes(other.address)).to.equal(true);
      expect(await registry.activeSigners()).to.not.include(weakest.key.address);

      // An outranked operator is on standby, never closed.
      await setBond(fixture, weakest, 163n);
      expect(await registry.nextActiveSetCandidate()).to.equal(weakest.address);
      await registry.enterActiveSet(weakest.address);
      expect((await registry.operatorOf(other.address)).status).to.equal(STATUS.standby);
      await time.increase(INTERVAL);
      await registry.publishEpoch();
      expect(await gateway.signersOf(2)).to.deep.equal(addresses(members.map(({ key }) => key)));
    });

    it("moves the validator with the highest signing key address to standby if several tie for the lowest bond", async () => {
      const fixture = await loadFixture(deployFull);
      const { registry, members, others } = fixture;
      await admit(fixture, others[0]!);
      const equals = [members[3]!, members[12]!, members[7]!];
      for (const member of equals) await setBond(fixture, member, 5n);
      await setBond(fixture, others[0]!, 6n);
      await registry.enterActiveSet(others[0]!.address);
      const [last] = equals.sort((a, b) => (BigInt(a.key.address) < BigInt(b.key.address) ? 1 : -1));
      expect((await registry.operatorOf(last!.address)).status).to.equal(STATUS.standby);
    });

    it("finds the validator with the lowest bond even if its signing key is first or last in the sorted set", async () => {
      const fixture = await loadFixture(deployFull);
      const { registry, members, others } = fixture;
      await admit(fixture, others[0]!);
      const ascending = [...members].sort((a, b) => (BigInt(a.key.address) < BigInt(b.key.address) ? -1 : 1));
      const lowest = ascending[0]!;
      const highest = ascending[MAX_ACTIVE_VALIDATORS - 1]!;
      for (const [entering, weakest] of [
        [others[0]!, lowest],
        [lowest, highest],
      ] as const) {
        await setBond(fixture, weakest, 5n);
        await setBond(fixture, entering, 6n);
        await registry.enterActiveSet(entering.address);
        expect((await registry.operatorOf(weakest.address)).status).to.equal(STATUS.standby);
        expect((await registry.operatorOf(entering.address)).status).to.equal(STATUS.active);
      }
    });

    it("lets any standby validator fill a vacancy, while nextActiveSetCandidate returns the one with the highest bond", async () => {
      const fixture = await loadFixture(deployFull);
      const { registry, members, others } = fixture;
      await admit(fixture, others[0]!);
      await admit(fixture, others[1]!);
      await registry.connect(members[0]!.account).revoke();
      expect(await registry.nextActiveSetCandidate()).to.equal(others[0]!.address);
      await setBond(fixture, others[1]!, 1n);
      expect(await registry.nextActiveSetCandidate()).to.equal(others[1]!.address);
      await registry.enterActiveSet(others[0]!.address);
      expect((await registry.operatorOf(others[0]!.address)).status).to.equal(STATUS.active);
      // No operator lost its seat, not even the zero address.
      expect((await registry.operatorOf(ZeroAddress)).status).to.equal(STATUS.none);
      // Regardless of the order, the higher bond then takes the seat.
      expect(await registry.nextActiveSetCandidate()).to.equal(others[1]!.address);
    });

    it("returns the first operator that ever registered from nextActiveSetCandidate if it is on standby", async () => {
      const fixture = await loadFixture(deployFull);
      const { registry, members, others } = fixture;
      const [firstAddress] = await registry.operators();
      const first = members.find(({ address }) => address === firstAddress)!;
      await admit(fixture, others[0]!);
      await registry.connect(first.account).revoke();
      await registry.enterActiveSet(others[0]!.address);
      await registry.connect(first.account).unjail();
      await setBond(fixture, first, 1_000n);
      expect(await registry.nextActiveSetCandidate()).to.equal(first.address);
    });

    it("puts a returning operator on standby if the set is full, until it outbids the lowest bond [VAL-4]", async () => {
      const fixture = await loadFixture(deployFull);
      const { registry, members, others } = fixture;
      const returning = members[0]!;
      const successor = others[0]!;
      await admit(fixture, successor);
      await registry.connect(returning.account).revoke();
      await registry.enterActiveSet(successor.address);
      await registry.connect(returning.account).unjail();
      expect((await registry.operatorOf(returning.address)).status).to.equal(STATUS.standby);
      expect(await registry.members()).to.equal(MAX_ACTIVE_VALIDATORS + 1);

      await registry.enterActiveSet(returning.address);
      expect((await registry.operatorOf(returning.address)).status).to.equal(STATUS.active);
      expect((await registry.operatorOf(successor.address)).status).to.equal(STATUS.standby);
      expect(await registry.nextActiveSetCandidate()).to.equal(ZeroAddress);
    });

    it("keeps the active set sorted by signing key as validators leave and return [VAL-1]", async () => {
      const { registry, members } = await loadFixture(deployPublished);
      const active = new Set(members);
      for (const index of [1, 4, 1, 0, 3, 2, 0, 4]) {
        const member = members[index]!;
        const as = registry.connect(member.account);
        if (active.delete(member)) await as.revoke();
        else await as.unjail().then(() => active.add(member));
        const signers = addresses([...active].map(({ key }) => key));
        expect(await registry.activeSigners()).to.deep.equal(signers);
        expect(await registry.activeOperators()).to.deep.equal(
          signers.map((signer) => members.find(({ key }) => key.address === signer)!.address),
        );
      }
    });

    it("allows publishing a signer set after the shorter wait for changed sets, even if a validator only left and returned", async () => {
      const { registry, members } = await loadFixture(deployPublished);
      const published = await now();
      const as = registry.connect(members[0]!.account);
      await as.revoke();
      await as.unjail();
      expect(await registry.publishableFrom()).to.equal(published + INTERVAL);
    });
  });
});
