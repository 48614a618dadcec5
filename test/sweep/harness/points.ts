import type { Request } from "./program";

/** A place and a way to interrupt a command. */
export interface Point {
  /** The name of the request. */
  readonly name: string;
  /** Counts the requests of that name from 1. Unlike an index, it does not depend on how often the command has polled. */
  readonly occurrence: number;
  readonly fault: "stop" | "error";
  /** Before or after the node has acted on the request, or `later`, when the command makes its next one. */
  readonly moment: "before" | "after" | "later";
  /** What becomes of a broadcast transaction, unless it is mined at once. */
  readonly pool?: "pending" | "dropped";
  /** Identifies what a stop at this point leaves behind, if that is known. Stops that leave the same are tried once. */
  readonly leaves?: string;
}

/** A request that a run has made. */
export interface MadeRequest extends Request {
  /** Identifies the state of everything outside the command at that moment. */
  readonly state: string;
}

type Interruption = Pick<Point, "fault" | "moment" | "pool">;

/** A read changes nothing, so there is no difference between before and after. */
const OF_READ: readonly Interruption[] = [
  { fault: "stop", moment: "before" },
  { fault: "error", moment: "before" },
];
const OF_WRITE: readonly Interruption[] = [
  ...OF_READ,
  { fault: "stop", moment: "after" },
  { fault: "error", moment: "after" },
];
const OF_BROADCAST: readonly Interruption[] = [
  ...OF_WRITE,
  { fault: "stop", moment: "after", pool: "pending" },
  { fault: "error", moment: "after", pool: "pending" },
  { fault: "stop", moment: "later", pool: "pending" },
  { fault: "stop", moment: "later", pool: "dropped" },
];
const INTERRUPTIONS = { read: OF_READ, write: OF_WRITE, broadcast: OF_BROADCAST };

/** Lists every point at which a run with these requests can be interrupted. */
export function pointsOf(requests: readonly MadeRequest[]): Point[] {
  return requests.flatMap(({ name, kind, state }, index) => {
    const occurrence = requests.slice(0, index + 1).filter((each) => each.name === name).length;
    return INTERRUPTIONS[kind].map((interruption) => {
      const isStopBefore = interruption.fault === "stop" && interruption.moment === "before";
      return { name, occurrence, ...interruption, ...(isStopBefore && { leaves: state }) };
    });
  });
}

export function describePoint({ name, occurrence, fault, moment, pool }: Point): string {
  const when = moment === "later" ? "at the request after" : moment;
  return `${fault} ${when} ${name} #${occurrence}${pool === undefined ? "" : `, with the transaction ${pool}`}`;
}
