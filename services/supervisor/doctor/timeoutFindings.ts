import { setTimeout as delay } from "node:timers/promises";
import { fail, find, type Finding } from "../../../relayer/app/doctor/finding";
import { TIMEOUT_STATUS_PATH, type TimeoutStatus } from "../../../relayer/layer2/probe/outageMonitor";
import { OUTAGES } from "../../../relayer/layer2/sequencer/intake/outages";
import { documentLink } from "../../../runtime/hints";
import type { Listening } from "../../../runtime/http/listen";
import { urlOf } from "../../site/serverUrl";
import { ask } from "../supervise";

const seeAlert = (): string => `see TimeoutsSuspended in ${documentLink("ops/prometheus/alerts.yml")}`;
/** How often the status is read during an outage. A sequencer that has just started needs three probes. */
const ATTEMPTS = 5;
const RETRY_MS = 1_000;
const ON_STANDBY = "this one is a standby, so run this command on the leader's machine to check";

/** Asks a running sequencer whether it times out overdue games. Returns undefined if it does not respond. */
export async function readTimeoutStatus(sequencer: Listening): Promise<TimeoutStatus | undefined> {
  for (let attempt = 1; ; attempt++) {
    const response = await ask(urlOf(sequencer) + TIMEOUT_STATUS_PATH);
    const status = response?.ok === true ? parse(response.text) : undefined;
    if (status?.outage === undefined || status.outage === "standby" || attempt === ATTEMPTS) return status;
    await delay(RETRY_MS);
  }
}

function parse(text: string): TimeoutStatus | undefined {
  try {
    return JSON.parse(text) as TimeoutStatus;
  } catch {
    // Another program uses the sequencer's port, which the check of the ports reports.
    return undefined;
  }
}

/** Checks that a running sequencer has not suspended its timeouts. */
export function timeoutsFinding(status: TimeoutStatus | undefined): Promise<Finding> {
  return find("sequencer", "times out overdue games", seeAlert(), async () => {
    const { outage, origin, probeError } = status ?? fail("the sequencer does not respond");
    if (outage === undefined) return origin === undefined ? "yes, without a probe" : `yes, and ${origin} is reachable`;
    if (outage === "standby") return ON_STANDBY;
    const detail = outage === "unreachable" && probeError !== undefined ? ` (${origin}: ${probeError})` : "";
    return fail(`timeouts are suspended, because ${OUTAGES[outage]}${detail}`);
  });
}

/**
 * Checks that the sequencer probes the site's origin, and that the probe succeeds.
 * @param status Undefined if the sequencer is not running. Only the configuration is checked then.
 */
export function probeFinding(origin: string | undefined, status: TimeoutStatus | undefined): Promise<Finding> {
  const remedy = `set origin to the address at which players reach the site, and restart the site; ${seeAlert()}`;
  return find("sequencer", "reaches its public origin", remedy, async () => {
    if (origin === undefined) {
      return fail(
        "origin is not set, so there is no probe, and players can lose on time while the site is unreachable",
      );
    }
    if (status === undefined) return `${origin} will be probed once the sequencer runs`;
    if (status.origin !== origin) return fail("the sequencer was started with a different origin");
    if (status.outage === "standby") return ON_STANDBY;
    return status.probeError === undefined ? origin : fail(`${origin}: ${status.probeError}`);
  });
}
