import type { L2Account } from "../../sdk/layer2/l2Account";
import type { LeafNamed, Receipt, SequencerApi } from "../../sdk/layer2/sequencerApi";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import { itemsIn } from "./heldItem";
import { onLayer2 } from "./onLayer2";
import { followedBy } from "../dryRun/dryRun";

type Item = LeafNamed<"Item">;
type OfferedItem = Item & { readonly offer: NonNullable<Item["offer"]> };

/** The offers that one session key has signed for an account. They are valid whenever the account has that key. */
export class KeyOffers {
  /** @param key The key's address. */
  constructor(
    private readonly session: Session,
    private readonly sequencer: SequencerApi,
    private readonly account: L2Account,
    private readonly key: string,
  ) {}

  async list(): Promise<readonly OfferedItem[]> {
    const signer = this.key.toLowerCase();
    const holder = await onLayer2(() => this.sequencer.account(this.account.index));
    // The owner's offers do not depend on a key, even if the owner is one too.
    if (holder?.owner === signer) return [];
    const offered: OfferedItem[] = [];
    for await (const item of itemsIn((after) => this.account.items(after))) {
      if (item.offer?.signer === signer) offered.push({ ...item, offer: item.offer });
    }
    return offered;
  }

  /** Cancels each of them, and returns the last receipt if there was any. */
  async cancel(): Promise<Receipt | undefined> {
    let receipt: Receipt | undefined;
    const items = await this.list();
    for (const [position, item] of items.entries()) {
      const markets = await onLayer2(() => this.sequencer.marketsOf(item.id));
      const market = markets.find(({ index }) => index === item.offer.market);
      if (market === undefined) {
        throw new TaskError(
          `The sequencer does not list the market of the offer for item ${item.id}. Try again later.`,
        );
      }
      const later = items.slice(position + 1).map(describeCancellation);
      const nothing = { amount: 0n, price: 0n, until: 0n };
      receipt = await followedBy(later, () =>
        onLayer2(() => this.account.offerItem(item, market, item.offer.receive, nothing)),
      );
      this.session.say(`  cancelled its offer for item ${item.id}, in batch ${receipt.batch}`);
    }
    return receipt;
  }
}

export const describeCancellation = ({ id }: OfferedItem): string => `Cancel the offer for item ${id}`;
