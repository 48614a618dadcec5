import { readFileSync, readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { titleOf } from "../docs/markdown";

const SPECIFICATION = "docs/specification";
/** Matches the start of a definition, such as `- **MSG-2: At most once.**`. */
const DEFINITION = /^- \*\*([A-Z]+-\d+): ([^*]+)\*\*/gm;
/** Matches a citation at the end of a test's title, such as ` [MSG-2, MSG-5]"`. */
const CITATION = / \[((?:[A-Z]+-\d+(?:, )?)+)\]["`]/g;
/** Matches a citation in `test/proofs`: a fuzzed property such as `"MSG-2: `, or a proof such as `check_MSG_6_`. */
const SOLIDITY_CITATION = /(?:"|check_)([A-Z]+)[-_](\d+)[:_]/g;

/** Returns the paths of the files below a folder that end with `suffix`, relative to `root` and in order. */
function filesBelow(root: string, folder: string, suffix: string): readonly string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(suffix))
    .map((file) => `${folder}/${file.replaceAll("\\", "/")}`)
    .sort();
}

/** Returns the test files that cite each invariant, by its ID. */
function citations(root: string): ReadonlyMap<string, ReadonlySet<string>> {
  const files = new Map<string, Set<string>>();
  const cite = (id: string, file: string) => files.getOrInsert(id, new Set()).add(file);
  for (const file of filesBelow(root, "test", ".ts")) {
    for (const [, ids = ""] of readFileSync(join(root, file), "utf8").matchAll(CITATION)) {
      for (const id of ids.split(", ")) cite(id, file);
    }
  }
  for (const file of filesBelow(root, "test", ".sol")) {
    for (const [, area, number] of readFileSync(join(root, file), "utf8").matchAll(SOLIDITY_CITATION)) {
      cite(`${area}-${number}`, file);
    }
  }
  return files;
}

/**
 * Generates the page of the reference that lists the specification's invariants with the tests that cite them.
 *
 * @throws If an ID is defined twice, if an invariant has no test, or if a test cites an unknown ID.
 */
export function invariantsPage(root: string): string {
  const cited = citations(root);
  const defined = new Set<string>();
  const problems = [] as string[];
  const depthOf = (path: string): number => (path.includes("/apps/") ? 2 : path.includes("/services/") ? 1 : 0);
  const chapters = [...filesBelow(root, SPECIFICATION, ".md")].sort((a, b) => depthOf(a) - depthOf(b));
  const sections = chapters.flatMap((chapter) => {
    const text = readFileSync(join(root, chapter), "utf8");
    const section = text.split("\n## Invariants\n")[1]?.split("\n## ")[0] ?? "";
    const items = Array.from(section.matchAll(DEFINITION), ([, id = "", title = ""]) => {
      if (defined.has(id)) problems.push(`${id} is defined a second time in ${chapter}. Give it an unused number.`);
      if (!cited.has(id)) problems.push(`${id} has no test. End the title of a test that checks it with " [${id}]".`);
      defined.add(id);
      const tests = Array.from(cited.get(id) ?? [], (file) => `[${posix.basename(file)}](../../${file})`);
      return `- **${id}: ${title.replace(/\s+/g, " ")}** Tested in ${tests.join(", ")}.`;
    });
    const link = `[the specification](${posix.relative("docs/reference", chapter)}#invariants)`;
    return items.length === 0 ? [] : [`## ${titleOf(text)}`, `The full statements are in ${link}.`, items.join("\n")];
  });
  for (const [id, files] of cited) {
    if (!defined.has(id)) {
      problems.push(`${[...files].join(", ")} cites ${id}, which ${SPECIFICATION} does not define.`);
    }
  }
  if (problems.length > 0) throw new Error(problems.join("\n"));
  const introduction = [
    "# Invariants and their tests",
    `The specification states ${defined.size} invariants. Each has a stable ID, and each test that checks one has that ID in its\n` +
      "title. To run the tests of an invariant, pass its ID to `npm test`, or to `npm run test:e2e` for files in `test/e2e`:",
    '```sh\nnpm test -- test/contracts/crosschain --grep "MSG-2\\b"\n```',
    "The Solidity files in the lists are [fuzzing campaigns and proofs](../security/testing.md#invariant-fuzzing), which `npm run prove` runs.",
  ];
  return `${[...introduction, ...sections].join("\n\n")}\n`;
}
