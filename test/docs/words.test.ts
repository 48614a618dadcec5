import { readFile } from "node:fs/promises";
import { expect } from "chai";
import { projectFiles } from "./markdown";

interface Replaced {
  readonly word: RegExp;
  readonly say: string;
  /** Paths that still have the word. The list may only shrink. */
  readonly left?: RegExp;
}

/** Matches the declaration of a type with one of these names. */
const typeNamed = (names: string): RegExp => new RegExp(`\\b(class|interface|type) (${names})\\b(?= [={<ei]|<)`);

const REPLACED: readonly Replaced[] = [
  { word: /wrong edits?\b/i, say: "mutant, or mutation testing" },
  { word: /undone blocks?\b/i, say: "reorg" },
  { word: /\b(two|next|each|every) looks?\b/i, say: "poll" },
  { word: /\b(rooms|each room)\b|\bROOM=/, say: "module" },
  { word: /stands? for two contents/i, say: "equivocation" },
  { word: /foretold|others than/i, say: "expected, other than" },
  { word: /speaker|signatory/i, say: "signer" },
  { word: /\bisPassing\b/, say: "retriable" },
  { word: /\/rollup\/standing/, say: "/rollup/progress" },
  { word: typeNamed("Refusal"), say: "HttpError, TaskError or Result" },
  { word: /LedgerRefusal/, say: "LedgerResult" },
  { word: typeNamed("Meaning"), say: "LeafContext" },
  { word: typeNamed("Author"), say: "Signer" },
  { word: typeNamed("Door|Life|Desks|Post|Meeting|OwnSteps"), say: "the field's term, such as Intake or Handshake" },
  { word: typeNamed("Side|Held"), say: "a name that says what it is", left: /^test\// },
];
/** File names that say nothing in an editor's tab. */
const EMPTY_NAME = /(^|\/)(run|wire|observe|utils?|helpers?|common)(\.tsx?$|\/)/;

describe("The project's words", () => {
  it("include none that was replaced, in sources and documents", async () => {
    const files = (await projectFiles()).filter((path) => /\.(m?ts|tsx|sol|md|ya?ml)$/.test(path));
    const found: string[] = [];
    for (const path of files.filter((each) => !__filename.endsWith(each))) {
      const text = await readFile(path, "utf8");
      for (const { word, say, left } of REPLACED) {
        const [match] = word.exec(text) ?? [];
        if (match !== undefined && left?.test(path) !== true) found.push(`${path}: "${match}": say ${say}`);
      }
    }
    expect(found).to.deep.equal([]);
  });

  it("name each file and folder after its content", async () => {
    expect((await projectFiles()).filter((path) => EMPTY_NAME.test(path))).to.deep.equal([]);
  });
});
