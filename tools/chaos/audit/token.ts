/** The activity of a bridgeable token on both chains, collected from its logs and total supplies. */
export interface TokenFacts {
  readonly symbol: string;
  readonly created: bigint;
  /** Final supply on each chain. */
  readonly supplies: readonly bigint[];
  /**
   * The outgoing bridge transfers. `failed` is true if the source gateway reports that the transfer failed permanently.
   */
  readonly transfers: readonly { readonly id: string; readonly amount: bigint; readonly failed: boolean }[];
  readonly received: readonly { readonly id: string; readonly amount: bigint }[];
  readonly reclaimed: readonly { readonly id: string; readonly amount: bigint }[];
}

/**
 * Checks a bridgeable token and returns the problems found. Each bridge transfer must be either received once or
 * refunded once, and the total supply across both chains must not change.
 */
export function auditToken({
  symbol,
  created,
  supplies,
  transfers,
  received,
  reclaimed,
}: TokenFacts): readonly string[] {
  const problems: string[] = [];
  const total = supplies.reduce((sum, supply) => sum + supply, 0n);
  if (total !== created) problems.push(`${symbol}: ${total} of ${created} are left over both chains`);
  const amountOf = (rows: readonly { readonly id: string; readonly amount: bigint }[], what: string) => {
    const found = new Map<string, bigint>();
    for (const { id, amount } of rows) {
      if (found.has(id)) problems.push(`${symbol}: ${id} was ${what} twice`);
      found.set(id, amount);
    }
    return found;
  };
  const arrived = amountOf(received, "received");
  const taken = amountOf(reclaimed, "reclaimed");
  for (const { id, amount, failed } of transfers) {
    const [here, there] = failed ? [taken, arrived] : [arrived, taken];
    if (here.get(id) !== amount) problems.push(`${symbol}: ${amount} of ${id}, and ${here.get(id) ?? 0n} came`);
    if (there.has(id)) problems.push(`${symbol}: ${id} was both received and reclaimed`);
  }
  const sent = new Set(transfers.map(({ id }) => id));
  for (const id of [...arrived.keys(), ...taken.keys()]) {
    if (!sent.has(id)) problems.push(`${symbol}: ${id} came and was never sent`);
  }
  return problems;
}
