import { join } from "node:path";
import { expect } from "chai";
import type { Page } from "playwright-core";
import { openProfile } from "../../../../tools/fixture/browser/openProfile";
import { changeSettings } from "../../../../tools/fixture/configFiles";
import { ARCHIVED, FIRST_RELAYER, VISITORS } from "../../../../tools/fixture/fixtureFormat";
import { configOf } from "../../../../tools/fixture/programs";
import { releasedFixtures } from "../../../support/released/fixtures";
import { ReleasedNetwork } from "../../../support/released/releasedNetwork";
import { accountOf, button, see } from "../holder";
import { boardOf, showHand } from "../table";

/** Lets the site answer under the recorded origin, without the sequencer probing that origin's port. */
function acceptAnyOrigin(directory: string): void {
  changeSettings(configOf(directory, "site"), { origin: undefined, filesOrigin: undefined });
}

/** Opens a visitor's profile. Its data belongs to the site's recorded origin, so that is mapped to the running site. */
async function reopen({ fixture, directory, front }: ReleasedNetwork, visitor: string): Promise<Page> {
  const rule = `MAP *:${new URL(fixture.origin).port} ${new URL(front.filesOrigin).host}`;
  const profile = join(directory, ARCHIVED.profileOf(visitor));
  const page = await openProfile(profile, fixture.origin, [`--host-resolver-rules=${rule}`]);
  await page.clock.setSystemTime(Date.now());
  return page;
}

for (const fixture of releasedFixtures()) {
  describe(`Web app: browser profiles of ${fixture.version}`, () => {
    const { visit } = fixture;
    const network = new ReleasedNetwork(fixture);
    let first: Page;
    let second: Page;

    before(async () => {
      await network.start({ relayers: [FIRST_RELAYER, "operator-2", "operator-3"], prepare: acceptAnyOrigin });
      first = await reopen(network, VISITORS[0]);
      second = await reopen(network, VISITORS[1]);
    });
    after(async () => {
      for (const page of [first, second]) await page?.context().close();
      await network.stop();
    });

    it("is still signed in, and shows the stored recovery phrase", async () => {
      await first.goto("/account");
      expect(await accountOf(first)).to.equal(visit.accounts[0]);
      await button(first, "Show recovery phrase").click();
      await first.locator(".word-list").waitFor();
      expect((await first.locator(".word-list li").allInnerTexts()).join(" ")).to.equal(visit.words);
    });

    it("decrypts a friend's message with the stored chat key", async () => {
      await second.goto(`/friends/${visit.accounts[0]}`);
      await see(second.getByRole("log"), visit.message);
    });

    it("reveals the saved move, and finishes the game with the stored session keys", async () => {
      for (const page of [first, second]) await page.goto(visit.table);
      await showHand(second, "Paper");
      await see(boardOf(second).locator("body"), "Paper vs. rock: point to you");
      await showHand(first, "Scissors");
      await showHand(second, "Rock");
      await see(second, "You wagered 0.1 BNB and received 0.2 BNB.");
    });
  });
}
