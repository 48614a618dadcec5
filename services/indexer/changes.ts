import type { IndexedEvent } from "../../protocol/api/indexerApi";
import type { Entities } from "./entities";
import type { IndexerStore, Rows } from "./indexerStore";

/**
 * Maximum length of a stored event argument, in characters of JSON. The limit exists because untrusted callers control
 * the length of some arguments.
 */
const MAX_CHARACTERS = 8_192;
const NOBODY = `0x${"0".repeat(40)}`;

/** Computes an entity's new value from its previous one. Undefined means that the entity does not exist. */
type Update<Value> = (before: Value | undefined) => Value | undefined;

/** Buffers new rows and entity updates, and then writes them in a small number of SQL statements. */
export class Changes {
  readonly rows: { readonly [Table in Exclude<keyof Rows, "entities">]: Rows[Table][] } = {
    events: [],
    subjects: [],
    messages: [],
    deliveries: [],
    leaves: [],
    pages: [],
    terms: [],
    replays: [],
  };
  private readonly updates = new Map<keyof Entities, [string, Update<unknown>][]>();
  private readonly statements: [string, (string | number)[]][] = [];

  /** Queues an SQL statement. `write` runs the statements in the order in which they were queued. */
  run(text: string, ...parameters: (string | number)[]): void {
    this.statements.push([text, parameters]);
  }

  /** Adds an event of a layer 1 chain, and indexes it under each of `subjects`. */
  add(event: IndexedEvent, subjects: readonly string[]): void {
    const { key, chainId, name, transaction } = event;
    this.rows.events.push([key, chainId, name, transaction, eventJson(event)]);
    for (const subject of subjectsToIndex(subjects)) this.rows.subjects.push([subject, name, key]);
  }

  /**
   * Queues an entity update. `write` applies the updates of each kind in the order in which they were queued. An update
   * function may itself queue more rows and updates.
   */
  update<Kind extends keyof Entities>(kind: Kind, id: string | number, update: Update<Entities[Kind]>): void {
    this.updates.getOrInsert(kind, []).push([`${id}`, update as Update<unknown>]);
  }

  set<Kind extends keyof Entities>(kind: Kind, id: string | number, value: Entities[Kind] | undefined): void {
    this.update(kind, id, () => value);
  }

  async write(store: IndexerStore): Promise<void> {
    // If an update queues more updates of a kind that was already processed, the loop visits that kind again.
    for (const [kind, updates] of this.updates) {
      this.updates.delete(kind);
      const stored = await store.entities(kind, [...new Set(updates.map(([id]) => id))]);
      const values = new Map<string, unknown>(stored);
      for (const [id, update] of updates) values.set(id, update(values.get(id)));
      const changed = [...values].filter(([id, value]) => value !== stored.get(id));
      await store.deleteEntities(
        kind,
        changed.flatMap(([id, value]) => (value === undefined ? [id] : [])),
      );
      const kept = changed.filter(([, value]) => value !== undefined);
      await store.insert(
        "entities",
        kept.map(([id, value]) => [kind, id, JSON.stringify(value)]),
      );
    }
    // In the order of the index, each of its pages is read and written once.
    this.rows.terms.sort(([a], [b]) => (a < b ? -1 : Number(a > b)));
    for (const table of Object.keys(this.rows) as (keyof Changes["rows"])[]) {
      await store.insert(table, this.rows[table]);
    }
    for (const [text, parameters] of this.statements) await store.query(text, parameters);
  }
}

/** Removes duplicates and the zero address from an event's subjects. */
export const subjectsToIndex = (subjects: readonly string[]): string[] =>
  [...new Set(subjects)].filter((subject) => subject !== NOBODY);

/** Returns an event as JSON, with a placeholder for each argument that is too long to store. */
export function eventJson(event: IndexedEvent): string {
  const whole = JSON.stringify(event);
  if (whole.length <= MAX_CHARACTERS) return whole;
  const args = Object.entries(event.args).map(([name, value]) => {
    const { length } = JSON.stringify(value ?? null);
    return [name, length > MAX_CHARACTERS ? `(${length} characters left out)` : value];
  });
  return JSON.stringify({ ...event, args: Object.fromEntries(args) });
}
