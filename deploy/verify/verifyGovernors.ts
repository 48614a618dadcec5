import { GOVERNORS, GOVERNOR_KINDS } from "../../protocol/governance/proposal";
import type { Deployment } from "../deployment";
import { finding, type Finding } from "../finding";

/** Compares the governors with the parameters and the record. Their roles are decisions, like any later ones. */
export async function verifyGovernors({ governors, parameters, record }: Deployment): Promise<readonly Finding[]> {
  if (governors === undefined || parameters.governance === undefined) return [];
  const { AccessManager, COSStaking, Delegation, VestingFactory } = record.contracts;
  const findings: Finding[] = [];
  for (const kind of GOVERNOR_KINDS) {
    const [name, governor] = [GOVERNORS[kind], governors[kind]];
    const rules = await governor.rules();
    findings.push(
      finding(`${name} accessManager`, AccessManager?.address, await governor.accessManager()),
      finding(`${name} PLEDGES`, COSStaking?.address, await governor.PLEDGES()),
      finding(`${name} BONDS`, Delegation?.address, await governor.BONDS()),
      finding(`${name} VESTINGS`, VestingFactory?.address, await governor.VESTINGS()),
      ...Object.entries(parameters.governance[kind]).map(([rule, value]) =>
        finding(`${name} ${rule}`, value, rules[rule as "quorum"]),
      ),
    );
  }
  return findings;
}
