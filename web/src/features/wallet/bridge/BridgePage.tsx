import "../wallet.css";
import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import type { BridgePrice } from "../../../../../sdk/bridge/tokenBridge";
import { AccountFrame, type AccountProps } from "../../../account/AccountFrame";
import { bridgeSeconds } from "../../../chain/events";
import { UserFacingError } from "../../../ui/userFacingError";
import { payingTo, type Account } from "../../../chain/receiver";
import { nativeTokenOf, type Site, type Token } from "../../../chain/site";
import { AccountField, useTypedAccount } from "../../../account/AccountField";
import { explain } from "../../../chain/explain";
import { Lazy } from "../../../ui/Lazy";
import { useCachedQuery } from "../../../chain/queries";
import { AmountField, SelectField, Terms } from "../../../ui/fields";
import { Icon } from "../../../ui/Icon";
import { Age } from "../../../ui/parts";
import { amountText, amountTextUp, durationText, ifValid } from "../../../ui/text";
import { readAmount } from "../../../ui/typedAmount";
import { ActionForm } from "../../../chain/useAction";
import { checkBridgeTransfer, bridgeToken, quote, type BridgeTransfer } from "./bridgeTransfer";
import { routesOf, type Route } from "./progress";
import { t } from "../../../ui/language";
import { remoteItemsOn, type ItemRoute } from "../../../chain/webApps";
import { useSpendable } from "../../../account/spendable";

const LAYER2 = t("Layer 2");

/**
 * A direction in which a token can be transferred, between two chains or between the home chain and layer 2. `from` and
 * `to` are display names.
 */
interface Way {
  readonly from: string;
  readonly to: string;
  readonly token: Token;
  /** The token's bridge route. Omitted for items, and for layer 2 deposits and withdrawals. */
  readonly route?: Route;
  /** The bridge route for game items. If it is set, `token` only provides the label "Items". */
  readonly items?: ItemRoute;
}

const depositForm = async () => (await import("../DepositForm")).DepositForm;
const withdrawForm = async () => (await import("../WithdrawPage")).WithdrawForm;

export const BridgePage = () => <AccountFrame title={t("Bridge")} back="/wallet" Content={Bridge} />;

function itemWaysOf({ home, chains }: Site): readonly Way[] {
  const way = (from: typeof home, to: typeof home): Way => ({
    from: from.name,
    to: to.name,
    token: { ...nativeTokenOf(from), symbol: t("Items") },
    items: { from, to },
  });
  const others = chains.filter((chain) => remoteItemsOn(home)?.contractOn(chain));
  return others.flatMap((other) => [way(home, other), way(other, home)]);
}

function waysOf(site: Site): readonly Way[] {
  const tokenRoutes = routesOf(site).map((route) => ({
    from: route.from.chain.name,
    to: route.to.chain.name,
    token: route.from,
    route,
  }));
  const listed = site.tokens.filter(({ asset }) => asset !== undefined);
  const home = site.home.name;
  return [
    ...tokenRoutes,
    ...itemWaysOf(site),
    ...listed.flatMap((token) => [
      { from: home, to: LAYER2, token },
      { from: LAYER2, to: home, token },
    ]),
  ];
}

const optionsOf = (names: readonly string[]) => [...new Set(names)].map((name) => [name, name] as const);

function Bridge({ user }: AccountProps) {
  const ways = waysOf(user.site);
  // URL parameters can prefill every field except the recipient.
  const { query } = useLocation();
  const from = useSignal(query.from ?? "");
  const to = useSignal(query.to ?? "");
  const symbol = useSignal(query.token ?? "");
  // Each selection filters the options of the next. A selection that is no longer available resets to the first
  // remaining option.
  const narrow = (some: readonly Way[], choice: typeof from, nameOf: (way: Way) => string): readonly Way[] => {
    if (!some.map(nameOf).includes(choice.value)) choice.value = nameOf(some[0] as Way);
    return some.filter((way) => nameOf(way) === choice.value);
  };
  const leaving = narrow(ways, from, (way) => way.from);
  const arriving = narrow(leaving, to, (way) => way.to);
  const { token, route, items } = narrow(arriving, symbol, (way) => way.token.symbol)[0] as Way;
  const itemForm = remoteItemsOn(user.site.home)?.bridgeForm;
  const key = `${from.value} ${to.value} ${symbol.value}`;
  return (
    <div class="column">
      <div class="pair way">
        <SelectField label={t("From")} value={from} options={optionsOf(ways.map((way) => way.from))} />
        <button
          aria-label={t("Switch direction")}
          onClick={() => {
            const previousFrom = from.value;
            from.value = to.value;
            to.value = previousFrom;
          }}
        >
          <Icon name="swap" />
        </button>
        <SelectField label={t("To")} value={to} options={optionsOf(leaving.map((way) => way.to))} />
        <SelectField label={t("Token")} value={symbol} options={optionsOf(arriving.map((way) => way.token.symbol))} />
      </div>
      {items && itemForm ? (
        <Lazy key={key} load={itemForm} props={{ user, route: items }} />
      ) : route === undefined ? (
        <Lazy key={key} load={to.value === LAYER2 ? depositForm : withdrawForm} props={{ user, token }} />
      ) : (
        <BridgeForm key={key} name={key} user={user} route={route} />
      )}
    </div>
  );
}

function BridgeForm({ user, route, name }: AccountProps & { readonly route: Route; readonly name: string }) {
  const { from, to } = route;
  const { site, address } = user;
  const { route: go, query } = useLocation();
  const typed = useSignal((query.token === from.symbol && query.amount) || "");
  const receiver = useTypedAccount(site, address);
  const result = useCachedQuery(`quote ${name} ${address}`, () => quote(route), { topics: [address] });
  const quoted = result.value;
  const spendable = useSpendable(from);
  const seconds = useCachedQuery(`time ${name}`, () => bridgeSeconds(site, from.chain.chainId, to.chain.chainId)).value;
  const transfer = ({ address: target }: Account): BridgeTransfer => {
    if (quoted === undefined) {
      throw new UserFacingError("NO_QUOTE", t("The fee is still loading. Try again in a moment."));
    }
    return { ...route, receiver: target, amount: readAmount(typed.value, from), ...quoted };
  };
  const valid = ifValid(() => receiver.account && transfer(receiver.account));
  const trial = ["trial", name, address, valid?.receiver, valid?.amount, valid?.fee].join();
  const tried = useCachedQuery(trial, async () => valid && simulateBridgeTransfer(address, valid)).value;
  const price = tried?.price ?? quoted;
  const isLimited = quoted !== undefined && spendable !== undefined && quoted.available < spendable.held;
  const action = async (): Promise<void> => {
    const account = await receiver.resolve();
    await bridgeToken(payingTo(user, account), { ...transfer(account), ...price });
    if (location.pathname.startsWith("/wallet/bridge")) go("/wallet");
  };
  const what = valid ? amountText(valid.amount, from) : from.symbol;
  const chain = to.chain.name;
  return (
    <>
      <ActionForm look="primary" clears={typed} label={t("Send {what} to {chain}", { what, chain })} action={action}>
        <AmountField label={t("Amount")} value={typed} unit={from} {...spendable} />
        <AccountField label={t("Recipient on {chain}", { chain })} of={receiver} />
        <Terms
          of={{
            [t("Amount received")]: valid ? amountText(valid.amount, to) : "–",
            [t("Fee (excl. gas)")]: price ? amountTextUp(price.fee, nativeTokenOf(from.chain)) : "…",
            [t("Estimated time")]:
              seconds === undefined ? t("No data yet") : t("about {duration}", { duration: durationText(seconds) }),
          }}
        />
      </ActionForm>
      <Age of={result} source={t("One of the chains")} />
      <p class="verdict muted" role="status">
        <span key={tried?.verdict}>
          {tried?.verdict ??
            (isLimited
              ? t("You can bridge up to {amount} right now.", { amount: amountText(quoted.available, to) })
              : t("If the transfer fails, you can reclaim your tokens on the Wallet page. The fee is not refunded."))}
        </span>
      </p>
    </>
  );
}

/**
 * Simulates a bridge transfer on both chains. Returns a message that describes the outcome and, on success, the price
 * at which the transfer would be delivered.
 */
async function simulateBridgeTransfer(
  sender: string,
  transfer: BridgeTransfer,
): Promise<{ verdict: string; price?: BridgePrice }> {
  try {
    const price = await checkBridgeTransfer(sender, transfer);
    const verdict =
      price.gasLimit > transfer.gasLimit
        ? t("This token needs extra gas, which is included in the fee.")
        : t("Simulation passed on both chains.");
    return { verdict, price };
  } catch (error) {
    // The funds may be in the game balance. The shortfall sheet knows, and opens when the form is submitted.
    const isUnfunded = error instanceof UserFacingError && error.code === "TOO_LITTLE";
    return { verdict: isUnfunded ? t("Continue to see how to fund this transfer.") : await explain(error) };
  }
}
