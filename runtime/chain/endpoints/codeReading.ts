import { setTimeout as delay } from "node:timers/promises";
import { describeMismatch, mismatchOf, type NamedContract } from "../../../protocol/releases/codeMismatch";
import { orAborted } from "../../async/abort";
import { RelayerError } from "../../errors";
import { documentLink } from "../../hints";
import type { Endpoint } from "./endpointPool";
import { bytes } from "./quantity";

/** Number of contracts that are read concurrently. A provider's rate limit may reject a larger burst. */
const AT_ONCE = 4;
/** Pause after a failed request. Most rate limits are per second. */
const PAUSE_MS = 1_000;

/** True for the error of a contract that belongs to another release. */
export const isOtherCode = (error: unknown): error is RelayerError =>
  error instanceof RelayerError && error.code === "CONTRACTS_INCOMPATIBLE";

/**
 * Checks the code that one RPC endpoint reports for a chain's contracts. All callers share one attempt, and no contract
 * is read again once it has matched, so the check also completes under a rate limit.
 */
export class CodeReading {
  private readonly unconfirmed: Set<NamedContract>;
  private attempt: Promise<void> | undefined;

  /**
   * @param chain The chain's name in messages.
   * @param ended Aborts when no caller needs the result any more.
   */
  constructor(
    readonly endpoint: Endpoint,
    private readonly chain: string,
    contracts: readonly NamedContract[],
    private readonly ended: AbortSignal,
  ) {
    this.unconfirmed = new Set(contracts);
  }

  /**
   * Resolves once the endpoint has shown the right code of every contract. The attempt continues if `signal` aborts.
   * @throws CONTRACTS_INCOMPATIBLE for other code, or the error of an endpoint that has stopped making progress.
   */
  confirm(signal: AbortSignal): Promise<void> {
    this.attempt ??= this.readAll().finally(() => {
      this.attempt = undefined;
    });
    return orAborted(this.attempt, signal);
  }

  private async readAll(): Promise<void> {
    /** The number of unconfirmed contracts at the start, or at the last failure. */
    let stuckAt = this.unconfirmed.size;
    while (this.unconfirmed.size > 0) {
      const next = [...this.unconfirmed].slice(0, AT_ONCE);
      const outcomes = await Promise.allSettled(next.map((contract) => this.read(contract)));
      const errors = outcomes.flatMap((outcome) => (outcome.status === "rejected" ? [outcome.reason as unknown] : []));
      if (errors.length === 0) continue;
      if (errors.some(isOtherCode) || this.unconfirmed.size === stuckAt) throw errors.find(isOtherCode) ?? errors[0];
      stuckAt = this.unconfirmed.size;
      await delay(PAUSE_MS, undefined, { signal: this.ended });
    }
  }

  private async read(contract: NamedContract): Promise<void> {
    const { name, address } = contract;
    const code = bytes(await this.endpoint.ask("eth_getCode", [address, "latest"], this.ended), "eth_getCode");
    if (code === "0x") {
      const message =
        `The RPC endpoint has no ${name} contract at ${address} on ${this.chain}. Check the deployment file, and ` +
        "that the node has synced.";
      throw new RelayerError("ENDPOINT_UNAVAILABLE", message, { retriable: true, context: { name, address } });
    }
    const mismatch = mismatchOf(contract, code);
    if (mismatch !== undefined) {
      const message = describeMismatch(mismatch, this.chain, documentLink("docs/concepts/releases.md"));
      throw new RelayerError("CONTRACTS_INCOMPATIBLE", message, { alert: true, context: { ...mismatch } });
    }
    this.unconfirmed.delete(contract);
  }
}
