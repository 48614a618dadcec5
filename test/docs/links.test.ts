import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { posix } from "node:path";
import { expect } from "chai";
import { anchorOf, documents, projectFiles } from "./markdown";

/** Returns a text's links to files, except in code. */
function linksOf(text: string): readonly string[] {
  const prose = text.replace(/^```[\s\S]*?^```/gm, "");
  return Array.from(prose.matchAll(/\]\(([^)\s]+)\)/g), ([, target = ""]) => target).filter(
    (target) => !target.includes("://"),
  );
}

function anchorsOf(text: string): readonly string[] {
  const prose = text.replace(/^```[\s\S]*?^```/gm, "");
  return Array.from(prose.matchAll(/^#+ (.+)$/gm), ([, heading = ""]) => anchorOf(heading));
}

/** Returns the files named in the first cells of a text's tables. */
function listedIn(text: string): readonly string[] {
  const cells = text.split("\n").map((line) => (line.startsWith("| ") ? (line.split("|")[1] ?? "") : ""));
  return cells.flatMap((cell) => Array.from(cell.matchAll(/`([\w./-]+\.(?:ts|sol|yml))`/g), ([, file = ""]) => file));
}

describe("The documents", () => {
  it("have links to files and headings that are there", async () => {
    const broken: string[] = [];
    for (const document of await documents()) {
      for (const link of linksOf(await readFile(document, "utf8"))) {
        const [path = "", anchor] = link.split("#");
        const target = path === "" ? document : posix.join(posix.dirname(document), path);
        const isThere =
          existsSync(target) && (anchor === undefined || anchorsOf(await readFile(target, "utf8")).includes(anchor));
        if (!isThere) broken.push(`${document}: ${link}`);
      }
    }
    expect(broken).to.deep.equal([]);
  });

  it("list files that are there, in the tables of a module's documents", async () => {
    const gone: string[] = [];
    for (const document of (await documents()).filter((path) => /^(README|DESIGN)\.md$/.test(posix.basename(path)))) {
      const listed = listedIn(await readFile(document, "utf8"));
      gone.push(...listed.map((file) => posix.join(posix.dirname(document), file)).filter((file) => !existsSync(file)));
    }
    expect(gone).to.deep.equal([]);
  });

  it("name no source by a path from the top that leads nowhere", async () => {
    const paths = await projectFiles();
    const tops = new Set(paths.filter((path) => path.includes("/")).map((path) => path.split("/")[0]));
    const gone: string[] = [];
    for (const document of (await documents()).filter((path) => path !== "CHANGELOG.md")) {
      for (const [, path = ""] of (await readFile(document, "utf8")).matchAll(
        /`(\w+\/[\w/]+(?:\.test)?\.(?:ts|sol))`/g,
      )) {
        if (tops.has(path.split("/")[0]) && !paths.some((each) => each.endsWith(path)))
          gone.push(`${document}: ${path}`);
      }
    }
    expect(gone).to.deep.equal([]);
  });
});
