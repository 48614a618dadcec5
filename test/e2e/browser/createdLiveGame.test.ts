import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { Browser, FrameLocator, Page } from "playwright-core";
import { parse, stringify } from "yaml";
import type { LocalSite } from "../../../devnet/site/localSite";
import { LIVE_CALL_GAS } from "../../../protocol/game/live";
import { run } from "../../support/processes/installedPackage";
import { createGame, openStudio, startCommand, type Running } from "../../support/processes/studio";
import { until } from "../../support/until";
import { picture } from "./audit";
import { SLOW, see } from "./holder";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { boardOf, bySeats, chooseTable } from "./table";

const CONTRACT = "contracts/PaintRace.sol";
const RUNNING = "Race to the bucket.";

/** Waits until a board shows a seat's label and its number of tiles. */
const seeScore = (board: FrameLocator, score: string): Promise<void> =>
  board.getByText(score, { exact: true }).waitFor();

/** Returns how many ticks the preview's first seat predicts beyond the last confirmed one. */
async function leadOf(page: Page): Promise<number> {
  const [shown = 0, confirmed = 0] = (await page.getByText(/^Showing tick/).innerText()).match(/\d+/g) ?? [];
  return Number(shown) - Number(confirmed);
}

describe("SDK package: a new real-time game from creation to an online match", () => {
  let browser: Browser;
  let site: LocalSite;
  let origin = "";
  let siteConfig = "";
  let folder = "";
  let id = "";
  let cid = "";
  let people: readonly [Person, Person];
  let dev: Running | undefined;
  let previewUrl = "";

  const read = (file: string): string => readFileSync(join(folder, file), "utf8");
  const write = (file: string, text: string): void => writeFileSync(join(folder, file), text);

  /** Changes the file server's settings and restarts it, as an operator would. */
  function configureFiles(settings: object): Promise<void> {
    const config = parse(siteConfig) as { files: object };
    const text = stringify({ ...config, files: { ...config.files, ...settings } });
    return site.without("files", async () => writeFileSync(site.config, text));
  }

  async function openPreview(query: string): Promise<Page> {
    const page = await browser.newPage();
    page.setDefaultTimeout(SLOW.timeout);
    await page.goto(`${previewUrl}?${query}`);
    return page;
  }
  const seatIn = (page: Page, seat: number): FrameLocator => page.frameLocator(`iframe[title="Seat ${seat}"]`);

  before(async () => {
    folder = await createGame(await openStudio(), "paint-race", "--real-time");
    await run(folder, "npm", "run", "compile");
    dev = startCommand(folder, "dev", "--port", "0");
    previewUrl = await dev.said(/^Open (.*)/);
    const started = await playground();
    site = started.site;
    origin = started.webApp.url;
    siteConfig = readFileSync(site.config, "utf8");
    await configureFiles({ listsAll: false });
    browser = await startBrowser();
    people = [await newPerson(browser, origin, "phone"), await newPerson(browser, origin)];
  });

  after(async () => {
    dev?.process.kill();
    await configureFiles({});
    for (const person of people) await person.leave();
    await browser.close();
  });

  it("creates a project that passes its tests, type check and rules check without edits", async () => {
    expect(await run(folder, "npm", "test"))
      .to.contain("fail 0")
      .and.contain("PaintRace (real-time");
    expect(await run(folder, "npm", "run", "check"))
      .to.contain("with 2, 3, 4 seats")
      .and.contain(`${LIVE_CALL_GAS} gas`);
  });

  it("fails the check command if game.json does not say that the game is real-time", async () => {
    const original = read("game.json");
    write("game.json", JSON.stringify({ ...JSON.parse(original), live: undefined }));
    const command = join(folder, "node_modules/.bin/cos-gamenet");
    const output = await run(folder, command, "check", "build/PaintRace.json").catch(({ message }: Error) => message);
    write("game.json", original);
    expect(output).to.contain('Add "live": true');
  });

  it("previews a match against the bot to its verdict, and predicts further ahead when the delay is raised", async () => {
    const page = await openPreview("Round+trip=0");
    await seatIn(page, 1).getByText(RUNNING).waitFor();
    await until("the seat predicts at most three ticks", async () => (await leadOf(page)) <= 3, SLOW);
    await page.getByLabel("Round trip").fill("400");
    await until("the seat predicts at least ten ticks", async () => (await leadOf(page)) >= 10, SLOW);
    await picture(page, "real-time-preview");
    await see(page, "Match over, with shares 0 : 10000");
    await page.getByRole("button", { name: "New game" }).click();
    await seatIn(page, 1).getByText(RUNNING).waitFor();
    expect(await page.getByLabel("Round trip").inputValue()).to.equal("400");
    await page.close();
  });

  it("lets a developer play each seat of the preview, by keyboard and by dragging", async () => {
    const page = await openPreview("Seat+2=person");
    await seatIn(page, 1).getByText(RUNNING).waitFor();
    await page.keyboard.down("ArrowRight");
    await seeScore(seatIn(page, 2), "P1 11");
    await seatIn(page, 2).locator(".tile").nth(119).hover();
    await page.mouse.down();
    await seatIn(page, 2).locator(".tile").nth(110).hover();
    await seeScore(seatIn(page, 1), "P2 11");
    await page.close();
  });

  it("reloads the preview when the rules change, and names the error of a tick that reverts", async () => {
    const original = read(CONTRACT);
    const page = await openPreview("");
    write(CONTRACT, original.replace("world.ticks += 1;", 'world.ticks += 1;\nrequire(world.ticks < 5, "wet paint");'));
    await see(page.getByRole("alert"), /tick reverted with Error\(wet paint\)/);
    await see(page, /ended without a verdict/);
    write(CONTRACT, original);
    await seatIn(page, 1)
      .getByText(/^[12]?\d s$/)
      .waitFor();
    await page.close();
  });

  it("publishes the game, which offers practice but no online matches until it is listed", async () => {
    const output = await run(folder, "npm", "run", "release", "--", "--site", origin);
    [, id = "", cid = ""] = /files\.listed: (\d+): (\S+)/.exec(output) ?? [];
    const [{ page }] = people;
    await page.goto(`/play/${id}`);
    await see(page, /cannot be played online here/);
    await page.goto(`/play/${id}?bot`);
    await boardOf(page)
      .getByText(/^P2 \d\d$/)
      .waitFor();
    await picture(page, "real-time-template-practice");
  });

  it("lets two browsers play a match once the operator has listed the game, and settles the verdict", async () => {
    await configureFiles({ listsAll: false, listed: { [id]: cid } });
    const [{ page: ada }, { page: bob }] = people;
    for (const page of [ada, bob]) await chooseTable(page, id, true);
    for (const page of [ada, bob]) await pressAsPlayer(page, "Play now", false);
    const [first, second] = await bySeats(ada, bob);
    await boardOf(first).getByText(RUNNING).click();
    await first.keyboard.down("ArrowRight");
    await seeScore(boardOf(second), "P1 11");
    await picture(ada, "real-time-template-match");
    await see(first, "You won!");
    await second.locator(".ending").waitFor();
    await picture(ada, "real-time-template-result");
  });
});
