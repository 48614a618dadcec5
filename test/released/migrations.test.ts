import { expect } from "chai";
import { pinnedByRelease } from "../support/released/pinned";
import { currentMigrations, type MigrationHashes } from "../support/released/storeSchemas";

/** The version tables of the schemas that no release contains yet. */
const UNRELEASED: readonly string[] = [];

describe("Released SQL migrations", () => {
  const releases = pinnedByRelease<MigrationHashes>("migrations.json");
  let current: MigrationHashes;

  before(() => {
    current = currentMigrations();
  });

  for (const [release, schemas] of releases) {
    for (const [table, released] of Object.entries(schemas)) {
      it(`starts the migrations of ${table} with those of ${release}, unchanged and in the same order`, () => {
        const why =
          `Databases of ${release} list these migrations in ${table}, and never run them again. Restore the ` +
          "migrations and the table's name, and append a new migration for your change";
        expect(current[table]?.slice(0, released.length), why).to.deep.equal(released);
      });
    }
  }

  it("has no schema that is neither pinned nor listed as unreleased", () => {
    const pinned = new Set(releases.flatMap(([, schemas]) => Object.keys(schemas)));
    const why = "List a new schema in UNRELEASED, and move it to the migrations.json of the release that first has it";
    expect(Object.keys(current), why).to.have.members([...pinned, ...UNRELEASED]);
  });
});
