import type { Log } from "../../log/log";
import type { Metrics } from "../../metrics/metrics";
import type { EndpointEvent } from "./endpointPool";

/** Writes the events of a chain's endpoints to the log and metrics. */
export function endpointObserver(
  chain: { readonly name: string; readonly chainId: bigint },
  { log, metrics }: { readonly log: Log; readonly metrics: Metrics },
): (event: EndpointEvent) => void {
  return (event) => {
    const fields = { chain: chain.name, ...event };
    if (event.kind === "endpoint_recovered") return log.info(fields, "endpoint recovered");
    metrics.endpointErrors.inc({ chain: `${chain.chainId}`, code: event.kind });
    if (event.kind === "endpoint_disagreed") return log.error(fields, "endpoint disagrees with the others");
    if (event.kind === "endpoint_paused" && event.pauses === 1) return log.warn(fields, "endpoint unavailable");
    return log.debug(fields, "endpoint request failed");
  };
}
