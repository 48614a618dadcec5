import "./savings.css";
import { isAddress } from "ethers";
import { useMemo } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { AccountFrame, type AccountProps } from "../../../account/AccountFrame";
import { DeadlineSwitch } from "../../../account/DeadlineSwitch";
import { Send } from "../../../account/Positions";
import { UserFacingError } from "../../../ui/userFacingError";
import type { ConnectedAccount } from "../../../chain/transact";
import { PlayerName } from "../../../account/PlayerName";
import { MINUTE_MS, useCachedQuery } from "../../../chain/queries";
import { Age, Empty, Pending, Row, Section } from "../../../ui/parts";
import { amountText } from "../../../ui/text";
import { ActionForm } from "../../../chain/useAction";
import { Folded, Forms, type SavingsProps } from "./forms";
import { CopyLink, JointCard } from "./JointCard";
import { moduleOf, readSavings, type Savings } from "./savings";
import { WaitingList } from "./WaitingList";
import { IGNORED, MAX_WATCHED, note, notesOf, saverOf, watchedBy } from "./watched";
import { t } from "../../../ui/language";

export function SafePage({ id }: { readonly id: string }) {
  const Content = useMemo(
    () =>
      ({ user }: AccountProps) => <Safe user={user} safe={id.toLowerCase()} />,
    [id],
  );
  return <AccountFrame title={t("Savings")} back="/wallet/savings" Content={Content} />;
}

async function read({ site, address }: ConnectedAccount, safe: string) {
  const [savings, watched, saver] = await Promise.all([
    safe.startsWith("0x") && isAddress(safe) ? readSavings(site, safe) : null,
    watchedBy(address),
    saverOf(address).catch(() => undefined),
  ]);
  // Trust the indexer for alerts but not for deposits, because anyone can create a backdoored Safe with this key as an
  // owner.
  const isAccepted = watched.includes(safe) && (savings?.key !== address || safe in notesOf(address));
  return { savings, watched, isAccepted, isLocalOnly: saver?.accepted.includes(safe) === false };
}

function Safe({ user, safe }: AccountProps & { readonly safe: string }) {
  const { site, address } = user;
  const [, query = ""] = useLocation().url.split(/[?#]/);
  const result = useCachedQuery(`savings ${safe} ${address}`, () => read(user, safe), {
    topics: [safe],
    // Poll, because no event is emitted when a scheduled transaction or a recovery becomes due.
    everyMs: (last) => (last?.savings?.scheduledTxs.length || last?.savings?.readyAt ? 2 * MINUTE_MS : undefined),
  });
  if (result.value === undefined) return <Pending of={result} source={site.home.name} />;
  const { savings, watched, isAccepted, isLocalOnly } = result.value;
  const isWatched = watched.includes(safe);
  const ignore = isWatched && (
    <ActionForm label={t("Turn off alerts")} action={async () => note(address, safe, IGNORED)} />
  );
  if (savings === null) {
    return <Empty text={t("This address is not a genuine Safe with the savings module.")}>{ignore}</Empty>;
  }
  const props = { user, savings };
  const isOwner = savings.owners.includes(address);
  return (
    <div class="column savings">
      <Age of={result} source={site.home.name} />
      {new URLSearchParams(query).has("nonce") && <JointCard {...props} query={query} />}
      {isOwner && !isAccepted && <Accept {...props} count={watched.length - Number(isWatched)} />}
      {savings.threshold < savings.owners.length && (
        <p class="problem">
          {t("This Safe does not require every owner’s signature, so some owners could take all funds immediately.")}
        </p>
      )}
      <WaitingList {...props} />
      {isOwner && isAccepted && <DeadlineSwitch user={user} />}
      <Holdings savings={savings} />
      <Owners {...props} />
      {isOwner && <Forms {...props} isAccepted={isAccepted} />}
      {isWatched && (
        <Folded title={t("Savings alerts")}>
          <p>{t("Every page of this site alerts you to pending activity in this savings account.")}</p>
          {isOwner && isLocalOnly && <Everywhere {...props} />}
          {ignore}
        </Folded>
      )}
    </div>
  );
}

function Accept({ user: { address }, savings, count }: SavingsProps & { readonly count: number }) {
  const accept = async (): Promise<void> => {
    if (count >= MAX_WATCHED) {
      throw new UserFacingError(
        "TOO_MANY",
        t("You already get alerts for eight savings accounts. Turn off alerts for one first."),
      );
    }
    note(address, savings.safe, []);
  };
  return (
    <div class="panel">
      <p>
        {savings.key === address
          ? t(
              "You are listed as the main key. Accept only a savings account that you set up yourself, because others may have a backdoor.",
            )
          : t(
              "You are listed as a recovery partner. If you know the account holder, accept to get alerts about pending activity.",
            )}
      </p>
      <ActionForm look="primary" label={t("Accept savings account")} action={accept} />
    </div>
  );
}

/**
 * Lets an owner record on-chain that they accept a savings account, so that they get alerts on all devices. A recovery
 * partner can only do this by calling `cancelAll`, which cancels all scheduled payments, so partners are offered it
 * only when nothing is pending.
 */
function Everywhere({ user: { site, address }, savings: { safe, key, scheduledTxs, hasMore } }: SavingsProps) {
  const call = moduleOf(site).call(key === address ? "checkIn" : "cancelAll", [safe]);
  const isPossible = key === address || (scheduledTxs.length === 0 && !hasMore);
  return (
    <>
      <p>{t("Alerts are on in this browser only. On another device, open this page’s link and accept again.")}</p>
      {isPossible && <Send action={{ label: t("Alert me on all devices"), call, terms: { amount: null } }} />}
    </>
  );
}

const Holdings = ({ savings }: { readonly savings: Savings }) => (
  <ul class="rows" aria-label={t("Balances")}>
    {savings.holdings
      .filter(({ amount, perDay }, at) => at === 0 || amount + perDay > 0n)
      .map(({ token, amount, perDay, left }) => (
        <Row
          key={token.address}
          title={<span translate={false}>{amountText(amount, token)}</span>}
          detail={t("{left} of {perDay} left today", {
            left: amountText(left, token),
            perDay: amountText(perDay, token),
          })}
        />
      ))}
  </ul>
);

function Owners({ user, savings: { safe, key, partners } }: SavingsProps) {
  return (
    <Section title={t("Owners")}>
      <ul class="rows">
        {[key, ...partners].map((owner) => (
          <Row key={owner} title={<PlayerName address={owner} />}>
            <span>{owner === key ? t("Main key") : t("Recovery partner")}</span>
          </Row>
        ))}
      </ul>
      {partners.length === 0 && (
        <p class="problem">{t("There is no recovery partner, so the main key alone can take all funds.")}</p>
      )}
      {key === user.address && partners.length > 0 && (
        <>
          <p>{t("Recovery partners get alerts only after they accept. Send them this page’s link.")}</p>
          <CopyLink path={`/wallet/savings/${safe}`} />
        </>
      )}
    </Section>
  );
}
