import { ZeroAddress } from "ethers";
import { sleep } from "../../../../../sdk/sleep";
import { getNativeBalance } from "../../../chain/chain";
import { requireDepositRoom } from "../../../chain/depositRoom";
import { accountsOf, balancesIn, depositFee, partsOf, totalOf, type Balance } from "../../../chain/layer2";
import type { Position } from "../../../chain/position";
import type { Shortfall } from "../../../chain/shortfall";
import { nativeTokenOf, type Site, type Token } from "../../../chain/site";
import { balanceOf } from "../../../chain/spend";
import { withinGas, type ConnectedAccount } from "../../../chain/transact";
import { appsOn, type Purchase } from "../../../chain/webApps";
import { t } from "../../../ui/language";
import type { Review } from "../../../ui/review";
import { amountText, amountTextUp, durationText, exactText, roundUp } from "../../../ui/text";
import { UserFacingError, mayHaveGone } from "../../../ui/userFacingError";
import { deposit } from "../deposit";
import { withdraw, withdrawalTerms, maxInstantWithdrawal, netOf } from "../withdrawals";
import { pendingDeposits, pendingWithdrawals } from "../inTransit";
import { cancellable } from "./cancellable";
import { RESERVED_GAS } from "../../../chain/spendable";
import type { L2Holder } from "../../../../../sdk/layer2/sequencerApi";

/** An upper bound on the gas limit of a swap, or of a deposit with its approval. */
const STEP_GAS = 700_000n;
/** How often a balance is read while funds are on their way. Polling slows down once they are late. */
const POLL = { ms: 2_000, lateMs: 15_000, untilLate: 90 } as const;

/** Lets a running plan report its progress, and tells it when nobody is waiting for it any more. */
export interface Progress {
  readonly signal: AbortSignal;
  report(status: string): void;
}

/** One way to cover a shortfall. */
export interface Plan {
  /** What the user pays and receives, and when. The title is the label of the button that confirms the plan. */
  readonly terms: Review;
  /** True if the funds arrive only after the challenge period. `run` then rejects with `NOT_FUNDED`. */
  readonly isSlow?: true;
  /** Carries the plan out and resolves once the funds have arrived. It has the errors of `Funder`. */
  run(progress: Progress): Promise<void>;
}

/** How an account's own funds in one token compare with a need, counting both layers and the transfers between them. */
export interface Gap {
  readonly token: Token;
  readonly owned: bigint;
  /** The amount that has to come from elsewhere, including fees. It is 0 if moving the account's own funds is enough. */
  readonly missing: bigint;
}

/** The cost of buying `amount` of a token, and how the account's native tokens compare with it. */
export interface Price {
  readonly amount: bigint;
  readonly costWei: bigint;
  readonly gap: Gap;
}

export interface Plans {
  /** The possible plans, fastest first. */
  readonly plans: readonly Plan[];
  /** Transfers between the layers that are already on their way to the place of the shortfall. */
  readonly pending: readonly Position[];
  /** Omitted for a remote chain, to which no plan moves funds. */
  readonly gap?: Gap;
  /** Omitted unless the missing token is for sale. */
  readonly price?: Price | undefined;
}

/** The state from which plans are made. */
interface Context {
  readonly user: ConnectedAccount;
  readonly verb: string;
  readonly gasPrice: bigint;
  readonly pending: readonly Position[];
  /** The layer 2 accounts to withdraw from. There are none if the shortfall is on layer 2. */
  readonly accounts: readonly L2Holder[];
}

/** A balance that has to reach `amount`. */
type Target = Pick<Shortfall, "token" | "amount" | "held">;

/** The amount that is missing, the amount that is useful in addition, and the fast withdrawal limit. */
type Amounts = Readonly<Record<"lacks" | "reserve" | "max", bigint>>;

/** Returns the ways in which an account can cover a shortfall from its own funds. It signs nothing. */
export async function plansFor(user: ConnectedAccount, shortfall: Shortfall): Promise<Plans> {
  const { token, isLayer2, verb = t("continue") } = shortfall;
  if (token.chain !== user.site.home) return { plans: [], pending: [] };
  const [gasPrice, pending, accounts] = await Promise.all([
    token.chain.rpc("eth_gasPrice").then(BigInt),
    (isLayer2 ? pendingDeposits : pendingWithdrawals)(user),
    isLayer2 ? [] : accountsOf(user.site, user.address),
  ]);
  const context = { user, verb, gasPrice, pending: pending.filter(({ holds }) => holds), accounts };
  const [gap, move, purchase] = await Promise.all(
    isLayer2
      ? [gapOnLayer2(context, shortfall), depositPlan(context, shortfall), Promise.resolve(undefined)]
      : [
          Promise.resolve(gapOnChain(context, shortfall)),
          withdrawalPlan(context, shortfall),
          purchaseOffer(context, shortfall),
        ],
  );
  const plans = [purchase?.plan, move].flatMap((plan): Plan[] =>
    plan === undefined ? [] : [{ ...plan, run: (progress) => plan.run(progress).catch(asFundingError) }],
  );
  return { plans, pending: context.pending, gap, price: purchase?.price };
}

/** Compares a need on the home chain with the account's funds, once its whole game balance is withdrawn. */
function gapOnChain(context: Context, { token, amount, held, isForFees }: Target & Pick<Shortfall, "isForFees">): Gap {
  const { user, gasPrice, pending, accounts } = context;
  const listed = user.site.listedAt(token.address) ?? token;
  const balances = balancesIn(accounts, listed.asset);
  const onChain = held + sumIn(pending, token);
  const lacks = amount - onChain - netFrom(user.site, listed, balances, totalOf(balances));
  // Someone who adds exactly the missing amount must not be stopped again by the gas fee.
  const gas = token.address === ZeroAddress && !isForFees ? STEP_GAS * gasPrice : 0n;
  return { token, owned: onChain + totalOf(balances), missing: lacks > 0n ? lacks + gas : 0n };
}

/** Compares a need on layer 2 with the account's funds, once its whole balance on the home chain is deposited. */
async function gapOnLayer2({ user, gasPrice, pending }: Context, { token, amount, held }: Target): Promise<Gap> {
  const onLayer2 = held + sumIn(pending, token);
  if (onLayer2 >= amount) return { token, owned: onLayer2, missing: 0n };
  const [onChain, fee] = await Promise.all([balanceOf(token, user.address), depositFee(user.site)]);
  const fees = token.address === ZeroAddress ? fee + STEP_GAS * gasPrice : 0n;
  const lacks = amount + fees - onLayer2 - onChain;
  return { token, owned: onLayer2 + onChain, missing: lacks > 0n ? lacks : 0n };
}

/** Returns the error for an action that was not sent because its funds have not arrived. `status` says where they are. */
const notFunded = (status: string, cause?: unknown): UserFacingError =>
  new UserFacingError(
    "NOT_FUNDED",
    t("{status} The transaction that needs these funds was not sent. Try it again once you have them.", { status }),
    { cause },
  );

/** Rethrows the error of a plan's step, so that a pending step is not mistaken for the action that needs the funds. */
function asFundingError(error: unknown): never {
  if (!mayHaveGone(error)) throw error;
  throw notFunded(t("Your funds may still be on their way. Follow them on the Wallet page."), error);
}

const sumIn = (positions: readonly Position[], { symbol }: Token): bigint =>
  positions.reduce((sum, { holds }) => sum + (holds?.symbol === symbol ? holds.amount : 0n), 0n);

/** Polls until `isDone` is true. Failed reads are repeated, because they say nothing about the funds. */
async function until(isDone: () => Promise<boolean>, { signal, report }: Progress): Promise<void> {
  report(t("Your funds are on their way. This usually takes less than a minute."));
  for (let polls = 0; !(await isDone().catch(() => false)); polls++) {
    if (polls === POLL.untilLate) {
      report(t("This is taking longer than usual. You can close this and follow it on the Wallet page."));
    }
    await sleep(polls < POLL.untilLate ? POLL.ms : POLL.lateMs);
    signal.throwIfAborted();
  }
  signal.throwIfAborted();
}

/** Waits until the account holds `amount` of a token on its chain. */
const arrival = ({ address }: ConnectedAccount, token: Token, amount: bigint, progress: Progress): Promise<void> =>
  until(async () => (await balanceOf(token, address)) >= amount, progress);

/** Returns a plan that only waits, so that funds that are about to arrive are not moved a second time. */
const waitingPlan = ({ verb }: Context, missing: string, run: Plan["run"]): Plan => ({
  terms: { title: t("Wait for funds and {verb}", { verb }), amount: missing, when: t("Within a minute") },
  run,
});

/**
 * Returns a plan that deposits the missing amount from the home chain to the game balance. Throws an explanation if the
 * vault is stopped or full.
 */
async function depositPlan(context: Context, { token, amount, held }: Target): Promise<Plan | undefined> {
  const { user, verb, gasPrice, pending } = context;
  const { site, address } = user;
  const isCredited = async () => (await pendingDeposits(user)).length === 0;
  const wait: Plan["run"] = async (progress) => {
    let isEnough = false;
    await until(async () => {
      // The balance is read second, so that it includes every deposit that is no longer pending.
      const isFinal = await isCredited();
      isEnough = (balancesIn(await accountsOf(site, address), token.asset)[0]?.amount ?? 0n) >= amount;
      return isEnough || isFinal;
    }, progress);
    if (!isEnough) throw notFunded(t("Your deposit has arrived, but no single game balance is large enough yet."));
  };
  const lacks = amount - held - sumIn(pending, token);
  if (lacks <= 0n) return waitingPlan(context, exactText(amount - held, token), wait);
  const [onChain, fee, room] = await Promise.all([
    balanceOf(token, address),
    depositFee(site),
    requireDepositRoom(site, token, lacks),
  ]);
  const wei = STEP_GAS * gasPrice;
  const nativeToken = nativeTokenOf(site.home);
  const available = token.address === ZeroAddress ? onChain - fee - wei : onChain;
  const moved = [roundUp(lacks, token), lacks].find((each) => each <= available && each <= room);
  if (moved === undefined) return undefined;
  return {
    terms: {
      title: t("Deposit {amount} and {verb}", { amount: amountText(moved, token), verb }),
      moves: t("{amount} on {name}", { amount: exactText(moved, token), name: site.home.name }),
      arrives: t("{amount} in your game balance", { amount: exactText(moved, token) }),
      when: t("In about a minute. Withdrawing later can take up to {site}.", {
        site: durationText(site.network.challengeSeconds),
      }),
      fee: t("up to {amount}", { amount: amountTextUp(fee, nativeToken) }),
      surcharge: { ...nativeToken, amount: fee },
      gas: { wei, nativeToken },
    },
    async run(progress) {
      // An earlier deposit may be about to open the account. Until it has, another deposit would open a second one.
      if (!(await isCredited())) await until(isCredited, progress);
      await deposit(withinGas(cancellable(user, progress.signal), wei), token, moved, fee);
      await wait(progress);
    },
  };
}

/** Returns the amount that arrives if `gross` is withdrawn from the balances. Each balance pays its own fee. */
const netFrom = (site: Site, token: Token, balances: readonly Balance[], gross: bigint): bigint =>
  partsOf(balances, gross).reduce((sum, part) => sum + netOf(site, token, part.amount), 0n);

/**
 * Returns the amount to withdraw so that at least `lacks` arrives after fees, or undefined if the balances are too low.
 * It adds as much of `reserve` as the balances allow, unless that would exceed the fast withdrawal limit `max`.
 */
export function amountToWithdraw(
  site: Site,
  token: Token,
  balances: readonly Balance[],
  { lacks, reserve, max }: Amounts,
): bigint | undefined {
  const total = totalOf(balances);
  const net = (gross: bigint): bigint => netFrom(site, token, balances, gross);
  // An amount that is small compared with the fixed fee cannot offer that fee, and would wait for the challenge period.
  const smallest = token.asset === 0 ? 3n * BigInt(site.network.exitFee) : 0n;
  let gross = roundUp(lacks + reserve > smallest ? lacks + reserve : smallest, token);
  while (gross < total && net(gross) < lacks + reserve) {
    gross = roundUp(gross + lacks + reserve - net(gross), token);
  }
  if (gross > total) gross = total;
  if (gross > max && net(max) >= lacks) gross = max;
  return net(gross) >= lacks ? gross : undefined;
}

/** Prepares a withdrawal to the account itself. Returns undefined if nothing is missing or the balances are too low. */
function withdrawalOf(user: ConnectedAccount, token: Token, balances: readonly Balance[], amounts: Amounts) {
  const { site, address } = user;
  const gross = amounts.lacks > 0n ? amountToWithdraw(site, token, balances, amounts) : undefined;
  if (gross === undefined) return undefined;
  const parts = partsOf(balances, gross).map((part) => part.amount);
  const { isFast, ...terms } = withdrawalTerms(site, token, parts, amounts.max);
  return {
    isFast,
    isTooLarge: gross > amounts.max,
    what: amountText(gross, token),
    terms: {
      ...terms,
      surcharge: { ...token, amount: gross - netFrom(site, token, balances, gross) },
      moves: t("{amount} from your game balance", { amount: exactText(gross, token) }),
      arrives: t("{amount} on {name}", { amount: terms.arrives, name: site.home.name }),
    },
    /** Sends the withdrawal, after another review if its fee has changed or it is slower. Returns true if it is fast. */
    async send(signal: AbortSignal): Promise<boolean> {
      const sender = cancellable(user, signal);
      let isSlower = false;
      const review = async (actual: Review): Promise<void> => {
        isSlower = isFast && actual.when !== terms.when;
        if (!isSlower && actual.arrives === terms.arrives) return;
        await sender.review({ ...actual, warning: t("The fee or the time of this withdrawal has changed.") });
      };
      await withdraw({ ...sender, review }, token, gross, address);
      return isFast && !isSlower;
    },
  };
}

const slowWithdrawal = (amount: string): UserFacingError =>
  notFunded(t("{amount} is on its way. Follow it on the Wallet page.", { amount }));

/** Returns a plan that withdraws the missing amount from the game balance to the account on the home chain. */
async function withdrawalPlan(context: Context, { token: wanted, amount, held }: Target): Promise<Plan | undefined> {
  const { user, verb, gasPrice, pending, accounts } = context;
  const { site } = user;
  const token = site.listedAt(wanted.address);
  if (token?.asset === undefined) return undefined;
  const isNative = token.asset === 0;
  const max = isNative ? await maxInstantWithdrawal(site) : 0n;
  const wait: Plan["run"] = (progress) => arrival(user, token, amount, progress);
  const soon = pending.filter(({ isMoving, holds }) => isMoving && holds !== undefined && holds.amount <= max);
  if (held + sumIn(soon, token) >= amount) return waitingPlan(context, exactText(amount - held, token), wait);

  const balances = balancesIn(accounts, token.asset);
  const reserve = isNative ? RESERVED_GAS * gasPrice : 0n;
  const withdrawing = (counted: readonly Position[]) =>
    withdrawalOf(user, token, balances, { lacks: amount - held - sumIn(counted, token), reserve, max });
  const fast = withdrawing(soon);
  if (fast?.isFast) {
    const title = t("Move {amount} and {verb}", { amount: fast.what, verb });
    const run: Plan["run"] = async (progress) => {
      if (!(await fast.send(progress.signal))) throw slowWithdrawal(fast.what);
      await wait(progress);
    };
    return { terms: { ...fast.terms, title }, run };
  }
  const slow = withdrawing(pending);
  if (slow === undefined) return undefined;
  const names = {
    amount: slow.what,
    duration: durationText(site.network.challengeSeconds),
    max: amountText(max, token),
  };
  const warning = slow.isFast
    ? t("The rest is already on its way, and takes up to {duration}. Come back then to finish.", names)
    : slow.isTooLarge && max > 0n
      ? t("Fast withdrawals are limited to {max}, so this takes {duration}. Come back then to finish.", names)
      : t("A fast withdrawal is not available, so this takes {duration}. Come back then to finish.", names);
  return {
    terms: { ...slow.terms, warning, title: t("Move {amount} and wait {duration}", names) },
    isSlow: true,
    async run({ signal }) {
      await slow.send(signal);
      throw slowWithdrawal(slow.what);
    },
  };
}

/** Quotes the missing tokens in the native token. It has a plan only if the account can afford them. */
async function purchaseOffer(context: Context, { token, amount, held, feeWei = 0n }: Shortfall) {
  const { site, address } = context.user;
  const quote = appsOn(site.home).find(({ wallet }) => wallet?.quotePurchase)?.wallet?.quotePurchase;
  if (quote === undefined || token.address === ZeroAddress) return undefined;
  const [purchase, nativeHeld] = await Promise.all([
    quote(site, token, amount - held),
    getNativeBalance(site.home, address),
  ]);
  if (purchase === undefined) return undefined;
  const { costWei } = purchase;
  const wei = costWei + feeWei + STEP_GAS * context.gasPrice;
  const native = { token: nativeTokenOf(site.home), amount: wei, held: nativeHeld };
  const price: Price = { amount: amount - held, costWei, gap: gapOnChain(context, native) };
  return { price, plan: await purchasePlan(context, { token, amount, held }, purchase, native) };
}

/**
 * Returns a plan that buys the missing tokens with the native token. If the account has too little of that on the home
 * chain, the plan first withdraws it from the game balance.
 */
async function purchasePlan(
  context: Context,
  { token, amount }: Target,
  purchase: Purchase,
  native: Target,
): Promise<Plan | undefined> {
  const { user, verb, gasPrice } = context;
  const { site } = user;
  const { token: nativeToken, held: nativeHeld } = native;
  const wei = STEP_GAS * gasPrice;
  const move = nativeHeld < native.amount ? await withdrawalPlan(context, native) : undefined;
  if (move === undefined && nativeHeld < purchase.costWei) return undefined;
  const effect = t("Buys {amount} or more for {price}", {
    amount: amountText(purchase.minOut, token),
    price: exactText(purchase.costWei, nativeToken),
  });
  if (move?.isSlow) {
    const later = t("Once it has arrived, you can buy {symbol} with it.", { symbol: token.symbol });
    return { ...move, terms: { ...move.terms, effect: later } };
  }
  return {
    terms: {
      title: t("Get {symbol} and {verb}", { symbol: token.symbol, verb }),
      effect,
      pays: { ...nativeToken, amount: purchase.costWei },
      moves: move?.terms.moves,
      when: move?.terms.when ?? t("Immediately, on {name}.", { name: site.home.name }),
      fee: move?.terms.fee,
      surcharge: move?.terms.surcharge,
      gas: { wei, nativeToken },
      ...(purchase.warning && { warning: purchase.warning }),
    },
    async run(progress) {
      await move?.run(progress);
      progress.report(t("Buying {symbol}…", { symbol: token.symbol }));
      await purchase.buy(withinGas(cancellable(user, progress.signal), wei));
      await arrival(user, token, amount, progress);
    },
  };
}
