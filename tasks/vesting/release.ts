import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { RESERVES, VESTING_GROUPS } from "../../deploy/parameters/token";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openCOS } from "../openDeployment";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";

interface ReleaseArgs extends CommonArgs {
  readonly group: string;
}

/** The beneficiary of a reserve is its vault. */
const GROUPS = [...VESTING_GROUPS, ...RESERVES];

withCommonParams(task("vesting:release", "Releases vested COS to a vesting group's beneficiary or to a vault"))
  .addParam("group", `One of ${GROUPS.join(", ")}`)
  .setAction(async (args: ReleaseArgs, hre): Promise<{ readonly beneficiary: string; readonly amount: bigint }> => {
    const session = await openSession(hre, args);
    const group = GROUPS.find((each) => each === args.group);
    if (group === undefined) {
      throw new TaskError(`Invalid --group ${args.group}. Expected one of: ${GROUPS.join(", ")}.`);
    }
    const { cos, vesting, reserves } = await openCOS(session);
    const wallet = { ...vesting, ...reserves }[group];
    const token = await cos.getAddress();
    const beneficiary = await wallet.owner();
    const cliff = await wallet.cliff();
    if ((await session.time()) < cliff) {
      throw new TaskError(`The cliff has not been reached, so nothing is released before ${formatTime(cliff)}.`);
    }
    const before = await cos.balanceOf(beneficiary);
    const held = await cos.balanceOf(wallet);
    const due = await wallet["releasable(address)"](token);
    if (due === 0n) {
      throw new TaskError(
        held === 0n
          ? "All of this group's COS has been released already."
          : "No COS has vested since the last release.",
      );
    }
    const data = wallet.interface.encodeFunctionData("release(address)", [token]);
    const what = `Release ${formatEther(due)} COS, plus whatever vests before the transaction is mined, to ${beneficiary}`;
    await submit(session, what, { to: await wallet.getAddress(), data });
    const receiver = group in reserves ? `${group} vault` : group;
    const amount = (await cos.balanceOf(beneficiary)) - before;
    session.say(
      `  ${formatEther(amount)} COS released to the ${receiver}, ${formatEther(await cos.balanceOf(wallet))} left`,
    );
    return { beneficiary, amount };
  });
