import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroHash, concat, dataSlice, parseEther, solidityPacked, type Signer, type Wallet } from "ethers";
import { ethers } from "hardhat";
import { registerOperator } from "../../deploy/operators";
import { encodeDelivery } from "../../protocol/crosschain/delivery";
import { headerDigest, rotationDigest } from "../../protocol/crosschain/header";
import { sortSigners, type QuorumProof } from "../../protocol/crosschain/quorum";
import { DAY, HOUR, expectRevertsUntil, sendAt, timeOf } from "../support/boundary";
import { REMOTE_CHAIN, RemoteChain, onRemote, signBits, signerWallets } from "../support/contracts/crosschain";
import { KIND } from "../support/contracts/staking";
import { LANE, header, messagesEvidence, now, signedHeader, signedRotation } from "../support/contracts/validators";
import { namedWallet } from "../support/namedWallet";
import { scaled } from "../support/operationCount";
import {
  deployMainnet,
  executeDelayed,
  fundedAccount,
  giveCos,
  withRemoteGateway,
  type Call,
} from "../support/scenes/mainnet";
import { run } from "../tasks/support";
import { signerAs } from "../support/scenes/accountScene";

// The numbers in this file are those of docs/security/threat-model.md and of the pages that it links to. They are
// written out on purpose, so that a change to a contract or to the mainnet values fails a test.

const RECIPIENT = namedWallet("recipient").address;
/** Keys that belong to the attacker and to no validator. */
const OUTSIDERS = signerWallets(7, "outsider");

/** Mainnet with 21 genesis operators, of which five are validators. */
async function fiveValidators() {
  const accounts = await Promise.all(Array.from({ length: 21 }, (_, index) => fundedAccount(`operator ${index}`)));
  const mainnet = await deployMainnet({
    GENESIS_OPERATORS: accounts.map(({ address }) => address).join(),
    APPS: scaled("none", undefined),
  });
  const { gateway, validatorRegistry, slashing, nodeStaking, delegation, token } = mainnet.deployment;
  return {
    ...mainnet,
    accounts,
    gateway,
    registry: validatorRegistry!,
    slashing: slashing!,
    nodes: nodeStaking!,
    delegation: delegation!,
    cos: token!.cos,
    target: { chainId: 31_337n, gateway: await gateway.getAddress() },
    user: await fundedAccount("user"),
    publishedAt: await now(),
  };
}

type Scene = Awaited<ReturnType<typeof fiveValidators>>;

/** A full signer set of 21 in epoch 2. With this size, a third and two thirds are whole numbers. */
async function fullSet(): Promise<Scene> {
  const scene = await loadFixture(fiveValidators);
  const attesters = [...scene.attesters];
  for (const operator of scene.accounts.slice(attesters.length)) {
    const attester = namedWallet(`attester of ${operator.address}`);
    await registerOperator(scene.deployment, { operator, attester, publicUrl: "https://example.org" });
    attesters.push(attester);
  }
  return { ...scene, operators: scene.accounts, attesters, publishedAt: await publish(scene) };
}

/** Loads a scene, and replaces its gateway with a remote chain's, which accepts rotations and restorations. */
async function loadRemote(fixture: () => Promise<Scene>): Promise<Scene> {
  const scene = await loadFixture(fixture);
  const deployment = await withRemoteGateway(scene);
  const { gateway } = deployment;
  return { ...scene, deployment, gateway, target: { chainId: 31_337n, gateway: await gateway.getAddress() } };
}

/** Publishes the next signer set as early as possible, and returns the time of publication. */
async function publish({ registry }: Scene): Promise<bigint> {
  const earliest = await registry.publishableFrom();
  if (earliest > (await now())) await time.setNextBlockTimestamp(earliest);
  return timeOf(registry.publishEpoch());
}

/** Signs a digest with `keys`, all of which must be in the signer set of `epoch`. */
async function sign({ gateway }: Scene, epoch: bigint, keys: readonly Wallet[], digest: string): Promise<QuorumProof> {
  const set = await gateway.signersOf(epoch);
  const ordered = set.map((signer) => keys.find(({ address }) => address === signer)!);
  const bits = keys.reduce((sum, { address }) => sum | (1n << BigInt(set.indexOf(address))), 0n);
  return signBits(ordered, bits, digest);
}

/** Returns a delivery, signed by `keys`, of the messages of `remote` that the gateway has not received yet. */
async function deliveryBy(scene: Scene, keys: readonly Wallet[], remote = oneMessage(scene), epoch?: bigint) {
  const { inSeq } = await scene.gateway.laneState(REMOTE_CHAIN);
  remote.epoch = epoch ?? (await scene.gateway.currentEpoch());
  const delivery = remote.delivery(keys.slice(0, 1), { from: inSeq + 1n });
  return { ...delivery, ...(await sign(scene, remote.epoch, keys, headerDigest(delivery.header, scene.target))) };
}

async function deliver(...args: Parameters<typeof deliveryBy>) {
  return args[0].gateway.deliver(encodeDelivery(await deliveryBy(...args)));
}

function oneMessage({ target }: Scene): RemoteChain {
  const remote = new RemoteChain(target);
  remote.send({ recipient: RECIPIENT });
  return remote;
}

async function rotationTo({ gateway }: Scene, keys: readonly Wallet[], validUntil: bigint) {
  const signers = sortSigners(keys.map(({ address }) => address));
  return { epoch: (await gateway.currentEpoch()) + 1n, validUntil, signers };
}

/** Has `keys` sign a rotation of the gateway to four of the attacker's keys, and submits it. */
async function rotate(scene: Scene, keys: readonly Wallet[], validUntil: bigint) {
  const rotation = await rotationTo(scene, OUTSIDERS.slice(0, 4), validUntil);
  const { signers, signatures } = await sign(scene, rotation.epoch - 1n, keys, rotationDigest(rotation, scene.target));
  return scene.gateway.rotate(rotation, signers, signatures);
}

async function restoration(scene: Scene, keys: readonly Wallet[], validUntil: bigint): Promise<Call> {
  const rotation = await rotationTo(scene, keys, validUntil);
  return [scene.gateway, scene.gateway.interface.encodeFunctionData("restoreEpoch", [rotation])];
}

async function delegate(scene: Scene, validator: Signer, amount: bigint): Promise<void> {
  await giveCos(scene, scene.user, amount);
  await scene.cos.connect(scene.user).approve(scene.delegation, amount);
  await scene.delegation.connect(scene.user).delegate(validator, amount);
}

const isPaused = async ({ gateway }: Scene): Promise<boolean> => (await gateway.laneState(REMOTE_CHAIN)).paused;

describe("Validator and bridge security thresholds with mainnet parameters", () => {
  describe("signer sets", () => {
    it("rounds the quorum up, so that three of five validators cannot deliver a message", async () => {
      const scene = await loadFixture(fiveValidators);
      const { gateway, attesters } = scene;
      await expect(deliver(scene, attesters.slice(2))).to.be.revertedWithCustomError(gateway, "SignaturesLength");
      await expect(deliver(scene, attesters.slice(1))).to.emit(gateway, "BatchDelivered");
    });

    it("accepts a signer set's signatures for seven days and not a second longer", async () => {
      const scene = await loadFixture(fiveValidators);
      const { gateway, publishedAt } = scene;
      const quorum = scene.attesters.slice(1);
      const remote = oneMessage(scene);
      await expect(sendAt(publishedAt + 7n * DAY, () => deliver(scene, quorum, remote))).to.emit(
        gateway,
        "BatchDelivered",
      );
      remote.send({ recipient: RECIPIENT });
      const late = sendAt(publishedAt + 7n * DAY + 1n, () => deliver(scene, quorum, remote));
      await expect(late).to.be.revertedWithCustomError(gateway, "EpochNotAccepted");
    });

    it("reverts a rotation on a remote chain with EpochNotAccepted once the signer set has expired", async () => {
      const scene = await loadRemote(fiveValidators);
      const { gateway, attesters, publishedAt } = scene;
      const renewal = sendAt(publishedAt + 7n * DAY + 1n, () =>
        rotate(scene, attesters.slice(1), publishedAt + 8n * DAY),
      );
      await expect(renewal).to.be.revertedWithCustomError(gateway, "EpochNotAccepted");
    });

    it("does not let a quorum install a signer set that is valid for more than seven days", async () => {
      const scene = await loadRemote(fiveValidators);
      const install = () => rotate(scene, scene.attesters.slice(1), scene.publishedAt + 8n * DAY);
      await expectRevertsUntil(scene.publishedAt + DAY, install, scene.gateway, "ValidityOutOfRange");
    });

    it("allows a burst of rotations equal to one week's allowance, and after that only one every six hours", async () => {
      const scene = await loadRemote(fiveValidators);
      const validUntil = scene.publishedAt + DAY;
      const first = await timeOf(rotate(scene, scene.attesters.slice(1), validUntil));
      const again = () => rotate(scene, OUTSIDERS.slice(0, 3), validUntil);
      for (let unused = 0; unused < 7 * 4; unused++) await again();
      await expectRevertsUntil(first + 6n * HOUR, again, scene.gateway, "RotationTooEarly");
    });

    it("publishes a changed signer set no sooner than 12 hours after the last, and accepts the old set for one more hour", async () => {
      const scene = await loadFixture(fiveValidators);
      const { gateway, registry, operators, attesters, publishedAt } = scene;
      await registry.connect(operators[0]).revoke();
      const replacedAt = publishedAt + 12n * HOUR;
      await expectRevertsUntil(replacedAt, () => registry.publishEpoch(), registry, "PublishedTooEarly");
      const remote = oneMessage(scene);
      const withOldSet = () => deliver(scene, attesters.slice(0, 4), remote, 1n);
      await expect(sendAt(replacedAt + HOUR, withOldSet)).to.emit(gateway, "BatchDelivered");
      remote.send({ recipient: RECIPIENT });
      const late = sendAt(replacedAt + HOUR + 1n, withOldSet);
      await expect(late).to.be.revertedWithCustomError(gateway, "EpochNotAccepted");
    });

    it("does not let the RECOVERY role replace a signer set before it expires, or make it expire early", async () => {
      const scene = await loadRemote(fiveValidators);
      const { gateway, multisig, publishedAt } = scene;
      const manager = scene.deployment.accessManager.connect(multisig);
      const floor = executeDelayed(scene, multisig, [gateway, gateway.interface.encodeFunctionData("raiseFloor", [2])]);
      await expect(floor).to.be.revertedWithCustomError(gateway, "FloorAboveCurrent");
      const [, data] = await restoration(scene, scene.attesters, publishedAt + 14n * DAY);
      await manager.schedule(gateway, data, 0);
      const restore = () => manager.execute(gateway, data);
      await expectRevertsUntil(publishedAt + 7n * DAY + 1n, restore, gateway, "EpochStillValid");
    });

    it("reverts with TooFewOperators when publishing a signer set of only three validators", async () => {
      const scene = await loadFixture(fiveValidators);
      const { registry, operators } = scene;
      await registry.connect(operators[0]).revoke();
      await registry.connect(operators[1]).revoke();
      await expect(publish(scene)).to.be.revertedWithCustomError(registry, "TooFewOperators");
    });
  });

  describe("stakes and slashing", () => {
    it("slashes 100 BNB and 20% of delegations for equivocation, even if the validator and delegator are leaving", async () => {
      const scene = await loadFixture(fiveValidators);
      const { registry, slashing, nodes, delegation, cos, user, multisig } = scene;
      const validator = scene.operators[0]!;
      await delegate(scene, validator, parseEther("1000"));
      const leftAt = await timeOf(delegation.connect(user).undelegate(validator, parseEther("1000")));
      await registry.connect(validator).revoke();

      const withdraw = () => delegation.connect(user).withdraw(validator, 0, user);
      await sendAt(leftAt + 15n * DAY - 2n, () => slashing.proveMessages(...messagesEvidence(scene.attesters[0]!)));
      const paid = await expectRevertsUntil(leftAt + 15n * DAY, withdraw, delegation, "StillUnbonding");
      await expect(paid).to.changeTokenBalance(cos, user, parseEther("800"));
      await expect(nodes.sweepSlashed()).to.changeEtherBalance(multisig, parseEther("100"));
    });

    it("slashes 100 BNB for one signed lane header that contradicts the BSC gateway's state, and nothing for a valid one", async () => {
      const { gateway, slashing, nodes, attesters, target } = await loadFixture(fiveValidators);
      const { outAcc } = await gateway.laneState(REMOTE_CHAIN);
      const prove = (acc: string) => {
        const statement = signedHeader(attesters[0]!, header({ source: target.chainId, toSeq: 0n, acc }));
        return slashing.proveInvalidHead(LANE, statement, { acc: outAcc, leavesAfter: "0x" });
      };
      await expect(prove(outAcc)).to.be.revertedWithCustomError(slashing, "StatementIsValid");
      await prove(ZeroHash);
      expect(await nodes.unswept()).to.equal(parseEther("100"));
    });

    it("locks staked BNB for two years", async () => {
      const { nodes, user } = await loadFixture(fiveValidators);
      const value = parseEther("1");
      const position = await nodes.connect(user).pledge.staticCall(KIND.cellular, 0, { value });
      const stakedAt = await timeOf(nodes.connect(user).pledge(KIND.cellular, 0, { value }));
      const withdraw = () => nodes.connect(user).withdraw(position, user);
      const paid = await expectRevertsUntil(stakedAt + 730n * DAY, withdraw, nodes, "NodeLocked");
      await expect(paid).to.changeEtherBalance(user, value);
    });

    it("holds a validator's collateral past its two-year lock until 15 days after its last signer set expires", async () => {
      const scene = await loadFixture(fiveValidators);
      const { registry, nodes } = scene;
      const validator = scene.operators[0]!;
      const position = await nodes.boundPosition(validator);
      const withdraw = () => nodes.connect(validator).withdraw(position, validator);
      await time.increase(730n * DAY);
      const publishedAt = await publish(scene);
      await expect(withdraw()).to.be.revertedWithCustomError(nodes, "NodeLocked");

      await registry.connect(validator).revoke();
      const closableAt = await registry.closableAt(validator);
      expect(closableAt).to.be.at.least(publishedAt + 7n * DAY);
      await expectRevertsUntil(closableAt, () => registry.close(validator), registry, "CloseTooEarly");
      const paid = await expectRevertsUntil(closableAt + 15n * DAY, withdraw, nodes, "NodeLocked");
      await expect(paid).to.changeEtherBalance(validator, parseEther("100"));
    });

    it("accepts slashing evidence against a former validator as long as its collateral is not withdrawn", async () => {
      const { registry, slashing, nodes, operators, attesters } = await loadFixture(fiveValidators);
      await registry.connect(operators[0]).revoke();
      await sendAt(await registry.closableAt(operators[0]!), () => registry.close(operators[0]!));
      await time.increase(1_000n * DAY);
      await slashing.proveMessages(...messagesEvidence(attesters[0]!));
      expect(await nodes.unswept()).to.equal(parseEther("100"));
    });

    it("holds unstaked COS for seven days", async () => {
      const scene = await loadFixture(fiveValidators);
      const { cos, user } = scene;
      const staking = scene.deployment.cosStaking!.connect(user);
      const amount = parseEther("100");
      await giveCos(scene, user, amount);
      await cos.connect(user).approve(staking, amount);
      await staking.pledge(0, amount, 0);
      const leftAt = await timeOf(staking.leave(1));
      await expectRevertsUntil(leftAt + 7n * DAY, () => staking.withdraw(1, user), staking, "PledgeLocked");
    });
  });

  describe("lanes", () => {
    it("blocks sending and delivery immediately when the guardian pauses all lanes, but still allows a signer set rotation", async () => {
      const scene = await loadFixture(fiveValidators);
      const { gateway, guardian } = scene;
      const quorum = scene.attesters.slice(1);
      await gateway.connect(guardian).pauseAll();
      await expect(deliver(scene, quorum)).to.be.revertedWithCustomError(gateway, "LanePaused");
      const sending = gateway.sendMessage(onRemote(RECIPIENT), "0x", []);
      await expect(sending).to.be.revertedWithCustomError(gateway, "LanePaused");
      await publish(scene);
      expect(await gateway.currentEpoch()).to.equal(2);
    });
  });

  describe("a lockbox with the default settings", () => {
    const COUNTERPART = namedWallet("counterpart").address;

    async function withLockbox() {
      const scene = await loadFixture(fiveValidators);
      const args = {
        token: "COS",
        chain: `${REMOTE_CHAIN}`,
        counterpart: COUNTERPART,
        unchecked: true,
        noCompile: true,
      };
      const { address } = await run<{ address: string }>(scene.file, "qsc:lockbox", args);
      const lockbox = await ethers.getContractAt("Lockbox", address, scene.user);
      const amount = parseEther("10000");
      await giveCos(scene, scene.user, amount);
      await scene.cos.connect(scene.user).approve(lockbox, amount);
      await lockbox.qcpExchange(onRemote(RECIPIENT), amount, { value: await lockbox.qcpFee(REMOTE_CHAIN) });
      return { ...scene, lockbox };
    }

    /** Has a quorum invent transfers of these amounts to `RECIPIENT`, and deliver them in one transaction. */
    function forge(scene: Awaited<ReturnType<typeof withLockbox>>, remote: RemoteChain, ...amounts: bigint[]) {
      for (const amount of amounts) {
        const payload = solidityPacked(["address", "address", "uint96"], [RECIPIENT, RECIPIENT, amount]);
        remote.send({ sender: COUNTERPART, recipient: scene.lockbox.target as string, gasLimit: 1_000_000n, payload });
      }
      return deliver(scene, scene.attesters.slice(1), remote);
    }

    it("releases at most 1,000 tokens at once to a quorum that forges transfers, and another 1,000 a day later", async () => {
      const scene = await loadFixture(withLockbox);
      const remote = new RemoteChain(scene.target);
      const limit = parseEther("1000");
      const first = await timeOf(forge(scene, remote, limit + 1n, limit, 1n));
      expect(await scene.cos.balanceOf(RECIPIENT)).to.equal(limit);
      await sendAt(first + DAY - 1n, () => forge(scene, remote, limit));
      expect(await scene.cos.balanceOf(RECIPIENT)).to.equal(limit);
      await sendAt(first + DAY, () => forge(scene, remote, limit, 1n));
      expect(await scene.cos.balanceOf(RECIPIENT)).to.equal(2n * limit);
    });

    it("applies a higher rate limit only after two days, even if its admin first sets the admin delay to zero", async () => {
      const scene = await loadFixture(withLockbox);
      const lockbox = scene.lockbox.connect(await signerAs(scene.deployment.accessManager));
      const remote = new RemoteChain(scene.target);
      const amount = parseEther("5000");
      await lockbox.changeDefaultAdminDelay(0);
      const raisedAt = await timeOf(lockbox.setInboundLimit(REMOTE_CHAIN, { capacity: amount, window: DAY }));
      await sendAt(raisedAt + 2n * DAY - 1n, () => forge(scene, remote, amount));
      expect(await scene.cos.balanceOf(RECIPIENT)).to.equal(0);
      await sendAt(raisedAt + 2n * DAY, () => forge(scene, remote, amount));
      expect(await scene.cos.balanceOf(RECIPIENT)).to.equal(amount);
    });
  });

  describe("a full set of 21 validators", () => {
    it("rejects a delivery signed by 13 validators, even if they repeat a signature or claim a 22nd signer", async () => {
      const scene = await loadFixture(fullSet);
      const { gateway } = scene;
      const lowest = (await gateway.signersOf(2)).slice(0, 13);
      const short = await deliveryBy(
        scene,
        scene.attesters.filter(({ address }) => lowest.includes(address)),
      );
      const repeated = concat([short.signatures, dataSlice(short.signatures, 0, 64)]);
      for (const [signers, signatures, error] of [
        [short.signers, short.signatures, "SignaturesLength"],
        [short.signers, repeated, "WrongSignatureCount"],
        [short.signers | (1n << 13n), repeated, "InvalidSignature"],
        [short.signers | (1n << 21n), repeated, "SignerBitOutOfRange"],
      ] as const) {
        const delivery = encodeDelivery({ ...short, signers, signatures });
        await expect(gateway.deliver(delivery)).to.be.revertedWithCustomError(gateway, error);
      }
    });

    it("delivers a message exactly once with 14 signatures, while the other third withholds theirs", async () => {
      const scene = await loadFixture(fullSet);
      const delivery = encodeDelivery(await deliveryBy(scene, scene.attesters.slice(7)));
      await expect(scene.gateway.deliver(delivery)).to.emit(scene.gateway, "BatchDelivered");
      await expect(scene.gateway.deliver(delivery)).to.be.revertedWithCustomError(scene.gateway, "NothingToDeliver");
    });

    it("requires 14 validators' signatures to install an attacker's signer set on a remote chain", async () => {
      const scene = await loadRemote(fullSet);
      const quorum = scene.attesters.slice(7);
      const validUntil = scene.publishedAt + DAY;
      await expect(rotate(scene, quorum.slice(1), validUntil)).to.be.revertedWithCustomError(
        scene.gateway,
        "SignaturesLength",
      );
      await expect(rotate(scene, quorum, validUntil)).to.emit(scene.gateway, "EpochRotated");
    });

    it("slashes 100 BNB from each of 14 validators that sign a rotation to an attacker's signer set", async () => {
      const scene = await loadFixture(fullSet);
      const rotation = await rotationTo(scene, OUTSIDERS.slice(0, 4), scene.publishedAt + DAY);
      for (const key of scene.attesters.slice(7)) {
        await scene.slashing.proveInvalidRotation(LANE, signedRotation(key, rotation));
      }
      expect(await scene.nodes.unswept()).to.equal(parseEther("1400"));
    });

    it("does not let the RECOVERY role replace an expired signer set with one that 7 validators could control, even in two steps", async () => {
      const scene = await loadRemote(fullSet);
      const { gateway, multisig, attesters } = scene;
      const restore = async (keys: readonly Wallet[]): Promise<void> => {
        // Whichever set is current has expired after this wait.
        await time.increase(7n * DAY);
        await executeDelayed(scene, multisig, await restoration(scene, keys, (await now()) + 3n * DAY));
      };
      // Seven validators would be a quorum of the first set, and with the outsiders a quorum of the second.
      const smallest = attesters.slice(0, 10);
      const largest = [...attesters.slice(0, 14), ...OUTSIDERS];
      for (const keys of [smallest, largest]) {
        await expect(restore(keys)).to.be.revertedWithCustomError(gateway, "TooFewSignersRetained");
      }
      await restore(attesters.slice(0, 11));
      await expect(restore(smallest)).to.be.revertedWithCustomError(gateway, "TooFewSignersRetained");
    });

    it("lets the RECOVERY role restore an expired signer set so that 8 validators and its own keys form a quorum", async () => {
      const scene = await loadRemote(fullSet);
      const { attesters, publishedAt } = scene;
      const accomplices = [...attesters.slice(0, 8), ...OUTSIDERS.slice(0, 6)];
      await time.increaseTo(publishedAt + 7n * DAY);
      const restored = await restoration(scene, [...accomplices, ...attesters.slice(8, 15)], publishedAt + 14n * DAY);
      await executeDelayed(scene, scene.multisig, restored);
      await expect(deliver(scene, accomplices)).to.emit(scene.gateway, "BatchDelivered");
    });

    it("pauses all lanes when the seventh validator of one signer set is slashed, and not before", async () => {
      const scene = await loadFixture(fullSet);
      for (const key of scene.attesters.slice(0, 7)) {
        expect(await isPaused(scene)).to.equal(false);
        await scene.slashing.proveMessages(...messagesEvidence(key, 2n));
      }
      expect(await isPaused(scene)).to.equal(true);
    });

    it("pauses all lanes at the sixth slashing if a smaller signer set is published after each one", async () => {
      const scene = await loadFixture(fullSet);
      for (const key of scene.attesters.slice(0, 6)) {
        expect(await isPaused(scene)).to.equal(false);
        await scene.slashing.proveMessages(...messagesEvidence(key, 2n));
        await scene.registry.publishEpoch();
      }
      expect(await isPaused(scene)).to.equal(true);
    });
  });
});
