import { expect } from "chai";
import { formatEther, parseEther, toQuantity } from "ethers";
import type { Browser, Page } from "playwright-core";
import type { Playground } from "../../devnet/playground";
import { DELEGATION } from "../../protocol/abi/delegation";
import { expectAccessible } from "./audit";
import {
  SLOW,
  act,
  button,
  delegate,
  fillBridge,
  open,
  position,
  region,
  see,
  sendAcross,
  useTestWallet,
} from "./holder";
import { newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { follow, mark, sitDown } from "./table";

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
    expect(await page.getByRole("link", { name: "MetaMask" }).getAttribute("href")).to.match(
      /\/dapp\/localhost:\d+\/wallet$/,
    );
    expect(await button(page, "Test wallet").count()).to.equal(0);
    await page.unrouteAll({ behavior: "wait" });
  });

  it("pledges a node, delegates COS, and sends a token to the other chain", async () => {
    address = await useTestWallet(page);
    await see(region(page, "Home"), "110 BNB");
    await expectAccessible(page);
    await sendAcross(await fillBridge(page, "GOLD: Home → Away", "40"));
    await position(page, "40 GOLD to Away").waitFor();
    await expectAccessible(page);
    await open(page, "Pledge");
    await act(button(page, /^Lock 1 BNB/));
    await delegate(page, "1000");
    await position(page, "1,000 COS with validator").waitFor();
    await expectAccessible(page);
    expect(await button(page, /^Lock 100 BNB/).count()).to.equal(
      Number(await local.network.home.deployment.nodeStaking?.coreOpen()),
    );
  });

  it("lets two years pass, claims both rewards, and withdraws the node", async () => {
    // Leaves the sequencer a batch of the old time.
    await page.request.post("/sponsor/coins", { data: { address } });
    await act(button(page, "Let two years pass"));
    const node = position(page, "Cellular node");
    await button(node, /^Lock again until/).waitFor();
    await act(button(node, /^Claim/));
    await act(button(node, "Withdraw 1 BNB"));
    await act(button(position(page, "with validator"), /^Claim/));
    await act(button(page, /^Undelegate/));
    expect(Number(formatEther(await local.network.home.provider.getBalance(address)))).to.be.within(109.99, 110);
    await open(page, "Wallet");
    await see(region(page, "Layer 2"), /^1 BNB/);
    await see(region(page, "History"), "+1 BNB");
  });

  it("lets 15 more days pass, and still brings the token back and plays on layer 2", async () => {
    await act(button(page, "Let 15 days pass"));
    await sendAcross(await fillBridge(page, "GOLD: Away → Home", "40"));
    const friend = await newPerson(browser, local.pages.url);
    await follow(page, await sitDown(friend.page, "tic-tac-toe"));
    await mark(friend.page, 4);
    await see(page, /^Your move, until/);
    await friend.leave();
    await open(page, "Bridge");
    await position(page, "40 GOLD to Home").getByText("Arrived.").waitFor(SLOW);
    expect(await local.tokens.gold.home.balanceOf(address)).to.equal(parseEther("100"));
  });

  it("is told of a slash, and withdraws what is left", async () => {
    const { node, provider, deployment } = local.network.home;
    const [from, to] = [deployment.validatorRegistry?.target, deployment.delegation?.target];
    const data = DELEGATION.encodeFunctionData("slash", [
      (await deployment.validatorRegistry?.operators())?.[0],
      2_000,
    ]);
    await node.rpc("hardhat_setBalance", [from, toQuantity(parseEther("1"))]);
    await node.rpc("hardhat_impersonateAccount", [from]);
    await provider.waitForTransaction(await node.rpc<string>("eth_sendTransaction", [{ from, to, data }]));
    await open(page, "Pledge");
    await see(position(page, "800 COS leaving"), "This validator was slashed by 20 %");
    await act(button(page, "Withdraw 800 COS"));
    await position(page, "leaving").waitFor({ state: "detached" });
  });
});
