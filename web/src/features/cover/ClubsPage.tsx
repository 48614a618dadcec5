import { useSignal } from "@preact/signals";
import { connectedAccount } from "../../account/connectedAccount";
import { SiteFrame } from "../../account/AccountFrame";
import { currentSite } from "../../chain/currentSite";
import type { Site } from "../../chain/site";
import { MINUTE_MS, useCachedQuery } from "../../chain/queries";
import { t } from "../../ui/language";
import { ListState, Pager } from "../../ui/lists";
import { Row, Section } from "../../ui/parts";
import { amountText } from "../../ui/text";
import { readClaims, readClub, readEvents, readPerson } from "./clubs";
import { StatusBadge } from "./parts";

export function ClubsPage() {
  const site = currentSite.value;
  const account = connectedAccount.value?.address;
  return (
    <SiteFrame title={t("Mutual cover")} back="/earn">
      <div class="column cover" key={account}>
        <p>
          {t(
            "Share losses with friends. Each member keeps their own balance and votes on claims. No member pays more than the club’s cap in any 30 days.",
          )}
        </p>
        <p>
          <a class="button primary" href="/cover/new">
            {t("Create a club")}
          </a>
        </p>
        {/* Anyone can send an invitation, so "Your clubs" lists only the clubs that the account has joined. */}
        {site && account && <List site={site} account={account} event="MemberJoined" title={t("Your clubs")} />}
        {site && account && <List site={site} account={account} event="MemberInvited" title={t("Club invitations")} />}
        {site && <List site={site} event="ClubCreated" title={t("Newest clubs")} />}
      </div>
    </SiteFrame>
  );
}

interface ListProps {
  readonly site: Site;
  readonly title: string;
  readonly event: "MemberJoined" | "MemberInvited" | "ClubCreated";
  readonly account?: string;
}

async function readRow({ site, event, account }: ListProps, id: bigint) {
  const club = await readClub(site, id);
  if (club === null) return [];
  const me = account === undefined ? undefined : await readPerson(site, club, account);
  if (event === "MemberInvited" && me?.status !== "invited") return [];
  const cap = amountText(club.cap, club.token);
  // Club names are untrusted text, so this list shows them only for clubs that the user has joined.
  if (me === undefined || event !== "MemberJoined") {
    return [{ id, me, name: "", detail: t("Members: {count}. Cap: {cap}.", { count: club.members.length, cap }) }];
  }
  const balance = amountText(me.balance, club.token);
  const count = (await readClaims(site, club)).length;
  return [{ id, me, name: club.name, detail: t("Your balance: {balance}. Open claims: {count}.", { balance, count }) }];
}

function List(props: ListProps) {
  const { site, title, event, account } = props;
  const before = useSignal("");
  const query = `limit=10${account ? `&address=${account}` : ""}${before.value}`;
  const read = async () => {
    const { rows, next } = await readEvents(site, event, query);
    const ids = [...new Set(rows.map(({ args }) => BigInt(args.clubId)))];
    // One club with a broken token must not hide the others.
    const bare = (id: bigint) => [{ id, me: undefined, name: "", detail: "" }];
    return { next, rows: (await Promise.all(ids.map((id) => readRow(props, id).catch(() => bare(id))))).flat() };
  };
  const result = useCachedQuery(query, read, {
    topics: [account ?? "indexer"],
    everyMs: () => (account ? MINUTE_MS : undefined),
  });
  const page = result.value;
  return (
    <Section title={title}>
      <ListState of={result} />
      <ul class="rows">
        {page?.rows.map(({ id, me, name, detail }) => (
          <Row
            key={`${id}`}
            title={
              <a href={`/cover/${id}`}>
                <bdi>{name || t("Club {id}", { id })}</bdi>
              </a>
            }
            detail={detail}
          >
            {me && <StatusBadge of={me} />}
          </Row>
        ))}
      </ul>
      <Pager before={before} next={page?.next} />
    </Section>
  );
}
