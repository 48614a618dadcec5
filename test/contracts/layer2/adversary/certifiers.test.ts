import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet } from "ethers";
import { quorumOf } from "../../../../protocol/crosschain/quorum";
import { RelayerError } from "../../../../runtime/errors";
import { KeySigner } from "../../../../runtime/config/keystore";
import { CertificateCollector, type CertificatePeer } from "../../../../relayer/layer2/certifier/certificateCollector";
import { Certifier, type CertifierKey } from "../../../../relayer/layer2/certifier/certifier";
import { CertifierEpochs } from "../../../../relayer/layer2/certifier/certifierEpochs";
import type { FollowerEvent } from "../../../../relayer/layer2/follower/followerEvents";
import { RollupView } from "../../../../relayer/layer2/contract/rollupView";
import { Store } from "../../../../relayer/store/store";
import { codeOf } from "../../../support/failures";
import { Layer2, bodyOf, deployRollup } from "../../../support/layer2/rollup";
import { ChallengerRig } from "../../../support/layer2/adversary";

const OTHER_KEY: CertifierKey = {
  address: Wallet.createRandom().address,
  sign: () => expect.fail("this key is in no epoch"),
};

async function twoBatches() {
  const fixture = await deployRollup();
  const layer2 = new Layer2(fixture);
  await layer2.deposit(0, 1_000n);
  await layer2.post(await layer2.draft([bodyOf(layer2, 1)]));
  return { fixture, layer2 };
}

describe("Certifier (validators' approval of rollup batches)", () => {
  it("signs re-executed batches, collects peers' signatures, and submits a quorum for the newest batch to the contract [FOLLOWER-5]", async () => {
    const { fixture, layer2 } = await loadFixture(twoBatches);
    const { rollup, gateway, wallets } = fixture;
    const rig = await ChallengerRig.start(fixture);
    await rig.node.step(rig.signal);
    const { node, reader, txManager } = rig;
    const target = { chainId: 31_337n, rollup: (await rollup.getAddress()).toLowerCase() };
    const view = new RollupView(target.rollup, reader);
    const epochs = new CertifierEpochs(await gateway.getAddress(), reader);
    const events: FollowerEvent[] = [];
    const emit = (event: FollowerEvent): void => void events.push(event);
    const clock = { monotonic: () => 0 };

    const signers = wallets.slice(0, quorumOf(wallets.length)).map(({ privateKey }) => new KeySigner(privateKey));
    const stores = await Promise.all(signers.map(() => Store.open({ sqlite: ":memory:" })));
    for (const [i, key] of signers.entries()) {
      const store = stores[i] as Store;
      const signer: CertifierKey = { address: key.address, sign: (made) => store.rollup.sign(target, made, key) };
      // During a key rotation, the key in the current epoch can be either of the two.
      const keys = i % 2 === 0 ? [signer, OTHER_KEY] : [OTHER_KEY, signer];
      await new Certifier(target, { node, epochs, view, signers: keys, reader, store, clock, emit }).step(rig.signal);
    }
    const sending = new Certifier(target, {
      node,
      epochs,
      view,
      txManager,
      reader,
      store: rig.store,
      clock,
      emit,
      staggerMs: 0,
    });
    await sending.step(rig.signal);
    await sending.submit(rig.signal);
    expect(await rollup.isCertified(layer2.latest.hash)).to.equal(false);

    for (const store of stores) {
      const peer: CertificatePeer = {
        publicUrl: "memory",
        certificates: ({ after }) => store.rollup.certificates(target, after, { own: true, limit: 256 }),
      };
      const collector = new CertificateCollector(target, peer, {
        node,
        certifier: sending,
        epochs,
        store: rig.store,
        emit,
      });
      await collector.step(rig.signal);
    }
    await sending.submit(rig.signal);
    await sending.submit(rig.signal);
    const logs = await rollup.queryFilter(rollup.filters.BatchCertified());
    // The newest certificate covers the batches before it.
    expect(logs.map(({ args }) => [...args])).to.deep.equal([[2n, layer2.latest.hash, 1n]]);
    expect(sending.pending).to.deep.equal([]);
    expect(events.filter(({ kind }) => kind === "certificate_signed")).to.have.length(2 * signers.length);
    await Promise.all(stores.map((store) => store.close()));
  });

  it("submits a quorum of other validators' signatures while its own remote signer is unavailable", async () => {
    const { fixture, layer2 } = await loadFixture(twoBatches);
    const rig = await ChallengerRig.start(fixture);
    await rig.node.step(rig.signal);
    const { node, reader, txManager, store } = rig;
    const target = { chainId: 31_337n, rollup: (await fixture.rollup.getAddress()).toLowerCase() };
    const [own, ...others] = fixture.wallets.map(({ privateKey }) => new KeySigner(privateKey));
    const certificate = { batchHash: layer2.latest.hash, number: 2n, epoch: 1n };
    for (const key of others) await store.rollup.sign(target, certificate, key);
    const sign = () => Promise.reject(new RelayerError("SIGNER_UNAVAILABLE", "down", { retriable: true }));
    const certifier = new Certifier(target, {
      node,
      reader,
      txManager,
      store,
      clock: { monotonic: () => 0 },
      emit: () => undefined,
      staggerMs: 0,
      epochs: new CertifierEpochs(await fixture.gateway.getAddress(), reader),
      view: new RollupView(target.rollup, reader),
      signers: [{ address: own!.address, sign }],
    });
    expect(await codeOf(certifier.step(rig.signal))).to.equal("SIGNER_UNAVAILABLE");
    await certifier.submit(rig.signal);
    expect(await fixture.rollup.isCertified(layer2.latest.hash)).to.equal(true);
  });

  it("keeps signing new batches while its submission transaction is stuck waiting for a remote signer", async () => {
    const { fixture, layer2 } = await loadFixture(twoBatches);
    const rig = await ChallengerRig.start(fixture);
    await rig.node.step(rig.signal);
    const { node, reader, store } = rig;
    const target = { chainId: 31_337n, rollup: (await fixture.rollup.getAddress()).toLowerCase() };
    const keys = fixture.wallets.map(({ privateKey }) => new KeySigner(privateKey));
    const certificate = { batchHash: layer2.latest.hash, number: 2n, epoch: 1n };
    for (const key of keys) await store.rollup.sign(target, certificate, key);
    const { promise: submitted, resolve: onSubmit } = Promise.withResolvers<void>();
    const signed: bigint[] = [];
    const certifier = new Certifier(target, {
      node,
      reader,
      store,
      clock: { monotonic: () => 0 },
      emit: () => undefined,
      staggerMs: 0,
      epochs: new CertifierEpochs(await fixture.gateway.getAddress(), reader),
      view: new RollupView(target.rollup, reader),
      signers: [{ address: keys[0]!.address, sign: async ({ number }) => signed.push(number) }],
      txManager: {
        address: rig.txManager.address,
        recover: async (signal) => signal,
        submit: () => new Promise(() => onSubmit()),
      },
    });
    await certifier.step(rig.signal);
    void certifier.submit(rig.signal);
    await submitted;
    await layer2.deposit(0, 1_000n);
    await layer2.post(await layer2.draft([bodyOf(layer2, 1)]));
    await node.step(rig.signal);
    await certifier.step(rig.signal);
    expect(signed).to.deep.equal([1n, 2n, 3n]);
  });

  it("rejects a peer's certificate that is forged, has the wrong batch number or is signed by a non-validator", async () => {
    const { fixture } = await loadFixture(twoBatches);
    const rig = await ChallengerRig.start(fixture);
    await rig.node.step(rig.signal);
    const { node, reader, store } = rig;
    const target = { chainId: 31_337n, rollup: (await fixture.rollup.getAddress()).toLowerCase() };
    const epochs = new CertifierEpochs(await fixture.gateway.getAddress(), reader);
    const view = new RollupView(target.rollup, reader);
    const events: FollowerEvent[] = [];
    const emit = (event: FollowerEvent): void => void events.push(event);
    const certifier = new Certifier(target, { node, epochs, view, reader, store, clock: { monotonic: () => 0 }, emit });
    const { batch, hash } = node.replica.at;
    const certificate = { batchHash: hash, number: batch.number, epoch: 1n };
    const stranger = new KeySigner(Wallet.createRandom().privateKey);
    const member = new KeySigner((fixture.wallets[0] as Wallet).privateKey);
    const signature = stranger.signCertificate(certificate, target);
    const peer: CertificatePeer = {
      publicUrl: "memory",
      certificates: () =>
        Promise.resolve([
          { ...certificate, signer: stranger.address, signature },
          { ...certificate, signer: member.address, signature },
          { ...certificate, number: 1n, signer: member.address, signature },
        ]),
    };
    await new CertificateCollector(target, peer, { node, certifier, epochs, store, emit }).step(rig.signal);
    const reasons = events.flatMap((event) => (event.kind === "peer_misbehaved" ? [event.reason] : []));
    expect(reasons).to.deep.equal(["not a member", "forged", "wrong number"]);
    expect(await store.rollup.certificates(target, 0n, { own: false, limit: 9 })).to.deep.equal([]);
  });

  it("collects peers' signatures for a batch again if the batch was certified and that certification is later undone", async () => {
    const { fixture } = await loadFixture(twoBatches);
    const rig = await ChallengerRig.start(fixture);
    await rig.node.step(rig.signal);
    const { node, reader, store } = rig;
    const target = { chainId: 31_337n, rollup: (await fixture.rollup.getAddress()).toLowerCase() };
    const epochs = new CertifierEpochs(await fixture.gateway.getAddress(), reader);
    const member = new KeySigner((fixture.wallets[0] as Wallet).privateKey);
    const batches = [...node.replica.batches].slice(1);
    const certificates = batches.map(({ batch, hash }) => {
      const certificate = { batchHash: hash, number: batch.number, epoch: 1n };
      return { ...certificate, signer: member.address, signature: member.signCertificate(certificate, target) };
    });
    const peer: CertificatePeer = {
      publicUrl: "memory",
      certificates: async ({ after }) => certificates.filter(({ number }) => number > after),
    };
    const collected: number[] = [];
    const emit = (event: FollowerEvent): void => {
      if (event.kind === "certificates_collected") collected.push(event.signatures);
    };
    const certifier = { pending: batches };
    const collector = new CertificateCollector(target, peer, { node, certifier, epochs, store, emit });
    // The first one is certified, and that is undone later.
    for (const pending of [batches, batches, batches.slice(1), batches]) {
      certifier.pending = pending;
      await collector.step(rig.signal);
    }
    expect(collected).to.deep.equal([2, 1]);
  });

  it("throws SIGNING_CONFLICT for a batch whose number it has already signed with another hash, in any epoch [FOLLOWER-5, STORE-5]", async () => {
    const store = await Store.open({ sqlite: ":memory:" });
    const target = { chainId: 31_337n, rollup: `0x${"cd".repeat(20)}` };
    const signer = new KeySigner(Wallet.createRandom().privateKey);
    const one = `0x${"11".repeat(32)}`;
    const other = `0x${"22".repeat(32)}`;
    const first = await store.rollup.sign(target, { batchHash: one, number: 5n, epoch: 1n }, signer);
    expect(await store.rollup.sign(target, { batchHash: one, number: 5n, epoch: 1n }, signer)).to.deep.equal(first);
    await store.rollup.sign(target, { batchHash: one, number: 5n, epoch: 2n }, signer);
    for (const epoch of [1n, 2n, 3n]) {
      const rejected = await store.rollup
        .sign(target, { batchHash: other, number: 5n, epoch }, signer)
        .catch((e: unknown) => e);
      expect(rejected).to.be.instanceOf(RelayerError).with.property("code", "SIGNING_CONFLICT");
    }
    expect(await store.rollup.certificates(target, 4n, { own: true, limit: 9 })).to.have.length(2);
    await store.close();
  });
});
