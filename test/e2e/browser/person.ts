import { expect } from "chai";
import { chromium, type Browser, type BrowserContext, type Page } from "playwright-core";
import { findChromium } from "./chromium";
import { SLOW, confirm } from "./holder";

/** Devices with different sizes and settings. */
export const DEVICES = {
  desktop: { viewport: { width: 1280, height: 900 }, colorScheme: "light" },
  phone: {
    viewport: { width: 390, height: 664 },
    colorScheme: "dark",
    deviceScaleFactor: 2,
    isMobile: true,
    hasTouch: true,
  },
} as const;

/**
 * Turns a page's animations on when passed to `page.emulateMedia`. They are off by default, because without a GPU even
 * a button's spinner takes much of a core. Turn them on to test motion, layout shifts or where a tap lands.
 */
export const ANIMATED = { reducedMotion: "no-preference" } as const;

/** `prf`: passkeys with a PRF, which gives a key; `plain`: passkeys without; `none`: a browser without passkeys. */
export type Passkeys = "prf" | "plain" | "none";

/** Chromium renders its address bar's popups for each context, also headless. That takes most of a new context's time. */
const UNSEEN_FEATURES = "WebUIOmniboxPopup,WebUIOmniboxAimPopup";
let disabledFeatures: Promise<string> | undefined;

/** Reads the flag by which Playwright disables features: a second flag replaces it, and so must repeat it. */
async function readDisabledFeatures(): Promise<string> {
  const browser = await launch([]);
  try {
    const { commandLine } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getInfo");
    return /--disable-features=\S+/.exec(commandLine)?.[0] ?? "--disable-features=";
  } finally {
    await browser.close();
  }
}

export async function startBrowser(flags: readonly string[] = []): Promise<Browser> {
  disabledFeatures ??= readDisabledFeatures();
  return launch([...flags, `${await disabledFeatures},${UNSEEN_FEATURES}`]);
}

async function launch(flags: readonly string[]): Promise<Browser> {
  const executablePath = findChromium();
  if (executablePath === undefined) {
    throw new Error("no browser: install Chromium or Chrome, or name one in the variable CHROMIUM");
  }
  // Desktop browsers run a game's sandboxed frame in a process of its own. The headless shell must be told to.
  const args = [...flags, "--site-per-process"];
  // Chromium's sandbox does not work as root, as in containers.
  return chromium.launch({ executablePath, args: process.getuid?.() === 0 ? [...args, "--no-sandbox"] : args });
}

/** A player with a separate browser. */
export interface Person {
  readonly context: BrowserContext;
  readonly page: Page;
  /** Makes the player decline passkey prompts, or accept them again. */
  decline(declines: boolean): Promise<void>;
  /** Returns the names of the device's passkeys. */
  passkeys(): Promise<readonly (string | undefined)[]>;
  /** Closes the browser; throws if the page had errors or sent requests to other hosts. */
  leave(): Promise<void>;
}

export async function newPerson(
  browser: Browser,
  origin: string,
  device: keyof typeof DEVICES = "desktop",
  passkeys: Passkeys = "prf",
  colorScheme: "light" | "dark" = DEVICES[device].colorScheme,
): Promise<Person> {
  const context = await browser.newContext({
    ...DEVICES[device],
    colorScheme,
    reducedMotion: "reduce",
    baseURL: origin,
  });
  // Other networks and tests share the CPU, so any step can take long. The limit only ends a test that hangs.
  context.setDefaultTimeout(SLOW.timeout);
  const problems: string[] = [];
  // A local site serves user content from the same port at 127.0.0.1.
  const ownOrigins = [origin, origin.replace("//localhost:", "//127.0.0.1:")];
  context.on("weberror", (error) => problems.push(error.error().message));
  context.on("request", (request) => {
    const isOwn = ownOrigins.includes(new URL(request.url()).origin) || /^(blob|data):/.test(request.url());
    if (!isOwn) problems.push(request.url());
  });
  context.on("console", (message) => {
    // Failed requests are expected: the server answers 404 for a finished table, and some tests stop the server.
    const isResponse = /^(Failed to load resource|WebSocket connection)/.test(message.text());
    if (message.type() === "error" && !isResponse) problems.push(message.text());
  });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send("WebAuthn.enable");
  if (passkeys === "none") {
    await context.addInitScript(() => Reflect.deleteProperty(globalThis, "PublicKeyCredential"));
  }
  const { authenticatorId } = await session.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      ctap2Version: "ctap2_1",
      transport: "internal",
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      hasPrf: passkeys === "prf",
      automaticPresenceSimulation: true,
    },
  });
  return {
    context,
    page,
    async decline(declines) {
      await session.send("WebAuthn.setUserVerified", { authenticatorId, isUserVerified: !declines });
    },
    passkeys: async () =>
      (await session.send("WebAuthn.getCredentials", { authenticatorId })).credentials.map(({ userName }) => userName),
    async leave() {
      await context.close();
      expect(problems, "problems of the pages").to.deep.equal([]);
    },
  };
}

/** Copies the words that the sheet shows, and types two of them back; returns them. */
export async function writeWordsDown(page: Page): Promise<string> {
  await page.locator(".word-list").waitFor();
  const words = await page.locator(".word-list li").allInnerTexts();
  await page.getByRole("button", { name: "I wrote it down" }).click();
  await page.getByRole("button", { name: "Finish" }).waitFor();
  for (const label of await page.getByRole("dialog").locator("label").all()) {
    await label.locator("input").fill(words[Number(/\d+/.exec(await label.innerText())) - 1] ?? "");
  }
  await page.getByRole("button", { name: "Finish" }).click();
  return words.join(" ");
}

/** Presses a button that leads to a table, makes an account if nobody is signed in, and confirms a wager. */
export async function pressAsPlayer(page: Page, name: string, hasWager = true): Promise<void> {
  const isKnown = await page.evaluate("localStorage.player !== undefined");
  await page.getByRole("button", { name }).click();
  if (isKnown !== true) {
    await page.getByRole("button", { name: "Create account" }).click();
    if (await page.evaluate("typeof PublicKeyCredential === 'undefined'")) await writeWordsDown(page);
  }
  if (hasWager) await confirm(page);
}
