import { chainSeconds } from "../../../../sdk/site/server";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { DueStakes } from "../earn/DueStakes";
import { chatNote } from "../../account/chatAccount";
import { dueEntries } from "../../account/dueEntries";
import { NotificationSwitch } from "../../account/NotificationSwitch";
import { Positions } from "../../account/Positions";
import { useAccountSummary } from "../../account/accountSummary";
import type { Found } from "../../chain/events";
import type { Position } from "../../chain/position";
import { useCachedQuery, type QueryResult } from "../../chain/queries";
import type { InboxEntry } from "../../chain/webApps";
import { t } from "../../ui/language";
import { Age, Empty, Section, Skeleton } from "../../ui/parts";
import { usePositions } from "../earn/usePositions";
import { OpenTables } from "../play/OpenTables";
import { useWaiting } from "../wallet/useWaiting";
import { EntryCard } from "./EntryCard";
import { useInboxSources } from "./sources";

/** Lists everything that waits for the user: games, messages, votes, invitations and funds to claim. */
export const InboxPage = () => <AccountFrame title={t("Inbox")} Content={Inbox} />;

/** Reads the withdrawals, refunds and rewards that the account can claim now. */
function useClaims({ user }: AccountProps) {
  const { site, address } = user;
  const waiting = useWaiting(user);
  const stakes = { name: site.home.name, ...usePositions(site, address) };
  const dueIn = ({ value }: QueryResult<Found<Position>>) => value?.rows.filter(({ action }) => action) ?? [];
  const due = { waiting: waiting.flatMap(dueIn), stakes: dueIn(stakes) };
  return { ...due, queries: [...waiting, stakes], rows: [...due.waiting, ...due.stakes], pages: stakes.value?.pages };
}

function useUnsolicited(account: string) {
  const sources = useInboxSources() ?? [];
  const read = async () =>
    (await Promise.all(sources.map(async ([, source]) => source.unsolicited?.(account) ?? []))).flat();
  const query = useCachedQuery(`unsolicited ${sources.length} ${account}`, read, { topics: [account] });
  return { name: t("The indexer"), ...query };
}

function Inbox({ user }: AccountProps) {
  const due = dueEntries();
  const tables = useAccountSummary().value?.tables ?? [];
  const claims = useClaims({ user });
  const unsolicited = useUnsolicited(user.address.toLowerCase());
  const queries = [...claims.queries, unsolicited];
  const failed = new Map(queries.filter(({ failure }) => failure).map((query) => [query.name, query]));
  const isLoading = queries.some(({ value, failure }) => (value ?? failure) === undefined);
  const now = BigInt(chainSeconds(user.site.network));
  const isEmpty = [due, tables, claims.rows, unsolicited.value ?? []].every(({ length }) => length === 0);
  return (
    <div class="column">
      <OpenTables />
      <Entries of={due} />
      {claims.rows.length > 0 && (
        <Section title={t("Ready to claim")}>
          <Positions rows={claims.waiting} now={now} />
          <DueStakes rows={claims.stakes} now={now} pages={claims.pages} />
        </Section>
      )}
      {Boolean(unsolicited.value?.length) && (
        <Section title={t("Other invitations")}>
          <Entries of={unsolicited.value ?? []} />
        </Section>
      )}
      {[...failed].map(([name, query]) => (
        <Age key={name} of={query} source={name} />
      ))}
      {isLoading && <Skeleton />}
      {isEmpty && !isLoading && failed.size === 0 && (
        <Empty text={t("Nothing is waiting for you. Your turns, invitations, votes and rewards will appear here.")}>
          <a class="button primary" href="/">
            {t("Choose a game")}
          </a>
        </Empty>
      )}
      <NotificationSwitch />
      {chatNote() === null && (
        <p>
          <a href="/friends">{t("Enable chat to receive friend requests and messages")}</a>
        </p>
      )}
    </div>
  );
}

const Entries = ({ of }: { readonly of: readonly InboxEntry[] }) => (
  <ul class="cards">
    {of.map((entry) => (
      <EntryCard key={entry.key} entry={entry} />
    ))}
  </ul>
);
