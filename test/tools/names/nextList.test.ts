import { expect } from "chai";
import { nextList, type Release } from "../../../tools/names/nextList";
import { mentions } from "../../../tools/names/userDocuments";
import { changelogWith, namesOf, required } from "./exampleNames";

const PREVIOUS = { release: "3.0.0", names: namesOf("send", "send --to") };
const RELEASE: Release = { version: "3.1.0", product: PREVIOUS.names, changelog: "", documents: "" };

function recorded(changes: Partial<Release>): readonly string[] {
  const { names } = nextList(PREVIOUS, { ...RELEASE, ...changes });
  return [...(names.get("tasks")?.keys() ?? [])];
}

const handwritten = (text: string) => ({ text, isShown: mentions(text) });

describe("nextList", () => {
  it("adds the new names that the documents show, and their parts", () => {
    const product = namesOf("send", "send --to", handwritten("fund"), "fund --to", handwritten("lint"), "lint --fix");
    const documents = "Run fund, lint:types or eslint.";
    expect(recorded({ product, documents })).to.have.members(["send", "send --to", "fund", "fund --to"]);
  });

  it("adds a required part of a shown name, even if the documents leave it out", () => {
    const product = namesOf("send", "send --to", "fund", { ...handwritten("fund --to"), isRequired: true });
    expect(recorded({ product })).to.include("fund --to");
  });

  it("keeps a released name that the documents have stopped showing", () => {
    expect(recorded({ product: namesOf(handwritten("send"), handwritten("send --to")) })).to.have.length(2);
  });

  it("drops a name that is gone if the changelog gives the upgrade step", () => {
    const changelog = changelogWith("- `send --to` is removed.");
    expect(recorded({ product: namesOf("send"), changelog })).to.deep.equal(["send"]);
  });

  it("refuses to record a removed or newly required name that has no upgrade step", () => {
    expect(() => recorded({ product: namesOf("send") })).to.throw("`send --to`");
    expect(() => recorded({ product: namesOf("send", required("send --to")) })).to.throw("`send --to`");
  });

  it("records the new version, and refuses one that is not newer than the list", () => {
    expect(nextList(PREVIOUS, RELEASE).release).to.equal("3.1.0");
    expect(() => recorded({ version: "3.0.0" })).to.throw("3.0.0");
    expect(() => recorded({ version: "2.9.0" })).to.throw("3.0.0");
  });
});
