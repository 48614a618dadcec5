import { statfs } from "node:fs/promises";
import { dirname, join } from "node:path";
import { existingFolder } from "../../../runtime/files/unusableFile";
import { followsRollup, type RelayerConfig } from "../../config/config";
import { fail, find, type Finding } from "./finding";

const GIGABYTE = 1_000_000_000;
/**
 * The disk space that a sequencer needs, as a multiple of the checkpoint size. It covers two checkpoints and the log
 * written between them.
 */
const CHECKPOINTS = 3;

/** Checks the free disk space of all folders that this process writes to. */
export function diskSpaceFindings(config: RelayerConfig): Promise<Finding>[] {
  const { store, rollup } = config;
  const folders: readonly (readonly [string, string, number])[] = [
    ...("sqlite" in store ? [["store", dirname(store.sqlite), GIGABYTE] as const] : []),
    ...(rollup === undefined || !followsRollup(config) ? [] : [["layer 2", rollup.directory, GIGABYTE] as const]),
    ...(rollup?.sequencer === undefined
      ? []
      : [
          ["sequencer", rollup.sequencer.directory, GIGABYTE + CHECKPOINTS * rollup.sequencer.checkpointBytes] as const,
        ]),
    ...(rollup?.snapshots === undefined || !followsRollup(config)
      ? []
      : [["snapshots", rollup.snapshots, GIGABYTE] as const]),
  ];
  return folders.map(([subject, folder, min]) =>
    find(subject, "has free disk space", "Free up space, or move the folder to a larger disk.", async () => {
      const { bavail, bsize } = await statfs(existingFolder(join(folder, "file")));
      const free = bavail * bsize;
      const summary = `${(free / GIGABYTE).toFixed(1)} GB are free in ${folder}`;
      return free >= min ? summary : fail(`${summary}, less than ${(min / GIGABYTE).toFixed(1)} GB`);
    }),
  );
}
