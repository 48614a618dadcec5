import { task } from "hardhat/config";
import type { RollupContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { servedAt } from "../../../relayer/layer2/contract/servedAt";
import { formatTime } from "../../explain";
import { openRollup } from "../layer2";
import { TaskError } from "../../taskError";
import { withExplainedErrors, openSession, type Session } from "../../session";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { runOf } from "../../taskRun";
import { continueFromChain } from "../../transactions/submit";
import { RPC_URLS_HELP, NODE_HELP, withChainData, type ChainDataArgs } from "./chainData";
import type * as reexecutionModule from "./reexecution";
import type * as escapePaymentsModule from "./escapePayments";

/**
 * Loads a module lazily, when the task runs. It uses `require` because `import()` cannot load TypeScript inside a
 * Hardhat task.
 */

interface EscapeArgs extends CommonArgs, ChainDataArgs {
  readonly account?: string;
  readonly all?: boolean;
}

/** The result of `layer2:escape`: the state leaves and L1 queue entries that one run paid out. */
export interface Escaped {
  /** Indexes of the paid leaves in the last final state. */
  readonly leaves: readonly number[];
  /** Numbers of the refunded L1 queue entries, which layer 2 never processed. */
  readonly entries: readonly bigint[];
}

withCommonParams(
  task(
    "layer2:escape",
    "Recovers funds when layer 2 has stopped (the escape hatch). Freezes the rollup if needed, and uses " +
      "only layer 1 data",
  ),
)
  .addOptionalParam("account", "Owner whose funds are paid out. Anyone can send the transactions (default: the sender)")
  .addFlag("all", "Pay out all accounts, and the earnings of games and markets")
  .addOptionalParam("rpcUrls", RPC_URLS_HELP)
  .addOptionalParam("node", NODE_HELP)
  .setAction(async (args: EscapeArgs, hre): Promise<Escaped> => {
    const session = await openSession(hre, args);
    const contracts = await openRollup(session);
    if (args.all === true && args.account !== undefined) {
      throw new TaskError("Specify either --account or --all, not both.");
    }
    const named = args.account === undefined ? undefined : await session.account("account", args.account);
    const owner = args.all === true ? undefined : (named ?? (await session.signer()).address);
    await continueFromChain(session);
    await requireEnd(session, contracts);
    const { Reexecution } = require("./reexecution") as typeof reexecutionModule;
    const { end, payLeaves, refund } = require("./escapePayments") as typeof escapePaymentsModule;
    return withChainData(session, contracts, args, async (deps) => {
      session.say("Re-executing layer 2 from layer 1 data");
      const { number: latest } = await contracts.rollup.head();
      const plan = {
        upTo: undefined,
        latest,
        isFinal: () => false,
        txManager: undefined,
        payout: "",
        say: session.say,
      };
      const reexecution = new Reexecution({ ...deps, provesFinal: true }, plan);
      const { found } = await withExplainedErrors(session, () => reexecution.run());
      if (found !== undefined) {
        throw new TaskError(
          "Cannot escape while an invalid batch is posted. Prove it invalid with layer2:challenge first.",
        );
      }
      const { replica } = reexecution;
      if (replica === undefined) throw new TypeError("The re-execution produced no layer 2 state");
      runOf(hre).resume = "You can run this command again later. It skips everything that has been paid.";
      const failures: string[] = [];
      const scene = { session, contracts, replica, owner, failures };
      await end(scene);
      const leaves = await payLeaves(scene);
      const { queue, queueLength } = await contracts.rollup.head();
      const waiting = await deps.store.rollup.entries(deps.rollup, queue, queueLength);
      const entries = await refund(scene, waiting);
      if (failures.length > 0) {
        throw new TaskError(
          ["These payments did not arrive, so their funds stay in the vault:", ...failures].join("\n  "),
        );
      }
      if (leaves.length + entries.length === 0) {
        session.say(
          `Nothing is left to claim${owner ? ` for ${owner}` : ""}. If an earlier transfer failed, ` +
            `payouts --from ${owner ?? "<account>"} shows what the vault still owes.`,
        );
      }
      return { leaves, entries };
    });
  });

/** Throws unless layer 2 is frozen, or has gone without a batch for long enough that it can be frozen. */
async function requireEnd(session: Session, { rollup }: RollupContracts): Promise<void> {
  const head = await rollup.head();
  if (head.frozen) return;
  const since = await servedAt(head, rollup);
  if (since === undefined) {
    throw new TaskError("Layer 2 has not launched and has accepted no deposits, so there is nothing to recover.");
  }
  const from = since + (await rollup.OPEN_SECONDS()) + (await rollup.CHALLENGE_SECONDS());
  if ((await session.time()) >= from) return;
  throw new TaskError(
    "Layer 2 is not frozen, so use layer2:withdraw instead. If no more batches are posted, it can be " +
      `frozen from ${formatTime(from)}.`,
  );
}
