import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { expect } from "chai";
import { Linter } from "eslint";
import { parser } from "typescript-eslint";
import { BROWSER_PROJECTS, browserApisRule } from "../../tools/lint/browserApis";

describe("The type check of the code that browsers load", () => {
  for (const project of BROWSER_PROJECTS) {
    it(`knows neither Node.js nor a standard library after ES2023 in ${project}`, () => {
      const args = ["node_modules/typescript-native/bin/tsc", "--project", project, "--listFilesOnly"];
      const files = execFileSync(process.execPath, args, { encoding: "utf8" }).split(/\r?\n/);
      const years = files.map((file) => /\/lib\.es(\d{4}|next)\./.exec(file)?.[1] ?? "");
      expect(years.sort().at(-1)).to.equal("2023");
      expect(files.filter((file) => file.includes("@types/node/"))).to.deep.equal([]);
    });
  }
});

describe("browser-apis lint rule", () => {
  const config: Linter.Config = {
    files: ["**/*.{ts,tsx}"],
    languageOptions: { parser },
    plugins: { project: { rules: { "browser-apis": browserApisRule() } } },
    rules: { "project/browser-apis": "error" },
  };
  const linter = new Linter();

  /** Lints these lines in place of a file's content, and returns those that the rule rejects. */
  function rejected(path: string, lines: readonly string[]): readonly unknown[] {
    const messages = linter.verify([...lines, "export {};"].join("\n"), config, resolve(path));
    return messages.map(({ line, fatal, message }) => (fatal ? message : lines[line - 1]));
  }

  it("rejects the APIs that iOS 16.4 lacks, and accepts other things of the same name", () => {
    const missing = [
      "AbortSignal.any([]);",
      'URL.canParse("");',
      'window.URL.parse("");',
      "Response.json(1);",
      "new Response().bytes();",
      "new Blob().bytes();",
      "document.body.showPopover();",
      "document.body.onscrollend = null;",
      "document.startViewTransition();",
      "navigator.vibrate(1);",
      "requestIdleCallback(() => {});",
      "requestIdleCallback?.(() => {});",
      "new Highlight();",
      "const { canParse } = URL;",
      '<div popover="auto" />;',
      "<search />;",
      "for await (const chunk of new Response().body!) chunk;",
    ];
    const accepted = [
      "AbortSignal.timeout(1);",
      "new Response().json();",
      'JSON.parse("");',
      "({ bytes: () => 1 }).bytes();",
      "navigator.vibrate?.(1);",
      "typeof requestIdleCallback;",
      "let highlight: Highlight;",
      "(values: AuthenticationExtensionsPRFValues) => values.first;",
      "<dialog open />;",
      "for await (const each of [Promise.resolve()]) each;",
    ];
    expect(rejected("web/src/features/world/FolderPage.tsx", [...missing, ...accepted])).to.deep.equal(missing);
  });

  it("checks the files that browsers load, and no others", () => {
    const isChecked = (path: string): boolean => rejected(path, ["AbortSignal.any([]);"]).length > 0;
    const ofBrowsers = [
      "protocol/hex.ts",
      "sdk/errors.ts",
      "sdk/command/devPage.ts",
      "sdk/template/board/board.ts",
      "examples/login/page.ts",
      "web/serviceWorker/serviceWorker.ts",
    ];
    const ofNode = ["sdk/store/fileStore.ts", "sdk/command/cosGamenet.ts", "web/build.ts", "examples/onchain.ts"];
    expect([...ofBrowsers, ...ofNode].filter(isChecked)).to.deep.equal(ofBrowsers);
  });
});
