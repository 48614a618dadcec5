import { execFile } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { promisify } from "node:util";
import { configError } from "../../runtime/config/settings";
import type { AcmeConfig } from "./proxyConfig";

const LEGO_MS = 300_000;

/** A certificate chain with its private key. */
export interface Certificate {
  readonly pem: string;
  /** The first certificate of the chain. */
  readonly leaf: X509Certificate;
}

/**
 * Reads a PEM file. Returns undefined if it does not exist.
 * @throws CONFIG_INVALID if it contains no certificate.
 */
export function readCertificate(path: string): Certificate | undefined {
  if (!existsSync(path)) return undefined;
  try {
    const pem = readFileSync(path, "utf8");
    return { pem, leaf: new X509Certificate(pem) };
  } catch (error) {
    throw configError([`proxy: cannot read a certificate from ${path}. Replace or delete that file.`], error);
  }
}

/**
 * Returns true if a certificate is missing, lacks one of the domains, or is in the last third of its lifetime.
 * @param now Unix milliseconds.
 */
export function needsRenewal(certificate: Certificate | undefined, domains: readonly string[], now: number): boolean {
  if (certificate === undefined) return true;
  const { leaf } = certificate;
  const from = Date.parse(leaf.validFrom);
  const until = Date.parse(leaf.validTo);
  return until - now < (until - from) / 3 || domains.some((domain) => leaf.checkHost(domain) === undefined);
}

/** Runs lego to obtain one certificate for all domains. Rejects with lego's output if that fails. */
export async function obtainCertificate(acme: AcmeConfig, signal: AbortSignal): Promise<void> {
  const options = [
    "--path",
    acme.directory,
    "--server",
    acme.server,
    "--email",
    acme.email,
    "--accept-tos",
    "--pem",
    "--http",
    "--http.port",
    acme.listen,
    ...acme.domains.flatMap((domain) => ["--domains", domain]),
  ];
  await promisify(execFile)("lego", [...options, "run"], { signal, timeout: LEGO_MS });
}
