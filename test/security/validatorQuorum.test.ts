import { loadFixture, mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, parseEther, type Wallet } from "ethers";
import { publishEpoch, registerOperator, consentOf } from "../../deploy/operators";
import { encodeDelivery } from "../../protocol/crosschain/delivery";
import { headerDigest } from "../../protocol/crosschain/header";
import { quorumOf, sortSigners, type QuorumProof } from "../../protocol/crosschain/quorum";
import { expectRevertsUntil } from "../support/boundary";
import { RemoteChain, signBits } from "../support/contracts/crosschain";
import { DAY, LANE, STATUS, at, header, messagesEvidence, now } from "../support/contracts/validators";
import { namedWallet } from "../support/namedWallet";
import { scaled } from "../support/operationCount";
import {
  deployMainnet,
  executeDelayed,
  fundedAccount,
  giveCos,
  withRemoteGateway,
  type Mainnet,
} from "../support/scenes/mainnet";
import { postInvalid } from "../support/scenes/mainnetRollup";
import { bondedLayer2 } from "../tasks/layer2/postedLayer2";

const HOUR = 3_600n;
/** The scene registers the first five genesis operators. The others are spares. */
const LISTED = 23;
/** An account that is not a genesis operator. */
const OUTSIDER = LISTED;

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, index) => from + index);
const operatorOf = (index: number) => fundedAccount(`operator ${index}`);
const keyOf = (index: number): Wallet => namedWallet(`mainnet attester ${index}`);

/** The validators of the mainnet deployment, addressed by their index. */
class Validators {
  readonly registry;
  readonly gateway;
  /** The access manager, connected to the multisig. */
  readonly manager;

  constructor(readonly mainnet: Mainnet) {
    this.registry = mainnet.deployment.validatorRegistry!;
    this.gateway = mainnet.deployment.gateway;
    this.manager = mainnet.deployment.accessManager.connect(mainnet.multisig);
  }

  async as(index: number) {
    return this.registry.connect(await operatorOf(index));
  }

  async register(index: number): Promise<void> {
    const registration = { operator: await operatorOf(index), attester: keyOf(index), publicUrl: "https://a.example" };
    await registerOperator(this.mainnet.deployment, registration);
  }

  async statusOf(index: number): Promise<bigint> {
    return (await this.registry.operatorOf(await operatorOf(index))).status;
  }

  async vote(voters: readonly number[], candidate: number): Promise<void> {
    for (const voter of voters) await (await this.as(voter)).vote(await operatorOf(candidate));
  }

  async expectNotAdmitted(candidate: number): Promise<void> {
    const { registry } = this;
    await expect(registry.admit(await operatorOf(candidate))).to.be.revertedWithCustomError(registry, "TooFewVotes");
  }

  async slash(indices: readonly number[]): Promise<void> {
    for (const index of indices) {
      await this.mainnet.deployment.slashing!.proveMessages(...messagesEvidence(keyOf(index)));
    }
  }

  /** Registers the candidates, schedules their admission as the multisig, and returns the time of the last call. */
  async scheduleRecovery(candidates: readonly number[]): Promise<bigint> {
    for (const candidate of candidates) {
      await this.register(candidate);
      await this.manager.schedule(this.registry, await this.recoveryCall(candidate), 0);
    }
    return now();
  }

  async recoveryCall(candidate: number): Promise<string> {
    return this.registry.interface.encodeFunctionData("admitByRecovery", [(await operatorOf(candidate)).address]);
  }

  async executeRecovery(candidate: number) {
    return this.manager.execute(this.registry, await this.recoveryCall(candidate));
  }

  /** Opens a new proposal, because the first one expires during the multisig's delay, and casts the votes. */
  async proposeAgain(voters: readonly number[], candidate: number): Promise<void> {
    await (await this.as(candidate)).propose();
    await this.vote(voters, candidate);
  }

  /** Admits the candidates after one delay of the multisig. Each newcomer joins `voters` in voting for the next. */
  async recover(voters: readonly number[], candidates: readonly number[]): Promise<void> {
    await this.scheduleRecovery(candidates);
    await time.increase(16n * DAY);
    for (const [admitted, candidate] of candidates.entries()) {
      await this.proposeAgain([...voters, ...candidates.slice(0, admitted)], candidate);
      await this.executeRecovery(candidate);
    }
  }

  /** Has `signers` open liveness checks until the other validators of the current set are jailed. */
  async jailAllBut(signers: readonly number[]): Promise<void> {
    const liveness = this.mainnet.deployment.liveness!;
    for (let missed = 0n; missed <= (await liveness.MAX_MISSED_CHECKS()); missed++) {
      await time.increase(HOUR);
      await this.openCheck(signers);
    }
    await time.increase(DAY + HOUR);
    for (let period = 0; period < 30 && (await liveness.closableAt()) <= (await now()); period++) {
      await liveness.closePeriod();
    }
  }

  async publishWhenAllowed(): Promise<void> {
    const earliest = await this.registry.publishableFrom();
    if (earliest > (await now())) await time.increaseTo(earliest);
    await publishEpoch(this.registry, this.mainnet.guardian);
  }

  /** Signs `digest` with those of `keys` that are in the signer set of `epoch`. */
  async sign(keys: readonly Wallet[], epoch: bigint, digest: string): Promise<QuorumProof> {
    const set = await this.gateway.signersOf(epoch);
    const own = set.flatMap((signer) => keys.filter(({ address }) => address === signer));
    const signers = own.reduce((bits, { address }) => bits | (1n << BigInt(set.indexOf(address))), 0n);
    return { signers, signatures: signBits(own, (1n << BigInt(own.length)) - 1n, digest).signatures };
  }

  /** Simulates the delivery of an invented message, signed by `keys` for `epoch` or else the current one. */
  async forge(keys: readonly Wallet[], epoch?: bigint): Promise<unknown> {
    const target = { chainId: 31_337n, gateway: await this.gateway.getAddress() };
    const remote = new RemoteChain(target);
    remote.epoch = epoch ?? (await this.gateway.currentEpoch());
    remote.send({ recipient: this.mainnet.guardian.address });
    const delivery = remote.delivery(keys);
    const proof = await this.sign(keys, remote.epoch, headerDigest(delivery.header, target));
    return this.gateway.deliver.staticCall(encodeDelivery({ ...delivery, ...proof }));
  }

  async expectNoQuorum(keys: readonly Wallet[], epoch?: bigint): Promise<void> {
    await expect(this.forge(keys, epoch)).to.be.revertedWithCustomError(this.gateway, "SignaturesLength");
  }

  /** Has the multisig restore the gateway with a signer set of `keys`. */
  async restore(keys: readonly Wallet[]): Promise<void> {
    const signers = sortSigners(keys.map(({ address }) => address));
    const rotation = { epoch: 2n, validUntil: (await now()) + 7n * DAY, signers };
    const data = this.gateway.interface.encodeFunctionData("restoreEpoch", [rotation]);
    await executeDelayed(this.mainnet, this.mainnet.multisig, [this.gateway, data]);
  }

  async openCheck(signers: readonly number[]) {
    await mine();
    const epoch = await this.gateway.currentEpoch();
    const signed = header({ source: 31_337n, epoch, sourceBlock: BigInt(await time.latestBlock()) });
    const proof = await this.sign(signers.map(keyOf), signed.epoch, headerDigest(signed, LANE));
    return this.mainnet.deployment.liveness!.openCheck(LANE.chainId, signed, proof.signers, proof.signatures);
  }
}

/** Five validators. Core nodes are open to everyone, as they are on the mainnet for the price of 100 cellular nodes. */
async function deployFive(): Promise<Validators> {
  const listed = await Promise.all(range(0, LISTED).map(operatorOf));
  const GENESIS_OPERATORS = listed.map(({ address }) => address).join();
  return new Validators(
    await deployMainnet({ GENESIS_OPERATORS, CORE_OPENS_AT: "0", APPS: scaled("none", undefined) }),
  );
}

/** All 23 genesis operators are members, the last two on standby. `needed` has the admission votes for each count. */
async function deployCrowded(): Promise<{ validators: Validators; needed: Map<number, bigint> }> {
  const validators = await loadFixture(deployFive);
  const needed = new Map<number, bigint>();
  for (const index of range(5, LISTED)) {
    await validators.register(index);
    needed.set(index + 1, await validators.registry.votesNeeded(ZeroAddress));
  }
  await validators.publishWhenAllowed();
  return { validators, needed };
}

describe("ValidatorRegistry: attempts to capture a signing quorum, with mainnet parameters", () => {
  /** The largest group of five validators that is not a quorum. */
  const THREE = [0, 1, 2];
  const threeKeys = THREE.map(keyOf);

  describe("admission of new validators", () => {
    it("requires votes from more than two thirds of the validators, for every possible set size [VAL-3]", async () => {
      const { registry, mainnet } = await loadFixture(deployFive);
      const bps = Number(await registry.ADMISSION_BPS());
      for (const count of range(4, Number(await mainnet.deployment.nodeStaking!.CORE_CAP()) + 1)) {
        expect(3 * (Math.floor((bps * count) / 10_000) + 1), `${count} validators`).to.be.above(2 * count);
      }
    });

    it("reverts with TooFewVotes for three of five votes, and admits with four, which is already a signing quorum [VAL-3]", async () => {
      const validators = await loadFixture(deployFive);
      await validators.register(OUTSIDER);
      await validators.vote(THREE, OUTSIDER);
      await validators.expectNotAdmitted(OUTSIDER);
      await validators.publishWhenAllowed();
      await validators.expectNoQuorum([...THREE, OUTSIDER].map(keyOf));

      await validators.forge([...THREE, 3].map(keyOf));
      await validators.vote([3], OUTSIDER);
      await validators.registry.admit(await operatorOf(OUTSIDER));
      expect(await validators.statusOf(OUTSIDER)).to.equal(STATUS.active);
    });

    it("does not admit a candidate with three of five votes, even if one of those voters leaves, rejoins or is slashed [VAL-3]", async () => {
      const validators = await loadFixture(deployFive);
      const first = await validators.as(0);
      await validators.register(OUTSIDER);
      await validators.vote(THREE, OUTSIDER);
      await first.revoke();
      await validators.expectNotAdmitted(OUTSIDER);
      await first.unjail();
      await expect(validators.vote([0], OUTSIDER)).to.be.revertedWithCustomError(first, "VotedAlready");
      await validators.slash([0]);
      await validators.expectNotAdmitted(OUTSIDER);
    });

    it("requires the normal vote for an operator listed at genesis who registers after the genesis period, even if two validators leave", async () => {
      const validators = await loadFixture(deployFive);
      await time.increaseTo(await validators.registry.genesisEndsAt());
      for (const index of [0, 1]) await (await validators.as(index)).revoke();
      await validators.register(5);
      await validators.expectNotAdmitted(5);
      for (const index of [0, 1]) await (await validators.as(index)).unjail();
      await validators.vote(THREE, 5);
      await validators.expectNotAdmitted(5);
      await validators.publishWhenAllowed();
      await validators.expectNoQuorum([...THREE, 5].map(keyOf));
    });
  });

  describe("jailing for downtime", () => {
    async function deployJailed(): Promise<Validators> {
      const validators = await loadFixture(deployFive);
      await validators.jailAllBut([...THREE, 3]);
      return validators;
    }

    it("reverts with NoQuorum if fewer than a quorum of validators open a liveness check [VAL-9]", async () => {
      const validators = await loadFixture(deployFive);
      const liveness = validators.mainnet.deployment.liveness!;
      await expect(validators.openCheck(THREE)).to.be.revertedWithCustomError(liveness, "NoQuorum");
    });

    it("does not let three of five validators admit a candidate while a jailed validator can still return [VAL-3]", async () => {
      const validators = await loadFixture(deployJailed);
      expect(await validators.statusOf(4)).to.equal(STATUS.inactive);
      await validators.register(OUTSIDER);
      await validators.vote(THREE, OUTSIDER);
      await validators.expectNotAdmitted(OUTSIDER);
    });

    it("lowers the quorum from four signatures to three as soon as one of five validators is jailed, which is a known issue", async () => {
      const validators = await loadFixture(deployJailed);
      await validators.registry.publishEpoch();
      await validators.forge(threeKeys);
      await validators.expectNoQuorum(threeKeys.slice(1));
    });

    it("lets a jailed validator unjail for seven days, during which its collateral can be slashed [VAL-5]", async () => {
      const validators = await loadFixture(deployJailed);
      const { registry, mainnet } = validators;
      const jailed = await validators.as(4);
      const operator = await operatorOf(4);
      const deadline = (await registry.operatorOf(operator)).inactiveSince + 7n * DAY;
      await validators.publishWhenAllowed();
      await mainnet.deployment.slashing!.proveMessages.staticCall(...messagesEvidence(keyOf(4)));
      await at(deadline - 2n);
      await expect(registry.close(operator)).to.be.revertedWithCustomError(registry, "CloseTooEarly");
      await at(deadline - 1n);
      await jailed.unjail();
      expect(await validators.statusOf(4)).to.equal(STATUS.active);
    });
  });

  describe("replacing signing keys", () => {
    it("never counts a validator's old and new keys toward one quorum, and rejects the old signer set after its grace period [VAL-6]", async () => {
      const validators = await loadFixture(deployFive);
      const { registry, gateway } = validators;
      const newKeys = THREE.map((index) => namedWallet(`second key ${index}`));
      for (const [index, key] of newKeys.entries()) {
        const consent = await consentOf(registry, (await operatorOf(index)).address, key);
        await (await validators.as(index)).setSigner(key.address, consent);
      }
      await validators.publishWhenAllowed();
      for (const epoch of [1n, 2n]) await validators.expectNoQuorum([...threeKeys, ...newKeys], epoch);

      const oldQuorum = [...threeKeys, keyOf(3)];
      await validators.forge(oldQuorum, 1n);
      await time.increase((await gateway.OVERLAP()) + 1n);
      await expect(validators.forge(oldQuorum, 1n)).to.be.revertedWithCustomError(gateway, "EpochNotAccepted");
    });

    it("keeps a departed validator's collateral slashable for 15 days after its last signer set expires", async () => {
      const validators = await loadFixture(deployFive);
      const { registry, mainnet } = validators;
      const operator = await operatorOf(0);
      await (await validators.as(0)).revoke();
      await validators.publishWhenAllowed();
      await time.increaseTo(await registry.closableAt(operator));
      await registry.close(operator);
      const { bondedUntil } = await mainnet.deployment.nodeStaking!.depositOf(operator);
      expect(bondedUntil - (await registry.epochRecord(1)).validUntil).to.be.at.least(15n * DAY);
    });
  });

  describe("restoring an expired signer set on a remote chain", () => {
    const ownKeys = range(0, 4).map((index) => namedWallet(`recovery key ${index}`));

    async function loadRemote(): Promise<Validators> {
      const { mainnet } = await loadFixture(deployFive);
      return new Validators({ ...mainnet, deployment: await withRemoteGateway(mainnet) });
    }

    it("reverts with EpochStillValid while the signer set has not expired", async () => {
      const validators = await loadRemote();
      await expect(validators.restore([...threeKeys, ownKeys[0]!])).to.be.revertedWithCustomError(
        validators.gateway,
        "EpochStillValid",
      );
    });

    it("lets the multisig restore a set in which it has a quorum with two colluding validators (a known issue), but not with one", async () => {
      const validators = await loadRemote();
      await time.increase(7n * DAY);
      await expect(validators.restore([keyOf(0), keyOf(4), ...ownKeys.slice(0, 2)])).to.be.revertedWithCustomError(
        validators.gateway,
        "TooFewSignersRetained",
      );
      await validators.restore([keyOf(0), keyOf(1), keyOf(4), ownKeys[0]!]);
      await validators.expectNoQuorum([keyOf(0), ...ownKeys]);
      await validators.forge([keyOf(0), keyOf(1), ...ownKeys]);
    });
  });

  describe("admitByRecovery: the multisig admits a validator with fewer votes than usual", () => {
    const ACCOMPLICES = range(OUTSIDER, OUTSIDER + 4);

    it("reverts with TooFewVotes if only the multisig and one of five validators back the candidate [VAL-14]", async () => {
      const validators = await loadFixture(deployFive);
      await expect(validators.recover([0], [OUTSIDER])).to.be.revertedWithCustomError(
        validators.registry,
        "TooFewVotes",
      );
    });

    it("lets the multisig and two of five validators admit enough accomplices to form a quorum, which is a known issue", async () => {
      const validators = await loadFixture(deployFive);
      await validators.recover([0, 1], ACCOMPLICES);
      await validators.publishWhenAllowed();
      await validators.forge([0, 1, ...ACCOMPLICES].map(keyOf));
    });

    it("requires the multisig's 16-day timelock, and reverts for a direct call or for the guardian [VAL-14]", async () => {
      const validators = await loadFixture(deployFive);
      const { registry, manager, mainnet } = validators;
      const candidate = await operatorOf(OUTSIDER);
      const direct = registry.connect(mainnet.multisig).admitByRecovery(candidate);
      await expect(direct).to.be.revertedWithCustomError(manager, "AccessManagerNotScheduled");
      const byGuardian = registry.connect(mainnet.guardian).admitByRecovery(candidate);
      await expect(byGuardian).to.be.revertedWithCustomError(registry, "AccessManagedUnauthorized");

      const scheduledAt = await validators.scheduleRecovery([OUTSIDER]);
      await time.increase(15n * DAY);
      await validators.proposeAgain([0, 1], OUTSIDER);
      const execute = () => validators.executeRecovery(OUTSIDER);
      await expectRevertsUntil(scheduledAt + 16n * DAY, execute, manager, "AccessManagerNotReady");
      expect(await validators.statusOf(OUTSIDER)).to.equal(STATUS.active);
    });

    it("admits nobody if the security council cancels the multisig's calls [VAL-14]", async () => {
      const validators = await loadFixture(deployFive);
      const { manager, mainnet } = validators;
      await validators.scheduleRecovery(ACCOMPLICES);
      await time.increase(16n * DAY);
      await manager.connect(mainnet.council).cancelAll(mainnet.multisig);
      for (const candidate of ACCOMPLICES) {
        await validators.proposeAgain([0, 1], candidate);
        const execution = validators.executeRecovery(candidate);
        await expect(execution).to.be.revertedWithCustomError(manager, "AccessManagerNotScheduled");
      }
    });
  });

  describe("with a full active set", () => {
    it("never needs fewer admission votes than the gateway's quorum, and counts standby validators [VAL-3]", async () => {
      const { needed } = await loadFixture(deployCrowded);
      for (const [count, votes] of needed) expect(votes, `${count} members`).to.be.at.least(quorumOf(count));
      expect([6, 21, 23].map((count) => needed.get(count))).to.deep.equal([5n, 15n, 16n]);
    });

    it("lets a large delegator promote only admitted validators to the active set, so a quorum still needs 14 admitted validators [VAL-4]", async () => {
      const { validators } = await loadFixture(deployCrowded);
      const { registry, mainnet } = validators;
      const buyer = await fundedAccount("buyer");
      const bond = parseEther("1000000");
      const delegation = mainnet.deployment.delegation!.connect(buyer);
      await giveCos(mainnet, buyer, 15n * bond);
      await mainnet.deployment.token!.cos.connect(buyer).approve(delegation, 15n * bond);
      const group = [...range(0, 12), 21, 22];
      await validators.register(OUTSIDER);
      for (const index of [...group, OUTSIDER]) await delegation.delegate(await operatorOf(index), bond);
      await expect(registry.enterActiveSet(await operatorOf(OUTSIDER))).to.be.revertedWithCustomError(
        registry,
        "WrongOperatorStatus",
      );
      for (const index of [21, 22]) await registry.enterActiveSet(await operatorOf(index));
      await validators.publishWhenAllowed();

      await validators.expectNoQuorum(group.slice(1).map(keyOf));
      // 14 of 23 members are less than two thirds. They can sign, which is a known issue, but cannot admit anyone.
      await validators.forge(group.map(keyOf));
      await validators.vote(group, OUTSIDER);
      await validators.expectNotAdmitted(OUTSIDER);
    });
  });
});

describe("ValidatorRegistry: recovering the validator set, with mainnet parameters", () => {
  const NEWCOMERS = range(OUTSIDER, OUTSIDER + 4);

  describe("after four of five validators were slashed", () => {
    const SLASHED = [0, 1, 2, 3];
    const slashedKeys = SLASHED.map(keyOf);

    async function deploySlashed(): Promise<Validators> {
      const validators = await loadFixture(deployFive);
      await validators.slash(SLASHED);
      return validators;
    }

    it("reverts with WrongCaller if the slashed keys sign a rotation that renews their set on the BSC gateway [VAL-15]", async () => {
      const validators = await loadFixture(deploySlashed);
      const { gateway } = validators;
      await time.increase(6n * DAY);
      const signers = sortSigners(slashedKeys.map(({ address }) => address));
      const rotation = { epoch: 2n, validUntil: (await now()) + 7n * DAY, signers };
      const proof = await validators.sign(slashedKeys, 1n, await gateway.rotationDigest(rotation));
      const renewal = gateway.rotate(rotation, proof.signers, proof.signatures);
      await expect(renewal).to.be.revertedWithCustomError(gateway, "WrongCaller");
    });

    it("reverts with WrongCaller if the RECOVERY role restores the slashed keys on the BSC gateway [VAL-15]", async () => {
      const validators = await loadFixture(deploySlashed);
      await time.increase(7n * DAY);
      await expect(validators.restore(slashedKeys)).to.be.revertedWithCustomError(validators.gateway, "WrongCaller");
    });

    it("accepts no batch certificate, liveness check or message delivery signed by the slashed keys [VAL-16]", async () => {
      const validators = await loadFixture(deploySlashed);
      const { gateway, mainnet } = validators;
      const { rollup } = mainnet.deployment.rollup!;
      const { hash, batch } = await postInvalid(await bondedLayer2(mainnet, await fundedAccount("sequencer")));
      const proof = await validators.sign(slashedKeys, 1n, await rollup.certificateDigest(hash, batch.number, 1n));
      const certificate = rollup.certify(batch, 1n, proof.signers, proof.signatures);
      await expect(certificate).to.be.revertedWithCustomError(rollup, "EpochNotAccountable");
      await expect(validators.openCheck(SLASHED)).to.be.revertedWithCustomError(rollup, "EpochNotAccountable");
      await expect(validators.forge(slashedKeys)).to.be.revertedWithCustomError(gateway, "LanePaused");
    });

    it("delivers messages again once the multisig and the remaining validator have admitted three new validators [VAL-14]", async () => {
      const validators = await loadFixture(deploySlashed);
      const { gateway, registry, mainnet } = validators;
      const newcomers = NEWCOMERS.slice(0, 3);
      await validators.recover([4], newcomers);
      await validators.publishWhenAllowed();
      const resume = gateway.interface.encodeFunctionData("unpauseLane", [LANE.chainId]);
      await executeDelayed(mainnet, mainnet.multisig, [gateway, resume]);

      await validators.forge(newcomers.map(keyOf));
      expect(await registry.isAccountable(2)).to.equal(true);
      await expect(validators.forge(slashedKeys, 1n)).to.be.revertedWithCustomError(gateway, "EpochNotAccepted");
    });

    it("lets the multisig alone choose the next validators if the remaining one is slashed too [VAL-14]", async () => {
      const validators = await loadFixture(deploySlashed);
      await validators.slash([4]);
      await validators.recover([], NEWCOMERS);
      await validators.publishWhenAllowed();
      expect([...(await validators.gateway.signersOf(2))]).to.have.members(
        NEWCOMERS.map((index) => keyOf(index).address),
      );
    });
  });

  it("cannot admit anyone if a malicious quorum admitted non-voting validators before being slashed, which is a known issue [VAL-14]", async () => {
    const validators = await loadFixture(deployFive);
    const hostile = [0, 1, 2, 3];
    const idle = [OUTSIDER, OUTSIDER + 1];
    const candidate = OUTSIDER + 2;
    for (const [admitted, accomplice] of idle.entries()) {
      await validators.register(accomplice);
      await validators.vote([...hostile, ...idle.slice(0, admitted)], accomplice);
      await validators.registry.admit(await operatorOf(accomplice));
    }
    await validators.slash(hostile);

    const recovery = validators.recover([4], [candidate]);
    await expect(recovery).to.be.revertedWithCustomError(validators.registry, "TooFewVotes");
  });

  it("regains a quorum by admitting a new validator if two of five stop signing, and then jails those two [VAL-14]", async () => {
    const validators = await loadFixture(deployFive);
    const working = [0, 1, 2];
    await validators.expectNoQuorum(working.map(keyOf));
    await validators.recover(working, [OUTSIDER]);
    await validators.publishWhenAllowed();
    await validators.forge([...working, OUTSIDER].map(keyOf));

    await validators.jailAllBut([...working, OUTSIDER]);
    for (const absent of [3, 4]) expect(await validators.statusOf(absent)).to.equal(STATUS.inactive);
  });

  /** Recovers from a strike of validators 3 and 4, which are then jailed and return at once. */
  async function outlastStrike(newcomers: readonly number[], candidate: number) {
    const validators = await loadFixture(deployFive);
    const working = [0, 1, 2, ...newcomers];
    await validators.recover([0, 1, 2], newcomers);
    await validators.publishWhenAllowed();
    await validators.jailAllBut(working);
    for (const striker of [3, 4]) await (await validators.as(striker)).unjail();
    await validators.publishWhenAllowed();
    await validators.register(candidate);
    await validators.vote(working, candidate);
    return { validators, working };
  }

  it("leaves two strikers that unjail in control of admissions if only one newcomer was admitted [VAL-14]", async () => {
    const { validators } = await outlastStrike([OUTSIDER], OUTSIDER + 1);
    await validators.expectNotAdmitted(OUTSIDER + 1);
  });

  it("keeps the quorum and the admissions after two strikers unjail if two newcomers were admitted [VAL-14]", async () => {
    const candidate = OUTSIDER + 2;
    const { validators, working } = await outlastStrike([OUTSIDER, OUTSIDER + 1], candidate);
    await validators.forge(working.map(keyOf));
    await validators.registry.admit(await operatorOf(candidate));
    expect(await validators.statusOf(candidate)).to.equal(STATUS.active);
  });

  it("restores a quorum if three of five validators have lost all their keys [VAL-14]", async () => {
    const validators = await loadFixture(deployFive);
    await validators.recover([0, 1], NEWCOMERS);
    await validators.publishWhenAllowed();
    await expect(validators.openCheck([0, 1, ...NEWCOMERS])).to.not.be.reverted;
  });

  it("publishes a signer set again by admitting new validators after all but two have left [VAL-14]", async () => {
    const validators = await loadFixture(deployFive);
    const { registry } = validators;
    for (const index of [2, 3, 4]) await (await validators.as(index)).revoke();
    await time.increase(DAY);
    await expect(registry.publishEpoch()).to.be.revertedWithCustomError(registry, "TooFewOperators");
    await validators.recover([0, 1], NEWCOMERS.slice(0, 2));
    await validators.publishWhenAllowed();
    await validators.forge([0, 1, OUTSIDER].map(keyOf));
  });
});
