/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts of the reverse proxy. */
export const PROXY_ALERTS: readonly Alert[] = [
  {
    name: "ProxyDown",
    severity: "critical",
    expression: 'up{job="proxy"} == 0',
    for: "1m",
    summary: "Prometheus cannot reach the site's reverse proxy",
    meaning: "Prometheus has not received the metrics of the site's reverse proxy for a minute.",
    impact: "If the proxy is not running, nobody can reach the site.",
    diagnosis: "Read the proxy's log, for example with `journalctl -u cos-gamenet-proxy`.",
    fix:
      "[Resolve the reported error](docs/guides/operate/reverse-proxy.md#troubleshooting), and start the proxy. If " +
      "you have changed its metrics port, change the target of the `proxy` job in Prometheus too.",
  },
  {
    name: "MachineDown",
    severity: "critical",
    expression: 'haproxy_server_status{proxy="first_web_sockets", state="DOWN"} == 1',
    for: "2m",
    summary: "The web server of one of the site's machines ({{ $labels.server }}) is down",
    meaning:
      "On a site with [several machines](docs/guides/operate/several-machines.md), one machine's web server has " +
      "failed the reverse proxy's health check for two minutes. The `server` label counts the web machines in " +
      "`site.yaml`, so `web2` is the second.",
    impact: "The other machines serve its visitors, and have less capacity left for another failure.",
    diagnosis:
      "Run `npm run site -- status` on a working machine, which lists the machines that do not respond. If the " +
      "failed machine is up, run the same command there, and check the private network.",
    fix:
      "Start the machine again, or replace it with one that has the same address and files. It needs no repair of " +
      "its data.",
  },
  {
    name: "CertificateExpiring",
    severity: "critical",
    expression: "proxy_certificate_expiry_timestamp_seconds - time() < 10 * 86400",
    for: "15m",
    summary: "The TLS certificate of {{ $labels.domain }} is missing or expires within ten days",
    meaning:
      "The reverse proxy has no TLS certificate for the domain in the `domain` label, or serves one that expires " +
      "within ten days. Renewal starts well before that, so it has failed repeatedly.",
    impact:
      "Once the main domain's certificate expires, browsers refuse to open the site. If it is the files domain's, " +
      "third-party boards and uploaded files do not load. Neither domain affects the other's certificate.",
    diagnosis:
      "Run `npm run site -- doctor`, which also checks the version of lego. Search the proxy's log for `certificate " +
      "not renewed`, which includes lego's output, and for `certificate not installed`.",
    fix:
      "[Correct the DNS records or open port " +
      "80](docs/guides/operate/reverse-proxy.md#the-certificate-is-not-issued). If you supply your own certificate, " +
      "replace the file in `proxy.certificate` or `proxy.filesCertificate`. The proxy needs no restart in either " +
      "case. If the files domain is lost, set `filesOrigin` to a new one, and restart the proxy and the site.",
  },
];
