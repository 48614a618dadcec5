import { expect } from "chai";
import { Wallet } from "ethers";
import type { Browser } from "playwright-core";
import { audit } from "./audit";
import { accountOf, button, see } from "./holder";
import { newPerson, startBrowser, writeWordsDown, type Passkeys, type Person } from "./person";
import { playground } from "./playground";

/** Script that changes what passkeys say of their PRF when they are created, or when they are used. */
const prfAt = (moment: "Attestation" | "Assertion", prf: object): string => `{
  const results = PublicKeyCredential.prototype.getClientExtensionResults;
  PublicKeyCredential.prototype.getClientExtensionResults = function () {
    return this.response instanceof Authenticator${moment}Response ? { prf: ${JSON.stringify(prf)} } : results.call(this);
  };
}`;

describe("Web app: account creation and sign-in", () => {
  let browser: Browser;
  let origin: string;
  const people: Person[] = [];

  before(async () => {
    browser = await startBrowser();
    origin = (await playground()).webApp.url;
  });
  afterEach(async () => {
    for (const person of people.splice(0)) await person.leave();
  });
  after(() => browser.close());

  async function someone(passkeys: Passkeys, script = ""): Promise<Person> {
    const person = await newPerson(browser, origin, "phone", passkeys);
    people.push(person);
    await person.context.addInitScript(script);
    await person.page.goto("/");
    await button(person.page, "Sign in").click();
    return person;
  }

  it("restores the account from its passkey after browser storage is cleared, without creating a second passkey", async () => {
    const { page, passkeys } = await someone("prf");
    await button(page, "Create account").waitFor();
    await audit(page, "sign-in-phone");
    await button(page, "Create account").click();
    const account = await accountOf(page);
    await page.evaluate(async () => {
      localStorage.clear();
      for (const { name = "" } of await indexedDB.databases()) indexedDB.deleteDatabase(name);
    });
    await page.goto("/play/tic-tac-toe");
    await button(page, "Invite a friend").click();
    await button(page, "Use my passkey").click();
    // The account has no history, so it looks the same as one from a passkey that returned another secret.
    await see(page, "A passkey can produce a different key on another device");
    await audit(page, "unused-account");
    await button(page, "Continue with this account").click();
    await page.locator("[data-invitation]").waitFor();
    expect(await accountOf(page)).to.equal(account);
    const [only, ...others] = await passkeys();
    expect([only?.slice(0, 13), others]).to.deep.equal([`Player ${account.slice(0, 6)}`, []]);
  });

  it("does not create an account if the browser blocks site data, but still loads other pages", async () => {
    const deny = `for (const name of ["localStorage", "sessionStorage", "indexedDB"])
      Object.defineProperty(window, name, { get() { throw new DOMException("denied", "SecurityError"); } })`;
    const { page, passkeys } = await someone("prf", deny);
    await button(page, "Create account").click();
    await see(page, "This browser does not let the site save data");
    expect(await passkeys()).to.deep.equal([]);
    await page.goto("/earn");
    await page.getByLabel("COS to stake").waitFor();
  });

  it("creates a passkey account even if the passkey reports its PRF extension only on use, not on creation", async () => {
    const { page } = await someone("prf", prfAt("Attestation", {}));
    await button(page, "Create account").click();
    await page.getByRole("link", { name: /^Your account/ }).click();
    await see(page, "Your passkey controls this account.");
  });

  for (const [device, passkeys, script] of [
    ["without passkeys", "none", ""],
    ["whose passkeys do not support the PRF extension", "plain", ""],
    ["whose passkeys return a PRF output only on creation, not on use", "prf", prfAt("Assertion", {})],
  ] as const) {
    it(`falls back to a recovery phrase on a device ${device} [WEBAPP-2]`, async () => {
      const { page } = await someone(passkeys, script);
      await button(page, "Create account").click();
      const words = await writeWordsDown(page);
      expect(await accountOf(page)).to.equal(Wallet.fromPhrase(words).address);
    });
  }

  it("signs out of a recovery phrase account only after the user confirms having a backup", async () => {
    const { page } = await someone("none");
    await button(page, "Create account").click();
    await writeWordsDown(page);
    await page.getByRole("link", { name: /^Your account/ }).click();
    for (const [choice, stays] of [
      ["Cancel", true],
      ["I have a backup", false],
    ] as const) {
      await button(page, "Sign out").click();
      await button(page.getByRole("dialog"), choice).click();
      await button(page, stays ? "Sign out" : "Sign in").waitFor();
    }
  });

  it("explains an alternative if the content security policy blocks a wallet's injected script", async () => {
    const inject = `addEventListener("DOMContentLoaded", () =>
      document.head.append(Object.assign(document.createElement("script"), { text: "window.ethereum = {}" })))`;
    const { page, context } = await someone("prf", inject);
    people.pop();
    await page.getByText("My wallet is not listed").click();
    await see(page, /blocks the scripts that some in-app wallet browsers inject.*send funds to its address/);
    expect(await page.evaluate("typeof ethereum")).to.equal("undefined");
    await context.close();
  });

  it("creates no account until the user retypes two words of the recovery phrase, which is excluded from browser translation [WEBAPP-2]", async () => {
    const { page, decline } = await someone("prf");
    await decline(true);
    await button(page, "Create account").click();
    await see(page, "The passkey prompt was cancelled");
    await button(page, "Continue without a passkey").click();
    expect(await page.locator(".word-list").getAttribute("translate")).to.equal("no");
    await audit(page, "words-phone");
    await button(page, "I wrote it down").click();
    for (const field of await page.getByLabel(/^Word/).all()) await field.fill("other");
    await button(page, "Finish").click();
    await see(page, "Those words do not match.");
    await button(page, "Cancel").click();
    await button(page, "Sign in").waitFor();
    expect(await page.evaluate("localStorage.length")).to.equal(0);
  });

  it("creates one account if two tabs start signing up, and restores it from its recovery phrase in another browser [WEBAPP-2]", async () => {
    const { page, context } = await someone("none");
    await button(page, "Create account").click();
    const tab = await context.newPage();
    await tab.goto("/");
    await button(tab, "Sign in").click();
    await button(tab, "Create account").click();
    await tab.locator(".word-list").waitFor();
    const words = await writeWordsDown(page);
    await tab.getByRole("dialog").waitFor({ state: "detached" });
    await tab.getByRole("link", { name: /^Your account/ }).click();
    await button(tab, "Show recovery phrase").click();
    await tab.locator(".word-list").waitFor();
    expect((await tab.locator(".word-list li").allInnerTexts()).join(" ")).to.equal(words);

    const other = await someone("none");
    await button(other.page, "Use my recovery phrase").click();
    await other.page.getByLabel("Your recovery phrase").fill(`${words.replaceAll(" ", "  ").toUpperCase()} `);
    await button(other.page, "Restore account").click();
    await button(other.page, "Continue with this account").click();
    expect(await accountOf(other.page)).to.equal(await accountOf(page));
  });

  it("shows an error instead of creating a passkey if passkeys are configured for a different domain", async () => {
    const person = await newPerson(browser, origin);
    people.push(person);
    const { page } = person;
    await page.route("**/network", async (route) =>
      route.fulfill({ json: { ...(await (await route.fetch()).json()), passkeyDomain: "play.invalid" } }),
    );
    await page.goto("/");
    await see(page, "funds have no value");
    await button(page, "Sign in").click();
    await button(page, "Create account").click();
    await see(page, "passkeys are configured for a different domain");
    await page.unrouteAll({ behavior: "ignoreErrors" });
  });
});
