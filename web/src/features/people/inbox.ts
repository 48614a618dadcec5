import type { InboxSource } from "../../chain/webApps";
import { t } from "../../ui/language";
import { MAX_WATCHED, notesOf, saverOf, watchedBy } from "./savings/watched";

/** Reports the savings accounts that have pending activity, and those that the account has been added to. */
export const INBOX: InboxSource = {
  topics: (account) => [account],
  async due(account) {
    const safes = await watchedBy(account);
    if (safes.length === 0) return { entries: [] };
    return { entries: await (await import("./savings/Banner")).pendingIn(safes, account), topics: safes };
  },
  async unsolicited(account) {
    const { invited } = await saverOf(account);
    const notes = notesOf(account);
    return invited
      .filter((safe) => /^0x[0-9a-f]{40}$/.test(safe) && !(safe in notes))
      .slice(0, MAX_WATCHED)
      .map((safe) => ({ key: safe, title: t("You were added to a savings account"), href: `/wallet/savings/${safe}` }));
  },
};
