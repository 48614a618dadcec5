import { Registry } from "prom-client";
import { BUILD } from "../version";
import { BUILD_METRICS } from "./declared/server";
import { metricsClass } from "./metricsClass";

const BuildMetrics = metricsClass(BUILD_METRICS);

/** Adds the metric that identifies the running build to a registry, and returns that registry. */
export function withBuildInfo(registry = new Registry()): Registry {
  new BuildMetrics(registry).build.set(BUILD, 1);
  return registry;
}
