import type { KnownEventName } from "../../../../protocol/abi/all";
import { deadlineSchema, type Deadline } from "../../../../protocol/api/deadlines";
import type { NamedEvent } from "../../../../protocol/api/indexedEvents";
import { pageOf } from "../../../../protocol/api/indexerApi";
import type { IndexerStore } from "../../indexerStore";
import { PAGING, chainTime, route, type Route } from "../../route";
import { eventsNamed } from "./events";

/** A list of deadlines, each of which an event has started. */
interface DeadlineList<Name extends KnownEventName> {
  readonly path: string;
  readonly summary: string;
  readonly event: Name;
  /** The age after which an event is no longer examined. */
  readonly maxSeconds: number;
  /** Returns the deadline that follows from an event at the chain's time `now`, unless nobody has to react. */
  deadlineOf(store: IndexerStore, event: NamedEvent<Name>, now: number): Promise<Deadline | undefined>;
}

/** Defines the route of a list of open deadlines, newest first. A page can be empty although it has a next one. */
export function deadlineRoute<Name extends KnownEventName>(list: DeadlineList<Name>): Route {
  return route({
    path: list.path,
    summary: list.summary,
    cost: "live",
    input: PAGING,
    output: pageOf(deadlineSchema),
    async handler(indexer, paging) {
      const now = await chainTime(indexer);
      const page = await eventsNamed(indexer.store, list.event, paging);
      const recent = page.rows.filter(({ time }) => time + list.maxSeconds > now);
      const rows: Deadline[] = [];
      for (const event of recent) {
        const deadline = await list.deadlineOf(indexer.store, event, now);
        if (deadline !== undefined && deadline.endsAt > now) rows.push(deadline);
      }
      return { rows, next: recent.length === page.rows.length ? page.next : undefined };
    },
  });
}
