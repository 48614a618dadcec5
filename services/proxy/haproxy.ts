import { spawn, type ChildProcess } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { configError } from "../../runtime/config/settings";
import { ConnectionPool } from "../../runtime/http/outbound/connectionPool";
import { programPath, requireProgram } from "../../runtime/programs";
import { expandServers, readTemplate, variablesOf, type HaproxySettings } from "./haproxyConfig";

const POLL_MS = 25;
const START_MS = 60_000;
const RESPONSE_MS = 5_000;
/** Number of characters of HAProxy's output that are kept to explain why it exited. */
const KEPT_OUTPUT = 4_000;

/** Returns the path of HAProxy's copy of a certificate. The runtime API cannot name a path that has spaces. */
const certificatePath = (directory: string, domain: string): string =>
  join(directory, `${domain.replace(/[^\w.-]/g, "_")}.pem`);

/**
 * Writes the certificates and HAProxy's list of them, and returns the list's path. The list ties each certificate to one
 * domain, because HAProxy would otherwise also serve it for any other domain that it names.
 */
function writeCertificates(directory: string, { certificates = [] }: HaproxySettings): string | undefined {
  if (certificates.length === 0) return undefined;
  for (const { domain, pem } of certificates) writeFileSync(certificatePath(directory, domain), pem, { mode: 0o600 });
  const list = join(directory, "certificates.txt");
  writeFileSync(list, certificates.map(({ domain }) => `${certificatePath(directory, domain)} ${domain}\n`).join(""));
  return list;
}

/** A running HAProxy process. */
export class Haproxy {
  /** Resolves to the end of the process's output when it has exited, or has failed to start. */
  readonly exited: Promise<string>;
  private hasExited = false;

  private constructor(
    readonly child: ChildProcess,
    private readonly directory: string,
    say: (text: string) => void,
  ) {
    let output = "";
    const keep = (more: string): void => {
      output = (output + more).slice(-KEPT_OUTPUT);
    };
    child.stderr?.setEncoding("utf8").on("data", keep).on("data", say);
    child.on("error", ({ message }) => keep(message));
    this.exited = new Promise((resolve) =>
      child.once("close", () => {
        this.hasExited = true;
        rmSync(directory, { recursive: true, force: true });
        resolve(output.trim());
      }),
    );
  }

  /**
   * Starts HAProxy, and resolves when it accepts connections.
   * @param say Receives HAProxy's output.
   * @throws CONFIG_INVALID with that output if it does not start, or the errors of `requireProgram`.
   */
  static async start(settings: HaproxySettings, say: (text: string) => void = () => undefined): Promise<Haproxy> {
    const config = expandServers(readTemplate(settings.configFile), settings);
    // Without this check, an outdated copy of the configuration would serve plain HTTP on the HTTPS port.
    if (settings.certificates?.length && !config.includes("$CERTIFICATES")) {
      throw configError([
        `proxy.haproxyConfig: ${settings.configFile} does not use $CERTIFICATES, so it cannot serve a certificate ` +
          "for each domain. Copy ops/haproxy.cfg again, and repeat your changes.",
      ]);
    }
    requireProgram("haproxy");
    const directory = mkdtempSync(join(tmpdir(), "haproxy-"));
    const configFile = join(directory, "haproxy.cfg");
    writeFileSync(configFile, config);
    const env = {
      PATH: programPath(),
      ...variablesOf(settings),
      // A frontend needs a listener, so it gets one that nothing connects to.
      BIND: settings.bind ?? join(directory, "unused.sock"),
      RUN_DIRECTORY: directory,
      CERTIFICATES: writeCertificates(directory, settings),
    };
    const child = spawn("haproxy", ["-db", "-f", configFile], { env, stdio: ["ignore", "ignore", "pipe"] });
    const proxy = new Haproxy(child, directory, say);
    for (let waited = 0; waited < START_MS && !proxy.hasExited; waited += POLL_MS) {
      if (await proxy.command("show info").catch(() => "")) return proxy;
      await delay(POLL_MS);
    }
    await proxy.stop();
    throw configError([`proxy: HAProxy did not start. ${await proxy.exited}`]);
  }

  /** Sends a command to HAProxy's runtime API, and returns the response. */
  command(line: string): Promise<string> {
    const socket = connect({ path: join(this.directory, "admin.sock"), signal: AbortSignal.timeout(RESPONSE_MS) });
    socket.write(`${line}\n`);
    return text(socket);
  }

  /** Serves a domain's new connections with the certificate and key in `pem`. Open connections are not affected. */
  async replaceCertificate(domain: string, pem: string): Promise<void> {
    const path = certificatePath(this.directory, domain);
    // An empty line ends the command's payload.
    const staged = await this.command(`set ssl cert ${path} <<\n${pem.trim().replace(/\s*\n/g, "\n")}\n`);
    const committed = await this.command(`commit ssl cert ${path}`);
    if (!committed.includes("Success!")) {
      // HAProxy stages one certificate at a time, so a rejected one would block those of the other domains.
      await this.command(`abort ssl cert ${path}`);
      throw configError([`proxy: HAProxy rejected the new certificate. ${staged.trim()} ${committed.trim()}`]);
    }
  }

  /** Returns the metrics of HAProxy's built-in exporter, in Prometheus text format. */
  async metrics(): Promise<string> {
    const socketPath = join(this.directory, "metrics.sock");
    const pool = new ConnectionPool({ socket: { socketPath } });
    const signal = AbortSignal.timeout(RESPONSE_MS);
    const request = { method: "GET", path: "/metrics", headers: { connection: "close" }, signal };
    const { body } = await pool.send(new URL("http://localhost"), request);
    return text(body);
  }

  /** Closes all connections, and resolves when the process has exited. */
  async stop(): Promise<void> {
    this.child.kill("SIGTERM");
    await this.exited;
  }
}
