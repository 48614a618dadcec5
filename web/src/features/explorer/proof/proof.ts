import type * as z from "zod";
import type { ListedChain } from "../../../../../protocol/api/onchainConfig";
import { t } from "../../../ui/language";

/** Parts of a proof; a lie is named by the part that finds it. */
export type Part =
  | "format"
  | "subject"
  | "block"
  | "votes"
  | "storage"
  | "hash chain"
  | "signer set"
  | "signatures"
  | "result"
  | "batch"
  | "blob"
  | "inputs";

/** Something that the server said is false. */
export class Lie extends Error {
  constructor(
    readonly part: Part,
    message: string,
  ) {
    super(message);
  }
}

/** Something that a proof needs is not to be had. */
export class Unavailable extends Error {}

export function check(isTrue: boolean, part: Part, otherwise: string): asserts isTrue {
  if (!isTrue) throw new Lie(part, otherwise);
}

/** Parses an answer of the server. Throws Lie. */
export function parsed<Value>(schema: z.ZodType<Value>, response: unknown): Value {
  const { success, data, error } = schema.safeParse(response);
  if (success) return data;
  throw new Lie(
    "format",
    t("The server’s response has no valid “{path}”.", { path: error.issues[0]?.path.join(".").slice(0, 80) }),
  );
}

/** A header that announces BSC's validators, with its time in Unix seconds. */
export interface TrustedValidators {
  readonly number: number;
  readonly hash: string;
  readonly time: number;
  /** True if a person has compared its hash elsewhere, or that of a set which it follows from. */
  readonly isCompared: boolean;
}

/** A signer set, and a time at which it was current. */
export interface TrustedSigners {
  readonly epoch: number;
  readonly signers: readonly string[];
  readonly time: number;
}

/** Sets that a browser has trusted, by chain id. */
export interface Trust {
  readonly validators: Record<number, TrustedValidators>;
  readonly signers: Record<number, TrustedSigners>;
}

/** Age up to which a set is trusted: BSC's validators can take their stake out after seven days. */
const TRUST_SECONDS = 5 * 86_400;

export const isFresh = ({ time }: { readonly time: number }, now: number): boolean => now - time <= TRUST_SECONDS;

/** A line of a proof's report. */
export type Finding =
  /** `checked` was proven; `trusted` was not; `progress` is replaced by the next line. */
  | { readonly kind: "checked" | "trusted" | "progress"; readonly text: string }
  /** The validators that the proof started from. */
  | {
      readonly kind: "start";
      readonly chainId: number;
      readonly name: string;
      readonly isRemembered: boolean;
      readonly set: TrustedValidators;
    };

/** The chains and contracts that proofs are about. They come from the site's description, never from the index. */
export interface ProofSubjects {
  /** Id of the home chain. */
  readonly chainId: number;
  readonly rollup: string;
  readonly chains: readonly Pick<ListedChain, "chainId" | "name" | "gateway">[];
}

/** Everything that a proof uses. No answer is believed. */
export interface Prover {
  readonly site: ProofSubjects;
  /** Asks the index's API; with a body by POST. Throws Unavailable. */
  readonly ask: (path: string, body?: object) => Promise<unknown>;
  /** Waits for about one block. */
  readonly pause: () => Promise<void>;
  readonly report: (finding: Finding) => void;
  /** The proof adds the sets that it reaches. */
  readonly trust: Trust;
  /** Unix seconds by this device's clock. */
  readonly now: number;
}

export type Verdict =
  | { readonly kind: "true" }
  /** All fits, but rests on a block or on validators that only the server has named. */
  | { readonly kind: "consistent" }
  | { readonly kind: "false batch"; readonly segment: number; readonly isProven: boolean }
  | { readonly kind: "lie"; readonly part: Part; readonly text: string }
  | { readonly kind: "unavailable"; readonly text: string };

/** Runs a proof. An answer that makes it throw proves nothing either way. */
export async function verdictOf(prove: () => Promise<Verdict>): Promise<Verdict> {
  try {
    return await prove();
  } catch (error) {
    if (error instanceof Lie) return { kind: "lie", part: error.part, text: error.message };
    return {
      kind: "unavailable",
      text:
        error instanceof Unavailable
          ? error.message
          : t("A response could not be read ({error}).", { error: String(error).slice(0, 200) }),
    };
  }
}
