import { configError } from "../../runtime/config/settings";
import { createHttpApi } from "../../runtime/http/httpApi";
import { listen } from "../../runtime/http/listen";
import { loadTokenSecret } from "../../runtime/http/tokens";
import type { Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { withBuildInfo } from "../../runtime/metrics/buildInfo";
import type { Clock } from "../../runtime/ports";
import { requireProgram } from "../../runtime/programs";
import { certificateSources, type Certificate, type CertificateSource } from "./certificates";
import { Haproxy } from "./haproxy";
import { FIRST_PAUSE_MS } from "./orderBackoff";
import type { ProxyConfig } from "./proxyConfig";
import { ProxyMetrics } from "./proxyMetrics";

/** Interval between checks of the certificates. */
const CHECK_MS = FIRST_PAUSE_MS;

/**
 * Starts HAProxy, keeps each domain's certificate current, and serves `/health` and `/metrics`. Until a domain has a
 * certificate, only the port for ACME challenges is open.
 * @throws CONFIG_INVALID, or the errors of `requireProgram`, if no domain has a certificate or can obtain one.
 */
export async function startProxy(config: ProxyConfig, clock: Clock, log: Log): Promise<Started> {
  requireOnePort(config.haproxy);
  const proxy = new ReverseProxy(config, clock, log);
  const api = createHttpApi([], log);
  api.get("/health", async () => ({ alive: true }));
  api.get("/metrics", async (_request, reply) => reply.type("text/plain; version=0.0.4").send(await proxy.metrics()));
  const address = await listen(api, config.monitor, "proxy.monitorPort");
  await proxy.start().catch(async (error: unknown) => {
    await api.close();
    throw error;
  });
  return {
    address,
    parts: [(signal) => proxy.maintain(signal), (signal) => proxy.watch(signal)],
    closables: [
      { name: "haproxy", close: () => proxy.stop() },
      { name: "monitor", close: () => api.close() },
    ],
  };
}

/** Throws CONFIG_INVALID if nothing would listen on the files origin's port. A front proxy can forward any port. */
export function requireOnePort({ origin, filesOrigin, front }: ProxyConfig["haproxy"]): void {
  const { port } = new URL(origin);
  if (filesOrigin === undefined || front !== undefined || new URL(filesOrigin).port === port) return;
  throw configError([`filesOrigin: the proxy serves both origins on port ${port || 443}. Use the port of origin.`]);
}

class ReverseProxy {
  private readonly own = new ProxyMetrics();
  /** Undefined while HAProxy is being started or stopped. */
  private haproxy: Haproxy | undefined;
  private readonly sources: readonly CertificateSource[];
  /** The certificate of each domain that has one. */
  private served = new Map<string, Certificate>();
  private readonly failure = Promise.withResolvers<unknown>();

  constructor(
    private readonly config: ProxyConfig,
    private readonly clock: Clock,
    private readonly log: Log,
  ) {
    this.sources = certificateSources(config);
  }

  async start(): Promise<void> {
    const { haproxy: settings, tokenSecretFile } = this.config;
    const found = this.readAll();
    const [first] = found.values();
    // HAProxy needs a certificate for every domain. Another domain's fills the gap, and browsers reject it.
    const certificatesWith = (standIn: Certificate) =>
      this.sources.map(({ domain }) => ({ domain, pem: (found.get(domain) ?? standIn).pem }));
    const haproxy = await Haproxy.start(
      {
        ...settings,
        tokenSecret: loadTokenSecret(tokenSecretFile),
        ...(first === undefined ? { bind: undefined } : { certificates: certificatesWith(first) }),
      },
      (output) => this.log.warn({ output: output.trim() }, "message from HAProxy"),
    );
    this.haproxy = haproxy;
    this.served = found;
    void haproxy.exited.then((output) => {
      if (this.haproxy === haproxy) this.failure.resolve(new Error(`HAProxy exited. ${output}`));
    });
  }

  async stop(): Promise<void> {
    const { haproxy } = this;
    this.haproxy = undefined;
    await haproxy?.stop();
  }

  /** Rejects if HAProxy ends by itself, so that the service manager restarts the proxy. */
  watch(signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      signal.addEventListener("abort", () => resolve());
      void this.failure.promise.then(reject);
    });
  }

  async maintain(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      // The domains take turns, because lego answers their challenges on the same port.
      for (const source of this.sources) {
        const report = (message: string) => (error: unknown) => {
          if (!signal.aborted) this.log.error({ domain: source.domain, error }, message);
        };
        await source.renew?.(this.clock.now(), signal).catch(report("certificate not renewed"));
        if (signal.aborted) return;
        await this.install(source).catch(report("certificate not installed, retrying in 15 minutes"));
      }
      await this.clock.sleep(CHECK_MS, signal);
    }
  }

  async metrics(): Promise<string> {
    for (const { domain } of this.sources) {
      const leaf = this.served.get(domain)?.leaf;
      this.own.expiry.set({ domain }, leaf === undefined ? 0 : Date.parse(leaf.validTo) / 1_000);
    }
    const registries = [withBuildInfo(), this.own.registry, this.haproxy];
    return (await Promise.all(registries.map(async (each) => each?.metrics()))).join("");
  }

  /**
   * Returns the certificates that can be served now. One domain's problem is left to `maintain`, which logs it, so this
   * throws only if the proxy could not serve any domain.
   */
  private readAll(): Map<string, Certificate> {
    const found = new Map<string, Certificate>();
    const errors: unknown[] = [];
    for (const source of this.sources) {
      try {
        const certificate = source.read();
        if (certificate === undefined) requireProgram("lego");
        else found.set(source.domain, certificate);
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0 && errors.length === this.sources.length) throw errors[0];
    return found;
  }

  /** Serves a domain's certificate if it has changed. */
  private async install(source: CertificateSource): Promise<void> {
    const { domain } = source;
    const found = source.read();
    if (found === undefined || found.pem === this.served.get(domain)?.pem) return;
    if (this.served.size === 0) {
      // The HTTPS port was closed until now, so a restart disconnects nobody.
      await this.stop();
      await this.start().catch(this.failure.resolve);
    } else {
      await this.haproxy?.replaceCertificate(domain, found.pem);
      this.served.set(domain, found);
    }
    if (this.served.has(domain)) this.log.info({ domain, expires: found.leaf.validTo }, "certificate installed");
  }
}
