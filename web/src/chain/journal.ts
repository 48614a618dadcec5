import { isSameAddress } from "../ui/text";
import { isContract, type Chain } from "./chain";
import { UserFacingError } from "../ui/userFacingError";
import {
  askedOf,
  executionOf,
  hasSucceeded,
  userOfNonce,
  type Asked,
  type Receipt,
  type ReceiptLog,
  type RpcTransaction,
} from "./outcome";
import type { Site } from "./site";
import { t } from "../ui/language";

/** Finished entries that are kept. */
const RETAINED_ENTRIES = 50;
/** Polls in a row that must miss a transaction: nodes behind one endpoint differ by a few blocks. */
const POLLS_UNTIL_MISSING = 5;

/** The part of `localStorage` that is used here. */
export interface TextStore {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

/** A transaction that a wallet was asked for. */
export interface Entry extends Asked {
  readonly id: string;
  readonly label: string;
  readonly chainId: number;
  /** A guess until `isSeen`: wallets choose nonces themselves. */
  readonly nonce: number;
  /** True once the chain's endpoint has shown the transaction. */
  readonly isSeen?: true;
  /** The newest block before the wallet was asked. */
  readonly block: number;
  /** Unix milliseconds. */
  readonly at: number;
  /**
   * - `asked`: the wallet has not told a hash.
   * - `proposed`: a contract account has told a hash of its own, and waits for its owners.
   * - `cancelled`: an empty payment to the account itself has used the nonce, which is how wallets cancel.
   * - `replaced`: another or an unknown transaction has used it.
   */
  readonly state: "asked" | "sent" | "proposed" | "done" | "failed" | "cancelled" | "replaced";
  readonly hash?: string;
  readonly logs?: readonly ReceiptLog[];
}

export const isOpen = ({ state }: Entry): boolean => ["asked", "sent", "proposed"].includes(state);

/** An account's transactions from this browser, newest first. All tabs share it, and it outlives them. */
export class Journal {
  private readonly key: string;
  private readonly misses = new Map<string, number>();

  constructor(
    private readonly store: TextStore,
    networkId: string,
    private readonly address: string,
  ) {
    this.key = `transactions:${networkId}:${address.toLowerCase()}`;
  }

  entries(): readonly Entry[] {
    return JSON.parse(this.store.getItem(this.key) ?? "[]") as readonly Entry[];
  }

  /** Throws `STILL_OPEN` while a transaction is open on a chain. A proposal may wait for days, and bars only its like. */
  requireFree(chainId: number, { digest }: Asked): void {
    const open = this.entries().find(
      (each) => isOpen(each) && each.chainId === chainId && (each.state !== "proposed" || each.digest === digest),
    );
    if (open === undefined) return;
    const sentence =
      open.state === "asked"
        ? t(
            "Your wallet has not responded to “{label}”. Check its activity. If it sent nothing, select “Stop waiting”.",
            {
              label: open.label,
            },
          )
        : t("“{label}” is still pending. Wait for it to finish.", { label: open.label });
    throw new UserFacingError("STILL_OPEN", sentence);
  }

  /** Enters a transaction before the wallet is asked. Throws `STILL_OPEN`. */
  begin(transaction: Omit<Entry, "id" | "at" | "state">): Entry {
    this.requireFree(transaction.chainId, transaction);
    return this.put({ ...transaction, id: crypto.randomUUID(), at: Date.now(), state: "asked" });
  }

  put(entry: Entry): Entry {
    const all = [entry, ...this.entries().filter(({ id }) => id !== entry.id)].sort((a, b) => b.at - a.at);
    this.write(all.filter((each, index) => index < RETAINED_ENTRIES || isOpen(each)));
    return entry;
  }

  forget(id: string): void {
    this.write(this.entries().filter((entry) => entry.id !== id));
  }

  /** Updates an open entry from its chain; undefined if it was forgotten. */
  async poll(site: Site, id: string): Promise<Entry | undefined> {
    const find = (): Entry | undefined => this.entries().find((each) => each.id === id);
    const entry = find();
    if (entry === undefined || !isOpen(entry)) return entry;
    const change = await this.changeOf(site, site.chain(entry.chainId), entry);
    const now = find();
    // Another tab may have changed it meanwhile.
    return change === undefined || now?.state !== entry.state ? now : this.put({ ...entry, ...change });
  }

  private async changeOf(site: Site, chain: Chain, entry: Entry): Promise<Partial<Entry> | undefined> {
    const [{ rpc }, { address }, { id, hash }] = [chain, this, entry];
    const [count, known, receipt, hasNoKey] = await Promise.all([
      rpc("eth_getTransactionCount", address, "latest"),
      hash === undefined ? null : rpc<RpcTransaction | null>("eth_getTransactionByHash", hash),
      hash === undefined ? null : rpc<Receipt | null>("eth_getTransactionReceipt", hash),
      isContract(chain, address),
    ]);
    if (receipt !== null) {
      const logs = receipt.logs.map(({ address, topics, data }) => ({ address, topics, data }));
      return { state: hasSucceeded(receipt, address, entry) ? "done" : "failed", logs };
    }
    if (known !== null)
      return isSameAddress(known.from, address) ? { nonce: Number(known.nonce), isSeen: true } : undefined;
    const isMissing = hasNoKey ? hash !== undefined : Number(count) > entry.nonce;
    const misses = isMissing ? (this.misses.get(id) ?? 0) + 1 : 0;
    this.misses.set(id, misses);
    if (misses < POLLS_UNTIL_MISSING && entry.state !== "proposed") return undefined;
    if (!hasNoKey) return this.replacementOf(chain, entry);
    const executed = await executionOf(site, chain, address, hash as string, entry.block);
    return executed === undefined ? { state: "proposed" } : { state: "sent", hash: executed };
  }

  private async replacementOf(chain: Chain, { nonce, isSeen, block, digest }: Entry): Promise<Partial<Entry>> {
    // A full block can be more than the server passes on.
    const found = await userOfNonce(chain, this.address, nonce, block).catch(() => undefined);
    if (found === undefined) return { state: "replaced" };
    const { hash, to, input, value } = found;
    if (askedOf(to ?? "", input, BigInt(value)).digest === digest) return { state: "sent", hash };
    const isEmpty = isSameAddress(to, this.address) && input === "0x" && BigInt(value) === 0n;
    return { state: isEmpty && isSeen ? "cancelled" : "replaced", hash };
  }

  private write(entries: readonly Entry[]): void {
    this.store.setItem(this.key, JSON.stringify(entries));
  }
}
