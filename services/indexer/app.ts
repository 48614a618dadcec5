import type { Match } from "../../protocol/api/indexerApi";
import type { AbiTypes, AnyAbi, EventFields, EventName } from "../../protocol/contractAbi";
import type { Log } from "../../runtime/log/log";
import type { Clock, LogPage, VerifiedBlock } from "../../runtime/ports";
import type { LogFilter } from "../../sdk/chain/logs/logFilter";
import type { Indexer, Route } from "./route";
import type { ChainSource } from "./chainSource";
import type { AnyHandlers } from "./handlers/handler";
import type { IndexerConfig } from "./indexerConfig";
import type { TableOwner } from "./indexerSchema";
import type { IndexerStore } from "./indexerStore";

/** Maps fields of any of a contract's events to kinds of subjects, such as `{ gameId: "game" }`. */
export type Naming<Abi extends AbiTypes> = Partial<
  Record<{ [Name in EventName<Abi>]: keyof EventFields<Abi, Name> }[EventName<Abi>], string>
>;

/** How the indexer reads the events of a contract. */
export interface IndexedContract {
  readonly abi: AnyAbi;
  readonly handlers?: AnyHandlers;
  /** The event fields by which `/api/events?subject=` finds an event, each with its kind of subject. */
  readonly naming?: Readonly<Record<string, string>>;
  /**
   * The log filter of an external contract that other projects use too. Only the matching logs are read, and the
   * contract's other events do not count as activity on the chain.
   */
  readonly topics?: LogFilter["topics"];
  /**
   * The core contracts whose logs complete this contract's data, by name, each with handlers that run after the core's.
   * A backfill of this contract reads those logs again, and runs only these handlers on them.
   */
  readonly observes?: Readonly<Record<string, AnyHandlers>>;
}

/** The range of blocks that the indexer is reading. */
export interface BlockRange {
  readonly final: VerifiedBlock;
  /** The names of the contracts whose logs are handled, by address. Add a contract to have its logs handled too. */
  readonly names: Map<string, string>;
  /** Adds the logs of more contracts to a page. The resulting page ends at the last block that all responses cover. */
  readonly addLogs: (page: LogPage, addresses: readonly string[]) => Promise<LogPage>;
}

/** Returns a page of logs with the events that an application derives from them. */
export type LogDeriver = (page: LogPage, range: BlockRange, signal: AbortSignal) => Promise<LogPage>;

/** A task that the indexer repeats for the home chain, to read state that events do not contain. */
interface IndexerLoop {
  /** The message that is logged when a step fails. */
  readonly failure: string;
  /** Does some of the work, and returns true if more is waiting. */
  readonly step: (
    home: ChainSource,
    deps: { readonly store: IndexerStore; readonly clock: Clock; readonly log: Log },
    signal: AbortSignal,
  ) => Promise<boolean>;
}

/** What an optional application adds to the indexer. */
export interface IndexerApp extends TableOwner {
  /** The application's own contracts, by their names in a deployment file. */
  readonly contracts: Readonly<Record<string, IndexedContract>>;
  /**
   * Handlers for the events of core contracts, by contract name. They run after the core's handlers, even before the
   * application is deployed. Handlers that depend on the application's own events belong in `observes`.
   */
  readonly coreHandlers?: Readonly<Record<string, AnyHandlers>>;
  /** Returns the application's deriver for a chain, or undefined if the chain lacks the contracts that it needs. */
  readonly deriver?: (chain: ChainSource) => LogDeriver | undefined;
  /** The kinds of subjects that the application adds to `/api/events?subject=`. */
  readonly subjectKinds?: readonly string[];
  readonly routes?: readonly Route[];
  readonly loops?: readonly IndexerLoop[];
  /** Returns the application's results for `/api/search`. They are listed after the core's results. */
  readonly search?: (indexer: Indexer, text: string) => Promise<readonly Match[]>;
}

/** Returns true if any indexed chain has one of the application's contracts. */
export const isDeployed = (app: IndexerApp, { chains }: Pick<IndexerConfig, "chains">): boolean =>
  chains.some(({ contracts, external }) =>
    Object.keys(app.contracts).some((name) => name in contracts || name in external),
  );
