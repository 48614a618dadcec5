import type { KeyOptions, KeySource } from "../config/keystore";
import type { RelayerError } from "../errors";
import type { Log } from "../log/log";
import type { SignerMetrics } from "../metrics/signerMetrics";
import type { Clock } from "../ports";
import { openKey, type Key } from "./openKey";
import { LISTING, RemoteKey } from "./remoteKey";

/** The interval at which each remote signer is asked for its keys, so that an idle process notices an outage too. */
const PROBE_MS = 30_000;
/**
 * How long a failure counts if its operation is not attempted again. Pending work is retried much sooner, so this only
 * clears the failures of work that is no longer needed.
 */
const FAILURE_MS = 120_000;

/** The latest failure of each operation that has not succeeded since, with its monotonic time. */
type Failures = Map<string, { readonly error: RelayerError; readonly at: number }>;

/**
 * Tracks the health of a process's remote signers, and reports it in metrics, the log and the readiness check.
 *
 * Each operation is tracked separately, because a signer can list its keys and still reject requests to sign, or sign
 * for one chain and not for another.
 */
export class SignerMonitor {
  readonly name = "remote signer";
  private readonly keys = new Map<string, { readonly key: RemoteKey; readonly failures: Failures }>();

  constructor(private readonly deps: { readonly log: Log; readonly metrics: SignerMetrics; readonly clock: Clock }) {}

  /**
   * Opens a key like `openKey`, and monitors it if it is remote.
   * @param name The key's setting, such as `sender`, which labels its metrics and log lines.
   */
  async open(name: string, source: KeySource, options: KeyOptions): Promise<Key> {
    const { clock, metrics } = this.deps;
    const failures: Failures = new Map();
    const key = await openKey(source, options, (operation) => {
      const began = clock.monotonic();
      return (error) => {
        if (error === undefined && !operation.startsWith(LISTING)) {
          metrics.latency.observe({ key: name }, (clock.monotonic() - began) / 1_000);
        }
        this.record(name, failures, operation, error);
      };
    });
    if (key instanceof RemoteKey) this.keys.set(name, { key, failures });
    return key;
  }

  /** Rejects with the reasons if a remote signer is failing. */
  readonly check = async (): Promise<void> => {
    const reasons = [...this.keys].flatMap(([name, { failures }]) =>
      [...failures.values()].slice(0, 1).map(({ error }) => `${name}: ${error.message}`),
    );
    if (reasons.length > 0) throw new Error(reasons.join("; "));
  };

  /** Probes the remote signers until `signal` aborts. Returns at once if all keys are local. */
  async run(signal: AbortSignal): Promise<void> {
    while (this.keys.size > 0 && !signal.aborted) {
      await this.probe(signal);
      await this.deps.clock.sleep(PROBE_MS, signal).catch(() => undefined);
    }
  }

  /** Asks each remote signer for its keys, and records the outcome. */
  async probe(signal: AbortSignal): Promise<void> {
    await Promise.allSettled([...this.keys.values()].map(({ key }) => key.requireListed(signal)));
  }

  private record(key: string, failures: Failures, operation: string, error: RelayerError | undefined): void {
    const { log, metrics, clock } = this.deps;
    const now = clock.monotonic();
    const wasFailing = failures.size > 0;
    if (error !== undefined && failures.get(operation)?.error.code !== error.code) {
      log.error({ key, error }, "remote signer failed");
    }
    if (error === undefined) failures.delete(operation);
    else failures.set(operation, { error, at: now });
    for (const [each, { at }] of failures) if (now - at >= FAILURE_MS) failures.delete(each);
    if (wasFailing && failures.size === 0) log.info({ key }, "remote signer recovered");
    metrics.up.set({ key }, failures.size === 0 ? 1 : 0);
  }
}
