import { ZeroAddress, isHexString, toQuantity } from "ethers";
import { withGasMargin } from "../../../protocol/gasMargin";
import { sleep } from "../../../sdk/sleep";
import { getNativeBalance, isContract, simulate, type Call, type Chain } from "./chain";
import { UserFacingError, mayHaveGone, type UserFacingErrorCode } from "../ui/userFacingError";
import { Journal, type ChainEntry, type Entry, type TextStore } from "./journal";
import { askedOf, type RpcTransaction } from "./outcome";
import { Reverted } from "./reverted";
import type { Review, ReviewAmount, ReviewDetails, Reviewer } from "../ui/review";
import type { Funder, Need } from "./shortfall";
import { nativeTokenOf, type Site } from "./site";
import { amountTextUp, balanceText, type Amount, type Unit } from "../ui/text";
import { askWallet, prepareWallet, type OnSigned, type WalletAccount } from "./wallet";
import { t } from "../ui/language";

const POLL_MS = 700;

/** The signed-in account, with its wallet, its site and its transaction journal. */
export interface ConnectedAccount extends WalletAccount {
  readonly site: Site;
  readonly store: TextStore;
  readonly journal: Journal;
  readonly review: Reviewer;
  /** Covers the account's shortfalls. It is set only if a user is present to decide. See `withFunder`. */
  readonly fund?: Funder | undefined;
}

/** A transaction, together with the label of the button that sends it. */
export interface Action {
  readonly label: string;
  readonly call: Call;
  /** See `Need.verb`. */
  readonly verb?: string;
  /** The details to show in the review, other than the gas and the call's value. See `reviewOf`. */
  readonly terms: Terms & ReviewAmount;
}

export interface Terms extends Omit<ReviewDetails, "title" | "gas"> {
  readonly pays?: (Amount & { readonly address?: string }) | undefined;
}

/**
 * Returns the review of an action whose gas costs at most `wei`. The call's value always counts toward the total: as
 * the payment if the action names none, and otherwise as a surcharge, as far as it is not that payment.
 */
export function reviewOf({ label, call: { value = 0n }, terms }: Action, chain: Chain, wei: bigint): Review {
  const nativeToken = nativeTokenOf(chain);
  const pays = terms.pays;
  const amount = value - (pays?.address === ZeroAddress ? pays.amount : 0n);
  const rest = amount > 0n && { [pays ? "surcharge" : "pays"]: { ...nativeToken, amount } };
  return { title: label, ...terms, ...rest, gas: { wei, nativeToken } };
}

export function connectAccount(
  site: Site,
  account: WalletAccount,
  store: TextStore,
  review: Reviewer,
): ConnectedAccount {
  return {
    ...account,
    site,
    store,
    review,
    journal: new Journal(store, site.network.id, account.address, account.wallet),
  };
}

function shortfallText(held: bigint, needed: bigint, unit: Unit, place: string): string {
  const has = balanceText(held, unit);
  const lacks = amountTextUp(needed - held, unit);
  return t("You have {has} on {place} and need {lacks} more.", { has, place, lacks });
}

/**
 * Throws `TOO_LITTLE` unless `held` covers `needed`. Use it only where moving funds cannot help, such as for items or
 * for the amount of a withdrawal. Everywhere else, use `requireFunds`.
 */
export function requireBalance(held: bigint, needed: bigint, unit: Unit, place: string): void {
  if (held < needed) throw new UserFacingError("TOO_LITTLE", shortfallText(held, needed, unit, place));
}

/**
 * Resolves once an account has the funds that an action needs. If it has too few, `fund` offers to move or buy them.
 * @throws UserFacingError `TOO_LITTLE` if there is no `fund`, or the errors of `Funder`.
 */
export async function requireFunds(need: Need, fund: Funder | undefined): Promise<void> {
  const { held, amount, token, isLayer2 } = need;
  if (held >= amount) return;
  const message = shortfallText(held, amount, token, isLayer2 ? t("Layer 2") : token.chain.name);
  if (fund === undefined) throw new UserFacingError("TOO_LITTLE", message);
  await fund({ ...need, message });
}

/**
 * Like `requireFunds`, for `wei` of a chain's native token that include gas. A contract account is not checked, because
 * another account submits its transactions.
 */
export async function requireGas(user: ConnectedAccount, chain: Chain, wei: bigint, verb?: string): Promise<void> {
  const [held, hasNoKey] = await Promise.all([getNativeBalance(chain, user.address), isContract(chain, user.address)]);
  if (!hasNoKey) {
    await requireFunds({ token: nativeTokenOf(chain), amount: wei, held, isForFees: true, verb }, user.fund);
  }
}

/**
 * Returns the gas limit for a call, and its maximum fee at the current gas price.
 * @throws Reverted if the call would revert.
 */
export async function gasOf(chain: Chain, call: Call, from: string): Promise<{ gas: bigint; fee: bigint }> {
  const [estimate, price, isPlainPayment] = await Promise.all([
    simulate(chain, call, from, "eth_estimateGas").then(BigInt),
    chain.rpc("eth_gasPrice"),
    call.data === "0x" && chain.rpc("eth_getCode", call.to, "latest").then((code) => code === "0x"),
  ]);
  // A plain payment runs no code, so it needs only a small margin, for chains that charge a varying data fee as gas.
  const gas = isPlainPayment ? estimate + estimate / 4n : withGasMargin(estimate);
  return { gas, fee: gas * BigInt(price) };
}

/**
 * Simulates a transaction, asks the user to review it, sends it through the wallet, and waits until it has succeeded.
 * @throws UserFacingError if any of these steps fails.
 */
export async function transact(user: ConnectedAccount, action: Action): Promise<Entry> {
  const { label, call, verb } = action;
  const { site, wallet, journal, address: from } = user;
  const { chainId, to, data, value = 0n } = call;
  const chain = site.chain(chainId);
  const wanted = askedOf(to, data, value);
  const nativeToken = nativeTokenOf(chain);
  journal.requireFree(chainId, wanted);
  await requireFunds({ token: nativeToken, amount: value, held: await getNativeBalance(chain, from), verb }, user.fund);
  const { gas, fee } = await gasOf(chain, call, from);
  await requireGas(user, chain, value + fee, verb);
  await user.review(reviewOf(action, chain, fee));
  await prepareWallet(user, chain);

  const [count, { number }] = await Promise.all([
    chain.rpc("eth_getTransactionCount", from, "pending"),
    chain.rpc<{ readonly number: string }>("eth_getBlockByNumber", "latest", false),
  ]);
  const asked = journal.begin({ ...wanted, label, chainId, nonce: Number(count), block: Number(number) });
  // Including `chainId` makes the wallet reject the request if it has switched chains in the meantime.
  const request = { from, to, data, value: toQuantity(value), gas: toQuantity(gas), chainId: toQuantity(chainId) };
  let known: ChainEntry = asked;
  const onSigned: OnSigned = (signed) => {
    known = journal.put({ ...asked, ...signed, state: "sent", isSeen: true });
  };
  const params = wallet.hasNoWindow
    ? [{ ...request, gasPrice: toQuantity(fee / gas) }, onSigned, user.store]
    : [request];
  const hash = await askWallet<unknown>(wallet, "eth_sendTransaction", ...params).catch((error: unknown): never => {
    if (!mayHaveGone(error)) journal.forget(asked.id);
    throw error;
  });
  if (!isHexString(hash, 32)) {
    throw new UserFacingError(
      "WALLET_FAILED",
      t("Your wallet did not return a transaction hash. Check its activity before you try again."),
    );
  }

  const entry = await outcomeOf(user, journal.put({ ...known, state: "sent", hash }));
  if (entry?.state === "done") return entry;
  if (entry?.state === "failed") throw await failureOf(chain, { ...call, gas }, from, entry);
  throw new UserFacingError(...(UNFINISHED[entry?.state ?? ""] ?? REPLACED));
}

/**
 * Shows a single review for a sequence of transactions, and returns a copy of the connected account to send them with.
 * A step gets its own review only if the total gas cost exceeds the amount that was shown.
 */
export async function reviewSteps(user: ConnectedAccount, terms: Review): Promise<ConnectedAccount> {
  await user.review(terms);
  return withinGas(user, terms.gas?.wei ?? 0n);
}

/** Returns a copy of the connected account that skips reviews until their gas exceeds `wei`, which the user has seen. */
export function withinGas(user: ConnectedAccount, wei: bigint): ConnectedAccount {
  let left = wei;
  return {
    ...user,
    review: async (step) => {
      left -= step.gas?.wei ?? 0n;
      return left < 0n ? user.review(step) : undefined;
    },
  };
}

const REPLACED = [
  "REPLACED",
  t(
    "This transaction was replaced or is no longer tracked, but it may have gone through. Check your balances before you send it again.",
  ),
] as const;
const UNFINISHED: Readonly<Record<string, readonly [code: UserFacingErrorCode, sentence: string]>> = {
  proposed: [
    "PROPOSED",
    t(
      "Your account’s owners must now sign this transaction. It will go through once they do, so do not send it again.",
    ),
  ],
  cancelled: [
    "WALLET_CANCELLED",
    t("You cancelled the transaction in your wallet. You paid only the gas fee for cancelling."),
  ],
};

async function outcomeOf({ journal, site }: ConnectedAccount, sent: Entry): Promise<Entry | undefined> {
  for (;;) {
    // A failed RPC request says nothing about the transaction, so keep polling.
    const entry = await journal.poll(site, sent.id).catch(() => sent);
    if (entry?.state !== "sent") return entry;
    await sleep(POLL_MS);
  }
}

/** Determines why a transaction failed, because a receipt does not contain the revert reason. */
async function failureOf(chain: Chain, { gas = 0n, ...call }: Call, from: string, { hash }: Entry): Promise<Error> {
  const [reason, sent] = await Promise.all([
    // Simulating the call again usually reproduces the revert.
    simulate(chain, call, from).catch((error: unknown) => error),
    chain.rpc<RpcTransaction | null>("eth_getTransactionByHash", hash).catch(() => null),
  ]);
  if (reason instanceof Reverted) return reason;
  if (sent === null || BigInt(sent.gas) >= gas) {
    return new UserFacingError("FAILED", t("The transaction failed. You paid only the gas fee."));
  }
  const lowered = BigInt(sent.gas);
  return new UserFacingError(
    "GAS_LOWERED",
    t(
      "The transaction failed because your wallet lowered the gas limit to {lowered}. You paid only the gas fee. Send it again with a gas limit of {gas}.",
      { lowered, gas },
    ),
  );
}
