import { dirname, join, resolve } from "node:path";
import { configError, parseSettings, readSettings } from "../../runtime/config/settings";
import { HAPROXY_CONFIG, everyAddress, type AcmeConfig, type ProxyConfig } from "../proxy/proxyConfig";
import { SITE_FILES, siteSchema, urlOf } from "./siteConfig";

const LOOPBACK = "127.0.0.1";

/** Returns the `host:port` at which a local process reaches a server. */
const addressOf = (host: string, port: number): string => urlOf({ host, port }).replace("http://", "");

/**
 * Reads the reverse proxy's configuration from a site's configuration file. It opens no keystore or deployment file, so
 * the proxy can run without access to them.
 * @throws CONFIG_INVALID if the file is invalid, or has no HTTPS `origin`.
 */
export function loadProxyConfig(path: string): ProxyConfig {
  const file = parseSettings(siteSchema, readSettings(path, "services/config.example.yaml or run `site init`"));
  const { origin, filesOrigin, proxy, web, sequencer } = file;
  if (origin?.startsWith("https:") !== true)
    throw configError(["origin: set this to the site's public HTTPS origin, such as https://play.example."]);
  const folder = dirname(resolve(path));
  const directory = resolve(folder, file.directory);
  const { hostname, port } = new URL(origin);
  const acme: AcmeConfig = {
    domains: [hostname, ...(filesOrigin === undefined ? [] : [new URL(filesOrigin).hostname])],
    ...{ email: proxy.acme.email ?? `hostmaster@${hostname}`, server: proxy.acme.server },
    ...{ listen: `${LOOPBACK}:${proxy.acme.port}`, directory: join(directory, SITE_FILES.proxy) },
  };
  const host = proxy.host ?? everyAddress();
  const [first = addressOf(web.host, web.port), standby] = proxy.sites ?? [];
  const own = typeof sequencer === "string" ? undefined : addressOf(sequencer.host, sequencer.port ?? web.port + 2);
  return {
    haproxy: {
      ...{ configFile: resolve(folder, proxy.haproxyConfig ?? HAPROXY_CONFIG), bind: `${host}:${port || 443}` },
      ...{ origin, filesOrigin, web: first, standby, sequencer: proxy.sequencer ?? own },
      http: { bind: `${host}:${proxy.httpPort}`, acme: acme.listen },
    },
    tokenSecretFile: resolve(folder, file.tokenSecretFile ?? join(directory, "token-secret")),
    certificate: resolve(folder, proxy.certificate ?? join(acme.directory, "certificates", `${hostname}.pem`)),
    acme: proxy.certificate === undefined ? acme : undefined,
    monitor: { host: file.monitor.host, port: proxy.monitorPort ?? web.port + 9 },
  };
}
