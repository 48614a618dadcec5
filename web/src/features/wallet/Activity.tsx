import type { HostedGame } from "../../../../protocol/api/hostedGames";
import type { IndexedEvent } from "../../../../protocol/api/indexerApi";
import type { AccountProps } from "../../account/AccountFrame";
import { eventsOf } from "../../chain/events";
import { localize, useGames } from "../../chain/games";
import { gainsOf, sentenceOf } from "../explorer/sentence";
import { itemsText } from "../explorer/itemsText";
import { ZERO_ADDRESS } from "../explorer/sentences";
import { useCachedQuery } from "../../chain/queries";
import { Row, Section } from "../../ui/parts";
import { isSameAddress, momentText } from "../../ui/text";
import { t, withoutGaps } from "../../ui/language";
import { unindexedEntries } from "./activityRows";

const READ = 100;
const SHOWN = 12;
/**
 * Events that are hidden from the activity list, because they are too frequent or add nothing to the other events of
 * their transaction.
 */
const LEFT_OUT = /^(SessionMove|MoveMade|Approval|DelegateVotesChanged|MessageSent|OpenBalance|ExitFilled)$/;
/** Low-priority events, which represent their transaction only if it has no other event. */
const LESSER = /^(Transfer|DelegateChanged)$/;
/** High-priority events, which are more informative than the transfer event that follows them. */
const GREATER = /^(ItemReceived|ItemReclaimed|QuestClaimed)$/;

/** Returns true for the transfer of one wei with which a sponsor opens an account. */
const isOpening = ({ name, args }: IndexedEvent, address: string): boolean =>
  name === "TransferToNew" && `${args.amount}` === "1" && isSameAddress(args.to, address);

/**
 * Describes an event from the user's point of view, for cases where the explorer's description mentions no player or
 * describes only the mechanism.
 */
function ownSentence(event: IndexedEvent, address: string, games: readonly HostedGame[]): string | undefined {
  const { name, args } = event;
  const listed = games.find(({ id }) => `${id}` === args.gameId);
  const game = listed ? localize(listed.manifest).name : t("Game {gameId}", { gameId: args.gameId });
  const table = event.args.session;
  const items = (amount: unknown, id: unknown): string => itemsText(BigInt(`${amount}`), id);
  if (isOpening(event, address)) return t("Your game account was opened");
  if (name === "QuestClaimed") {
    return t("You completed a quest and received {items}", { items: items(args.amount, args.item) });
  }
  if (name === "TransferSingle" && args.from === ZERO_ADDRESS && isSameAddress(args.to, address)) {
    return t("You received {items}", { items: items(args.value, args.id) });
  }
  if (/^Session(Open|Join)$/.test(name) && isSameAddress((args.seats as string[] | undefined)?.at(-1), address)) {
    return t("{game}: you joined table {table}", { game, table });
  }
  if (name === "ItemBuy" && gainsOf(event, address).startsWith("+")) {
    return t("You sold {items}", { items: items(args.amount, args.id) });
  }
  if (name !== "SessionSettle" || args.result !== "Applied") return undefined;
  return gainsOf(event, address)
    ? t("{game}: the pot of table {table} was paid", { game, table })
    : t("{game}: the game at table {table} ended", { game, table });
}

const pageOf = ({ chainId, transaction, args: { sessionId } }: IndexedEvent): string =>
  chainId === 0 && sessionId ? `/explorer/sessions/${sessionId}` : `/explorer/transactions/${transaction}`;

/** Lists the connected account's most recent transactions, each described by its most informative event. */
export function Activity({ user: { site, address, journal } }: AccountProps) {
  const { value } = useCachedQuery(`activity ${address}`, () => eventsOf(site, address, undefined, 1, READ), {
    topics: [address],
  });
  const games = useGames().value ?? [];
  const events = new Map<string, IndexedEvent>();
  for (const event of value?.rows ?? []) {
    const known = events.get(event.transaction);
    if (LEFT_OUT.test(event.name) || (known !== undefined && !LESSER.test(known.name) && !GREATER.test(event.name))) {
      continue;
    }
    events.set(event.transaction, event);
  }
  // Hide other parties' addresses to prevent address poisoning, where attackers send dust from look-alike addresses to
  // get them copied.
  const who = (party: string, contract?: string): string =>
    isSameAddress(party, address) ? t("you") : (contract ?? t("another account"));
  const indexedRows = [...events.values()].map((event) => ({
    time: event.time,
    row: (
      <Row
        key={event.key}
        title={
          <a href={pageOf(event)}>
            {ownSentence(event, address, games) ?? withoutGaps(sentenceOf(event, who).join(""))}
          </a>
        }
        detail={momentText(event.time)}
      >
        <strong translate={false}>{!isOpening(event, address) && gainsOf(event, address)}</strong>
      </Row>
    ),
  }));
  const indexed = new Set(value?.rows.map(({ transaction }) => transaction));
  const ownRows = unindexedEntries(value ? journal.entries() : [], indexed).map(({ id, label, at, state }) => {
    const time = Math.floor(at / 1_000);
    const row = (
      <Row key={id} title={label} detail={momentText(time)}>
        {state === "rolledBack" && <strong>{t("Rolled back")}</strong>}
      </Row>
    );
    return { time, row };
  });
  const rows = [...ownRows, ...indexedRows].sort((a, b) => b.time - a.time).slice(0, SHOWN);
  return (
    <Section title={t("Activity")}>
      {value?.isComplete && rows.length === 0 && (
        <p class="muted">{t("No activity yet. Transactions appear here once they are finalized.")}</p>
      )}
      <ul class="rows activity">{rows.map(({ row }) => row)}</ul>
      <p class="muted">
        {t(
          "A direct {coin} transfer on {chain} is in your balance at once, but is listed only in the browser that sent it.",
          { coin: site.home.nativeSymbol, chain: site.home.name },
        )}
      </p>
      {value && <a href={`/explorer/addresses/${address}`}>{t("View full history")}</a>}
    </Section>
  );
}
