import type { KnownErrorName } from "../../../../protocol/abi/all";
import type { Simulation } from "../../../../protocol/apps/governance/governanceApi";
import type { ProposalCall } from "../../../../protocol/apps/governance/proposal";
import { ask, type Server } from "../../../../sdk/site/server";
import { Reverted } from "../../chain/reverted";
import { dynamicCode } from "../../ui/userFacingError";

/**
 * The errors that neither an earlier action of the proposal nor a later state can avoid, because they concern only the
 * call's arguments or a time that has passed.
 */
const PERMANENT: readonly string[] = [
  "RevenueNotWhole",
  "FeeOutOfRange",
  "NodeShareOutOfRange",
  "UnknownPhase",
  "PhaseBegun",
  "NoticeTooShort",
  "ComplaintTooOld",
  "ERC20InvalidReceiver",
  "OwnableInvalidOwner",
] satisfies KnownErrorName[];

export const isPermanent = ({ code }: Reverted): boolean => PERMANENT.includes(code);

/**
 * The most recently queued simulation request. Requests are sent one at a time, because the indexer allows each client
 * only a few pending simulations.
 */
let lastSimulation: Promise<unknown> = Promise.resolve();

/** Simulates one call of a proposal on the current state. Returns its revert, or undefined if it succeeds. */
export async function revertOf(server: Server, { to, data }: ProposalCall): Promise<Reverted | undefined> {
  const asking = lastSimulation.then(() => ask<Simulation>(server, `/api/governor/simulation?to=${to}&data=${data}`));
  lastSimulation = asking.catch(() => undefined);
  const { succeeds, error } = await asking;
  if (succeeds) return undefined;
  return new Reverted(error === undefined ? undefined : dynamicCode(error));
}

/**
 * Checks that each call can succeed at some point. A call that cannot be simulated passes, so that an outage of the
 * indexer does not prevent proposals.
 * @throws Reverted if a call can never succeed.
 */
export async function requirePossible(server: Server, calls: readonly ProposalCall[]): Promise<void> {
  for (const call of calls) {
    const reverted = await revertOf(server, call).catch(() => undefined);
    if (reverted !== undefined && isPermanent(reverted)) throw reverted;
  }
}
