/** A signature in an operator's database. */
export interface SignedRow {
  /** The operator whose database contains the signature. */
  readonly operator: string;
  readonly signer: string;
  /** Identifies what was signed, such as a block of a lane or a batch number. */
  readonly subject: string;
  readonly content: string;
}

/** A signed lane header in an operator's database. */
export interface SignedHeader {
  readonly operator: string;
  readonly signer: string;
  /** The hash chain head of the sent messages. `resAcc` is the hash chain head of the acknowledgments. */
  readonly acc: string;
  readonly resAcc: string;
}

export interface SigningFacts {
  readonly rows: readonly SignedRow[];
  readonly headers: readonly SignedHeader[];
  /** Every hash chain head that any gateway has had. */
  readonly accumulators: ReadonlySet<string>;
  /** Hashes of the invalid batches, which no validator may certify. */
  readonly invalidBatches: readonly string[];
}

/**
 * Checks the signatures in the operators' databases and returns the problems found: equivocation by one signer,
 * disagreement between honest signers, and signatures over invalid batches or fabricated lane headers.
 */
export function auditSignatures({ rows, headers, accumulators, invalidBatches }: SigningFacts): readonly string[] {
  const problems = new Set<string>();
  const bySigner = new Map<string, string>();
  const bySubject = new Map<string, string>();
  for (const { operator, signer, subject, content } of rows) {
    const key = `${signer} ${subject}`;
    const own = bySigner.get(key);
    if (own !== undefined && own !== content) problems.add(`${signer} signed two contents of ${subject} (${operator})`);
    bySigner.set(key, content);
    const common = bySubject.get(subject);
    if (common !== undefined && common !== content) problems.add(`signers disagree about ${subject}`);
    bySubject.set(subject, content);
    if (invalidBatches.includes(content)) problems.add(`${signer} certified the false batch ${content}`);
  }
  for (const { operator, signer, acc, resAcc } of headers) {
    const invented = [acc, resAcc].find((one) => !accumulators.has(one));
    if (invented !== undefined) problems.add(`${signer} signed ${invented}, which no gateway ever had (${operator})`);
  }
  return [...problems];
}
