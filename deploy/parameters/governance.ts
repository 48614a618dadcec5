import type { GovernorKind } from "../../protocol/governance/proposal";
import { refuse } from "../deploymentError";
import type { EnvironmentReader } from "./environment";
import { DAY, MINUTE } from "./time";
import { COS } from "./token";

/** `GovernorRules` of the contract, which never change. Amounts are wei of COS. */
export interface GovernorRules {
  readonly threshold: bigint;
  readonly quorum: bigint;
  readonly waitSeconds: bigint;
  readonly voteSeconds: bigint;
  readonly answerSeconds: bigint;
  readonly delaySeconds: bigint;
  readonly odds: bigint;
  readonly guarded: boolean;
}

/** The two governors, on the home chain. */
export type GovernanceParameters = Readonly<Record<GovernorKind, GovernorRules>>;

const MILLION = 1_000_000n * COS;
/** A hand-over needs three quorums locked; the supply is a billion. */
const MOST_QUORUM = 300n * MILLION;

/** The white papers name no figure. A constitutional delay of a week lets an open-ended pledge leave first. */
export const GOVERNANCE: GovernanceParameters = {
  ordinary: {
    ...{ threshold: MILLION, quorum: 10n * MILLION, odds: 1n, guarded: true },
    ...{ waitSeconds: DAY, voteSeconds: 5n * DAY, answerSeconds: DAY, delaySeconds: 2n * DAY },
  },
  constitutional: {
    ...{ threshold: 5n * MILLION, quorum: 50n * MILLION, odds: 2n, guarded: false },
    ...{ waitSeconds: 2n * DAY, voteSeconds: 14n * DAY, answerSeconds: DAY, delaySeconds: 7n * DAY },
  },
};

/** Minutes, and a thousandth of the amounts: one gift of the faucet is an ordinary quorum. */
const local = (live: GovernorRules, voteMinutes: bigint): GovernorRules => ({
  ...{ ...live, threshold: live.threshold / 1_000n, quorum: live.quorum / 1_000n },
  ...{ waitSeconds: 15n, voteSeconds: voteMinutes * MINUTE, answerSeconds: 20n, delaySeconds: MINUTE },
});

export const LOCAL_GOVERNANCE: GovernanceParameters = {
  ordinary: local(GOVERNANCE.ordinary, 3n),
  constitutional: local(GOVERNANCE.constitutional, 5n),
};

/** Reads `ORDINARY_GOVERNOR` and `CONSTITUTIONAL_GOVERNOR`, each `threshold:quorum:wait:vote:delay` in whole COS and days. */
export function readGovernance(read: EnvironmentReader): GovernanceParameters {
  const rulesOf = (kind: GovernorKind): GovernorRules => {
    const key = `${kind.toUpperCase()}_GOVERNOR`;
    const given = read.integers(key, "threshold", "quorum", "wait", "vote", "delay");
    if (given === undefined) return GOVERNANCE[kind];
    const { threshold, quorum, wait, vote, delay } = given;
    const areDays = [wait, vote, delay].every((days) => days >= 1n && days <= 30n);
    if (!areDays || threshold === 0n || threshold > quorum || quorum * COS > MOST_QUORUM) {
      refuse(key, "give 0 < threshold <= quorum <= 300000000 COS, and 1 to 30 days for wait, vote and delay");
    }
    return {
      ...{ ...GOVERNANCE[kind], threshold: threshold * COS, quorum: quorum * COS },
      ...{ waitSeconds: wait * DAY, voteSeconds: vote * DAY, delaySeconds: delay * DAY },
    };
  };
  return { ordinary: rulesOf("ordinary"), constitutional: rulesOf("constitutional") };
}
