import "./wallet.css";
import type { ComponentChildren } from "preact";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { Positions } from "../../account/Positions";
import type { Found } from "../../chain/events";
import { amountOf, type Amount, type Position } from "../../chain/position";
import { nativeTokenOf } from "../../chain/site";
import type { ConnectedAccount } from "../../chain/transact";
import { Lazy } from "../../ui/Lazy";
import { SOON_MS, useCachedQuery, type QueryResult } from "../../chain/queries";
import { chainSeconds } from "../../../../sdk/site/server";
import { requireNetwork } from "../../chain/networkState";
import { Age, Row, Skeleton } from "../../ui/parts";
import { amountText } from "../../ui/text";
import { useArmed } from "../../ui/useArmed";
import { bridgeTransfersOf } from "./bridge/progress";
import { owedOn } from "./owed";
import { useAssets } from "./useAssets";
import { t } from "../../ui/language";
import { appsOn, menuLinks } from "../../chain/webApps";

/** Maximum time to wait for all of the page's queries, so that their results appear together. */
const TIMEOUT_MS = 4_000;
/** Maximum delay that `setTimeout` supports. */
const MAX_MS = 2 ** 31 - 1;

type NamedQueryResult = QueryResult<Found<unknown>> & { readonly name: string };

const activity = async () => (await import("./Activity")).Activity;

const extensionsOf = ({ site }: ConnectedAccount) => appsOn(site.home).flatMap(({ wallet }) => wallet ?? []);

export const WalletPage = () => <AccountFrame title={t("Wallet")} Content={Wallet} />;

/** Sums amounts by token symbol, omitting zero amounts. */
function sumsOf(amounts: readonly (Amount | undefined)[]): readonly Amount[] {
  const sums = new Map<string, Amount>();
  for (const each of amounts) {
    if (each?.amount) sums.set(each.symbol, amountOf(each.amount + (sums.get(each.symbol)?.amount ?? 0n), each));
  }
  return [...sums.values()];
}

/**
 * Returns the milliseconds until the positions should be refetched, to pick up changes that emit no event, such as a
 * lock expiring. Returns undefined if no such change is expected.
 */
function nextChange(found: Found<Position> | undefined): number | undefined {
  if (found?.rows.some(({ isMoving }) => isMoving)) return SOON_MS;
  const ends = found?.rows.flatMap(({ lock, action }) => (lock && !action ? [Number(lock.until)] : [])) ?? [];
  const ms = 1_000 * (Math.min(...ends) - chainSeconds(requireNetwork()));
  return ms > MAX_MS ? undefined : Math.max(ms, SOON_MS);
}

/**
 * Reads the funds that are in transit or owed to the account. Each source is queried separately, so one that is
 * unavailable does not hide the others.
 */
function useWaiting(user: ConnectedAccount) {
  const { site, address } = user;
  const whole = async (rows: Promise<readonly Position[]>) => ({ rows: await rows, isComplete: true });
  const sources: readonly (readonly [string, () => Promise<Found<Position>>])[] = [
    [t("Layer 2"), () => whole(import("./inTransit").then(({ inTransit }) => inTransit(user)))],
    [t("The bridge"), () => bridgeTransfersOf(user)],
    ...extensionsOf(user).flatMap(({ pending }) =>
      pending ? [[pending.name, () => whole(pending.read(user))] as const] : [],
    ),
    ...site.chains.map((chain) => [chain.name, () => whole(owedOn(site, chain, address))] as const),
  ];
  return sources.map(([name, read]) => ({
    name,
    ...useCachedQuery(`waiting ${name} ${address}`, read, { topics: [address], everyMs: nextChange }),
  }));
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
  const [places, waiting, inApps] = [useAssets(user), useWaiting(user), useAppBalances(user)];
  const readLocked = async () => (await (await import("../earn/pledgeView")).readPledges(site, address)).positions;
  const locked = { name: site.home.name, ...useCachedQuery(`locked ${address}`, readLocked, { topics: [address] }) };
  const results: readonly NamedQueryResult[] = [...places, ...waiting, locked, ...inApps];
  const isShown = useArmed(TIMEOUT_MS) || results.every(({ value, failure }) => (value ?? failure) !== undefined);
  const isWhole = results.every(({ value }) => value !== undefined);
  const moving = waiting.flatMap(({ value }) => value?.rows ?? []);
  const lockedAmounts = locked.value?.rows.map(({ holds }) => holds);
  const held = [...places, ...inApps].flatMap(({ value }) => value?.rows.filter(({ decimals }) => decimals > 0) ?? []);
  const [total, others] = split(user, [...held, ...moving.map(({ holds }) => holds), ...(lockedAmounts ?? [])]);
  const failed = new Map(results.filter(({ failure }) => failure !== undefined).map((each) => [each.name, each]));
  const due = locked.value?.rows.filter(({ action }) => action !== undefined) ?? [];
  const now = BigInt(chainSeconds(requireNetwork()));
  return (
    <div class="column">
      <section class="total" aria-label={t("Total")}>
        <small>{isWhole || !isShown ? t("Total balance") : t("Total balance (at least)")}</small>
        <strong translate={false}>{isShown ? total : <Skeleton />}</strong>
        <span translate={false}>{isShown && others && `+ ${others}`}</span>
      </section>
      <Actions user={user} />
      {isShown && (
        <>
          {[...failed].map(([name, query]) => (
            <Age key={name} of={query} source={name} />
          ))}
          <Positions rows={moving} now={now} />
          {moving.length === 0 && <Arrived user={user} places={places} />}
          <ul class="rows" aria-label={t("Balances")}>
            {places.map(({ name, isLayer2, value }) => (
              <Balance
                user={user}
                title={isLayer2 ? t("Game balance") : t("On {name}", { name })}
                amounts={value?.rows}
              />
            ))}
            <Balance user={user} title={t("Locked")} amounts={lockedAmounts} />
            {inApps.map(({ link, value }) => (
              <Balance user={user} title={link} amounts={value?.rows} />
            ))}
          </ul>
          <Positions rows={due} now={now} />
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
  const stake = BigInt(user.site.network.stake);
  if (ready >= stake || home <= stake) return null;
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
  const [sums, nativeToken] = [sumsOf(amounts), nativeTokenOf(site.home)];
  const others = sums
    .filter(({ symbol }) => symbol !== nativeToken.symbol)
    .map((each) => amountText(each.amount, each));
  return [
    amountText(sums.find(({ symbol }) => symbol === nativeToken.symbol)?.amount ?? 0n, nativeToken),
    others.join(" · "),
  ];
}

interface BalanceProps extends AccountProps {
  readonly title: ComponentChildren;
  /** Undefined while the amounts are loading or unavailable. */
  readonly amounts: readonly (Amount | undefined)[] | undefined;
}

function Balance({ user, title, amounts }: BalanceProps) {
  const [nativeAmount, others] = split(user, amounts ?? []);
  return (
    <Row title={title} detail={<span translate={false}>{others}</span>}>
      <strong translate={false}>
        {amounts === undefined ? "?" : (others === "" || !nativeAmount.startsWith("0 ")) && nativeAmount}
      </strong>
    </Row>
  );
}
