import { expect } from "chai";
import { brokenNames } from "../../../tools/names/brokenNames";
import type { DeclaredName, Names } from "../../../tools/names/publicName";
import { changelogWith, namesOf, required } from "./exampleNames";

function changes(released: Names, product: Names<DeclaredName>, steps = ""): readonly string[] {
  const broken = brokenNames({ release: "3.0.0", names: released }, product, changelogWith(steps));
  return broken.map(({ change, text }) => `${change} ${text}`);
}

describe("brokenNames", () => {
  const tasks = namesOf("send", "send --to", "retry", "retry --to");

  it("accepts new names, and a required flag that has become optional", () => {
    const product = namesOf("send", "send --to", "send --gas", "retry");
    expect(changes(namesOf("send", required("send --to")), product)).to.deep.equal([]);
  });

  it("reports a renamed flag although another task still has that flag", () => {
    const product = namesOf("send", "send --recipient", "retry", "retry --to");
    expect(changes(tasks, product)).to.deep.equal(["vanished send --to"]);
  });

  it("reports a removed task or group of settings once, without its parts", () => {
    expect(changes(tasks, namesOf("retry", "retry --to"))).to.deep.equal(["vanished send"]);
    const settings = namesOf("a.yaml", "a.yaml chains", "a.yaml chains[].mode", "a.yaml chains[].mode=fast");
    expect(changes(settings, namesOf("a.yaml"))).to.deep.equal(["vanished a.yaml chains"]);
  });

  it("reports the names of a kind that the product lacks, even if another kind has the same names", () => {
    const product = new Map([["alerts", new Map([["send", { text: "send" }]])]]);
    expect(changes(namesOf("send"), product)).to.deep.equal(["vanished send"]);
  });

  it("reports a released flag that has become required", () => {
    const product = namesOf("send", required("send --to"));
    expect(changes(namesOf("send", "send --to"), product)).to.deep.equal(["required send --to"]);
  });

  it("reports a new required flag of a released task, but not one of a new task", () => {
    const product = namesOf("send", required("send --gas"), "retry", required("retry --gas"));
    expect(changes(namesOf("send"), product)).to.deep.equal(["required send --gas"]);
  });

  it("reports a new required name that has no parent", () => {
    expect(changes(namesOf("GUARDIAN"), namesOf("GUARDIAN", required("COUNCIL")))).to.deep.equal(["required COUNCIL"]);
  });

  it("accepts a required setting in a new optional group, or in a new form of a released group", () => {
    const inNewForm = { ...required("a.yaml signer.kms"), isInSomeForms: true };
    const product = namesOf("a.yaml", "a.yaml signer", inNewForm, "a.yaml s3", required("a.yaml s3.url"));
    expect(changes(namesOf("a.yaml", "a.yaml signer"), product)).to.deep.equal([]);
  });

  it("reports arguments that have changed places, and accepts an optional one at the end", () => {
    const taskWith = (...names: readonly string[]): Names =>
      namesOf("send", ...names.map((name, index) => ({ text: `send <${name}>`, position: index + 1 })));
    expect(changes(taskWith("a", "b"), taskWith("b", "a"))).to.have.members(["moved send <a>", "moved send <b>"]);
    expect(changes(taskWith("a"), taskWith("b", "a"))).to.deep.equal(["moved send <a>"]);
    expect(changes(taskWith("a"), taskWith("a", "b"))).to.deep.equal([]);
  });

  it("accepts a change that has an upgrade step", () => {
    const product = namesOf("send", required("send --to"));
    expect(changes(tasks, product, "- Pass `send --to`.\n- `retry` is removed.")).to.deep.equal([]);
  });

  it("accepts no step for the flag's task, for a similar flag, or for the same flag of another task", () => {
    const steps = "- `send` has `--to`, `send --token` and `resend --to`. Replace `retry --to` and send --to.";
    expect(changes(tasks, namesOf("send", "retry"), steps)).to.deep.equal(["vanished send --to"]);
  });

  it("accepts no step for a flag if the whole task is gone", () => {
    expect(changes(tasks, namesOf("retry", "retry --to"), "- `send --to`")).to.deep.equal(["vanished send"]);
  });
});
