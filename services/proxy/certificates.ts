import { execFile } from "node:child_process";
import { X509Certificate, createHash, createPrivateKey } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { createSecureContext } from "node:tls";
import { promisify } from "node:util";
import { configError } from "../../runtime/config/settings";
import { describeError } from "../../runtime/errors";
import { programPath, requireProgram } from "../../runtime/programs";
import { withOrderBackoff } from "./orderBackoff";
import type { AcmeConfig, OwnCertificate, ProxyConfig } from "./proxyConfig";
import { readPemFile } from "../../runtime/secrets/secretFile";

const LEGO_MS = 300_000;
/** Rejects the weak keys and signatures that HAProxy refuses to load on Debian. */
const CIPHERS = "DEFAULT:@SECLEVEL=2";

/** A certificate chain with its private key. */
export interface Certificate {
  readonly pem: string;
  /** The first certificate of the chain. */
  readonly leaf: X509Certificate;
}

/** Provides the certificate of one domain. No source depends on another domain. */
export interface CertificateSource {
  readonly domain: string;
  /**
   * Returns the certificate that the current settings select, or undefined if it has not been obtained yet.
   * @throws CONFIG_INVALID if the operator's own file cannot be used.
   */
  read(): Certificate | undefined;
  /**
   * Obtains a new certificate if one is due, backing off after failures. It is absent if the operator supplies the certificate.
   * @param now Unix milliseconds.
   * @throws The errors of `requireProgram`, or an error with lego's output.
   */
  renew?(now: number, signal: AbortSignal): Promise<void>;
}

/** Returns the source of each public domain's certificate, starting with that of `origin`. */
export function certificateSources({ domains, acme }: ProxyConfig): readonly CertificateSource[] {
  return domains.map(({ domain, own }) => (own === undefined ? new AcmeSource(domain, acme) : ownSource(domain, own)));
}

/** Reads a PEM file. Throws unless it holds a certificate for the domain and the matching private key. */
function readCertificate(path: string, domain: string): Certificate {
  const pem = readPemFile(path);
  if (!pem.includes("PRIVATE KEY-----")) throw new Error("it has no private key");
  const leaf = new X509Certificate(pem);
  if (!leaf.checkPrivateKey(createPrivateKey(pem))) throw new Error("its private key belongs to another certificate");
  createSecureContext({ cert: pem, key: pem, ciphers: CIPHERS });
  const match = isIP(domain) === 0 ? leaf.checkHost(domain) : leaf.checkIP(domain);
  if (match === undefined) throw new Error(`it is valid only for ${leaf.subjectAltName ?? leaf.subject}`);
  return { pem, leaf };
}

function ownSource(domain: string, { setting, path }: OwnCertificate): CertificateSource {
  const read = (): Certificate => {
    try {
      return readCertificate(path, domain);
    } catch (error) {
      throw configError([
        `${setting}: ${path} cannot be served for ${domain} (${describeError(error)}). ` +
          "Supply a PEM file with a certificate chain for that domain and its private key.",
      ]);
    }
  };
  return { domain, read };
}

/** A certificate that lego obtains. A file that is damaged counts as missing, so it is obtained again. */
class AcmeSource implements CertificateSource {
  /** Each ACME directory has its own folder, so a certificate is never served after `proxy.acme.server` has changed. */
  private readonly folder: string;
  /** Holds the contact address with which the certificate was ordered. */
  private readonly contactFile: string;

  constructor(
    readonly domain: string,
    private readonly acme: AcmeConfig,
  ) {
    const digest = createHash("sha256").update(acme.server).digest("hex");
    this.folder = join(acme.directory, `${new URL(acme.server).hostname}-${digest.slice(0, 8)}`);
    this.contactFile = join(this.folder, "certificates", `${domain}.contact`);
  }

  read(): Certificate | undefined {
    try {
      return readCertificate(join(this.folder, "certificates", `${this.domain}.pem`), this.domain);
    } catch {
      return undefined;
    }
  }

  async renew(now: number, signal: AbortSignal): Promise<void> {
    // This runs at every check, so that an unsuitable lego is reported long before it is needed.
    requireProgram("lego");
    if (!this.isDue(now)) return;
    await withOrderBackoff(join(this.folder, `${this.domain}.failures`), now, () => this.order(signal));
  }

  private async order(signal: AbortSignal): Promise<void> {
    const { server, email, listen } = this.acme;
    const account = ["--path", this.folder, "--server", server, "--email", email, "--accept-tos"];
    const order = ["--pem", "--http", "--http.port", listen, "--domains", this.domain, "run"];
    const env = { ...process.env, PATH: programPath() };
    await promisify(execFile)("lego", [...account, ...order], { env, signal, timeout: LEGO_MS });
    writeFileSync(this.contactFile, email);
  }

  /** Returns true if the certificate is missing, has another contact, or is in the last third of its lifetime. */
  private isDue(now: number): boolean {
    const leaf = this.read()?.leaf;
    if (leaf === undefined || !existsSync(this.contactFile)) return true;
    if (readFileSync(this.contactFile, "utf8") !== this.acme.email) return true;
    const from = Date.parse(leaf.validFrom);
    const until = Date.parse(leaf.validTo);
    return until - now < (until - from) / 3;
  }
}
