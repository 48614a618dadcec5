import { renameSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import type { FastifyInstance } from "fastify";
import type { Browser } from "playwright-core";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { buildWeb } from "../../../services/site/webServer";
import { temporaryFolder } from "../../support/temporaryFolder";
import { newPerson, startBrowser } from "./person";

const NOWHERE = "http://127.0.0.1:9";

describe("A network that is starting", () => {
  let browser: Browser;
  let web: FastifyInstance;
  const file = join(temporaryFolder("starting-"), "network.json");

  const describeNetwork = (network: object): void => {
    writeFileSync(`${file}.new`, JSON.stringify({ name: "local network", ...network }));
    renameSync(`${file}.new`, file);
  };
  const steps = (done: boolean): object[] => [
    { name: "the contracts", done },
    { name: "your coins", done: false },
  ];

  before(async () => {
    browser = await startBrowser();
    describeNetwork({ state: "starting", steps: steps(false) });
    const pages = join(__dirname, "../../../web/dist");
    const nobody = {
      sequencer: NOWHERE,
      endpoint: NOWHERE,
      sponsor: undefined,
      proxies: [],
      otherChains: {},
      callsPerSecond: 20,
      totalCallsPerSecond: 100,
    };
    const config = { host: "127.0.0.1", port: 0, pages, network: file, logLevel: "error", ...nobody } as const;
    web = await buildWeb(config, systemClock, createLog({ operator: "test", level: "silent" }, process.stdout));
    await web.listen({ host: "127.0.0.1", port: 0 });
  });

  after(async () => {
    await browser.close();
    await web.close();
  });

  it("shows how far it is, and lets one practise meanwhile", async () => {
    const person = await newPerson(browser, `http://localhost:${(web.server.address() as AddressInfo).port}`, "phone");
    const { page } = person;
    await page.goto("/play/tic-tac-toe");
    await page.getByText("Now: the contracts.").waitFor();
    await page.locator('button:disabled:text("Play now")').waitFor();
    await page.getByRole("button", { name: "Row 2, column 2: free" }).click();
    await page.getByRole("button", { name: /: theirs$/ }).waitFor();
    describeNetwork({ state: "starting", steps: steps(true) });
    await page.getByText("Now: your coins.").waitFor();
    const network = { id: "trial", chainId: 31_337, rollup: `0x${"11".repeat(20)}`, challengeSeconds: 60 };
    describeNetwork({ state: "ready", ...network, testCoins: true, games: { TicTacToe: 1 } });
    await page.locator('button:enabled:text("Play now")').waitFor();
    await person.leave();
  });
});
