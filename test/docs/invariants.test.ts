import { readFile } from "node:fs/promises";
import { posix } from "node:path";
import { expect } from "chai";
import { auditPages, readFromDocs } from "../../tools/reference/auditPages";
import { anchorOf, documents } from "./markdown";

const DOCUMENT = "docs/INVARIANTS.md";
const HELD_BY = /^\[`[^`]+`\]\((?:\.\.\/)+(test\/[^)]+)\): (.+)$/;

interface Row {
  readonly number: string;
  readonly tests: readonly { readonly file: string; readonly title: string }[];
}

interface Module {
  readonly document: string;
  readonly anchor: string;
  readonly rows: readonly Row[];
}

/** Returns the sections of the central document, and the section "Invariants" of each application's page. */
async function gatheredModules(): Promise<readonly Module[]> {
  const sectionsOf = (text: string): readonly string[] => text.split(/^## /m).slice(1);
  const ofApps = auditPages(".").flatMap((page) => sectionsOf(readFromDocs(".", page)));
  return [
    ...sectionsOf(await readFile(DOCUMENT, "utf8")),
    ...ofApps.filter((section) => section.startsWith("Invariants\n")),
  ].map((section) => {
    const [, target = "", anchor = ""] = /\]\(([^)#]+(?:README|DESIGN)\.md)#([^)]+)\)/.exec(section) ?? [];
    const rows = section.split("\n").filter((line) => /^\| [A-Z]?\d/.test(line));
    return { document: posix.join("docs", target), anchor, rows: rows.map(rowOf) };
  });
}

function rowOf(line: string): Row {
  const [number = "", , heldBy = ""] = line
    .split("|")
    .slice(1)
    .map((cell) => cell.trim());
  const tests = heldBy.split("<br>").map((entry) => {
    const [, file, title] = HELD_BY.exec(entry) ?? [];
    if (file === undefined || title === undefined) throw new Error(`no test: ${entry}`);
    return { file, title };
  });
  return { number, tests };
}

/** Returns the numbers of the list under a heading, with their letters if they have any. */
function numbersUnder(text: string, anchor: string): readonly string[] {
  const sections = text.split(/^#{2,} /m);
  const section = sections.find((each) => anchorOf(each.split("\n")[0] ?? "") === anchor);
  if (section === undefined) throw new Error(`no heading ${anchor}`);
  const lettered = Array.from(section.matchAll(/^- ([A-Z]\d+)\. /gm), ([, number = ""]) => number);
  return lettered.length > 0 ? lettered : Array.from(section.matchAll(/^(\d+)\. /gm), ([, number = ""]) => number);
}

/** Returns the titles in a test file; for templates, the text before the first value. */
function titlesOf(source: string): { readonly whole: ReadonlySet<string>; readonly begun: readonly string[] } {
  const found = Array.from(source.matchAll(/\bit\(\s*(?:"((?:[^"\\]|\\.)*)"|`([^`$]*)(\$\{)?)/g));
  return {
    whole: new Set(
      found.filter(([, , , open]) => open === undefined).map(([, quoted, plain]) => quoted ?? plain ?? ""),
    ),
    begun: found.filter(([, , , open]) => open !== undefined).map(([, , begun = ""]) => begun.trim()),
  };
}

async function expectTests(tests: Row["tests"]): Promise<void> {
  for (const { file, title } of tests) {
    const { whole, begun } = titlesOf(await readFile(file, "utf8"));
    const found = title.endsWith("…") ? begun.includes(title.slice(0, -1).trim()) : whole.has(title);
    expect(found, `${file}: ${title}`).to.equal(true);
  }
}

describe("The tables of docs/INVARIANTS.md", () => {
  it("have a line for every numbered invariant of the documents that they gather", async () => {
    for (const { document, anchor, rows } of await gatheredModules()) {
      const numbers = numbersUnder(await readFile(document, "utf8"), anchor);
      expect(
        rows.map(({ number }) => number),
        document,
      ).to.deep.equal(numbers);
    }
  });

  it("gather every list of invariants that a module has", async () => {
    const gathered = (await gatheredModules()).map(({ document, anchor }) => `${document}#${anchor}`);
    // The invariants of the pages and of the monitoring name their tests themselves.
    const isGathered = (path: string): boolean => /\/(README|DESIGN)\.md$/.test(path) && !/^(web|ops)\//.test(path);
    for (const document of (await documents()).filter(isGathered)) {
      const headings = (await readFile(document, "utf8")).matchAll(/^#{2,} (Invariants.*)$/gm);
      for (const [, heading = ""] of headings) expect(gathered).to.include(`${document}#${anchorOf(heading)}`);
    }
  });

  it("name files and titles of tests that are there", async () => {
    const tests = (await gatheredModules()).flatMap(({ rows }) => rows.flatMap((row) => row.tests));
    await expectTests(tests);
  });
});

describe("The tables of contracts/layer2/L2BEAT.md", () => {
  it("name in each row tests that are there", async () => {
    const rows = (await readFile("contracts/layer2/L2BEAT.md", "utf8")).match(/^\| [A-Z].*/gm) ?? [];
    expect(rows).to.have.length(14);
    await expectTests(rows.flatMap((line) => rowOf(line).tests));
  });
});
