import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { expect } from "chai";
import { fileIdOf } from "../../../../../protocol/files/blocks";
import { LARGE_DOWNLOADS } from "../../../../../services/files/allowance";
import { gameOf, startGameFilesSite, type GameFilesSite } from "../../../../support/scenes/gameFilesScene";
import { temporaryFolder } from "../../../../support/temporaryFolder";
import { until } from "../../../../support/until";

describe("File server: game files under load", () => {
  let site: GameFilesSite;

  before(async () => {
    const sources = { directory: temporaryFolder("files-"), uris: new Map<number, string>() };
    site = await startGameFilesSite(sources, { requestsPerSecond: 100_000 });
  });
  after(() => site.stop());

  it("responds with 503 once a client has too many stalled downloads of a 64 MB file, but still serves the file's IPFS blocks", async () => {
    const { origin, publish } = site;
    const game = gameOf(64_000_000, "abcdefg");
    expect(await publish(1, game)).to.deep.equal([200, 200, 200]);

    const url = `${origin}/files/${fileIdOf(game.board).cid}`;
    const open = async () => ((await once(get(url, { agent: false }), "response")) as [IncomingMessage])[0];
    const unread = await Promise.all(Array.from({ length: LARGE_DOWNLOADS.perClient + 1 }, open));
    expect(unread.map(({ statusCode }) => statusCode).filter((status) => status !== 200)).to.deep.equal([503]);
    const leaf = game.board.subarray(0, 2 ** 20);
    const block = await fetch(`${origin}/ipfs/${fileIdOf(leaf).cid}?gzip`);
    expect(block.headers.get("content-encoding")).to.equal("gzip");
    expect(leaf.equals(Buffer.from(await block.arrayBuffer()))).to.equal(true);
    for (const response of unread) response.destroy();
    await until("the board is downloaded completely", async () =>
      game.board.equals(Buffer.from(await (await fetch(url)).arrayBuffer())),
    );
  });
});
