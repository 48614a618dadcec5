import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { compileFunction } from "node:vm";
import { transformSync } from "esbuild";
import type { StoreSchema } from "../../../runtime/sql/migrate";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { APPS } from "../../../services/indexer/apps/apps";
import { indexerSchemas } from "../../../services/indexer/indexerSchema";
import { ROOT, sourcesMatching } from "./sources";

type Kind = SqlEngine["kind"];

/** For each version table, the name of each migration and the SHA-256 hash of the statements that it runs. */
export type MigrationHashes = Readonly<Record<string, readonly Readonly<Record<"name" | Kind, string>>[]>>;

const PROGRAMS = ["sdk", "runtime", "relayer", "services", "deploy", "tasks"];
/** The files that name a version table without declaring a schema as a constant. */
const NOT_CONSTANTS = ["runtime/sql/migrate.ts", "services/indexer/indexerSchema.ts"].map((path) => join(ROOT, path));
const VERSION_TABLE = /\bversionTable:/g;
const SCHEMA_CONSTANT = /^(?:export )?const (\w+)(?=: .*\bStoreSchema\b.* = \{$)/gm;

/** Evaluates the schemas that a file declares, whether or not it exports them. */
function schemasIn(path: string): readonly StoreSchema[] {
  const text = readFileSync(path, "utf8");
  const names = [...text.matchAll(SCHEMA_CONSTANT)].map(([, name]) => name);
  if (names.length !== text.match(VERSION_TABLE)?.length) {
    throw new Error(`${path} must declare each schema as \`const NAME: StoreSchema = {\`, so that it can be pinned.`);
  }
  const { code } = transformSync(text, { loader: "ts", format: "cjs" });
  return compileFunction(`${code}\nreturn [${names.join()}];`, ["module", "require"])({}, createRequire(path));
}

/** Finds all SQL schemas in the sources, and hashes their migrations. */
export function currentMigrations(): MigrationHashes {
  const declared = sourcesMatching(PROGRAMS, /\bversionTable:/)
    .filter((path) => !NOT_CONSTANTS.includes(path))
    .flatMap(schemasIn);
  const onSqlite = [...declared, ...indexerSchemas("sqlite", APPS)];
  const onPostgres = [...declared, ...indexerSchemas("postgres", APPS)];
  const tables = onSqlite.map(({ versionTable, migrations }, at) => {
    const hashes = migrations.map(({ name }, index) => ({
      name,
      sqlite: hashOf(onSqlite[at], index, "sqlite"),
      postgres: hashOf(onPostgres[at], index, "postgres"),
    }));
    return [versionTable, hashes] as const;
  });
  if (new Map(tables).size !== tables.length) throw new Error("Two schemas have the same version table.");
  return Object.fromEntries(tables);
}

function hashOf(schema: StoreSchema | undefined, index: number, kind: Kind): string {
  const { statements, only = kind } = schema?.migrations[index] ?? {};
  return hash("sha256", JSON.stringify(only === kind ? statements : []));
}
