import { ZeroAddress, formatEther } from "ethers";
import { task } from "hardhat/config";
import type { RollupContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { formatTime } from "../../explain";
import { parseNumber } from "../../parseValues";
import { openRollup } from "../layer2";
import { TaskError } from "../../taskError";
import { withExplainedErrors, openSession, type Session } from "../../session";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { continueFromChain, submitFirst } from "../../transactions/submit";
import { RPC_URLS_HELP, NODE_HELP, withChainData, type ChainDataArgs } from "./chainData";
import type { Reexecuted } from "./reexecution";
import type * as reexecutionModule from "./reexecution";
import type * as signerTxManagerModule from "./signerTxManager";
import { receiverOf } from "../../receivers";
import { currentDryRun, isDryRun } from "../../dryRun/dryRun";

/**
 * Loads a module lazily, when the task runs. It uses `require` because `import()` cannot load TypeScript inside a
 * Hardhat task.
 */

interface ChallengeArgs extends CommonArgs, ChainDataArgs {
  readonly batch?: string;
  readonly to?: string;
}

/** Result of checking the batches that can be challenged. */
export interface Challenged {
  /** Number of the last batch that was found valid, or undefined if no batch was checked. */
  readonly validUpTo: bigint | undefined;
  /** The first invalid batch and its first invalid segment, or undefined if none was found. */
  readonly found: { readonly number: bigint; readonly hash: string; readonly segment: number } | undefined;
  /** True if this run proved the batch invalid on chain. */
  readonly isProven: boolean;
  /** The fraud proof reward that this run earned and withdrew, in wei. */
  readonly reward: bigint;
}

/** The range of batches that a run checks. */
interface Range {
  readonly latest: bigint;
  readonly upTo: bigint | undefined;
  readonly isFinal: (postedAt: bigint) => boolean;
}

withCommonParams(
  task("layer2:challenge", "Re-executes layer 2 from layer 1 data, and submits a fraud proof if a batch is invalid"),
)
  .addOptionalParam("batch", "Last batch to check (default: check every batch that can still be challenged)")
  .addOptionalParam("rpcUrls", RPC_URLS_HELP)
  .addOptionalParam("node", NODE_HELP)
  .addOptionalParam("to", "Recipient of the reward (default: the sender)")
  .setAction(async (args: ChallengeArgs, hre): Promise<Challenged> => {
    const session = await openSession(hre, args);
    const contracts = await openRollup(session);
    await continueFromChain(session);
    const range = await openRange(session, contracts, args.batch);
    // Checking the batches is urgent and needs no account, so a dry run goes on without one.
    const prover = isDryRun() ? undefined : (await session.signer()).address;
    const account = prover ?? (await session.signerAtHand().catch(() => undefined))?.address;
    const payout =
      args.to === undefined ? (account ?? "") : await receiverOf(session, "to", args.to, { payment: "native" });
    if (account !== undefined) {
      await withdrawEarlier(session, contracts, account, payout).catch((error: unknown) => {
        if (!(isDryRun() && error instanceof TaskError)) throw error;
        session.say(`The earlier rewards could not be withdrawn: ${error.message}`);
      });
    }
    if (range === undefined) return { validUpTo: undefined, found: undefined, isProven: false, reward: 0n };

    session.say(`Re-executing layer 2 up to batch ${range.upTo ?? range.latest} from layer 1 data`);
    const { reexecuted, reward } = await reexecute(session, contracts, range, args, prover, payout);
    const { validUpTo, found, end } = reexecuted;
    say(session, reexecuted, prover !== undefined);
    const { batch, segment } = found ?? {};
    return {
      validUpTo,
      found: batch === undefined ? undefined : { number: batch.batch.number, hash: batch.hash, segment: segment ?? 0 },
      isProven: end === "proven",
      reward,
    };
  });

/**
 * Determines the range of batches to check, or returns undefined if no batch can be challenged.
 * @throws If layer 2 is frozen, or if the requested batch does not exist or is known to be final.
 */
async function openRange(
  session: Session,
  { rollup }: RollupContracts,
  batch: string | undefined,
): Promise<Range | undefined> {
  const upTo = batch === undefined ? undefined : parseNumber("batch", batch);
  const { number: latest, postedAt, frozen } = await rollup.head();
  const window = await rollup.CHALLENGE_SECONDS();
  const now = await session.time();
  if (upTo !== undefined && upTo > latest) {
    throw new TaskError(`--batch ${upTo}: this batch does not exist. The latest is batch ${latest}.`);
  }
  if (frozen) {
    throw new TaskError("Layer 2 is frozen. Its last batch is final, so fraud proofs are no longer accepted.");
  }
  const isFinal = (posted: bigint): boolean => posted + window <= now;
  if (latest > 0n && !isFinal(postedAt)) return { latest, upTo, isFinal };
  const since = formatTime(postedAt + window);
  if (upTo !== undefined) {
    throw new TaskError(`--batch ${upTo} has been final since ${since} or earlier, so it can no longer be challenged.`);
  }
  const why = latest === 0n ? "no batch has been posted" : `the latest batch, ${latest}, has been final since ${since}`;
  session.say(`Nothing can be challenged: ${why}`);
  return undefined;
}

/** Withdraws any rewards that earlier runs earned but did not withdraw before they stopped. */
async function withdrawEarlier(
  session: Session,
  { rollup }: RollupContracts,
  prover: string,
  payout: string,
): Promise<void> {
  const owed = await rollup.owed(prover, ZeroAddress);
  if (owed === 0n) return;
  const data = rollup.interface.encodeFunctionData("withdraw", [ZeroAddress, payout]);
  const what = `Withdraw ${formatEther(owed)} BNB of rewards from earlier fraud proofs to ${payout}`;
  await submitFirst(session, what, { to: await rollup.getAddress(), data });
}

async function reexecute(
  session: Session,
  contracts: RollupContracts,
  range: Range,
  args: ChallengeArgs,
  prover: string | undefined,
  payout: string,
): Promise<{ readonly reexecuted: Reexecuted; readonly reward: bigint }> {
  // Hardhat loads task modules at startup, so these dependencies are loaded only when they are needed.
  const { Reexecution } = require("./reexecution") as typeof reexecutionModule;
  const { SignerTxManager } = require("./signerTxManager") as typeof signerTxManagerModule;
  return withChainData(session, contracts, args, async (deps) => {
    const txManager = prover === undefined ? undefined : new SignerTxManager(prover, session, contracts, deps.store);
    const plan = { ...range, txManager, payout, say: session.say };
    const reexecuted = await withExplainedErrors(session, () => new Reexecution(deps, plan).run());
    return { reexecuted, reward: txManager?.reward ?? 0n };
  });
}

function say({ say: tell, network }: Session, reexecuted: Reexecuted, sends: boolean): void {
  const { validUpTo, found, transactions, end } = reexecuted;
  if (found === undefined) return tell(`Every batch up to ${validUpTo} is valid (${transactions} transactions)`);
  const { number } = found.batch.batch;
  if (end === "overtaken") {
    return tell(`Batch ${number} has been removed, because someone else proved it invalid first`);
  }
  if (!sends) {
    currentDryRun()?.laterSteps.push("Commit to the fraud proof", "Submit the fraud proof", "Withdraw the reward");
    tell(
      `Nothing was sent. Run this command on ${network} without --dry-run to submit the fraud proof and earn ` +
        "half of the poster's bond.",
    );
  }
}
