import { existsSync } from "node:fs";
import { resolve } from "node:path";
import * as z from "zod";
import { trustedProxies } from "../../runtime/config/trustedProxies";
import type { Listening } from "../../runtime/http/listen";
import { DEFAULT_CONNECTIONS, type HaproxySettings } from "./haproxyConfig";

/** The shipped configuration of HAProxy, both in a checkout and in a release archive. */
export const HAPROXY_CONFIG = resolve(__dirname, "../../ops/haproxy.cfg");

const port = z.int().min(1).max(65_535);

const frontProxies = z.strictObject({
  addresses: trustedProxies
    .refine((ranges) => ranges.length > 0, "list the front proxy's IP addresses or CIDR ranges")
    .describe("The IP addresses or CIDR ranges from which it connects."),
  header: z
    .string()
    .regex(/^(?!forwarded$)[a-z0-9-]+$/i, "expected a header that contains plain IP addresses, such as X-Forwarded-For")
    .default("X-Forwarded-For")
    .describe(
      "The header whose last entry is the visitor's address. It is ignored in requests from any other address.",
    ),
});

/** Schema of the reverse proxy's settings. */
export const proxySettings = z.strictObject({
  host: z.union([z.ipv4(), z.ipv6()], "expected an IP address").optional().meta({
    description: "IP address to listen on. By default, the proxy listens on all IPv4 and IPv6 addresses.",
    example: "203.0.113.5",
  }),
  httpPort: port.default(80).describe("Port that answers ACME challenges and redirects all other requests to HTTPS."),
  monitorPort: port.optional().meta({
    description: "Port of the proxy's /metrics, at `monitor.host`. The default is nine above `web.port`.",
    example: 7_489,
  }),
  connections: z
    .int("expected a whole number")
    .min(DEFAULT_CONNECTIONS)
    .max(500_000)
    .default(DEFAULT_CONNECTIONS)
    .describe("Maximum number of connections. The limits on requests and WebSockets to the services grow with it."),
  certificate: z.string().min(1).optional().meta({
    description: "PEM file with your own certificate chain and its private key. If it is set, lego is not used.",
    example: "data/site/proxy/site.pem",
  }),
  filesCertificate: z.string().min(1).optional().meta({
    description: "PEM file with your own certificate for `filesOrigin`. Defaults to `certificate`.",
    example: "data/site/proxy/files.pem",
  }),
  acme: z
    .strictObject({
      email: z
        .email()
        .optional()
        .describe("The contact for the certificate authority. Defaults to hostmaster at the site's domain."),
      server: z
        .url()
        .default("https://acme-v02.api.letsencrypt.org/directory")
        .describe("URL of the authority's ACME directory."),
      port: port.default(8_402).describe("Port at which lego listens on 127.0.0.1."),
    })
    .prefault({})
    .describe("How lego obtains certificates."),
  front: frontProxies.optional().meta({
    description: "A CDN or bot protection in front of the proxy.",
    example: { addresses: ["198.51.100.0/24", "2001:db8::/32"], header: "X-Forwarded-For" },
  }),
  haproxyConfig: z
    .string()
    .min(1)
    .optional()
    .meta({ description: "Your own copy of ops/haproxy.cfg, for example with other limits.", example: "haproxy.cfg" }),
});

export const proxySection = proxySettings
  .prefault({})
  .describe(
    "The reverse proxy, which the `site proxy` command runs. It serves both origins on the port of `origin`. See " +
      "docs/guides/operate/reverse-proxy.md.",
  );

/** How lego obtains a certificate. */
export interface AcmeConfig {
  readonly email: string;
  /** URL of the certificate authority's ACME directory. */
  readonly server: string;
  /** The `host:port` at which lego answers challenges. */
  readonly listen: string;
  /** Where lego keeps its accounts and certificates. */
  readonly directory: string;
}

/** A PEM file in which the operator supplies a certificate chain and its private key. */
export interface OwnCertificate {
  /** The setting that names the file. */
  readonly setting: string;
  readonly path: string;
}

export interface ProxyConfig {
  readonly haproxy: Omit<HaproxySettings, "certificates" | "tokenSecret">;
  readonly tokenSecretFile: string;
  /**
   * The domains of `origin` and `filesOrigin`, in that order. lego obtains a certificate for each one without `own`. The
   * list is empty on a machine that does not face the internet.
   */
  readonly domains: readonly { readonly domain: string; readonly own: OwnCertificate | undefined }[];
  readonly acme: AcmeConfig;
  readonly monitor: Listening;
}

/** Returns the address that accepts connections from everywhere, over both IPv4 and IPv6 if the machine has IPv6. */
export const everyAddress = (): string => (existsSync("/proc/net/if_inet6") ? "::" : "0.0.0.0");
