import type * as z from "zod";
import type { ListedChain } from "../../../../../protocol/api/onchainConfig";
import { shorten } from "../../../../../protocol/shorten";
import { t } from "../../../ui/language";

/** The stages of verification. A `Lie` identifies the stage that detected it. */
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

/** Thrown when data from the server is proven to be false. */
export class Lie extends Error {
  constructor(
    readonly part: Part,
    message: string,
  ) {
    super(message);
  }
}

/** Thrown when data needed for verification is unavailable. */
export class Unavailable extends Error {}

export function check(isTrue: boolean, part: Part, otherwise: string): asserts isTrue {
  if (!isTrue) throw new Lie(part, otherwise);
}

/**
 * Validates a server response against a schema.
 * @throws Lie if the response does not match the schema.
 */
export function parsed<Value>(schema: z.ZodType<Value>, response: unknown): Value {
  const { success, data, error } = schema.safeParse(response);
  if (success) return data;
  throw new Lie(
    "format",
    t("The server’s response has no valid “{path}”.", { path: error.issues[0]?.path.join(".").slice(0, 80) }),
  );
}

/** A trusted BSC block header that announces a validator set. `time` is in Unix seconds. */
export interface TrustedValidators {
  readonly number: number;
  readonly hash: string;
  readonly time: number;
  /**
   * True if the user has confirmed this header's hash against an independent source, or the hash of an earlier
   * validator set from which this one follows.
   */
  readonly isCompared: boolean;
}

/** A trusted signer set, and a time at which it was the current set. */
export interface TrustedSigners {
  readonly epoch: number;
  readonly signers: readonly string[];
  readonly time: number;
}

/** The validator sets and signer sets that this browser trusts, keyed by chain ID. */
export interface Trust {
  readonly validators: Record<number, TrustedValidators>;
  readonly signers: Record<number, TrustedSigners>;
}

/**
 * Maximum age at which a stored set is still trusted. It is shorter than the seven days after which BSC's validators
 * can withdraw their stake.
 */
const TRUST_SECONDS = 5 * 86_400;

export const isFresh = ({ time }: { readonly time: number }, now: number): boolean => now - time <= TRUST_SECONDS;

/** One line of a verification report. */
export type Finding =
  /**
   * A `checked` fact was proven, and a `trusted` fact was assumed without proof. A `progress` line is replaced by the
   * next line.
   */
  | { readonly kind: "checked" | "trusted" | "progress"; readonly text: string }
  /** The validator set that the verification started from. */
  | {
      readonly kind: "start";
      readonly chainId: number;
      readonly name: string;
      readonly isRemembered: boolean;
      readonly set: TrustedValidators;
    };

/**
 * The chains and contracts that verification applies to. They come from the site's configuration, never from the
 * indexer.
 */
export interface ProofSubjects {
  /** Chain ID of the home chain. */
  readonly chainId: number;
  readonly rollup: string;
  readonly chains: readonly Pick<ListedChain, "chainId" | "name" | "gateway">[];
}

/** The context in which verification runs. No server response is trusted without being checked. */
export interface Prover {
  readonly site: ProofSubjects;
  /**
   * Sends a request to the indexer's API, using POST if there is a body.
   * @throws Unavailable if the request fails.
   */
  readonly ask: (path: string, body?: object) => Promise<unknown>;
  /** Waits for about one block. */
  readonly pause: () => Promise<void>;
  readonly report: (finding: Finding) => void;
  /** The trusted validator and signer sets. Verification updates them with the newer sets that it reaches. */
  readonly trust: Trust;
  /** The current time according to this device's clock, in Unix seconds. */
  readonly now: number;
}

export type Verdict =
  | { readonly kind: "true" }
  /**
   * All checks passed, but they depend on a block or a validator set that was reported by the server and not verified.
   */
  | { readonly kind: "consistent" }
  | { readonly kind: "false batch"; readonly segment: number; readonly isProven: boolean }
  | { readonly kind: "lie"; readonly part: Part; readonly text: string }
  | { readonly kind: "unavailable"; readonly text: string };

/**
 * Runs a verification and converts errors to verdicts. A `Lie` gives the verdict `lie`. Any other error, such as one
 * caused by an unreadable response, proves nothing and gives `unavailable`.
 */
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
          : t("A response could not be read ({error}).", { error: shorten(String(error), 200) }),
    };
  }
}
