/** Layer 2, re-executed from the data on layer 1. */
export interface LedgerFacts {
  /** Hashes of transactions that the sequencer acknowledged. */
  readonly acknowledged: readonly string[];
  /** Canonical batches from number 1 on, with each transaction's hash and success. */
  readonly batches: readonly {
    readonly number: bigint;
    readonly isValid: boolean;
    readonly transactions: readonly {
      readonly hash: string;
      readonly applied: boolean;
      readonly isUnsigned?: boolean;
    }[];
  }[];
  /**
   * How each table of the `Duelists` ended. Their players always move in time, so `late`, the player who lost by
   * timeout, should be undefined.
   */
  readonly duels: readonly { readonly table: number; readonly batch: bigint; readonly late: number | undefined }[];
  /** Leaves that differ between the sequencer and the re-execution. */
  readonly differentLeaves: readonly number[];
  /** Total number of L1 queue entries. `queue` is the number that batches have processed. */
  readonly queueLength: bigint;
  readonly queue: bigint;
  /**
   * The BNB that the vault holds for layer 2, according to its own accounting. `balance` is its actual balance, and
   * `owed` is its deferred payouts.
   */
  readonly held: bigint;
  readonly balance: bigint;
  readonly owed: bigint;
  /** Total BNB in all state leaves: balances, wagers, fees and unclaimed withdrawals. */
  readonly inLeaves: bigint;
  /** Total deposits, according to the vault's logs. `paidOut` is the total of its payouts. */
  readonly paidIn: bigint;
  readonly paidOut: bigint;
  /**
   * Hashes of the batches that were proven invalid. `forged` lists those that the forger posted, and `certified` those
   * that validators certified.
   */
  readonly provenInvalid: readonly string[];
  readonly forged: readonly string[];
  readonly certified: readonly string[];
  readonly canonical: readonly string[];
}

/** Returns the problems found on layer 2. */
export function auditLedger(facts: LedgerFacts): readonly string[] {
  const { acknowledged, batches, provenInvalid, forged, certified, canonical } = facts;
  const problems: string[] = [];
  const times = new Map<string, number>();
  for (const { number, isValid, transactions } of batches) {
    if (!isValid) problems.push(`batch ${number} on layer 1 is false`);
    for (const { hash, applied, isUnsigned } of transactions) {
      // Unsigned transactions can repeat, because the same bytes settle every session that reuses a leaf index.
      times.set(hash, isUnsigned === true ? 1 : (times.get(hash) ?? 0) + 1);
      if (!applied) problems.push(`transaction ${hash} in batch ${number} does not apply`);
    }
  }
  for (const [hash, count] of times) if (count > 1) problems.push(`transaction ${hash} was posted ${count} times`);
  for (const hash of new Set(acknowledged)) {
    if (!times.has(hash)) problems.push(`transaction ${hash} was acknowledged and is in no batch`);
  }
  for (const { table, batch, late } of facts.duels) {
    if (late !== undefined) problems.push(`player ${late} moved in time, and lost table ${table} in batch ${batch}`);
  }
  const leaves = facts.differentLeaves;
  if (leaves.length > 0) {
    problems.push(`the sequencer has ${leaves.length} leaves otherwise: ${leaves.slice(0, 5).join()}`);
  }
  if (facts.queue !== facts.queueLength) problems.push(`${facts.queue} of ${facts.queueLength} entries were consumed`);
  if (facts.inLeaves !== facts.held) problems.push(`the vault holds ${facts.held}, and layer 2 has ${facts.inLeaves}`);
  if (facts.paidIn - facts.paidOut !== facts.held) {
    problems.push(`${facts.paidIn} were paid in, ${facts.paidOut} out, and ${facts.held} are held`);
  }
  if (facts.balance !== facts.held + facts.owed) {
    problems.push(`the vault has ${facts.balance} and stands for ${facts.held + facts.owed}`);
  }
  const isInvalid = new Set(provenInvalid);
  for (const hash of certified) if (isInvalid.has(hash)) problems.push(`batch ${hash} is certified and proven false`);
  for (const hash of forged) {
    if (canonical.includes(hash)) problems.push(`the forged batch ${hash} still stands`);
  }
  for (const hash of provenInvalid) {
    if (!forged.includes(hash)) problems.push(`batch ${hash} was proven false, and nobody forged it`);
  }
  return problems;
}
