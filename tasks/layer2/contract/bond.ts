import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { requirePoster } from "../../requirePoster";
import { openRollup } from "../layer2";
import { TaskError } from "../../taskError";
import { openSession } from "../../session";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit } from "../../transactions/submit";

withCommonParams(
  task("layer2:bond", "Deposits the sequencer bond that the sender needs to post layer 2 batches"),
).setAction(async (args: CommonArgs, hre): Promise<{ readonly paid: bigint; readonly transaction: string }> => {
  const session = await openSession(hre, args);
  const { rollup } = await openRollup(session);
  const { address } = await session.signer();
  await requirePoster(session, address);
  const required = await rollup.BOND();
  const { bond, leavingAt } = await rollup.posterOf(address);
  if (leavingAt !== 0n) {
    throw new TaskError(
      `${address} has announced that it is leaving, so it cannot pay a bond. Post from another account.`,
    );
  }
  if (bond === required) throw new TaskError(`${address} has already paid its bond of ${formatEther(bond)} BNB.`);
  const value = required - bond;
  const data = rollup.interface.encodeFunctionData("payBond");
  const what =
    `Pay ${formatEther(value)} BNB as the bond of ${address}. The bond is slashed if this account posts an ` +
    "invalid batch";
  const { hash } = await submit(session, what, { to: await rollup.getAddress(), data, value });
  return { paid: value, transaction: hash };
});
