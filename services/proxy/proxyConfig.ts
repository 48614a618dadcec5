import { existsSync } from "node:fs";
import { resolve } from "node:path";
import * as z from "zod";
import type { Listening } from "../../runtime/http/listen";
import { DEFAULT_CONNECTIONS, type HaproxySettings } from "./haproxyConfig";

/** The shipped configuration of HAProxy, both in a checkout and in a release archive. */
export const HAPROXY_CONFIG = resolve(__dirname, "../../ops/haproxy.cfg");

const port = z.int().min(1).max(65_535);

/** Schema of the reverse proxy's settings, documented in `../config.example.yaml`. */
export const proxySettings = z.strictObject({
  host: z.union([z.ipv4(), z.ipv6()], "expected an IP address").optional(),
  httpPort: port.default(80),
  monitorPort: port.optional(),
  connections: z.int("expected a whole number").min(DEFAULT_CONNECTIONS).max(500_000).default(DEFAULT_CONNECTIONS),
  certificate: z.string().min(1).optional(),
  acme: z
    .strictObject({
      email: z.email().optional(),
      server: z.url().default("https://acme-v02.api.letsencrypt.org/directory"),
      port: port.default(8_402),
    })
    .prefault({}),
  haproxyConfig: z.string().min(1).optional(),
});

/** How lego obtains a certificate. */
export interface AcmeConfig {
  /** The first one names the certificate's file. */
  readonly domains: readonly [string, ...string[]];
  readonly email: string;
  /** URL of the certificate authority's ACME directory. */
  readonly server: string;
  /** The `host:port` at which lego answers challenges. */
  readonly listen: string;
  /** Where lego keeps its account and the certificate. */
  readonly directory: string;
}

export interface ProxyConfig {
  readonly haproxy: Omit<HaproxySettings, "certificate" | "tokenSecret">;
  readonly tokenSecretFile: string;
  /**
   * The PEM file with the certificate chain and its key. With `acme`, it is missing until lego has obtained it.
   * Undefined on a machine that does not face the internet.
   */
  readonly certificate: string | undefined;
  /** Undefined if the operator supplies the certificate, or if none is needed. */
  readonly acme: AcmeConfig | undefined;
  readonly monitor: Listening;
}

/** Returns the address that accepts connections from everywhere, over both IPv4 and IPv6 if the machine has IPv6. */
export const everyAddress = (): string => (existsSync("/proc/net/if_inet6") ? "::" : "0.0.0.0");
