import { readFileSync } from "node:fs";
import { expect } from "chai";
import { toJSONSchema } from "zod";
import { siteSchema } from "../../services/supervisor/config/siteSchema";
import { SERVICES } from "../../services/supervisor/services";

const NAMES = Object.keys(SERVICES);

const sectionOf = (document: string, heading: string): string =>
  readFileSync(document, "utf8")
    .split(/^## /m)
    .find((section) => section.startsWith(`${heading}\n`)) ?? "";

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly anyOf?: readonly Schema[];
}

/** Returns the paths of the settings that name a key, a secret's file or a database. */
const secretsIn = ({ properties = {}, anyOf = [] }: Schema): string[] => [
  ...anyOf.flatMap(secretsIn),
  ...Object.entries(properties).flatMap(([name, inner]) =>
    /^(sender|postgres)$|File$/.test(name) ? [name] : secretsIn(inner).map((path) => `${name}.${path}`),
  ),
];

describe("Documentation of the backend services", () => {
  it("lists every service in the Scope section of SECURITY.md", () => {
    for (const name of NAMES) expect(sectionOf("SECURITY.md", "Scope")).to.contain(`\`${name}\``);
  });

  it("lists every secret of the site configuration file in the maintenance guide", () => {
    const secrets = secretsIn(toJSONSchema(siteSchema, { io: "input", unrepresentable: "any" }) as Schema);
    const keys = sectionOf("docs/guides/operate/maintenance.md", "Site secrets");
    expect(secrets).to.include.members(["sequencer.sender", "files.s3.secretFile"]);
    expect(secrets.filter((path) => !keys.includes(`\`${path}\``))).to.deep.equal([]);
  });
});
