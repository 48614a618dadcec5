import { DueStakes } from "../earn/DueStakes";
import { usePositions } from "../earn/usePositions";
import "./wallet.css";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { Positions } from "../../account/Positions";
import type { Found } from "../../chain/events";
import { amountOf } from "../../chain/position";
import { nativeTokenOf } from "../../chain/site";
import type { ConnectedAccount } from "../../chain/transact";
import { Lazy } from "../../ui/Lazy";
import { useCachedQuery, type QueryResult } from "../../chain/queries";
import { chainSeconds } from "../../../../sdk/site/server";
import { requireNetwork } from "../../chain/networkState";
import { Age, Skeleton } from "../../ui/parts";
import { amountText, balanceText, type Amount } from "../../ui/text";
import { useArmed } from "../../ui/useArmed";
import { Holdings } from "./Holdings";
import { useAssets } from "./useAssets";
import { extensionsOf, useWaiting } from "./useWaiting";
import type { SendRest } from "../../account/wallets/PartialPayment";
import { t } from "../../ui/language";
import { menuLinks } from "../../chain/webApps";

/** Maximum time to wait for all of the page's queries, so that their results appear together. */
const TIMEOUT_MS = 4_000;

type NamedQueryResult = QueryResult<Found<unknown>> & { readonly name: string };

const activity = async () => (await import("./Activity")).Activity;

const sendRest: SendRest = async (user, entry) => (await import("./sendRest")).sendRest(user, entry);

export const WalletPage = () => <AccountFrame title={t("Wallet")} sendRest={sendRest} Content={Wallet} />;

/** Sums amounts by token symbol and by item, omitting zero amounts. */
function sumsOf(amounts: readonly (Amount | undefined)[]): readonly Amount[] {
  const sums = new Map<string, Amount>();
  for (const each of amounts) {
    const key = `${each?.itemId ?? each?.symbol}`;
    if (each?.amount) sums.set(key, amountOf(each.amount + (sums.get(key)?.amount ?? 0n), each));
  }
  return [...sums.values()];
}

/** Reads the account's balances in optional applications, such as savings. */
function useAppBalances(user: ConnectedAccount) {
  return extensionsOf(user)
    .flatMap(({ balance }) => balance ?? [])
    .map(({ name, href, read }) => ({
      name: user.site.home.name,
      link: <a href={href}>{name}</a>,
      ...useCachedQuery(`balance ${href} ${user.address}`, async () => ({ rows: await read(user), isComplete: true })),
    }));
}

function Wallet({ user }: AccountProps) {
  const { site, address } = user;
  const places = useAssets(user);
  const waiting = useWaiting(user);
  const inApps = useAppBalances(user);
  const locked = { name: site.home.name, ...usePositions(site, address) };
  const results: readonly NamedQueryResult[] = [...places, ...waiting, locked, ...inApps];
  const isShown = useArmed(TIMEOUT_MS) || results.every(({ value, failure }) => (value ?? failure) !== undefined);
  const isWhole = results.every(({ value }) => value !== undefined) && !locked.value?.hasMore;
  const moving = waiting.flatMap(({ value }) => value?.rows ?? []);
  const lockedAmounts = locked.value?.rows.map(({ holds }) => holds);
  const held = [...places, ...inApps].flatMap(({ value }) => value?.rows.filter(({ decimals }) => decimals > 0) ?? []);
  const [total, others] = split(user, [...held, ...moving.map(({ holds }) => holds), ...(lockedAmounts ?? [])]);
  const failed = new Map(results.filter(({ failure }) => failure !== undefined).map((each) => [each.name, each]));
  const due = locked.value?.rows.filter(({ action }) => action !== undefined) ?? [];
  const now = BigInt(chainSeconds(requireNetwork()));
  const none = amountOf(0n, nativeTokenOf(site.home));
  return (
    <div class="column">
      <section class="total" aria-label={t("Total")}>
        <small>{isWhole || !isShown ? t("Total balance") : t("Total balance (at least)")}</small>
        <strong translate={false}>{isShown ? total : <Skeleton />}</strong>
        <span translate={false} tabIndex={isShown && others ? 0 : undefined}>
          {isShown && others && `+ ${others}`}
        </span>
      </section>
      <Actions user={user} />
      {isShown && (
        <>
          {[...failed].map(([name, query]) => (
            <Age key={name} of={query} source={name} />
          ))}
          <Positions rows={moving} now={now} />
          {moving.length === 0 && <Arrived user={user} places={places} />}
          <ul class="holdings" aria-label={t("Balances")}>
            {places.map(({ name, isLayer2, value }) => (
              <Holdings
                title={isLayer2 ? t("Game balance") : t("On {name}", { name })}
                amounts={value && sumsOf(value.rows)}
                isHome={name === site.home.name}
                {...((isLayer2 || name === site.home.name) && { always: none })}
              />
            ))}
            <Holdings title={t("Locked")} amounts={lockedAmounts && sumsOf(lockedAmounts)} />
            {inApps.map(({ link, value }) => (
              <Holdings title={link} amounts={value && sumsOf(value.rows)} always={none} />
            ))}
          </ul>
          <DueStakes rows={due} now={now} pages={locked.value?.pages} />
          {results.some(({ value }) => value?.isComplete === false) && (
            <p class="note">{t("The indexer’s data is incomplete, so some of your assets may be missing.")}</p>
          )}
          <Lazy load={activity} props={{ user }} />
        </>
      )}
    </div>
  );
}

function Actions({ user }: AccountProps) {
  const actions = Object.entries({
    "/wallet/add": t("Deposit"),
    "/wallet/send": t("Send"),
    "/wallet/bridge": t("Bridge"),
    "/wallet/cash-out": t("Withdraw"),
    ...menuLinks(user.site.home, "wallet"),
  });
  return (
    <div class="main-actions">
      {actions.map(([href, name], at) => (
        <a key={href} class={at === 0 ? "button primary" : "button"} href={href}>
          {name}
        </a>
      ))}
    </div>
  );
}

/**
 * Prompts the user to deposit to layer 2 when they have native tokens on the home chain, for example from an exchange,
 * but too few on layer 2 to play.
 */
function Arrived({ user, places }: AccountProps & { readonly places: ReturnType<typeof useAssets> }) {
  const nativeToken = nativeTokenOf(user.site.home);
  const [ready, home] = places.map(
    ({ value }) => value?.rows.find(({ symbol }) => symbol === nativeToken.symbol)?.amount,
  );
  if (ready === undefined || home === undefined) return null;
  const wager = BigInt(user.site.network.stake);
  if (ready >= wager || home <= wager) return null;
  return (
    <p class="note">
      <a href="/wallet/add">
        {t("You received {amount}. Deposit it to your game balance.", { amount: amountText(home, nativeToken) })}
      </a>
    </p>
  );
}

/** Returns two formatted strings: the total in the home chain's native token, and the totals of all other assets. */
function split({ site }: ConnectedAccount, amounts: readonly (Amount | undefined)[]): readonly [string, string] {
  const sums = sumsOf(amounts);
  const nativeToken = nativeTokenOf(site.home);
  const others = sums
    .filter(({ symbol }) => symbol !== nativeToken.symbol)
    .map((each) => amountText(each.amount, each));
  return [
    balanceText(sums.find(({ symbol }) => symbol === nativeToken.symbol)?.amount ?? 0n, nativeToken),
    others.join(" · "),
  ];
}
