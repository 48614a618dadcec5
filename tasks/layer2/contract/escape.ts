import { createRequire } from "node:module";
import { task } from "hardhat/config";
import type { RollupContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { servedAt } from "../../../relayer/layer2/contract/servedAt";
import { formatTime } from "../../explain";
import { openRollup } from "../layer2";
import { TaskError } from "../../taskError";
import { withExplainedErrors, openSession, type Session } from "../../session";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { RPC_URLS_HELP, NODE_HELP, withChainData, type ChainDataArgs } from "./chainData";
import type * as reexecutionModule from "./reexecution";
import type * as escapePaymentsModule from "./escapePayments";

/** Loads a module when the task runs. In a task, `import()` cannot load TypeScript. */
const load = createRequire(__filename);

interface EscapeArgs extends CommonArgs, ChainDataArgs {
  readonly account?: string;
  readonly all?: boolean;
  readonly dryRun?: boolean;
}

/** Leaves and entries that one run pays. */
export interface Escaped {
  /** Leaves of the last final state. */
  readonly leaves: readonly number[];
  /** Entries of the queue that layer 2 never took. */
  readonly entries: readonly bigint[];
}

withCommonParams(
  task("layer2:escape", "Pays what an account has on a layer 2 that nobody serves any more, from chain data alone"),
)
  .addOptionalParam("account", "Whose leaves are paid, from whoever sends; default: those of the account that sends")
  .addFlag("all", "Pay everybody, and the earnings of games and markets")
  .addOptionalParam("rpcUrls", RPC_URLS_HELP)
  .addOptionalParam("node", NODE_HELP)
  .addFlag("dryRun", "Send nothing: only say what would be paid")
  .setAction(async (args: EscapeArgs, hre): Promise<Escaped> => {
    const session = await openSession(hre, args);
    const contracts = await openRollup(session);
    if (args.all === true && args.account !== undefined) throw new TaskError("name --account or --all, not both");
    const named = args.account === undefined ? undefined : await session.account("account", args.account);
    const owner = args.all === true ? undefined : (named ?? (await session.signer()).address);
    await requireEnd(session, contracts);
    const { Reexecution } = load("./reexecution") as typeof reexecutionModule;
    const { end, payLeaves, refund } = load("./escapePayments") as typeof escapePaymentsModule;
    return withChainData(session, contracts, args, async (deps) => {
      session.say("Re-executing layer 2 from what layer 1 has of it");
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
      if (found !== undefined) throw new TaskError("prove that batch false first: layer2:challenge");
      const { replica } = reexecution;
      if (replica === undefined) throw new TypeError("nothing was re-executed");
      const sends = args.dryRun !== true;
      if (sends) await end(session, contracts, replica);
      const scene = { session, contracts, replica, owner };
      const leaves = await payLeaves(scene, sends);
      const { queue, queueLength } = await contracts.rollup.head();
      const waiting = await deps.store.rollup.entries(deps.rollup, queue, queueLength);
      const entries = await refund(scene, waiting, sends);
      if (leaves.length + entries.length === 0) session.say(`Nothing is left there${owner ? ` for ${owner}` : ""}`);
      return { leaves, entries };
    });
  });

/** Refuses while layer 2 is served, or may be served again. */
async function requireEnd(session: Session, { rollup }: RollupContracts): Promise<void> {
  const head = await rollup.head();
  if (head.frozen) return;
  const since = await servedAt(head, rollup);
  if (since === undefined) throw new TaskError("layer 2 is not launched: it has taken no deposit yet");
  const from = since + (await rollup.OPEN_SECONDS()) + (await rollup.CHALLENGE_SECONDS());
  if ((await session.time()) >= from) return;
  throw new TaskError(
    `layer 2 goes on: leave it by layer2:withdraw. Where nobody serves it, it can be ended ${formatTime(from)}`,
  );
}
