import { hash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod";
import type { LogFilter } from "../../../sdk/chain/logs/logFilter";
import { createFolder, nodeFileSystem, replaceFile } from "../../../sdk/store/fileSystem";
import { userFolder } from "../../../sdk/store/userFolder";
import type { ChainLog } from "../../ports";

/** All logs that match a filter in the blocks `from` to `to`. */
export interface Scan {
  readonly from: bigint;
  readonly to: bigint;
  /** The hash of block `to`, which identifies the chain's whole history up to it. */
  readonly blockHash: string;
  readonly logs: readonly ChainLog[];
}

/** Keeps the last complete scan of each filter on one RPC endpoint. */
export interface ScanCache {
  load(filter: LogFilter): Promise<Scan | undefined>;
  save(filter: LogFilter, scan: Scan): Promise<void>;
}

const block = z.string().regex(/^\d+$/).transform(BigInt);
const storedScan = z.strictObject({
  from: block,
  to: block,
  blockHash: z.string(),
  logs: z.array(
    z.strictObject({
      address: z.string(),
      topics: z.array(z.string()),
      data: z.string(),
      blockNumber: block,
      blockHash: z.string(),
      transactionHash: z.string(),
      logIndex: z.int(),
    }),
  ),
});

/**
 * Returns a cache in the user's cache folder. A file that is damaged or cannot be written only costs another scan.
 * @param endpoint Its URL. That may contain an API key, so only its hash is stored.
 */
export function fileScanCache(endpoint: string): ScanCache {
  const folder = join(userFolder("cache"), "logs");
  const pathOf = (filter: LogFilter): string =>
    join(folder, `${hash("sha256", JSON.stringify([endpoint, filter.address, filter.topics]))}.scan`);
  // A file has the hash of its JSON on the first line, because a scan that lacks a log would still be valid JSON.
  const load = async (filter: LogFilter): Promise<Scan | undefined> => {
    const [checksum, json = ""] = (await readFile(pathOf(filter), "utf8")).split("\n");
    return checksum === hash("sha256", json) ? storedScan.parse(JSON.parse(json)) : undefined;
  };
  const save = async (filter: LogFilter, scan: Scan): Promise<void> => {
    const json = JSON.stringify(scan, (_key, value: unknown) => (typeof value === "bigint" ? `${value}` : value));
    const text = `${hash("sha256", json)}\n${json}`;
    const path = pathOf(filter);
    await createFolder(nodeFileSystem, folder, 0o700);
    await replaceFile(nodeFileSystem, path, text, { temporary: `${path}.${process.pid}.tmp`, mode: 0o600 });
  };
  return {
    load: (filter) => load(filter).catch(() => undefined),
    save: (filter, scan) => save(filter, scan).catch(() => undefined),
  };
}
