import { dirname, join, resolve } from "node:path";
import { configError } from "../../runtime/config/settings";
import type { Listening } from "../../runtime/http/listen";
import { PROXY } from "../proxy/declaration";
import {
  HAPROXY_CONFIG,
  everyAddress,
  type AcmeConfig,
  type OwnCertificate,
  type ProxyConfig,
} from "../proxy/proxyConfig";
import { hostOn, type Layout } from "../site/layout";
import { urlOf } from "../site/serverUrl";
import { withSiteFile, type SiteFile } from "./config/siteSchema";
import { layoutOf } from "./config/machines";
import { SITE_FILES } from "./siteConfig";
import { requireSeparateOrigins } from "./config/siteOrigins";

type PlacedProxy = ProxyConfig & { readonly layout: Layout };

/** Returns the `host:port` at which a local process reaches a server. */
const addressOf = (server: Listening): string => urlOf(server).replace("http://", "");

/** Returns an origin's host as a certificate names it, which is without brackets or a trailing dot. */
const domainOf = (origin: string): string => new URL(origin).hostname.replace(/^\[|[\].]$/g, "");

/**
 * Reads the reverse proxy's configuration from a site's configuration file. It opens no keystore or deployment file, so
 * the proxy can run without access to them.
 * @throws CONFIG_INVALID if the file is invalid, or has no HTTPS `origin`.
 */
export function loadProxyConfig(path: string, env: NodeJS.ProcessEnv = {}): PlacedProxy {
  return withSiteFile(path, (file) => resolveProxy(file, path, env));
}

function resolveProxy(file: SiteFile, path: string, env: NodeJS.ProcessEnv): PlacedProxy {
  const { origin, filesOrigin, proxy, web } = file;
  if (origin?.startsWith("https:") !== true) {
    throw configError(["origin: set this to the site's public HTTPS origin, such as https://play.example."]);
  }
  requireSeparateOrigins(file);
  const layout = layoutOf(file, env);
  const folder = dirname(resolve(path));
  const directory = resolve(folder, file.directory);
  const { hostname, port } = new URL(origin);
  const acme: AcmeConfig = {
    email: proxy.acme.email ?? `hostmaster@${hostname}`,
    server: proxy.acme.server,
    listen: `${layout.localHost}:${proxy.acme.port}`,
    directory: join(directory, SITE_FILES.proxy),
  };
  const host = proxy.host ?? everyAddress();
  const isPublic = layout.roles.includes("proxy");
  const own = (key: "certificate" | "filesCertificate"): OwnCertificate | undefined =>
    proxy[key] === undefined ? undefined : { setting: `proxy.${key}`, path: resolve(folder, proxy[key]) };
  const domains = [{ domain: domainOf(origin), own: own("certificate") }];
  if (filesOrigin !== undefined) {
    domains.push({ domain: domainOf(filesOrigin), own: own("filesCertificate") ?? own("certificate") });
  } else if (proxy.filesCertificate !== undefined) {
    throw configError(["proxy.filesCertificate: this has no effect without filesOrigin. Set that, or remove this."]);
  }
  return {
    haproxy: {
      configFile: resolve(folder, proxy.haproxyConfig ?? HAPROXY_CONFIG),
      connections: proxy.connections,
      front: proxy.front,
      origin,
      filesOrigin,
      leader: layout.leader && addressOf(layout.leader),
      webServers: layout.webServers.map(addressOf),
      referees: layout.referees.map(addressOf),
      sequencers: layout.sequencers.map(addressOf),
      ...(isPublic && {
        bind: `${host}:${port || 443}`,
        http: { bind: `${host}:${proxy.httpPort}`, acme: acme.listen },
      }),
    },
    tokenSecretFile: resolve(folder, file.tokenSecretFile ?? join(directory, "token-secret")),
    domains: isPublic ? domains : [],
    acme,
    monitor: { host: hostOn(layout, file.monitor.host), port: proxy.monitorPort ?? web.port + PROXY.portOffset },
    layout,
  };
}
