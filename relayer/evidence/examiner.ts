import type { Evidence, LaneExcerpt } from "../store/repositories/evidenceRepository";
import type { Statement } from "../store/statement";
import { attemptAll } from "./attemptAll";
import type { EvidenceDeps } from "./evidenceDeps";
import { HomeVerifier } from "./homeVerifier";
import { isReproduced, storedConflicts } from "./ownRecords";
import { OFFENSES, equivocations, type Proof } from "./proofs";
import { RemoteVerifier } from "./remoteVerifier";
import type { Offense, Validator, Verifier } from "./verifier";

/**
 * How much newer than a candidate the finalized block must be before the candidate is checked against it.
 *
 * An honest validator signs only what is already final, so its statement is true at every block from after the time at
 * which it was seen. At an earlier block it may look false, merely because this relayer lags. The margin allows for an
 * inexact clock.
 */
export const MARGIN_SECONDS = 30n;
/** The interval at which undecided candidates and open evidence are checked again. */
export const RECHECK_SECONDS = 60n;
/** How long closed evidence and undecided candidates are kept. It is longer than the rollup's challenge period. */
export const RETENTION_MS = 30 * 86_400_000;

/** The result of checking the statements of one signing key. */
interface Findings {
  readonly offense: Offense | undefined;
  /** The statements that need not be kept. */
  readonly cleared: readonly Statement[];
  /** True if a statement could not be checked for lack of lane history. */
  readonly isIncomplete: boolean;
}

/** Returns a verifier for the newest finalized state. */
export async function openVerifier(deps: EvidenceDeps, signal: AbortSignal): Promise<Verifier> {
  const { home } = deps;
  if (home === undefined) return new RemoteVerifier(deps, signal);
  return new HomeVerifier(home, await home.reader.finalized(signal), deps, signal);
}

/** Turns candidates into evidence, and closes evidence when its validator is slashed or can no longer be slashed. */
export class Examiner {
  private recheckedAt: bigint | undefined;

  constructor(private readonly deps: EvidenceDeps) {}

  async step(signal: AbortSignal): Promise<void> {
    const { evidence } = this.deps.store;
    if (await evidence.isEmpty()) return this.publish([]);
    try {
      await this.examine(signal);
    } finally {
      // Stored evidence must raise its alert even while no chain can be read.
      if (!signal.aborted) this.publish(await evidence.all());
    }
  }

  /**
   * Checks open evidence against the newest finalized state, and closes it if it is no longer needed.
   * @returns The proof for that state, or undefined if there is none or the validator is this operator's own.
   */
  async recheck(evidence: Evidence, signal: AbortSignal): Promise<Proof | undefined> {
    const { store, clock, log } = this.deps;
    const { validator, statements, excerpt, foundAt } = evidence;
    const { signer } = statements[0] as Statement;
    const verifier = await openVerifier(this.deps, signal);
    const offender = await verifier.validatorOf(signer);
    if (offender.collateral === "slashable") {
      // The process that stored the evidence may not have had this operator's key.
      const isOwn = evidence.isOwn || (await this.isOwn(verifier, signer, offender));
      if (isOwn && !evidence.isOwn) await store.evidence.markOwn(validator);
      const { offense, isIncomplete } = await findOffense(verifier, statements, [], excerpt);
      if (offense?.excerpt !== undefined) await store.evidence.setExcerpt(validator, offense.excerpt);
      if (offense !== undefined || isIncomplete) return isOwn ? undefined : offense?.proof;
    }
    const status = offender.collateral === "slashed" ? "slashed" : "expired";
    // A process that lags behind the one that found the offense may not see it yet.
    if (status === "expired" && verifier.time < BigInt(foundAt) / 1_000n) return undefined;
    if (await store.evidence.close(validator, status, clock.now())) log.info({ validator, status }, "evidence closed");
    return undefined;
  }

  private async examine(signal: AbortSignal): Promise<void> {
    const { store, clock } = this.deps;
    await store.evidence.deleteBefore(clock.now() - RETENTION_MS);
    const verifier = await openVerifier(this.deps, signal);
    const { time } = verifier;
    // Use the later of the two clocks, so that neither a slow clock nor a lagging chain reader shortens the margin.
    const now = BigInt(Math.floor(clock.now() / 1_000));
    await store.evidence.markSeen(now > time ? now : time);
    const isDue = this.recheckedAt === undefined || time >= this.recheckedAt + RECHECK_SECONDS;
    const rechecks = (isDue ? await this.open() : []).map((evidence) => () => this.recheck(evidence, signal));
    if (isDue) this.recheckedAt = time;
    const seenBy = time - MARGIN_SECONDS;
    const checks = (await store.evidence.signersToCheck(seenBy, time - RECHECK_SECONDS)).map((signer) => async () => {
      const cleared = await this.check(verifier, signer, await store.evidence.candidates(signer, seenBy));
      await store.evidence.markChecked(signer, seenBy, time, cleared);
    });
    await attemptAll([...rechecks, ...checks], signal);
  }

  /** Checks one key's candidates and stores any evidence. Returns the candidates that are no longer needed. */
  private async check(
    verifier: Verifier,
    signer: string,
    candidates: readonly Statement[],
  ): Promise<readonly Statement[]> {
    // One proof is enough. The other candidates are kept in case that proof expires.
    if ((await this.open()).some(({ statements }) => statements[0]?.signer === signer)) return [];
    const reproduced: Statement[] = [];
    const suspect: Statement[] = [];
    const related: Statement[] = [];
    for (const candidate of candidates) {
      ((await isReproduced(this.deps, candidate)) ? reproduced : suspect).push(candidate);
    }
    for (const candidate of suspect) related.push(...(await storedConflicts(this.deps, candidate)));
    const { offense, cleared } = await findOffense(verifier, suspect, related, undefined);
    if (offense === undefined) return [...reproduced, ...cleared];
    const validator = await verifier.validatorOf(signer);
    if (validator.collateral !== "slashable") return candidates;
    await this.record(offense, validator, await this.isOwn(verifier, signer, validator));
    return [];
  }

  private async record({ proof, statements, excerpt }: Offense, { account }: Validator, isOwn: boolean): Promise<void> {
    const { store, clock, log } = this.deps;
    const fields = { validator: account, offense: OFFENSES[proof[0]], statements };
    if (!(await store.evidence.add({ ...fields, excerpt, isOwn, foundAt: clock.now() }))) return;
    const message = isOwn ? "own signing key committed a slashable offense" : "validator misbehaved";
    log.error({ ...fields, alert: true }, message);
  }

  /** Returns true if the key belongs to this operator's validator, even if it is a retired key. */
  private async isOwn(verifier: Verifier, key: string, validator: Validator): Promise<boolean> {
    const { ownKeys, store } = this.deps;
    if ((await store.evidence.isOwnKey(key)) || (await store.evidence.isOwnKey(validator.signer))) return true;
    const own = await Promise.all(ownKeys.map((ownKey) => verifier.validatorOf(ownKey)));
    return own.some(({ account }) => account === validator.account);
  }

  private async open(): Promise<readonly Evidence[]> {
    return (await this.deps.store.evidence.all()).filter(({ status }) => status === "open");
  }

  /** Sets the metrics from the store, so that they also show what was found before a restart or by another process. */
  private publish(all: readonly Evidence[]): void {
    const { metrics } = this.deps;
    metrics.evidenceOpen.reset();
    metrics.evidenceFound.reset();
    for (const { validator, offense, isOwn, status, foundAt } of all) {
      const labels = { validator, offense, own: `${isOwn}` };
      metrics.evidenceOpen.set(labels, status === "open" ? 1 : 0);
      metrics.evidenceFound.set(labels, Math.floor(foundAt / 1_000));
    }
  }
}

/**
 * Looks for an offense among the statements of one signing key.
 * @param related Further statements of the key, which are used only as the other half of an equivocation.
 */
async function findOffense(
  verifier: Verifier,
  statements: readonly Statement[],
  related: readonly Statement[],
  known: LaneExcerpt | undefined,
): Promise<Findings> {
  const liable: Statement[] = [];
  const cleared: Statement[] = [];
  const canonical: Statement[] = [];
  for (const statement of [...related, ...statements]) {
    const liability = await verifier.isLiable(statement);
    if (liability === "yes") liable.push(statement);
    else if (liability === "no" && statements.includes(statement)) cleared.push(statement);
  }
  // Prefer an equivocation, because its proof does not depend on the state of a lane.
  const [equivocation] = equivocations(liable);
  if (equivocation !== undefined) return { offense: equivocation, cleared, isIncomplete: false };
  let isIncomplete = false;
  for (const statement of liable.filter((each) => statements.includes(each))) {
    const verdict = await verifier.verify(statement, known);
    if (typeof verdict === "object") return { offense: verdict, cleared, isIncomplete };
    if (verdict === "cleared") cleared.push(statement);
    else if (verdict === "unknown") isIncomplete = true;
    else if ("certificate" in statement) canonical.push(statement);
  }
  // A fraud proof that rolls back any of these batches also rolls back the newest, so its certificate is enough.
  const older = canonical.filter((one) => canonical.some((other) => batchNumber(other) > batchNumber(one)));
  return { offense: undefined, cleared: [...cleared, ...older], isIncomplete };
}

const batchNumber = (statement: Statement): bigint => ("certificate" in statement ? statement.certificate.number : 0n);
