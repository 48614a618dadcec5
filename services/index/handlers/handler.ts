import type { IndexedEvent, IndexedMessage, Place } from "../../../protocol/api/indexApi";
import type { IndexedWork } from "../../../protocol/api/worldApi";
import type { Changes } from "../changes";

/** An event of a final block, with all that its handler may change. */
export interface Occurrence extends IndexedEvent {
  readonly place: Place;
  /** The log's data, for a text that may be no UTF-8. */
  readonly data: string;
  readonly changes: Changes;
  /** Subjects by which the event is found; a handler may add some. */
  readonly subjects: string[];
  /** Returns an argument as text. */
  readonly text: (name: string) => string;
  readonly number: (name: string) => number;
  /** Tokens that the messages of the same blocks move, by message id. */
  readonly transfers: Map<string, NonNullable<IndexedMessage["transfer"]>>;
  /** Items that the same blocks have defined, by their ids. */
  readonly definitions: Map<string, Pick<IndexedWork, "uri" | "cap" | "bound">>;
  /** Gateways of the indexed chains, by chain id. */
  readonly gateways: ReadonlyMap<number, string>;
  /** Unix seconds at which the block was read. */
  readonly now: number;
}

/** Handlers of a contract, by the name of the event. */
export type Handlers = Readonly<Record<string, (event: Occurrence) => void>>;
