import { open, readFile } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod";
import { requireNotMoved } from "../../../../runtime/files/movedData";
import { unlessMissing } from "../../../../runtime/files/unlessMissing";
import { RelayerError } from "../../../../runtime/errors";
import { toJson } from "../../../../runtime/json";
import { requireKnownJson } from "../../../../runtime/version";
import { replaceFile, syncFolder, type FileSystem } from "../../../../sdk/store/fileSystem";
import { HEAD_BYTES, requireKnownLogFile } from "./logFrame";
import type { Checkpoint } from "./logPort";
import { requireKnownStateFile } from "./stateFile";

/** Lists the valid files in a log directory. The manifest is replaced atomically. */
export interface Manifest {
  readonly scope: string;
  /** Log files, oldest first. The last one is being written to. */
  readonly files: readonly string[];
  /** Oldest first. */
  readonly checkpoints: readonly Checkpoint[];
}

export const MANIFEST = "manifest.json";
/** The subfolder that stores quota delegations. */
export const LOANS = "loans";
/** Format version of the directory. It covers the manifest, the log's records and the quota delegations. */
const VERSION = 1;

const manifestCodec = z.strictObject({
  version: z.literal(VERSION),
  scope: z.string(),
  files: z.array(z.string()).min(1),
  checkpoints: z
    .array(z.strictObject({ batch: z.string().transform(BigInt), file: z.string(), next: z.string() }))
    .min(1),
});

/** Returns the names of the log files and checkpoints that a manifest lists. */
export const filesOf = ({ files, checkpoints }: Manifest): readonly string[] => [
  ...files,
  ...checkpoints.map(({ file }) => file),
];

/**
 * Reads a directory's manifest, and checks the format of every file that it lists. It changes nothing.
 * @returns Undefined if the directory has no log.
 * @throws DATA_TOO_NEW if a newer program wrote any of them, or LOG_CORRUPT if the manifest is damaged.
 */
export async function readManifest(
  directory: string,
): Promise<{ readonly manifest: Manifest; readonly text: string } | undefined> {
  requireNotMoved(join(directory, MANIFEST));
  const text = await unlessMissing(readFile(join(directory, MANIFEST), "utf8"));
  if (text === undefined) return undefined;
  requireKnownJson(`The sequencer's log in ${directory}`, text, VERSION);
  let manifest: Manifest;
  try {
    manifest = manifestCodec.parse(JSON.parse(text));
  } catch (cause) {
    const message = "The manifest of the write-ahead log is damaged. Restore the directory from a backup.";
    throw new RelayerError("LOG_CORRUPT", message, { alert: true, context: { directory }, cause });
  }
  for (const name of filesOf(manifest)) {
    const path = join(directory, name);
    const head = await unlessMissing(readHead(path));
    if (head === undefined) continue;
    if (manifest.files.includes(name)) requireKnownLogFile(path, head);
    else await requireKnownStateFile(path, head);
  }
  return { manifest, text };
}

/** Like {@link readManifest}, but also throws STORE_INCOMPATIBLE if the log is not that of the rollup with this `scope`. */
export async function readOwnManifest(directory: string, scope: string): Promise<Manifest | undefined> {
  const manifest = (await readManifest(directory))?.manifest;
  if (manifest === undefined || manifest.scope === scope) return manifest;
  throw new RelayerError(
    "STORE_INCOMPATIBLE",
    `The write-ahead log in ${directory} belongs to another rollup. Use an empty directory, or configure the rollup ` +
      "that the log belongs to.",
    { alert: true, context: { directory, found: manifest.scope, expected: scope } },
  );
}

async function readHead(path: string): Promise<Buffer> {
  const handle = await open(path);
  try {
    return (await handle.read(Buffer.alloc(HEAD_BYTES), 0, HEAD_BYTES, 0)).buffer;
  } finally {
    await handle.close();
  }
}

/** Durably replaces the manifest. The content of the files that it lists must already be on disk. */
export async function writeManifest(fs: FileSystem, directory: string, manifest: Manifest): Promise<void> {
  const text = JSON.stringify(toJson({ ...manifest, version: VERSION }));
  // Without this, the new manifest could reach the disk before the names of the files that it lists.
  await syncFolder(fs, directory);
  await replaceFile(fs, join(directory, MANIFEST), text);
}
