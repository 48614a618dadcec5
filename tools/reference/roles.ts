import { LIVE_DELAYS } from "../../deploy/parameters";
import { MEMBER_CONTRACTS, ROLES, type DelayName, type RoleDefinition } from "../../deploy/roles/roles";
import { capital, code, pageOf } from "../docs/blocks";

const describeDelay = (delay: DelayName): string =>
  delay === "none" ? "without a delay" : `with a delay of ${LIVE_DELAYS[delay] / 3_600n} hours`;

function roleSection(role: RoleDefinition): readonly string[] {
  const holders = role.members.map(({ member, delay }) => {
    const contract = MEMBER_CONTRACTS[member];
    return `${contract === undefined ? `the ${member}` : code(contract)}, ${describeDelay(delay)}`;
  });
  const functions = Object.entries<readonly string[]>(role.functions).flatMap(([contract, names]) =>
    names.map((name) => code(`${contract}.${name}`)),
  );
  const canceller = ROLES.find(({ id }) => id === role.cancelledBy);
  const facts = [
    `- **ID:** ${role.id}`,
    `- **Held after deployment by:** ${holders.join("; ")}`,
    ...(canceller === undefined ? [] : [`- **Scheduled calls can be cancelled by:** ${code(canceller.name)}`]),
    `- **Functions:** ${functions.join(", ")}`,
  ];
  return [`## ${role.name}`, `${capital(role.purpose)}.`, facts.join("\n")];
}

/** Generates the page of the roles from the table that the deployment applies. */
export function rolesPage(): string {
  return pageOf([
    "# Roles",
    "An OpenZeppelin `AccessManager` assigns each restricted function to one role. `npx hardhat roles` shows the " +
      "current holders on a chain, and [Admin powers](../security/admin-powers.md) explains what each role can do at worst.",
    "The delays are those of a live network. A local chain uses one minute for all of them.",
    ...ROLES.flatMap(roleSection),
  ]);
}
