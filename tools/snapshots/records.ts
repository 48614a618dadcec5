import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { readRecord, writeRecord } from "../coverage/record";
import { snapshotOf } from "../coverage/snapshot";
import { recorded, writeResults } from "../mutation/record";

const exists = (source: string): boolean => existsSync(resolve(__dirname, "../../contracts", source));

/**
 * Removes deleted contracts from the stored coverage and mutation testing results, which would take too long to measure
 * again. With `check`, nothing is written. Returns true if the results refer only to contracts that exist.
 */
export function snapshotRecords(check: boolean): boolean {
  const { contracts, gaps } = readRecord();
  const mutation = recorded();
  const deleted = Object.keys({ ...contracts, ...mutation }).filter((source) => !exists(source));
  for (const source of deleted) console.log(`coverage and mutation records: contracts/${source} no longer exists`);
  if (deleted.length > 0 && !check) {
    const kept = Object.fromEntries(Object.entries(contracts).filter(([source]) => exists(source)));
    writeRecord(
      snapshotOf(
        kept,
        gaps.filter(({ source }) => exists(source)),
      ),
    );
    writeResults(mutation);
  }
  return deleted.length === 0;
}
