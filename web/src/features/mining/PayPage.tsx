import { useSignal } from "@preact/signals";
import { shownName } from "../../../../protocol/api/shownName";
import { requireAccount } from "../../account/connectedAccount";
import { SiteFrame } from "../../account/AccountFrame";
import { currentSite } from "../../chain/currentSite";
import type { Site } from "../../chain/site";
import { useCachedQuery } from "../../chain/queries";
import { AmountField, CheckField, Terms } from "../../ui/fields";
import { Identity } from "../../ui/Identity";
import { t } from "../../ui/language";
import { Age, Empty, Pending } from "../../ui/parts";
import { exactText, ifValid, percentText } from "../../ui/text";
import { ActionForm, Failure } from "../../chain/useAction";
import { parseBill, parsePayment, payBill, quoteOf, readCheckout, type Bill, type Checkout } from "./bill";
import { DamagedLink, WashNote, useQueryText } from "./parts";
import { SpendableBalance, useSpendable } from "../../account/spendable";

/**
 * Checkout page that opens from a shop's payment link.
 * @param id The shop's address.
 */
export function PayPage({ id }: { readonly id: string }) {
  const site = currentSite.value;
  const query = useQueryText();
  const bill = site && parseBill(site, id, query);
  return (
    <SiteFrame title={t("Pay a shop")}>
      {site && bill ? <Shop key={query} site={site} bill={bill} /> : <DamagedLink />}
    </SiteFrame>
  );
}

function Shop({ site, bill }: { readonly site: Site; readonly bill: Bill }) {
  const { payee, amount } = bill;
  const query = useCachedQuery(`checkout ${Object.values(bill)}`, () => readCheckout(site, bill), { topics: [payee] });
  const checkout = query.value;
  if (checkout === undefined) return <Pending of={query} source={site.home.name} />;
  return (
    <div class="column payments">
      <div class="payee">
        <Identity address={payee} name={checkout.name ? shownName(checkout.name) : t("Unnamed account")} />
        <code translate={false}>{payee}</code>
        <small class="muted">
          {t("Anyone can create a payment link. Check the recipient and amount against the shop’s own screen.")}
        </small>
      </div>
      <Failure problem={checkout.likeness} />
      {amount !== undefined && checkout.paid >= amount ? (
        <Empty text={t("This bill is paid: {amount}.", { amount: exactText(checkout.paid, site.cos) })} />
      ) : (
        <Payment site={site} offered={checkout} />
      )}
      <Age of={query} source={site.home.name} />
      {checkout.mining && (
        <>
          <p>
            <a href="/pay/mining">{t("View your rewards")}</a>
          </p>
          <WashNote />
        </>
      )}
    </div>
  );
}

function Payment({ site, offered }: { readonly site: Site; readonly offered: Checkout }) {
  const typed = useSignal("");
  const mines = useSignal(offered.mining !== undefined);
  const checkout = mines.value ? offered : { ...offered, mining: undefined };
  const { amount: asked, paid, commissionBps } = checkout;
  const due = (): bigint => (asked === undefined ? parsePayment(site, typed.value) : asked - paid);
  const amount = ifValid(due) ?? 0n;
  const { commission, mined } = quoteOf(checkout, amount);
  const cos = (wei: bigint): string => exactText(wei, site.cos);
  const spendable = useSpendable(site.cos);
  // The commission is paid in addition to the amount.
  const max = spendable && (spendable.max * 10_000n) / (10_000n + (checkout.mining ? commissionBps : 0n));
  const terms = {
    ...(asked !== undefined && paid > 0n && { [t("Paid so far")]: cos(paid) }),
    [t("Shop receives")]: cos(amount),
    ...(mined && {
      [t("Commission ({percent})", { percent: percentText(commissionBps) })]: cos(commission),
      [t("Your maximum reward")]: mined,
    }),
  };
  const label = t("Pay {amount}", { amount: amount === 0n ? "COS" : cos(amount + commission) });
  return (
    <ActionForm
      look="primary"
      clears={typed}
      label={label}
      action={async () => payBill(await requireAccount(), checkout, due())}
    >
      {asked === undefined ? (
        <AmountField label={t("Amount in COS")} value={typed} unit={site.cos} held={spendable?.held} max={max} />
      ) : (
        <SpendableBalance token={site.cos} />
      )}
      <Terms of={terms} />
      {offered.mining ? (
        <CheckField
          label={t("Earn {symbol} with this payment", { symbol: offered.mining.token.symbol })}
          value={mines}
        />
      ) : (
        offered.token && (
          <p class="muted">
            {t("The link’s reward token is not listed here or has no rewards left, so you pay no commission.")}
          </p>
        )
      )}
    </ActionForm>
  );
}
