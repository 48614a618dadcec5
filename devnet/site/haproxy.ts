import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { requireProgram } from "../../runtime/programs";
import { Haproxy } from "../../services/proxy/haproxy";
import type { HaproxySettings } from "../../services/proxy/haproxyConfig";
import { HAPROXY_CONFIG } from "../../services/proxy/proxyConfig";
import { endWithParent } from "../endWithParent";

export interface LocalProxyOptions extends Omit<HaproxySettings, "configFile" | "bind" | "origin" | "certificates"> {
  /** The port to listen on at 127.0.0.1. */
  readonly port: number;
  /** Default: `http://127.0.0.1:<port>`, or `https://127.0.0.1:<port>` with a certificate. */
  readonly origin?: string;
  /** Path of a PEM file that is served for all hosts. Without it, the proxy serves plain HTTP. */
  readonly certificate?: string;
  /** Default: the shipped configuration. */
  readonly configFile?: string;
}

export interface LocalProxy {
  readonly origin: string;
  readonly pid: number;
  /** Returns HAProxy's metrics in Prometheus text format. */
  readonly metrics: () => Promise<string>;
  /** Sends a command to HAProxy's runtime API, such as `show table requests_by_client`. */
  readonly command: (line: string) => Promise<string>;
  readonly stop: () => Promise<void>;
}

/**
 * Runs the shipped reverse proxy with its default limits on loopback, and resolves when it accepts connections.
 * A client can appear at another address by connecting from anywhere in 127.0.0.0/8.
 */
export async function startHaproxy({ port, certificate, ...options }: LocalProxyOptions): Promise<LocalProxy> {
  const bind = `127.0.0.1:${port}`;
  const origin = options.origin ?? `${certificate === undefined ? "http" : "https"}://${bind}`;
  const domain = new URL(origin).hostname;
  const certificates = certificate === undefined ? [] : [{ domain, pem: readFileSync(certificate, "utf8") }];
  const proxy = await Haproxy.start({ configFile: HAPROXY_CONFIG, ...options, bind, origin, certificates });
  endWithParent(proxy.child);
  return {
    origin,
    pid: proxy.child.pid as number,
    stop: () => proxy.stop(),
    metrics: () => proxy.metrics(),
    command: (line) => proxy.command(line),
  };
}

/**
 * Creates a self-signed certificate in `folder` with OpenSSL.
 * @returns The paths of the file for the proxy (`certificate`), of the file that clients must trust (`ca`), and of the
 *   private key.
 */
export function selfSignedCertificate(
  folder: string,
  hosts: readonly string[] = ["localhost", "127.0.0.1"],
): { readonly certificate: string; readonly ca: string; readonly key: string } {
  const certificate = join(folder, "site.pem");
  const ca = join(folder, "site.crt");
  const key = join(folder, "site.key");
  const names = hosts.map((host) => `${isIP(host) === 0 ? "DNS" : "IP"}:${host}`).join();
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=local".split(" ");
  const files = ["-out", ca, "-keyout", key];
  requireProgram("openssl");
  execFileSync("openssl", [...request, "-addext", `subjectAltName=${names}`, ...files], { stdio: "ignore" });
  writeFileSync(certificate, readFileSync(ca, "utf8") + readFileSync(key, "utf8"), { mode: 0o600 });
  return { certificate, ca, key };
}
