import { time } from "@nomicfoundation/hardhat-network-helpers";
import { anyUint } from "@nomicfoundation/hardhat-chai-matchers/withArgs";
import { expect } from "chai";
import { ZeroAddress, concat, type Result } from "ethers";
import { ethers } from "hardhat";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { messageSeed, resultSeed } from "../../../protocol/crosschain/hashChain";
import { QUORUM_SLOT, epochSlot, laneSlots, readEpoch, readLaneState } from "../../../protocol/crosschain/laneStorage";
import { encodeMessage, gatewayTag } from "../../../protocol/crosschain/message";
import type { Gateway } from "../../../typechain-types";
import {
  DAY,
  LIMITS,
  PAYLOAD,
  REMOTE_CHAIN,
  REMOTE_GATEWAY,
  deployGateway,
  deployGatewayWithReceiver,
  load,
  onRemote,
  sendIdOf,
  signRotation,
  signerWallets,
} from "../../support/contracts/crosschain";

const OTHER_GATEWAY = "0x00000000000000000000000000000000C0dE0057";
const TX_GAS = 16_777_216n;
const TX_BYTES = 131_072n;

async function fieldsOf(gateway: Gateway, chainId: bigint): Promise<Record<string, unknown>> {
  const state = (await gateway.laneState(chainId)) as unknown as Result;
  return state.toObject();
}

describe("Gateway lanes (message paths to other chains)", () => {
  describe("addLane", () => {
    it("reverts with InvalidLane for chain ID 0, the local chain, or a remote gateway address whose low 64 bits are zero", async () => {
      const { gateway, target } = await load(deployGateway);
      const untagged = "0xffffffffffffffffffffffff0000000000000000";
      for (const [chainId, remote] of [
        [0n, OTHER_GATEWAY],
        [target.chainId, OTHER_GATEWAY],
        [57n, ZeroAddress],
        [57n, ethers.getAddress(untagged)],
      ] as const) {
        await expect(gateway.addLane(chainId, remote, LIMITS))
          .to.be.revertedWithCustomError(gateway, "InvalidLane")
          .withArgs(chainId, remote);
      }
    });

    it("reverts when there is a lane to the chain already [MSG-9]", async () => {
      const { gateway } = await load(deployGateway);
      for (const remote of [REMOTE_GATEWAY, OTHER_GATEWAY]) {
        await expect(gateway.addLane(REMOTE_CHAIN, remote, LIMITS))
          .to.be.revertedWithCustomError(gateway, "LaneExists")
          .withArgs(REMOTE_CHAIN);
      }
      expect((await gateway.laneState(REMOTE_CHAIN)).remoteGateway).to.equal(REMOTE_GATEWAY);
    });

    it("reverts with TooManyLanes beyond 64 lanes, all of which pauseAll can pause in one transaction", async () => {
      const { gateway } = await load(deployGateway);
      for (let index = 1n; index < 64n; index++) await gateway.addLane(1_000n + index, OTHER_GATEWAY, LIMITS);
      await expect(gateway.addLane(2_000n, OTHER_GATEWAY, LIMITS))
        .to.be.revertedWithCustomError(gateway, "TooManyLanes")
        .withArgs(64);
      await gateway.pauseAll({ gasLimit: TX_GAS });
      for (const chainId of await gateway.laneChainIds()) {
        expect((await gateway.laneState(chainId)).paused).to.equal(true);
      }
    });

    it("creates a lane with the given limits and the protocol's initial hash chain values", async () => {
      const { gateway, target } = await load(deployGateway);
      const chainId = (1n << 64n) - 1n;
      await expect(gateway.addLane(chainId, OTHER_GATEWAY, LIMITS))
        .to.emit(gateway, "LaneAdded")
        .withArgs(chainId, OTHER_GATEWAY)
        .and.to.emit(gateway, "LimitsSet")
        .withArgs(chainId, LIMITS.headerInterval, LIMITS.maxGas, LIMITS.maxBytes);
      expect(await gateway.laneChainIds()).to.deep.equal([REMOTE_CHAIN, chainId]);
      const here = { sourceChainId: target.chainId, sourceGateway: target.gateway };
      const out = { ...here, targetChainId: chainId, targetGateway: OTHER_GATEWAY };
      const into = {
        sourceChainId: chainId,
        sourceGateway: OTHER_GATEWAY,
        targetChainId: target.chainId,
        targetGateway: target.gateway,
      };
      expect(await fieldsOf(gateway, chainId)).to.deep.equal({
        remoteGateway: OTHER_GATEWAY,
        outSeq: 0n,
        outAcc: messageSeed(out),
        ackSeq: 0n,
        ackAcc: resultSeed(out),
        inSeq: 0n,
        resAcc: resultSeed(into),
        headerInterval: BigInt(LIMITS.headerInterval),
        maxGas: BigInt(LIMITS.maxGas),
        maxBytes: BigInt(LIMITS.maxBytes),
        paused: false,
        minGas: 0n,
      });
    });

    it("leaves a lane's state unchanged when another lane is used or paused", async () => {
      const { gateway, target } = await load(deployGateway);
      await gateway.addLane(57n, OTHER_GATEWAY, LIMITS);
      const before = await gateway.laneState(57n);
      await gateway.sendMessage(onRemote(OTHER_GATEWAY), "0x", []);
      await gateway.pauseLane(REMOTE_CHAIN);
      expect(await gateway.laneState(57n)).to.deep.equal(before);
      expect(await gateway.statusOf(sendIdOf(target, 1n))).to.equal(1n);
    });
  });

  describe("laneState", () => {
    it("reverts when there is no lane", async () => {
      const { gateway } = await load(deployGateway);
      await expect(gateway.laneState(57n)).to.be.revertedWithCustomError(gateway, "UnknownLane").withArgs(57n);
    });

    it("matches the values that protocol/crosschain/laneStorage.ts decodes from raw storage slots", async () => {
      const { gateway, remote, wallets, target, recipient } = await load(deployGatewayWithReceiver);
      for (let count = 0; count < 5; count++) await gateway.sendMessage(onRemote(recipient), "0x", []);
      remote.deliverBatch(3n, 0b1n);
      for (const payload of ["0x", PAYLOAD.revert, "0x"]) remote.send({ recipient, payload });
      await gateway.deliver(encodeDelivery(remote.delivery(wallets, { to: 2n, resultsFrom: 0 })));
      const read = async (slot: string): Promise<bigint> =>
        BigInt(await ethers.provider.getStorage(target.gateway, slot));
      const values = await Promise.all(laneSlots(REMOTE_CHAIN).map(read));
      const state = await gateway.laneState(REMOTE_CHAIN);
      expect(readLaneState(values)).to.deep.equal({
        toSeq: state.outSeq,
        acc: state.outAcc,
        ackSeq: state.inSeq,
        resAcc: state.resAcc,
        headerInterval: state.headerInterval,
        epoch: 1n,
        remoteTag: gatewayTag(state.remoteGateway),
      });
      expect(laneSlots(REMOTE_CHAIN)).to.include(QUORUM_SLOT);
      const epoch = readEpoch(await read(epochSlot(1n)));
      expect(epoch.validUntil).to.equal(await gateway.epochValidUntil(1n));
      const code = concat(["0x00", ...wallets.map((wallet) => wallet.address)]);
      expect(await ethers.provider.getCode(epoch.set)).to.equal(code);
    });
  });

  describe("setLimits", () => {
    it("reverts when there is no lane", async () => {
      const { gateway } = await load(deployGateway);
      await expect(gateway.setLimits(57n, LIMITS)).to.be.revertedWithCustomError(gateway, "UnknownLane").withArgs(57n);
    });

    it("reverts when the header interval is zero", async () => {
      const { gateway } = await load(deployGateway);
      await expect(gateway.setLimits(REMOTE_CHAIN, { ...LIMITS, headerInterval: 0 })).to.be.revertedWithCustomError(
        gateway,
        "ZeroHeaderInterval",
      );
    });

    it("reverts with GasBelowDefault if the max gas is below the default message gas limit of 200,000", async () => {
      const { gateway } = await load(deployGateway);
      await expect(gateway.setLimits(REMOTE_CHAIN, { ...LIMITS, maxGas: 199_999 }))
        .to.be.revertedWithCustomError(gateway, "GasBelowDefault")
        .withArgs(199_999, 200_000);
    });

    it("reverts with LimitsUndeliverable if a message of the max gas and size would not fit in one transaction", async () => {
      const { gateway } = await load(deployGateway);
      // Both fill a transaction exactly, beside 2,048 leaves, 4,096 bytes and 2,500,000 gas for the rest of a delivery.
      const maxBytes = TX_BYTES - 2_048n * 32n - 4_096n - 58n;
      const maxGas = ((TX_GAS - 2_500_000n - 64n * maxBytes) * 63n + 63n) / 64n;
      await gateway.setLimits(REMOTE_CHAIN, { ...LIMITS, maxGas, maxBytes });
      for (const [limits, gas, bytes] of [
        [{ maxGas: maxGas + 1n, maxBytes }, TX_GAS + 1n, TX_BYTES],
        [{ maxGas: maxGas - 63n, maxBytes: maxBytes + 1n }, TX_GAS, TX_BYTES + 1n],
        [{ maxGas: 2 ** 32 - 1, maxBytes: 2 ** 24 - 1 }, anyUint, anyUint],
      ] as const) {
        await expect(gateway.setLimits(REMOTE_CHAIN, { ...LIMITS, ...limits }))
          .to.be.revertedWithCustomError(gateway, "LimitsUndeliverable")
          .withArgs(gas, TX_GAS, bytes, TX_BYTES);
      }
    });

    it("changes only the header interval, the max gas and the max payload size", async () => {
      const { gateway } = await load(deployGateway);
      const before = await fieldsOf(gateway, REMOTE_CHAIN);
      await expect(gateway.setLimits(REMOTE_CHAIN, { headerInterval: 65_535, maxGas: 200_000, maxBytes: 0 }))
        .to.emit(gateway, "LimitsSet")
        .withArgs(REMOTE_CHAIN, 65_535, 200_000, 0);
      expect(await fieldsOf(gateway, REMOTE_CHAIN)).to.deep.equal({
        ...before,
        headerInterval: 65_535n,
        maxGas: 200_000n,
        maxBytes: 0n,
      });
      await gateway.sendMessage(onRemote(OTHER_GATEWAY), "0x", []);
    });
  });

  describe("pause", () => {
    it("reverts when there is no lane", async () => {
      const { gateway } = await load(deployGateway);
      for (const call of [() => gateway.pauseLane(57n), () => gateway.unpauseLane(57n)]) {
        await expect(call()).to.be.revertedWithCustomError(gateway, "UnknownLane").withArgs(57n);
      }
    });

    it("stops sending, delivering and retrying, until the lane is resumed [MSG-8]", async () => {
      const { gateway, remote, wallets, recipient, receiver } = await load(deployGatewayWithReceiver);
      remote.send({ recipient, payload: PAYLOAD.revert });
      remote.send({ recipient });
      await gateway.deliver(encodeDelivery(remote.delivery(wallets, { to: 1n })));
      await receiver.setHealed(true);
      const actions = [
        (): Promise<unknown> => gateway.sendMessage(onRemote(recipient), "0x", []),
        (): Promise<unknown> => gateway.deliver(encodeDelivery(remote.delivery(wallets, { from: 2n }))),
        (): Promise<unknown> => gateway.retry(REMOTE_CHAIN, encodeMessage(remote.messages[0]!)),
      ];
      await expect(gateway.pauseLane(REMOTE_CHAIN)).to.emit(gateway, "LanePauseSet").withArgs(REMOTE_CHAIN, true);
      expect((await gateway.laneState(REMOTE_CHAIN)).paused).to.equal(true);
      for (const action of actions) {
        await expect(action()).to.be.revertedWithCustomError(gateway, "LanePaused").withArgs(REMOTE_CHAIN);
      }
      await expect(gateway.unpauseLane(REMOTE_CHAIN)).to.emit(gateway, "LanePauseSet").withArgs(REMOTE_CHAIN, false);
      for (const action of actions) await action();
    });

    it("blocks acknowledgments while the lane is paused, and accepts them after it is unpaused", async () => {
      const { gateway, remote, wallets, recipient } = await load(deployGatewayWithReceiver);
      await gateway.sendMessage(onRemote(recipient), "0x", []);
      remote.deliverBatch(1n);
      const packed = encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 }));
      await gateway.pauseLane(REMOTE_CHAIN);
      await expect(gateway.deliver(packed)).to.be.revertedWithCustomError(gateway, "LanePaused").withArgs(REMOTE_CHAIN);
      await gateway.unpauseLane(REMOTE_CHAIN);
      await gateway.deliver(packed);
    });

    it("pauses only the given lane with pauseLane, and every lane with pauseAll", async () => {
      const { gateway, recipient } = await load(deployGatewayWithReceiver);
      await gateway.addLane(57n, OTHER_GATEWAY, LIMITS);
      await gateway.pauseLane(57n);
      await gateway.sendMessage(onRemote(recipient), "0x", []);
      await expect(gateway.pauseAll())
        .to.emit(gateway, "LanePauseSet")
        .withArgs(REMOTE_CHAIN, true)
        .and.to.emit(gateway, "LanePauseSet")
        .withArgs(57n, true);
      await expect(gateway.sendMessage(onRemote(recipient), "0x", [])).to.be.revertedWithCustomError(
        gateway,
        "LanePaused",
      );
    });

    it("allows a signer set rotation while all lanes are paused [MSG-8]", async () => {
      const { gateway, wallets, target } = await load(deployGateway);
      await gateway.pauseAll();
      await time.increase(3_600);
      const block = (await ethers.provider.getBlock("latest"))!;
      const rotation = {
        epoch: 2n,
        validUntil: BigInt(block.timestamp) + DAY,
        signers: signerWallets(4, "next").map((wallet) => wallet.address),
      };
      const { signers, signatures } = signRotation(wallets, rotation, target);
      await gateway.rotate(rotation, signers, signatures);
      expect(await gateway.currentEpoch()).to.equal(2n);
    });
  });

  describe("access control", () => {
    it("reverts every restricted function for an unauthorized account", async () => {
      const { gateway, wallets } = await load(deployGateway);
      const [, stranger] = await ethers.getSigners();
      const as = gateway.connect(stranger!);
      const block = (await ethers.provider.getBlock("latest"))!;
      const signers = wallets.map((wallet) => wallet.address);
      const rotation = { epoch: 2n, validUntil: BigInt(block.timestamp) + DAY, signers };
      const calls: Readonly<Record<string, () => Promise<unknown>>> = {
        addLane: () => as.addLane(57n, OTHER_GATEWAY, LIMITS),
        setLimits: () => as.setLimits(REMOTE_CHAIN, LIMITS),
        setMinGas: () => as.setMinGas(REMOTE_CHAIN, 1n),
        setFees: () => as.setFees(REMOTE_CHAIN, { base: 1n, perGas: 1n, perByte: 1n }),
        pauseLane: () => as.pauseLane(REMOTE_CHAIN),
        pauseAll: () => as.pauseAll(),
        unpauseLane: () => as.unpauseLane(REMOTE_CHAIN),
        setRegistry: () => as.setRegistry(stranger!),
        restoreEpoch: () => as.restoreEpoch(rotation),
        raiseFloor: () => as.raiseFloor(1n),
        setAuthority: () => as.setAuthority(stranger!.address),
      };
      for (const [name, call] of Object.entries(calls)) {
        await expect(call(), name)
          .to.be.revertedWithCustomError(gateway, "AccessManagedUnauthorized")
          .withArgs(stranger!.address);
      }
      await expect(as.setEpoch(rotation)).to.be.revertedWithCustomError(gateway, "WrongCaller");
      const open = ["sendMessage", "deliver", "rotate", "retry", "topUp", "withdraw"];
      const writing: string[] = [];
      gateway.interface.forEachFunction((fragment) => {
        if (!["view", "pure"].includes(fragment.stateMutability)) writing.push(fragment.name);
      });
      expect(writing.sort()).to.deep.equal([...open, "setEpoch", ...Object.keys(calls)].sort());
    });

    it("lets a role that is granted pauseLane call it, but not unpauseLane", async () => {
      const { gateway, manager, target } = await load(deployGateway);
      const [, guardian] = await ethers.getSigners();
      const selector = gateway.interface.getFunction("pauseLane").selector;
      await manager.setTargetFunctionRole(target.gateway, [selector], 7n);
      await manager.grantRole(7n, guardian!.address, 0);
      await gateway.connect(guardian!).pauseLane(REMOTE_CHAIN);
      await expect(gateway.connect(guardian!).unpauseLane(REMOTE_CHAIN))
        .to.be.revertedWithCustomError(gateway, "AccessManagedUnauthorized")
        .withArgs(guardian!.address);
    });
  });
});
