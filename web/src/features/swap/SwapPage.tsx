import "../wallet/wallet.css";
import { useSignal } from "@preact/signals";
import { ZeroAddress } from "ethers";
import { useLocation } from "preact-iso/router";
import { minAmountOut } from "../../../../sdk/chain/swapRouter";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { useSpendable } from "../../account/spendable";
import { explain } from "../../chain/explain";
import { UserFacingError } from "../../ui/userFacingError";
import type { Token } from "../../chain/site";
import { balanceOf } from "../../chain/spend";
import { useCachedQuery } from "../../chain/queries";
import { AmountField, SelectField, Terms } from "../../ui/fields";
import { Icon } from "../../ui/Icon";
import { t } from "../../ui/language";
import { Age } from "../../ui/parts";
import { amountText, exactAmount, ifValid, percentText } from "../../ui/text";
import { readAmount } from "../../ui/typedAmount";
import { ActionForm } from "../../chain/useAction";
import { routesOf } from "../wallet/bridge/progress";
import { offerFor, swap, warningOf, type Offer } from "./swap";

const SLIPPAGES = [50, 100, 300, 1_000].map((bps) => [`${bps}`, percentText(bps)] as const);

export const SwapPage = () => <AccountFrame title={t("Swap")} back="/wallet" Content={Swap} />;

const optionsOf = (tokens: readonly Token[]) => tokens.map(({ address, symbol }) => [address, symbol] as const);

function Swap({ user }: AccountProps) {
  const tokens = user.site.tokensOn(user.site.home);
  const sold = useSignal(ZeroAddress);
  const bought = useSignal("");
  const from = tokens.find(({ address }) => address === sold.value) as Token;
  const others = tokens.filter((token) => token !== from);
  const to = others.find(({ address }) => address === bought.value) ?? (others[0] as Token);
  bought.value = to.address;
  return (
    <div class="column">
      <div class="pair way of-two">
        <SelectField label={t("You sell")} value={sold} options={optionsOf(tokens)} />
        <button
          aria-label={t("Switch direction")}
          onClick={() => {
            sold.value = to.address;
            bought.value = from.address;
          }}
        >
          <Icon name="swap" />
        </button>
        <SelectField label={t("You buy")} value={bought} options={optionsOf(others)} />
      </div>
      <SwapForm key={`${from.address} ${to.address}`} user={user} from={from} to={to} />
      <p class="muted">
        {t(
          "Each token trades against COS in public pools that this site does not operate. A token’s issuer can freeze a pool’s tokens.",
        )}
      </p>
    </div>
  );
}

function SwapForm({ user, from, to }: AccountProps & Pick<Offer, "from" | "to">) {
  const { site, address } = user;
  const go = useLocation().route;
  const typed = useSignal("");
  const slippage = useSignal("50");
  const place = useSignal(site.home.name);
  const spendable = useSpendable(from);
  const amount = ifValid(() => readAmount(typed.value, from));
  const read = async (): Promise<{ readonly offer?: Offer; readonly problem?: string }> => {
    try {
      return amount === undefined ? {} : { offer: await offerFor(site, from, to, amount) };
    } catch (error) {
      if (error instanceof UserFacingError) return { problem: await explain(error) };
      throw error;
    }
  };
  const query = useCachedQuery(`offer ${from.address} ${to.address} ${amount}`, read);
  const { offer, problem = offer && warningOf(offer) } = query.value ?? {};
  const remoteChains = routesOf(site).flatMap((route) => (route.from === to ? [route.to.chain.name] : []));
  const label = t("Swap {what} for {to}", { what: amount ? amountText(amount, from) : from.symbol, to: to.symbol });
  const action = async (): Promise<string> => {
    const shown = offer ?? (await offerFor(site, from, to, readAmount(typed.value, from)));
    const before = await balanceOf(to, address);
    const target = place.value;
    const minOut = await swap(user, shown, BigInt(slippage.value));
    if (target === site.home.name) return label;
    // The swap succeeded, but the RPC node may be lagging or unavailable.
    const gained = (await balanceOf(to, address).catch(() => 0n)) - before;
    const form = { to: target, token: to.symbol, amount: exactAmount(gained > minOut ? gained : minOut, to) };
    if (location.pathname === "/swap") go(`/wallet/bridge?${new URLSearchParams({ from: site.home.name, ...form })}`);
    return label;
  };
  const places = [
    [site.home.name, t("Keep on {chain}", { chain: site.home.name })] as const,
    ...remoteChains.map((chain) => [chain, t("Bridge to {chain}", { chain })] as const),
  ];
  return (
    <>
      <ActionForm look="primary" clears={typed} label={label} action={action}>
        <AmountField label={t("Amount")} value={typed} unit={from} {...spendable} />
        <div class="pair wide-end">
          <SelectField label={t("Max slippage")} value={slippage} options={SLIPPAGES} />
          <SelectField label={t("After the swap")} value={place} options={places} />
        </div>
        <Terms
          of={{
            [t("Estimated output")]: offer ? amountText(offer.amountOut, to) : "–",
            [t("Minimum received")]: offer
              ? amountText(minAmountOut(offer.amountOut, BigInt(slippage.value)), to)
              : "–",
            [t("Price impact and pool fees")]: offer ? percentText(offer.impactBps) : "–",
          }}
        />
      </ActionForm>
      <Age of={query} source={site.home.name} />
      <div class="verdict" role="status">
        {problem && (
          <p key={problem} class="problem">
            {problem}
          </p>
        )}
      </div>
    </>
  );
}
