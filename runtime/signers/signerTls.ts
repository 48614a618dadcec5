import { X509Certificate, createPrivateKey } from "node:crypto";
import { fileProblem } from "../../sdk/store/userFile";
import type { SignerTlsFiles } from "../config/keystore";
import { RelayerError } from "../errors";
import { documentLink } from "../hints";
import type { TlsCredentials } from "../http/httpRequest";
import { readPemFile } from "../secrets/secretFile";

/** What the user calls each file, for error messages. */
export type SignerTlsNames = Readonly<Record<keyof SignerTlsFiles, string>>;

const SETTINGS: SignerTlsNames = {
  caFile: "tls.caFile",
  certificateFile: "tls.certificateFile",
  keyFile: "tls.keyFile",
};
const seeGuide = (): string => `See ${documentLink("docs/guides/operate/remote-signers.md#use-a-client-certificate")}.`;

/** Returns the reason why the files cannot be used with a signer's URLs, or undefined if they can. It reads no file. */
export function signerTlsProblem(urls: readonly string[], files: SignerTlsFiles, names = SETTINGS): string | undefined {
  if ((files.certificateFile === undefined) !== (files.keyFile === undefined)) {
    return `A client certificate needs both ${names.certificateFile} and ${names.keyFile}`;
  }
  const isUsed = (files.caFile ?? files.certificateFile) !== undefined;
  if (isUsed && urls.some((url) => URL.parse(url)?.protocol !== "https:")) {
    return "Certificates have no effect with plain HTTP. Use the signer's https:// URL";
  }
  return undefined;
}

/** The TLS settings of the connections to one remote signer. The files are read once. */
export class SignerTls {
  /** The time at which the client certificate expires, in Unix milliseconds. Undefined if there is none. */
  readonly expiresAtMs: number | undefined;
  readonly #credentials: TlsCredentials;
  /** The client certificate's subject and fingerprint, by which a signer knows it. */
  private readonly identity: string | undefined;

  /** @throws `CONFIG_INVALID` if a file is unreadable or has the wrong format, or if the settings do not fit together. */
  constructor(
    url: string,
    files: SignerTlsFiles = {},
    private readonly names = SETTINGS,
  ) {
    const problem = signerTlsProblem([url], files, names);
    if (problem !== undefined) throw invalid(`${problem}.`);
    const parseCertificate = (pem: string) => new X509Certificate(pem);
    const ca = readPem(names.caFile, files.caFile, "a certificate", parseCertificate);
    const cert = readPem(names.certificateFile, files.certificateFile, "a certificate", parseCertificate);
    const key = readPem(names.keyFile, files.keyFile, "an unencrypted private key", (pem) =>
      // Without a passphrase, OpenSSL could prompt for one.
      createPrivateKey({ key: pem, passphrase: "" }),
    );
    if (cert && key && !cert.parsed.checkPrivateKey(key.parsed)) {
      throw invalid(`${names.keyFile}: ${files.keyFile} is not the key of the certificate ${files.certificateFile}.`);
    }
    this.#credentials = { ca: ca?.pem, cert: cert?.pem, key: key?.pem };
    this.expiresAtMs = cert && Date.parse(cert.parsed.validTo);
    this.identity = cert && `${cert.parsed.subject?.replaceAll("\n", ", ")}, SHA-256 ${cert.parsed.fingerprint256}`;
  }

  /** The contents of the files. They are not a property, so that logging this object cannot reveal the key. */
  credentials(): TlsCredentials {
    return this.#credentials;
  }

  /**
   * Explains why an HTTPS request failed, and what to do.
   * @param reason The message of Node's error.
   * @returns Complete sentences, or undefined if TLS is not a likely cause.
   */
  explain(reason: string): string | undefined {
    const { caFile } = this.names;
    if (/alert (certificate|bad certificate|unknown ca|unsupported cert|access denied|handshake fail)/.test(reason)) {
      const verdict = this.identity === undefined ? "requires a client certificate" : "rejected the client certificate";
      return `The signer ${verdict}. ${this.clientAdvice()}`;
    }
    // Some servers close the connection without a TLS alert.
    if (/other side closed|^closed$|ECONNRESET|EPIPE|disconnected before secure TLS/.test(reason)) {
      return `The signer closed the connection, as some do if they do not know the client. ${this.clientAdvice()}`;
    }
    if (/self.signed certificate|unable to (verify|get).* certificate|certificate signature failure/.test(reason)) {
      return (
        `The signer's certificate is not trusted. Set ${caFile} to that certificate, or to the certificate of the ` +
        `authority that issued it. ${seeGuide()}`
      );
    }
    if (/does not match certificate/.test(reason)) {
      return (
        "The signer's certificate is for another host. Use that host in the URL, or issue a certificate whose " +
        `subjectAltName lists the URL's host. ${seeGuide()}`
      );
    }
    if (/certificate (has expired|is not yet valid)/.test(reason)) {
      return "The signer's certificate has expired or is not valid yet. Renew it, or correct this machine's clock.";
    }
    if (/wrong version number|packet length too long/.test(reason)) {
      return "The signer does not use TLS on this port. Turn on its TLS options, or correct the URL.";
    }
    return undefined;
  }

  private clientAdvice(): string {
    const { certificateFile, keyFile } = this.names;
    if (this.expiresAtMs === undefined) return `Set ${certificateFile} and ${keyFile}. ${seeGuide()}`;
    if (this.expiresAtMs < Date.now()) {
      return `The certificate in ${certificateFile} has expired. Renew it. ${seeGuide()}`;
    }
    return `Add this certificate to its known clients: ${this.identity}. ${seeGuide()}`;
  }
}

const invalid = (message: string): RelayerError => new RelayerError("CONFIG_INVALID", `${message} ${seeGuide()}`);

/** Reads and parses the file of an optional setting. `wanted` says in an error what it should contain. */
function readPem<Parsed>(name: string, path: string | undefined, wanted: string, parse: (pem: string) => Parsed) {
  if (path === undefined) return undefined;
  let pem: string;
  try {
    pem = readPemFile(path);
  } catch (error) {
    throw invalid(`${name}: ${path}: ${fileProblem(error)}`);
  }
  try {
    return { pem, parsed: parse(pem) };
  } catch {
    throw invalid(`${name}: ${path} does not contain ${wanted} in PEM format.`);
  }
}
