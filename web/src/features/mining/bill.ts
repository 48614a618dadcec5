import { ZeroAddress, hexlify, isHexString, randomBytes } from "ethers";
import { NAME_LOOKUP } from "../../../../protocol/abi/nameLookup";
import { BILL_BYTES, MAX_PAYMENT, STANDING_BILL } from "../../../../protocol/apps/mining/bills";
import { UserFacingError } from "../../ui/userFacingError";
import { likenessOf } from "../people/names/names";
import { parseReceiver, payingTo, inspectReceiver } from "../../chain/receiver";
import type { Reviewer } from "../../ui/review";
import type { Site } from "../../chain/site";
import { spend } from "../../chain/spend";
import type { ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { amountText, exactAmount, exactText, ifValid, isSameAddress } from "../../ui/text";
import { readAmount } from "../../ui/typedAmount";
import { miningOn, maxMined, readMinings, type Mining } from "./mining";
import { cleanText } from "../../../../protocol/input/text";

/** The contents of a payment link. A link has no name or free text, because anyone can create one. */
export interface Bill {
  readonly payee: string;
  readonly id: string;
  /** The amount in wei of COS. Undefined if each payer enters an amount. */
  readonly amount: bigint | undefined;
  /** Address of the token in which the payment earns rewards, or an empty string for none. */
  readonly token: string;
}

export function parsePayment(site: Site, text: string): bigint {
  const amount = readAmount(text, site.cos);
  if (amount > MAX_PAYMENT) throw new UserFacingError("BAD_AMOUNT", t("That is more than the total supply of COS."));
  return amount;
}

/**
 * Returns the URL query string for a new bill's payment link. If no amount was entered, returns the query string for
 * the shop's reusable link, where the payer chooses the amount.
 */
export function newBill(site: Site, typed: string, token: string): string {
  const amount = cleanText(typed) && exactAmount(parsePayment(site, typed), site.cos);
  return `${new URLSearchParams({ ...(amount && { amount, bill: hexlify(randomBytes(BILL_BYTES)) }), ...(token && { token }) })}`;
}

/**
 * Parses the address and query string of a payment link. Returns undefined if the link is malformed, or if a payment to
 * that address would be stuck there.
 */
export function parseBill(site: Site, address: string, query: string): Bill | undefined {
  const { amount, bill, token = "" } = Object.fromEntries(new URLSearchParams(query));
  return ifValid(() => {
    const payee = parseReceiver(site, address);
    if ((amount ?? bill) === undefined) return { payee, id: STANDING_BILL, amount: undefined, token };
    if (!isHexString(bill, BILL_BYTES) || BigInt(bill) <= BigInt(STANDING_BILL)) return undefined;
    return { payee, id: bill, amount: parsePayment(site, amount ?? ""), token };
  });
}

/**
 * Reads from the chain how much a bill's payee has received for it. A shop should use the `finalized` block. A payer
 * uses `latest`, to see their own payment immediately.
 */
export async function paidOf(site: Site, { payee, id }: Bill, block: "latest" | "finalized"): Promise<bigint> {
  const { to, data } = miningOn(site).call("paidOf", [payee, id]);
  return BigInt(await site.home.rpc("eth_call", { to, data }, block));
}

/** A bill together with its on-chain state. */
export interface Checkout extends Bill {
  /** The payee's primary name in ENS form, or an empty string if it has none. */
  readonly name: string;
  /** A warning to display if the payee's name resembles an older name. */
  readonly likeness: string | undefined;
  readonly paid: bigint;
  readonly commissionBps: bigint;
  /**
   * The reward campaign for this payment. Undefined unless the site lists the link's token and the campaign has rewards
   * left.
   */
  readonly mining: Mining | undefined;
}

export async function readCheckout(site: Site, bill: Bill): Promise<Checkout> {
  const [name, paid, commissionBps, minings] = await Promise.all([
    site.contracts.Names ? site.contract("Names", NAME_LOOKUP).read("primaryOf", [bill.payee]) : "",
    paidOf(site, bill, "latest"),
    site.constant(miningOn(site), "COMMISSION_BPS"),
    readMinings(site),
  ]);
  const mining = minings.find(
    ({ token, campaign }) => isSameAddress(token.address, bill.token) && campaign.unmined > 0n,
  );
  return { ...bill, name, paid, commissionBps, mining, likeness: name ? await likenessOf(site, name) : undefined };
}

/** Returns a payment's commission and the formatted maximum reward that the payer can earn. */
export function quoteOf({ mining, commissionBps }: Checkout, amount: bigint): { commission: bigint; mined?: string } {
  if (mining === undefined) return { commission: 0n };
  const points = (amount * commissionBps) / 20_000n;
  const max = amountText(maxMined(mining.campaign, points, 2n * points), mining.token);
  return { commission: 2n * points, mined: max };
}

export async function payBill(user: ConnectedAccount, checkout: Checkout, amount: bigint): Promise<string> {
  const { site } = user;
  const { payee, id, name, mining } = checkout;
  if (payee === user.address) throw new UserFacingError("NOT_A_RECEIVER", t("That is your own address."));
  await inspectReceiver(site, payee);
  const { commission } = quoteOf(checkout, amount);
  const contract = miningOn(site);
  const args = [mining?.token.address ?? ZeroAddress, payee, amount, id] as const;
  const label = t("Pay {amount}", { amount: exactText(amount + commission, site.cos) });
  const review: Reviewer = async (terms) => {
    await user.review(terms);
    if (checkout.amount !== undefined && (await paidOf(site, checkout, "latest")) >= checkout.amount) {
      throw new UserFacingError("BILL_PAID", t("This bill was just paid by another transaction. Nothing was sent."));
    }
  };
  await spend(payingTo({ ...user, review }, { address: payee, ...(name && { name }) }), {
    label,
    token: site.cos,
    amount: amount + commission,
    call: contract.call("pay", args),
    withPermit: (permit) => contract.call("payWithPermit", [...args, permit]),
    terms: { arrives: exactText(amount, site.cos), to: payee, ...(mining && { fee: exactText(commission, site.cos) }) },
  });
  return label;
}
