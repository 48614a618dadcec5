/** A signature in an operator's database. */
export interface SignedRow {
  /** Owner of the database. */
  readonly operator: string;
  readonly signer: string;
  /** Subject of the signature, such as a lane's block or a batch's number. */
  readonly subject: string;
  readonly content: string;
}

/** A signed header in an operator's database. */
export interface SignedHeader {
  readonly operator: string;
  readonly signer: string;
  /** Accumulators of sent messages and of results. */
  readonly acc: string;
  readonly resAcc: string;
}

export interface SigningFacts {
  readonly rows: readonly SignedRow[];
  readonly headers: readonly SignedHeader[];
  /** All accumulators that a gateway has had. */
  readonly accumulators: ReadonlySet<string>;
  /** False batches, which must not be certified. */
  readonly invalidBatches: readonly string[];
}

/**
 * Returns faults: equivocation by one signer, disagreement between honest signers, and signatures of false or invented
 * content.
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
