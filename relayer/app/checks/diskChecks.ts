import { statSync } from "node:fs";
import { dirname, join } from "node:path";
import { measureDisk } from "../../../runtime/files/diskReserve";
import { existingFolder } from "../../../runtime/files/unusableFile";
import { followsRollup, type RelayerConfig } from "../../config/config";
import { problemIf, type StateCheck } from "./stateCheck";

const GIGABYTE = 1_000_000_000;
/** The free space that every data directory needs. */
const MIN_FREE_BYTES = GIGABYTE;
/**
 * The additional space that a sequencer needs, as a multiple of the checkpoint size. It covers two checkpoints and the
 * log written between them.
 */
const CHECKPOINTS = 3;

export const FREE_UP_SPACE = "Free up space, or move the folder to a larger disk.";

/** A directory that a process writes to. It need not exist yet. */
export interface DataDirectory {
  readonly name: string;
  readonly path: string;
  readonly minFreeBytes: number;
}

/** Returns the additional space that a relayer needs if it is a sequencer. */
export const sequencerBytesOf = (config: RelayerConfig | undefined): number =>
  CHECKPOINTS * (config?.rollup?.sequencer?.checkpointBytes ?? 0);

/** Returns all directories that a relayer with this configuration writes to. */
export function dataDirectories(config: RelayerConfig): readonly DataDirectory[] {
  const { store, rollup } = config;
  const entry = (name: string, path: string | undefined, more = 0): readonly DataDirectory[] =>
    path === undefined ? [] : [{ name, path, minFreeBytes: MIN_FREE_BYTES + more }];
  return [
    ...entry("store", "sqlite" in store ? dirname(store.sqlite) : undefined),
    ...entry("layer 2", followsRollup(config) ? rollup?.directory : undefined),
    ...entry("sequencer", rollup?.sequencer?.directory, sequencerBytesOf(config)),
    ...entry("snapshots", followsRollup(config) ? rollup?.snapshots : undefined),
  ];
}

const nearestExisting = (directory: string): string => existingFolder(join(directory, "file"));
const gigabytes = (bytes: number): string => `${(bytes / GIGABYTE).toFixed(1)} GB`;

/** Measures the disk that holds a directory. */
export async function diskSpace({ path, minFreeBytes }: DataDirectory) {
  const { free, size } = await measureDisk(path);
  const isLow = free < minFreeBytes;
  const summary = `${gigabytes(free)} are free in ${path}${isLow ? `, less than ${gigabytes(minFreeBytes)}` : ""}`;
  return { free, size, isLow, summary };
}

/** Returns one check for each disk that holds any of the directories. It is named after the most demanding of them. */
export function diskChecks(directories: readonly DataDirectory[]): readonly StateCheck[] {
  const disks = new Map<number, DataDirectory>();
  for (const directory of directories) {
    const { dev } = statSync(nearestExisting(directory.path));
    if (directory.minFreeBytes > (disks.get(dev)?.minFreeBytes ?? -1)) disks.set(dev, directory);
  }
  return [...disks.values()].map((directory) => {
    const labels = { directory: directory.path };
    return {
      name: "disk",
      subject: directory.name,
      labels,
      async read() {
        const { free, size, isLow, summary } = await diskSpace(directory);
        return {
          summary,
          problems: problemIf(isLow, "DiskSpaceLow", `only ${summary}. ${FREE_UP_SPACE}`),
          record(metrics) {
            metrics.diskFree.set(labels, free);
            metrics.diskSize.set(labels, size);
          },
        };
      },
    };
  });
}
