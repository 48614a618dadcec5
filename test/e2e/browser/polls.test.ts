import { expect } from "chai";
import { Wallet } from "ethers";
import { memoryTextStore } from "../../../devnet/traffic/newcomer";
import type { OnchainConfig } from "../../../protocol/api/onchainConfig";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { ask } from "../../../sdk/site/server";
import { keySecret } from "../../../web/src/account/ownerSecret";
import { keyWallet } from "../../../web/src/chain/keyWallet";
import { NO_REVIEW } from "../../../web/src/ui/review";
import { Site } from "../../../web/src/chain/site";
import { connectAccount } from "../../../web/src/chain/transact";
import { readPoll, type Poll } from "../../../web/src/features/polls/polls";
import { RING_WORK } from "../../../web/src/features/polls/ringWork";
import { takePart, vote, type Voter } from "../../../web/src/features/polls/voting";
import { audit, picture } from "./audit";
import { SLOW, accountOf, act, button, link, pay, region, seeInInbox, useWallet } from "./holder";
import { newPerson, pressAsPlayer, startBrowser } from "./person";
import { playground } from "./playground";

/** Returns a member without coins and without a browser. */
function voterOn(site: Site): Voter {
  const { address, privateKey } = Wallet.createRandom();
  const unlock = async (): Promise<string> => privateKey;
  const user = connectAccount(
    site,
    { address, wallet: keyWallet(site, { address, unlock }) },
    memoryTextStore(),
    NO_REVIEW,
  );
  return { user, secret: keySecret(user, unlock), work: RING_WORK };
}

describe("Web app: anonymous polls", () => {
  it("lets five members vote anonymously, with only the poll's creator paying gas", async () => {
    const browser = await startBrowser();
    const { webApp } = await playground();
    try {
      const server = { origin: webApp.url, fetcher: fetch };
      const network = await ask<ReadyNetwork>(server, "/network");
      const site = new Site(server, network, network.onchain as OnchainConfig);
      const others = [voterOn(site), voterOn(site), voterOn(site)];
      const people = [
        await newPerson(browser, webApp.url, "phone"),
        await newPerson(browser, webApp.url, "phone"),
      ] as const;
      const [{ page: creator }, { page: guest }] = people;
      await guest.goto("/polls");
      await pressAsPlayer(guest, "Sign in or sign up", false);
      const members = [await useWallet(creator), await accountOf(guest), ...others.map(({ user }) => user.address)];

      await creator.goto("/polls/new");
      await creator.getByLabel("Your question").fill("Who leads the next heist?");
      await creator.getByLabel("Choices").fill("Ada\nBob\nNobody");
      await creator.getByLabel("Members").fill(members.join("\n"));
      await audit(creator, "polls-new");
      await pay(button(creator, "Create poll"));
      await creator.waitForURL(/polls\/0x/, SLOW);
      const poll = (await readPoll(site, creator.url().slice(-66))) as Poll;
      await link(guest, /^Poll by/).waitFor(SLOW);
      await seeInInbox(guest, /^Poll by/);
      await audit(guest, "polls");
      await link(guest, /^Poll by/).click();
      await Promise.all(others.map((voter) => takePart(voter, poll)));
      for (const page of [creator, guest]) await act(button(page, "Join poll"));

      for (const page of [creator, guest]) await page.getByRole("radio", { name: "Bob" }).check(SLOW);
      await seeInInbox(guest, "A poll is waiting for your vote");
      await audit(guest, "poll");
      await Promise.all([
        ...[creator, guest].map(async (page) => {
          await button(page, "Vote anonymously").click();
          await region(page, "Poll results").waitFor(SLOW);
        }),
        ...others.map((voter, choice) => vote(voter, poll, choice)),
      ]);
      await guest.getByText("5 of 5 members voted.", { exact: true }).waitFor(SLOW);
      expect(await guest.locator(".counts strong").allInnerTexts()).to.deep.equal(["1", "3", "1"]);
      expect(await site.home.rpc("eth_getTransactionCount", members[1], "latest")).to.equal("0x0");
      await guest.evaluate('localStorage.language = "zh-Hans"');
      await guest.reload();
      await region(guest, "投票结果").waitFor();
      await picture(guest, "poll-zh");
      for (const person of people) await person.leave();
    } finally {
      await browser.close();
    }
  });
});
