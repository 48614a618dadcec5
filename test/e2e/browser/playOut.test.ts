import { expect } from "chai";
import { startBrowser } from "./person";
import { playOut } from "./table";

/** A game of one move. Its board is blocked for two seconds whenever the pointer moves, as on an overloaded machine. */
const SLOW_GAME = `<p class="ending" hidden>You won</p>
<div class="board"><iframe srcdoc="<button
  onpointermove='for (const end = Date.now() + 2000; Date.now() < end; );'
  onpointerup='parent.document.body.firstChild.hidden = false'>Send</button>"></iframe></div>`;

describe("The test helper playOut", () => {
  it("finishes a game in which every click takes longer than the first attempt allows", async () => {
    const browser = await startBrowser();
    try {
      const page = await browser.newPage();
      await page.setContent(SLOW_GAME);
      await playOut([page], /^Send/);
      expect(await page.getByText("You won").isVisible()).to.equal(true);
    } finally {
      await browser.close();
    }
  });
});
