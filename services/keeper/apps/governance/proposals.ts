import { toQuantity } from "ethers";
import { STAKE_GOVERNOR } from "../../../../protocol/abi/stakeGovernor";
import type { IndexedProposal, OpenProposals, WholeProposal } from "../../../../protocol/apps/governance/governanceApi";
import { PROPOSAL_STATES, callArguments } from "../../../../protocol/apps/governance/proposal";
import { gasLimitFor } from "../../../../runtime/txManager/fees/gasLimit";
import { requireGasBalance, type KeeperDeps, type KeeperJob } from "../../job";

/** Highest estimate of a step, which nobody repays. Only a vote that has passed causes one. */
const MAX_GAS = 2_000_000n;
/** Pause after a step that could not be made, and after one that was sent: a reorg may undo it. */
const PAUSE_MS = 600_000;

export interface ProposalDeps extends Pick<KeeperDeps, "ask" | "request" | "txManager" | "clock" | "log"> {
  /** Address of `StakeGovernor`. */
  readonly governor: string;
}

/** Queues the proposals that have passed, and executes them after their delay. */
export class ProposalKeeper {
  /** Monotonic time until which a step is left alone. */
  private pauses = new Map<string, number>();

  constructor(private readonly deps: ProposalDeps) {}

  /** Goes through the open proposals once. It asks no endpoint while no step is due. */
  async round(signal: AbortSignal): Promise<void> {
    const { ask, clock, log } = this.deps;
    const { rows, now } = await ask<OpenProposals>("/open-proposals", signal);
    const pauses = new Map<string, number>();
    for (const proposal of rows) {
      const { id, deadline, eta } = proposal;
      const step = eta === 0 ? "queue" : "execute";
      const name = `${step} ${id}`;
      let until = this.pauses.get(name) ?? 0;
      if (now > Math.max(deadline, eta) && clock.monotonic() >= until) {
        const result = await this.attempt(name, step, proposal, signal);
        until = result === "over" ? Infinity : clock.monotonic() + PAUSE_MS;
        if (result === "fails") log.warn({ id, step }, "proposal skipped because its next step would revert");
      }
      for (const each of [pauses, this.pauses]) each.set(name, until);
    }
    this.pauses = pauses;
  }

  /** Takes a step. Resolves to `over` if the chain has no use for it. */
  private async attempt(key: string, step: "queue" | "execute", { id }: IndexedProposal, signal: AbortSignal) {
    const { governor: to, ask, request, txManager, log } = this.deps;
    const state = await request(
      "eth_call",
      [{ to, data: STAKE_GOVERNOR.encodeFunctionData("state", [BigInt(id)]) }, "latest"],
      signal,
    );
    // The endpoint may be behind the index.
    if (PROPOSAL_STATES[Number(state)] === "active") return "fails";
    if (PROPOSAL_STATES[Number(state)] !== (step === "queue" ? "succeeded" : "queued")) return "over";
    const { calls, descriptionHash } = await ask<WholeProposal>(`/proposals/${id}`, signal);
    const data = STAKE_GOVERNOR.encodeFunctionData(step, [...callArguments(calls), descriptionHash]);
    const simulated = { from: txManager.address, to, data, gas: toQuantity(MAX_GAS) };
    const gas = await request("eth_estimateGas", [simulated], signal).then(
      (hex) => BigInt(`${hex}`),
      () => undefined,
    );
    if (gas === undefined || gas > MAX_GAS) return "fails";
    const gasLimit = gasLimitFor(gas);
    await requireGasBalance(this.deps, gasLimit * (await txManager.prices(signal)).gas, signal);
    const { hash, succeeded } = await txManager.submit({ key, to, data, gasLimit }, signal);
    log.info({ id, step, hash, succeeded }, "proposal transaction sent");
    return "sent";
  }
}

export const PROPOSAL_JOB: KeeperJob = {
  contract: "StakeGovernor",
  open: async (deps, governor) => new ProposalKeeper({ ...deps, governor }),
};
