import type { RoleDefinition } from "../../../deploy/roles/roles";
import { CONTRACTS } from "../../../deploy/contracts";
import type { Natspec } from "./natspec";

/** Matches a sentence such as "Anyone may call it.", "Only the owner may call it." or "Requires the `X` role." */
const CALLER_SENTENCE =
  /(?<=^|[.:!?)] )(?:Anyone|Only|Requires) (?:[^.]|\.(?! |$))*?\b(?:call|role)(?:[^.]|\.(?! |$))*\./;

/** Returns the sentence of a function's NatSpec that says who may call it, or undefined if there is none. */
export function callerSentence({ text }: Natspec): string | undefined {
  return text.map((paragraph) => CALLER_SENTENCE.exec(paragraph)?.[0]).find((sentence) => sentence !== undefined);
}

/** Returns the name of the role that a deployment assigns to a function of the contract in `source`, if any. */
export function roleOf(roles: readonly RoleDefinition[], source: string, name: string): string | undefined {
  const rows: Readonly<Record<string, { readonly source: string }>> = CONTRACTS;
  return roles.find(({ functions }) =>
    Object.entries<readonly string[]>(functions).some(
      ([contract, names]) => rows[contract]?.source === source && names.includes(name),
    ),
  )?.name;
}
