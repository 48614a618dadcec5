import { readFile } from "node:fs/promises";
import { expect } from "chai";
import { MEMBER_CONTRACTS, ROLES } from "../../deploy/roles/roles";

const DOCUMENT = "docs/ROLES.md";

/** Returns the first three cells of each row in the table that begins with `role`. */
function rowsOf(text: string): readonly (readonly string[])[] {
  const rows = text
    .split("\n")
    .filter((line) => line.startsWith("| "))
    .map((line) =>
      line
        .split("|")
        .slice(1, 4)
        .map((cell) => cell.trim()),
    );
  return rows.slice(rows.findIndex(([first]) => first === "role") + 1);
}

interface DocumentRow {
  readonly name: string;
  readonly functions: readonly string[];
  readonly members: readonly string[];
  readonly delay: string;
}

/**
 * Parses the table of deploy/DESIGN.md. Functions are `Contract.function`; those without a contract belong to the
 * previous one.
 */
function documentRows(text: string): readonly DocumentRow[] {
  const lines = text
    .slice(text.indexOf("\n## Roles\n"))
    .split("\n")
    .filter((line) => line.startsWith("| "));
  return lines.slice(2).map((line) => {
    const [name = "", calls = "", members = "", delay = ""] = line
      .split("|")
      .slice(1)
      .map((cell) => cell.trim());
    let contract = "";
    const functions = [...calls.matchAll(/`(?:(\w+)\.)?(\w+)`/g)].map(([, named, wanted]) => {
      contract = named ?? contract;
      return `${contract}.${wanted}`;
    });
    return {
      name,
      functions,
      members: [...members.matchAll(/`?([A-Za-z]+)`?/g)].map(([, member]) => member ?? ""),
      delay,
    };
  });
}

/** Both vaults have one row. */
const documentedName = (contract: string): string => (/^(Ecosystem|Airdrop)Vault$/.test(contract) ? "Vault" : contract);
const LIVE_DELAYS = { none: "none", admin: "2 days (60 s)", lanes: "1 day (60 s)", timelock: "2 days (60 s)" } as const;

describe("The table of roles in deploy/DESIGN.md", () => {
  it("has every function of every role, its holders and delays, and nothing else", async () => {
    const expected = ROLES.map(({ name, functions, members }) => {
      const all = Object.entries(functions).flatMap(([contract, own]) =>
        own.map((each) => `${documentedName(contract)}.${each}`),
      );
      return {
        name,
        functions: [...new Set(all)].sort(),
        members: members.map(({ member }) => MEMBER_CONTRACTS[member] ?? member).sort(),
        delays: [...new Set(members.map(({ delay }) => LIVE_DELAYS[delay]))],
      };
    });
    const rows = documentRows(await readFile("deploy/DESIGN.md", "utf8"));
    const found = rows.map(({ name, functions, members, delay }) => {
      return { name, functions: [...functions].sort(), members: [...members].sort(), delays: [delay] };
    });
    expect(found).to.deep.equal(expected);
  });
});

describe("The table of roles in docs/THREAT_MODEL.md", () => {
  it("says for each role what it can do at worst", async () => {
    const sections = (await readFile("docs/THREAT_MODEL.md", "utf8")).split(/^## /m);
    const rows = rowsOf(sections.find((section) => section.startsWith("Roles at their worst")) ?? "").slice(1);
    expect(rows.map(([name]) => name)).to.deep.equal(ROLES.map(({ name }) => name));
  });
});

describe("The table in docs/ROLES.md", () => {
  it("has the roles of the deployment, with their holders and delays", async () => {
    const expected = ROLES.map(({ name, members }) => [
      name,
      members.map(({ member }) => member).join(", "),
      [...new Set(members.map(({ delay }) => delay))].join(", "),
    ]);
    const [roles = ""] = (await readFile(DOCUMENT, "utf8")).split("## A site's keys");
    const rows = rowsOf(roles).filter(([name]) => !name?.startsWith("-"));
    expect(rows).to.deep.equal(expected);
  });
});
