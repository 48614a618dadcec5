import { readFile } from "node:fs/promises";
import { expect } from "chai";
import { projectFiles } from "./markdown";

/** A doc comment begins with what the thing is or does, never with one of these. */
const RIDDLE = /^(Of|What|Whatever|Who|Whoever|Whose|Whom|Whether|Where|How|Why|When|Which|Nobody|Anybody|Somebody)\b/;
/** Comments that still do. The number may only fall: whoever removes one lowers it. */
const LEFT = 1;

/** Texts of the doc comments of a source, in TypeScript and in Solidity. */
function docComments(source: string): readonly string[] {
  const blocks = Array.from(source.matchAll(/\/\*\*([\s\S]*?)\*\//g), ([, text = ""]) => text);
  const lines = Array.from(source.matchAll(/^\s*\/\/\/ @(?:notice|dev|title) (.*)$/gm), ([, text = ""]) => text);
  return [...blocks, ...lines].map((text) => text.replace(/^[\s*]+/, ""));
}

describe("Doc comments", () => {
  it("begin with what the thing is or does", async () => {
    const found: string[] = [];
    let all = 0;
    for (const path of (await projectFiles()).filter((each) => /\.(ts|tsx|sol)$/.test(each))) {
      const comments = docComments(await readFile(path, "utf8"));
      all += comments.length;
      found.push(
        ...comments.filter((text) => RIDDLE.test(text)).map((text) => `${path}: ${text.split("\n")[0] ?? ""}`),
      );
    }
    console.log(`      ${found.length} of ${all} doc comments begin with a riddle`);
    expect(found.length, `lower LEFT, or reword what is new:\n${found.join("\n")}`).to.equal(LEFT);
  });
});
