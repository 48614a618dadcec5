import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { configError } from "../../runtime/config/settings";

/** Name of HAProxy's copy of the certificate. The runtime API cannot name a path that has spaces. */
const CERTIFICATE = "site.pem";
const POLL_MS = 25;
const START_MS = 60_000;
const RESPONSE_MS = 5_000;
/** Number of characters of HAProxy's output that are kept to explain why it exited. */
const KEPT_OUTPUT = 4_000;

/** The values that `ops/haproxy.cfg` needs. Every address has the form `host:port`. */
export interface HaproxySettings {
  /** Path of HAProxy's configuration file. */
  readonly configFile: string;
  /** The public address. Without it, only `http` is served. */
  readonly bind?: string | undefined;
  /** Path of a PEM file with the certificate chain and its key. Without it, `bind` serves plain HTTP. */
  readonly certificate?: string | undefined;
  /** Requests for any host other than those of the two origins get a 421 response. */
  readonly origin: string;
  readonly filesOrigin?: string | undefined;
  readonly tokenSecret: string;
  readonly web: string;
  /** A web server that takes over while `web` fails its health check. */
  readonly standby?: string | undefined;
  /** The site's own sequencer. Without it, `/rollup` goes to the web server. */
  readonly sequencer?: string | undefined;
  /** The public address that redirects to HTTPS, and the ACME client to which it passes challenges. */
  readonly http?: { readonly bind: string; readonly acme: string } | undefined;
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
    const keep = (more: string): void => void (output = (output + more).slice(-KEPT_OUTPUT));
    child.stderr?.setEncoding("utf8").on("data", keep).on("data", say);
    child.on("error", ({ message }) => keep(`${message}. Install HAProxy 2.6 or later, and add it to PATH.`));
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
   * @throws CONFIG_INVALID with that output if it does not start.
   */
  static async start(settings: HaproxySettings, say: (text: string) => void = () => undefined): Promise<Haproxy> {
    const directory = mkdtempSync(join(tmpdir(), "haproxy-"));
    if (settings.certificate !== undefined) copyFileSync(settings.certificate, join(directory, CERTIFICATE));
    // Debian installs HAProxy in a directory that is not on an ordinary user's path.
    const env = { PATH: `${process.env.PATH}:/usr/sbin`, ...variablesOf(settings, directory) };
    const child = spawn("haproxy", ["-db", "-f", settings.configFile], { env, stdio: ["ignore", "ignore", "pipe"] });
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

  /** Serves new connections with the certificate and key in `pem`. Open connections are not affected. */
  async replaceCertificate(pem: string): Promise<void> {
    const path = join(this.directory, CERTIFICATE);
    // An empty line ends the command's payload.
    const staged = await this.command(`set ssl cert ${path} <<\n${pem.trim().replace(/\s*\n/g, "\n")}\n`);
    const committed = await this.command(`commit ssl cert ${path}`);
    if (!committed.includes("Success!"))
      throw configError([`proxy: HAProxy rejected the new certificate. ${staged.trim()} ${committed.trim()}`]);
  }

  /** Returns the metrics of HAProxy's built-in exporter, in Prometheus text format. */
  async metrics(): Promise<string> {
    const socketPath = join(this.directory, "metrics.sock");
    const request = get({ socketPath, path: "/metrics", agent: false, signal: AbortSignal.timeout(RESPONSE_MS) });
    const [response] = (await once(request, "response")) as [IncomingMessage];
    return text(response);
  }

  /** Closes all connections, and resolves when the process has exited. */
  async stop(): Promise<void> {
    this.child.kill("SIGTERM");
    await this.exited;
  }
}

/** Returns the environment variables of the configuration file. Those that are undefined are not passed on. */
function variablesOf(settings: HaproxySettings, directory: string): NodeJS.ProcessEnv {
  const { bind, certificate, origin, filesOrigin, tokenSecret, web, standby, sequencer, http } = settings;
  return {
    // A frontend needs a listener, so it gets one that nothing connects to.
    ...{ BIND: bind ?? join(directory, "unused.sock"), RUN_DIRECTORY: directory },
    CERTIFICATE: certificate && join(directory, CERTIFICATE),
    ...{ SITE_HOST: new URL(origin).host, FILES_HOST: filesOrigin && new URL(filesOrigin).host },
    ...{ TOKEN_SECRET: tokenSecret, WEB: web, WEB_STANDBY: standby, SEQUENCER: sequencer },
    ...{ BIND_HTTP: http?.bind, ACME: http?.acme },
  };
}
