import type { IndexedFields } from "../../../protocol/api/indexedEvents";
import type { AbiTypes, EventName } from "../../../protocol/contractAbi";
import type { IndexedEvent, IndexedMessage, Place } from "../../../protocol/api/indexerApi";
import type { Changes } from "../changes";

/**
 * An event from a finalized block, together with the context that its handler can read and update. A function that
 * several handlers share lists the event fields that it reads in `Field`, so the compiler accepts it only for events
 * that have those fields.
 */
export interface Occurrence<Field = never> extends Omit<IndexedEvent, "args"> {
  readonly place: Place;
  /** The log's raw data, for reading a string argument that may not be valid UTF-8. */
  readonly data: string;
  readonly changes: Changes;
  /** Subjects under which the event is indexed. A handler may add more. */
  readonly subjects: string[];
  /** Returns an argument as text. */
  readonly text: (name: Field) => string;
  readonly number: (name: Field) => number;
  /** Token transfers carried by the cross-chain messages in the current range of blocks, by message ID. */
  readonly transfers: Map<string, NonNullable<IndexedMessage["transfer"]>>;
  /** Gateways of the indexed chains, by chain id. */
  readonly gateways: ReadonlyMap<number, string>;
  /** Unix seconds at which the block was read. */
  readonly now: number;
}

/** The fields that hold a single integer, address, byte string or string. */
type TextField<Fields> = { [Name in keyof Fields]: Fields[Name] extends string ? Name : never }[keyof Fields];

/** One event of a contract. If several contracts have the event, only their common fields can be read. */
export type OccurrenceOf<Abi extends AbiTypes, Name extends EventName<Abi>> = Occurrence<
  keyof IndexedFields<Abi, Name> & TextField<IndexedFields<Abi, Name>>
> & { readonly args: IndexedFields<Abi, Name> };

/** The handlers of a contract, or of a union of contracts, by event name. */
export type Handlers<Abi extends AbiTypes> = {
  readonly [Name in EventName<Abi>]?: (event: OccurrenceOf<Abi, Name>) => void;
};

/** The handlers of any contract. */
export type AnyHandlers = Readonly<Record<string, (event: never) => void>>;

/** Calls the handler of an event, if there is one. The event must have been decoded with the handlers' ABI. */
export function dispatch(handlers: AnyHandlers | undefined, event: Occurrence<string> & IndexedEvent): void {
  handlers?.[event.name]?.(event as never);
}
