import { readFileSync } from "node:fs";
import { expect } from "chai";
import fastify, { type FastifyInstance } from "fastify";
import type { Browser, Page } from "playwright-core";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { webSettings } from "../../../services/web/webConfig";
import { buildWeb } from "../../../services/web/webServer";
import { ensureBuilt } from "../../../tools/build/targets.cjs";
import { startBrowser } from "./person";

const THEFT = 'localStorage.words = "stolen"';
const POWERS = { "clear-site-data": '"storage"', "service-worker-allowed": "/", "set-cookie": "stolen=1" };
const NETWORK: ReadyNetwork = {
  state: "ready",
  name: "trial",
  id: "1",
  chainId: 56,
  rollup: `0x${"11".repeat(20)}`,
  challengeSeconds: 604_800,
  isTestnet: false,
  games: {},
  stake: "1",
  exitFee: "0",
};

describe("Web app: a malicious sequencer, indexer or sponsor", () => {
  let browser: Browser;
  let page: Page;
  let upstream: FastifyInstance;
  let web: FastifyInstance;

  before(async () => {
    upstream = fastify({ forceCloseConnections: true });
    upstream.get<{ Querystring: { type?: string; body?: string } }>("/*", ({ query }, reply) =>
      reply.headers({ ...POWERS, "content-type": query.type ?? "application/json" }).send(query.body ?? "{}"),
    );
    const url = await upstream.listen({ host: "127.0.0.1", port: 0 });
    const config = {
      ...webSettings.parse({}),
      host: "",
      port: 0,
      appDirectory: await ensureBuilt("web"),
      network: () => NETWORK,
      sequencer: url,
      indexer: url,
      files: url,
      sponsor: url,
      rpcUrl: url,
      otherChains: {},
    };
    web = await buildWeb(config, systemClock, createLog({ operator: "test", level: "silent" }, process.stdout));
    const origin = await web.listen({ host: "127.0.0.1", port: 0 });
    browser = await startBrowser();
    page = await browser.newPage({ baseURL: origin.replace("127.0.0.1", "localhost") });
    await page.goto("/health");
    await page.evaluate('localStorage.words = "kept"');
  });
  after(async () => {
    await browser.close();
    await Promise.all([web.close(), upstream.close()]);
  });
  afterEach(async () => {
    await page.goto("/health");
    expect(await page.evaluate("[localStorage.words, document.cookie]")).to.deep.equal(["kept", ""]);
  });

  const served = (prefix: string, type: string, body: string): string =>
    `${prefix}/x?${new URLSearchParams({ type, body })}`;

  it("cannot clear browser storage or break navigation with its responses, and the app shows a warning about the indexer", async () => {
    await page.goto("/");
    await page.getByRole("complementary", { name: "Indexer" }).waitFor();
    await page.getByRole("link", { name: "Wallet" }).click();
    await page.getByRole("heading", { name: "Wallet" }).waitFor();
    await page.getByRole("link", { name: "Explorer" }).click();
    await page.getByRole("heading", { name: "Something went wrong" }).waitFor();
    await page.getByRole("link", { name: "Play", exact: true }).click();
    await page.getByRole("heading", { name: "Quick duels" }).waitFor();
  });

  it("cannot run an HTML page, a script or a service worker on the site's origin", async () => {
    for (const prefix of ["/rollup", "/api", "/sponsor"]) {
      const script = served(prefix, "text/javascript", THEFT);
      for (const type of ["text/html", "application/json"]) {
        await page.goto(served(prefix, type, `<script src="${script}"></script>`));
      }
    }
    await page.goto("/wallet");
    for (const type of ["text/javascript", "application/json"]) {
      const url = JSON.stringify(served("/rollup", type, "0"));
      for (const load of [`import(${url})`, `navigator.serviceWorker.register(${url})`]) {
        expect(await page.evaluate(`${load}.then(() => "ran", () => "refused")`), load).to.equal("refused");
      }
    }
  });

  it("cannot choose the file extension of a download", async () => {
    const link = JSON.stringify("/api/wallet.exe?type=text/csv&body=a");
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.evaluate(`Object.assign(document.createElement("a"), { href: ${link}, download: "" }).click()`),
    ]);
    expect([download.suggestedFilename(), readFileSync(await download.path(), "utf8")]).to.deep.equal([
      "response.csv",
      "a",
    ]);
  });
});
