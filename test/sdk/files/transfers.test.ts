import type { ServerResponse } from "node:http";
import { expect } from "chai";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { BLOCK_BYTES } from "../../../protocol/files/cid";
import { fetchFile } from "../../../sdk/files/fetchFile";
import { uploadFiles } from "../../../sdk/files/uploadFiles";
import { FileServerScene, codeOf } from "../../support/fileServerScene";

const SMALL = Buffer.from("small");
const LARGE = Buffer.alloc(BLOCK_BYTES + 9, "abcdefg");

describe("fetchFile and uploadFiles", () => {
  const scene = new FileServerScene();
  after(() => scene.stop());
  const blocks = new Map([SMALL, LARGE].flatMap(blocksOf).map(({ cid, bytes }) => [`/ipfs/${cid}?format=raw`, bytes]));
  const honest = () => scene.serve(({ url }, response) => response.end(blocks.get(`${url}`)));
  const flood = (response: ServerResponse): unknown => response.write(LARGE, (error) => error || flood(response));

  it("downloads from the file server that a site publishes, and never follows the site's redirect", async () => {
    let misled = 0;
    let asked = 0;
    const trap = await scene.serve((_request, response) => response.end(`${misled++}`));
    const siteWith = (filesOrigin: string) =>
      scene.serve(({ url }, response) => {
        asked++;
        if (url === "/network") response.end(JSON.stringify({ filesOrigin }));
        else response.writeHead(307, { location: trap }).end();
      });
    expect(LARGE.equals(await fetchFile({ origins: [await siteWith(await honest())] }, fileIdOf(LARGE)))).to.equal(
      true,
    );
    expect(asked).to.equal(2);
    for (const named of [`${trap}/admin?`, trap.replace("127.0.0.1", "0.0.0.0")]) {
      expect(await codeOf(fetchFile({ origins: [await siteWith(named)] }, fileIdOf(SMALL)))).to.equal("FILE_MISSING");
    }
    expect(misled).to.equal(0);
  });

  it("skips file servers that send wrong data, an endless body or a redirect, after one request each", async () => {
    let asked = 0;
    let misled = 0;
    const location = await scene.serve((_request, response) => response.end(`${misled++}`));
    const ways = [
      (response: ServerResponse) => response.end("lie"),
      flood,
      (response: ServerResponse) => response.writeHead(302, { location }).end(),
    ];
    const bad = await Promise.all(
      ways.map((way) => scene.serve((_request, response) => void [asked++, way(response)])),
    );
    expect(LARGE.equals(await fetchFile({ origins: [...bad, await honest()] }, fileIdOf(LARGE)))).to.equal(true);
    expect([asked, misled, await codeOf(fetchFile({ origins: bad }, fileIdOf(SMALL)))]).to.deep.equal([
      3,
      0,
      "FILE_MISSING",
    ]);
  });

  it("times out on each unresponsive file server, and then throws FILE_MISSING", async () => {
    const origins = [
      await scene.serve(() => undefined),
      await scene.serve((_request, response) => response.flushHeaders()),
    ];
    expect(await codeOf(fetchFile({ origins, blockMs: 20 }, fileIdOf(SMALL)))).to.equal("FILE_MISSING");
  });

  it("rejects a download whose expected size is off by one byte", async () => {
    const origins = [await honest()];
    const codes = [SMALL, LARGE].flatMap((file) =>
      [-1, 1].map((by) => codeOf(fetchFile({ origins }, { ...fileIdOf(file), size: file.length + by }))),
    );
    expect(await Promise.all(codes)).to.deep.equal(["FILE_MISSING", "WRONG_SIZE", "WRONG_SIZE", "WRONG_SIZE"]);
  });

  it("retries an upload after temporary errors such as BUSY, but not after FULL", async () => {
    const errors = ["NOT_NAMED", "BUSY", "FULL", "unasked"];
    const origin = await scene.serve((_request, response) =>
      response.writeHead(403).end(JSON.stringify({ error: errors.shift() })),
    );
    expect([await codeOf(uploadFiles(origin, [SMALL], { game: 1 }, { pausesMs: [0, 0, 0] })), errors]).to.deep.equal([
      "FULL",
      ["unasked"],
    ]);
    const endless = await scene.serve((_request, response) => flood(response.writeHead(500)));
    expect(await codeOf(uploadFiles(endless, [SMALL], { game: 1 }, { pausesMs: [] }))).to.equal("FILES_UNAVAILABLE");
  });
});
