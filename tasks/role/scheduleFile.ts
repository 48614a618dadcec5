import { readFile, rename, writeFile } from "node:fs/promises";
import { isAddress, isHexString } from "ethers";
import type { DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { describeError } from "../../runtime/errors";
import type { Session } from "../session";

export interface ScheduledCall {
  readonly caller: string;
  readonly target: string;
  readonly data: string;
}

/** The calls that were pending when `role:pending` last ran, and the blocks that its runs have searched without a gap. */
export interface Schedule {
  readonly from: bigint;
  readonly to: bigint;
  readonly calls: readonly ScheduledCall[];
}

const pathOf = ({ deploymentPath }: Session): string => `${deploymentPath}.scheduled`;

/** Identifies an access manager, so that a file from an earlier deployment is not used. */
const managerOf = ({ chainId, contracts: { AccessManager } }: DeploymentFile): string =>
  `${chainId} ${AccessManager?.address} ${AccessManager?.block}`;

const isCall = ({ caller, target, data }: ScheduledCall): boolean =>
  isAddress(caller) && isAddress(target) && isHexString(data, true);

/** Loads the schedule that is stored next to the deployment file. Returns undefined if there is no usable one. */
export async function loadSchedule(session: Session, deploymentFile: DeploymentFile): Promise<Schedule | undefined> {
  try {
    const stored = JSON.parse(await readFile(pathOf(session), "utf8")) as Schedule & { readonly manager: string };
    if (!stored.calls.every(isCall)) throw new Error("it contains an invalid call");
    const schedule = { from: BigInt(stored.from), to: BigInt(stored.to), calls: stored.calls };
    return stored.manager === managerOf(deploymentFile) ? schedule : undefined;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") {
      session.say(`The results of earlier runs in ${pathOf(session)} are ignored: ${describeError(error)}`);
    }
    return undefined;
  }
}

/** Saves the schedule. A failure is only reported, because the list of calls is valid without the file. */
export async function saveSchedule(session: Session, deploymentFile: DeploymentFile, { from, to, calls }: Schedule) {
  const path = pathOf(session);
  const partial = `${session.deploymentPath}.${process.pid}.scheduled`;
  try {
    await writeFile(
      partial,
      JSON.stringify({ manager: managerOf(deploymentFile), from: `${from}`, to: `${to}`, calls }),
    );
    await rename(partial, path);
  } catch (error) {
    session.say(`The next run cannot build on this one, because ${path} was not written: ${describeError(error)}`);
  }
}
