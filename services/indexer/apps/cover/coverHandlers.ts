import type { MutualAbi } from "../../../../protocol/abi/mutual";
import type { Handlers, Occurrence } from "../../handlers/handler";

function flow({ subjects, text }: Occurrence<"amount" | "clubId">): void {
  if (text("amount") !== "0") subjects.push(`clubmoney:${text("clubId")}`);
}

/** Handlers of `Mutual`. A club's flows of money have a subject of their own, so that votes do not bury them. */
export const COVER_HANDLERS: Handlers<MutualAbi> = {
  CoverDeposited: flow,
  CoverWithdrawn: flow,
  ClaimShared: flow,
  ClaimSettled: flow,
};
