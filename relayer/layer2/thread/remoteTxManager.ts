import { once } from "node:events";
import { RelayerError } from "../../../runtime/errors";
import type {
  GasMarket,
  GasPrices,
  StepReport,
  TransactionCall,
  TransactionOutcome,
  TxManager,
} from "../../../runtime/ports";
import type { ThreadLink } from "../../../runtime/threads/threadLink";
import type { LeasedTxManager } from "../../../runtime/txManager/leasedTxManager";

/**
 * The functions of the main thread's transaction manager that another thread can call. A term is one uninterrupted
 * period in which this process holds the lease on the sending account.
 */
export type TxManagerCalls = Pick<GasMarket, "prices"> & {
  /** Returns the number of the current term, or undefined if this process does not hold the lease. */
  readonly term: () => number | undefined;
  readonly reportStep: (report: StepReport) => void;
  /** Resolves when a term is over. */
  readonly termEnded: (term: number, signal: AbortSignal) => Promise<void>;
  /**
   * Submits a transaction during the given term. Rejects with `SENDING_ELSEWHERE` once that term is over, so work
   * started in one term never sends a transaction in a later one.
   */
  readonly submit: (
    term: number | undefined,
    call: TransactionCall,
    signal: AbortSignal,
  ) => Promise<TransactionOutcome>;
};

/** Exposes a transaction manager to a `RemoteTxManager` in another thread. */
export function txManagerCalls(txManager: LeasedTxManager): TxManagerCalls {
  const signalOf = (term: number | undefined): AbortSignal | undefined => {
    const { sending } = txManager;
    return sending?.number === term ? sending?.signal : undefined;
  };
  return {
    prices: (signal) => txManager.prices(signal),
    term: () => txManager.sending?.number,
    reportStep: (report) => txManager.reportStep(report),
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
  /** The result of `recover` for each caller's signal. */
  readonly joined: WeakMap<AbortSignal, AbortSignal>;
}

/**
 * The L2 thread's proxy for the main thread's transaction manager. The main thread renews the account's lease, so
 * renewal does not depend on how busy the L2 thread is.
 */
export class RemoteTxManager implements TxManager, GasMarket {
  private term: Term | undefined;

  constructor(
    readonly address: string,
    private readonly link: Pick<ThreadLink<TxManagerCalls>, "ask" | "tell">,
  ) {}

  prices(signal: AbortSignal): Promise<GasPrices> {
    return this.link.ask("prices", signal);
  }

  reportStep(report: StepReport): void {
    this.link.tell("reportStep", report);
  }

  submit(call: TransactionCall, signal: AbortSignal): Promise<TransactionOutcome> {
    return this.link.ask("submit", this.term?.number, call, signal);
  }

  async recover(signal: AbortSignal): Promise<AbortSignal | undefined> {
    signal.throwIfAborted();
    const number = this.term?.number ?? (await this.link.ask("term"));
    if (number === undefined) return undefined;
    this.term ??= this.watch(number);
    const { term } = this;
    return term.joined.getOrInsertComputed(signal, () => AbortSignal.any([signal, term.signal]));
  }

  private watch(number: number): Term {
    const held = new AbortController();
    const lost = (): void => {
      this.term = undefined;
      held.abort(
        new Error(
          "this process can no longer send transactions from the account, because it has lost the account's lease",
        ),
      );
    };
    this.link.ask("termEnded", number, held.signal).then(lost, lost);
    return { number, signal: held.signal, joined: new WeakMap() };
  }
}
