import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { signerWallets } from "../../support/contracts/crosschain";
import {
  RENEW_AFTER,
  admit,
  claim,
  deployPublished,
  deployRegistered,
  messagesEvidence,
  type RegistryFixture,
} from "../../support/contracts/validators";

/** Returns those of the epochs 0 to 4 that are accountable. */
async function accountableEpochs({ registry }: RegistryFixture): Promise<number[]> {
  const epochs: number[] = [];
  for (let epoch = 0; epoch <= 4; epoch++) {
    if (await registry.isAccountable(epoch)) epochs.push(epoch);
  }
  return epochs;
}

async function publishNext({ registry }: RegistryFixture): Promise<void> {
  await time.increase(RENEW_AFTER);
  await registry.publishEpoch();
}

describe("ValidatorRegistry.isAccountable (whether all signers of an epoch still have collateral to lose)", () => {
  it("returns true only for the last two published epochs [VAL-16]", async () => {
    const fixture = await loadFixture(deployRegistered);
    expect(await accountableEpochs(fixture)).to.deep.equal([]);
    for (const expected of [[1], [1, 2], [2, 3]]) {
      await publishNext(fixture);
      expect(await accountableEpochs(fixture)).to.deep.equal(expected);
    }
  });

  it("returns false for an epoch with a slashed signer, even after a newer epoch is published [VAL-16]", async () => {
    const fixture = await loadFixture(deployPublished);
    await fixture.slashing.proveMessages(...messagesEvidence(fixture.members[0]!.key));
    expect(await accountableEpochs(fixture)).to.deep.equal([]);
    await publishNext(fixture);
    expect(await accountableEpochs(fixture)).to.deep.equal([2]);
    await publishNext(fixture);
    expect(await accountableEpochs(fixture)).to.deep.equal([2, 3]);
  });

  it("returns false for the previous epoch and true for the latest if the slashed validator left between the two [VAL-16]", async () => {
    const fixture = await loadFixture(deployPublished);
    const { account, key } = fixture.members[0]!;
    await fixture.registry.connect(account).revoke();
    await publishNext(fixture);
    await fixture.slashing.proveMessages(...messagesEvidence(key));
    expect(await accountableEpochs(fixture)).to.deep.equal([2]);
  });

  it("returns false for the latest epoch and true for the previous one if the slashed validator joined between the two [VAL-16]", async () => {
    const fixture = await loadFixture(deployPublished);
    const newcomer = fixture.others[0]!;
    await admit(fixture, newcomer);
    await publishNext(fixture);
    await fixture.slashing.proveMessages(...messagesEvidence(newcomer.key, 2n));
    expect(await accountableEpochs(fixture)).to.deep.equal([1]);
  });

  for (const epoch of [1n, 2n]) {
    it(`returns false for epochs 1 and 2 if a validator changed keys between them and its key from epoch ${epoch} is slashed [VAL-16]`, async () => {
      const fixture = await loadFixture(deployPublished);
      const { registry, slashing, members } = fixture;
      const { account, address, key } = members[0]!;
      const newKey = signerWallets(1, "second")[0]!;
      await registry.connect(account).setSigner(newKey.address, await claim(registry, address, newKey));
      await publishNext(fixture);
      await slashing.proveMessages(...messagesEvidence(epoch === 1n ? key : newKey, epoch));
      expect(await accountableEpochs(fixture)).to.deep.equal([]);
    });
  }

  it("is unaffected by slashing an operator that is in neither of the last two signer sets", async () => {
    const fixture = await loadFixture(deployPublished);
    const { account, key } = fixture.members[0]!;
    await fixture.registry.connect(account).revoke();
    await publishNext(fixture);
    await publishNext(fixture);
    await fixture.slashing.proveMessages(...messagesEvidence(key));
    expect(await accountableEpochs(fixture)).to.deep.equal([2, 3]);
  });
});
