import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { bridge } from "../../../sdk/command/bridge";
import { temporaryFolder } from "../../support/temporaryFolder";
import { act, button } from "./holder";
import { newPerson, pressAsPlayer, startBrowser } from "./person";
import { playground } from "./playground";
import { chooseTable, playOut } from "./table";

const TIMEOUT_MS = 180_000;

/** Starts the Heist scene without a window; resolves to the first line that matches, and ends it then. */
async function playUntil(godot: string, url: string, pattern: RegExp): Promise<string> {
  const project = temporaryFolder("godot-");
  cpSync(join(__dirname, "../../../godot"), project, { recursive: true });
  const engine = spawn(godot, ["--headless", "--path", project, "--", url, "--auto"], {
    stdio: ["ignore", "pipe", "inherit"],
    timeout: TIMEOUT_MS,
  });
  await once(engine, "spawn");
  try {
    for await (const line of createInterface(engine.stdout)) {
      if (line !== "") console.log(`Godot: ${line}`);
      if (pattern.test(line)) return line;
    }
    throw new Error(`Godot has ended without saying ${pattern}`);
  } finally {
    engine.kill("SIGKILL");
  }
}

/** Entry point of `npm run godot`: a real Godot 4 plays Heist against a browser, and is killed after its first commitment. */
async function main(godot = process.env.GODOT ?? "godot"): Promise<void> {
  const [browser, { webApp }] = await Promise.all([startBrowser(), playground()]);
  const { page: owner } = await newPerson(browser, webApp.url);
  const { page } = await newPerson(browser, webApp.url);
  const grant = async (link: string): Promise<void> => {
    await owner.goto(link);
    await button(owner, "Sign in").click();
    await button(owner, "Create account").click();
    await act(button(owner, "Authorize for 1 day"));
  };
  const say = (line: string): void => void (line.includes("/grant") && grant(line.slice(line.indexOf("http"))));
  const { signal } = new AbortController();
  const url = await bridge({ site: webApp.url, game: "heist", data: temporaryFolder("bridge-"), port: 0, say, signal });
  await chooseTable(page, "heist", true);
  await pressAsPlayer(page, "Play now", false);
  await playUntil(godot, url, /^committed/);
  const [share] = await Promise.all([playUntil(godot, url, /^Your share/), playOut([page], /^Send/)]);
  const result = await page.locator(".ending h2").innerText();
  console.log(`Browser: ${result}`);
  const expected = result === "You won!" ? 0 : result === "Draw." ? 50 : 100;
  if (share !== `Your share: ${expected} %`) throw new Error("engine and browser show different results");
  await browser.close();
}

main().then(
  () => process.exit(0),
  (error: unknown) => {
    console.error(error, "\nThe variable GODOT names the program; default: godot.");
    process.exit(1);
  },
);
