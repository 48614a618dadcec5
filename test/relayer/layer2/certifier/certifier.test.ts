import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { Certifier, type CertifierKey } from "../../../../relayer/layer2/certifier/certifier";
import { CertifierEpochs } from "../../../../relayer/layer2/certifier/certifierEpochs";
import { RollupView } from "../../../../relayer/layer2/contract/rollupView";
import { KeySigner } from "../../../../runtime/config/keystore";
import { messagesEvidence } from "../../../support/contracts/validators";
import { ChallengerRig } from "../../../support/layer2/adversary";
import { deployMainnetRollup } from "../../../support/scenes/mainnetRollup";

describe("Certifier", () => {
  it("submits no certificate while the current epoch has a slashed key, and certifies the batch in the next epoch", async () => {
    const fixture = await loadFixture(deployMainnetRollup);
    const { rollup, gateway, deployment, attesters } = fixture;
    const { node, reader, txManager, store, signal } = await ChallengerRig.start(fixture);
    const target = { chainId: 31_337n, rollup: (await rollup.getAddress()).toLowerCase() };
    const shared = {
      node,
      reader,
      txManager,
      store,
      epochs: new CertifierEpochs(await gateway.getAddress(), reader),
      view: new RollupView(target.rollup, reader),
      clock: { monotonic: () => 0 },
      emit: () => undefined,
      staggerMs: 0,
    };
    // The four honest validators share a store, which replaces the collection of their signatures.
    const certifiers = attesters.slice(1).map(({ privateKey }) => {
      const key = new KeySigner(privateKey);
      const signer: CertifierKey = { address: key.address, sign: (made) => store.rollup.sign(target, made, key) };
      return new Certifier(target, { ...shared, signers: [signer] });
    });
    const poll = async (): Promise<void> => {
      await node.step(signal);
      for (const certifier of certifiers) await certifier.step(signal);
      for (const certifier of certifiers) await certifier.submit(signal);
    };

    await deployment.slashing!.proveMessages(...messagesEvidence(attesters[0]!));
    await poll();
    await poll();
    const { hash } = node.replica.at;
    expect(await store.rollup.signaturesOf(target, hash, 1n)).to.have.lengthOf(4);
    expect(await ethers.provider.getTransactionCount(txManager.address)).to.equal(0);

    await deployment.validatorRegistry!.publishEpoch();
    await poll();
    const logs = await rollup.queryFilter(rollup.filters.BatchCertified());
    expect(logs.map(({ args }) => [...args])).to.deep.equal([[1n, hash, 2n]]);
    expect(await ethers.provider.getTransactionCount(txManager.address)).to.equal(1);
    await store.close();
  });
});
