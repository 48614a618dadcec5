import { ZeroHash, id as hashOf } from "ethers";
import { TaskError } from "../taskError";

/** The roles that a token's admin grants. A lockbox has only a linker and a pauser. */
export const TOKEN_ROLES = ["banker", "freezer", "linker", "pauser"] as const;
export type GrantedRole = (typeof TOKEN_ROLES)[number];
export type TokenRole = GrantedRole | "admin";

/** Returns the name of a role's constant in the contract, such as `FREEZER_ROLE`. */
export const constantOf = (role: TokenRole): string =>
  role === "admin" ? "DEFAULT_ADMIN_ROLE" : `${role.toUpperCase()}_ROLE`;

/** Returns a role's ID in the contract. */
export const roleIdOf = (role: TokenRole): string => (role === "admin" ? ZeroHash : hashOf(constantOf(role)));

/** Parses the value of `--role`. */
export function parseTokenRole(text: string): GrantedRole {
  const role = TOKEN_ROLES.find((each) => each === text);
  if (role === undefined) throw new TaskError(`--role: expected one of ${TOKEN_ROLES.join(", ")}.`);
  return role;
}
