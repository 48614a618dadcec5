import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, parseEther, type HDNodeWallet, type Signer } from "ethers";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { pause } from "../../../sdk/chain/pause";
import { SdkError } from "../../../sdk/errors";
import type { LedgerAccount } from "../../../sdk/layer2/ledgerAccount";
import { Layer2, type Exit } from "../../../sdk/layer2/layer2";
import { ASSET } from "../../../sdk/layer2/rollupClient";
import type { Fetch } from "../../../sdk/transport/fetch";
import { startLayer2, type RunningLayer2 } from "../../support/scenes/layer2";
import { running } from "../../tasks/support";

const WAIT = AbortSignal.timeout(240_000);

describe("Layer2, with the contracts and a sequencer", () => {
  let deployment: Deployment;
  let local: RunningLayer2;
  let layer2: Layer2;
  let rollup: string;
  let alice: HDNodeWallet;
  let payer: Signer;
  let account: LedgerAccount;

  before(async () => {
    ({ deployment } = await running());
    local = await startLayer2(deployment);
    rollup = (await deployment.rollup?.rollup.getAddress()) ?? "";
    layer2 = await Layer2.connect(rollup, local.url, ethers.provider, fetch);
    payer = (await ethers.getSigners())[1] as Signer;
    alice = Wallet.createRandom(ethers.provider);
    await setBalance(alice.address, parseEther("10"));
  });
  after(() => local?.stop());

  it("refuses the sequencer of another rollup", async () => {
    const other: Fetch = async (url, init) => {
      const response = await fetch(url, init);
      const text = (await response.text()).replace(rollup.toLowerCase(), alice.address.toLowerCase());
      return { ok: response.ok, status: response.status, text: async () => text };
    };
    const error = await Layer2.connect(rollup, local.url, ethers.provider, other).catch((cause: unknown) => cause);
    expect(error).to.be.instanceOf(SdkError).and.to.have.property("code", "OTHER_ROLLUP");
  });

  it("opens an account by the first deposit", async () => {
    expect(await layer2.account(alice)).to.equal(undefined);
    account = await layer2.deposit(alice, ASSET.BNB, parseEther("2"), WAIT);
    expect(await account.balance(ASSET.BNB)).to.include({ amount: parseEther("2") });
    expect((await layer2.account(alice))?.index).to.equal(account.index);
  });

  it("adds later deposits to the account that is there", async () => {
    const again = await layer2.deposit(alice, ASSET.BNB, parseEther("0.5"), WAIT);
    expect(again.index).to.equal(account.index);
    const { leaves } = await layer2.sequencer.leavesOf(alice.address.toLowerCase());
    expect(leaves.map(({ kind }) => kind)).to.deep.equal(["Account", "Balance"]);
    expect(await account.balance(ASSET.BNB)).to.include({ amount: parseEther("2.5") });
  });

  it("withdraws until layer 1 has paid", async () => {
    const had = await ethers.provider.getBalance(alice.address);
    const paid = layer2.withdraw(account, ASSET.BNB, parseEther("1"), payer, WAIT);
    await passWindow(await nextExit());
    await paid;
    expect((await ethers.provider.getBalance(alice.address)) - had).to.equal(parseEther("1"));
    expect(await layer2.unpaid(alice.address)).to.deep.equal([]);
  });

  it("goes on with a withdrawal that a closed page began", async () => {
    const page = new AbortController();
    const paid = layer2.withdraw(account, ASSET.BNB, parseEther("0.25"), payer, page.signal).catch(() => "closed");
    const exit = await nextExit();
    page.abort();
    expect(await paid).to.equal("closed");
    await passWindow(exit);
    const had = await ethers.provider.getBalance(alice.address);
    await layer2.claim(exit, payer, WAIT);
    expect((await ethers.provider.getBalance(alice.address)) - had).to.equal(parseEther("0.25"));
  });

  it("does not wait for a withdrawal that was rolled back", async () => {
    const [exit] = await layer2.sequencer.exitsOf(alice.address.toLowerCase());
    const lost = { ...(exit as Exit), amount: 1n };
    const error = await layer2.claim(lost, payer, WAIT).catch((cause: unknown) => cause);
    expect(error).to.be.instanceOf(SdkError).and.to.have.property("code", "TRANSACTION_LOST");
  });

  async function nextExit(): Promise<Exit> {
    for (;;) {
      const [exit] = await layer2.unpaid(alice.address);
      if (exit !== undefined) return exit;
      await pause(50, WAIT);
    }
  }

  /** Moves the clocks past the challenge window of the batch that has the withdrawal. */
  async function passWindow({ index }: Exit): Promise<void> {
    while ((await layer2.sequencer.proof(index, "posted")) === undefined) await pause(50, WAIT);
    await local.wait((await deployment.rollup?.rollup.CHALLENGE_SECONDS()) ?? 0n);
  }
});
