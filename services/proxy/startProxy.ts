import { configError } from "../../runtime/config/settings";
import { createHttpApi } from "../../runtime/http/httpApi";
import { listen } from "../../runtime/http/listen";
import { loadTokenSecret } from "../../runtime/http/tokens";
import type { Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { withBuildInfo } from "../../runtime/metrics/buildInfo";
import type { Clock } from "../../runtime/ports";
import { needsRenewal, obtainCertificate, readCertificate, type Certificate } from "./certificates";
import { Haproxy } from "./haproxy";
import type { ProxyConfig } from "./proxyConfig";
import { ProxyMetrics } from "./proxyMetrics";

/** Interval between checks of the certificate. Let's Encrypt allows five failed validations per hour. */
const CHECK_MS = 15 * 60_000;

/**
 * Starts HAProxy, keeps its certificate current, and serves `/health` and `/metrics` for both. Until there is a
 * certificate, only the port for ACME challenges is open.
 */
export async function startProxy(config: ProxyConfig, clock: Clock, log: Log): Promise<Started> {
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

class ReverseProxy {
  private readonly own = new ProxyMetrics();
  /** Undefined while HAProxy is being started or stopped. */
  private haproxy: Haproxy | undefined;
  private served: Certificate | undefined;
  private fail: (error: unknown) => void = () => undefined;
  private readonly failure = new Promise<unknown>((resolve) => {
    this.fail = resolve;
  });

  constructor(
    private readonly config: ProxyConfig,
    private readonly clock: Clock,
    private readonly log: Log,
  ) {}

  async start(): Promise<void> {
    const { haproxy: settings, tokenSecretFile, certificate, acme } = this.config;
    const found = certificate === undefined ? undefined : readCertificate(certificate);
    if (certificate !== undefined && found === undefined && acme === undefined) {
      throw configError([`proxy.certificate: ${certificate} does not exist.`]);
    }
    const haproxy = await Haproxy.start(
      {
        ...settings,
        tokenSecret: loadTokenSecret(tokenSecretFile),
        ...(found ? { certificate } : { bind: undefined }),
      },
      (output) => this.log.warn({ output: output.trim() }, "message from HAProxy"),
    );
    this.haproxy = haproxy;
    this.served = found;
    void haproxy.exited.then((output) => this.haproxy === haproxy && this.fail(new Error(`HAProxy exited. ${output}`)));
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
      void this.failure.then(reject);
    });
  }

  async maintain(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.renew(signal).catch((error: unknown) => {
        if (!signal.aborted) this.log.error({ error }, "certificate not renewed, retrying in 15 minutes");
      });
      await this.clock.sleep(CHECK_MS, signal);
    }
  }

  async metrics(): Promise<string> {
    this.own.expiry.set(this.served === undefined ? 0 : Date.parse(this.served.leaf.validTo) / 1_000);
    const own = this.config.certificate === undefined ? undefined : this.own.registry;
    return (await Promise.all([withBuildInfo(), own, this.haproxy].map((each) => each?.metrics()))).join("");
  }

  /** Obtains a certificate if one is due, and serves the certificate file if it has changed. */
  private async renew(signal: AbortSignal): Promise<void> {
    const { acme, certificate } = this.config;
    if (certificate === undefined) return;
    if (acme !== undefined && needsRenewal(readCertificate(certificate), acme.domains, this.clock.now())) {
      await obtainCertificate(acme, signal);
    }
    const found = readCertificate(certificate);
    if (found === undefined || found.pem === this.served?.pem) return;
    if (this.served === undefined) {
      // The HTTPS port was closed until now, so a restart disconnects nobody.
      await this.stop();
      await this.start().catch(this.fail);
    } else {
      await this.haproxy?.replaceCertificate(found.pem);
      this.served = found;
    }
    if (this.served !== undefined) this.log.info({ expires: found.leaf.validTo }, "certificate installed");
  }
}
