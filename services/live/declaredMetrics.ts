import type { MetricSet } from "../../runtime/declared/metrics";

/** The metrics of the referee. */
export const LIVE_METRICS = {
  rooms: {
    name: "live_rooms",
    kind: "gauge",
    labels: ["state"],
    description: "Rooms that wait for their table, that are being played, and that keep a result",
  },
  roomsPeak: {
    name: "live_rooms_peak",
    kind: "gauge",
    description: "Highest number of unfinished rooms since the process started",
  },
  roomsLimit: {
    name: "live_rooms_limit",
    kind: "gauge",
    description: "Number of unfinished rooms that live.maxRooms allows",
  },
  sockets: {
    name: "live_sockets",
    kind: "gauge",
    description: "Open WebSockets of players in real-time matches",
  },
  tickLateness: {
    name: "live_tick_lateness_seconds",
    kind: "histogram",
    // The target is that 99% of ticks are at most 10 ms late.
    buckets: [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.5],
    description: "Time from when a match's tick was due until it was sealed",
  },
  matches: {
    name: "live_matches_total",
    kind: "counter",
    labels: ["result"],
    description: "Rooms that have ended, with a verdict or with the reason why they have none",
  },
  refusals: {
    name: "live_refusals_total",
    kind: "counter",
    labels: ["reason"],
    description: "Requests for a room that the referee has refused",
  },
} as const satisfies MetricSet;
