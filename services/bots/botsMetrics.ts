import { Counter, Registry } from "prom-client";

/** The metrics of the bots service. */
export class BotsMetrics {
  readonly registry = new Registry();
  readonly dutyFailing = new Counter({
    name: "bots_duty_failing_seconds_total",
    help: "Time for which this process has failed at a duty at any of its tables",
    labelNames: ["duty"],
    registers: [this.registry],
  });
}
