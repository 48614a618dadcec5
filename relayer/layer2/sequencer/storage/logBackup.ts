import { open, type FileHandle } from "node:fs/promises";
import { join } from "node:path";
import { backupFailed } from "../../../../runtime/backup/archive";
import {
  copyOpenFile,
  plainFiles,
  restoreMarker,
  type DataItem,
  type FileCopy,
} from "../../../../runtime/backup/dataItems";
import { RESTORE_MARKER } from "../../../../runtime/backup/restoreMarker";
import { unlessMissing } from "../../../../runtime/files/unlessMissing";
import { LOANS, MANIFEST, filesOf, readManifest, readOwnManifest } from "./logManifest";

/** Number of attempts to open all files of a manifest before the running sequencer replaces one of them. */
const ATTEMPTS = 10;

/** Lists the data in the directory of a sequencer, whose log must have this `scope`. */
export const sequencerData = (directory: string, scope: string): readonly DataItem[] => [
  { path: directory, copy: () => copyLog(directory), check: () => readOwnManifest(directory, scope) },
  plainFiles(join(directory, LOANS)),
  restoreMarker(join(directory, RESTORE_MARKER)),
];

/**
 * Copies a log while the sequencer writes to it. The copy is what a crash would have left behind: one manifest and the
 * files that it lists, of which the last may end in an incomplete frame.
 */
async function* copyLog(directory: string): AsyncGenerator<FileCopy> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const found = await readManifest(directory);
    if (found === undefined) return;
    const paths = filesOf(found.manifest).map((name) => join(directory, name));
    const handles = [] as FileHandle[];
    try {
      const copies: FileCopy[] = [];
      for (const path of paths) {
        const handle = await unlessMissing(open(path));
        if (handle === undefined) break;
        handles.push(handle);
        copies.push(await copyOpenFile(path, handle));
      }
      if (copies.length < paths.length) continue;
      const text = Buffer.from(found.text);
      yield* [...copies, { path: join(directory, MANIFEST), size: text.length, bytes: [text] }];
      return;
    } finally {
      for (const handle of handles) await handle.close();
    }
  }
  throw backupFailed(`A file that ${join(directory, MANIFEST)} lists is missing. Check the sequencer's log output.`);
}
