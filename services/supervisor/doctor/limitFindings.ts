import type { Finding } from "../../../relayer/app/doctor/finding";
import { documentLink } from "../../../runtime/hints";
import { urlOf } from "../../site/serverUrl";
import { loadProxyConfig } from "../loadProxyConfig";
import type { SiteConfig } from "../siteConfig";
import { ask } from "../supervise";

/** The part of a limit from which it counts as nearly reached. */
export const NEARLY_REACHED = 0.8;
const guide = (): string => documentLink("docs/guides/operate/capacity.md#serve-a-full-rollup");
/** The sections of HAProxy's configuration whose limits grow with `proxy.connections`. */
const PROXY_SECTIONS = /proxy="(public|web|web_sockets|first_web_sockets|seat_sockets|referees)"/;

/** The most connections that were open at once since a process started, and how many a setting allows. */
interface Usage {
  readonly setting: string;
  readonly peak: number;
  readonly limit: number;
}

/** Returns a metric's values by their labels, from metrics in Prometheus text format. */
function samplesOf(metrics: string, name: string): ReadonlyMap<string, number> {
  const lines = metrics.matchAll(new RegExp(`^${name}\\{(.*)\\} (\\S+)$`, "gm"));
  return new Map([...lines].map(([, labels = "", value]) => [labels, Number(value)]));
}

function usagesIn(metrics: string): readonly Usage[] {
  const read = (peakName: string, limitName: string, settingOf: (labels: string) => string | undefined): Usage[] => {
    const limits = samplesOf(metrics, limitName);
    return [...samplesOf(metrics, peakName)].flatMap(([labels, peak]) => {
      const setting = settingOf(labels);
      const limit = limits.get(labels) ?? 0;
      return setting !== undefined && limit > 0 ? [{ setting, peak, limit }] : [];
    });
  };
  const ofService = (labels: string) => /setting="([\w.]+)"/.exec(labels)?.[1];
  const ofProxy = (labels: string) => (PROXY_SECTIONS.test(labels) ? "proxy.connections" : undefined);
  return [
    ...read("websocket_connections_peak", "websocket_connections_limit", ofService),
    ...read("live_rooms_peak", "live_rooms_limit", () => "live.maxRooms"),
    ...read("haproxy_frontend_max_sessions", "haproxy_frontend_limit_sessions", ofProxy),
    ...read("haproxy_server_max_sessions", "haproxy_server_limit_sessions", ofProxy),
  ];
}

/**
 * Returns one finding for each setting that limits connections. It is a warning if the limit was nearly reached.
 * @param metrics The metrics of the site and of its reverse proxy, in Prometheus text format.
 */
export function findingsOfLimits(metrics: string): readonly Finding[] {
  const emptiestFirst = usagesIn(metrics).toSorted((a, b) => a.peak / a.limit - b.peak / b.limit);
  const fullest = new Map(emptiestFirst.map((usage) => [usage.setting, usage]));
  return [...fullest.values()]
    .sort((a, b) => a.setting.localeCompare(b.setting))
    .map(({ setting, peak, limit }) => ({
      subject: setting.split(".", 1).join(),
      check: "has room for more connections",
      ok: true,
      detail: `up to ${peak} of the ${limit} that ${setting} allows were open at once`,
      ...(peak >= NEARLY_REACHED * limit && {
        isWarning: true,
        remedy: `raise ${setting} and restart. See ${guide()}`,
      }),
    }));
}

/** Returns the URL of the metrics of this machine's reverse proxy, or undefined if the site has no HTTPS origin. */
function proxyMetricsUrl({ path, origin }: SiteConfig): string | undefined {
  if (origin?.startsWith("https:") !== true) return undefined;
  return `${urlOf(loadProxyConfig(path, process.env).monitor)}/metrics`;
}

/** Checks how close the running services and the reverse proxy on this machine have come to their connection limits. */
export async function limitFindings(site: SiteConfig): Promise<readonly Finding[]> {
  const urls = [`${urlOf(site.monitor)}/metrics`, proxyMetricsUrl(site)];
  const responses = await Promise.all(urls.map(async (url) => (url === undefined ? undefined : ask(url))));
  return findingsOfLimits(responses.map((response) => response?.text ?? "").join("\n"));
}
