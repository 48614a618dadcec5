import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { expect } from "chai";
import { parse } from "yaml";
import * as z from "zod";
import { documentSchema } from "../../../relayer/config/configSchema";
import { createBackup, type BackupPlan } from "../../../runtime/backup/createBackup";
import { database } from "../../../runtime/backup/dataItems";
import { pathKindOf, portableConfig } from "../../../runtime/backup/portableConfig";
import { parsePostgresUrl } from "../../../runtime/sql/postgresUrl";
import { siteSchema } from "../../../services/supervisor/config/siteSchema";
import { BACKUP, backUp, restoreElsewhere } from "../../support/backups";
import { temporaryFolder } from "../../support/temporaryFolder";
import { withSchemas } from "../../../runtime/sql/checkDatabase";
import { formsOf } from "../../../protocol/input/typedValues";

/** The settings that accept the text of a path, but are not one. */
const NOT_PATHS = /(^|\.)(operator|name|title|symbol|nativeSymbol|host|region|accessKeyId|clientId|teamId|keyId)$/;

const isScalar = (schema: z.core.$ZodType): boolean => ["string", "number"].includes(schema._zod.def.type);

/** Returns the full names of the settings in a schema that accept the path of a file. */
function textSettingsOf(schema: z.core.$ZodType, keys: readonly string[] = []): readonly string[] {
  if (schema instanceof z.ZodPipe && !schema.safeParse("keys/a.pem").success && formsOf(schema).every(isScalar)) {
    return [];
  }
  if (schema instanceof z.ZodString) return schema.safeParse("keys/a.pem").success ? [keys.join(".")] : [];
  if (schema instanceof z.ZodObject) {
    return Object.entries(schema.shape).flatMap(([key, inner]) => textSettingsOf(inner, [...keys, key]));
  }
  // Wrappers, unions, lists and records keep their inner schemas in their definitions.
  const { keyType: _, ...definition } = { keyType: undefined, ...schema._zod.def };
  const inner = Object.values<unknown>(definition).flat();
  return inner.flatMap((each) => (each instanceof z.ZodType ? textSettingsOf(each, keys) : []));
}

function fileWith(name: string, content: string): string {
  const path = join(temporaryFolder("file-"), name);
  writeFileSync(path, content);
  return path;
}

const planOf = (settings: string, url: string): BackupPlan => ({
  program: "relayer",
  config: fileWith("relayer.yaml", settings),
  items: database({ postgres: url }, withSchemas()),
  notes: [],
});

const linesOf = async (plan: BackupPlan): Promise<string> =>
  (await createBackup(plan, join(temporaryFolder("backups-"), "new"), { ...BACKUP, localOnly: true })).join("\n");

describe("The files that a configuration refers to", () => {
  for (const [program, schema] of Object.entries({ relayer: documentSchema, site: siteSchema })) {
    it(`are classified for a backup in every setting of the ${program}'s schema`, () => {
      const settings = textSettingsOf(schema);
      expect(settings).to.include("chains.deployment");
      const unknown = settings.filter((setting) => pathKindOf(setting) === undefined && !NOT_PATHS.test(setting));
      expect(unknown, "end the name of a path's setting with File, or add the setting to NOT_PATHS").to.deep.equal([]);
    });
  }

  it("are restored where a database URL expects them, if they are its certificates", async () => {
    const query = ["sslrootcert", "sslcert", "sslkey"].map(
      (name) => `${name}=${encodeURIComponent(fileWith("a.pem", `the ${name}`))}`,
    );
    const url = `postgres://ada:hunter2@db/games?${query.join("&")}`;
    const backup = await backUp(planOf(`store:\n  postgres: ${url}`, url), { localOnly: true });
    const config = await restoreElsewhere(backup);
    const { files, password } = parsePostgresUrl(parse(readFileSync(config, "utf8")).store.postgres);
    expect(password).to.equal("hunter2");
    expect(Object.keys(files)).to.have.length(3);
    for (const [name, path] of Object.entries(files)) {
      expect(path).to.match(/^external\//);
      expect(readFileSync(resolve(dirname(config), path), "utf8")).to.equal(`the ${name}`);
    }
  });

  it("are named if only DATABASE_URL refers to them", async () => {
    const lines = await linesOf(planOf("operator: ada", "postgres://ada:hunter2@db/games?sslrootcert=/etc/ca.pem"));
    expect(lines).to.contain("/etc/ca.pem").and.not.to.contain("hunter2");
  });

  it("are named if their setting is not classified", async () => {
    const path = fileWith("list.txt", "a list");
    const lines = await linesOf(planOf(`chat:\n  lists:\n    - ${path}`, "postgres://localhost/games"));
    expect(lines).to.contain(`chat.lists: ${path} is not in the backup`);
  });

  it("are copied if a setting refers to them through an alias", () => {
    const path = fileWith("a.password", "a password");
    const { inputs } = portableConfig(fileWith("a.yaml", `a: { keyFile: &shared ${path} }\nb: { keyFile: *shared }`));
    expect(inputs).to.deep.equal(["a.keyFile", "b.keyFile"].map((setting) => ({ setting, path })));
  });
});
