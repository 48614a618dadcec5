import { DAY, MINUTE } from "../../protocol/durations";
import type { StakeGovernor, VestingFactory } from "../../typechain-types";
import type { Application } from "../application";
import { typechain, type ContractTable } from "../contractTable";
import { finding } from "../finding";
import type { EnvironmentReader } from "../parameters/environment";
import { COS } from "../parameters/token";

/** The governor contract's `GovernorRules`, which cannot be changed after deployment. Amounts are in wei of COS. */
export interface GovernorRules {
  readonly threshold: bigint;
  readonly quorum: bigint;
  readonly votingDelaySeconds: bigint;
  readonly votingPeriodSeconds: bigint;
  readonly extensionSeconds: bigint;
  readonly delaySeconds: bigint;
}

const MILLION = 1_000_000n * COS;
/**
 * The largest quorum that can be configured. Handing roles over to the governor requires three times the quorum to be
 * staked, and the total supply is one billion COS.
 */
const MAX_QUORUM = 300n * MILLION;

/** The default rules on a live network. */
export const GOVERNANCE: GovernorRules = {
  threshold: MILLION,
  quorum: 10n * MILLION,
  votingDelaySeconds: DAY,
  votingPeriodSeconds: 5n * DAY,
  extensionSeconds: DAY,
  delaySeconds: 2n * DAY,
};

/** On a local network, a vote takes minutes, and the COS from one faucet request is enough for the quorum. */
const LOCAL_GOVERNANCE: GovernorRules = {
  threshold: GOVERNANCE.threshold / 1_000n,
  quorum: GOVERNANCE.quorum / 1_000n,
  votingDelaySeconds: 15n,
  votingPeriodSeconds: 3n * MINUTE,
  extensionSeconds: 20n,
  delaySeconds: MINUTE,
};

/** Reads `GOVERNOR_RULES`, which has the form `threshold:quorum:wait:vote:delay` in whole COS and days. */
function readGovernance(read: EnvironmentReader): GovernorRules {
  const given = read.integers("GOVERNOR_RULES", "threshold", "quorum", "wait", "vote", "delay");
  if (given === undefined) return GOVERNANCE;
  const { threshold, quorum, wait, vote, delay } = given;
  const areDays = [wait, vote, delay].every((days) => days >= 1n && days <= 30n);
  if (!areDays || threshold === 0n || threshold > quorum || quorum * COS > MAX_QUORUM) {
    read.report(
      "GOVERNOR_RULES",
      "must satisfy 0 < threshold <= quorum <= 300000000 COS. The voting delay, voting period and execution " +
        "delay must each be 1 to 30 days.",
    );
  }
  return {
    ...GOVERNANCE,
    threshold: threshold * COS,
    quorum: quorum * COS,
    votingDelaySeconds: wait * DAY,
    votingPeriodSeconds: vote * DAY,
    delaySeconds: delay * DAY,
  };
}

const CONTRACTS = {
  VestingFactory: { source: "contracts/token/VestingFactory.sol", type: typechain<VestingFactory>(), args: () => [] },
  StakeGovernor: {
    source: "contracts/apps/governance/StakeGovernor.sol",
    type: typechain<StakeGovernor>(),
    property: "governor",
    args: ({ AccessManager, COSStaking, Delegation, VestingFactory }, rules) => [
      AccessManager,
      COSStaking,
      Delegation,
      VestingFactory,
      rules,
    ],
  },
} as const satisfies ContractTable<GovernorRules>;

/** Voting by stakers. The governor holds no role until the multisig hands one over. */
export const GOVERNANCE_APP = {
  name: "governance",
  keys: ["GOVERNOR_RULES"],
  read: readGovernance,
  local: LOCAL_GOVERNANCE,
  contracts: CONTRACTS,
  async verify({ addresses, connect }, expected) {
    const governor = await connect(CONTRACTS.StakeGovernor);
    const rules = await governor.rules();
    return [
      finding("StakeGovernor accessManager", addresses.AccessManager, await governor.accessManager()),
      finding("StakeGovernor PLEDGES", addresses.COSStaking, await governor.PLEDGES()),
      finding("StakeGovernor BONDS", addresses.Delegation, await governor.BONDS()),
      finding("StakeGovernor VESTINGS", addresses.VestingFactory, await governor.VESTINGS()),
      ...Object.entries(expected).map(([rule, value]) =>
        finding(`StakeGovernor ${rule}`, value, rules[rule as keyof GovernorRules]),
      ),
    ];
  },
} as const satisfies Application<GovernorRules>;
