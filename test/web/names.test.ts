import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet } from "ethers";
import { ethers } from "hardhat";
import { nodeOf } from "../../protocol/names";
import { requireAddress } from "../../web/src/ui/review";
import { shortHex } from "../../web/src/ui/text";
import { UserFacingError } from "../../web/src/ui/userFacingError";
import { payingTo, resolveAccount } from "../../web/src/chain/receiver";
import { transact } from "../../web/src/chain/transact";
import { begunPurchase, buyName, primaryOf } from "../../web/src/features/people/names/takeName";
import { codeOf } from "../support/failures";
import { buyName as boughtFor } from "../support/scenes/buyName";
import { deployForWebApp, accountScene } from "../support/scenes/accountScene";
import { Site } from "../../web/src/chain/site";

describe("Web app: account names", () => {
  let home: Awaited<ReturnType<typeof deployForWebApp>>;
  let scene: ReturnType<typeof accountScene>;
  const commitments = async () => (await home.names!.queryFilter(home.names!.filters.NameCommitted())).length;

  beforeEach(async () => {
    home = await loadFixture(deployForWebApp);
    scene = accountScene(home);
  });

  it("rejects a recipient name that is invalid, unregistered or owned by a protocol contract", async () => {
    await boughtFor(home, "token", `${home.token.cos.target}`);
    const codes = ["\u0430da", "ada.eth", "nobody", "token", "0x12"].map((text) =>
      codeOf(resolveAccount(scene.site, text)),
    );
    expect(await Promise.all(codes)).to.deep.equal([
      "NOT_A_NAME",
      "NOT_A_NAME",
      "UNKNOWN_NAME",
      "NOT_A_RECEIVER",
      "NOT_AN_ADDRESS",
    ]);
  });

  it("never resolves a generated name, and warns about a registered name that imitates one [WEBAPP-23]", async () => {
    const { site, user, reviews } = scene;
    const attacker = Wallet.createRandom().address;
    await boughtFor(home, "brave-otter-42", attacker);
    for (const text of ["Brave Otter 42", " brave otter42", "@Brave Otter 42", "勇敢的水獭 42", "勇敢水獭４２"]) {
      expect(await codeOf(resolveAccount(site, text)), text).to.equal("GENERATED_NAME");
    }
    await payingTo(user, await resolveAccount(site, "brave-otter-42")).review({ title: "Pay", amount: null });
    expect(reviews[0]).to.include({ name: "@brave-otter-42", to: attacker });
    expect(reviews[0]?.warning).to.contain("generated name");
  });

  it("refuses to show a review that has a name but no complete address [WEBAPP-23]", () => {
    const named = { title: "Pay", name: "@ada", amount: null };
    const { address } = Wallet.createRandom();
    expect(() => requireAddress(named)).to.throw();
    expect(() => requireAddress({ ...named, to: shortHex(address) })).to.throw();
    expect(() => requireAddress({ ...named, to: address })).not.to.throw();
  });

  it("treats a pasted address as an address, even with invisible characters or a chain's prefix", async () => {
    const { address } = Wallet.createRandom();
    expect(await resolveAccount(scene.site, `\u200b${address}`)).to.deep.equal({ address });
    expect(await codeOf(resolveAccount(scene.site, `bnb:${address}`))).to.equal("NOT_AN_ADDRESS");
  });

  it("accepts only addresses on a network without the name registry", async () => {
    const { server, network, chains, contracts } = scene.site;
    const coreOnly = chains.map((chain) => ({ ...chain, optional: {} }));
    const address = Wallet.createRandom().address;
    const site = new Site(server, network, { chains: coreOnly, contracts, tokens: [] });
    await boughtFor(home, "ada", address);
    expect(await codeOf(resolveAccount(site, "@ada"))).to.equal("NOT_AN_ADDRESS");
    expect(await resolveAccount(site, address)).to.deep.equal({ address });
  });

  it("shows the name next to the address in the review, and aborts with NAME_MOVED if its owner changes before confirmation", async () => {
    const { site, user, script, reviews, prompts } = scene;
    const ada = (await ethers.getSigners())[5]!;
    const thief = Wallet.createRandom().address;
    await boughtFor(home, "ada-l", ada.address);
    const account = await resolveAccount(site, "@Ada-L");
    const call = { chainId: site.home.chainId, to: account.address, data: "0x", value: 1n };
    const pay = () =>
      codeOf(transact(payingTo(user, account), { label: "Pay", call, terms: { to: call.to, amount: null } }));
    expect(await pay()).to.equal("done");
    expect(reviews[0]).to.include({ name: "@ada-l", to: ada.address });
    script.review = () => home.names!.connect(ada).transferFrom(ada, thief, nodeOf("ada-l.cos"));
    expect([await pay(), prompts.length]).to.deep.equal(["NAME_MOVED", 1]);
  });

  it("fails with NAME_MOVED if a name's owner changes between typing it and submitting the form", async () => {
    const [ada, thief] = (await ethers.getSigners()).slice(5);
    await boughtFor(home, "ada-l", ada!.address);
    const shown = await resolveAccount(scene.site, "ada-l");
    expect(await resolveAccount(scene.site, "ada-l", shown)).to.deep.equal(shown);
    await home.names!.connect(ada).transferFrom(ada!, thief!, nodeOf("ada-l.cos"));
    expect(await codeOf(resolveAccount(scene.site, "ada-l", shown))).to.equal("NAME_MOVED");
  });

  for (const [pause, seconds, count] of [
    ["a minute, reusing the original commitment", 60, 1],
    ["a day, with a new commitment", 86_400, 2],
  ] as const) {
    it(`resumes an interrupted commit-reveal name purchase after ${pause}`, async () => {
      const { site, user } = scene;
      const closed = (): never => {
        throw new UserFacingError("CLOSED", "The page was closed.");
      };
      expect(await codeOf(buyName(user, "grace", closed))).to.equal("CLOSED");
      await time.increase(seconds);
      await buyName(user, begunPurchase(user)?.label ?? "", () => void time.increase(10));
      const outcome = [await primaryOf(site, user.address), await commitments(), begunPurchase(user)];
      expect(outcome).to.deep.equal(["grace.cos", count, undefined]);
      expect(await codeOf(buyName(user, "grace", closed))).to.equal("NAME_TAKEN");
    });
  }
});
