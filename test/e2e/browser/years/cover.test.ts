import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import type { Browser, Page } from "playwright-core";
import { AMPLE_GAS } from "../../../../devnet/economy";
import { giveTestFunds } from "../../../../devnet/site/faucet";
import type { Playground } from "../../../../devnet/site/playground";
import { mined } from "../../../../sdk/chain/mined";
import { audit } from "../audit";
import { SLOW, act, button, link, open, pay, region, seeInInbox, useWallet, whileWatching } from "../holder";
import { newPerson, startBrowser, type Person } from "../person";
import { passSeconds, playgroundForTimeTravel } from "../playground";

const fileOf = (text: string) => ({ name: "bill.txt", mimeType: "text/plain", buffer: Buffer.from(text) });
const watch = (page: Page, text: string | RegExp) => whileWatching(page, page.getByText(text).first().waitFor(SLOW));

/** Ada and Bob have browsers, and the other three only keys. It moves the clocks by weeks, so the signer sets expire. */
describe("Web app: mutual cover clubs", () => {
  let browser: Browser;
  let local: Playground;
  let people: readonly [Person, Person];

  /** Lets days pass, after which a member opens the club's page again. */
  async function returnAfter(days: number, page: Page): Promise<void> {
    await passSeconds(days * 86_400);
    await page.reload();
  }

  async function friendWithKey() {
    const { provider, deployment } = local.network.home;
    const wallet = Wallet.createRandom(provider);
    const mutual = deployment.mutual!.connect(wallet);
    await giveTestFunds(local.network, local.tokens, wallet.address);
    // A bare estimate is too low behind a friend's transaction.
    const send = (method: string, ...args: unknown[]) => mined(mutual.getFunction(method).send(...args, AMPLE_GAS));
    const enter = async (clubId: string) => {
      await mined(local.tokens.cos.home.connect(wallet).approve(mutual, parseEther("40")));
      await send("join", clubId);
      await send("deposit", clubId, parseEther("40"));
    };
    return { address: wallet.address, send, enter };
  }

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playgroundForTimeTravel({ stopsRelayers: true })]);
    const person = () => newPerson(browser, local.webApp.url, "phone");
    people = await Promise.all([person(), person()]);
  });
  after(() => Promise.all(people.map((person) => person.leave())).finally(() => browser.close()));

  it("lets five members fund a club, vote on and pay a claim, and lets one member leave and withdraw", async () => {
    const [{ page: ada }, { page: bob }] = people;
    const [adas, bobs] = await Promise.all([useWallet(ada), useWallet(bob), local.seed("cover")]);
    const cy = await friendWithKey();
    const di = await friendWithKey();
    const eve = await friendWithKey();
    await Promise.all([ada, bob].map((page) => open(page, "Earn", "Cover")));
    await link(ada, "Create a club").click();
    await ada.getByLabel("Club name").fill("Stolen bikes");
    await ada.getByLabel("Cap:").fill("20");
    await ada.getByLabel("Friends:").fill([bobs, cy.address, di.address].join("\n"));
    await audit(ada, "cover-new");
    await pay(button(ada, "Create club"));
    await ada.waitForURL(/cover\/\d+$/, SLOW);
    const clubId = ada.url().split("/").at(-1) as string;

    await link(region(bob, "Club invitations"), `Club ${clubId}`).waitFor(SLOW);
    await seeInInbox(bob, "You are invited to a club");
    await audit(bob, "cover-list");
    await link(region(bob, "Club invitations"), `Club ${clubId}`).click();
    await watch(bob, "After you give notice, they can take at most 20 COS more.");
    await Promise.all([cy.enter(clubId), di.enter(clubId)]);
    await act(button(bob, "Join club"));
    await Promise.all([cy, di].map(({ send }) => send("admit", clubId, eve.address)));
    for (const page of [ada, bob]) {
      await page.getByLabel("Amount to add").fill("40");
      await act(button(page, "Deposit"));
    }
    await watch(ada, "Votes: 2 of 3 needed");
    await act(button(ada, "Vote to admit"));
    await eve.enter(clubId);

    await returnAfter(31, ada);
    await ada.getByText("File a claim").click();
    await ada.getByLabel("Evidence of the loss").setInputFiles(fileOf("A bike: 40 COS"));
    await ada.getByLabel("Amount to request per member").fill("10");
    await audit(ada, "cover-claim");
    await act(button(ada, "Submit claim"));
    const { claimId } = await local.network.home.deployment.mutual!.memberOf(clubId, adas);
    await Promise.all([
      watch(bob, "Submit vote"),
      ...[cy, di, eve].map(({ send }, at) => send("vote", claimId, parseEther(`${[5, 8, 10][at]}`))),
    ]);
    await seeInInbox(bob, "A claim needs your vote");
    await bob.getByText("Evidence and votes").click();
    for (const [text, verdict] of Object.entries({
      "A bike: 400 COS": "does not match",
      "A bike: 40 COS": "matches",
    })) {
      await bob.getByLabel("Check the file").setInputFiles(fileOf(text));
      await watch(bob, `This file ${verdict} the claim’s evidence.`);
    }
    await bob.getByLabel("Amount per member").fill("0");
    await act(button(bob, "Submit vote"));
    await watch(bob, "Your vote per member");
    await audit(bob, "cover-vote");
    await act(button(bob, "Leave club"));

    await returnAfter(8, ada);
    await act(button(ada, "Settle claim"));
    await returnAfter(7, bob);
    await watch(bob, "You are not a member.");
    await button(bob, "Max").click();
    await act(button(bob, "Withdraw"));
    expect(await local.tokens.cos.home.balanceOf(bobs)).to.equal(parseEther("9995"));
    await watch(ada, "withdrew 35 COS");
    const books = await region(ada, "Club activity").getByRole("link").allInnerTexts();
    expect(books.map((line) => /\w+ \d+(?= COS)/.exec(line)?.[0])).to.deep.equal([
      "withdrew 35",
      "received 20",
      ...Array(4).fill("paid 5"),
      ...Array(5).fill("deposited 40"),
    ]);
    await ada.evaluate('localStorage.language = "zh-Hans"');
    await ada.reload();
    await watch(ada, "取出 35 COS");
    await audit(ada, "cover-zh");
  });
});
