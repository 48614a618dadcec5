import { type NamedEvent, nameFilter } from "../../../../protocol/api/indexedEvents";
import type { Page } from "../../../../protocol/api/indexerApi";
import { Send } from "../../account/Positions";
import { callOn } from "../../chain/chain";
import { askLists } from "../../chain/events";
import type { Site } from "../../chain/site";
import { balanceOf } from "../../chain/spend";
import { accountText } from "../../account/knownNames";
import { t } from "../../ui/language";
import { NextPage, usePageQuery } from "../../ui/lists";
import { Age, Row, Section, Skeleton } from "../../ui/parts";
import { amountText, dayText, exactText } from "../../ui/text";
import { governanceOf } from "./governor";
import { GovernFrame, useGoverned, type SiteProps } from "./parts";
import { LongText } from "../../ui/longText";

const PAGE_ROWS = 10;

export const GrantsPage = () => <GovernFrame title={t("Governance")} Content={Grants} />;

/**
 * Fetches the grant budget and one page of paid grants, including the amount that each grant's vesting wallet can
 * release now.
 */
async function readGrants(site: Site, query: string) {
  const path = `/api/events${query || "?"}${query && "&"}${nameFilter("GrantPaid")}&limit=${PAGE_ROWS}`;
  const [budget, { rows, next }] = await Promise.all([
    balanceOf(site.cos, site.addressOf("StakeGovernor")),
    askLists<Page<NamedEvent<"GrantPaid">>>(site, path),
  ]);
  const grants = rows.map(async ({ key, time, args: grant }) => {
    const governance = governanceOf(site);
    const due = grant.vestingSeconds === "0" ? 0n : await governance.releasableGrant(grant.wallet);
    return { ...grant, key, time, due, call: callOn(site.home, governance.prepareReleaseGrant(grant.wallet)) };
  });
  return { budget, grants: await Promise.all(grants), next };
}

function Grants({ site }: SiteProps) {
  const query = usePageQuery();
  const result = useGoverned(site, `grants ${query}`, () => readGrants(site, query));
  const { budget, grants, next } = result.value ?? {};
  const cos = (amount: bigint | string): string => amountText(BigInt(amount), site.cos);
  return (
    <>
      <Age of={result} />
      <Section title={t("Grant budget")}>
        {budget === undefined ? <Skeleton /> : <p class="price">{cos(budget)}</p>}
        <p>
          {t(
            "Proposals pay grants from this budget, immediately or with vesting. The treasurer refills it from the ecosystem vault.",
          )}
        </p>
        <a class="button primary" href="/govern/propose">
          {t("Propose a grant")}
        </a>
      </Section>
      <Section title={t("Paid grants")}>
        {grants?.length === 0 && <p class="muted">{t("Nothing here yet.")}</p>}
        <ul class="rows">
          {grants?.map(({ key, time, receiver, amount, vestingSeconds, purpose, due, call }) => (
            <Row
              key={key}
              title={
                <a href={`/explorer/addresses/${receiver}`}>
                  {t("{amount} to {receiver}", { amount: cos(amount), receiver: accountText(receiver) })}
                </a>
              }
              detail={
                <>
                  <LongText class="statement" text={purpose} max={500} /> · {dayText(time)}
                  {vestingSeconds !== "0" &&
                    ` · ${t("Fully unlocked on {day}.", { day: dayText(time + Number(vestingSeconds)) })}`}
                </>
              }
            >
              {due > 0n && (
                <Send
                  look="plain"
                  action={{
                    label: t("Release {amount}", { amount: cos(due) }),
                    call,
                    terms: { to: receiver, arrives: exactText(due, site.cos) },
                  }}
                />
              )}
            </Row>
          ))}
        </ul>
        <NextPage next={next} />
      </Section>
    </>
  );
}
