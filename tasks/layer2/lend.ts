import { TypedDataEncoder, ZeroAddress, getAddress } from "ethers";
import { task } from "hardhat/config";
import { registeredGame } from "../game/knownIds";
import { parseBps } from "../parseValues";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams } from "../taskParams";
import { LOAN_TYPES, type Loan, type OwnerLoans } from "../../protocol/layer2/loan";
import { l2Domain } from "../../sdk/layer2/l2Domain";
import { formatTime } from "../explain";
import { openLayer2, timeAfter, withSequencer } from "./layer2";
import type { SequencerArgs } from "../sequencerClient";
import { onLayer2 } from "./onLayer2";
import { isDryRun } from "../dryRun/dryRun";

interface LendArgs extends SequencerArgs {
  readonly to?: string;
  readonly game?: string;
  readonly percent: string;
  readonly seconds: string;
}

withSequencer(
  withCommonParams(
    task("layer2:lend", "Delegates part of the layer 2 quota that your staked COS gives you. No COS is transferred"),
  ),
)
  .addParam("percent", "Percentage of the sender's stake whose quota is delegated, such as 2.5")
  .addOptionalParam("to", "Owner who can use the quota")
  .addOptionalParam("game", "ID of the game whose players can use the quota")
  .addOptionalParam("seconds", "Duration in seconds. The delegation cannot be ended early", "604800")
  .setAction(async (args: LendArgs, hre): Promise<Loan> => {
    const session = await openSession(hre, args);
    const { contracts, sequencer } = await openLayer2(session, args);
    if ((args.to === undefined) === (args.game === undefined)) throw new TaskError("Specify either --to or --game.");
    const loan = {
      borrower: args.to === undefined ? ZeroAddress : await session.account("to", args.to),
      gameId: args.game === undefined ? 0n : await registeredGame(session, args.game),
      shareBps: Number(parseBps("percent", args.percent)),
      until: await timeAfter(session, "seconds", args.seconds),
    };
    const to = args.to ?? `the players of game ${loan.gameId}`;
    await session.confirm(`Delegate ${args.percent} % of your layer 2 quota to ${to}, until ${formatTime(loan.until)}`);
    const domain = l2Domain({ chainId: session.chainId, rollup: await contracts.rollup.getAddress() });
    const signer = await session.signer();
    const sign = (): Promise<string> => signer.signTypedData(domain, LOAN_TYPES, loan);
    const signature = isDryRun() ? "0x" : await session.remember(TypedDataEncoder.hash(domain, LOAN_TYPES, loan), sign);
    await onLayer2(() => sequencer.lend(loan, signature));
    session.say("  quota delegated");
    return loan;
  });

withSequencer(
  withCommonParams(
    task("layer2:delegations", "Lists the delegations of layer 2 quota that an owner gave and received"),
  ),
)
  .addOptionalParam("owner", "Owner whose delegations are listed (default: the sender)")
  .setAction(async (args: SequencerArgs & { readonly owner?: string }, hre): Promise<OwnerLoans> => {
    const session = await openSession(hre, args);
    const { sequencer } = await openLayer2(session, args);
    const owner = await session.accountOrSender("owner", args.owner);
    const { given, received } = await onLayer2(() => sequencer.loansOf(owner));
    for (const { borrower, gameId, shareBps, until } of given) {
      const to = gameId === 0n ? getAddress(borrower) : `the players of game ${gameId}`;
      session.say(`Given: ${shareBps / 100} % to ${to}, until ${formatTime(until)}`);
    }
    for (const { lender, shareBps, until } of received) {
      session.say(`Received: ${shareBps / 100} % of the quota of ${getAddress(lender)}, until ${formatTime(until)}`);
    }
    if (given.length + received.length === 0) session.say(`${owner} has no active quota delegations`);
    return { given, received };
  });
