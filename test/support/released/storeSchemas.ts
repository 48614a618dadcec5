import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { replicaSchema } from "../../../relayer/layer2/replica/replicaSchema";
import type { StoreSchema } from "../../../runtime/sql/migrate";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { APPS } from "../../../services/indexer/apps/apps";
import { indexerSchemas } from "../../../services/indexer/indexerSchema";
import { ROOT, sourcesMatching } from "./sources";

type Kind = SqlEngine["kind"];

/** For each version table, the name of each migration and the SHA-256 hash of the statements that it runs. */
export type MigrationHashes = Readonly<Record<string, readonly Readonly<Record<"name" | Kind, string>>[]>>;

const PROGRAMS = ["sdk", "runtime", "relayer", "services", "deploy", "tasks"];
/** The files that name a version table without exporting a schema as a constant. */
const NOT_CONSTANTS = [
  "relayer/layer2/replica/replicaSchema.ts",
  "runtime/sql/migrate.ts",
  "services/indexer/indexerSchema.ts",
].map((path) => join(ROOT, path));

const isSchema = (value: unknown): value is StoreSchema => value instanceof Object && "versionTable" in value;

function schemasIn(path: string): readonly StoreSchema[] {
  const schemas = Object.values<unknown>(createRequire(__filename)(path)).filter(isSchema);
  if (schemas.length === readFileSync(path, "utf8").match(/\bversionTable:/g)?.length) return schemas;
  throw new Error(`${path} must export each of its schemas as a constant, so that their migrations can be pinned.`);
}

/** Finds all SQL schemas in the sources, and hashes their migrations. */
export function currentMigrations(): MigrationHashes {
  const constants = sourcesMatching(PROGRAMS, /\bversionTable:/)
    .filter((path) => !NOT_CONSTANTS.includes(path))
    .flatMap(schemasIn);
  const declared = [...constants, replicaSchema("state.sqlite")];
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
