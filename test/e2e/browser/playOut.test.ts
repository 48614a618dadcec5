import { expect } from "chai";
import { startBrowser } from "./person";
import { playOut } from "./table";

/** A game of one move. Until it ends, each animation frame takes 200 ms, as on an overloaded machine. */
const SLOW_GAME = `<p class="ending" id="result" hidden>You won</p>
<div class="board"><iframe srcdoc="<button onclick='parent.result.hidden = false'>Send</button>"></iframe></div>
<script>
  requestAnimationFrame(function block() {
    for (const end = Date.now() + 200; Date.now() < end; );
    if (result.hidden) requestAnimationFrame(block);
  });
</script>`;

describe("playOut (test helper that clicks through a game until it ends)", () => {
  it("finishes a game even if the page is so slow that every click times out on its first attempt", async () => {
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
