import type { Clock } from "../ports";
import { describeError } from "../errors";

export interface ReadinessReport {
  readonly ready: boolean;
  /** Problems, one sentence each; empty if ready. */
  readonly reasons: readonly string[];
}

export interface ReadinessCheck {
  readonly name: string;
  /** Longest time since the last success before the process counts as not ready. */
  readonly toleranceMs: number;
}

/** Conditions by name; each rejects with the reason if it does not hold. */
export type Conditions = Readonly<Record<string, () => Promise<void>>>;

/** Time for which a condition's result is cached: checking the store is a write, and the route is public. */
const CONDITION_MS = 1_000;

/** Readiness of this process: every check succeeded recently and every condition holds. */
export class Readiness {
  private readonly checks = new Map<string, { readonly toleranceMs: number; at: number; lastError?: string }>();
  private checked: { readonly at: number; readonly reasons: Promise<readonly string[]> } | undefined;

  constructor(
    checks: readonly ReadinessCheck[],
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly conditions: Conditions,
  ) {
    for (const { name, toleranceMs } of checks) this.checks.set(name, { toleranceMs, at: Number.NEGATIVE_INFINITY });
  }

  succeeded(name: string): void {
    const check = this.checks.get(name);
    if (check === undefined) return;
    check.at = this.clock.monotonic();
    delete check.lastError;
  }

  failed(name: string, reason: string): void {
    const check = this.checks.get(name);
    if (check !== undefined) check.lastError = reason;
  }

  /** Reasons of the conditions that do not hold. */
  private unmet(): Promise<readonly string[]> {
    const age = this.clock.monotonic() - (this.checked?.at ?? Number.NEGATIVE_INFINITY);
    if (this.checked === undefined || age >= CONDITION_MS) {
      const reasons = Object.entries(this.conditions).map(([name, holds]) =>
        holds().then(
          () => [],
          (error: unknown) => [`${name}: ${describeError(error)}`],
        ),
      );
      this.checked = { at: this.clock.monotonic(), reasons: Promise.all(reasons).then((all) => all.flat()) };
    }
    return this.checked.reasons;
  }

  async report(): Promise<ReadinessReport> {
    const now = this.clock.monotonic();
    const reasons = [...this.checks].flatMap(([name, { toleranceMs, at, lastError }]) => {
      if (now - at <= toleranceMs) return [];
      const since = Number.isFinite(at) ? `for ${Math.round((now - at) / 1000)} s` : "yet";
      return [`${name}: no success ${since}${lastError === undefined ? "" : ` (${lastError})`}`];
    });
    const all = [...(await this.unmet()), ...reasons];
    return { ready: all.length === 0, reasons: all };
  }
}
