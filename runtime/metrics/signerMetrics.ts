import { Gauge, Histogram, Registry } from "prom-client";

/** The metrics of a process's remote signers. The `key` label is the key's setting, such as `sender`. */
export class SignerMetrics {
  readonly up: Gauge<"key">;
  readonly latency: Histogram<"key">;

  constructor(readonly registry = new Registry()) {
    const common = { labelNames: ["key"] as const, registers: [registry] };
    this.up = new Gauge({
      name: "relayer_remote_signer_up",
      help: "1 if a key's remote signer works, 0 if it is unreachable, rejects requests or returns wrong signatures",
      ...common,
    });
    this.latency = new Histogram({
      name: "relayer_remote_signer_seconds",
      help: "Time that a remote signer took to return a valid signature",
      buckets: [0.025, 0.1, 0.25, 1, 2.5, 10],
      ...common,
    });
  }
}
