import { GATEWAY } from "../../protocol/abi/gateway";
import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { decodeCallResult } from "../../runtime/chain/callResult";
import { observeFailure } from "../../runtime/log/observeFailure";
import type { VerifiedBlock } from "../../runtime/ports";
import { targetOf } from "../cassini/lane";
import { chainOf } from "../config/config";
import type { Context, Reader, Role } from "../role/role";
import { keepPruning, type PruningJob, type PruningStep } from "../store/retention/keepPruning";

type Deps = Pick<Context, "config" | "store" | "readers" | "clock" | "log" | "metrics">;

export type ChainPlan = (chainId: bigint, block: VerifiedBlock, signal: AbortSignal) => Promise<readonly PruningStep[]>;

/**
 * Prunes the store's transactions, lanes and rotations. The rollup's tables are pruned by its follower. Each chain and
 * each lane has its own loop, so that an unreachable chain does not stop the pruning of the others.
 * @param beforeTransactions Runs each time before a chain's transactions are pruned, and returns further steps.
 */
export function startPruning(deps: Deps, beforeTransactions?: ChainPlan): Role {
  const { config, store, readers, clock } = deps;
  const loop = (chainId: bigint, plan: PruningJob<VerifiedBlock>["plan"], signal: AbortSignal): Promise<void> =>
    keepPruning(
      {
        plan,
        clock,
        pollMs: chainOf(config, chainId).pollMs,
        finalized: (until) => (readers.get(chainId) as Reader).finalized(until),
        onError: (error) => observeFailure(deps, "pruning", { kind: "failed", error }),
      },
      signal,
    );
  const planChain: ChainPlan = async (chainId, block, signal) => [
    ...((await beforeTransactions?.(chainId, block, signal)) ?? []),
    () => store.retention.pruneTransactions(chainId, block),
  ];
  // A process without roles reads no chain. It leaves pruning to the processes that write to its database.
  const chains = Object.values(config.roles).some(Boolean) ? config.chains : [];
  const lanes = config.roles.attestor || config.roles.deliverer ? config.lanes : [];
  return {
    name: "pruning",
    run: async (signal) => {
      await Promise.all([
        ...chains.map(({ chainId }) => loop(chainId, (block, until) => planChain(chainId, block, until), signal)),
        ...lanes.map((lane) => loop(lane.sourceChainId, (block, until) => planLane(deps, lane, block, until), signal)),
      ]);
    },
  };
}

/** Reads a lane's progress from both gateways. The reads are verified, because a deletion cannot be undone. */
async function planLane(
  { store, readers }: Deps,
  lane: LaneEnds,
  sourceBlock: VerifiedBlock,
  signal: AbortSignal,
): Promise<readonly PruningStep[]> {
  const source = readers.get(lane.sourceChainId) as Reader;
  const target = readers.get(lane.targetChainId) as Reader;
  const ackSeqAt = async (reader: Reader, gateway: string, remote: bigint, block: VerifiedBlock): Promise<bigint> => {
    const response = await reader.callAt(gateway, GATEWAY.encodeFunctionData("laneState", [remote]), block, signal);
    return decodeCallResult(GATEWAY, "laneState", response).ackSeq;
  };
  const targetBlock = await target.finalized(signal);
  const [acknowledged, ackSeq, { epoch }] = await Promise.all([
    ackSeqAt(source, lane.sourceGateway, lane.targetChainId, sourceBlock),
    ackSeqAt(target, lane.targetGateway, lane.sourceChainId, targetBlock),
    target.currentEpoch(lane.targetGateway, targetBlock, signal),
  ]);
  return [
    () => store.retention.pruneLane(lane, { acknowledged, ackSeq, time: sourceBlock.timestamp }),
    () => store.retention.pruneRotations(targetOf(lane), { position: epoch, time: targetBlock.timestamp }),
  ];
}
