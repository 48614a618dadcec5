import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { invariantsPage } from "../../tools/audit/invariants";
import { SCOPE_PAGE, countSourceLines, scopePage } from "../../tools/audit/scope";
import { temporaryFolder } from "../support/temporaryFolder";

/** Generates the list of invariants for a repository that defines some IDs and has one test that cites others. */
function pageFor(defined: readonly string[], cited: readonly string[]): string {
  const root = temporaryFolder("invariants-");
  const definitions = defined.map((id) => `- **${id}: Holds.** It always does.\n`).join("");
  const files = {
    "docs/specification/sample.md": `# Sample\n\n## Invariants\n\n${definitions}\n## Rationale\n\n- **OTHER-1: Text.**\n`,
    "test/sample.test.ts": `it("holds [${cited.join(", ")}]", () => undefined);`,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return invariantsPage(root);
}

describe("The generated pages for auditors", () => {
  it("include an up-to-date audit scope", () => {
    expect(readFileSync(SCOPE_PAGE, "utf8"), "Run npm run snapshot -- audit").to.equal(scopePage("."));
  });

  it("list the specification's invariants, each of which has a test", () => {
    expect(invariantsPage(".")).to.contain("- **MSG-2: ");
  });

  it("link each invariant to the tests that cite its ID", () => {
    expect(pageFor(["A-1", "A-12"], ["A-12", "A-1"])).to.contain(
      "- **A-12: Holds.** Tested in [sample.test.ts](../../test/sample.test.ts).",
    );
  });

  it("cannot be generated if an invariant has no test, a test cites an unknown ID, or an ID is used twice", () => {
    expect(() => pageFor(["A-1", "A-12"], ["A-12"])).to.throw("A-1 has no test");
    expect(() => pageFor(["A-1"], ["A-1", "A-2"])).to.throw("test/sample.test.ts cites A-2");
    expect(() => pageFor(["A-1", "A-1"], ["A-1"])).to.throw("A-1 is defined a second time");
  });

  it("exclude comments and blank lines from their source line counts", () => {
    const lines = [
      "/// NatSpec",
      'string a = "/*"; // "',
      "",
      "uint b; /* one",
      "two",
      "*/ uint c;",
      'string d = "*/";',
    ];
    expect(countSourceLines(lines.join("\n"))).to.equal(4);
  });
});
