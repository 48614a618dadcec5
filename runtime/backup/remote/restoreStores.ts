import { RelayerError, describeError } from "../../errors";
import { restoreRefused, type StoreEntry } from "../archive";
import type { Part, RemoteStore, Restoration } from "./remoteStore";

/** Reads a backup once, and passes each part to `take` with the position of its store in the manifest. */
export type PartReader = (take: (store: number, part: Part) => Promise<void>) => Promise<unknown>;

interface Target {
  readonly title: string;
  readonly restoration: Restoration;
}

/**
 * Restores a backup's databases and buckets into those that the configuration selects now. It checks all of them before
 * it writes to the first.
 * @param keepExisting Skips a store that has other data, instead of failing.
 * @returns Lines to print.
 * @throws RESTORE_REFUSED if a store is not configured, has other data, or fails.
 */
export async function restoreStores(
  entries: readonly StoreEntry[],
  configured: readonly RemoteStore[],
  read: PartReader,
  keepExisting: boolean,
): Promise<readonly string[]> {
  await using stack = new AsyncDisposableStack();
  const targets: Target[] = [];
  for (const store of matchStores(entries, configured)) {
    const restoration = await attempt(store.title, () => store.restore());
    stack.defer(() => restoration.close?.());
    targets.push({ title: store.title, restoration });
  }
  await read((at, part) => step(targets[at], (restoration) => restoration.inspect(part)));
  const occupied: Target[] = [];
  for (const target of targets) {
    if (await attempt(target.title, () => target.restoration.hasOtherData())) occupied.push(target);
  }
  if (occupied.length > 0 && !keepExisting) throw notEmpty(occupied);
  const written = targets.map((target) => (occupied.includes(target) ? undefined : target));
  await writeAll(written, read);
  return targets.map((target) =>
    occupied.includes(target) ? `! Kept the data in ${target.title}.` : `Restored ${target.title}.`,
  );
}

/** Finishes each store as soon as its last part is written, so that no transaction waits for the next store. */
async function writeAll(targets: readonly (Target | undefined)[], read: PartReader): Promise<void> {
  let current: Target | undefined;
  await read(async (at, part) => {
    if (targets[at] !== current) await step(current, (restoration) => restoration.finish());
    current = targets[at];
    await step(current, (restoration) => restoration.write(part));
  });
  await step(current, (restoration) => restoration.finish());
}

async function step(target: Target | undefined, act: (restoration: Restoration) => Promise<void>): Promise<void> {
  if (target !== undefined) await attempt(target.title, () => act(target.restoration));
}

async function attempt<Result>(title: string, act: () => Promise<Result>): Promise<Result> {
  try {
    return await act();
  } catch (cause) {
    if (cause instanceof RelayerError && !cause.retriable) throw cause;
    const remedy = "Check that it exists and that this user may write to it, and run this command again.";
    throw restoreRefused(`Cannot restore ${title} (${describeError(cause)}). ${remedy}`, cause);
  }
}

/** Finds a separate store for each of a backup's stores. */
function matchStores(entries: readonly StoreEntry[], configured: readonly RemoteStore[]): readonly RemoteStore[] {
  const unused = new Set(configured);
  return entries.map(({ title, holds }) => {
    const store = [...unused].find((each) => holds.every((label) => each.holds.includes(label)));
    if (store === undefined) {
      throw restoreRefused(
        `Nothing was restored, because the backup contains ${title}, and no store is configured to take its place. ` +
          "Set DATABASE_URL and the other database variables that the program had, each to an empty database. To " +
          "restore only this machine's files, add --local-only.",
      );
    }
    unused.delete(store);
    return store;
  });
}

const notEmpty = (occupied: readonly Target[]): RelayerError =>
  restoreRefused(
    [
      "Nothing was restored, because these stores have data that may be newer than the backup:",
      ...occupied.map(({ title }) => `  ${title}`),
      "To keep that data and restore everything else, add --keep-existing. Otherwise, configure empty stores.",
    ].join("\n"),
  );
