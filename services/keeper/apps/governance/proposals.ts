import { toQuantity } from "ethers";
import { STAKE_GOVERNOR } from "../../../../protocol/abi/stakeGovernor";
import type { IndexedProposal, OpenProposals, WholeProposal } from "../../../../protocol/apps/governance/governanceApi";
import { PROPOSAL_STATES, callArguments } from "../../../../protocol/apps/governance/proposal";
import { gasLimitFor } from "../../../../runtime/txManager/fees/gasLimit";
import { requireGasBalance, type KeeperDeps, type KeeperJob } from "../../job";

/**
 * Maximum gas estimate for queueing or executing a proposal. Nobody reimburses the keeper for this gas, but only a
 * proposal that has passed can make the keeper spend it.
 */
const MAX_GAS = 2_000_000n;
/**
 * Delay before a proposal's step (queue or execute) is tried again. It applies after a failed attempt, and also after a
 * sent transaction, because a reorg may undo it.
 */
const PAUSE_MS = 600_000;

export interface ProposalDeps extends Pick<KeeperDeps, "ask" | "request" | "txManager" | "clock" | "log"> {
  /** Address of `StakeGovernor`. */
  readonly governor: string;
}

/** Queues the proposals that have passed, and executes them after their delay. */
export class ProposalKeeper {
  /** For each step of a proposal, the monotonic time before which it is not tried again. */
  private pauses = new Map<string, number>();

  constructor(private readonly deps: ProposalDeps) {}

  /** Checks each open proposal once. It makes no RPC requests unless a proposal is due to be queued or executed. */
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

  /**
   * Tries to queue or execute a proposal. Resolves to `over` if the proposal's on-chain state does not allow that step
   * any more.
   */
  private async attempt(key: string, step: "queue" | "execute", { id }: IndexedProposal, signal: AbortSignal) {
    const { governor: to, ask, request, txManager, log } = this.deps;
    const state = await request(
      "eth_call",
      [{ to, data: STAKE_GOVERNOR.encodeFunctionData("state", [BigInt(id)]) }, "latest"],
      signal,
    );
    // The RPC endpoint may lag behind the indexer.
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
