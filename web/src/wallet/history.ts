import type { IndexedEvent } from "../../../protocol/api/indexApi";
import { eventsOf } from "../chain/events";
import type { Entry } from "../chain/journal";
import { amountText, isSameAddress } from "../ui/text";
import type { Holder } from "../chain/transact";

/** Newest transactions from this browser that are listed even if the index does not have them. */
const OWN = 10;

/** Change of a balance by a transaction of layer 2. */
interface Gain {
  readonly owner: string;
  readonly asset: number;
  readonly amount: string;
}

export interface HistoryRow extends Pick<Entry, "label" | "state"> {
  readonly hash: string;
  readonly place: string;
  /** Unix seconds of its block, if the index has it. */
  readonly seconds?: bigint;
}

/** Returns the holder's newest transactions: those that only this browser knows, then those of the index. */
export async function historyOf(holder: Holder): Promise<readonly HistoryRow[]> {
  const { site, address, journal } = holder;
  const { rows: events } = await eventsOf(site, address, undefined, 1);
  const entries = journal.entries();
  const placeOf = (id: number) => site.chains.find(({ chainId }) => chainId === id)?.name ?? "Layer 2";
  const byHash = new Map(events.map((event) => [event.transaction, event]));
  const indexed = [...byHash].map(([hash, { chainId, time }]): HistoryRow => {
    const words = events.filter(({ transaction }) => transaction === hash).map((event) => eventText(holder, event));
    const label = entries.find((entry) => entry.hash === hash)?.label ?? [...new Set(words)].join(", ");
    return { hash, label, state: "done", place: placeOf(chainId), seconds: BigInt(time) };
  });
  const own = entries
    .slice(0, OWN)
    .flatMap(({ hash, label, state, chainId }) =>
      hash === undefined || byHash.has(hash) ? [] : [{ hash, label, state, place: placeOf(chainId) }],
    );
  return [...own, ...indexed];
}

/** Leaves out the other party: thieves send dust from look-alike addresses, to be copied from a history. */
function eventText({ site, address }: Holder, { chainId, emitter, name, args }: IndexedEvent): string {
  const token = site.tokens.find((each) => each.chain.chainId === chainId && isSameAddress(emitter, each.address));
  if (name === "Transfer" && token !== undefined) {
    return `${isSameAddress(args.to, address) ? "Received" : "Sent"} ${amountText(BigInt(`${args.value}`), token)}`;
  }
  const gains = ((args.gains ?? []) as readonly Gain[]).flatMap(({ owner, asset, amount }) => {
    const unit = site.tokens.find((each) => each.asset === asset);
    if (unit === undefined || !isSameAddress(owner, address)) return [];
    return [amount.startsWith("-") ? `−${amountText(-BigInt(amount), unit)}` : `+${amountText(BigInt(amount), unit)}`];
  });
  return [name.replace(/\B[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`), ...gains].join(" ");
}
