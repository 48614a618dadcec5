import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet, ZeroAddress, ZeroHash, id, parseEther } from "ethers";
import type { Browser, Page } from "playwright-core";
import { AMPLE_GAS } from "../../../devnet/economy";
import { ACCOUNTS } from "../../../devnet/network";
import type { Playground } from "../../../devnet/site/playground";
import { headerDigest } from "../../../protocol/crosschain/header";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { fileIdOf } from "../../../protocol/files/blocks";
import { mined } from "../../../sdk/chain/mined";
import { requestFunds } from "../../../sdk/site/sponsor";
import { accountOf } from "../../support/localAccounts";
import { until } from "../../support/until";
import { audit, expectAccessible, picture } from "./audit";
import {
  SLOW,
  act,
  balance,
  button,
  delegate,
  fillBridge,
  link,
  open,
  position,
  region,
  see,
  sendAcross,
  useWallet,
  whileWatching,
} from "./holder";
import { InstalledWallet } from "./installedWallet";
import { newPerson, startBrowser, type Person } from "./person";
import { playgroundForTimeTravel } from "./playground";
import { mark, meet, turn } from "./table";

const A_DAY_OF_PERIODS = 1_440n;

describe("Web app: a new user on a phone over four years", () => {
  let browser: Browser;
  let local: Playground;
  let person: Person;
  let page: Page;
  let address: string;

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playgroundForTimeTravel({ mustBeIntact: true })]);
    person = await newPerson(browser, local.webApp.url, "phone");
    page = person.page;
  });

  after(() => person.leave().finally(() => browser.close()));

  it("links to wallet apps and hides the test wallet if the network includes a public chain", async () => {
    await page.route("**/network", async (route) =>
      route.fulfill({ body: (await (await route.fetch()).text()).replaceAll(":31338", ":56") }),
    );
    await page.goto("/wallet");
    await button(page, "Sign in").click();
    await page.getByText("My wallet is not listed").click();
    expect(await page.getByRole("link", { name: "MetaMask" }).getAttribute("href")).to.match(
      /\/dapp\/localhost:\d+\/wallet$/,
    );
    expect(await button(page, "Test wallet").count()).to.equal(0);
    await page.unrouteAll({ behavior: "wait" });
  });

  it("stakes a cellular node, delegates COS and bridges a token to the remote chain", async () => {
    address = await useWallet(page);
    await open(page, "Wallet");
    await see(balance(page, "On Home"), "110 BNB");
    await expectAccessible(page);
    await sendAcross(await fillBridge(page, "GOLD: Home → Remote", "40"));
    await position(page, "40 GOLD to Remote").waitFor();
    await expectAccessible(page);
    await open(page, "Earn", "Nodes");
    await act(button(page, /^Stake 1 BNB/));
    const isOpen = await local.network.home.deployment.nodeStaking?.coreOpen();
    await see(region(page, "Core node"), isOpen ? "Stake 100 BNB" : "Core nodes open once");
    await delegate(page, "1000", (await local.network.home.deployment.validatorRegistry?.operators())?.[0]);
    await position(page, "1,000 COS delegated to").waitFor();
    await expectAccessible(page);
  });

  it("claims staking rewards, delegation rewards and revenue after two years, and restakes the cellular node", async () => {
    // A validator misses the last sample, and has no time to add its signature. Moving the clock restarts its relayer.
    const { home, remote, relayers } = local.network;
    const liveness = home.deployment.liveness!;
    const periodBefore = await liveness.openPeriod();
    relayers[0]!.signal("SIGSTOP");
    const paused = await home.provider.getBlockNumber();
    const alice = home.account(ACCOUNTS.alice);
    alice.reset();
    const recipient = interoperableAddress(BigInt(remote.node.chainId), await alice.getAddress());
    const gold = local.tokens.gold.home.connect(alice);
    const paid = { ...AMPLE_GAS, value: await gold.qcpFee(remote.node.chainId) };
    let sentIn: bigint | undefined;
    await until(
      "a liveness check samples a later block",
      async () => {
        if ((await liveness.lastCheckedBlock()) > paused) return true;
        // Only a header of the current epoch is sampled, and one ends every five minutes.
        const epoch = await home.deployment.gateway.currentEpoch();
        if (epoch !== sentIn) await mined(gold.qcpExchange(recipient, 1n, paid));
        sentIn = epoch;
        return false;
      },
      SLOW,
    );
    const { registry, revenue } = home.deployment.games!;
    const studio = home.account(ACCOUNTS.bob);
    const value = parseEther("10");
    studio.reset();
    await mined(registry.connect(studio).registerGame((await registry.gameOf(1)).rules, 0, 100_000, "", 0));
    await mined(
      revenue.connect(studio).credit(await registry.gameCount(), ZeroAddress, value, { ...AMPLE_GAS, value }),
    );
    // Leaves the sequencer a batch of the old time.
    await requestFunds({ origin: new URL(page.url()).origin, fetcher: fetch }, address);
    await page.goto("/account");
    await act(button(page, "Skip 2 years"));
    await open(page, "Earn");
    const closed = await liveness.queryFilter(liveness.filters.PeriodClosed(), paused);
    const paying = closed.find(({ args }) => args.period > periodBefore + A_DAY_OF_PERIODS && args.signed.length > 0);
    expect(paying?.args.signed).to.have.lengthOf(relayers.length);
    const node = position(page, "Cellular node");
    await button(node, "Withdraw 1 BNB").waitFor();
    await act(button(node, /^Claim/));
    await act(button(page, "Settle past weeks"));
    const before = await home.provider.getBalance(address);
    await act(button(page, /^Claim [\d.]+ BNB$/));
    expect((await home.provider.getBalance(address)) > before).to.equal(true);
    await see(region(page, "Network totals").locator("div", { hasText: "revenue" }), /BNB$/);
    await act(button(node, /^Restake until/));
    await see(node, "Locked until");
    await act(button(position(page, "delegated to"), /^Claim/));
    await act(button(page, /^Undelegate/));
    await open(page, "Wallet");
    await see(balance(page, "Game balance"), /^1 BNB/);
    await see(region(page, "Activity"), "+1 BNB");
  });

  it("withdraws the cellular node after two more years, and can still bridge the token back and play on L2", async () => {
    await page.goto("/account");
    await act(button(page, "Skip 2 years"));
    await open(page, "Earn");
    const { provider } = local.network.home;
    const before = await provider.getBalance(address);
    await act(button(page, "Withdraw 1 BNB"));
    expect((await provider.getBalance(address)) - before > parseEther("0.999")).to.equal(true);
    await sendAcross(await fillBridge(page, "GOLD: Remote → Home", "40"));
    const friend = await newPerson(browser, local.webApp.url);
    const [first, second] = await meet(friend.page, page, "tic-tac-toe");
    await mark(first, 4);
    await turn(second);
    await friend.leave();
    await page.goto("/wallet");
    await position(page, "40 GOLD to Home").getByText("Arrived.").waitFor(SLOW);
    expect(await local.tokens.gold.home.balanceOf(address)).to.equal(parseEther("100"));
  });

  it("lets other accounts claim an airdrop and release vested COS", async () => {
    const { home } = local.network;
    for (const [index, label] of [
      [9, "Claim 500 COS"],
      [ACCOUNTS.multisig, /^Release/],
    ] as const) {
      const other = await newPerson(browser, local.webApp.url, "phone");
      const key = accountOf(index);
      Object.assign(await new InstalledWallet(other.context, local.network).install("Own"), { key });
      await other.page.goto("/earn");
      await button(other.page, "Sign in").click();
      await button(other.page, "Own").click();
      await other.page.getByRole("link", { name: /^Inbox/ }).click();
      await region(other.page, "Ready to claim").waitFor();
      const before = await local.tokens.cos.home.balanceOf(key.address);
      await act(button(other.page, label).first());
      expect((await local.tokens.cos.home.balanceOf(key.address)) - before >= parseEther("500")).to.equal(true);
      home.account(index).reset();
      await other.leave();
    }
  });

  it("shows that the user's validator was slashed, and withdraws the remaining delegation", async () => {
    const { home, remote, relayers } = local.network;
    const registry = home.deployment.validatorRegistry!;
    const { signer } = await registry.operatorOf((await registry.operators())[0]!);
    const keys = relayers.map(({ directory }) => {
      const read = (file: string): string => readFileSync(join(directory, file), "utf8");
      return Wallet.fromEncryptedJsonSync(read("signer.json"), read("password"));
    });
    const { signingKey } = keys.find((key) => key.address === signer)!;
    const target = { chainId: BigInt(remote.node.chainId), gateway: await remote.deployment.gateway.getAddress() };
    const signed = (acc: string) => {
      const header = { source: 31_337n, sourceBlock: 1n, epoch: 1n, toSeq: 7n, acc, ackSeq: 0n, resAcc: ZeroHash };
      return { header, signature: signingKey.sign(headerDigest(header, target)).compactSerialized };
    };
    const slashing = home.deployment.slashing!.connect(home.account(ACCOUNTS.bob));
    await mined(slashing.proveMessages(target, signed(id("one")), signed(id("other")), AMPLE_GAS));
    await open(page, "Earn");
    await see(position(page, "800 COS unbonding"), "This validator has been slashed by 20%");
    await act(button(page, "Withdraw 800 COS"));
    await position(page, "unbonding").waitFor({ state: "detached" });
  });

  it("shows the slashing in the explorer with both conflicting lane headers", async () => {
    await page.goto("/explorer/validators");
    await whileWatching(
      page,
      region(page, "Slashings")
        .getByText(/^100 BNB and [\d,.]+ COS$/)
        .waitFor(SLOW),
    );
    await whileWatching(page, region(page, "Validators").getByText("slashed", { exact: true }).waitFor(SLOW));
    await expectAccessible(page);
    await region(page, "Slashings").scrollIntoViewIfNeeded();
    await picture(page, "slashings-phone");
    await page.getByRole("link", { name: "View evidence" }).click();
    await page.reload();
    await page.getByRole("heading", { name: "A validator signed two different sequences of messages" }).waitFor();
    await see(page, id("other"));
    const differing = page.locator(".details > div").filter({ hasText: "differs" });
    expect(await differing.locator("code").allInnerTexts()).to.deep.equal([id("one"), id("other")]);
    await audit(page, "slashing-phone");
  });
});

/** It moves the home chain's clock by a week, which layer 2 does not survive. */
describe("Web app: complaints about files", () => {
  it("lets a user report a file and an arbiter uphold the complaint a week later, after which the file's URL responds with 410", async () => {
    const [browser, local] = await Promise.all([startBrowser(), playgroundForTimeTravel()]);
    try {
      const { home } = local.network;
      const { cid } = fileIdOf(Buffer.from("a stolen model"));
      const plaintiff = await newPerson(browser, local.webApp.url, "phone");
      const arbiter = await newPerson(browser, local.webApp.url);
      const { page } = plaintiff;
      await useWallet(page);
      await page.goto(`/complaints?subject=${cid}`);
      await page.getByLabel("Your reason").fill("<b>It is mine.</b>");
      await act(button(page, "File complaint for 100 COS"));
      await link(page, "Complaint 1").waitFor(SLOW);
      await expectAccessible(page);
      await link(page, "Complaint 1").click();
      await see(page, "<b>It is mine.</b>");
      await page.getByLabel("Your response").fill("Here is the proof.");
      await act(button(page, "Post response"));
      await page.locator(".statement").getByText("Here is the proof.").waitFor(SLOW);
      await expectAccessible(page);

      // They would freeze a layer 2 that seems silent for a week, at any moment of what follows.
      for (const relayer of local.network.relayers) relayer.signal("SIGSTOP");
      await home.node.rpc("evm_increaseTime", [7 * 86_400]);
      await home.node.rpc("evm_mine");
      const wallet = await new InstalledWallet(arbiter.context, local.network).install("Own");
      Object.assign(wallet, { key: accountOf(ACCOUNTS.multisig) });
      await arbiter.page.goto("/complaints/1");
      await button(arbiter.page, "Sign in").click();
      await button(arbiter.page, "Own").click();
      await arbiter.page.getByLabel("Your ruling").selectOption("Uphold: block permanently");
      await expectAccessible(arbiter.page);
      await act(button(arbiter.page, "Submit ruling"));

      await page.getByText("It is blocked permanently.").waitFor(SLOW);
      await until(
        "the file server refuses the file",
        async () => (await page.request.get(`/files/${cid}`)).status() === 410,
        SLOW,
      );
      await link(page, "Appeal").click();
      await button(page, "Appeal for 100 COS").waitFor();
      for (const person of [plaintiff, arbiter]) await person.leave();
    } finally {
      for (const relayer of local.network.relayers) relayer.signal("SIGCONT");
      await browser.close();
    }
  });
});
