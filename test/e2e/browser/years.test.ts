import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet, ZeroHash, formatEther, id, parseEther } from "ethers";
import type { Browser, Page } from "playwright-core";
import { AMPLE_GAS } from "../../../devnet/economy";
import { ACCOUNTS } from "../../../devnet/network";
import { until } from "../../../devnet/site/passTime";
import type { Playground } from "../../../devnet/site/playground";
import { headerDigest } from "../../../protocol/crosschain/header";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { expectAccessible, picture } from "./audit";
import {
  SLOW,
  act,
  balance,
  button,
  delegate,
  fillBridge,
  open,
  position,
  region,
  see,
  sendAcross,
  useWallet,
  whileWatching,
} from "./holder";
import { newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { follow, mark, sitDown } from "./table";

const A_DAY_OF_PERIODS = 1_440n;

/** It moves the shared network's clocks, so it runs last. */
describe("A newcomer with nothing but a phone's browser", () => {
  let browser: Browser;
  let local: Playground;
  let person: Person;
  let page: Page;
  let address: string;

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
    person = await newPerson(browser, local.pages.url, "phone");
    page = person.page;
  });

  after(async () => {
    try {
      await person.leave();
    } finally {
      await browser.close();
    }
  });

  it("gets links to wallets, and no test wallet where a chain is public", async () => {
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

  it("pledges a node, delegates COS, and sends a token to the other chain", async () => {
    address = await useWallet(page);
    await open(page, "Wallet");
    await see(balance(page, "On Home"), "110 BNB");
    await expectAccessible(page);
    await sendAcross(await fillBridge(page, "GOLD: Home → Away", "40"));
    await position(page, "40 GOLD to Away").waitFor();
    await expectAccessible(page);
    await open(page, "Earn", "Nodes");
    await act(button(page, /^Lock 1 BNB/));
    expect(await button(page, /^Lock 100 BNB/).count()).to.equal(
      Number(await local.network.home.deployment.nodeStaking?.coreOpen()),
    );
    await delegate(page, "1000", (await local.network.home.deployment.validatorRegistry?.operators())?.[0]);
    await position(page, "1,000 COS with validator").waitFor();
    await expectAccessible(page);
  });

  it("lets two years pass, claims both rewards, and withdraws the node", async () => {
    // A validator misses the last sample, and has no time to add its signature. Moving the clock resumes its relayer.
    const { home, away, relayers } = local.network;
    const liveness = home.deployment.liveness!;
    const periodBefore = await liveness.openPeriod();
    relayers[0]!.signal("SIGSTOP");
    const paused = await home.provider.getBlockNumber();
    const alice = home.account(ACCOUNTS.alice);
    alice.reset();
    const recipient = interoperableAddress(BigInt(away.node.chainId), await alice.getAddress());
    const gold = local.tokens.gold.home.connect(alice);
    // Earlier tests raise the lane's fee.
    const paid = { ...AMPLE_GAS, value: await gold.qcpFee(away.node.chainId) };
    let sentIn: bigint | undefined;
    await until("a sample", async () => {
      if ((await liveness.lastSampledBlock()) > paused) return true;
      // Only a header of the current epoch is sampled, and one ends every five minutes.
      const epoch = await home.deployment.gateway.currentEpoch();
      if (epoch !== sentIn) await (await gold.qcpExchange(recipient, 1n, paid)).wait();
      sentIn = epoch;
      return false;
    });
    // Leaves the sequencer a batch of the old time.
    await page.request.post("/sponsor/coins", { data: { address } });
    await page.goto("/account");
    await act(button(page, "Let two years pass"));
    await open(page, "Earn");
    const closed = await liveness.queryFilter(liveness.filters.PeriodClosed(), paused);
    const paying = closed.find(({ args }) => args.period > periodBefore + A_DAY_OF_PERIODS && args.signed.length > 0);
    expect(paying?.args.signed).to.have.lengthOf(relayers.length);
    const node = position(page, "Cellular node");
    await button(node, "Withdraw 1 BNB").waitFor();
    await act(button(node, /^Claim/));
    await button(node, /^Lock again until/).waitFor();
    await act(button(node, "Withdraw 1 BNB"));
    await act(button(position(page, "with validator"), /^Claim/));
    await act(button(page, /^Undelegate/));
    expect(Number(formatEther(await home.provider.getBalance(address)))).to.be.within(109.99, 110);
    await open(page, "Wallet");
    await see(balance(page, "Ready to play"), /^1 BNB/);
    await see(region(page, "Activity"), "+1 BNB");
  });

  it("lets 15 more days pass, and still brings the token back and plays on layer 2", async () => {
    await page.goto("/account");
    await act(button(page, "Let 15 days pass"));
    await sendAcross(await fillBridge(page, "GOLD: Away → Home", "40"));
    const friend = await newPerson(browser, local.pages.url);
    await follow(page, await sitDown(friend.page, "tic-tac-toe"));
    await mark(friend.page, 4);
    await see(page, /^Your move, until/);
    await friend.leave();
    await open(page, "Wallet");
    await position(page, "40 GOLD to Home").getByText("Arrived.").waitFor(SLOW);
    expect(await local.tokens.gold.home.balanceOf(address)).to.equal(parseEther("100"));
  });

  it("is told of a slash, and withdraws what is left", async () => {
    const { home, away, relayers } = local.network;
    const registry = home.deployment.validatorRegistry!;
    const { signer } = await registry.operatorOf((await registry.operators())[0]!);
    const keys = relayers.map(({ directory }) => {
      const read = (file: string): string => readFileSync(join(directory, file), "utf8");
      return Wallet.fromEncryptedJsonSync(read("signer.json"), read("password"));
    });
    const { signingKey } = keys.find((key) => key.address === signer)!;
    const target = { chainId: BigInt(away.node.chainId), gateway: await away.deployment.gateway.getAddress() };
    const signed = (acc: string) => {
      const header = { source: 31_337n, sourceBlock: 1n, epoch: 1n, toSeq: 7n, acc, ackSeq: 0n, resAcc: ZeroHash };
      return { header, signature: signingKey.sign(headerDigest(header, target)).compactSerialized };
    };
    const slashing = home.deployment.slashing!.connect(home.account(ACCOUNTS.bob));
    await (await slashing.proveMessages(target, signed(id("one")), signed(id("other")), AMPLE_GAS)).wait();
    await open(page, "Earn");
    await see(position(page, "800 COS leaving"), "This validator was slashed by 20 %");
    await act(button(page, "Withdraw 800 COS"));
    await position(page, "leaving").waitFor({ state: "detached" });
  });

  it("finds the slash in the explorer, with both headers that the validator signed", async () => {
    await page.goto("/explorer/validators");
    await whileWatching(
      page,
      region(page, "Slashings")
        .getByText(/^100 BNB and [\d,.]+ COS$/)
        .waitFor(SLOW),
    );
    await region(page, "Validators").getByText("slashed", { exact: true }).waitFor(SLOW);
    await expectAccessible(page);
    await region(page, "Slashings").scrollIntoViewIfNeeded();
    await picture(page, "slashings-phone");
    await page.getByRole("link", { name: "What it signed" }).click();
    await page.reload();
    await page.getByRole("heading", { name: "A validator signed two different sequences of messages" }).waitFor();
    await see(page, id("other"));
    const differing = page.locator(".details > div").filter({ hasText: "differs" });
    expect(await differing.locator("code").allInnerTexts()).to.deep.equal([id("one"), id("other")]);
    await expectAccessible(page);
    await picture(page, "slashing-phone");
  });
});
