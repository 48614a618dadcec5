import { useSignal } from "@preact/signals";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { accountText } from "../../account/knownNames";
import { MINUTE_MS, useCachedQuery } from "../../chain/queries";
import { AmountField, Terms } from "../../ui/fields";
import { t } from "../../ui/language";
import { Age, Empty, Row, Section, Skeleton } from "../../ui/parts";
import { DAY_SECONDS, amountText, momentText } from "../../ui/text";
import { readAmount } from "../../ui/typedAmount";
import { ActionForm } from "../../chain/useAction";
import { claim, collect, lock, maxMined, readMinings, unlock, type Mining } from "./mining";
import { PayTabs, WashNote } from "./parts";
import { useSpendable } from "../../account/spendable";

export const MiningPage = () => <AccountFrame title={t("Payments")} back="/wallet" Content={Campaigns} />;

function Campaigns({ user }: AccountProps) {
  const { site, address } = user;
  const query = useCachedQuery(`minings ${address}`, () => readMinings(site, address), {
    topics: [address],
    everyMs: () => MINUTE_MS,
  });
  return (
    <div class="column payments">
      <PayTabs />
      <Age of={query} source={site.home.name} />
      {query.value?.map((mining) => <Campaign key={mining.token.address} user={user} mining={mining} />) ?? (
        <Skeleton />
      )}
      {query.value &&
        (query.value.length > 0 ? <WashNote /> : <Empty text={t("No token on this site offers payment rewards.")} />)}
    </div>
  );
}

function Campaign({ user, mining }: AccountProps & { readonly mining: Mining }) {
  const { site } = user;
  const { token, campaign, account } = mining;
  const typed = useSignal("");
  const spendable = useSpendable(token);
  const { symbol } = token;
  const tokens = (amount: bigint): string => amountText(amount, token);
  const time = momentText((campaign.settledAt / DAY_SECONDS + 1n) * DAY_SECONDS);
  return (
    <Section title={symbol}>
      <ul class="rows mined">
        <Row title={tokens(account.mined)} detail={t("Claimable rewards")}>
          {account.mined > 0n && <ActionForm look="primary" label={t("Claim")} action={() => claim(user, mining)} />}
        </Row>
        <Row
          title={tokens(maxMined(campaign, account.points))}
          detail={t("Today’s maximum reward, claimable from {time}", { time })}
        />
        <Row title={amountText(account.earned, site.cos)} detail={t("Your share of the commission")}>
          {account.earned > 0n && <ActionForm label={t("Collect")} action={() => collect(user, mining)} />}
        </Row>
        <Row
          title={tokens(account.locked)}
          detail={t("Locked by you (total locked: {all})", { all: tokens(campaign.locked) })}
        >
          {account.locked > 0n && <ActionForm label={t("Unlock")} action={() => unlock(user, mining)} />}
        </Row>
      </ul>
      <p>
        {t(
          "Accounts that lock {symbol} share 80% of each day’s commission, paid out over the next day. The operator receives the rest.",
          { symbol },
        )}
      </p>
      <ActionForm
        clears={typed}
        label={t("Lock {amount}", { amount: symbol })}
        action={async () => lock(user, token, readAmount(typed.value, token))}
      >
        <AmountField label={t("{symbol} to lock", { symbol })} value={typed} unit={token} {...spendable} />
      </ActionForm>
      <Terms
        of={{
          [t("Commission left to share today")]: amountText(campaign.stream, site.cos),
          [t("Today’s commission")]: amountText(campaign.points, site.cos),
          [t("Max reward per COS of commission")]: tokens(campaign.ceiling),
          [t("Max rewards per day")]: tokens(campaign.dailyIssue),
          [t("Rewards remaining")]: tokens(campaign.unmined),
          [t("Operator’s reserve")]: tokens(campaign.reserve),
          [t("Operator")]: accountText(campaign.operator),
        }}
      />
    </Section>
  );
}
