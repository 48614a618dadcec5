import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { Readable } from "node:stream";
import { expect } from "chai";
import fastify from "fastify";
import { WebSocket } from "ws";
import { fileIdOf } from "../../../protocol/files/blocks";
import { fetchFile } from "../../../sdk/files/fetchFile";
import { uploadFiles } from "../../../sdk/files/uploadFiles";
import { addFileRoutes } from "../../../services/web/fileRoutes";
import { isForFiles } from "../../../services/web/origins";
import { FileServerScene, ALICE } from "../../support/fileServerScene";
import { startOriginsScene, type OriginsScene } from "../../support/scenes/originsScene";
import { temporaryFolder } from "../../support/temporaryFolder";

const UPLOADED = Buffer.from("<h1>Sign in</h1>");
const SAMPLE = Buffer.from("<h1>Sample</h1>");
const uploaded = fileIdOf(UPLOADED).cid;
const sample = fileIdOf(SAMPLE).cid;
const FRAME = { "sec-fetch-dest": "iframe" };

function builtApp(): string {
  const folder = temporaryFolder("pages-");
  for (const name of ["assets", "files"]) mkdirSync(join(folder, name));
  const files = { "paths.json": '["/", "/play/:id"]', "index.html": "app", "assets/a.js": "a", "world.html": "world" };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  writeFileSync(join(folder, "files", sample), SAMPLE);
  return folder;
}

describe("Web server: separate origin for uploaded files", () => {
  let site: OriginsScene;
  let single: OriginsScene;
  const ask = (origin: string, url: string, headers: object = {}, { web } = site) =>
    web.inject({ url, headers: { host: new URL(origin).host, ...headers } });

  before(async () => {
    site = await startOriginsScene(builtApp(), UPLOADED);
    single = await startOriginsScene(builtApp(), UPLOADED, false);
  });
  after(() => Promise.all([site.stop(), single.stop()]));

  it("serves uploaded content only on the files origin, and redirects there from the main origin [WEB-10]", async () => {
    for (const route of ["files", "boards", "ipfs", "torrents", "%69pfs"]) {
      const url = `/${route}/${uploaded}?format=raw`;
      for (const headers of [{}, { host: "10.0.0.1" }, { "x-forwarded-host": new URL(site.filesOrigin).host }]) {
        const { statusCode, body, headers: given } = await ask(site.origin, url, { ...FRAME, ...headers });
        expect([statusCode, given.location, body], url).to.deep.equal([307, site.filesOrigin + url, ""]);
      }
      expect((await ask(site.filesOrigin, url, FRAME)).statusCode, url).to.equal(200);
    }
  });

  it("serves neither the web app nor its API on the files origin [WEB-10]", async () => {
    const paths = ["/", "/assets/a.js", "/world.html", "/network", "/games", "/lobby", "/rollup", "/api/chains"];
    for (const url of [...paths, "/tokens/challenge", "/grid", `/files/${uploaded}/servers`]) {
      expect((await ask(site.filesOrigin, url)).json(), url).to.include({ error: "NOT_FOUND" });
    }
    for (const [method, url] of [
      ["POST", "/rpc"],
      ["OPTIONS", "/sponsor/fund"],
      ["PUT", `/files/${uploaded}`],
    ] as const) {
      expect((await fetch(site.filesOrigin + url, { method })).status, url).to.equal(404);
    }
    expect((await ask(site.filesOrigin, "/health")).statusCode).to.equal(200);
  });

  it("responds with 404 to WebSocket connections on the files origin [WEB-10]", async () => {
    for (const path of ["/lobby", "/changes"]) {
      const refused = new WebSocket(site.filesOrigin.replace("http", "ws") + path);
      const [, response] = (await once(refused, "unexpected-response")) as [unknown, IncomingMessage];
      expect(response.resume().statusCode, path).to.equal(404);
    }
  });

  it("redirects a browser that opens the files origin to the main origin, and never to another host", async () => {
    const open = async (url: string) => (await ask(site.filesOrigin, url, { accept: "text/html" })).headers.location;
    expect(await open("/play/7?table=1")).to.equal(`${site.origin}/play/7?table=1`);
    for (const path of ["//other.example/x", "http://other.example/x", "/\\other.example/x"]) {
      const sent = get(site.filesOrigin, { path, headers: { accept: "text/html" }, agent: false });
      const [response] = (await once(sent, "response")) as [IncomingMessage];
      expect(response.resume().headers.location, path).to.equal(`${site.origin}/x`);
    }
  });

  it("recognizes the files host regardless of case, default port or trailing dot, and no other host", () => {
    const matches = (host: string | undefined) => isForFiles({ headers: { host } }, "https://files.example");
    for (const host of ["files.example", "FILES.example", "files.example:443", "files.example."]) {
      expect(matches(host), host).to.equal(true);
    }
    for (const host of ["files.example:8443", "a.files.example", "files.example.net", "", "[", undefined]) {
      expect(matches(host), host).to.equal(false);
    }
  });

  it("serves a game's board page only inside an iframe of the main origin [WEB-11]", async () => {
    for (const origin of [site.origin, site.filesOrigin]) {
      for (const cid of [uploaded, sample, `${uploaded}?loader`]) {
        for (const headers of [{}, ...["document", "embed", "object"].map((each) => ({ "sec-fetch-dest": each }))]) {
          const { statusCode, headers: given } = await ask(origin, `/boards/${cid}`, headers);
          expect([statusCode, given["cache-control"]]).to.deep.equal([403, "no-store"]);
        }
      }
    }
    for (const [origin, cid, ancestor] of [
      [site.filesOrigin, uploaded, site.origin],
      [site.filesOrigin, `${uploaded}?loader`, site.origin],
      [site.origin, sample, "'self'"],
    ] as const) {
      for (const encoding of ["gzip", "identity"]) {
        const { headers } = await ask(origin, `/boards/${cid}`, { ...FRAME, "accept-encoding": encoding });
        expect(`${headers["content-security-policy"]}`.split("; ")).to.include(`frame-ancestors ${ancestor}`);
        expect(headers.vary).to.include("sec-fetch-dest");
      }
    }
  });

  it("lets the web app load images, data and frames from the files origin, but no scripts", async () => {
    const directives = `${(await ask(site.origin, "/")).headers["content-security-policy"]}`.split("; ");
    const allowing = directives.filter((each) => each.includes(site.filesOrigin)).map((each) => each.split(" ")[0]);
    expect(allowing).to.have.members(["img-src", "connect-src", "frame-src"]);
  });

  it("advertises the files origin as the download source for torrents and magnet links", async () => {
    expect((await ask(site.origin, `/files/${uploaded}/servers`)).json()).to.deep.equal({ origin: site.filesOrigin });
  });

  it("lets clients that are configured with only the main origin upload, download and mirror files", async () => {
    await uploadFiles(site.origin, [UPLOADED], { game: 7 }, { pausesMs: [] });
    expect(UPLOADED.equals(await fetchFile({ origins: [site.origin] }, fileIdOf(UPLOADED)))).to.equal(true);
    const scene = new FileServerScene();
    try {
      scene.list(ALICE, UPLOADED);
      const { host, refresh, holds } = await scene.start({ peers: [site.origin] });
      await refresh();
      await host.peers.exchange(new AbortController().signal);
      expect([holds(UPLOADED), await host.peers.serving(uploaded)]).to.deep.equal([[true], [site.origin]]);
    } finally {
      await scene.stop();
    }
  });

  it("serves only the sample games if no files origin is configured [WEB-10]", async () => {
    const read = (url: string) => ask(single.origin, url, FRAME, single);
    expect([(await read("/games")).json(), (await ask(site.origin, "/games")).json().length]).to.deep.equal([[], 1]);
    for (const url of ["/games/7", `/boards/${uploaded}`, `/boards/${uploaded}?loader`]) {
      expect((await read(url)).json(), url).to.include({ error: "SAMPLES_ONLY" });
    }
    expect((await read(`/boards/${sample}`)).body).to.equal(`${SAMPLE}`);
  });

  const fetching = (mode: string, destination: string) => ({ "sec-fetch-mode": mode, "sec-fetch-dest": destination });

  it("refuses every link to an upload if no files origin is configured [WEB-10]", async () => {
    const links = [
      ...["document", "iframe", "embed", "object", "empty"].map((each) => fetching("navigate", each)),
      { ...fetching("navigate", "document"), "sec-fetch-site": "same-origin" },
      // These are "Save link as", a service worker that repeats a navigation, and a browser without these headers.
      fetching("no-cors", "empty"),
      fetching("same-origin", "empty"),
      { accept: "text/html,*/*;q=0.8" },
      fetching("cors", "script"),
    ];
    for (const route of ["files", "ipfs", "torrents", "%66iles"]) {
      for (const headers of links) {
        const response = await ask(single.origin, `/${route}/${uploaded}?format=raw`, headers, single);
        expect(response.json(), JSON.stringify(headers)).to.include({ error: "NO_DOWNLOADS" });
        expect(response.headers["cache-control"]).to.equal("no-store");
      }
    }
    expect((await ask(single.origin, `/files/${sample}`, links[0], single)).statusCode).to.equal(200);
  });

  it("serves uploads to programs and as pictures if no files origin is configured, and no cache reuses them for a link [WEB-10]", async () => {
    expect(UPLOADED.equals(await fetchFile({ origins: [single.origin] }, fileIdOf(UPLOADED)))).to.equal(true);
    for (const route of ["files", "ipfs"]) {
      for (const sent of [{}, fetching("cors", "empty"), fetching("no-cors", "image")]) {
        const { body, headers } = await ask(single.origin, `/${route}/${uploaded}`, sent, single);
        expect([body, headers["content-disposition"]]).to.deep.equal([`${UPLOADED}`, "attachment"]);
        expect(headers["cache-control"]).to.match(/^private/);
        expect(`${headers.vary}`.split(", ")).to.include.members(["sec-fetch-mode", "sec-fetch-dest", "accept"]);
      }
    }
  });

  it("streams the sample games' files instead of reading them into memory", async () => {
    const app = fastify();
    const streamed = [] as boolean[];
    app.addHook("onSend", async (_request, _reply, payload) => void streamed.push(payload instanceof Readable));
    await addFileRoutes(app, { appDirectory: builtApp(), files: "" });
    for (const route of ["files", "boards", "ipfs"]) {
      expect((await app.inject({ url: `/${route}/${sample}`, headers: FRAME })).body).to.equal(`${SAMPLE}`);
    }
    expect(streamed).to.deep.equal([true, true, true]);
  });
});
