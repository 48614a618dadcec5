import { createHash } from "node:crypto";
import { join } from "node:path";
import { copyDiffers, notEmpty, type Move } from "../../../../runtime/move/moveToPostgres";
import { systemClock } from "../../../../runtime/systemClock";
import type { RollupConfig } from "../../../config/config";
import { lockDirectory } from "./directoryLock";
import { loanFiles } from "./loanFiles";
import { LOANS, MANIFEST, readOwnManifest } from "./logManifest";
import { logScope, type LogSession } from "./logPort";
import { givingUp, importFileLog, type LogImport } from "./postgres/importFileLog";
import { PostgresLogStore } from "./postgres/postgresLogStore";
import { WriteAheadLog } from "./writeAheadLog";
import { checkDatabase, withSchemas } from "../../../../runtime/sql/checkDatabase";
import { LOG_SCHEMA } from "./postgres/logSchema";

const { signal } = new AbortController();

/** Plans the move of a sequencer's log and quota delegations. Returns undefined if no database is configured for them. */
export function logMove({ chainId, address, sequencer }: RollupConfig): Move | undefined {
  if (sequencer?.postgres === undefined) return undefined;
  const { directory, postgres, takeOver } = sequencer;
  const path = join(directory, MANIFEST);
  const log = { directory, postgres, takeOver, scope: logScope(chainId, address) };
  const lock: Move["lock"] = () => {
    let held = lockDirectory(directory);
    return {
      async check() {
        await readOwnManifest(directory, log.scope);
        await checkDatabase({ postgres }, withSchemas(LOG_SCHEMA));
      },
      async copy() {
        const original = await inFiles(log);
        const found = await inDatabase(log);
        if (original === undefined) throw copyDiffers(path);
        if (found === undefined) {
          // The import takes the lock itself. If anything changes the files meanwhile, the comparison fails.
          held.release();
          await importFileLog(log, signal);
          held = lockDirectory(directory);
          if ((await inDatabase(log))?.hash !== (await inFiles(log))?.hash) throw copyDiffers(path);
        } else if (found.hash !== original.hash) throw notEmpty({ path, postgres });
        return original.summary;
      },
      release: () => held.release(),
    };
  };
  return { path, postgres, lock };
}

function inFiles({ directory, scope }: LogImport) {
  return contentOf({ open: () => WriteAheadLog.open(directory, scope), loans: loanFiles(join(directory, LOANS)) });
}

async function inDatabase({ postgres, scope }: LogImport) {
  const store = new PostgresLogStore(postgres, scope, systemClock);
  try {
    const session = await store.begin(givingUp(), signal);
    return await contentOf(session).finally(() => session.close());
  } finally {
    await store.close();
  }
}

/** Hashes a log as a sequencer reads it, however it is divided into sections. Returns undefined if there is none. */
async function contentOf(session: Pick<LogSession, "open" | "loans">) {
  const log = await session.open();
  const oldest = log?.checkpoints[0];
  if (log === undefined || oldest === undefined) return undefined;
  const hash = createHash("sha256");
  let records = 0;
  try {
    for await (const section of log.read(oldest)) {
      for (const checkpoint of log.checkpoints.filter(({ next }) => next === section.name)) {
        hash.update(`checkpoint ${checkpoint.batch} `).update(await log.readCheckpoint(checkpoint));
      }
      for (const record of section.records) hash.update(`record ${record.length} `).update(record);
      records += section.records.length;
    }
  } finally {
    await log.close();
  }
  const loans = (await session.loans.all()).map((loan) => JSON.stringify(loan)).sort();
  return {
    hash: hash.update(loans.join()).digest("hex"),
    summary: `${log.checkpoints.length} checkpoints, ${records} log records and ${loans.length} quota delegations`,
  };
}
