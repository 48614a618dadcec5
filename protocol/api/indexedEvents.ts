import type { KnownAbi, KnownEventName } from "../abi/all";
import type { AbiTypes, EventFields, Integer } from "../contractAbi";
import type { IndexedEvent } from "./indexerApi";

/** A value as the indexer stores it: integers are decimal strings, and addresses and bytes are lowercase hex. */
type Indexed<Value> = Value extends Integer | Uint8Array
  ? string
  : Value extends object
    ? { readonly [Field in keyof Value]: Indexed<Value[Field]> }
    : Value;

/** The fields of a contract's event, as the indexer decodes them. */
export type IndexedFields<Abi extends AbiTypes, Name> = Indexed<EventFields<Abi, Name>>;

/**
 * An indexed event with a known name and typed fields. The indexer replaces a very long field with a note of its
 * length.
 */
export type NamedEvent<Name extends KnownEventName> = Name extends unknown
  ? Omit<IndexedEvent, "name" | "args"> & { readonly name: Name; readonly args: IndexedFields<KnownAbi, Name> }
  : never;

/** Returns true if an event has one of these names, and gives its fields their types. */
export function isEvent<Name extends KnownEventName>(
  event: Pick<IndexedEvent, "name">,
  ...names: readonly Name[]
): event is NamedEvent<Name> {
  return names.some((name) => name === event.name);
}

/** Returns the query parameter of `/api/events` that selects events by name. */
export const nameFilter = <Name extends KnownEventName>(name: Name) => `name=${name}` as const;
