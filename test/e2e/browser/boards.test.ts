import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import { audit } from "./audit";
import { button, region, see } from "./holder";
import { ANIMATED, newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { boardOf, playOut } from "./table";

/** Counts the sounds that a page or a board starts. */
const COUNT_SOUNDS = `{
  const { start } = AudioBufferSourceNode.prototype;
  self.sounds = 0;
  AudioBufferSourceNode.prototype.start = function () { sounds++; start.call(this); };
}`;
/** Records each change in whether the button for a bid is disabled. */
const WATCH_BID_BUTTON = `{
  self.bidStates = [];
  new MutationObserver(() => {
    const state = document.querySelector(".raise")?.ariaDisabled;
    if (state && state !== bidStates.at(-1)) bidStates.push(state);
  }).observe(document, { subtree: true, childList: true, attributes: true });
}`;
const OVERFLOW =
  "[document.documentElement.scrollWidth - innerWidth, document.documentElement.scrollHeight - innerHeight]";

describe("Web app: sample game boards on a small phone", () => {
  let browser: Browser;
  let person: Person;
  let page: Page;

  before(async () => {
    browser = await startBrowser();
    person = await newPerson(browser, (await playground()).webApp.url, "phone");
    ({ page } = person);
    await page.emulateMedia(ANIMATED);
    await person.context.addInitScript(COUNT_SOUNDS);
  });
  after(() => person.leave().finally(() => browser.close()));

  const inBoard = async (script: string): Promise<unknown> =>
    (await (await page.locator(".board iframe").elementHandle()).contentFrame())?.evaluate(script);
  const thief = (strength: number) => boardOf(page).getByRole("button", { name: `Send ${strength}`, disabled: false });

  async function expectUsable(name: string): Promise<void> {
    expect([await page.evaluate(OVERFLOW), await inBoard(OVERFLOW)].flat(), "overflow").to.deep.equal([0, 0, 0, 0]);
    await audit(page, name);
  }

  it("lets a player play the game Heist by keyboard, see a hint in the first game only, mute the sound and watch the replay", async () => {
    await page.goto("/play/heist?bot");
    await boardOf(page).locator(".hint").waitFor();
    await expectUsable("heist-phone");
    expect(await page.locator(".board iframe").getAttribute("allow")).to.equal(null);
    await button(page, "Mute sound").click();
    await thief(7).press("Enter");
    await boardOf(page).getByRole("button", { name: "7, sent" }).waitFor();
    await thief(6).waitFor();
    expect(await inBoard("sounds")).to.equal(0);
    expect(await inBoard("document.activeElement.ariaLabel")).to.equal("7, sent");
    await button(page, "Mute sound").click();
    await thief(6).press("Enter");
    await boardOf(page).getByRole("button", { name: "6, sent" }).waitFor();
    await thief(5).waitFor();
    expect(await inBoard("sounds")).to.be.above(0);

    await page.emulateMedia({ reducedMotion: "reduce" });
    expect(await inBoard('getComputedStyle(document.querySelector(".safe")).animationName')).to.equal("none");
    // Without this, a win would open the sign-up sheet over the card.
    await page.evaluate('localStorage["sign-up offered"] = ""');
    await playOut([page], /^Send/);
    // The purses are updated during the last reveal, whose timer is independent of the result card.
    await boardOf(page).locator(".duel.revealed:not(.moving)").waitFor({ state: "attached" });
    const [theirs, own] = await boardOf(page).locator(".purse b").allInnerTexts();
    await see(region(page, "Result"), `${own} : ${theirs}`);

    await button(page, "Replay").click();
    await button(page, "Pause").click();
    await page.getByRole("slider").fill("1");
    await button(page, "Next step").click();
    await see(boardOf(page).locator(".prompt"), /7 vs\. \d/);
    await expectUsable("heist-replay-phone");
    await button(page, "Result").click();
    await button(page, "Rematch").click();
    await thief(7).waitFor();
    expect(await boardOf(page).locator(".hint").count()).to.equal(0);
  });

  it("fits Liar's Dice and its controls on the screen, and applies the player's dark theme", async () => {
    await page.emulateMedia({ colorScheme: null });
    await page.evaluate('localStorage.theme = "dark"');
    await page.addInitScript(WATCH_BID_BUTTON);
    await page.goto("/play/liars-dice?bot");
    await boardOf(page).getByRole("button", { name: /^Bid/, disabled: false }).waitFor();
    await expectUsable("dice-phone");
    // A tap would be lost if the button were enabled, and then disabled again for the roll.
    expect(await inBoard("bidStates")).to.deep.equal(["true", "false"]);
    expect(await page.evaluate("getComputedStyle(document.body).backgroundColor")).to.equal("rgb(16, 20, 19)");
    expect(await inBoard("matchMedia('(prefers-color-scheme: dark)').matches")).to.equal(true);
  });

  it("draws no marks on an empty tic-tac-toe board", async () => {
    await page.goto("/play/tic-tac-toe?bot");
    await boardOf(page)
      .getByRole("button", { name: /empty$/, disabled: false })
      .first()
      .waitFor();
    expect(await boardOf(page).locator(".mark").count()).to.equal(0);
    await expectUsable("tic-tac-toe-phone");
  });
});
