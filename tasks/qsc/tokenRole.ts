import { id as hashOf, type TransactionReceipt } from "ethers";
import type { ContractTypes } from "../../deploy/contracts";
import { printStep, type SafeArgs } from "../role/print";
import type { Session } from "../session";
import { submit, type Call } from "../transactions/submit";

/** The roles that a token's admin grants. A lockbox has only a linker and a pauser. */
export const TOKEN_ROLES = ["banker", "freezer", "linker", "pauser"] as const;
type GrantedRole = (typeof TOKEN_ROLES)[number];
type TokenRole = `${Uppercase<GrantedRole>}_ROLE` | "DEFAULT_ADMIN_ROLE";

/** Returns the name of a role's constant in the contract, such as `FREEZER_ROLE`. */
export const constantOf = (role: GrantedRole) => `${role.toUpperCase()}_ROLE` as TokenRole;
/** Returns a role's ID, which is the hash of that name. */
export const roleIdOf = (role: GrantedRole): string => hashOf(constantOf(role));

/**
 * Sends a call that requires one of the token's own `roles`. If the sender has none of them, prints the call for a
 * member of the first role and returns undefined.
 */
export async function actForTokenRole(
  { session, args }: { readonly session: Session; readonly args: SafeArgs },
  token: ContractTypes["QSC"],
  roles: readonly [TokenRole, ...TokenRole[]],
  what: string,
  data: string,
): Promise<TransactionReceipt | undefined> {
  const call: Call = { to: await token.getAddress(), data };
  const [role] = roles;
  const id = await token[role]();
  const signer = args.safe === undefined ? await session.signerAtHand() : undefined;
  for (const each of signer === undefined ? [] : roles) {
    if (await token.hasRole(await token[each](), signer?.address ?? "")) return submit(session, what, call);
  }

  const admin = await token.defaultAdmin();
  const named = session.from !== undefined && (await token.hasRole(id, session.from)) ? session.from : undefined;
  const member = named ?? ((await token.hasRole(id, admin)) ? admin : undefined);
  const who = member === undefined ? `a holder of ${role}, which the admin ${admin} grants,` : `${member} (${role})`;
  await printStep(session, args, { what, who, account: member ?? admin, when: "calls now", call });
  return undefined;
}
