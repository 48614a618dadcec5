import { expect } from "chai";
import { N, Signature, ZeroAddress, ZeroHash, concat, dataSlice, toBeHex, type Wallet } from "ethers";
import { ethers } from "hardhat";
import { takeSnapshot, time } from "@nomicfoundation/hardhat-network-helpers";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { headerDigest, type Header } from "../../../protocol/crosschain/header";
import { encodeMessage, messageLeaf } from "../../../protocol/crosschain/message";
import { mined } from "../../../sdk/chain/mined";
import type { Gateway } from "../../../typechain-types";
import {
  DAY,
  OVERLAP,
  PAYLOAD,
  REMOTE_CHAIN,
  REMOTE_GATEWAY,
  ROTATION_DELAY,
  RemoteChain,
  deploy,
  deployGateway,
  deployGatewayFrom,
  deployGatewayWithReceiver,
  load,
  onRemote,
  sendBurst,
  sendIdOf,
  signBits,
  signDigest,
  signRotation,
  signerWallets,
  type ReceiverFixture,
} from "../../support/contracts/crosschain";
import { createOtherChain } from "../../support/contracts/otherChain";
import { scaled } from "../../support/operationCount";

const PAYOUT = "0x000000000000000000000000000000000000dEaD";
const LIVE_GAS = 16_777_216;

async function two(): Promise<ReceiverFixture> {
  const fixture = await load(deployGatewayWithReceiver);
  for (let count = 0; count < 2; count++) fixture.remote.send({ recipient: fixture.recipient });
  return fixture;
}

async function inSeqOf(gateway: Gateway): Promise<bigint> {
  return (await gateway.laneState(REMOTE_CHAIN)).inSeq;
}

/** A delivery of everything under `header`, with the signatures that `sign` makes of its digest. */
function signedBy(
  { remote, wallets, target }: ReceiverFixture,
  header: Header,
  sign: (digest: string) => string,
): string {
  return encodeDelivery({
    ...remote.delivery(wallets, { header }),
    signers: 0b111n,
    signatures: sign(headerDigest(header, target)),
  });
}

// Tokens that take a fee or return false are tested behind a bridge in openzeppelin.test.ts: the gateway handles no
// tokens.
describe("Gateway: known attacks on cross-chain messaging", () => {
  describe("replayed or invalid lane headers (the validators' signed summaries of sent messages)", () => {
    it("reverts with NothingToDeliver if a delivery of messages is replayed [MSG-2]", async () => {
      const { gateway, remote, wallets, receiver } = await load(two);
      const packed = encodeDelivery(remote.delivery(wallets));
      await gateway.deliver(packed);
      await expect(gateway.deliver(packed)).to.be.revertedWithCustomError(gateway, "NothingToDeliver");
      expect(await receiver.executions(remote.receiveId(2n))).to.equal(1n);
    });

    it("reverts with NothingToDeliver if a delivery of acknowledgments is replayed", async () => {
      const { gateway, remote, wallets, recipient } = await load(two);
      await gateway.sendMessage(onRemote(recipient), "0x", []);
      remote.deliverBatch(1n, 1n);
      const packed = encodeDelivery(remote.delivery(wallets, { from: 3n, resultsFrom: 0 }));
      await gateway.deliver(packed);
      await expect(gateway.deliver(packed)).to.be.revertedWithCustomError(gateway, "NothingToDeliver");
    });

    it("reverts with NothingToDeliver if executed messages are resubmitted under an older header", async () => {
      const { gateway, remote, wallets, recipient } = await load(two);
      const old = remote.header();
      remote.send({ recipient });
      await gateway.deliver(encodeDelivery(remote.delivery(wallets)));
      for (const from of [1n, 2n]) {
        await expect(
          gateway.deliver(encodeDelivery(remote.delivery(wallets, { header: old, from }))),
        ).to.be.revertedWithCustomError(gateway, "NothingToDeliver");
      }
    });

    it("reverts if executed messages are resubmitted under a newer header", async () => {
      const { gateway, remote, wallets, recipient } = await load(two);
      await gateway.deliver(encodeDelivery(remote.delivery(wallets)));
      for (let count = 0; count < 2; count++) remote.send({ recipient });
      const old = remote.delivery(wallets, { from: 1n, to: 2n });
      await expect(gateway.deliver(encodeDelivery(old))).to.be.revertedWithCustomError(gateway, "NothingToDeliver");
      // Regardless of the claimed place and the number of omitted steps of the chain.
      for (const messagesAfter of [[], old.messagesAfter.slice(1)]) {
        await expect(gateway.deliver(encodeDelivery({ ...old, messagesAfter }))).to.be.revertedWithCustomError(
          gateway,
          "DeliveryMalformed",
        );
      }
    });

    it("reverts with AccumulatorMismatch if the header's hash chain head is zero", async () => {
      const { gateway, remote, wallets } = await load(two);
      for (const toSeq of [1n, 2n]) {
        const header = remote.headerAt(toSeq, { acc: ZeroHash });
        await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets, { header }))))
          .to.be.revertedWithCustomError(gateway, "AccumulatorMismatch")
          .withArgs(remote.accs[Number(toSeq)], ZeroHash);
      }
    });

    it("reverts with EpochNotAccepted for epoch 0 or an epoch that was never installed", async () => {
      const { gateway, remote, wallets } = await load(two);
      for (const epoch of [0n, 2n, (1n << 64n) - 1n]) {
        const header = remote.header({ epoch });
        for (const proof of [{}, { signers: 0n, signatures: "0x" }]) {
          await expect(gateway.deliver(encodeDelivery({ ...remote.delivery(wallets, { header }), ...proof })))
            .to.be.revertedWithCustomError(gateway, "EpochNotAccepted")
            .withArgs(epoch, 0n, (value: bigint) => value > 0n);
        }
      }
    });

    it("reverts a lane's first delivery if its signed header has no messages, a wrong hash chain head or an unknown source chain", async () => {
      const { gateway, target, wallets, remote } = await load(two);
      const [one] = remote.delivery(wallets).messages;
      for (const [toSeq, acc] of [
        [0n, remote.accs[0]!],
        [0n, ZeroHash],
        [1n, remote.accs[0]!],
        [1n, ZeroHash],
      ] as const) {
        const header = remote.header({ toSeq, acc });
        const delivery = { ...remote.delivery(wallets, { header }), messages: [one!], messagesAfter: [] };
        await expect(gateway.deliver(encodeDelivery(delivery))).to.be.revertedWithCustomError(
          gateway,
          toSeq === 0n ? "NothingToDeliver" : "AccumulatorMismatch",
        );
      }
      const empty = new RemoteChain(target).header();
      await expect(
        gateway.deliver(encodeDelivery(new RemoteChain(target).delivery(wallets, { header: empty }))),
      ).to.be.revertedWithCustomError(gateway, "NothingToDeliver");
      const none = { ...empty, source: 57n, toSeq: 1n, acc: ZeroHash };
      await expect(
        gateway.deliver(encodeDelivery({ ...remote.delivery(wallets), header: none })),
      ).to.be.revertedWithCustomError(gateway, "UnknownLane");
    });
  });

  describe("signatures", () => {
    it("rejects a removed signer's signature in the new epoch, and the old epoch's signatures after the overlap period", async () => {
      const fixture = await load(two);
      const { gateway, remote, wallets, target } = fixture;
      await time.increase(ROTATION_DELAY);
      const thief = wallets[1]!;
      const next = [...wallets.filter((wallet) => wallet !== thief), ...signerWallets(1, "new")].sort((a, b) =>
        BigInt(a.address) < BigInt(b.address) ? -1 : 1,
      );
      const validUntil = BigInt(await time.latest()) + DAY;
      const rotation = { epoch: 2n, validUntil, signers: next.map((wallet) => wallet.address) };
      const proof = signRotation(wallets, rotation, target);
      await gateway.rotate(rotation, proof.signers, proof.signatures);
      const header = remote.header({ epoch: 2n });
      const digest = headerDigest(header, target);
      const forged = concat([signDigest(next[0]!, digest), signDigest(next[1]!, digest), signDigest(thief, digest)]);
      await expect(gateway.deliver(signedBy(fixture, header, () => forged)))
        .to.be.revertedWithCustomError(gateway, "InvalidSignature")
        .withArgs(2, thief.address, next[2]!.address);
      await time.increase(OVERLAP + 1n);
      await expect(
        gateway.deliver(encodeDelivery(remote.delivery(wallets, { header: remote.header({ epoch: 1n }) }))),
      ).to.be.revertedWithCustomError(gateway, "EpochNotAccepted");
      await gateway.deliver(encodeDelivery(remote.delivery(next, { header })));
    });

    it("reverts with EpochNotAccepted for signatures of an expired epoch", async () => {
      const { gateway, remote, wallets } = await load(two);
      const packed = encodeDelivery(remote.delivery(wallets));
      await time.increaseTo((await gateway.epochValidUntil(1n)) + 1n);
      await expect(gateway.deliver(packed)).to.be.revertedWithCustomError(gateway, "EpochNotAccepted");
    });

    it("reverts with InvalidSignature if one signer's signature is used two or three times [MSG-6]", async () => {
      const fixture = await load(two);
      const { gateway, remote, wallets } = fixture;
      const [a, b] = wallets as [Wallet, Wallet];
      for (const [signers, index, wrong] of [
        [[a, a, b], 1, a],
        [[a, b, b], 2, b],
        [[a, a, a], 1, a],
      ] as const) {
        const packed = signedBy(fixture, remote.header(), (digest) =>
          concat(signers.map((wallet) => signDigest(wallet, digest))),
        );
        await expect(gateway.deliver(packed))
          .to.be.revertedWithCustomError(gateway, "InvalidSignature")
          .withArgs(index, wrong.address, wallets[index]!.address);
      }
    });

    it("reverts with InvalidSignature for signatures that recover to the zero address", async () => {
      const fixture = await load(two);
      const { gateway, remote, wallets } = fixture;
      const worthless = [
        concat([ZeroHash, ZeroHash]),
        concat([toBeHex(N, 32), toBeHex(1n, 32)]),
        concat([toBeHex(1n, 32), ZeroHash]),
        concat([toBeHex((1n << 256n) - 1n, 32), toBeHex(1n, 32)]),
      ];
      for (const zero of worthless) {
        const packed = signedBy(fixture, remote.header(), () => concat([zero, zero, zero]));
        await expect(gateway.deliver(packed))
          .to.be.revertedWithCustomError(gateway, "InvalidSignature")
          .withArgs(0, ZeroAddress, wallets[0]!.address);
      }
    });

    it("reverts with InvalidSignature for the malleable high-s form of a valid signature", async () => {
      const fixture = await load(two);
      const { gateway, remote, wallets } = fixture;
      const header = remote.header();
      const packed = signedBy(fixture, header, (digest) => {
        const { r, s, yParity } = Signature.from(signDigest(wallets[0]!, digest));
        // EIP-2098 has 255 bits for s. The twin of most signatures fits too, and would be a second valid form.
        const twin = (BigInt(yParity === 0 ? 1 : 0) << 255n) | ((N - BigInt(s)) & ((1n << 255n) - 1n));
        return concat([r, toBeHex(twin, 32), ...wallets.slice(1, 3).map((wallet) => signDigest(wallet, digest))]);
      });
      await expect(gateway.deliver(packed)).to.be.revertedWithCustomError(gateway, "InvalidSignature");
    });

    it("recovers a signature whose s is half the curve order, and returns the zero address for a larger s", async () => {
      const { gateway, target } = await load(two);
      const half = N >> 1n;
      const mock = await deploy<{ recover(digest: string, signature: string): Promise<string> }>(
        "CrosschainVectorsMock",
      );
      const digest = headerDigest(new RemoteChain(target).header(), target);
      // r = 1 is on the curve, so any s recovers to some address. Only the bound separates the two.
      const at = (s: bigint): Promise<string> => mock.recover(digest, concat([toBeHex(1n, 32), toBeHex(s, 32)]));
      expect(await at(half)).to.not.equal(ZeroAddress);
      expect(await at(half + 1n)).to.equal(ZeroAddress);
      expect(await gateway.currentEpoch()).to.equal(1n);
    });

    it("reverts if the signatures are truncated", async () => {
      const fixture = await load(two);
      const { gateway, remote, wallets, target } = fixture;
      const header = remote.header();
      const all = signBits(wallets, 0b111n, headerDigest(header, target)).signatures;
      for (const length of [0, 63, 64, 127, 191]) {
        const packed = signedBy(fixture, header, () => dataSlice(all, 0, length));
        await expect(gateway.deliver(packed)).to.be.reverted;
      }
      expect(await inSeqOf(gateway)).to.equal(0n);
    });

    it("does not count the admin's signature toward a quorum that is one validator short", async () => {
      const fixture = await load(two);
      const { gateway, remote, wallets, target } = fixture;
      const [owner] = await ethers.getSigners();
      const header = remote.header();
      const digest = headerDigest(header, target);
      const ownerSignature = Signature.from(
        await ethers.provider.send("eth_sign", [owner!.address, digest]),
      ).compactSerialized;
      const signatures = concat([signBits(wallets, 0b11n, digest).signatures, ownerSignature]);
      for (const [signers, error] of [
        [0b00111n, "InvalidSignature"],
        [0b10011n, "SignerBitOutOfRange"],
        [0b00011n, "WrongSignatureCount"],
      ] as const) {
        const packed = encodeDelivery({ ...remote.delivery(wallets, { header }), signers, signatures });
        await expect(gateway.connect(owner!).deliver(packed)).to.be.revertedWithCustomError(gateway, error);
      }
    });

    it("reverts with InvalidSignature for signatures made for another lane, gateway, chain or header", async () => {
      const fixture = await load(two);
      const { gateway, remote, wallets, target, recipient } = fixture;
      await gateway.addLane(57n, REMOTE_GATEWAY, { headerInterval: 4, maxGas: 200_000, maxBytes: 10 });
      const header = remote.header();
      const others: readonly string[] = [
        headerDigest({ ...header, source: 57n }, target),
        headerDigest(header, { ...target, gateway: recipient }),
        headerDigest(header, { ...target, chainId: target.chainId + 1n }),
        headerDigest({ ...header, sourceBlock: header.sourceBlock + 4n }, target),
        headerDigest({ ...header, epoch: 2n }, target),
        headerDigest({ ...header, toSeq: 1n }, target),
        headerDigest({ ...header, acc: ZeroHash }, target),
        headerDigest({ ...header, ackSeq: 1n }, target),
        headerDigest({ ...header, resAcc: ZeroHash }, target),
      ];
      for (const digest of others) {
        const packed = signedBy(fixture, header, () => signBits(wallets, 0b111n, digest).signatures);
        await expect(gateway.deliver(packed)).to.be.revertedWithCustomError(gateway, "InvalidSignature");
      }
      const other = new RemoteChain(target, 57n);
      other.send({ recipient });
      await expect(
        gateway.deliver(
          encodeDelivery({ ...other.delivery(wallets), header: { ...other.header(), source: REMOTE_CHAIN } }),
        ),
      ).to.be.revertedWithCustomError(gateway, "InvalidSignature");
    });

    it("reverts with InvalidSignature if a signer rotation's signatures are used for a header, or vice versa", async () => {
      const fixture = await load(two);
      const { gateway, remote, wallets, target } = fixture;
      await time.increase(ROTATION_DELAY);
      const validUntil = BigInt(await time.latest()) + DAY;
      const rotation = { epoch: 2n, validUntil, signers: signerWallets(4, "next").map((wallet) => wallet.address) };
      const header = remote.header();
      const rotationProof = signRotation(wallets, rotation, target);
      await expect(
        gateway.deliver(signedBy(fixture, header, () => rotationProof.signatures)),
      ).to.be.revertedWithCustomError(gateway, "InvalidSignature");
      const { signers, signatures } = signBits(wallets, 0b111n, headerDigest(header, target));
      await expect(gateway.rotate(rotation, signers, signatures)).to.be.revertedWithCustomError(
        gateway,
        "InvalidSignature",
      );
    });

    it("reverts with InvalidSignature for signatures made before a fork that changed the chain ID", async () => {
      const before = await createOtherChain(31_337);
      const after = await createOtherChain(31_338);
      const fixture = await deployGatewayFrom(await before.getSigner());
      const { gateway, remote, wallets, target } = fixture;
      remote.send({ recipient: PAYOUT });
      const header = remote.header();
      const packed = encodeDelivery(remote.delivery(wallets, { header }));
      await gateway.deliver.staticCall(packed);
      expect(await gateway.headerDigest(header)).to.equal(headerDigest(header, target));

      // A fork keeps the gateway's address, storage and code. The code contains the chain id of the deployment.
      expect((await deployGatewayFrom(await after.getSigner())).target.gateway).to.equal(target.gateway);
      await after.send("hardhat_setCode", [target.gateway, await before.getCode(target.gateway)]);
      const forked = gateway.connect(await after.getSigner());
      const fork = { ...target, chainId: 31_338n };
      expect(await forked.headerDigest(header)).to.equal(headerDigest(header, fork));
      await expect(forked.deliver.staticCall(packed)).to.be.revertedWithCustomError(gateway, "InvalidSignature");
      const proof = signBits(wallets, 0b111n, headerDigest(header, fork));
      await forked.deliver.staticCall(encodeDelivery({ ...remote.delivery(wallets, { header }), ...proof }));
      expect(await forked.statusOf(sendIdOf(target, 1n))).to.equal(0n);
    });
  });

  describe("acknowledgments", () => {
    it("reverts the whole delivery with ResultMismatch if an acknowledgment does not match the signed hash chain", async () => {
      const { gateway, remote, wallets, recipient, target } = await load(two);
      for (let count = 0; count < 2; count++) await gateway.sendMessage(onRemote(recipient), "0x", []);
      remote.deliverBatch(2n, 0n);
      const delivery = remote.delivery(wallets, { resultsFrom: 0 });
      for (const results of [
        [{ ...remote.results[0]!, failures: 0b01n }],
        [{ ...remote.results[0]!, payout: recipient }],
        [{ ...remote.results[0]!, last: 1n }],
        [
          { ...remote.results[0]!, last: 1n },
          { ...remote.results[0]!, first: 2n },
        ],
      ]) {
        await expect(gateway.deliver(encodeDelivery({ ...delivery, results }))).to.be.revertedWithCustomError(
          gateway,
          "ResultMismatch",
        );
      }
      expect(await inSeqOf(gateway)).to.equal(0n);
      expect(await gateway.statusOf(sendIdOf(target, 1n))).to.equal(1n);
    });
  });

  describe("messages to special addresses", () => {
    it("records a message that calls the gateway itself as failed", async () => {
      const { gateway, remote, wallets, target } = await load(deployGatewayWithReceiver);
      // The recipient is not called, so the message's gas is not required.
      const gasLimit = (1n << 32n) - 1n;
      remote.send({ recipient: target.gateway, gasLimit, payload: gateway.interface.encodeFunctionData("pauseAll") });
      await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets))))
        .to.emit(gateway, "BatchDelivered")
        .withArgs(REMOTE_CHAIN, 1n, 1n, 1n, PAYOUT);
    });

    it("records a message to the AccessManager, a precompile or an address without code as failed", async () => {
      const { gateway, manager, remote, wallets } = await load(deployGatewayWithReceiver);
      const set = await ethers.provider.getCode(await gateway.getAddress());
      const targets = [await manager.getAddress(), ZeroAddress, PAYOUT, wallets[0]!.address];
      for (let precompile = 1n; precompile <= 0x11n; precompile++) targets.push(toBeHex(precompile, 20));
      targets.push(toBeHex(0x100n, 20));
      for (const recipient of targets) remote.send({ recipient: ethers.getAddress(recipient), gasLimit: 50_000n });
      const all = (1n << BigInt(targets.length)) - 1n;
      await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets))))
        .to.emit(gateway, "BatchDelivered")
        .withArgs(REMOTE_CHAIN, 1n, BigInt(targets.length), all, PAYOUT);
      expect(await ethers.provider.getCode(await gateway.getAddress())).to.equal(set);
    });

    it("records a message to the identity precompile as failed, although the precompile echoes the selector that signals success", async () => {
      const { gateway, remote, wallets } = await load(deployGatewayWithReceiver);
      const selector = ethers.id("receiveMessage(bytes32,bytes,bytes)").slice(0, 10);
      for (const payload of ["0x", concat([selector, toBeHex(0, 28)]), `0x${"00".repeat(64)}`]) {
        remote.send({ recipient: toBeHex(4n, 20), payload });
      }
      await expect(gateway.deliver(encodeDelivery(remote.delivery(wallets))))
        .to.emit(gateway, "BatchDelivered")
        .withArgs(REMOTE_CHAIN, 1n, 3n, 0b111n, PAYOUT);
    });
  });

  describe("malicious recipients", () => {
    const faults: Readonly<Record<string, string>> = {
      reverts: PAYLOAD.revert,
      "burns all gas": PAYLOAD.burnGas,
      "returns 1 MB": PAYLOAD.returnBomb,
      "reverts with 1 MB": PAYLOAD.revertBomb,
      "returns the wrong selector": PAYLOAD.wrongSelector,
      "returns fewer than 32 bytes": PAYLOAD.shortReturn,
      "returns the right selector with nonzero padding": PAYLOAD.dirtySelector,
    };
    for (const [fault, payload] of Object.entries(faults)) {
      it(`marks the message as failed and delivers the next one if the recipient ${fault}`, async () => {
        const { gateway, remote, wallets, recipient, receiver } = await load(deployGatewayWithReceiver);
        remote.send({ recipient });
        remote.send({ recipient, payload, gasLimit: 3_000_000n });
        remote.send({ recipient });
        const packed = encodeDelivery(remote.delivery(wallets));
        await expect(gateway.deliver(packed, { gasLimit: 4_500_000 }))
          .to.emit(gateway, "BatchDelivered")
          .withArgs(REMOTE_CHAIN, 1n, 3n, 0b010n, PAYOUT);
        expect(await receiver.executions(remote.receiveId(3n))).to.equal(1n);
        expect(await gateway.retriable(REMOTE_CHAIN, 2n)).to.equal(messageLeaf(remote.messages[1]!));
      });
    }

    it("does not spend gas on copying 1 MB of return data from a recipient", async () => {
      const { gateway, remote, wallets, recipient } = await load(deployGatewayWithReceiver);
      const gasOf = async (payload: string): Promise<bigint> => {
        const snapshot = await takeSnapshot();
        const chain = remote.copy();
        chain.send({ recipient, payload, gasLimit: 3_000_000n });
        const sent = await gateway.deliver(encodeDelivery(chain.delivery(wallets)), { gasLimit: 16_000_000 });
        const { gasUsed } = await mined(sent);
        await snapshot.restore();
        return gasUsed;
      };
      // 1 MB of memory costs the recipient some 2.2 million; a copy would cost the gateway as much again.
      const spent = await gasOf(PAYLOAD.returnBomb);
      expect(spent - (await gasOf(PAYLOAD.revert))).to.be.lessThan(2_600_000n);
    });

    it("blocks a recipient from reentering deliver or retry, and still completes the delivery", async () => {
      const { gateway, remote, wallets, recipient, receiver } = await load(deployGatewayWithReceiver);
      remote.send({ recipient, payload: PAYLOAD.revert });
      await gateway.deliver(encodeDelivery(remote.delivery(wallets)));
      const calls = [
        gateway.interface.encodeFunctionData("deliver", [encodeDelivery(remote.delivery(wallets))]),
        gateway.interface.encodeFunctionData("retry", [REMOTE_CHAIN, encodeMessage(remote.messages[0]!)]),
      ];
      const locked = gateway.interface.getError("ReentrancyGuardReentrantCall")!.selector;
      for (const call of calls) {
        const { seq } = remote.send({ recipient, payload: PAYLOAD.reenter(call), gasLimit: 2_000_000n });
        await gateway.deliver(encodeDelivery(remote.delivery(wallets, { from: seq })));
        expect([await receiver.reentered(), await receiver.reentryReturnData()]).to.deep.equal([false, locked]);
        expect(await receiver.executions(remote.receiveId(seq))).to.equal(1n);
      }
    });

    it("blocks a recipient from reentering retry during a retry", async () => {
      const { gateway, remote, wallets, recipient, receiver } = await load(deployGatewayWithReceiver);
      remote.send({ recipient, payload: PAYLOAD.reenter("0x"), gasLimit: 30_000n });
      await gateway.deliver(encodeDelivery(remote.delivery(wallets)));
      const call = gateway.interface.encodeFunctionData("retry", [REMOTE_CHAIN, encodeMessage(remote.messages[0]!)]);
      remote.send({ recipient, payload: PAYLOAD.reenter(call), gasLimit: 30_000n });
      await gateway.deliver(encodeDelivery(remote.delivery(wallets, { from: 2n })));
      await gateway.retry(REMOTE_CHAIN, encodeMessage(remote.messages[1]!));
      expect(await receiver.reentered()).to.equal(false);
      expect(await receiver.reentryReturnData()).to.equal(
        gateway.interface.getError("ReentrancyGuardReentrantCall")!.selector,
      );
    });

    it("lets a recipient send a message while it receives one, and advances both the inbound and the outbound sequence number", async () => {
      const { gateway, remote, wallets, recipient, receiver, target } = await load(deployGatewayWithReceiver);
      const response = gateway.interface.encodeFunctionData("sendMessage", [onRemote(PAYOUT), "0xc0ffee", []]);
      remote.send({ recipient, payload: PAYLOAD.reenter(response), gasLimit: 2_000_000n });
      await gateway.deliver(encodeDelivery(remote.delivery(wallets)));
      expect(await receiver.reentered()).to.equal(true);
      const state = await gateway.laneState(REMOTE_CHAIN);
      expect([state.inSeq, state.outSeq]).to.deep.equal([1n, 1n]);
      expect(await gateway.statusOf(sendIdOf(target, 1n))).to.equal(1n);
    });
  });

  describe("malicious relayers", () => {
    it("either executes every message or reverts, so that no transaction gas limit can make a message fail", async function () {
      const fixture = await load(deployGatewayWithReceiver);
      const { gateway, remote, wallets, recipient, receiver } = fixture;
      // The recipient needs its message's entire gas limit.
      const limits = [300_000n, 1_000_000n, 260_000n];
      const needs: bigint[] = [];
      for (const gasLimit of limits) {
        const snapshot = await takeSnapshot();
        const probe = remote.copy();
        probe.send({ recipient, gasLimit, payload: PAYLOAD.needGas(0n) });
        await gateway.deliver(encodeDelivery(probe.delivery(wallets)));
        needs.push(await receiver.lastGas());
        await snapshot.restore();
      }
      for (const [index, gasLimit] of limits.entries()) {
        remote.send({ recipient, gasLimit, payload: PAYLOAD.needGas(needs[index]!) });
      }
      const packed = encodeDelivery(remote.delivery(wallets));
      const snapshot = await takeSnapshot();
      const outcomes = { executed: 0, reverted: 0 };
      const attempt = async (gasLimit: number): Promise<boolean> => {
        let executed = true;
        try {
          await gateway.deliver(packed, { gasLimit });
        } catch {
          executed = false;
        }
        if (executed) {
          const [delivered] = await gateway.queryFilter(gateway.filters.BatchDelivered(), "latest");
          expect(delivered!.args.failures, `failures with ${gasLimit} gas`).to.equal(0n);
          outcomes.executed++;
          await snapshot.restore();
        } else {
          expect(await inSeqOf(gateway)).to.equal(0n);
          outcomes.reverted++;
        }
        return executed;
      };
      for (let gasLimit = 60_000; gasLimit <= 2_200_000; gasLimit += scaled(105_555, 21_111)) await attempt(gasLimit);
      // Then one by one around the lowest gas at which it succeeds.
      let low = 60_000;
      let high = 2_200_000;
      while (high - low > 1) {
        const middle = (low + high) >> 1;
        if (await attempt(middle)) high = middle;
        else low = middle;
      }
      for (let gasLimit = high - 15; gasLimit <= high + 15; gasLimit++) await attempt(gasLimit);
      expect(outcomes.executed).to.be.greaterThan(10);
      expect(outcomes.reverted).to.be.greaterThan(10);
    });
  });

  describe("many messages in one block", () => {
    it("delivers 300 messages of one block in two batches under one header", async () => {
      const { gateway, remote, wallets, recipient, receiver } = await load(deployGatewayWithReceiver);
      for (let count = 0; count < 300; count++) remote.send({ recipient, gasLimit: 170_000n });
      const header = remote.header();
      await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header, to: 256n })), { gasLimit: 59_000_000 });
      await gateway.deliver(encodeDelivery(remote.delivery(wallets, { header, from: 257n })), { gasLimit: 59_000_000 });
      expect(await inSeqOf(gateway)).to.equal(300n);
      expect(await receiver.received()).to.deep.equal(
        Array.from({ length: 300 }, (_, index) => remote.receiveId(BigInt(index) + 1n)),
      );
    });

    it("numbers 300 messages sent in one block consecutively, and accepts their acknowledgments in two batches", async () => {
      const { gateway, remote, wallets } = await load(deployGateway);
      await sendBurst(gateway, 300);
      remote.deliverBatch(256n);
      remote.deliverBatch(300n);
      expect((await gateway.laneState(REMOTE_CHAIN)).outSeq).to.equal(300n);
      await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 })), { gasLimit: LIVE_GAS });
      expect((await gateway.laneState(REMOTE_CHAIN)).ackSeq).to.equal(300n);
    });
  });
});
