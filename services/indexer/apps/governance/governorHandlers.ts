import type { COSStakingAbi } from "../../../../protocol/abi/cosStaking";
import type { DelegationAbi } from "../../../../protocol/abi/delegation";
import type { StakeGovernorAbi } from "../../../../protocol/abi/stakeGovernor";
import { EXPIRY_SECONDS, SUPPORTS, descriptionText, contentOf } from "../../../../protocol/apps/governance/proposal";
import { shorten } from "../../../../protocol/shorten";
import { plus } from "../../entities";
import type { Handlers, Occurrence } from "../../handlers/handler";

const TITLE_CHARACTERS = 120;
const COS = 10n ** 18n;

/** Adds `by`, which may be negative, to an account's voting units. */
function countVotes({ changes, time }: Occurrence, account: string, by: bigint): void {
  changes.update("voter", account, (known) => {
    const units = plus(known?.units, by);
    return units === "0" ? undefined : { units, since: known?.since ?? time };
  });
}

/** Counts a delegation towards the voting units of both the delegator and the validator, who votes for its pool. */
function countBond(event: Occurrence<"validator" | "delegator" | "shares">, sign: bigint): void {
  for (const name of ["delegator", "validator"] as const) {
    countVotes(event, event.text(name), sign * BigInt(event.text("shares")));
  }
}

/** Handlers of `COSStaking` and `Delegation`, which track who has votes. */
export const VOTE_HANDLERS: Handlers<COSStakingAbi | DelegationAbi> = {
  DelegateVotesChanged: (event) =>
    countVotes(event, event.text("delegate"), BigInt(event.text("newVotes")) - BigInt(event.text("previousVotes"))),
  Delegated: (event) => countBond(event, 1n),
  Undelegated: (event) => countBond(event, -1n),
  PoolDeactivated: ({ changes, text }) => changes.set("removedValidator", text("validator"), true),
};

/**
 * Creates the event handlers for `StakeGovernor`. A proposal's `expires_at` is the time after which it can no longer be
 * executed.
 */
export function governorHandlers(): Handlers<StakeGovernorAbi> {
  const idOf = ({ text }: Occurrence<"proposalId">): string => text("proposalId");
  const set = (event: Occurrence<"proposalId">, columns: string, ...values: number[]): void =>
    event.changes.run(`update indexer_proposals set ${columns} where id = ?`, ...values, idOf(event));
  const move = (event: Occurrence<"proposalId">, column: string, time: number): void =>
    set(event, `${column} = ?, expires_at = ?`, time, time + EXPIRY_SECONDS);
  const voted = (event: Occurrence<"proposalId" | "voter" | "support" | "weight">): void => {
    const { changes, text, number } = event;
    changes.set("voted", `${idOf(event)}:${text("voter")}`, true);
    // Overridden votes are not subtracted, so this is at most twice the tally. It is only used for sorting.
    if (SUPPORTS[number("support")] === "for") {
      set(event, "support = support + ?", Number(BigInt(text("weight")) / COS));
    }
  };
  return {
    ProposalCreated(event) {
      const { changes, key, time: created, text, number } = event;
      const [line = ""] = descriptionText(text("description")).split("\n");
      const title = shorten(line, TITLE_CHARACTERS);
      const snapshot = number("voteStart");
      const deadline = number("voteEnd");
      const body = { id: text("proposalId"), proposer: text("proposer"), title, created, snapshot };
      changes.run(
        "insert into indexer_proposals values (?, ?, 0, ?, 0, ?, ?, ?)",

        idOf(event),
        key,
        deadline,
        deadline + EXPIRY_SECONDS,
        JSON.stringify(body),
        JSON.stringify(contentOf(event.data)),
      );
    },
    VoteCast: voted,
    VoteCastWithParams: voted,
    ProposalExtended: (event) => move(event, "deadline", event.number("extendedDeadline")),
    ProposalQueued: (event) => move(event, "eta", event.number("etaSeconds")),
    ProposalExecuted: (event) => set(event, "expires_at = 0"),
    ProposalCanceled: (event) => set(event, "expires_at = 0"),
  };
}
