import { randomUUID } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { createFolder, nodeFileSystem, replaceFile } from "../../sdk/store/fileSystem";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import { RelayerError } from "../errors";
import type { Log } from "../log/log";
import { databaseIdOf } from "../sql/postgresUrl";
import type { StoreLocation } from "../sql/sqlEngine";
import { whereMoved } from "../files/movedData";

/*
 * An environment variable can select where a program keeps its data, and a timer, a shell and a service each have their
 * own environment. A program therefore records the remote stores that it uses, and later commands compare their choice
 * with that record.
 */

/** Data that is kept either on this machine or in a remote store. */
export interface StoreChoice {
  /** The file or folder that has the data if there is no remote store. */
  readonly path: string;
  /** The address of the remote store that this process is configured to use, if any. */
  readonly remote: string | undefined;
  /** The file that has the address of the remote store that the program last used. */
  readonly record: string;
  /** A file that the program creates only after it has opened the data. Release 3.0.0 left no record. */
  readonly signOfUse?: string | undefined;
}

/** A store that the program last used, and that this process is not configured to use. */
export interface UnseenStore {
  readonly title: string;
  readonly isRemote: boolean;
}

export const recordNextTo = (path: string): string => `${path}.remote`;

/** Describes a database that is either the SQLite file at `path` or in PostgreSQL. */
export function databaseChoice(path: string, location: StoreLocation): StoreChoice {
  const remote = "postgres" in location ? `postgres://${databaseIdOf(location.postgres)}` : undefined;
  return { path, remote, record: recordNextTo(path) };
}

const recordedIn = ({ record }: StoreChoice): string | undefined =>
  existsSync(record) ? readFileSync(record, "utf8").trim() : undefined;

/** Returns the store that the program last used, unless it is the chosen one or the program has never run. */
export function unseenStore(choice: StoreChoice): UnseenStore | undefined {
  const { path, remote, signOfUse } = choice;
  const recorded = recordedIn(choice);
  if (recorded !== undefined) return recorded === remote ? undefined : { title: recorded, isRemote: true };
  const isMoved = whereMoved(path) !== undefined;
  if (remote !== undefined) return existsSync(path) && !isMoved ? { title: path, isRemote: false } : undefined;
  const isElsewhere = isMoved || (!existsSync(path) && signOfUse !== undefined && existsSync(signOfUse));
  return isElsewhere ? { title: `a database in place of ${path}`, isRemote: true } : undefined;
}

/**
 * Keeps a program that has used a remote store from starting on local data, which would be empty or out of date.
 * @throws DATA_MOVED
 */
export function requireRemoteStores(choices: readonly StoreChoice[]): void {
  const abandoned = choices.filter(({ remote, record }) => remote === undefined && existsSync(record));
  if (abandoned.length === 0) return;
  const stores = new Set(abandoned.map(recordedIn));
  throw new RelayerError(
    "DATA_MOVED",
    `This program last kept its data in ${[...stores].join(" and ")}, which is no longer configured. Set DATABASE_URL ` +
      `or the other setting that selected it. To start without that data, which includes a validator's protection against ` +
      `slashing, delete ${abandoned.map(({ record }) => record).join(", ")}.`,
  );
}

/** Records the remote stores that a program has opened. It only warns if it cannot, because its disk may be read-only. */
export async function recordRemoteStores(choices: readonly StoreChoice[], log: Pick<Log, "warn">): Promise<void> {
  for (const choice of choices) {
    const { remote, record } = choice;
    try {
      if (remote === undefined || remote === recordedIn(choice)) continue;
      keepOutOfGit(record, 0o700);
      await createFolder(nodeFileSystem, dirname(record), 0o700);
      // Several processes may share the folder.
      await replaceFile(nodeFileSystem, record, `${remote}\n`, { temporary: `${record}.${randomUUID()}` });
    } catch (error) {
      log.warn({ error, path: record }, "cannot record the store in use, so a backup cannot check that it has it");
    }
  }
}
