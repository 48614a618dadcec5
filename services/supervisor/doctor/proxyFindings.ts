import { failedFinding, type Finding } from "../../../relayer/app/doctor/finding";
import { RelayerError } from "../../../runtime/errors";
import { documentLink } from "../../../runtime/hints";
import { requireProgram, type Program } from "../../../runtime/programs";
import type { ProxyConfig } from "../../proxy/proxyConfig";
import { urlOf } from "../../site/serverUrl";
import { loadProxyConfig } from "../loadProxyConfig";
import type { SiteConfig } from "../siteConfig";
import { ask } from "../supervise";

/** The remaining lifetime below which a certificate fails its check. The alert `CertificateExpiring` uses the same. */
const MIN_LIFETIME_MS = 10 * 86_400_000;

/** Checks the programs and the certificates of this machine's reverse proxy, if the site has an HTTPS origin. */
export async function proxyFindings({ path, origin }: SiteConfig): Promise<readonly Finding[]> {
  if (origin?.startsWith("https:") !== true) return [];
  const config = loadProxyConfig(path, process.env);
  const metrics = await ask(`${urlOf(config.monitor)}/metrics`);
  const programs: Program[] = config.domains.some(({ own }) => own === undefined) ? ["haproxy", "lego"] : ["haproxy"];
  return [
    ...programs.map((program) => programFinding(program)),
    ...(metrics?.ok === true ? certificateFindings(config, metrics.text, Date.now()) : []),
  ];
}

/** Checks a program's version. A missing program is only a warning, because the proxy can have its own container. */
export function programFinding(program: Program, env = process.env): Finding {
  const subject = "proxy";
  const check = `has a supported version of ${program}`;
  try {
    return { subject, check, ok: true, detail: requireProgram(program, env) };
  } catch (error) {
    const failed = failedFinding(subject, check, "install that version, and restart the proxy", error);
    if (!(error instanceof RelayerError) || error.code !== "PROGRAM_MISSING") return failed;
    return { ...failed, ok: true, isWarning: true, remedy: "install it, unless the proxy runs in its own container" };
  }
}

/**
 * Checks that the running proxy serves a current certificate for each configured domain.
 * @param metrics The proxy's metrics, in Prometheus text format.
 * @param now Unix milliseconds.
 */
export function certificateFindings(
  { domains }: Pick<ProxyConfig, "domains">,
  metrics: string,
  now: number,
): Finding[] {
  const samples = metrics.matchAll(/^proxy_certificate_expiry_timestamp_seconds\{domain="(.*)"\} (\S+)$/gm);
  const expiries = new Map([...samples].map(([, domain, seconds]) => [domain, 1_000 * Number(seconds)]));
  return domains.map(({ domain }) => {
    const about = { subject: "proxy", check: `serves a certificate for ${domain}` };
    const expiry = expiries.get(domain);
    if (expiry === undefined) {
      return { ...about, ok: false, detail: "it was started with other domains", remedy: "restart the proxy" };
    }
    const detail = expiry === 0 ? "it has none" : `valid until ${new Date(expiry).toISOString()}`;
    if (expiry - now >= MIN_LIFETIME_MS) return { ...about, ok: true, detail };
    return {
      ...about,
      ok: false,
      detail,
      remedy: `see CertificateExpiring in ${documentLink("ops/prometheus/alerts.yml")}`,
    };
  });
}
