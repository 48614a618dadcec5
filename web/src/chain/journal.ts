import type { Chain } from "./chain";
import { HolderError } from "./holderError";

/** Finished entries that are kept. */
const KEPT = 50;
/** Polls that must find the nonce used and no receipt: nodes behind one endpoint differ by a few blocks. */
const POLLS_UNTIL_REPLACED = 5;

/** The part of `localStorage` that is used here. */
export interface TextStore {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

export interface ReceiptLog {
  readonly address: string;
  readonly topics: readonly string[];
  readonly data: string;
}

/** A transaction that a wallet was asked for. */
export interface Entry {
  readonly id: string;
  readonly label: string;
  readonly chainId: number;
  readonly nonce: number;
  /** Unix milliseconds. */
  readonly at: number;
  /** `asked`: the wallet has not told a hash. `replaced`: a transaction with an unknown hash has used the nonce. */
  readonly state: "asked" | "sent" | "done" | "failed" | "replaced";
  readonly hash?: string;
  readonly logs?: readonly ReceiptLog[];
}

interface Receipt {
  readonly status: string;
  readonly logs: readonly ReceiptLog[];
}

export const isOpen = ({ state }: Entry): boolean => state === "asked" || state === "sent";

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

  /** Enters a transaction before the wallet is asked. Throws `STILL_OPEN` while another one is open on that chain. */
  begin(transaction: Pick<Entry, "label" | "chainId" | "nonce">): Entry {
    const open = this.entries().find((each) => isOpen(each) && each.chainId === transaction.chainId);
    if (open !== undefined) throw new HolderError("STILL_OPEN", `“${open.label}” is still on its way. Wait for it.`);
    return this.put({ ...transaction, id: crypto.randomUUID(), at: Date.now(), state: "asked" });
  }

  put(entry: Entry): Entry {
    const all = [entry, ...this.entries().filter(({ id }) => id !== entry.id)].sort((a, b) => b.at - a.at);
    this.write(all.filter((each, index) => index < KEPT || isOpen(each)));
    return entry;
  }

  forget(id: string): void {
    this.write(this.entries().filter((entry) => entry.id !== id));
  }

  /** Updates an open entry from its chain; undefined if it was forgotten. */
  async poll({ rpc }: Chain, id: string): Promise<Entry | undefined> {
    const find = (): Entry | undefined => this.entries().find((each) => each.id === id);
    const entry = find();
    if (entry === undefined || !isOpen(entry)) return entry;
    const { hash } = entry;
    const [count, known, receipt] = await Promise.all([
      rpc("eth_getTransactionCount", this.address, "latest"),
      hash === undefined ? null : rpc<{ readonly nonce: string } | null>("eth_getTransactionByHash", hash),
      hash === undefined ? null : rpc<Receipt | null>("eth_getTransactionReceipt", hash),
    ]);
    if (find()?.state !== entry.state) return find();
    if (receipt !== null) {
      const logs = receipt.logs.map(({ address, topics, data }) => ({ address, topics, data }));
      return this.put({ ...entry, state: Number(receipt.status) === 1 ? "done" : "failed", logs });
    }
    // Wallets choose nonces themselves.
    if (known !== null) return this.put({ ...entry, nonce: Number(known.nonce) });
    const misses = Number(count) > entry.nonce ? (this.misses.get(id) ?? 0) + 1 : 0;
    this.misses.set(id, misses);
    return misses < POLLS_UNTIL_REPLACED ? entry : this.put({ ...entry, state: "replaced" });
  }

  private write(entries: readonly Entry[]): void {
    this.store.setItem(this.key, JSON.stringify(entries));
  }
}
