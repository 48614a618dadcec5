import { expect } from "chai";
import { playedGame } from "../../../web/src/features/play/replay/gameFrames";

describe("A replay", () => {
  it("is refused for a game of layer 2 whose first transactions the index has deleted", async () => {
    const rows = [{ contract: "Layer2", name: "SessionMove", args: { gameId: "1" } }];
    const fetcher = async () => ({ ok: true, status: 200, text: async () => JSON.stringify({ rows }) });
    const outcome = await playedGame({ origin: "", fetcher }, "0x01").catch((error: unknown) => error);
    expect(outcome).to.be.instanceOf(RangeError);
  });

  it("ends if the index gives empty pages without end", async () => {
    let pages = 0;
    const fetcher = async () => Response.json({ rows: [], next: ++pages < 1_000 ? "more" : undefined });
    expect(await playedGame({ origin: "", fetcher }, "0x01").catch((error: unknown) => error)).to.be.instanceOf(
      RangeError,
    );
  });
});
