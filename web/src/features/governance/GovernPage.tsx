import type { IndexedProposal, OpenProposals } from "../../../../protocol/apps/governance/governanceApi";
import type { Page, Roles } from "../../../../protocol/api/indexerApi";
import { ask } from "../../../../sdk/site/server";
import { connectedAccount } from "../../account/connectedAccount";
import { callOn } from "../../chain/chain";
import { askLists } from "../../chain/events";
import { payingTo } from "../../chain/receiver";
import type { Site } from "../../chain/site";
import { transact, type ConnectedAccount } from "../../chain/transact";
import { ROLE_DESCRIPTIONS } from "../explorer/roleDescriptions";
import { AccountField, useTypedAccount } from "../../account/AccountField";
import { accountText } from "../../account/knownNames";
import { MINUTE_MS, useCachedQuery } from "../../chain/queries";
import { Terms } from "../../ui/fields";
import { t } from "../../ui/language";
import { ListState, NextPage, usePageQuery } from "../../ui/lists";
import { Row, Section, Skeleton } from "../../ui/parts";
import { amountText, dayText, durationText, isSameAddress } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { governanceOf, pathOf, rulesOf, stateOf, weightOf } from "./governor";
import { GovernFrame, StateBadge, WeightRows, useGoverned, type SiteProps } from "./parts";

const PAGE_ROWS = 10;

export const GovernPage = () => <GovernFrame title={t("Governance")} Content={Overview} />;

const withStates = (site: Site, rows: readonly IndexedProposal[]) =>
  Promise.all(rows.map(async (row) => ({ ...row, state: await stateOf(site, row) })));

/** Fetches one page of proposals. The first page starts with the open proposals, ordered by their votes. */
async function readLists(site: Site, query: string) {
  const [open, all] = await Promise.all([
    query === "" ? askLists<OpenProposals>(site, "/api/open-proposals") : { rows: [], more: 0 },
    askLists<Page<IndexedProposal>>(site, `/api/proposals${query || "?"}${query && "&"}limit=${PAGE_ROWS}`),
  ]);
  const others = all.rows.filter((row) => !open.rows.some((each) => pathOf(each) === pathOf(row)));
  return { rows: await withStates(site, [...open.rows, ...others]), more: open.more, next: all.next };
}

function Overview({ site }: SiteProps) {
  const user = connectedAccount.value;
  const query = usePageQuery();
  const isRunning = ({ state }: { state: string }): boolean => ["pending", "active"].includes(state);
  const lists = useGoverned(
    site,
    `proposals ${query}`,
    () => readLists(site, query),
    (value) => (value?.rows.some(isRunning) ? MINUTE_MS : undefined),
  );
  const { rows, more = 0, next } = lists.value ?? {};
  return (
    <>
      <p>{t("Staked and delegated COS gives you voting power. COS in your wallet does not.")}</p>
      <Section title={t("Proposals")}>
        <ListState of={lists} />
        {more > 0 && (
          <p class="problem">
            {t("Open proposals on later pages: {more}. Check them too, because spam can hide a harmful proposal.", {
              more,
            })}
          </p>
        )}
        <ul class="rows">
          {rows?.map((row) => (
            <Row
              key={pathOf(row)}
              title={
                <a class="statement" dir="auto" href={pathOf(row)}>
                  {row.title.trim() || t("Untitled")}
                </a>
              }
              detail={`${accountText(row.proposer)} · ${dayText(row.created)}`}
            >
              <StateBadge state={row.state} />
            </Row>
          ))}
        </ul>
        <NextPage next={next} />
        <p>
          <a class="button" href="/govern/propose">
            {t("Create proposal")}
          </a>
        </p>
      </Section>
      {user && <OwnWeight key={user.address} user={user} />}
      <VotingRules site={site} />
    </>
  );
}

function OwnWeight({ user }: { readonly user: ConnectedAccount }) {
  const { site, address } = user;
  const governance = governanceOf(site);
  const typed = useTypedAccount(site, address);
  const read = () => Promise.all([weightOf(site, address), governance.votingDelegateOf(address)]);
  const [weight, delegate = "0"] = useCachedQuery(`weight ${address}`, read, { topics: [address] }).value ?? [];
  const label = t("Delegate votes");
  const change = async (): Promise<string> => {
    const account = await typed.resolve();
    const call = callOn(site.home, governance.prepareDelegateVotes(account.address));
    return (
      await transact(payingTo(user, account), {
        label,
        call,
        terms: { to: account.address, amount: t("All your staked COS") },
      })
    ).label;
  };
  return (
    <Section title={t("Your voting power")}>
      {weight === undefined ? <Skeleton /> : <WeightRows site={site} weight={weight} />}
      {weight?.total === 0n && <a href="/earn">{t("Stake or delegate COS to vote")}</a>}
      {BigInt(delegate) !== 0n && (
        <details>
          <summary>
            {isSameAddress(delegate, address)
              ? t("You vote with your own stake")
              : t("{delegate} votes with your stake", { delegate: accountText(delegate) })}
          </summary>
          <ActionForm label={label} action={change}>
            <AccountField label={t("Delegate for future proposals")} of={typed} placeholder={t("Yourself")} />
          </ActionForm>
        </details>
      )}
    </Section>
  );
}

function VotingRules({ site }: SiteProps) {
  const rules = useCachedQuery("voting rules", () => rulesOf(site)).value;
  const all = useCachedQuery("roles", () => ask<Roles[]>(site.server, "/api/roles"), {
    topics: [site.contracts.AccessManager],
  }).value;
  const roles = all
    ?.find(({ chainId }) => chainId === site.home.chainId)
    ?.roles.filter(({ members }) =>
      members.some(({ account }) => isSameAddress(account, site.addressOf("StakeGovernor"))),
    );
  if (rules === undefined) return null;
  return (
    <Section title={t("Voting rules")}>
      {roles?.length === 0 && <p>{t("The multisig has not transferred any roles to governance yet.")}</p>}
      {roles?.map(({ name }) => (
        <p key={name}>{Object.hasOwn(ROLE_DESCRIPTIONS, name) ? ROLE_DESCRIPTIONS[name] : name}</p>
      ))}
      <p>
        {t(
          "Proposals can pay grants from the governance budget. The guardian and the security council can cancel any proposal.",
        )}
      </p>
      <Terms
        of={{
          [t("Proposal threshold")]: amountText(rules.threshold, site.cos),
          [t("Quorum")]: amountText(rules.quorum, site.cos),
          [t("Majority")]: t("More votes for than against"),
          [t("Voting delay")]: durationText(rules.votingDelaySeconds),
          [t("Voting period")]: durationText(rules.votingPeriodSeconds),
          [t("Execution delay")]: durationText(rules.delaySeconds),
        }}
      />
    </Section>
  );
}
