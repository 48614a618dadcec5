import { expect } from "chai";
import { playedGame } from "../../../web/src/features/play/replay/gameFrames";

describe("Web app: playedGame (game replays)", () => {
  it("throws RangeError if the indexer has pruned an L2 game's first transactions", async () => {
    const rows = [{ contract: "Layer2", name: "SessionMove", args: { gameId: "1" } }];
    const fetcher = async () => ({ ok: true, status: 200, text: async () => JSON.stringify({ rows }) });
    const outcome = await playedGame({ origin: "", fetcher }, "0x01").catch((error: unknown) => error);
    expect(outcome).to.be.instanceOf(RangeError);
  });

  it("throws RangeError if the indexer keeps returning empty pages", async () => {
    let pages = 0;
    const fetcher = async () => Response.json({ rows: [], next: ++pages < 1_000 ? "more" : undefined });
    expect(await playedGame({ origin: "", fetcher }, "0x01").catch((error: unknown) => error)).to.be.instanceOf(
      RangeError,
    );
  });
});
