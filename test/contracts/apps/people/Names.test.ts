import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { BrowserProvider, EnsPlugin, Network, ZeroAddress, ZeroHash, namehash } from "ethers";
import { ethers, network } from "hardhat";
import {
  DAY,
  NAME_PRICES,
  SECRET,
  buyName,
  commitmentOf,
  consentOf,
  deployNames,
} from "../../../support/contracts/people";

const [DICE, ADA, ADA_AT_DICE] = ["dice.cos", "ada.cos", "ada.dice.cos"].map(namehash) as [string, string, string];

/** Alice holds `dice`. */
async function withDomain() {
  const fixture = await deployNames();
  await buyName(fixture.names, fixture.alice, "dice");
  return { ...fixture, giver: fixture.names.connect(fixture.alice) };
}

const loaded = () => loadFixture(withDomain);

describe("Names (.cos name service)", () => {
  it("prices a name by its length", async () => {
    const { names } = await loaded();
    const prices = ["a-z", "09x0", "a-b-c", "z".repeat(32)].map((label) => names.priceOf(label));
    expect(await Promise.all(prices)).to.deep.equal([...NAME_PRICES, NAME_PRICES[2]]);
  });

  it("reverts with InvalidLabel for a label with a wrong length, invalid characters, misplaced hyphens or a 0x prefix", async () => {
    const { names, giver, bob } = await loaded();
    const besideValid = ["ad`", "ad{", "ad/", "ad:", "a.b", "a,b"];
    for (const label of ["", "ab", "a".repeat(33), "Ada", "аda", "-ab", "ab-", "a--b", "0xa", ...besideValid]) {
      await expect(names.priceOf(label), label).to.be.revertedWithCustomError(names, "InvalidLabel").withArgs(label);
    }
    await expect(buyName(names, bob, "Ada")).to.be.revertedWithCustomError(names, "InvalidLabel");
    await expect(giver.give(DICE, "Ada", bob, 0, "0x")).to.be.revertedWithCustomError(names, "InvalidLabel");
  });

  it("registers a name to its buyer, pays its price to the treasury, and reverts with NameTaken for a second buyer [NAME-1]", async () => {
    const { names, cos, treasurer, alice, bob } = await loaded();
    const bought = await buyName(names, bob, "ada");
    await expect(bought).to.emit(names, "NameCreated").withArgs(ADA, bob, "ada.cos", NAME_PRICES[0]);
    await expect(bought).to.emit(names, "PrimaryNameSet").withArgs(bob, ADA);
    await expect(bought).to.changeTokenBalances(cos, [bob, treasurer], [-NAME_PRICES[0], NAME_PRICES[0]]);
    expect([await names.ownerOf(ADA), await names.addr(ADA)]).to.deep.equal([bob.address, bob.address]);
    expect(await names.committedAt(commitmentOf("ada", bob.address))).to.equal(0);
    await expect(buyName(names, alice, "ada"))
      .to.be.revertedWithCustomError(names, "NameTaken")
      .withArgs(ADA);
  });

  it("registers a name only from 10 seconds to a day after the buyer commits to its hash, and ignores a repeated commit in that time", async () => {
    const { names, alice, bob } = await loaded();
    const commitment = commitmentOf("ada", bob.address);
    const buyer = names.connect(bob);
    const register = async (at: number) => {
      await time.setNextBlockTimestamp(at);
      return buyer.register("ada", bob, SECRET);
    };
    await expect(buyer.commit(commitment)).to.emit(names, "NameCommitted").withArgs(commitment);
    const first = await time.latest();
    await expect(register(first + 9))
      .to.be.revertedWithCustomError(names, "CommitmentTooYoung")
      .withArgs(first + 9, first + 10);
    await time.setNextBlockTimestamp(first + DAY);
    await expect(names.commit(commitment)).not.to.emit(names, "NameCommitted");
    await expect(register(first + DAY + 1))
      .to.be.revertedWithCustomError(names, "UnknownCommitment")
      .withArgs(commitment);
    await buyer.commit(commitment);
    const second = await time.latest();
    // A watcher of the pending transaction knows the secret.
    await expect(names.connect(alice).register("ada", alice, SECRET)).to.be.revertedWithCustomError(
      names,
      "UnknownCommitment",
    );
    await expect(register(second + 10)).to.emit(names, "NameCreated");
  });

  it("shows a name as an account's primary name only if the account chose it and still owns it [NAME-2]", async () => {
    const { names, giver, alice, bob, carol } = await loaded();
    const shown = () => Promise.all([alice, bob, carol].map((account) => names.primaryOf(account)));
    await buyName(names, alice, "ada");
    await buyName(names, alice, "fool", carol.address);
    await expect(giver.give(DICE, "fool", bob, 0, "0x")).not.to.emit(names, "PrimaryNameSet");
    expect(await shown()).to.deep.equal(["dice.cos", "", ""]);
    await expect(names.connect(bob).setPrimary(ADA))
      .to.be.revertedWithCustomError(names, "NotNameHolder")
      .withArgs(bob, ADA);
    await expect(giver.setPrimary(ADA)).to.emit(names, "PrimaryNameSet").withArgs(alice, ADA);
    await giver.transferFrom(alice, bob, ADA);
    expect(await shown()).to.deep.equal(["", "", ""]);
    await names.connect(bob).setPrimary(ADA);
    await buyName(names, alice, "alice");
    expect(await shown()).to.deep.equal(["alice.cos", "ada.cos", ""]);
    await giver.setPrimary(ZeroHash);
    expect(await shown()).to.deep.equal(["", "ada.cos", ""]);
  });

  it("lets only a domain's owner issue subdomains, which cannot be taken back or have subdomains of their own [NAME-1]", async () => {
    const { names, giver, alice, bob, carol } = await loaded();
    await expect(names.connect(bob).give(DICE, "ada", bob, 0, "0x"))
      .to.be.revertedWithCustomError(names, "NotNameHolder")
      .withArgs(bob, DICE);
    await expect(giver.give(ZeroHash, "ada", bob, 0, "0x")).to.be.revertedWithCustomError(names, "NotNameHolder");
    expect(await giver.give.staticCall(DICE, "ada", bob, 0, "0x")).to.equal(ADA_AT_DICE);
    await expect(giver.give(DICE, "ada", bob, 0, "0x"))
      .to.emit(names, "NameCreated")
      .withArgs(ADA_AT_DICE, bob, "ada.dice.cos", 0);
    await expect(giver.give(DICE, "ada", alice, 0, "0x")).to.be.revertedWithCustomError(names, "NameTaken");
    await expect(giver.transferFrom(bob, alice, ADA_AT_DICE)).to.be.revertedWithCustomError(
      names,
      "ERC721InsufficientApproval",
    );
    await expect(names.connect(bob).give(ADA_AT_DICE, "eve", carol, 0, "0x"))
      .to.be.revertedWithCustomError(names, "NotADomain")
      .withArgs(ADA_AT_DICE);
  });

  it("sets a new subdomain as the recipient's primary name only with their unexpired signed consent to that name", async () => {
    const { names, giver, bob, carol } = await loaded();
    const deadline = (await time.latest()) + 100;
    const consent = await consentOf(names, bob, ADA_AT_DICE, deadline);
    for (const [label, to, until] of [
      ["eve", bob, deadline],
      ["ada", carol, deadline],
      ["ada", bob, deadline + 1],
    ] as const) {
      await expect(giver.give(DICE, label, to, until, consent))
        .to.be.revertedWithCustomError(names, "InvalidConsent")
        .withArgs(to);
    }
    await time.setNextBlockTimestamp(deadline);
    await expect(giver.give(DICE, "ada", bob, deadline, consent))
      .to.emit(names, "PrimaryNameSet")
      .withArgs(bob, ADA_AT_DICE);
    expect(await names.primaryOf(bob)).to.equal("ada.dice.cos");
    await time.setNextBlockTimestamp(deadline + 1);
    await expect(giver.give(DICE, "eve", bob, deadline, consent))
      .to.be.revertedWithCustomError(names, "ConsentExpired")
      .withArgs(deadline + 1, deadline);
  });

  it("supports forward and reverse ENS resolution through ethers", async () => {
    const { names, giver, alice, bob } = await loaded();
    await giver.give(DICE, "ada", bob, 0, "0x");
    const { chainId } = await ethers.provider.getNetwork();
    const chain = new Network("home", chainId).attachPlugin(new EnsPlugin(await names.getAddress(), Number(chainId)));
    const provider = new BrowserProvider(network.provider, chain, { staticNetwork: chain });
    const found = await Promise.all([
      ...["dice.cos", "Ada.dice.cos", "ada.cos"].map((name) => provider.resolveName(name)),
      ...[alice, bob].map(({ address }) => provider.lookupAddress(address)),
    ]).finally(() => provider.destroy());
    expect(found).to.deep.equal([alice.address, bob.address, null, "dice.cos", null]);
    expect([await names.addr(ADA), await names.nameOf(ADA)]).to.deep.equal([ZeroAddress, ""]);
  });

  it("reports the ERC-721 and ENS resolver interfaces, and returns the name in tokenURI", async () => {
    const { names } = await loaded();
    const supported = ["0x80ac58cd", "0x3b3b57de", "0x691f3431", "0x9061b923"].map((id) => names.supportsInterface(id));
    expect(await Promise.all(supported)).to.deep.equal([true, true, true, false]);
    expect(await (await fetch(await names.tokenURI(DICE))).json()).to.deep.equal({ name: "dice.cos" });
    await expect(names.tokenURI(ADA)).to.be.revertedWithCustomError(names, "ERC721NonexistentToken");
  });
});
