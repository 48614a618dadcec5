import { Gauge, Registry } from "prom-client";
import { BUILD } from "../version";

/** Adds the metric that identifies the running build to a registry, and returns that registry. */
export function withBuildInfo(registry = new Registry()): Registry {
  const gauge = new Gauge({
    name: "gamenet_build_info",
    help: "Always 1. Its labels give the version and commit of the running program",
    labelNames: ["version", "commit"],
    registers: [registry],
  });
  gauge.set(BUILD, 1);
  return registry;
}
