import { DiskReserve } from "../../../runtime/files/diskReserve";
import type { Log } from "../../../runtime/log/log";
import type { Clock } from "../../../runtime/ports";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { StorageConfig } from "../nostrConfig";
import { EventStorage, type EventStorageDeps } from "./eventStorage";
import { EventStore } from "./eventStore";
import type { EventTables } from "./eventTables";

const SWEEP_MS = 3_600_000;

/** Opens the database of stored events, and deletes expired and excess events every hour until it is closed. */
export async function openEventStorage(
  config: StorageConfig,
  log: Log,
  { clock, hasAccount }: Pick<EventStorageDeps, "hasAccount"> & { readonly clock: Pick<Clock, "now" | "monotonic"> },
): Promise<{ readonly storage: EventStorage; close(): Promise<void> }> {
  const onError = (error: unknown): void => log.warn({ error: String(error) }, "event storage failed");
  const engine = openEngine<EventTables>(config.store, onError);
  try {
    const store = await EventStore.open(engine, clock);
    const disk = new DiskReserve(config.directory, config);
    const deps = { store, disk, clock, hasAccount, onError, realm: config, notifier: engine.notifier };
    const storage = new EventStorage(deps, await store.lastNumber());
    const sweep = (): Promise<void> => store.sweep(config.messageMegabytes * 1_000_000).catch(onError);
    let swept = sweep();
    const timer = setInterval(() => {
      swept = swept.then(sweep);
    }, SWEEP_MS).unref();
    const close = async (): Promise<void> => {
      clearInterval(timer);
      await Promise.all([swept, storage.close()]);
      await engine.close();
    };
    return { storage, close };
  } catch (error) {
    await engine.close();
    throw error;
  }
}
