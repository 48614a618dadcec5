/** The result of one verification check: the expected value and the value found on chain. */
export interface Finding {
  readonly subject: string;
  readonly expected: string;
  readonly found: string;
  /** `unknown` means that the check needs event logs, which the RPC endpoint does not serve. */
  readonly verdict: "same" | "different" | "unknown";
  /** The transaction that set the unexpected value, if the RPC endpoint serves the logs to find it. */
  readonly transaction?: string;
}

export function finding(subject: string, expected: unknown, found: unknown): Finding {
  const wanted = String(expected);
  const present = String(found);
  return { subject, expected: wanted, found: present, verdict: wanted === present ? "same" : "different" };
}

/** Creates an informational finding, for a value that may legitimately change after the deployment. */
export function shown(subject: string, found: string): Finding {
  return { subject, expected: found, found, verdict: "same" };
}

/** Creates a finding for a check that cannot run because the RPC endpoint does not serve logs. */
export function withoutLogs(subject: string): Finding {
  return { subject, expected: "none", found: "no logs are served", verdict: "unknown" };
}
