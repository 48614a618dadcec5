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

/** Number of most recent entries that the journal keeps. Older entries are kept only while they are pending. */
const RETAINED_ENTRIES = 50;
/**
 * Number of consecutive polls that must fail to find a transaction before it counts as missing. The nodes behind one
 * RPC endpoint can differ by a few blocks.
 */
const POLLS_UNTIL_MISSING = 5;

/** The part of `localStorage` that is used here. */
export interface TextStore {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

/** A journal entry for a transaction that a wallet was asked to send. */
export interface Entry extends Asked {
  readonly id: string;
  readonly label: string;
  readonly chainId: number;
  /** The transaction's nonce. It is only a guess until `isSeen` is set, because wallets choose nonces themselves. */
  readonly nonce: number;
  /** True once the chain's RPC endpoint has returned the transaction. */
  readonly isSeen?: true;
  /** The latest block number before the request was sent to the wallet. */
  readonly block: number;
  /** When the entry was created, in Unix milliseconds. */
  readonly at: number;
  /**
   * The transaction's status. These states need explanation:
   * - `asked`: the wallet has not returned a hash yet.
   * - `proposed`: a contract account returned its own internal hash, and is waiting for its owners to approve.
   * - `cancelled`: the nonce was used by an empty transfer to the account itself, which is how wallets cancel.
   * - `replaced`: the nonce was used by a different or unidentified transaction.
   */
  readonly state: "asked" | "sent" | "proposed" | "done" | "failed" | "cancelled" | "replaced";
  readonly hash?: string;
  readonly logs?: readonly ReceiptLog[];
}

export const isOpen = ({ state }: Entry): boolean => ["asked", "sent", "proposed"].includes(state);

/**
 * The history of the transactions that an account has sent from this browser, newest first. It is shared by all tabs
 * and persists after they close.
 */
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

  /**
   * Throws `STILL_OPEN` if the account has a pending transaction on the chain. A multisig proposal can be pending for
   * days, so it blocks only an identical transaction.
   */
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

  /**
   * Adds a transaction to the journal before it is sent to the wallet. Throws `STILL_OPEN` if a pending transaction
   * blocks it.
   */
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

  /** Refreshes a pending entry from its chain and returns it. Returns undefined if the entry has been removed. */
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
    // The lookup can fail, because a full block may exceed the server's response size limit.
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
