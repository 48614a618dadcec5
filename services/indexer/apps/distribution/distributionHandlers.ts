import type { DistributionsAbi } from "../../../../protocol/abi/distributions";
import type { QSCAbi } from "../../../../protocol/abi/qsc";
import type { QSCFactoryAbi } from "../../../../protocol/abi/qscFactory";
import type { Handlers, Occurrence } from "../../handlers/handler";

/**
 * Event handlers for `Distributions`. A declared distribution is only the issuer's claim. It is marked as filled only
 * if the token's constructor issued exactly the declared allocations, in the declared order. The constructor's events
 * come before `QSCCreated`.
 */
export const DISTRIBUTION_HANDLERS: Handlers<DistributionsAbi> = {
  DistributionDeclared({ changes, chainId, args, text }) {
    const allocations = args.allocations.map((row, at) => ({
      ...row,
      holder: args.holders[at] as string,
      start: Number(row.start),
      duration: Number(row.duration),
      cliff: Number(row.cliff),
    }));
    changes.set("distribution", `${chainId}:${text("token")}`, { state: "none", allocations, matched: 0 });
  },
};

/**
 * Event handlers for `QSCFactory`. `QSCCreated` ends the comparison of a token's initial issuance with its declared
 * distribution, and marks the distribution as filled or broken.
 */
export const CREATION_HANDLERS: Handlers<QSCFactoryAbi> = {
  QSCCreated: ({ changes, chainId, text }) =>
    changes.update("distribution", `${chainId}:${text("token")}`, (known) => {
      if (known?.state !== "none") return known;
      return { ...known, state: known.matched === known.allocations.length ? "filled" : "broken" };
    }),
};

/** Handlers of `QSC`. */
export const ISSUE_HANDLERS: Handlers<QSCAbi> = { Issued: matchAllocation };

/** Compares an `Issued` event of a token's constructor with the next declared allocation. */
function matchAllocation({ changes, chainId, emitter, text }: Occurrence<"to" | "amount">): void {
  changes.update("distribution", `${chainId}:${emitter}`, (known) => {
    if (known?.state !== "none") return known;
    const next = known.allocations[known.matched];
    const isDeclared = next?.holder === text("to") && next.amount === text("amount");
    return isDeclared ? { ...known, matched: known.matched + 1 } : { ...known, state: "broken" };
  });
}
