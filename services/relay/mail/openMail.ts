import type { Log } from "../../../runtime/log/log";
import type { Clock } from "../../../runtime/ports";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { MailConfig } from "../relayConfig";
import { Mail, type MailDeps } from "./mail";
import { MailStore, type MailTables } from "./mailStore";

const SWEEP_MS = 3_600_000;

/** Opens the database of stored events, and sweeps it every hour until it is closed. */
export async function openMail(
  config: MailConfig,
  log: Log,
  { clock, hasAccount }: Pick<MailDeps, "hasAccount"> & { readonly clock: Pick<Clock, "now" | "monotonic"> },
): Promise<{ readonly mail: Mail; close(): Promise<void> }> {
  const onError = (error: unknown): void => log.warn({ error: String(error) }, "stored events failed");
  const engine = openEngine<MailTables>(config.store, onError);
  try {
    const store = await MailStore.open(engine, clock);
    const deps = { store, clock, hasAccount, onError, realm: config, notifier: engine.notifier };
    const mail = new Mail({ ...deps, connectionsPerIp: config.connectionsPerIp }, await store.lastNumber());
    const sweep = (): Promise<void> => store.sweep(config.messageMegabytes * 1_000_000).catch(onError);
    let swept = sweep();
    const timer = setInterval(() => (swept = swept.then(sweep)), SWEEP_MS).unref();
    const close = async (): Promise<void> => {
      clearInterval(timer);
      await Promise.all([swept, mail.close()]);
      await engine.close();
    };
    return { mail, close };
  } catch (error) {
    await engine.close();
    throw error;
  }
}
