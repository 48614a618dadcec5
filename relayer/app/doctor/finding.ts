import { withoutCredentials } from "../../../runtime/secretUrl";
import { describeError } from "../../../runtime/errors";
import type { Figures } from "../checks/stateCheck";

/** Result of one check; failed checks and warnings have a `remedy`. */
export interface Finding extends Figures {
  readonly subject: string;
  readonly check: string;
  readonly ok: boolean;
  /** True if the check passed, but needs the operator's attention. */
  readonly isWarning?: boolean;
  readonly detail: string;
  readonly remedy?: string;
}

/**
 * A diagnostic check. It resolves to a description of what it found, or rejects with an error that describes the
 * problem.
 */
export type Check = () => Promise<string>;

export async function find(subject: string, check: string, remedy: string, run: Check): Promise<Finding> {
  try {
    return { subject, check, ok: true, detail: await run() };
  } catch (error) {
    return failedFinding(subject, check, remedy, error);
  }
}

/** Returns the result of a check that has thrown an error. */
export function failedFinding(subject: string, check: string, remedy: string, error: unknown): Finding {
  return { subject, check, ok: false, detail: withoutCredentials(describeError(error)), remedy };
}

/** Remedy for a deployment file that does not match its chain. */
export const wrongDeploymentHint = ({ name }: { readonly name: string }): string =>
  `Set chains[${name}].deployment to this chain's deployment file.`;

export const fail = (message: string): never => {
  throw new Error(message);
};
