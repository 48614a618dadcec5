import { expect } from "chai";
import { Signature, ZeroAddress, concat, dataLength, dataSlice, toBeHex, type Wallet } from "ethers";
import { ethers } from "hardhat";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { headerDigest, rotationDigest, type Rotation } from "../../../protocol/crosschain/header";
import { QUORUM_SLOT } from "../../../protocol/crosschain/laneStorage";
import { quorumOf } from "../../../protocol/crosschain/quorum";
import type { Gateway } from "../../../typechain-types";
import {
  DAY,
  MIN_SIGNERS,
  OVERLAP,
  REMOTE_CHAIN,
  ROTATION_DELAY,
  deploy,
  deployGateway,
  deployGatewayWithReceiver,
  load,
  signBits,
  signRotation,
  signerWallets,
  type GatewayFixture,
} from "../../support/contracts/crosschain";
import { createOtherChain } from "../../support/contracts/otherChain";

/** Bytes of a packed delivery before its signatures. */
const DELIVERY_HEAD_BYTES = 163;
const WEEK = 7n * DAY;
/** `data`, padded with zero bytes up to `length`. */
const zeroPadBytes = (data: string, length: number): string =>
  concat([data, `0x${"00".repeat(length - dataLength(data))}`]);
const lowest = (count: number): bigint => (1n << BigInt(count)) - 1n;
const addresses = (wallets: readonly Wallet[]): string[] => wallets.map((wallet) => wallet.address);

async function nextRotation(
  epoch: bigint,
  wallets: readonly Wallet[],
  change: Partial<Rotation> = {},
): Promise<Rotation & { signers: string[] }> {
  const validUntil = BigInt(await time.latest()) + 6n * DAY;
  return { epoch, validUntil, ...change, signers: [...(change.signers ?? addresses(wallets))] };
}

/** A message that a quorum of four can deliver, after the rotation delay has passed. */
async function ready(): Promise<GatewayFixture> {
  const fixture = await load(deployGatewayWithReceiver);
  fixture.remote.send({ recipient: fixture.recipient });
  await time.increase(ROTATION_DELAY);
  return fixture;
}

/** A gateway with epoch 1 from its registry, which is the first account. */
async function atHome(): Promise<Gateway> {
  const [owner] = await ethers.getSigners();
  const manager = await ethers.deployContract("AccessManager", [owner]);
  const none = { epoch: 0n, validUntil: 0n, signers: [] };
  const gateway = await deploy<Gateway>("Gateway", [manager, 4, 3600, 600, none]);
  await gateway.setRegistry(owner!);
  await gateway.setEpoch(await nextRotation(1n, signerWallets(4)));
  return gateway;
}

/** A set of `retained` keys of epoch 1 and `added` others. */
function mixed(retained: number, added: number): Wallet[] {
  const wallets = [...signerWallets(retained), ...signerWallets(added, "added")];
  return wallets.sort((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1));
}

/** Rotates to a new set, derived from the epoch. */
async function rotateTo(
  { gateway, target }: GatewayFixture,
  epoch: bigint,
  from: readonly Wallet[],
): Promise<{ wallets: Wallet[]; at: bigint }> {
  const wallets = signerWallets(5, `epoch ${epoch}`);
  const rotation = await nextRotation(epoch, wallets);
  const { signers, signatures } = signRotation(from, rotation, target);
  await gateway.rotate(rotation, signers, signatures);
  return { wallets, at: BigInt(await time.latest()) };
}

async function genesisWith(
  change: Partial<Rotation> & { minSigners?: number; delay?: bigint; overlap?: bigint },
): Promise<Gateway> {
  const { minSigners = MIN_SIGNERS, delay = ROTATION_DELAY, overlap = OVERLAP, ...rotation } = change;
  const [owner] = await ethers.getSigners();
  const genesis = await nextRotation(1n, signerWallets(4), rotation);
  return deploy<Gateway>("Gateway", [owner!.address, minSigners, delay, overlap, genesis]);
}

describe("Gateway: validator quorum and signer sets", () => {
  describe("signature verification", () => {
    for (let n = 4; n <= 21; n++) {
      it(`requires signatures from exactly two thirds of ${n} signers, rounded up, and reverts for any other count [MSG-6]`, async () => {
        const { gateway, remote, wallets, target } = await deployGateway(n);
        remote.send({ recipient: "0x1111111111111111111111111111111111111111" });
        const needed = Array.from({ length: n + 1 }, (_, k) => k).find((k) => 3 * k >= 2 * n)!;
        expect(quorumOf(n)).to.equal(needed);
        const base = remote.delivery(wallets);
        const digest = headerDigest(base.header, target);
        for (let k = 0; k <= n; k++) {
          if (k === needed) continue;
          const proof = signBits(wallets, lowest(k), digest);
          // As many signatures as needed: only the number of bits is wrong.
          const signatures = zeroPadBytes(proof.signatures, Math.max(k, needed) * 64);
          await expect(gateway.deliver.staticCall(encodeDelivery({ ...base, signers: proof.signers, signatures })))
            .to.be.revertedWithCustomError(gateway, "WrongSignatureCount")
            .withArgs(Math.min(k, needed + 1), needed);
        }
        const highest = lowest(needed) << BigInt(n - needed);
        await gateway.deliver.staticCall(encodeDelivery({ ...base, ...signBits(wallets, highest, digest) }));
        const odd = (lowest(needed - 1) << BigInt(n - needed + 1)) | 1n;
        await gateway.deliver(encodeDelivery({ ...base, ...signBits(wallets, odd, digest) }));
        expect((await gateway.laneState(REMOTE_CHAIN)).inSeq).to.equal(1n);
      });
    }

    it("reverts with SignerBitOutOfRange if the signer bitmap has a bit beyond the size of the signer set", async () => {
      const { gateway, remote, wallets, target } = await load(ready);
      const base = remote.delivery(wallets);
      const digest = headerDigest(base.header, target);
      for (const bit of [4n, 20n, 23n]) {
        const signers = 0b11n | (1n << bit);
        const { signatures } = signBits(wallets, 0b111n, digest);
        await expect(gateway.deliver(encodeDelivery({ ...base, signers, signatures })))
          .to.be.revertedWithCustomError(gateway, "SignerBitOutOfRange")
          .withArgs(signers, 4);
      }
    });

    it("reverts if signatures are missing, truncated or followed by extra bytes", async () => {
      const { gateway, remote, wallets, target } = await load(ready);
      const base = remote.delivery(wallets);
      const all = signBits(wallets, 0b1111n, headerDigest(base.header, target)).signatures;
      const rest = dataLength(encodeDelivery({ ...base, signatures: "0x" })) - DELIVERY_HEAD_BYTES;
      for (const length of [0, 64, 128]) {
        await expect(gateway.deliver(encodeDelivery({ ...base, signatures: dataSlice(all, 0, length) })))
          .to.be.revertedWithCustomError(gateway, "SignaturesLength")
          .withArgs(length + rest, 192);
      }
      // Several bytes: what follows could equal a single one by chance.
      await expect(
        gateway.deliver(encodeDelivery({ ...base, signatures: dataSlice(all, 0, 184) })),
      ).to.be.revertedWithCustomError(gateway, "InvalidSignature");
      for (const length of [193, 256]) {
        await expect(
          gateway.deliver(encodeDelivery({ ...base, signatures: dataSlice(all, 0, length) })),
        ).to.be.revertedWithCustomError(gateway, "DeliveryMalformed");
      }
    });

    it("reverts with InvalidSignature if a signature is not from the signer that the bitmap specifies", async () => {
      const { gateway, remote, wallets, target } = await load(ready);
      const base = remote.delivery(wallets);
      const { signatures } = signBits(wallets, 0b0111n, headerDigest(base.header, target));
      await expect(gateway.deliver(encodeDelivery({ ...base, signers: 0b1101n, signatures })))
        .to.be.revertedWithCustomError(gateway, "InvalidSignature")
        .withArgs(2, wallets[1]!.address, wallets[2]!.address);
    });
  });

  describe("constructor", () => {
    it("reverts with MinSignersTooFew if the minimum signer count is zero", async () => {
      const { gateway } = await load(deployGateway);
      await expect(genesisWith({ minSigners: 0 }))
        .to.be.revertedWithCustomError(gateway, "MinSignersTooFew")
        .withArgs(0, 1);
    });

    it("reverts with OverlapTooLong if a replaced signer set would stay valid for longer than the delay between rotations [MSG-7]", async () => {
      const { gateway } = await load(deployGateway);
      await expect(genesisWith({ delay: 10n, overlap: 11n }))
        .to.be.revertedWithCustomError(gateway, "OverlapTooLong")
        .withArgs(11n, 10n);
      const equal = await genesisWith({ delay: 10n, overlap: 10n });
      expect([await equal.ROTATION_DELAY(), await equal.OVERLAP()]).to.deep.equal([10n, 10n]);
    });

    it("allows a minimum of one signer on local chains, and reverts with MinSignersTooFew below four on other chains", async () => {
      const local = await genesisWith({ minSigners: 1, signers: addresses(signerWallets(1)) });
      expect(await local.MIN_SIGNERS()).to.equal(1n);
      const provider = await createOtherChain(97);
      const owner = await provider.getSigner();
      const genesis = await nextRotation(1n, signerWallets(4), {
        validUntil: BigInt((await provider.getBlock("latest"))!.timestamp) + DAY,
      });
      const factory = await ethers.getContractFactory("Gateway", owner);
      const parameters = (min: number): [string, number, bigint, bigint, typeof genesis] => [
        owner.address,
        min,
        ROTATION_DELAY,
        OVERLAP,
        genesis,
      ];
      for (const min of [0, 1, 3]) {
        const { data } = await factory.getDeployTransaction(...parameters(min));
        await expect(provider.call({ from: owner.address, data }))
          .to.be.revertedWithCustomError(local, "MinSignersTooFew")
          .withArgs(min, 4);
      }
      const { data } = await factory.getDeployTransaction(...parameters(4));
      expect(await provider.call({ from: owner.address, data })).to.have.length.greaterThan(2);
      const away = await createOtherChain(31_338);
      await away.call(await factory.getDeployTransaction(...parameters(1)));
    });

    it("starts without a signer set if the genesis epoch is 0, so that a rotation reverts with EpochNotAccepted", async () => {
      const gateway = await genesisWith({ epoch: 0n });
      expect(await gateway.currentEpoch()).to.equal(0n);
      expect(await gateway.signersOf(0n)).to.deep.equal([]);
      const rotation = await nextRotation(1n, signerWallets(4));
      await time.increase(ROTATION_DELAY);
      await expect(gateway.rotate(rotation, 0n, "0x")).to.be.revertedWithCustomError(gateway, "EpochNotAccepted");
    });

    it("installs the genesis signer set as epoch 1", async () => {
      const { gateway, wallets } = await load(deployGateway);
      expect(await gateway.currentEpoch()).to.equal(1n);
      expect(await gateway.signersOf(1n)).to.deep.equal(addresses(wallets));
      expect(await gateway.signersOf(2n)).to.deep.equal([]);
      expect(await gateway.epochValidUntil(2n)).to.equal(0n);
      expect(await gateway.MIN_SIGNERS()).to.equal(4n);
    });
  });

  describe("validation of a new signer set", () => {
    it("reverts with SetSizeOutOfRange for fewer than 4 or more than 21 signers", async () => {
      const { gateway } = await load(deployGateway);
      for (const size of [0, 3, 22]) {
        await expect(genesisWith({ signers: addresses(signerWallets(size)) }))
          .to.be.revertedWithCustomError(gateway, "SetSizeOutOfRange")
          .withArgs(size, 4, 21);
      }
    });

    it("reverts with SignersNotAscending if the signers are unsorted or contain a duplicate", async () => {
      const { gateway } = await load(deployGateway);
      const [a, b, c, d] = addresses(signerWallets(4)) as [string, string, string, string];
      const unordered: readonly [string[], number][] = [
        [[b, a, c, d], 1],
        [[a, b, d, c], 3],
        [[a, b, b, c], 2],
        [[a, a, b, c], 1],
      ];
      for (const [signers, index] of unordered) {
        await expect(genesisWith({ signers }))
          .to.be.revertedWithCustomError(gateway, "SignersNotAscending")
          .withArgs(index, signers[index]);
      }
    });

    it("reverts with SignersNotAscending if a signer is the zero address", async () => {
      const { gateway } = await load(deployGateway);
      const rest = addresses(signerWallets(3));
      await expect(genesisWith({ signers: [ZeroAddress, ...rest] }))
        .to.be.revertedWithCustomError(gateway, "SignersNotAscending")
        .withArgs(0, ZeroAddress);
      await expect(genesisWith({ signers: [...rest, ZeroAddress] }))
        .to.be.revertedWithCustomError(gateway, "SignersNotAscending")
        .withArgs(3, ZeroAddress);
      await genesisWith({ signers: [toBeHex(1, 20), ...rest] });
    });

    it("stores sets of 4 to 21 signers in their given order", async () => {
      for (let size = 4; size <= 21; size++) {
        const signers = addresses(signerWallets(size, "order"));
        expect(await (await genesisWith({ signers })).signersOf(1n)).to.deep.equal(signers);
      }
    });
  });

  describe("rotate, which installs a new signer set that the current one has signed", () => {
    it("accepts two rotations in immediate succession, so that submitting an older one first cannot delay the newest [MSG-7]", async () => {
      const { gateway, wallets, target } = await load(deployGateway);
      for (const epoch of [2n, 3n]) {
        const rotation = await nextRotation(epoch, wallets);
        const { signers, signatures } = signRotation(wallets, rotation, target);
        await gateway.rotate(rotation, signers, signatures);
        expect(await gateway.currentEpoch()).to.equal(epoch);
      }
    });

    it("reverts with RotationTooEarly once a burst of rotations has used up 7 days' allowance of one rotation per delay period", async () => {
      const { wallets } = await load(deployGateway);
      const delay = 2n * DAY;
      const gateway = await genesisWith({ signers: addresses(wallets), delay });
      const target = { chainId: 31_337n, gateway: await gateway.getAddress() };
      const rotate = async (epoch: bigint): Promise<unknown> => {
        const rotation = await nextRotation(epoch, wallets);
        const { signers, signatures } = signRotation(wallets, rotation, target);
        return gateway.rotate(rotation, signers, signatures);
      };
      const start = BigInt(await time.latest()) + 10n;
      await time.setNextBlockTimestamp(start);
      for (const epoch of [2n, 3n, 4n, 5n]) await rotate(epoch);
      const opensAt = start - WEEK + 4n * delay;
      await time.setNextBlockTimestamp(opensAt - 1n);
      await expect(rotate(6n))
        .to.be.revertedWithCustomError(gateway, "RotationTooEarly")
        .withArgs(opensAt - 1n, opensAt);
      await time.setNextBlockTimestamp(opensAt);
      await rotate(6n);
      expect(await gateway.currentEpoch()).to.equal(6n);
    });

    it("reverts with EpochNotAccepted if the current signer set has expired", async () => {
      const fixture = await load(ready);
      const { gateway, wallets, target } = fixture;
      const validUntil = await gateway.epochValidUntil(1n);
      const rotation = await nextRotation(2n, wallets, { validUntil: validUntil + DAY });
      const { signers, signatures } = signRotation(wallets, rotation, target);
      await time.setNextBlockTimestamp(validUntil + 1n);
      await expect(gateway.rotate(rotation, signers, signatures))
        .to.be.revertedWithCustomError(gateway, "EpochNotAccepted")
        .withArgs(1n, validUntil, validUntil + 1n);
    });

    it("reverts unless exactly a quorum of the current signer set signed", async () => {
      const { gateway, wallets, target } = await load(ready);
      const rotation = await nextRotation(2n, signerWallets(5, "next"));
      const digest = rotationDigest(rotation, target);
      const { signers, signatures } = signBits(wallets, 0b11n, digest);
      await expect(gateway.rotate(rotation, signers, signatures))
        .to.be.revertedWithCustomError(gateway, "SignaturesLength")
        .withArgs(128, 192);
      await expect(gateway.rotate(rotation, signers, zeroPadBytes(signatures, 192)))
        .to.be.revertedWithCustomError(gateway, "WrongSignatureCount")
        .withArgs(2, 3);
      const { signatures: all } = signBits(wallets, 0b1111n, digest);
      await expect(gateway.rotate(rotation, 0b1111n, all))
        .to.be.revertedWithCustomError(gateway, "WrongSignatureCount")
        .withArgs(4, 3);
      for (const surplus of [all, concat([dataSlice(all, 0, 192), toBeHex(0, 1)])]) {
        await expect(gateway.rotate(rotation, 0b111n, surplus))
          .to.be.revertedWithCustomError(gateway, "SignaturesLength")
          .withArgs(dataLength(surplus), 192);
      }
      await expect(gateway.rotate(rotation, 1n << 200n, dataSlice(all, 0, 192)))
        .to.be.revertedWithCustomError(gateway, "SignerBitOutOfRange")
        .withArgs(1n << 200n, 4);
    });

    it("reverts if the rotation is signed by the new or the previous signer set instead of the current one", async () => {
      const fixture = await load(ready);
      const { gateway, wallets, target } = fixture;
      const next = signerWallets(4, "epoch 2");
      let rotation = await nextRotation(2n, next);
      let proof = signRotation(next, rotation, target);
      await expect(gateway.rotate(rotation, proof.signers, proof.signatures)).to.be.revertedWithCustomError(
        gateway,
        "InvalidSignature",
      );
      const { wallets: current } = await rotateTo(fixture, 2n, wallets);
      await time.increase(ROTATION_DELAY);
      rotation = await nextRotation(3n, wallets);
      proof = signRotation(wallets, rotation, target);
      await expect(gateway.rotate(rotation, proof.signers, proof.signatures))
        .to.be.revertedWithCustomError(gateway, "SignaturesLength")
        .withArgs(3 * 64, quorumOf(current.length) * 64);
    });

    it("reverts with InvalidSignature if the epoch, expiry or signer list was changed after signing", async () => {
      const { gateway, wallets, target } = await load(ready);
      const rotation = await nextRotation(2n, signerWallets(5, "next"));
      const { signers, signatures } = signRotation(wallets, rotation, target);
      for (const forged of [
        { ...rotation, epoch: 3n },
        { ...rotation, validUntil: rotation.validUntil - 1n },
        { ...rotation, signers: rotation.signers.slice(1) },
        { ...rotation, signers: addresses(signerWallets(5, "thief")) },
      ]) {
        await expect(gateway.rotate(forged, signers, signatures)).to.be.revertedWithCustomError(
          gateway,
          "InvalidSignature",
        );
      }
    });

    it("reverts when the epoch is not above the current one", async () => {
      const { gateway, wallets, target } = await load(ready);
      for (const epoch of [0n, 1n]) {
        const rotation = await nextRotation(epoch, signerWallets(5, "next"));
        const { signers, signatures } = signRotation(wallets, rotation, target);
        await expect(gateway.rotate(rotation, signers, signatures))
          .to.be.revertedWithCustomError(gateway, "EpochNotNewer")
          .withArgs(epoch, 1n);
      }
    });

    it("reverts with EpochTooFar if the epoch is more than 2^32 above the current one, so that epoch numbers cannot run out", async () => {
      const { gateway, wallets, target } = await load(deployGateway);
      const farthest = 1n + (1n << 32n);
      await time.increase(ROTATION_DELAY);
      const far = await nextRotation(farthest + 1n, wallets);
      const rejected = signRotation(wallets, far, target);
      await expect(gateway.rotate(far, rejected.signers, rejected.signatures))
        .to.be.revertedWithCustomError(gateway, "EpochTooFar")
        .withArgs(farthest + 1n, farthest);
      const last = await nextRotation(farthest, wallets);
      const { signers, signatures } = signRotation(wallets, last, target);
      await gateway.rotate(last, signers, signatures);
      expect(await gateway.currentEpoch()).to.equal(farthest);
    });

    it("reverts with ValidityOutOfRange if the new set's expiry is not in the future or is more than 7 days away", async () => {
      const { gateway, wallets, target } = await load(ready);
      const now = BigInt(await time.latest()) + 100n;
      for (const validUntil of [0n, now, now + WEEK + 1n, (1n << 64n) - 1n]) {
        const rotation = await nextRotation(2n, signerWallets(5, "next"), { validUntil });
        const { signers, signatures } = signRotation(wallets, rotation, target);
        await time.setNextBlockTimestamp(now);
        await expect(gateway.rotate.staticCall(rotation, signers, signatures, { blockTag: "pending" }))
          .to.be.revertedWithCustomError(gateway, "ValidityOutOfRange")
          .withArgs(validUntil, now + WEEK);
      }
      for (const validUntil of [now + 1n, now + WEEK]) {
        const rotation = await nextRotation(2n, signerWallets(5, "next"), { validUntil });
        const { signers, signatures } = signRotation(wallets, rotation, target);
        await time.setNextBlockTimestamp(now);
        await gateway.rotate.staticCall(rotation, signers, signatures, { blockTag: "pending" });
      }
    });

    it("reverts with SetSizeOutOfRange if the new signer set is too small", async () => {
      const { gateway, wallets, target } = await load(ready);
      const rotation = await nextRotation(2n, signerWallets(3, "next"));
      const { signers, signatures } = signRotation(wallets, rotation, target);
      await expect(gateway.rotate(rotation, signers, signatures))
        .to.be.revertedWithCustomError(gateway, "SetSizeOutOfRange")
        .withArgs(3, 4, 21);
    });

    it("lets anyone install a new signer set with a quorum's signatures, even while the lanes are paused", async () => {
      const { gateway, wallets, target } = await load(ready);
      const [, stranger] = await ethers.getSigners();
      await gateway.pauseAll();
      const next = signerWallets(7, "next");
      const rotation = await nextRotation(5n, next);
      expect(await gateway.rotationDigest(rotation)).to.equal(rotationDigest(rotation, target));
      const { signers, signatures } = signRotation(wallets, rotation, target);
      await expect(gateway.connect(stranger!).rotate(rotation, signers, signatures))
        .to.emit(gateway, "EpochRotated")
        .withArgs(5n, rotation.validUntil, rotation.signers);
      expect(await gateway.currentEpoch()).to.equal(5n);
      expect(await gateway.signersOf(5n)).to.deep.equal(addresses(next));
      expect(await gateway.epochValidUntil(5n)).to.equal(rotation.validUntil);
    });

    it("accepts the replaced signer set until the last second of its grace period (the overlap), and not afterward", async () => {
      const fixture = await load(ready);
      const { gateway, wallets, remote } = fixture;
      const { at } = await rotateTo(fixture, 2n, wallets);
      expect(await gateway.epochValidUntil(1n)).to.equal(at + OVERLAP);
      const delivery = remote.delivery(wallets);
      await time.setNextBlockTimestamp(at + OVERLAP);
      await gateway.deliver.staticCall(encodeDelivery(delivery), { blockTag: "pending" });
      await time.setNextBlockTimestamp(at + OVERLAP + 1n);
      await expect(gateway.deliver(encodeDelivery(delivery)))
        .to.be.revertedWithCustomError(gateway, "EpochNotAccepted")
        .withArgs(1n, at + OVERLAP, at + OVERLAP + 1n);
    });

    it("does not extend the previous signer set's validity beyond its original expiry", async () => {
      const fixture = await load(ready);
      const { gateway, wallets } = fixture;
      const validUntil = await gateway.epochValidUntil(1n);
      await time.increaseTo(validUntil - 10n);
      await rotateTo(fixture, 2n, wallets);
      expect(await gateway.epochValidUntil(1n)).to.equal(validUntil);
    });

    it("accepts deliveries from the new signer set immediately, and only under its own epoch number", async () => {
      const fixture = await load(ready);
      const { gateway, wallets, remote } = fixture;
      const { wallets: next } = await rotateTo(fixture, 2n, wallets);
      await expect(gateway.deliver(encodeDelivery(remote.delivery(next)))).to.be.revertedWithCustomError(
        gateway,
        "InvalidSignature",
      );
      remote.epoch = 2n;
      await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets))))
        .to.be.revertedWithCustomError(gateway, "SignaturesLength")
        .withArgs(3 * 64 + 61, 4 * 64);
      await gateway.deliver(encodeDelivery(remote.delivery(next)));
    });

    it("accepts a signer set until the second of its expiry, and then reverts with EpochNotAccepted", async () => {
      const { gateway, wallets, remote } = await load(ready);
      const validUntil = await gateway.epochValidUntil(1n);
      const delivery = remote.delivery(wallets);
      await time.setNextBlockTimestamp(validUntil);
      await gateway.deliver.staticCall(encodeDelivery(delivery), { blockTag: "pending" });
      await time.setNextBlockTimestamp(validUntil + 1n);
      await expect(gateway.deliver(encodeDelivery(delivery)))
        .to.be.revertedWithCustomError(gateway, "EpochNotAccepted")
        .withArgs(1n, validUntil, validUntil + 1n);
    });
  });

  describe("setEpoch, by which the validator registry installs a numbered signer set (epoch)", () => {
    it("reverts when the epoch is not above the current one", async () => {
      const gateway = await loadFixture(atHome);
      await expect(gateway.setEpoch(await nextRotation(1n, signerWallets(4))))
        .to.be.revertedWithCustomError(gateway, "EpochNotNewer")
        .withArgs(1n, 1n);
    });

    it("keeps at most two epochs valid, however quickly new ones are set [MSG-7]", async () => {
      const gateway = await loadFixture(atHome);
      for (const epoch of [2n, 3n, 7n]) {
        const rotation = await nextRotation(epoch, signerWallets(4, `epoch ${epoch}`));
        await expect(gateway.setEpoch(rotation))
          .to.emit(gateway, "EpochRotated")
          .withArgs(epoch, rotation.validUntil, rotation.signers);
        const now = BigInt(await time.latest());
        const valid: bigint[] = [];
        for (let past = 0n; past <= epoch; past++) {
          if ((await gateway.epochValidUntil(past)) >= now) valid.push(past);
        }
        expect(valid).to.have.length(2);
        expect(valid[1]).to.equal(epoch);
      }
      expect(await gateway.epochValidUntil(1n)).to.equal(0n);
      expect(await gateway.epochValidUntil(2n)).to.equal(0n);
    });

    it("cannot be enabled or called, even by ADMIN, on a gateway that was deployed with a genesis signer set", async () => {
      const [admin] = await ethers.getSigners();
      const { gateway } = await load(deployGateway);
      await expect(gateway.setRegistry(admin!)).to.be.revertedWithCustomError(gateway, "EpochsBegun");
      await expect(gateway.setEpoch(await nextRotation(2n, signerWallets(4, "own"))))
        .to.be.revertedWithCustomError(gateway, "WrongCaller")
        .withArgs(admin, ZeroAddress);
    });

    it("is the only way to install a signer set if the gateway has a validator registry, where rotate reverts with WrongCaller [VAL-15]", async () => {
      const [registry, stranger] = await ethers.getSigners();
      const gateway = await loadFixture(atHome);
      const rotation = await nextRotation(2n, signerWallets(4));
      const { signers, signatures } = signBits(signerWallets(4), lowest(3), await gateway.rotationDigest(rotation));
      await expect(gateway.connect(stranger).rotate(rotation, signers, signatures))
        .to.be.revertedWithCustomError(gateway, "WrongCaller")
        .withArgs(stranger, registry);
    });

    it("installs the first signer set on a gateway that was deployed without one", async () => {
      const gateway = await loadFixture(atHome);
      expect(await gateway.currentEpoch()).to.equal(1n);
      expect(await gateway.epochValidUntil(0n)).to.equal(0n);
    });
  });

  describe("restoreEpoch, the emergency replacement of an expired signer set", () => {
    it("reverts with EpochStillValid until the current signer set has expired", async () => {
      const { gateway } = await load(ready);
      const validUntil = await gateway.epochValidUntil(1n);
      const rotation = await nextRotation(2n, mixed(3, 1), { validUntil: validUntil + DAY });
      await time.setNextBlockTimestamp(validUntil);
      await expect(gateway.restoreEpoch(rotation))
        .to.be.revertedWithCustomError(gateway, "EpochStillValid")
        .withArgs(1n, validUntil);
      await time.setNextBlockTimestamp(validUntil + 1n);
      await expect(gateway.restoreEpoch(rotation))
        .to.emit(gateway, "EpochRotated")
        .withArgs(2n, rotation.validUntil, rotation.signers);
    });

    it("reverts when the epoch is not above the current one", async () => {
      const { gateway } = await load(ready);
      await time.increaseTo((await gateway.epochValidUntil(1n)) + 1n);
      await expect(gateway.restoreEpoch(await nextRotation(1n, signerWallets(4))))
        .to.be.revertedWithCustomError(gateway, "EpochNotNewer")
        .withArgs(1n, 1n);
    });

    it("reverts with TooFewSignersRetained unless every quorum of the new set includes over a third of the last regular set [MSG-14]", async () => {
      for (const elected of [4, 6, 21]) {
        const { gateway } = await deployGateway(elected);
        await time.increase(WEEK);
        for (const size of [4, 5, 6, 11, 20, 21]) {
          // The fewest kept keys with which a quorum, even with all added keys in it, has enough of them.
          let needed = 0;
          while (3 * (quorumOf(size) - (size - needed)) <= elected) needed++;
          const restore = async (retained: number) =>
            gateway.restoreEpoch.staticCall(await nextRotation(2n, mixed(retained, size - retained)));
          const tooFew = Math.min(needed - 1, size, elected);
          await expect(restore(tooFew))
            .to.be.revertedWithCustomError(gateway, "TooFewSignersRetained")
            .withArgs(tooFew, needed);
          if (needed <= Math.min(size, elected)) await restore(needed);
        }
      }
    });

    it("does not let an attacker with 7 of the 21 original keys and all newly added keys deliver or rotate, even if repeated [MSG-14]", async () => {
      const { gateway, remote, target } = await deployGateway(21);
      const restored = mixed(15, 6);
      const held = [...addresses(signerWallets(7)), ...addresses(signerWallets(6, "added"))];
      const bits = restored.reduce((sum, { address }, at) => sum | (BigInt(held.includes(address)) << BigInt(at)), 0n);
      // One signature is missing: the thief repeats one of its own.
      const signed = (digest: string) => {
        const { signatures } = signBits(restored, bits, digest);
        return { signers: bits, signatures: concat([signatures, dataSlice(signatures, 0, 64)]) };
      };
      remote.send({ recipient: held[0]! });
      for (const epoch of [2n, 3n]) {
        await time.increase(365n * DAY);
        await expect(gateway.restoreEpoch(await nextRotation(epoch, mixed(2, 2))))
          .to.be.revertedWithCustomError(gateway, "TooFewSignersRetained")
          .withArgs(2, 9);
        await gateway.restoreEpoch(await nextRotation(epoch, restored));
        await time.increase(5n * DAY);
        remote.epoch = epoch;
        const delivery = remote.delivery(restored);
        const own = await nextRotation(epoch + 1n, mixed(0, 4));
        const { signers, signatures } = signed(rotationDigest(own, target));
        const forged = encodeDelivery({ ...delivery, ...signed(headerDigest(delivery.header, target)) });
        for (const attempt of [() => gateway.rotate(own, signers, signatures), () => gateway.deliver(forged)]) {
          await expect(attempt()).to.be.revertedWithCustomError(gateway, "WrongSignatureCount").withArgs(13, 14);
        }
      }
    });

    it("counts a signer that is kept from the expired set, whatever its position in the new set", async () => {
      const { gateway, wallets } = await load(ready);
      await time.increase(WEEK);
      for (const [place, { address }] of wallets.entries()) {
        const signers = [0, 1, 2, 3].map((index) => toBeHex(BigInt(address) + BigInt(index - place), 20));
        await expect(gateway.restoreEpoch(await nextRotation(2n, [], { signers })))
          .to.be.revertedWithCustomError(gateway, "TooFewSignersRetained")
          .withArgs(1, 3);
      }
    });

    it("reverts with TooFewSignersRetained if the new set keeps only signers that an earlier restoreEpoch added [MSG-14]", async () => {
      const { gateway } = await load(ready);
      await time.increase(WEEK);
      await gateway.restoreEpoch(await nextRotation(2n, mixed(4, 4)));
      const elected = BigInt(await ethers.provider.getStorage(gateway, QUORUM_SLOT)) >> 192n;
      expect(elected).to.equal(1n);
      await time.increase(WEEK);
      await expect(gateway.restoreEpoch(await nextRotation(3n, mixed(0, 4))))
        .to.be.revertedWithCustomError(gateway, "TooFewSignersRetained")
        .withArgs(0, 3);
    });

    it("reverts with TooFewSignersRetained if the new set has only signers that an earlier rotation removed", async () => {
      const fixture = await load(ready);
      const { gateway } = fixture;
      const { wallets } = await rotateTo(fixture, 2n, fixture.wallets);
      await time.increase(WEEK);
      await expect(gateway.restoreEpoch(await nextRotation(3n, fixture.wallets)))
        .to.be.revertedWithCustomError(gateway, "TooFewSignersRetained")
        .withArgs(0, 3);
      await gateway.restoreEpoch(await nextRotation(3n, wallets));
    });

    it("resumes deliveries after the signer set expired, without needing a quorum of the old set", async () => {
      const { gateway, wallets, remote, target } = await load(ready);
      await time.increaseTo((await gateway.epochValidUntil(1n)) + 1n);
      const restored = mixed(3, 1);
      await gateway.restoreEpoch(await nextRotation(2n, restored));
      await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets)))).to.be.revertedWithCustomError(
        gateway,
        "EpochNotAccepted",
      );
      remote.epoch = 2n;
      const delivery = remote.delivery(restored);
      const lost = restored.findIndex(({ address }) => addresses(wallets).includes(address));
      const proof = signBits(restored, lowest(4) ^ (1n << BigInt(lost)), headerDigest(delivery.header, target));
      await expect(gateway.deliver(encodeDelivery({ ...delivery, ...proof }))).to.emit(gateway, "BatchDelivered");
    });
  });

  describe("raiseFloor, which revokes all signer sets below an epoch number", () => {
    it("reverts with FloorAboveCurrent if the minimum accepted epoch would exceed the current epoch", async () => {
      const { gateway } = await load(ready);
      await expect(gateway.raiseFloor(2n)).to.be.revertedWithCustomError(gateway, "FloorAboveCurrent").withArgs(2n, 1n);
    });

    it("invalidates the previous signer set immediately, and keeps the current set valid", async () => {
      const fixture = await load(ready);
      const { gateway, wallets, remote } = fixture;
      const { wallets: next } = await rotateTo(fixture, 2n, wallets);
      await gateway.raiseFloor(1n);
      await gateway.deliver.staticCall(encodeDelivery(remote.delivery(wallets)));
      const validUntil = await gateway.epochValidUntil(2n);
      await expect(gateway.raiseFloor(2n)).to.emit(gateway, "FloorRaised").withArgs(2n);
      expect(await gateway.epochValidUntil(1n)).to.equal(0n);
      expect(await gateway.epochValidUntil(2n)).to.equal(validUntil);
      await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets)))).to.be.revertedWithCustomError(
        gateway,
        "EpochNotAccepted",
      );
      remote.epoch = 2n;
      await gateway.deliver(encodeDelivery(remote.delivery(next)));
    });
  });

  it("reverts with InvalidSignature if a signature's recovery ID is flipped", async () => {
    const { gateway, wallets, remote, target } = await load(ready);
    const base = remote.delivery(wallets);
    const digest = headerDigest(base.header, target);
    const first = Signature.from(dataSlice(base.signatures, 0, 64));
    const flipped = Signature.from({ r: first.r, s: first.s, yParity: first.yParity === 0 ? 1 : 0 }).compactSerialized;
    const signatures = `${flipped}${base.signatures.slice(2 + 128)}`;
    expect(digest).to.have.length(66);
    await expect(gateway.deliver(encodeDelivery({ ...base, signatures }))).to.be.revertedWithCustomError(
      gateway,
      "InvalidSignature",
    );
  });
});
