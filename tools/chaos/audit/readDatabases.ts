import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { RelayerProcess } from "../../../devnet/relayerProcess";
import { openPostgres } from "../../../runtime/sql/postgres";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { openSqlite } from "../../../runtime/sql/sqlite";
import type { Schema } from "../../../relayer/store/schema";
import type { SignedHeader, SignedRow } from "./signatures";

/** Opens one store after another. The caller closes each of them. */
function* openStores(
  processes: readonly RelayerProcess[],
  postgres: string | undefined,
): Generator<readonly [operator: string, engine: SqlEngine<Schema>]> {
  for (const { name, directory } of processes) {
    const path = ["relayer.sqlite", "store.sqlite"]
      .map((file) => join(directory, file))
      .find((file) => existsSync(file));
    if (path !== undefined) yield [name, openSqlite<Schema>(path)];
  }
  if (postgres !== undefined) yield ["sequencer", openPostgres<Schema>(postgres, () => undefined)];
}

/**
 * Reads signatures and unsettled transactions from all databases.
 * @param postgres The URL of the database that the sequencers share, if there are two.
 */
export async function readDatabases(
  processes: readonly RelayerProcess[],
  postgres: string | undefined,
): Promise<{
  readonly rows: readonly SignedRow[];
  readonly headers: readonly SignedHeader[];
  readonly open: readonly string[];
}> {
  const rows: SignedRow[] = [];
  const headers: SignedHeader[] = [];
  const open: string[] = [];
  for (const [operator, engine] of openStores(processes, postgres)) {
    try {
      const { db } = engine;
      for (const { signer, scope, kind, key, content } of await db.selectFrom("signed").selectAll().execute()) {
        rows.push({ operator, signer, subject: `${scope} ${kind} ${key}`, content });
      }
      const attested = db
        .selectFrom("attestations")
        .innerJoin("headers", (join) =>
          join.onRef("headers.lane", "=", "attestations.lane").onRef("headers.digest", "=", "attestations.digest"),
        )
        .select(["signer", "attestations.lane", "attestations.digest", "attestations.source_block", "acc", "res_acc"]);
      for (const { signer, lane, digest, source_block, acc, res_acc } of await attested.execute()) {
        rows.push({ operator, signer, subject: `lane ${lane} block ${source_block}`, content: digest });
        headers.push({ operator, signer, acc, resAcc: res_acc });
      }
      for (const { signer, number, batch_hash } of await db.selectFrom("rollup_signed").selectAll().execute()) {
        rows.push({ operator, signer, subject: `batch ${number}`, content: batch_hash });
      }
      for (const { signer, number, batch_hash } of await db.selectFrom("rollup_certificates").selectAll().execute()) {
        rows.push({ operator, signer, subject: `batch ${number}`, content: batch_hash });
      }
      const now = BigInt(Date.now());
      const unsettled = db
        .selectFrom("transactions")
        .selectAll()
        .where("status", "in", ["reserved", "pending"])
        // A future timestamp was written while the process's clock was set ahead, long before the run ended.
        .where((is) => is.or([is("created_at", "<", now - RECENT_MS), is("created_at", ">", now)]));
      for (const { chain_id, key, status, created_at } of await unsettled.execute()) {
        open.push(`${operator} ${chain_id} ${key} ${status} since ${new Date(Number(created_at)).toISOString()}`);
      }
    } finally {
      await engine.close();
    }
  }
  return { rows, headers, open };
}

/**
 * Transactions created this recently may still be unsettled, because relayers send liveness transactions continuously.
 */
const RECENT_MS = 60_000n;
/** The SDK's errors are logged with their code as the message. */
const CODE = /^[A-Z_]+$/;
const FINAL_CHANGED = /^final block \d+ changed/;

interface LogLine {
  readonly level?: string;
  readonly msg?: string;
  readonly error?: { readonly code?: string; readonly type?: string; readonly message?: string };
  /** Set for events that need the operator's attention. */
  readonly alert?: boolean;
  readonly kind?: string;
  readonly reason?: string;
}

/** Counts log lines of level error and fatal, by process, message and error code. */
export function readErrors(processes: readonly RelayerProcess[]): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  for (const { name, directory } of processes) {
    for (const line of readFileSync(join(directory, "relayer.log"), "utf8").split("\n")) {
      if (!line.startsWith("{")) {
        // This line is not a JSON log entry. It is a stack trace, or Node's output during a crash.
        if (line.trim() !== "") add(found, `${name}: ${line.trim().slice(0, 160)}`);
        continue;
      }
      const { level, msg = "", error, alert, kind, reason } = parse(line);
      if (level !== "error" && level !== "fatal") continue;
      const said = error?.code ?? CODE.exec(error?.message ?? "")?.[0] ?? (alert === true ? kind : reason);
      const detail = said ?? (error === undefined ? "" : (error.type ?? "UNEXPECTED"));
      const rewritten = FINAL_CHANGED.test(error?.message ?? "") ? ": a final block changed" : "";
      add(found, `${name}: ${msg}${detail === "" ? "" : ` ${detail}`}${rewritten}`);
    }
  }
  return found;
}

function add(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

/**
 * Parses a log line. Returns an empty object for invalid JSON, because a killed process may leave its last line
 * incomplete.
 */
function parse(line: string): LogLine {
  try {
    return JSON.parse(line) as LogLine;
  } catch {
    return {};
  }
}
