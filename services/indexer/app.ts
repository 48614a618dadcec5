import type { Match } from "../../protocol/api/indexerApi";
import type { AbiTypes, AnyAbi, EventFields, EventName } from "../../protocol/contractAbi";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import type { Indexer, Route } from "./route";
import type { ChainSource } from "./chainSource";
import type { AnyHandlers } from "./handlers/handler";
import type { IndexerConfig } from "./indexerConfig";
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
}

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
export interface IndexerApp {
  /** The name of the application's folder. */
  readonly name: string;
  /** The application's own contracts, by their names in a deployment file. */
  readonly contracts: Readonly<Record<string, IndexedContract>>;
  /** Handlers for the events of core contracts, by contract name. They run after the core's handlers. */
  readonly coreHandlers?: Readonly<Record<string, AnyHandlers>>;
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
