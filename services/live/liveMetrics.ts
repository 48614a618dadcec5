import { Counter, Gauge, Histogram, Registry } from "prom-client";
import { ROOM_ERRORS } from "../../protocol/api/live";
import { CANCEL_REASONS } from "../../protocol/game/liveMessages";

/** Buckets of a tick's lateness, in seconds. The target is that 99% of ticks are at most 10 ms late. */
const LATENESS_BUCKETS = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.5];

/** The metrics of the referee. */
export class LiveMetrics {
  readonly registry = new Registry();
  readonly rooms = new Gauge({
    name: "live_rooms",
    help: "Rooms that wait for their table, that are being played, and that keep a result",
    labelNames: ["state"],
    registers: [this.registry],
  });
  readonly roomsPeak = new Gauge({
    name: "live_rooms_peak",
    help: "Highest number of unfinished rooms since the process started",
    registers: [this.registry],
  });
  readonly roomsLimit = new Gauge({
    name: "live_rooms_limit",
    help: "Number of unfinished rooms that live.maxRooms allows",
    registers: [this.registry],
  });
  readonly sockets = new Gauge({
    name: "live_sockets",
    help: "Open WebSockets of players in real-time matches",
    registers: [this.registry],
  });
  readonly tickLateness = new Histogram({
    name: "live_tick_lateness_seconds",
    help: "Time from when a match's tick was due until it was sealed",
    buckets: LATENESS_BUCKETS,
    registers: [this.registry],
  });
  readonly matches = new Counter({
    name: "live_matches_total",
    help: "Rooms that have ended, with a verdict or with the reason why they have none",
    labelNames: ["result"],
    registers: [this.registry],
  });
  readonly refusals = new Counter({
    name: "live_refusals_total",
    help: "Requests for a room that the referee has refused",
    labelNames: ["reason"],
    registers: [this.registry],
  });

  constructor() {
    // A series must exist before its first event, or `increase` would miss that event.
    for (const result of ["VERDICT", ...CANCEL_REASONS]) this.matches.inc({ result }, 0);
    for (const reason of ROOM_ERRORS) this.refusals.inc({ reason }, 0);
  }
}
