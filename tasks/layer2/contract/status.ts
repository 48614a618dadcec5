import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { openRollup } from "../layer2";
import { directSequencer, sequencerUrl, type SequencerArgs } from "../../sequencerClient";
import { onLayer2 } from "../onLayer2";
import { formatTime } from "../../explain";
import { openSession } from "../../session";
import { withCommonParams } from "../../taskParams";
import { showRollup, type RollupStatus } from "./showRollup";

interface StatusArgs extends SequencerArgs {
  readonly poster?: string;
}

withCommonParams(
  task("layer2:status", "Shows the status of layer 2: launch, latest batch, L1 queue and sequencer bond"),
)
  .addOptionalParam("sequencer", "URL of a sequencer to query as well (default: SEQUENCER_URL, if set)")
  .addOptionalParam("poster", "Account whose bond to show (default: the sender, if one is configured)")
  .setAction(async (args: StatusArgs, hre): Promise<RollupStatus> => {
    const session = await openSession(hre, args);
    const contracts = await openRollup(session);
    const status = await showRollup(session, contracts);
    const { rollup } = contracts;
    const { say } = session;

    const poster =
      args.poster === undefined
        ? (session.from ?? (await session.signerAtHand())?.address)
        : await session.account("poster", args.poster);
    if (poster !== undefined) {
      const { bond, leavingAt, sequencer } = await rollup.posterOf(poster);
      const role = sequencer ? "a sequencer" : "not a sequencer";
      say(`  ${poster}: ${role}, bond ${formatEther(bond)} of ${formatEther(await rollup.BOND())} BNB`);
      const window = await rollup.CHALLENGE_SECONDS();
      if (leavingAt !== 0n) say(`    leaving; the bond can be withdrawn from ${formatTime(leavingAt + window)}`);
    }

    const baseUrl = sequencerUrl(args);
    if (baseUrl !== undefined) {
      const info = await onLayer2(() => directSequencer(session.waitFor, baseUrl).info());
      say(`Sequencer ${baseUrl}: ${info.pending.transactions} transactions in batch ${info.pending.batch}`);
      say(`  posted ${info.posted}, certified ${info.certified}, final ${info.final}; data in ${info.mode}`);
    }
    return status;
  });
