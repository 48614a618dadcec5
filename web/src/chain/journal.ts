import type { IndexedEvent, Page } from "../../../protocol/api/indexerApi";
import { ask, type Server, type ServerError } from "../../../sdk/site/server";
import { isSameAddress } from "../ui/text";
import { isContract, timeOf, type Chain } from "./chain";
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
import type { Wallet } from "./wallet";
import { t } from "../ui/language";
import { parseStored } from "../ui/storedJson";

/** Number of most recent entries that the journal keeps. Older entries are kept only while they are unfinished. */
const RETAINED_ENTRIES = 50;
/**
 * Number of consecutive polls that must fail to find a transaction before it counts as missing. The nodes behind one
 * RPC endpoint can differ by a few blocks.
 */
const POLLS_UNTIL_MISSING = 5;
/**
 * How long a transaction that no node has seen stays pending after another one used its presumed nonce. A wallet that
 * sends through a private relay hides its earlier transactions too, so the presumed nonce can be too low.
 */
const PRIVATE_SECONDS = 600;
/** Age after which the tab that signed a layer 2 transaction has stopped submitting it. */
const SUBMITTING_MS = 90_000;
/** The sequencer's rejections after which the same transaction can still be accepted. */
const TEMPORARY = ["BUSY", "RATE_LIMITED", "L1_UNAVAILABLE"];

/** The responses about a transaction after which there is no need to ask again. */
const SETTLED = ["indexed", "certified", "final", "UNKNOWN_TRANSACTION"];
/** One in this many searches for rollbacks covers all entries. The others cover only the recent ones. */
export const SEARCHES_PER_FULL = 6;
const RECENT_MS = 600_000;

/** The `chainId` of journal entries for layer 2. */
export const LAYER_2 = 0;

/** The part of `localStorage` that is used here. */
export interface TextStore {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

/** A layer 2 payment that may need several transactions. */
export interface Payment {
  readonly kind: "transfer" | "withdrawal";
  readonly asset: number;
  readonly receiver: string;
}

/** A journal entry for a transaction on a chain or on layer 2, or for the unsent parts of a payment. */
export interface Entry extends Partial<Asked> {
  readonly id: string;
  readonly label: string;
  readonly chainId: number;
  /** When the entry was created, in Unix milliseconds. */
  readonly at: number;
  /** The signed transaction in hex, if the app has it. It is sent again until its outcome is known. */
  readonly signed?: string;
  /** True if the sponsor is forcing this layer 2 transaction through layer 1, so a rejection is not its outcome. */
  readonly isForced?: boolean;
  /** True once a later layer 2 transaction has been checked against this one, which ended without a receipt. */
  readonly isChecked?: true;
  /** True once a confirmed layer 2 transaction can no longer be rolled back, or the sequencer has forgotten it. */
  readonly isSettled?: true;
  /** True once the user has dismissed the notice that this transaction was rolled back. */
  readonly isDismissed?: true;
  /** The ID of the `partial` entry of the payment that this transaction is a part of. */
  readonly partOf?: string;
  /**
   * The transaction's status. These states need explanation:
   * - `asked`: the wallet has not returned a hash yet, or the sequencer has not responded yet.
   * - `proposed`: a contract account returned its own internal hash, and is waiting for its owners to approve.
   * - `cancelled`: the nonce was used by an empty transfer to the account itself, which is how wallets cancel.
   * - `replaced`: the nonce was used by a different or unidentified transaction, or sending it again was rejected.
   * - `rolledBack`: the sequencer confirmed it, and then undid it.
   * - `partial`: the entry is a {@link PartialEntry}.
   */
  readonly state:
    | "asked"
    | "sent"
    | "proposed"
    | "done"
    | "failed"
    | "cancelled"
    | "replaced"
    | "rolledBack"
    | "partial";
  readonly hash?: string;
  readonly logs?: readonly ReceiptLog[];
}

/** A journal entry for a transaction that a wallet was asked to send on a chain. */
export interface ChainEntry extends Omit<Entry, keyof Asked>, Asked {
  /** The transaction's nonce. It is only a guess until `isSeen` is set, because wallets choose nonces themselves. */
  readonly nonce: number;
  /** True once the app has signed the transaction itself, or the chain's RPC endpoint has returned it. */
  readonly isSeen?: true;
  /** The latest block number before the request was sent to the wallet. */
  readonly block: number;
  /** The chain's time, in Unix seconds, when another transaction was found to have used the guessed nonce. */
  readonly displacedAt?: number;
}

/** A journal entry for a payment with parts that have not been submitted. It is removed when the last one is. */
export interface PartialEntry extends Entry {
  readonly state: "partial";
  readonly payment: Payment;
  /** The sum of the parts that have not been submitted, as a decimal number of the asset's smallest unit. */
  readonly left: string;
}

export const isPartial = (entry: Entry): entry is PartialEntry => entry.state === "partial";

const isOnChain = (entry: Entry): entry is ChainEntry => entry.chainId !== LAYER_2;

export const isOpen = ({ state }: Entry): boolean => ["asked", "sent", "proposed"].includes(state);

export const isNewRollback = ({ state, isDismissed }: Entry): boolean => state === "rolledBack" && !isDismissed;

const mayBeRolledBack = ({ chainId, state, isSettled }: Entry): boolean =>
  chainId === LAYER_2 && state === "done" && !isSettled;

/**
 * Returns the status of a layer 2 transaction's receipt, or an error code. A sequencer that was restored from a backup
 * can call a posted transaction `rolledBack`, so the status is `indexed` instead if the indexer has executed it.
 */
async function statusOf(server: Server, hash: string): Promise<string> {
  const { status } = await ask<{ readonly status: string }>(server, `/rollup/transactions/${hash}`).catch(
    ({ code }: ServerError) => ({ status: code }),
  );
  if (status !== "rolledBack") return status;
  const events = await ask<Page<IndexedEvent>>(server, `/api/events?transaction=${hash}&limit=1`).catch(
    () => undefined,
  );
  return events?.rows.length ? "indexed" : status;
}

/**
 * The history of the transactions that an account has sent from this browser, newest first. It is shared by all tabs
 * and persists after they close.
 *
 * One rule applies on both layers: an entry is written before its transaction can leave the browser, and only a
 * response about that transaction or its nonce ends it. A timeout never does.
 */
export class Journal {
  private readonly key: string;
  private readonly misses = new Map<string, number>();
  private readonly unanswered = new Map<string, number>();
  private searches = 0;

  constructor(
    private readonly store: TextStore,
    networkId: string,
    private readonly address: string,
    private readonly wallet?: Wallet,
  ) {
    this.key = `transactions:${networkId}:${address.toLowerCase()}`;
  }

  entries(): readonly Entry[] {
    return parseStored(this.store.getItem(this.key) ?? "[]");
  }

  /**
   * Throws `STILL_OPEN` if the account has a pending transaction on the chain. A multisig proposal can be pending for
   * days, so it blocks only an identical transaction.
   */
  requireFree(chainId: number, { digest }: Partial<Asked> = {}): void {
    const open = this.entries().find(
      (each) => isOpen(each) && each.chainId === chainId && (each.state !== "proposed" || each.digest === digest),
    );
    if (open === undefined) return;
    const sentence =
      open.state === "asked" && chainId !== LAYER_2 && !this.wallet?.hasNoWindow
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
  begin(transaction: Omit<ChainEntry, "id" | "at" | "state">): ChainEntry {
    this.requireFree(transaction.chainId, transaction);
    return this.put({ ...transaction, id: crypto.randomUUID(), at: Date.now(), state: "asked" });
  }

  put<Kind extends Entry>(entry: Kind): Kind {
    this.replace([entry.id], [entry]);
    return entry;
  }

  forget(id: string): void {
    this.replace([id], []);
  }

  /** Removes some entries and adds others in a single write, so that a reload finds both changes or neither. */
  replace(removed: readonly string[], added: readonly Entry[]): void {
    const kept = this.entries().filter(({ id }) => !removed.includes(id));
    const all = [...added, ...kept].sort((a, b) => b.at - a.at);
    this.write(
      all.filter(
        (each, index) => index < RETAINED_ENTRIES || [isOpen, isPartial, isNewRollback].some((is) => is(each)),
      ),
    );
  }

  /** Refreshes a pending entry from its chain and returns it. Returns undefined if the entry has been removed. */
  async poll(site: Site, id: string): Promise<Entry | undefined> {
    const find = (): Entry | undefined => this.entries().find((each) => each.id === id);
    const entry = find();
    if (entry === undefined || !isOpen(entry)) return entry;
    const change = await (isOnChain(entry)
      ? this.changeOf(site, site.chain(entry.chainId), entry)
      : this.l2ChangeOf(site, entry));
    const now = find();
    // Another tab may have changed it meanwhile.
    return change === undefined || now?.state !== entry.state ? now : this.put({ ...entry, ...change });
  }

  /**
   * Asks the sequencer about the confirmed layer 2 transactions that it could still roll back.
   * @returns True if it has rolled one back.
   */
  async findRollbacks({ server }: Site): Promise<boolean> {
    // Older entries are checked too, because a rollback usually follows a long outage.
    const since = this.searches++ % SEARCHES_PER_FULL === 0 ? 0 : Date.now() - RECENT_MS;
    let hasFound = false;
    for (const { id, hash } of this.entries().filter((entry) => mayBeRolledBack(entry) && entry.at >= since)) {
      const status = await statusOf(server, hash as string);
      const entry = this.entries().find((each) => each.id === id);
      if (entry === undefined) continue;
      if (status === "rolledBack") this.put({ ...entry, state: "rolledBack" });
      else if (SETTLED.includes(status)) this.put({ ...entry, isSettled: true });
      hasFound ||= status === "rolledBack";
    }
    return hasFound;
  }

  /** Returns true on the first of every few polls in which a signed transaction was not found. */
  private isResendDue({ id }: Entry): boolean {
    const polls = this.unanswered.get(id) ?? 0;
    this.unanswered.set(id, polls + 1);
    return polls % POLLS_UNTIL_MISSING === 0;
  }

  private async l2ChangeOf({ server }: Site, entry: Entry): Promise<Partial<Entry> | undefined> {
    type Result = { readonly status?: string; readonly error?: string } | undefined;
    let result = await ask<Result>(server, `/rollup/transactions/${entry.hash}`).catch(() => undefined);
    const isLeft = entry.state === "sent" || Date.now() > entry.at + SUBMITTING_MS;
    if (result === undefined && isLeft && this.isResendDue(entry)) {
      [result] = (
        await ask<{ results: Result[] }>(server, "/rollup/transactions", { transactions: [entry.signed] })
      ).results;
    }
    if (result?.status !== undefined) return { state: result.status === "rolledBack" ? "replaced" : "done" };
    const error = result?.error;
    if (error === undefined || TEMPORARY.includes(error) || (entry.isForced && error !== "NONCE_USED")) {
      return undefined;
    }
    // This is not proof of a failure: the sequencer also rejects a transaction that it executed and no longer remembers.
    return { state: "replaced" };
  }

  private async changeOf(site: Site, chain: Chain, entry: ChainEntry): Promise<Partial<ChainEntry> | undefined> {
    const { rpc } = chain;
    const { address } = this;
    const { id, hash } = entry;
    const [count, known, receipt, hasNoKey] = await Promise.all([
      rpc("eth_getTransactionCount", address, "latest"),
      hash === undefined ? null : rpc<RpcTransaction | null>("eth_getTransactionByHash", hash),
      hash === undefined ? null : rpc<Receipt | null>("eth_getTransactionReceipt", hash),
      isContract(chain, address),
    ]);
    if (receipt !== null) {
      site.unindexedBlocks.set(chain.chainId, Number(receipt.blockNumber));
      const logs = receipt.logs.map(({ address, topics, data }) => ({ address, topics, data }));
      return { state: hasSucceeded(receipt, address, entry) ? "done" : "failed", logs };
    }
    if (known !== null) {
      return isSameAddress(known.from, address) ? { nonce: Number(known.nonce), isSeen: true } : undefined;
    }
    const isMissing = hasNoKey ? hash !== undefined : Number(count) > entry.nonce;
    if (!isMissing && entry.signed && this.wallet?.hasNoWindow && this.isResendDue(entry)) {
      const resending = this.wallet.request({ method: "eth_sendRawTransaction", params: [entry.signed, this.store] });
      if ((await resending.catch(({ code }: UserFacingError) => code)) === "NODE_REJECTED") {
        return { state: "replaced" };
      }
    }
    if (entry.displacedAt !== undefined && !entry.isSeen && !isMissing) {
      return (await timeOf(chain)) > entry.displacedAt + PRIVATE_SECONDS ? { state: "replaced" } : undefined;
    }
    const misses = isMissing ? (this.misses.get(id) ?? 0) + 1 : 0;
    this.misses.set(id, misses);
    if (misses < POLLS_UNTIL_MISSING && entry.state !== "proposed") return undefined;
    if (!hasNoKey) return this.replacementOf(chain, entry);
    const executed = await executionOf(site, chain, address, hash as string, entry.block);
    return executed === undefined ? { state: "proposed" } : { state: "sent", hash: executed };
  }

  private async replacementOf(chain: Chain, entry: ChainEntry): Promise<Partial<ChainEntry>> {
    const { id, nonce, isSeen, block, digest, displacedAt } = entry;
    // The lookup can fail, because a full block may exceed the server's response size limit.
    const found = await userOfNonce(chain, this.address, nonce, block).catch(() => undefined);
    if (found && askedOf(found.to ?? "", found.input, BigInt(found.value)).digest === digest) {
      return { state: "sent", hash: found.hash };
    }
    if (!isSeen) {
      this.misses.delete(id);
      return { nonce: nonce + 1, displacedAt: displacedAt ?? Number(await timeOf(chain)) };
    }
    if (found === undefined) return { state: "replaced" };
    const isEmpty = isSameAddress(found.to, this.address) && found.input === "0x" && BigInt(found.value) === 0n;
    return { state: isEmpty ? "cancelled" : "replaced", hash: found.hash };
  }

  private write(entries: readonly Entry[]): void {
    this.store.setItem(this.key, JSON.stringify(entries));
  }
}
