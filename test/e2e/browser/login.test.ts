import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { Wallet, getAddress } from "ethers";
import type { Browser, Page } from "playwright-core";
import { serveExample } from "../../../examples/login/serve";
import { audit } from "./audit";
import { SLOW, accountOf, button, confirm, link, region, see, useWallet } from "./holder";
import { newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";

describe("Web app: single sign-on for third-party games", () => {
  let browser: Browser;
  let example: Awaited<ReturnType<typeof serveExample>>;
  let site: string | undefined;
  let ada: Person | undefined;

  before(async () => {
    site = (await playground()).webApp.url;
    [browser, example] = await Promise.all([startBrowser(), serveExample(site)]);
  });

  after(async () => {
    example?.stop();
    await browser?.close();
  });

  async function signUp(page: Page): Promise<void> {
    await button(page, "Sign in or sign up").click();
    await button(page, "Create account").click();
    await page.getByRole("dialog").waitFor({ state: "hidden" });
  }

  it("lets a player use the same passkey account in a game on another origin, with a limited wager budget", async () => {
    ada = await newPerson(browser, `${site}`, "phone");
    const { page } = ada;
    const other = await newPerson(browser, `${site}`);
    await useWallet(other.page);
    await page.goto("/account/logins");
    await signUp(page);
    const address = await accountOf(page);
    await Promise.all([
      page.goto(example.url, { waitUntil: "commit" }),
      other.page.goto(example.url, { waitUntil: "commit" }),
    ]);
    await see(page, new URL(example.url).origin);
    await audit(page, "portal");
    for (const each of [page, other.page]) {
      await button(each, /^Log in$/).click();
      await see(each.getByRole("dialog"), "up to 0.03 BNB");
      await confirm(each);
      await each.waitForURL(example.url, SLOW);
    }
    await see(page, address);
    const begins = (each: Page) =>
      each
        .getByText("Your turn.")
        .waitFor(SLOW)
        .then(() => each);
    const first = await Promise.any([page, other.page].map(begins));
    const players = [first, first === page ? other.page : page];
    for (const [turn, cell] of [0, 3, 1, 4, 2].entries()) {
      const player = players[turn % 2] as Page;
      await player
        .locator("button", { hasText: /[XO]/ })
        .nth(turn - 1)
        .waitFor(turn === 0 ? { state: "detached" } : SLOW);
      await player.locator("button").nth(cell).click(SLOW);
    }
    await see(players[0] as Page, "You win.");
    await other.context.close();
    await page.goto("/account/logins");
    await see(region(page, "Devices and keys"), "Can wager 0.02 BNB more");
    expect(await ada.passkeys()).to.have.length(1);
  });

  it("lets a player link an Apple account and log in to a game with it, then log out, unlink it and revoke the session key", async () => {
    const { page } = ada as Person;
    const atApple = async (): Promise<void> => {
      await page.getByLabel("Any name").fill("ada");
      await button(page, "Log in").click();
    };
    await button(page, "Show my logins").click();
    await button(page.getByRole("listitem").filter({ hasText: "Apple" }), "Link account").click();
    await atApple();
    await see(page, "Apple linked");

    const request = {
      client_id: `${example.gameId}`,
      redirect_uri: `${example.url}`,
      response_type: "code",
      scope: "openid",
    };
    const portal = (more = {}) =>
      `/login?${new URLSearchParams({ ...request, code_challenge: "c".repeat(43), code_challenge_method: "S256", ...more })}`;
    await page.goto(portal({ key: Wallet.createRandom().address, budget: "1" }));
    await see(page, "you did not come from");
    await page.goto(portal({ redirect_uri: "https://thief.example/" }));
    await see(page, "Do not trust it");
    // The example would sit down at a table.
    await page.route(`${example.url}page.js`, (route) => route.abort());
    await page.goto(portal());
    await button(page, "Log in with Apple").click();
    await atApple();
    await page.waitForURL(({ href }) => href.startsWith(`${example.url}?code=`), SLOW);

    await page.goto("/account");
    await link(page, /^My game logins/).click();
    await button(page, "Show my logins").click();
    await see(page, "with Apple");
    await audit(page, "logins");
    const [download] = await Promise.all([page.waitForEvent("download"), link(page, "Export full history").click()]);
    expect(download.suggestedFilename()).to.equal("logins.json");
    const ends = {
      "Log out": /^Logged out of game \d+/,
      Unlink: "Apple unlinked",
      Revoke: "No devices are authorized to play for you.",
    };
    for (const [name, result] of Object.entries(ends)) {
      await button(page, name).first().click();
      await see(page, result);
    }
  });

  it("redirects a desktop game's login to a localhost port, but refuses such a login if it also requests a session key", async () => {
    const { page } = ada as Person;
    const client = await import("openid-client");
    const game = createServer((_request, response) => response.end("You can return to the game."));
    await once(game.listen(0, "127.0.0.1"), "listening");
    try {
      const back = `http://127.0.0.1:${(game.address() as AddressInfo).port}/`;
      const config = await client.discovery(new URL(`${site}/identity`), `${example.gameId}`, {}, client.None(), {
        execute: [client.allowInsecureRequests],
      });
      const pkceCodeVerifier = client.randomPKCECodeVerifier();
      const portal = client.buildAuthorizationUrl(config, {
        redirect_uri: back,
        scope: "openid",
        code_challenge: await client.calculatePKCECodeChallenge(pkceCodeVerifier),
        code_challenge_method: "S256",
      });
      await page.goto(`${portal}&key=${Wallet.createRandom().address}`, { referer: back });
      await see(page, "Do not trust it");
      await page.goto(portal.href);
      await see(page, "App on this device");
      const address = await accountOf(page);
      await audit(page, "portal-native");
      const [[request]] = await Promise.all([once(game, "request"), button(page, /^Log in$/).click()]);
      const tokens = await client.authorizationCodeGrant(config, new URL(request.url, back), { pkceCodeVerifier });
      expect(tokens.claims()).to.include({ sub: getAddress(address) });
    } finally {
      game.close().closeAllConnections();
    }
  });
});
