import { expect } from "chai";

interface Said {
  readonly type: string;
  readonly version?: string;
  readonly signature?: string;
  readonly state?: { readonly version: string };
  readonly agreed?: { readonly state: { readonly version: string }; readonly signatures: readonly string[] };
  readonly pending?: { readonly state: { readonly version: string }; readonly signatures: readonly (string | null)[] };
}

/** Records a participant's sent signatures by version. Signatures are deterministic. */
export class Witness {
  readonly seen = new Map<string, Set<string>>();

  constructor(private readonly participant: number) {}

  /** Notes the signatures in a message, and returns it. */
  note(text: string): string {
    const { type, version, signature, state, agreed, pending } = (JSON.parse(text) as { readonly body: Said }).body;
    const signed = [
      type === "signed" ? [version, signature] : [],
      type === "propose" ? [state?.version, signature] : [],
      [agreed?.state.version, agreed?.signatures[this.participant]],
      [pending?.state.version, pending?.signatures[this.participant]],
    ];
    for (const [of, by] of signed) if (of && by) this.seen.set(of, (this.seen.get(of) ?? new Set()).add(by));
    return text;
  }

  /** Fails if two states of one version were signed. */
  check(): void {
    for (const [version, { size }] of this.seen) expect(size, `signatures of version ${version}`).to.equal(1);
  }
}
