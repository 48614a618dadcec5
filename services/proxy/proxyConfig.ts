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
  addresses: trustedProxies.refine((ranges) => ranges.length > 0, "list the front proxy's IP addresses or CIDR ranges"),
  header: z
    .string()
    .regex(/^(?!forwarded$)[a-z0-9-]+$/i, "expected a header that contains plain IP addresses, such as X-Forwarded-For")
    .default("X-Forwarded-For"),
});

/** Schema of the reverse proxy's settings, documented in `../config.example.yaml`. */
export const proxySettings = z.strictObject({
  host: z.union([z.ipv4(), z.ipv6()], "expected an IP address").optional(),
  httpPort: port.default(80),
  monitorPort: port.optional(),
  connections: z.int("expected a whole number").min(DEFAULT_CONNECTIONS).max(500_000).default(DEFAULT_CONNECTIONS),
  certificate: z.string().min(1).optional(),
  filesCertificate: z.string().min(1).optional(),
  acme: z
    .strictObject({
      email: z.email().optional(),
      server: z.url().default("https://acme-v02.api.letsencrypt.org/directory"),
      port: port.default(8_402),
    })
    .prefault({}),
  front: frontProxies.optional(),
  haproxyConfig: z.string().min(1).optional(),
});

export const proxySection = proxySettings.prefault({});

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
