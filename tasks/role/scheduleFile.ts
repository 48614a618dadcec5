import { existsSync } from "node:fs";
import { isAddress, isHexString } from "ethers";
import type { DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { requireDecoded } from "../../protocol/input/text";
import { describeError } from "../../runtime/errors";
import { requireKnownJson } from "../../runtime/version";
import { nodeFileSystem, replaceFile } from "../../sdk/store/fileSystem";
import { readUserText } from "../../sdk/store/userFile";
import type { Session } from "../session";
import { changeFiles } from "../fileChanges";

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

interface StoredSchedule extends Schedule {
  readonly manager: string;
}

const pathOf = ({ deploymentPath }: Session): string => `${deploymentPath}.scheduled`;

/** Identifies an access manager, so that a file from an earlier deployment is not used. */
const managerOf = ({ chainId, contracts: { AccessManager } }: DeploymentFile): string =>
  `${chainId} ${AccessManager?.address} ${AccessManager?.block}`;

const isCall = ({ caller, target, data }: ScheduledCall): boolean =>
  isAddress(caller) && isAddress(target) && isHexString(data, true);

/** Returns undefined if there is no file. Throws if there is one that cannot be read. */
function readSchedule(path: string): StoredSchedule | undefined {
  if (!existsSync(path)) return undefined;
  const text = requireDecoded(readUserText(path, "document"));
  requireKnownJson("The file", text);
  const { manager, from, to, calls } = JSON.parse(text) as StoredSchedule;
  if (!calls.every(isCall)) throw new Error("it contains an invalid call");
  return { manager, from: BigInt(from), to: BigInt(to), calls };
}

/** Loads the schedule that is stored next to the deployment file. Returns undefined if there is no usable one. */
export function loadSchedule(session: Session, deploymentFile: DeploymentFile): Schedule | undefined {
  try {
    const stored = readSchedule(pathOf(session));
    return stored?.manager === managerOf(deploymentFile) ? stored : undefined;
  } catch (error) {
    session.say(
      `The results of earlier runs in ${pathOf(session)} are ignored: ${describeError(error)}\n` +
        "No results are saved until you repair or delete that file.",
    );
    return undefined;
  }
}

/** Saves the schedule. A failure is only reported, because the list of calls is valid without the file. */
export async function saveSchedule(session: Session, deploymentFile: DeploymentFile, { from, to, calls }: Schedule) {
  const path = pathOf(session);
  const text = JSON.stringify({ manager: managerOf(deploymentFile), from: `${from}`, to: `${to}`, calls });
  try {
    // An unreadable file is not replaced, because it may list calls whose logs the RPC provider has pruned.
    readSchedule(path);
    await changeFiles(`update ${path}`, () =>
      replaceFile(nodeFileSystem, path, text, { temporary: `${session.deploymentPath}.${process.pid}.scheduled` }),
    );
  } catch (error) {
    session.say(`The next run cannot build on this one, because ${path} was not written: ${describeError(error)}`);
  }
}
