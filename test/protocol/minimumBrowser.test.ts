import { createRequire } from "node:module";
import { runInNewContext } from "node:vm";
import type { BrowserName, CompatData, Identifier } from "@mdn/browser-compat-data";
import { expect } from "chai";
import { BROWSER_CHECK, MINIMUM_BROWSER } from "../../protocol/minimumBrowser";

const NAMES: Readonly<Record<keyof typeof MINIMUM_BROWSER, BrowserName>> = {
  safari: "safari",
  ios: "safari_ios",
  chrome: "chrome",
  firefox: "firefox",
  samsung: "samsunginternet_android",
};

describe("BROWSER_CHECK", () => {
  let data: CompatData;

  before(() => {
    data = createRequire(__filename)("@mdn/browser-compat-data") as CompatData;
  });

  /** Runs the check with the features that MDN lists for a browser, and returns true if it shows no notice. */
  function admits(browser: BrowserName, version: number): boolean {
    const has = (path: string): boolean => {
      const feature = path.split(".").reduce((parent, key) => parent[key] as Identifier, data as unknown as Identifier);
      const entries = [feature.__compat?.support[browser] ?? []].flat().filter(({ flags }) => flags === undefined);
      return entries.some((entry) => parseFloat(`${entry.version_added}`) <= version);
    };
    const css = { "1lh": "css.types.length.lh", "color-mix": "css.types.color.color-mix", ":has": "css.selectors.has" };
    const supports = (query: string) => Object.entries(css).every(([text, path]) => !query.includes(text) || has(path));
    const written: string[] = [];
    const browserGlobals = {
      window: { CSS: true },
      CSS: { supports },
      AbortSignal: { timeout: has("api.AbortSignal.timeout_static") },
      navigator: { locks: has("api.Navigator.locks") },
      isSecureContext: true,
      document: { write: (html: string) => written.push(html) },
    };
    const setup = has("javascript.builtins.Array.toSorted") ? "" : "delete Array.prototype.toSorted;";
    runInNewContext(setup + BROWSER_CHECK, browserGlobals);
    return written.length === 0;
  }

  for (const [name, browser] of Object.entries(NAMES)) {
    const minimum = Number(MINIMUM_BROWSER[name as keyof typeof NAMES]);

    it(`admits ${browser} from version ${minimum}, and shows a notice in every earlier one`, () => {
      for (const version of Object.keys(data.browsers[browser].releases).map(parseFloat)) {
        expect(admits(browser, version), `${version}`).to.equal(version >= minimum);
      }
    });
  }
});
