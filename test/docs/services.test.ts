import { readFileSync } from "node:fs";
import { expect } from "chai";
import { toJSONSchema } from "zod";
import { SERVICES } from "../../services/supervisor/services";
import { siteSchema } from "../../services/supervisor/siteConfig";

const NAMES = Object.keys(SERVICES);
/** The folders that are not named after their service. */
const FOLDERS: Readonly<Record<string, string>> = { sequencer: "relayer/layer2/sequencer", web: "services/web" };
const TABLES = {
  "docs/THREAT_MODEL.md": "Services",
  "docs/KNOWN_ISSUES.md": "Services",
  "docs/ROLES.md": "A site's keys",
};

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

describe("The auditor's documents", () => {
  it("have each service in the scope, with its threats, known issues, keys and invariants", () => {
    for (const [document, heading] of Object.entries(TABLES))
      expect(sectionOf(document, heading).match(/(?<=^\| \[?`)\w+/gm), document).to.have.members(NAMES);
    const invariants = readFileSync("docs/INVARIANTS.md", "utf8");
    for (const name of NAMES) {
      expect(sectionOf("SECURITY.md", "Scope")).to.contain(`\`${name}\``);
      expect(invariants.includes(`${FOLDERS[name] ?? `services/${name}`}/DESIGN.md#invariants`), name).to.equal(true);
    }
  });

  it("name each secret of a site's file", () => {
    const secrets = secretsIn(toJSONSchema(siteSchema, { io: "input", unrepresentable: "any" }) as Schema);
    const keys = sectionOf("docs/ROLES.md", "A site's keys");
    expect(secrets).to.include.members(["sequencer.sender", "files.s3.secretFile"]);
    expect(secrets.filter((path) => !keys.includes(`\`${path}\``))).to.deep.equal([]);
  });
});
