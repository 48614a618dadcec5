import { readFileSync } from "node:fs";
import { expect } from "chai";
import type * as z from "zod";
import { RELAYER } from "../../relayer/declaration";
import { parseSettings } from "../../runtime/config/settings";
import { siteSchema } from "../../services/supervisor/config/siteSchema";
import { alternativesOf, inputOf, type JsonSchema } from "../../tools/reference/jsonSchema";
import { listSettings } from "../../tools/reference/settings";
import { exampleFiles } from "../../tools/reference/examples/exampleFiles";

const SCHEMAS: Readonly<Record<string, z.ZodType>> = {
  "relayer/config.example.yaml": RELAYER.settings,
  "services/config.example.yaml": siteSchema,
};

/** Returns the keys without a description, in every form that a value can take. */
function undescribed(schema: JsonSchema, path: string): readonly string[] {
  return alternativesOf(schema).flatMap(({ properties = {}, items }) => [
    ...(items === undefined ? [] : undescribed(items, `${path}[]`)),
    ...Object.entries(properties).flatMap(([key, inner]) => [
      ...(inner.description ? [] : [`${path}.${key}`]),
      ...undescribed(inner, `${path}.${key}`),
    ]),
  ]);
}

for (const [path, schema] of Object.entries(SCHEMAS)) {
  describe(`The settings in ${path}`, () => {
    it("all have a description in their schema", () => {
      expect(undescribed(inputOf(schema), "")).to.deep.equal([]);
    });

    it("are generated from the current schema", () => {
      expect(readFileSync(path, "utf8"), "run npm run snapshot -- examples").to.equal(exampleFiles().get(path));
    });

    it("are valid, and stay the same if the defaults that the file shows are enabled", () => {
      const text = readFileSync(path, "utf8");
      const enabled = text.replaceAll(/^( *)# (\w+: )/gm, "$1$2");
      expect(parseSettings(schema, enabled)).to.deep.equal(parseSettings(schema, text));
    });
  });
}

describe("The examples in services/config.example.yaml", () => {
  it("are valid values of their settings", () => {
    const text = readFileSync("services/config.example.yaml", "utf8");
    const enabled = text.replaceAll("# e.g. ", "").replaceAll(/^ +\{\}$/gm, "");
    expect(parseSettings(siteSchema, enabled).tournaments).to.have.lengthOf(1);
  });
});

describe("listSettings", () => {
  it("gives a nested key its path, its type, its description, and its default as it is written in the file", () => {
    const setting = listSettings(siteSchema).find(({ key }) => key === "chains[].maxGasPriceGwei");
    expect(setting).to.include({ default: 5, isRequired: false });
    expect(setting?.type).to.contain("number");
    expect(setting?.description).to.not.equal("");
  });
});
