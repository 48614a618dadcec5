import type { MetricSet } from "../../declared/metrics";

/** The metrics of a process's remote signers. The `key` label is the key's setting, such as `sender`. */
export const SIGNER_METRICS = {
  up: {
    name: "relayer_remote_signer_up",
    kind: "gauge",
    labels: ["key"],
    description:
      "1 if a key's remote signer works, 0 if it is unreachable, rejects requests or returns wrong signatures",
  },
  latency: {
    name: "relayer_remote_signer_seconds",
    kind: "histogram",
    labels: ["key"],
    buckets: [0.025, 0.1, 0.25, 1, 2.5, 10],
    description: "Time that a remote signer took to return a valid signature",
  },
} as const satisfies MetricSet;
