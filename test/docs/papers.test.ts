import { readFileSync, readdirSync } from "node:fs";
import { expect } from "chai";

const text = readFileSync("docs/WHITEPAPER.md", "utf8");

/** `links.test.ts` checks that the links lead somewhere. */
describe("docs/WHITEPAPER.md", () => {
  it("links each feature promised in the five white papers to its code, a page and a test", () => {
    const tables = text.split("\n\n").filter((block) => block.startsWith("| promise "));
    expect(tables).to.have.lengthOf(5);
    for (const row of tables.flatMap((table) => table.split("\n").slice(2))) {
      const [, promise, code, page, test] = row.split("|");
      expect(code, promise).to.match(/\]\(\.\.\/(?!test\/)/);
      expect(page, promise).to.match(/`\/|\.md\b/);
      expect(test, promise).to.match(/\]\(\.\.\/test\/\S+\.test\.ts\)/);
    }
  });

  it("mentions only web app routes that exist", () => {
    const routes = readdirSync("web/src", { recursive: true, encoding: "utf8" })
      .filter((file) => /\b(routes|webApp)\.ts$/.test(file))
      .map((file) => readFileSync(`web/src/${file}`, "utf8"))
      .join("");
    const pages = Array.from(text.matchAll(/`(\/[^`]*)`/g), ([, path]) => path);
    expect(pages).to.include("/world");
    expect(pages.filter((path) => !routes.includes(`"${path}":`))).to.deep.equal([]);
  });
});
