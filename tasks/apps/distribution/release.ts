import { task } from "hardhat/config";
import { connect } from "../../../deploy/contracts";
import { VESTING } from "../../../protocol/abi/vesting";
import { unitOf } from "../../currency";
import { formatTime } from "../../explain";
import { openToken } from "../../openDeployment";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submitFirst } from "../../transactions/submit";
import { openDistributions } from "./allocations";
import { discardIfReverting } from "../../transactions/discardIfReverting";
import { isDryRun } from "../../dryRun/dryRun";

interface ReleaseArgs extends CommonArgs {
  readonly token: string;
  readonly beneficiary?: string;
}

withCommonParams(task("qsc:release", "Releases vested tokens to a beneficiary of a token's distribution"))
  .addParam("token", "Address or symbol of the token")
  .addOptionalParam("beneficiary", "Address or name of the beneficiary (default: the sender)")
  .setAction(async (args: ReleaseArgs, hre): Promise<{ readonly amount: bigint }> => {
    const session = await openSession(hre, args);
    const distributions = await openDistributions(session);
    const token = await openToken(session, args.token);
    const beneficiary = await session.accountOrSender("beneficiary", args.beneficiary);
    const unit = await unitOf(token);
    const now = await session.time();
    const obstacles: string[] = [];
    let amount = 0n;
    for (const to of await distributions.walletsOf(token)) {
      const wallet = await connect("ContributorsVesting", to, session.provider, session.artifacts);
      if ((await wallet.owner()) !== beneficiary) continue;
      const held = await token.balanceOf(to);
      const released = await wallet["released(address)"](token);
      if (held === 0n) continue;
      const due = (await wallet["vestedAmount(address,uint64)"](token, now)) - released;
      if (due <= 0n) {
        const cliff = await wallet.cliff();
        const end = await wallet.end();
        obstacles.push(
          `${unit.show(held)} ${now < cliff ? "are locked" : "vest"} until ${formatTime(now < cliff ? cliff : end)}`,
        );
      } else if (due > (await token.spendable(to))) {
        obstacles.push(`the issuer has frozen tokens in the vesting wallet ${to}, so ask the issuer to unfreeze them`);
      } else {
        const data = VESTING.encodeFunctionData("release(address)", [await token.getAddress()]);
        const what = `Release at least ${unit.show(due)} from ${to} to ${beneficiary}`;
        await discardIfReverting(session, () => submitFirst(session, what, { to, data }));
        amount += isDryRun() ? due : (await wallet["released(address)"](token)) - released;
      }
    }
    if (amount === 0n) {
      throw new TaskError(
        `There is nothing to release to ${beneficiary}: ` +
          `${obstacles.join("; ") || "no wallet holds this token for that account"}.`,
      );
    }
    if (!isDryRun()) session.say(`  ${unit.show(amount)} released`);
    for (const line of obstacles) session.say(`  ${line}`);
    return { amount };
  });
