import type { DistributionsAbi } from "../../../../protocol/abi/distributions";
import type { QSCAbi } from "../../../../protocol/abi/qsc";
import type { QSCFactoryAbi } from "../../../../protocol/abi/qscFactory";
import type { Handlers, Occurrence } from "../../handlers/handler";

/**
 * Handlers of `Distributions`. A declaration is the issuer's word. It counts as filled only if the token's
 * constructor, whose events come before `QSCCreated`, has issued its allocations in their order and nothing else.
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

/** Handlers of `QSCFactory`, which end that comparison. */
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
