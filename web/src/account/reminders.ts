import { deployedApps } from "../chain/deployedApps";
import { readyNetwork, server } from "../chain/networkState";
import { SOON_MS, useCachedQuery } from "../chain/queries";
import { installedApps, type Reminder } from "../chain/webApps";
import { remembered } from "./remembered";

/** Maximum time between two reminder checks, because much longer timer delays overflow. */
const MAX_SECONDS = 86_400;
const NOTHING_DUE = { due: 0 };

type Due = Awaited<ReturnType<Reminder["read"]>>;

/** Returns the reminders that have tasks due for the signed-in account, each with its number of due tasks. */
export function useReminders(): readonly (Reminder & { readonly count: number })[] {
  // The installed applications never change, so the hooks run in the same order on every render.
  return installedApps().flatMap((app) => {
    const { reminder } = app;
    if (reminder === undefined) return [];
    const account = deployedApps().includes(app) && remembered.value?.address.toLowerCase();
    const read = async () => (account ? reminder.read(server, account).catch(() => NOTHING_DUE) : NOTHING_DUE);
    const { value } = useCachedQuery<Due>(`reminder ${app.contract} ${account}`, read, {
      topics: account ? [readyNetwork()?.onchain?.contracts[app.contract]] : [],
      everyMs: (due) => due?.nextSeconds && SOON_MS + 1_000 * Math.min(due.nextSeconds, MAX_SECONDS),
    });
    return value?.due ? [{ ...reminder, count: value.due }] : [];
  });
}
