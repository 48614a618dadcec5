import { createHash } from "node:crypto";
import { LRUCache } from "lru-cache";
import { toJson } from "../../runtime/json";
import type { Origin } from "../store/repositories/evidenceRepository";
import type { Statement } from "../store/statement";
import type { EvidenceDeps } from "./evidenceDeps";
import { openVerifier } from "./examiner";
import { isReproduced } from "./ownRecords";
import { recoverStatements, type SignedContent } from "./statements";

/** The number of handled signatures that are remembered, so that a scanner can offer the same ones repeatedly. */
const REMEMBERED_SIGNATURES = 8_192;
const REMEMBERED_KEYS = 256;
/** How long a key counts as slashable. The examiner checks again before it stores evidence. */
const SLASHABLE_MS = 3_600_000;
/** How long a key counts as not slashable, and its signatures are ignored. The key may join a signer set later. */
const NOT_SLASHABLE_MS = 300_000;

/**
 * The result of offering signatures:
 * - `known`: they were handled before, or this relayer has reproduced their content.
 * - `handled`: they were stored as candidates, or dropped because they are not from a slashable validator.
 * - `full`: some must be offered again after the examiner has made room.
 */
export type Offered = "known" | "handled" | "full";

/** Decides which of the signatures that the scanners find become candidates for evidence. */
export class Intake {
  /** The monotonic time until which each offer is ignored, by its hash. */
  private readonly handled = new LRUCache<string, number>({ max: REMEMBERED_SIGNATURES });
  private readonly keys = new LRUCache<string, { readonly isSlashable: boolean; readonly until: number }>({
    max: REMEMBERED_KEYS,
  });

  constructor(private readonly deps: EvidenceDeps) {}

  /** Verifies untrusted signatures, and stores those that could be an offense. */
  async offer(signed: SignedContent, origin: Origin, signal: AbortSignal): Promise<Offered> {
    const id = createHash("sha256")
      .update(JSON.stringify(toJson([origin, signed])))
      .digest("base64");
    const now = this.deps.clock.monotonic();
    if (now < (this.handled.get(id) ?? -Infinity)) return "known";
    if (await isReproduced(this.deps, signed.content)) {
      this.handled.set(id, Infinity);
      return "known";
    }
    const results: string[] = [];
    for (const statement of validStatements(signed)) results.push(await this.add(statement, origin, signal));
    if (results.includes("full")) return "full";
    this.handled.set(id, results.includes("dropped") ? now + NOT_SLASHABLE_MS : Infinity);
    return "handled";
  }

  /** Stores a statement whose signature is already verified, if its key belongs to a slashable validator. */
  async add(statement: Statement, origin: Origin, signal: AbortSignal): Promise<"stored" | "dropped" | "full"> {
    if (!(await this.isSlashable(statement.signer, signal))) return "dropped";
    return (await this.deps.store.evidence.addCandidate(statement, origin)) ? "stored" : "full";
  }

  private async isSlashable(signer: string, signal: AbortSignal): Promise<boolean> {
    const now = this.deps.clock.monotonic();
    const known = this.keys.get(signer);
    if (known !== undefined && now < known.until) return known.isSlashable;
    const verifier = await openVerifier(this.deps, signal);
    const isSlashable = (await verifier.validatorOf(signer)).collateral === "slashable";
    this.keys.set(signer, { isSlashable, until: now + (isSlashable ? SLASHABLE_MS : NOT_SLASHABLE_MS) });
    return isSlashable;
  }
}

function validStatements(signed: SignedContent): readonly Statement[] {
  try {
    return recoverStatements(signed);
  } catch {
    return [];
  }
}
