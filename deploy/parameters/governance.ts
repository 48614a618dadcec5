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
}

const MILLION = 1_000_000n * COS;
/** A hand-over needs three quorums locked; the supply is a billion. */
const MOST_QUORUM = 300n * MILLION;

/** The default rules on a live network. The white papers do not specify any of these values. */
export const GOVERNANCE: GovernorRules = {
  threshold: MILLION,
  quorum: 10n * MILLION,
  waitSeconds: DAY,
  voteSeconds: 5n * DAY,
  answerSeconds: DAY,
  delaySeconds: 2n * DAY,
};

/** On a local network, a vote takes minutes, and the COS from one faucet request is enough for the quorum. */
export const LOCAL_GOVERNANCE: GovernorRules = {
  threshold: GOVERNANCE.threshold / 1_000n,
  quorum: GOVERNANCE.quorum / 1_000n,
  waitSeconds: 15n,
  voteSeconds: 3n * MINUTE,
  answerSeconds: 20n,
  delaySeconds: MINUTE,
};

/** Reads `GOVERNOR_RULES`, which has the form `threshold:quorum:wait:vote:delay` in whole COS and days. */
export function readGovernance(read: EnvironmentReader): GovernorRules {
  const given = read.integers("GOVERNOR_RULES", "threshold", "quorum", "wait", "vote", "delay");
  if (given === undefined) return GOVERNANCE;
  const { threshold, quorum, wait, vote, delay } = given;
  const areDays = [wait, vote, delay].every((days) => days >= 1n && days <= 30n);
  if (!areDays || threshold === 0n || threshold > quorum || quorum * COS > MOST_QUORUM) {
    refuse(
      "GOVERNOR_RULES",
      "give 0 < threshold <= quorum <= 300000000 COS, and 1 to 30 days for wait, vote and delay",
    );
  }
  return {
    ...GOVERNANCE,
    threshold: threshold * COS,
    quorum: quorum * COS,
    waitSeconds: wait * DAY,
    voteSeconds: vote * DAY,
    delaySeconds: delay * DAY,
  };
}
