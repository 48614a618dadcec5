import { once, setMaxListeners } from "node:events";
import { RelayerError } from "../../../runtime/errors";
import type { GasMarket, GasPrices, TransactionCall, TransactionOutcome, TxManager } from "../../../runtime/ports";
import type { ThreadLink } from "../../../runtime/threads/threadLink";
import type { LeasedTxManager } from "../../../runtime/txManager/leasedTxManager";

/** Functions of the main thread's sender. A term is a time in which the process holds the account's lease. */
export type TxManagerCalls = Pick<GasMarket, "prices"> & {
  /** Number of the present term; undefined if there is none. */
  readonly term: () => number | undefined;
  /** Resolves when a term is over. */
  readonly termEnded: (term: number, signal: AbortSignal) => Promise<void>;
  /** Rejects with SENDING_ELSEWHERE once the term is over: a step of one term sends nothing in a later one. */
  readonly submit: (
    term: number | undefined,
    call: TransactionCall,
    signal: AbortSignal,
  ) => Promise<TransactionOutcome>;
};

/** Offers a sender to a `RemoteTxManager` in another thread. */
export function txManagerCalls(txManager: LeasedTxManager): TxManagerCalls {
  const signalOf = (term: number | undefined): AbortSignal | undefined => {
    const { sending } = txManager;
    return sending?.number === term ? sending?.signal : undefined;
  };
  return {
    prices: (signal) => txManager.prices(signal),
    term: () => txManager.sending?.number,
    termEnded: async (term, signal) => {
      const held = signalOf(term);
      if (held !== undefined) await once(held, "abort", { signal });
    },
    submit: async (term, call, signal) => {
      try {
        if (signalOf(term) !== undefined) return await txManager.submit(call, signal);
      } catch (error) {
        if (signalOf(term) !== undefined) throw error;
      }
      throw new RelayerError("SENDING_ELSEWHERE", "this process has lost the account's lease", { retriable: true });
    },
  };
}

interface Term {
  readonly number: number;
  readonly signal: AbortSignal;
  /** Signals that end with the term and with a caller's, by the caller's. */
  readonly joined: WeakMap<AbortSignal, AbortSignal>;
}

/** The main thread's sender, for layer 2's thread. The main thread renews the lease, however busy this one is. */
export class RemoteTxManager implements TxManager, GasMarket {
  private term: Term | undefined;

  constructor(
    readonly address: string,
    private readonly link: Pick<ThreadLink<TxManagerCalls>, "ask">,
  ) {}

  prices(signal: AbortSignal): Promise<GasPrices> {
    return this.link.ask("prices", signal);
  }

  submit(call: TransactionCall, signal: AbortSignal): Promise<TransactionOutcome> {
    return this.link.ask("submit", this.term?.number, call, signal);
  }

  async recover(signal: AbortSignal): Promise<AbortSignal | undefined> {
    signal.throwIfAborted();
    const number = this.term?.number ?? (await this.link.ask("term"));
    if (number === undefined) return undefined;
    const term = (this.term ??= this.watch(number));
    // Made once for a caller that polls: Node keeps a joined signal as long as its sources.
    const both = term.joined.get(signal) ?? AbortSignal.any([signal, term.signal]);
    setMaxListeners(0, both);
    term.joined.set(signal, both);
    return both;
  }

  private watch(number: number): Term {
    const held = new AbortController();
    const lost = (): void => {
      this.term = undefined;
      held.abort(new Error("this process has lost the account's lease"));
    };
    this.link.ask("termEnded", number, held.signal).then(lost, lost);
    return { number, signal: held.signal, joined: new WeakMap() };
  }
}
