import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { posix } from "node:path";
import { expect } from "chai";
import { ALERTS, anchorOf } from "../../tools/docs/markdown";
import { FROZEN_SOURCES } from "../released/frozenContracts";
import { documents, projectFiles } from "./markdown";

/** Returns a text's links to files, except in code. */
function linksOf(text: string): readonly string[] {
  const prose = text.replace(/^```[\s\S]*?^```/gm, "");
  return Array.from(prose.matchAll(/\]\(([^)\s]+)\)/g), ([, target = ""]) => target).filter(
    (target) => !target.includes("://"),
  );
}

/** Returns the anchors of a page's headings, or those of the alerts in the rule file. */
async function anchorsOf(path: string): Promise<readonly string[]> {
  const prose = (await readFile(path, "utf8")).replace(/^```[\s\S]*?^```/gm, "");
  const headings = prose.matchAll(path === ALERTS.rules ? /- alert: (\w+)$/gm : /^#+ (.+)$/gm);
  return Array.from(headings, ([, heading = ""]) => anchorOf(heading));
}

describe("Documentation links", () => {
  it("point only to files and headings that exist", async () => {
    const broken: string[] = [];
    for (const document of await documents()) {
      for (const link of linksOf(await readFile(document, "utf8"))) {
        const [path = "", anchor] = link.split("#");
        const target = path === "" ? document : posix.join(posix.dirname(document), path);
        const isThere = existsSync(target) && (anchor === undefined || (await anchorsOf(target)).includes(anchor));
        if (!isThere) broken.push(`${document}: ${link}`);
      }
    }
    expect(broken).to.deep.equal([]);
  });

  it("in comments, messages and configuration files point only to pages and anchors that exist", async () => {
    const broken: string[] = [];
    // A frozen contract's comments cannot follow a page that moves, so they cite the documentation of its release.
    const sources = (await projectFiles()).filter(
      (path) => /\.(tsx?|sol|ya?ml|json|service|example|cfg)$|Dockerfile$/.test(path) && !(path in FROZEN_SOURCES),
    );
    for (const source of sources.filter((path) => !/^(docs|test\/(docs|tools)|tools\/(docs|reference))\//.test(path))) {
      const text = await readFile(source, "utf8");
      for (const [citation, path = "", anchor] of text.matchAll(
        /\b(docs\/[\w/-]+\.md|[\w/]*DESIGN\.md)(?:#([\w-]+))?/g,
      )) {
        const anchors = existsSync(path) ? await anchorsOf(path) : undefined;
        if (anchors === undefined || (anchor !== undefined && !anchors.includes(anchor))) {
          broken.push(`${source}: ${citation}`);
        }
      }
    }
    expect(broken).to.deep.equal([]);
  });

  it("mention only source file paths that exist in the repository", async () => {
    const paths = await projectFiles();
    const tops = new Set(paths.filter((path) => path.includes("/")).map((path) => path.split("/")[0]));
    const gone: string[] = [];
    for (const document of (await documents()).filter((path) => path !== "CHANGELOG.md")) {
      for (const [, path = ""] of (await readFile(document, "utf8")).matchAll(
        /`(\w+\/[\w/]+(?:\.test)?\.(?:ts|sol))`/g,
      )) {
        if (tops.has(path.split("/")[0]) && !paths.some((each) => each.endsWith(path))) {
          gone.push(`${document}: ${path}`);
        }
      }
    }
    expect(gone).to.deep.equal([]);
  });
});
