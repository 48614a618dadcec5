import type { DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { lockboxName } from "../../deploy/deploymentFile/lockboxes";
import { LOCKBOX } from "../../protocol/abi/lockbox";
import type { Call } from "../transactions/submit";
import { formatCall } from "./functions";

/** Formats a call to one of the deployment's lockboxes. Returns undefined for any other call, or a malformed one. */
export function formatLockboxCall({ lockboxes = [] }: DeploymentFile, call: Call): string | undefined {
  const lockbox = lockboxes.find(({ address }) => address === call.to);
  if (lockbox === undefined) return undefined;
  try {
    const fragment = LOCKBOX.dynamic.parseTransaction(call)?.fragment;
    if (fragment === undefined) return undefined;
    return `${formatCall({ contract: "Lockbox", address: call.to, fragment }, call)} on the ${lockboxName(lockbox)}`;
  } catch {
    return undefined;
  }
}
