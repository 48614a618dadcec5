import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import type { Page } from "../../../../protocol/api/indexerApi";
import type { IndexedPayment } from "../../../../protocol/apps/mining/paymentsApi";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import type { Site } from "../../chain/site";
import type { ConnectedAccount } from "../../chain/transact";
import { AccountName } from "../../account/AccountName";
import { MINUTE_MS, useApi, useCachedQuery } from "../../chain/queries";
import { DecimalField, SelectField } from "../../ui/fields";
import { t } from "../../ui/language";
import { Pager } from "../../ui/lists";
import { Age, Row, Section, Skeleton } from "../../ui/parts";
import { QrCode } from "../../ui/QrCode";
import { exactText, momentText } from "../../ui/text";
import { ActionForm, Failure } from "../../chain/useAction";
import { newBill, paidOf, parseBill, type Bill } from "./bill";
import { readMinings } from "./mining";
import { DamagedLink, PayTabs, useQueryText } from "./parts";

const BILLS_PER_PAGE = 10;
/**
 * Polling interval for an unpaid bill, as a fallback in case the indexer does not send a notification of the payment.
 */
const OPEN_BILL_MS = 10_000;

export const ShopPage = () => <AccountFrame title={t("Payments")} back="/wallet" Content={Shop} />;
/** A bill's page always belongs to the signed-in account, so a link cannot show a shop someone else's payment. */
export const BillPage = () => <AccountFrame title={t("Your bill")} back="/pay" Content={Till} />;

const keyOf = ({ site, address }: ConnectedAccount): string => `bills:${site.network.id}:${address}`;
/** Returns the URL query strings of the bills that were created in this browser, newest first. */
const savedBills = (user: ConnectedAccount): readonly string[] => user.store.getItem(keyOf(user))?.split(" ") ?? [];

function Shop({ user }: AccountProps) {
  const { site, address } = user;
  const { route } = useLocation();
  const saved = savedBills(user);
  const typed = useSignal("");
  const token = useSignal(new URLSearchParams(saved[0]).get("token") ?? "");
  const minings = useCachedQuery("minings", () => readMinings(site));
  const options = (minings.value ?? []).map(({ token: each }) => [each.address, each.symbol] as const);
  const make = async (): Promise<void> => {
    const query = newBill(site, typed.value, token.value);
    user.store.setItem(keyOf(user), [...new Set([query, ...savedBills(user)])].join(" "));
    route(`/pay/bill?${query}`);
  };
  const first = useSignal(0);
  const end = first.value + BILLS_PER_PAGE;
  const turnPage = (): void => {
    first.value = end < saved.length ? end : 0;
  };
  const rows = saved.slice(first.value, end).map((query) => {
    const bill = parseBill(site, address, query);
    return (
      bill && (
        <Row
          key={query}
          title={<a href={`/pay/bill?${query}`}>{priceOf(site, bill)}</a>}
          detail={<Arrival site={site} bill={bill} everyMs={MINUTE_MS} />}
        />
      )
    );
  });
  return (
    <div class="column payments">
      <PayTabs />
      <p class="muted">{t("To pay a shop, scan its QR code with your camera. To get paid, create a QR code here.")}</p>
      <ActionForm look="primary" label={t("Show QR code")} action={make}>
        <DecimalField label={t("Amount in COS")} value={typed} placeholder={t("Leave empty to let the payer choose")} />
        <SelectField
          label={t("Reward token for you and the payer")}
          value={token}
          options={[["", t("None (no commission)")], ...options]}
        />
      </ActionForm>
      <Age of={minings} source={site.home.name} />
      {rows.length > 0 && (
        <Section title={t("Your bills")}>
          <ul class="rows">{rows}</ul>
          {saved.length > BILLS_PER_PAGE && (
            <button onClick={turnPage}>{end < saved.length ? t("Show older") : t("Show latest")}</button>
          )}
        </Section>
      )}
      <p class="muted">
        {t("Bills are stored only in the browser that created them. Their payments are listed below on every device.")}
      </p>
      <Received user={user} />
    </div>
  );
}

const priceOf = (site: Site, { amount }: Bill): string =>
  amount === undefined ? t("Any amount") : exactText(amount, site.cos);

function Till({ user }: AccountProps) {
  const { site, address } = user;
  const query = useQueryText();
  const bill = parseBill(site, address, query);
  const link = `${location.origin}/pay/${address}${query}`;
  if (bill === undefined) return <DamagedLink />;
  // Bills are public, so a fraudulent payer could present an old, paid bill as a receipt.
  if (bill.amount !== undefined && !savedBills(user).includes(query.slice(1))) {
    return (
      <Failure problem={t("This bill was not created in this browser. A link from a payer is not proof of payment.")} />
    );
  }
  return (
    <div class="column payments">
      <div class="till">
        <strong translate={false}>{priceOf(site, bill)}</strong>
        <AccountName address={address} />
        <a href={link}>
          <QrCode text={link} label={t("Payment link as a QR code")} />
        </a>
        <div role="status">
          <Arrival site={site} bill={bill} everyMs={OPEN_BILL_MS} />
        </div>
        <ActionForm label={t("Copy link")} action={() => navigator.clipboard.writeText(link).then(() => t("Copied"))} />
        <small class="muted">
          {t("Only trust bills that you open from your own list. A payer can edit a link or send you an old one.")}
        </small>
      </div>
      {bill.amount === undefined && <Received user={user} />}
    </div>
  );
}

function arrivalOf({ cos }: Site, { amount }: Bill, paid: bigint): readonly [look: string, text: string] {
  const sum = exactText(paid, cos);
  if (paid === 0n) return ["muted", t("No payment received yet.")];
  if (amount === undefined) return ["", t("Total received with this code: {sum}.", { sum })];
  if (paid < amount) {
    return [
      "problem",
      t("Underpaid: received {sum}, with {rest} still due.", { sum, rest: exactText(amount - paid, cos) }),
    ];
  }
  if (paid > amount) return ["bill-paid", t("Overpaid by {rest}.", { rest: exactText(paid - amount, cos) })];
  return ["bill-paid", t("Paid in full.")];
}

/** Shows a bill's payment status, by comparing its amount with the finalized on-chain total paid toward it. */
function Arrival({ site, bill, everyMs }: { readonly site: Site; readonly bill: Bill; readonly everyMs: number }) {
  const result = useCachedQuery(`paid ${bill.payee} ${bill.id}`, () => paidOf(site, bill, "finalized"), {
    topics: [bill.payee],
    everyMs: (paid = 0n) => (paid < (bill.amount ?? Infinity) ? everyMs : undefined),
  });
  const [look, text] = result.value === undefined ? [] : arrivalOf(site, bill, result.value);
  return (
    <>
      <span key={text} class={look}>
        {text ?? <Skeleton />}
      </span>
      <Age of={result} source={site.home.name} />
    </>
  );
}

/**
 * Lists the payments that the shop has received. Payers are not shown, to prevent address poisoning: attackers send
 * dust from look-alike addresses, hoping that the user copies one.
 */
function Received({ user: { site, address } }: AccountProps) {
  const minAmount = useSignal("0");
  const before = useSignal("");
  const query = `payee=${address.toLowerCase()}&minAmount=${minAmount.value}${before.value}`;
  const result = useApi<Page<IndexedPayment>>(`/payments?${query}`);
  const options = ["0", "1", "10", "100"].map((whole) => [whole, `${whole} COS`] as const);
  return (
    <Section title={t("Payments received")}>
      <p class="muted">
        {t("This list is reported by the server and not verified. A bill’s status is read from the chain.")}
      </p>
      {(result.value?.next || minAmount.value !== "0") && (
        <SelectField label={t("Minimum amount")} value={minAmount} options={options} />
      )}
      {result.value?.rows.length === 0 && <p>{t("Nothing here yet.")}</p>}
      <ul class="rows">
        {result.value?.rows.map(({ key, transaction, amount, time }) => (
          <Row
            key={key}
            title={<a href={`/explorer/transactions/${transaction}`}>{exactText(BigInt(amount), site.cos)}</a>}
            detail={momentText(time)}
          />
        ))}
      </ul>
      <Pager before={before} next={result.value?.next} />
      <Age of={result} source={t("The indexer")} />
      <a href={`/explorer/addresses/${address}`}>{t("View full history")}</a>
    </Section>
  );
}
