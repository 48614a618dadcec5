import { statfs } from "node:fs/promises";
import { join } from "node:path";
import { existingFolder } from "./unusableFile";

/** Room for the small stores, the logs and the growth of layer 2's state, while an operator reacts to the alert. */
const BASE_BYTES = 3_000_000_000;
/** The largest part of a disk that is reserved, so that a small disk stays usable. */
const MAX_SHARE = 1 / 4;

/** The free space and the size of a disk, in bytes. The free space excludes blocks that only the root user can fill. */
export interface DiskSpace {
  readonly free: number;
  readonly size: number;
}

/** The configuration of a service that strangers can make write to a site's disk. */
export interface SharesDisk {
  /** The space that this machine's sequencer needs for its checkpoints, in bytes. */
  readonly sequencerBytes?: number | undefined;
}

/** Measures the disk that holds a directory, which need not exist yet. */
export async function measureDisk(directory: string): Promise<DiskSpace> {
  const { bavail, blocks, bsize } = await statfs(existingFolder(join(directory, "file")));
  return { free: bavail * bsize, size: blocks * bsize };
}

/** Returns the reserve of a disk that is large enough for all of it. */
export const fullReserve = ({ sequencerBytes = 0 }: SharesDisk): number => BASE_BYTES + sequencerBytes;

/** Returns the reserve of a disk. It is 0 for a network file system that reports no size. */
export const reserveOf = (config: SharesDisk, { size }: DiskSpace): number =>
  Math.min(fullReserve(config), MAX_SHARE * size);

/** The part of a disk that is kept for a site's own duties: sequencing, withdrawals and games in progress. */
export class DiskReserve {
  constructor(
    private readonly directory: string,
    private readonly config: SharesDisk,
    private readonly measure = measureDisk,
  ) {}

  /** Returns the free space as a multiple of the reserve, once `bytes` more have been written. */
  async level(bytes = 0): Promise<number> {
    const space = await this.measure(this.directory);
    const reserve = reserveOf(this.config, space);
    return reserve === 0 ? Infinity : (space.free - bytes) / reserve;
  }

  /** Returns true if writing `bytes` leaves the reserve untouched. */
  async allows(bytes: number): Promise<boolean> {
    return (await this.level(bytes)) >= 1;
  }
}
