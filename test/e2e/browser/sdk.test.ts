import { join } from "node:path";
import { expect } from "chai";
import { Wallet } from "ethers";
import { build } from "esbuild";
import type { Browser } from "playwright-core";
import { requestFunds } from "../../../sdk/site/sponsor";
import { startBrowser } from "./person";
import { playground } from "./playground";
import type { StudioOptions } from "./studioPage";

describe("SDK in a third-party web page", () => {
  let browser: Browser;

  before(async () => {
    browser = await startBrowser();
  });

  after(() => browser.close());

  it("opens a rollup table, opens its IndexedDB store and sends a watchtower request, all from the browser", async () => {
    const { network, webApp } = await playground();
    const { home, relayers } = network;
    const secrets = [Wallet.createRandom(), Wallet.createRandom()] as const;
    await requestFunds({ origin: webApp.url, fetcher: fetch }, secrets[0].address);
    const { outputFiles } = await build({
      entryPoints: [join(__dirname, "studioPage.ts")],
      bundle: true,
      write: false,
      format: "iife",
      platform: "browser",
      target: "es2022",
      logLevel: "silent",
    });
    const page = await browser.newPage();
    // Any origin other than the sequencer's. It is also given as the watchtower's address, though it is none.
    const tower = relayers[0]?.url ?? "";
    await page.goto(`${tower}/health`);
    await page.addScriptTag({ content: outputFiles[0]?.text ?? "" });
    const options: StudioOptions = {
      tower,
      sequencer: network.sequencerUrl ?? "",
      chainId: home.node.chainId,
      rollup: (await home.deployment.rollup?.rollup.getAddress()) ?? "",
      now: (await home.provider.getBlock("latest"))?.timestamp ?? 0,
      secrets: [secrets[0].privateKey, secrets[1].privateKey],
    };
    expect(await page.evaluate(`studio(${JSON.stringify(options)})`)).to.deep.equal({
      phase: "waiting",
      players: 1,
      stake: "1000",
      kept: "WATCHTOWER_REJECTED",
    });
    await page.close();
  });
});
