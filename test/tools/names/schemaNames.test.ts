import { expect } from "chai";
import * as z from "zod";
import { inputNames } from "../../../tools/names/readers/schemaNames";
import { inputOf } from "../../../tools/reference/jsonSchema";

describe("inputNames", () => {
  it("lists the keys of lists and the values of choices, and counts a key with a default as optional", () => {
    const schema = z.object({ chains: z.array(z.object({ mode: z.enum(["fast", "safe"]).default("safe") })) });
    expect(inputNames("a.yaml", inputOf(schema))).to.deep.equal([
      { text: "a.yaml chains", isRequired: true, isInSomeForms: false },
      { text: "a.yaml chains[].mode", isRequired: false, isInSomeForms: false },
      { text: "a.yaml chains[].mode=fast" },
      { text: "a.yaml chains[].mode=safe" },
    ]);
  });

  it("counts a key as required if every form that has it requires it", () => {
    const byFile = z.object({ file: z.string(), name: z.string(), port: z.int() });
    const byUrl = z.object({ name: z.string(), port: z.int().optional() });
    expect(inputNames("key", inputOf(z.union([z.string(), byFile, byUrl])))).to.deep.equal([
      { text: "key file", isRequired: true, isInSomeForms: true },
      { text: "key name", isRequired: true, isInSomeForms: false },
      { text: "key port", isRequired: false, isInSomeForms: false },
    ]);
  });
});
