import "./savings.css";
import { currentSite } from "../../../chain/currentSite";
import type { Site } from "../../../chain/site";
import { accountText } from "../../../account/knownNames";
import { useCachedQuery } from "../../../chain/queries";
import { gather } from "../../../chain/position";
import type { InboxEntry } from "../../../chain/webApps";
import { isSameAddress, momentText } from "../../../ui/text";
import { notesOf } from "./watched";
import { scheduledTxTerms, scheduledTxText } from "./scheduledTxs";
import { readWaiting, warningsOf, type Waiting } from "./savings";
import { t } from "../../../ui/language";

interface BannerProps {
  readonly account: string;
  readonly safe: string;
  /** IDs of the scheduled payments that the user has marked as recognized. */
  readonly known: readonly number[];
}

export const titleOf = ({ key }: Waiting, account: string): string =>
  key === account ? t("Your savings") : t("Savings of {holder}", { holder: accountText(key) });

export const recoveryText = ({ readyAt }: Waiting): string =>
  readyAt === 0
    ? t("A recovery partner has proposed a new key.")
    : t("The recovery partners can replace the key from {time}.", { time: momentText(readyAt) });

/** Returns an inbox entry for each of these Safes whose banner the account sees. */
export function pendingIn(safes: readonly string[], account: string): Promise<readonly InboxEntry[]> {
  const site = currentSite.value;
  const notes = notesOf(account);
  return gather(safes, async (safe) => {
    const waiting = site && (await readWaiting(site, safe));
    const owner = waiting?.owners.find((each) => isSameAddress(each, account));
    if (!waiting || !owner || !warningsOf(waiting, notes[safe] ?? [])) return [];
    const title = t("{savings}: pending activity.", { savings: titleOf(waiting, owner) });
    return [{ key: safe, title, href: `/wallet/savings/${safe}` }];
  });
}

/** Banner that warns an owner of a savings Safe about its pending scheduled transactions and recovery votes. */
export function Banner({ account, safe, known }: BannerProps) {
  const site = currentSite.value as Site;
  const { value: waiting } = useCachedQuery(`waiting in ${safe}`, () => readWaiting(site, safe), { topics: [safe] });
  const scheduledTxs = waiting && warningsOf(waiting, known);
  if (!scheduledTxs || !waiting.owners.includes(account)) return null;
  const [first, ...more] = scheduledTxs;
  const title = titleOf(waiting, account);
  return (
    <div class="savings-banner" role="alert">
      <strong>{t("{savings}: pending activity.", { savings: title })}</strong>{" "}
      {waiting.votes.length > 0 && `${recoveryText(waiting)} `}
      {first && `${scheduledTxText(site, safe, first, accountText)} (${scheduledTxTerms(site, first)}) `}
      {!first && waiting.hasMore && `${t("There may be more pending transactions.")} `}
      <a href={`/wallet/savings/${waiting.safe}`}>
        {more.length > 0 ? t("{count} more", { count: more.length + (waiting.hasMore ? "+" : "") }) : t("Details")}
      </a>
    </div>
  );
}
