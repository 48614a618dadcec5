import { Signature, TypedDataEncoder, getAddress, recoverAddress } from "ethers";
import type { Args, FunctionName } from "../../../../../protocol/contractAbi";
import { SAVINGS_MODULE, type SavingsModuleAbi } from "../../../../../protocol/abi/savingsModule";
import { SAFE, type SafeAbi } from "../../../../../protocol/abi/safe";
import { SAFE_TX, SENTINEL, executionOf, safeTransaction, type SafeCall } from "../../../../../protocol/safe";
import { UserFacingError } from "../../../ui/userFacingError";
import type { Site, Token } from "../../../chain/site";
import { transact, type ConnectedAccount } from "../../../chain/transact";
import { signTyped, typedFields } from "../../../chain/wallet";
import { durationText, exactText, ifValid, type Amount } from "../../../ui/text";
import { callOf, type Payment } from "./scheduledTxs";
import type { Savings } from "./savings";
import { plural, t } from "../../../ui/language";

const MAX_PARTNERS = 3;
const MAX_ALLOWANCE = 2n ** 112n - 1n;
const TYPES = { SafeTx: typedFields(SAFE_TX) };

/** A change to a savings account that all owners must sign. Omitted fields are left unchanged. */
export interface Change {
  readonly key?: string | undefined;
  readonly partners?: readonly string[] | undefined;
  readonly delaySeconds?: number | undefined;
  readonly idleSeconds?: number | undefined;
  readonly allowances?: readonly { readonly token: Token; readonly perDay: bigint }[];
  readonly payment?: Payment | undefined;
}

/** A call that the Safe makes, together with a description generated from the same values. */
export interface Step extends SafeCall {
  readonly text: string;
  readonly pays?: Amount;
}

type State = Pick<Savings, "safe" | "key" | "owners" | "threshold" | "delaySeconds" | "idleSeconds" | "holdings">;

/**
 * Returns the Safe calls that change the owners. Each call that adds or removes an owner sets the threshold so that all
 * owners must sign.
 */
function ownerSteps({ safe, key: old, ...state }: State, { key = old, ...change }: Change): Step[] {
  const owners = [...state.owners];
  const steps = [] as Step[];
  const partners = change.partners ?? owners.filter((owner) => owner !== old);
  const add = <Name extends FunctionName<SafeAbi>>(text: string, method: Name, ...args: Args<SafeAbi, Name>): void =>
    void steps.push({ text, to: safe, value: 0n, data: SAFE.encodeFunctionData(method, args) });
  const before = (owner: string): string => owners[owners.indexOf(owner) - 1] ?? SENTINEL;
  if (new Set([safe, key, ...partners]).size < partners.length + 2 || (key !== old && owners.includes(key))) {
    throw new UserFacingError("SAME_OWNER", t("The main key and each partner must be different accounts."));
  }
  if (key !== old) {
    add(t("{key} replaces {old} as the main key.", { key, old }), "swapOwner", before(old), old, key);
    owners[owners.indexOf(old)] = key;
  }
  for (const partner of owners.filter((owner) => owner !== key && !partners.includes(owner))) {
    add(
      t("{partner} is removed as a recovery partner.", { partner }),
      "removeOwner",
      before(partner),
      partner,
      owners.length - 1,
    );
    owners.splice(owners.indexOf(partner), 1);
  }
  for (const partner of partners.filter((each) => !owners.includes(each))) {
    add(
      t("{partner} becomes a recovery partner.", { partner }),
      "addOwnerWithThreshold",
      partner,
      owners.unshift(partner),
    );
  }
  if (state.threshold < state.owners.length) add(t("All owners must sign."), "changeThreshold", owners.length);
  return steps;
}

/**
 * Returns the Safe calls that implement a change.
 * @throws UserFacingError if the change is invalid or changes nothing.
 */
export function stepsOf(site: Site, state: State, change: Change): readonly Step[] {
  const { key = state.key, delaySeconds = state.delaySeconds, idleSeconds = state.idleSeconds, payment } = change;
  const steps = ownerSteps(state, change);
  const add = <Name extends FunctionName<SavingsModuleAbi>>(
    text: string,
    method: Name,
    ...args: Args<SavingsModuleAbi, Name>
  ): void =>
    void steps.push({
      text,
      to: site.addressOf("SavingsModule"),
      value: 0n,
      data: SAVINGS_MODULE.encodeFunctionData(method, args),
    });
  // `configure` also cancels any transactions that a thief scheduled, and lets the indexer discover new owners.
  if (steps.length > 0 || delaySeconds !== state.delaySeconds || idleSeconds !== state.idleSeconds) {
    const text = t(
      "Larger payments are delayed by {delay}. Partners can replace a key that is inactive for {idle}. All scheduled transactions are cancelled.",
      { delay: exactDuration(delaySeconds), idle: exactDuration(idleSeconds) },
    );
    add(text, "configure", key, delaySeconds, idleSeconds);
  }
  for (const { token, perDay } of change.allowances ?? []) {
    if (perDay > MAX_ALLOWANCE) throw new UserFacingError("BAD_AMOUNT", t("Enter a lower daily limit."));
    if (perDay === (state.holdings.find((each) => each.token.address === token.address)?.perDay ?? 0n)) continue;
    const text = t("The main key can spend {amount} a day without a delay.", { amount: exactText(perDay, token) });
    add(text, "setAllowance", token.address, perDay);
  }
  if (payment !== undefined) {
    const text = t("{amount} is sent to {to} immediately.", {
      amount: exactText(payment.amount, payment.token),
      to: payment.to,
    });
    steps.push({ text, pays: { ...payment.token, amount: payment.amount }, ...callOf(payment) });
  }
  if (steps.length === 0) throw new UserFacingError("NO_CHANGE", t("There are no changes to propose."));
  return steps;
}

/** Formats a duration without rounding, because a shared link can specify any number of seconds. */
export const exactDuration = (seconds: number): string =>
  seconds % 86_400 === 0 || seconds === 3_600
    ? durationText(seconds)
    : plural(seconds, "{count} second", "{count} seconds");

/**
 * Encodes a change as the query string of a shareable link. The link contains no calldata. Each signer's browser builds
 * the calls from the same values that it displays.
 */
export function queryOf({ nonce }: Pick<Savings, "nonce">, change: Change): string {
  const { key, partners, delaySeconds, idleSeconds, allowances = [], payment } = change;
  const fields = [
    ...Object.entries({ nonce, key, partners: partners?.join("-"), delay: delaySeconds, idle: idleSeconds }),
    ...allowances.map(({ token, perDay }) => ["allow", `${token.address}-${perDay}`]),
    ["pay", payment && [payment.token.address, payment.amount, payment.to].join("-")],
  ];
  return fields.flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`)).join("&");
}

function changeIn(site: Site, query: URLSearchParams): Change {
  const demand = <Value>(value: Value | undefined): Value => {
    if (value === undefined) throw new Error("bad link");
    return value;
  };
  const whole = (text = ""): bigint => BigInt(demand(/^\d{1,40}$/.exec(text)?.[0]));
  const tokenAt = (text = ""): Token => demand(site.listedAt(text));
  const field = <Value>(name: string, parse: (parts: string[]) => Value): Value | undefined =>
    query.has(name) ? parse(`${query.get(name)}`.split("-").filter(Boolean)) : undefined;
  const allowances = query.getAll("allow").map((text) => {
    const [token, perDay] = text.split("-");
    return { token: tokenAt(token), perDay: whole(perDay) };
  });
  return {
    key: field("key", ([key = ""]) => getAddress(key)),
    partners: field("partners", (all) =>
      demand(all.length > MAX_PARTNERS ? undefined : all).map((each) => getAddress(each)),
    ),
    delaySeconds: field("delay", ([seconds]) => Number(whole(seconds))),
    idleSeconds: field("idle", ([seconds]) => Number(whole(seconds))),
    allowances: demand(
      new Set(allowances.map(({ token }) => token)).size === allowances.length ? allowances : undefined,
    ),
    payment: field("pay", ([token, amount, to = ""]) => ({
      token: tokenAt(token),
      amount: whole(amount),
      to: getAddress(to),
    })),
  };
}

export type Joint = ReturnType<typeof jointOf>;

/**
 * Builds the Safe transaction that a link's query string describes, and keeps only the signatures that owners made for
 * that transaction.
 * @throws UserFacingError if the link is outdated or invalid.
 */
export function jointOf(site: Site, savings: Savings, text: string) {
  const query = new URLSearchParams(text);
  if (query.get("nonce") !== `${savings.nonce}`) {
    throw new UserFacingError("OLD_LINK", t("This transaction was already executed or replaced."));
  }
  const steps = ifValid(() => stepsOf(site, savings, changeIn(site, query)));
  if (steps === undefined) {
    throw new UserFacingError(
      "BAD_LINK",
      t("This link is invalid or belongs to a different savings account. Ask for a new one."),
    );
  }
  const transaction = safeTransaction(steps, savings.nonce);
  const hash = TypedDataEncoder.hash(
    { chainId: site.home.chainId, verifyingContract: savings.safe },
    TYPES,
    transaction,
  );
  const signed = query.getAll("signed").slice(-2 * savings.owners.length);
  const signatures = new Map(
    signed.flatMap((given) => {
      const signer = ifValid(() => recoverAddress(hash, given)) ?? "";
      return savings.owners.includes(signer) ? [[signer, Signature.from(given).serialized] as const] : [];
    }),
  );
  query.delete("signed");
  const missing = savings.owners.filter((owner) => !signatures.has(owner));
  return { savings, steps, transaction, hash, signatures, missing, unsigned: `${query}` };
}

export const effectOf = (steps: readonly Step[]): string => steps.map(({ text }) => text).join(" ");

const termsOf = (steps: readonly Step[]) => ({
  effect: effectOf(steps),
  amount: null,
  pays: steps.find(({ pays }) => pays)?.pays,
});

/**
 * Prompts the connected account to sign the Safe transaction. Returns the link's query string with all signatures
 * collected so far.
 */
export async function signJoint(user: ConnectedAccount, joint: Joint): Promise<string> {
  const { savings, steps, transaction: message, hash, signatures, unsigned } = joint;
  await user.review({ title: t("Sign"), ...termsOf(steps) });
  const domain = { verifyingContract: savings.safe };
  const own = await signTyped(user, user.site.home, { domain, types: TYPES, message });
  if (ifValid(() => recoverAddress(hash, own)) !== user.address) {
    throw new UserFacingError(
      "BAD_SIGNATURE",
      t(
        "This wallet’s signature is not supported here. Let the other owners sign first, then execute the transaction yourself.",
      ),
    );
  }
  return [unsigned, ...[...signatures.values(), own].map((each) => `signed=${each}`)].join("&");
}

/** Executes a Safe transaction. Every owner other than the sender must already have signed it. */
export function sendJoint(user: ConnectedAccount, { savings, steps, transaction, signatures }: Joint) {
  const data = executionOf(transaction, savings.owners, signatures);
  const call = { chainId: user.site.home.chainId, to: savings.safe, data };
  return transact(user, { label: t("Execute"), call, terms: termsOf(steps) });
}
