import { glob, readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import * as z from "zod";
import { FIRST_VERSION, versionOfJson } from "../../protocol/storedVersion";
import { createFolder, nodeFileSystem, replaceFile, syncFolder } from "../store/fileSystem";
import { FolderLock } from "../store/folderLock";
import { userFolder } from "../store/userFolder";
import { RecordError, UnusableFolderError } from "./recordError";

// The file of an unfinished command. It needs Node.

const FEES = z.union([
  z.object({ gasPrice: z.bigint() }),
  z.object({ maxFeePerGas: z.bigint(), maxPriorityFeePerGas: z.bigint() }),
]);

const TRANSACTION = z.object({
  from: z.string(),
  nonce: z.number(),
  to: z.string().nullable(),
  data: z.string(),
  value: z.bigint(),
  gasLimit: z.bigint().optional(),
  fees: FEES.optional(),
  raw: z.string().optional(),
  hash: z.string().optional(),
  replacedHashes: z.array(z.string()).readonly().optional(),
  afterBlock: z.number(),
  isSentByWallet: z.boolean(),
});

const RESPONSE = z.object({ value: z.unknown().optional(), error: z.looseObject({ message: z.string() }).optional() });

const STEP = z.object({
  /** Describes the step to the user. */
  what: z.string(),
  /** Identifies what the step sends. */
  digest: z.string(),
  /** True if the command can tell from the chain whether the step is still needed. */
  isRepeatable: z.boolean(),
  /** The responses that the command got between the previous step and this one, by request. */
  reads: z.record(z.string(), z.array(RESPONSE)),
  /** The transaction on layer 1, until it is settled. */
  transaction: TRANSACTION.optional(),
  /** The value of `--nonce` in the run that sent the transaction. Giving it again confirms nothing. */
  namedNonce: z.number().optional(),
  /** The call, if it is a pause or another emergency measure. */
  emergency: z.object({ to: z.string(), data: z.string() }).optional(),
  /** What any other kind of step sends, until it is settled. */
  payload: z.unknown().optional(),
  /** Is present once the step is settled. */
  done: z.object({ hash: z.string(), result: z.unknown().optional(), hasFailed: z.boolean().optional() }).optional(),
});

const RECORD = z.object({
  version: z.literal(FIRST_VERSION),
  command: z.string(),
  /** A random ID of the run that has opened the record last. */
  owner: z.string(),
  /** When the last step was written, in ISO 8601. */
  time: z.string(),
  steps: z.array(STEP).readonly(),
});

export type Response = z.infer<typeof RESPONSE>;
export type Step = Readonly<z.infer<typeof STEP>>;
export type RecordContent = Readonly<z.infer<typeof RECORD>>;

const LOCK_POLL_MS = 20;
/** With this many attempts, a run waits ten seconds for a lock. */
const LOCK_ATTEMPTS = 500;

const recordsFolder = (): string => join(userFolder("state"), "commands");

export function recordPath(genesisHash: string, account: string, commandId: string): string {
  return join(recordsFolder(), genesisHash, account.toLowerCase(), `${commandId}.json`);
}

/** Returns true if a command has a record for any chain and account. */
export async function hasRecord(commandId: string): Promise<boolean> {
  return (await Array.fromAsync(glob(`*/*/${commandId}.json`, { cwd: recordsFolder() }))).length > 0;
}

/** Returns the paths of the other records for the same chain and account. */
export async function recordsBeside(path: string): Promise<readonly string[]> {
  const names = await Array.fromAsync(glob("*.json", { cwd: dirname(path) }));
  return names.map((name) => join(dirname(path), name)).filter((other) => other !== path);
}

const markBigInt = (_key: string, value: unknown): unknown =>
  typeof value === "bigint" ? { $bigint: value.toString() } : value;

const restoreBigInt = (_key: string, value: unknown): unknown =>
  typeof value === "object" && value !== null && "$bigint" in value ? BigInt(String(value.$bigint)) : value;

/** Returns undefined if there is no record. Throws a `RecordError` if there is one that this release cannot read. */
export async function readRecord(path: string): Promise<RecordContent | undefined> {
  const text = await readFile(path, "utf8").catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === "ENOENT" || cause.code === "ENOTDIR") return undefined;
    throw unusableFolder(cause);
  });
  if (text === undefined) return undefined;
  if (versionOfJson(text) > FIRST_VERSION) {
    throw new RecordError(`A newer release wrote the record ${path}. Finish its command with that release.`);
  }
  try {
    return RECORD.parse(JSON.parse(text, restoreBigInt));
  } catch (cause) {
    const advice = "Look up the account's latest transactions in a block explorer, and then delete the file.";
    throw new RecordError(`The record of an unfinished command in ${path} is damaged. ${advice}`, { cause });
  }
}

/** Writes a record so that it survives a power loss. Only its user can read it, because it holds signed payments. */
export async function writeRecord(path: string, content: RecordContent): Promise<void> {
  try {
    await createFolder(nodeFileSystem, dirname(path), 0o700);
    const options = { temporary: `${path}.${content.owner}.new`, mode: 0o600 };
    await replaceFile(nodeFileSystem, path, JSON.stringify(content, markBigInt), options);
  } catch (cause) {
    throw unusableFolder(cause as Error);
  }
}

export async function removeRecord(path: string): Promise<void> {
  try {
    await rm(path, { force: true });
    await syncFolder(nodeFileSystem, dirname(path));
  } catch (cause) {
    throw unusableFolder(cause as Error);
  }
}

/** Runs `change`, which reads a record and then writes it, while no other run can write that record in between. */
export async function changeRecord(path: string, change: () => Promise<void>): Promise<void> {
  const lock = await lockRecord(path);
  try {
    await change();
  } finally {
    // A lock that stays behind is stale once this process ends.
    await lock?.release().catch(() => undefined);
  }
}

/** Returns undefined if the folder does not exist yet or cannot hold a lock, as on some network shares. */
async function lockRecord(path: string): Promise<FolderLock | undefined> {
  for (let attempt = 0; attempt < LOCK_ATTEMPTS; attempt++) {
    try {
      const lock = await FolderLock.take(`${path}.lock`);
      if (lock !== undefined) return lock;
    } catch {
      return undefined;
    }
    await delay(LOCK_POLL_MS);
  }
  throw new UnusableFolderError(`Another run of this command holds its record ${path}. Continue or end that run.`);
}

function unusableFolder(cause: Error): RecordError {
  return new UnusableFolderError(
    `Cannot keep the record that protects this command from paying twice (${cause.message}). Make that folder ` +
      "writable, or set XDG_STATE_HOME to one that is.",
    { cause },
  );
}
