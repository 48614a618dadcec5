import type { MutualAbi } from "../../../../protocol/abi/mutual";
import type { Handlers, Occurrence } from "../../handlers/handler";

function flow({ subjects, text }: Occurrence<"amount" | "clubId">): void {
  if (text("amount") !== "0") subjects.push(`clubmoney:${text("clubId")}`);
}

/**
 * Event handlers for `Mutual`. Events that move a club's money are indexed under a separate subject, so that they are
 * not buried among its votes.
 */
export const COVER_HANDLERS: Handlers<MutualAbi> = {
  CoverDeposited: flow,
  CoverWithdrawn: flow,
  ClaimShared: flow,
  ClaimSettled: flow,
};
