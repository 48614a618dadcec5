import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import type { Browser, Page } from "playwright-core";
import { AMPLE_GAS } from "../../../../devnet/economy";
import { ACCOUNTS } from "../../../../devnet/network";
import type { Playground } from "../../../../devnet/site/playground";
import { mined } from "../../../../sdk/chain/mined";
import { until } from "../../../support/until";
import { audit } from "../audit";
import { SLOW, act, button, delegate, link, open, pay, region, see, useWallet } from "../holder";
import { newPerson, startBrowser, type Person } from "../person";
import { passSeconds, playgroundForTimeTravel } from "../playground";

const STUDIO = Wallet.createRandom().address;

describe("Web app: governance", () => {
  let browser: Browser;
  let local: Playground;
  let person: Person;
  let page: Page;

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playgroundForTimeTravel({ stopsRelayers: true })]);
    person = await newPerson(browser, local.webApp.url, "phone");
    page = person.page;
    await Promise.all([local.seed("governance", passSeconds), useWallet(page)]);
  });
  after(() => person.leave().finally(() => browser.close()));

  it("lets a delegator override its validator's vote to pass a proposal that lowers the marketplace fee and pays a grant", async () => {
    const { home } = local.network;
    const { governor, games, token, delegation, parameters } = home.deployment;
    // An earlier journey may have slashed one validator: the first to register, which differs from run to run.
    const { closed } = await delegation!.poolOf(home.account(ACCOUNTS.operators + 3));
    const validator = home.account(ACCOUNTS.operators + (closed ? 2 : 3));
    const rules = parameters.apps.governance!;
    await delegate(page, "9000", await validator.getAddress());
    await link(page.getByRole("main"), "Stake COS").click();
    await page.getByLabel("COS to stake").fill("1000");
    await act(button(page, /^Stake/));
    await passSeconds(rules.votingDelaySeconds);

    await open(page, "Earn", "Vote");
    await see(region(page, "Your voting power"), "10,000 COS");
    await audit(page, "govern-overview");
    await link(page, "Parameters").click();
    await see(region(page, "Marketplace fee"), "2.5%");
    await audit(page, "govern-parameters");
    await link(region(page, "Marketplace fee"), "Propose").click();
    await page.getByLabel("Fee in %").fill("11");
    await button(page, "Add action").click();
    await see(page, "The marketplace fee cannot exceed 10%");
    expect(await button(page, "Propose").count()).to.equal(0);
    await page.getByLabel("Fee in %").fill("1.5");
    await button(page, "Add action").click();
    await page.getByText("Add another action").click();
    await page.getByRole("combobox", { name: "Action", exact: true }).selectOption("StakeGovernor.grant");
    for (const [label, value] of Object.entries({
      "Address or name": STUDIO,
      "Amount of COS": "700",
      Purpose: "<b>A game</b>",
    })) {
      await page.getByLabel(label, { exact: true }).fill(value);
    }
    await button(page, "Add action").click();
    await page.getByText("Simulation passed").nth(1).waitFor(SLOW);
    await page.getByLabel("Title").fill("A lower fee, and a grant");
    await audit(page, "govern-propose");
    await pay(button(page, "Propose"));
    await region(page, "Proposed actions").getByText("Set the marketplace fee to 1.5%").waitFor(SLOW);

    const id = page.url().split("/").at(-1) ?? "";
    await passSeconds(rules.votingDelaySeconds + 1n);
    validator.reset();
    await mined(governor!.connect(validator).castVote(id, 0, AMPLE_GAS));
    await region(page, "Your vote").getByText("The validator voted “Against”").waitFor(SLOW);
    await region(page, "Votes")
      .getByText(/: Against$/)
      .waitFor(SLOW);
    await page.locator("header .count").waitFor(SLOW);
    await page.getByRole("link", { name: /^Inbox/ }).click();
    await page.getByRole("link", { name: "1 proposal needs your vote" }).waitFor();
    await page.goBack();
    await button(page, "For").waitFor();
    await audit(page, "govern-ballot");
    await act(button(page, "For"));
    await see(page, "You voted “For”.");
    await see(region(page, "Votes"), "Quorum: 10,000 COS");
    await region(page, "Votes")
      .getByText(/: For$/)
      .waitFor(SLOW);
    expect([...(await governor!.proposalVotes(id))]).to.deep.equal([parseEther("8000"), parseEther("10000"), 0n]);

    await passSeconds(rules.votingPeriodSeconds + rules.extensionSeconds);
    await until("the keeper queues the proposal", async () => (await governor!.proposalEta(id)) !== 0n, SLOW);
    await passSeconds(rules.delaySeconds + 1n);
    await page.getByText("This proposal was executed.").waitFor(SLOW);
    await audit(page, "govern-executed");
    expect([await games!.marketplace.feeBps(), await token!.cos.balanceOf(STUDIO)]).to.deep.equal([
      150n,
      parseEther("700"),
    ]);
    await page.goto("/govern/grants");
    await region(page, "Paid grants").getByText("<b>A game</b>").waitFor(SLOW);
    await audit(page, "govern-grants");
  });
});
