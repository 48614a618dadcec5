import { toQuantity } from "ethers";
import { contractError, formatRevert, formatTime } from "../explain";
import { TaskError } from "../taskError";
import type { Session } from "../session";
import type { Call } from "./submit";

/** Bytecode of a stub access manager that returns (true, 0), which allows every call without a delay. */
const ADMITS_ALL = "0x600160005260406000f3";
/** Errors that another admin transaction or a payment may resolve before the delay ends. */
const MAY_CHANGE = /^(ERC20Insufficient(Allowance|Balance)|UnknownLane)$/;

/**
 * Throws if a restricted call would revert at `time`, when its delay ends, so that the user does not find out days
 * later. If the RPC endpoint cannot override the time, simulates at the current time. If it cannot simulate at all,
 * skips the check.
 */
export async function requireFuture(session: Session, manager: string, call: Call, time: bigint): Promise<void> {
  const { artifacts } = session;
  const request = { from: manager, to: call.to, data: call.data };
  const asRole = { [manager]: { code: ADMITS_ALL } };
  for (const atTime of [[{ time: toQuantity(time) }], []]) {
    try {
      await session.request("eth_call", [request, "latest", asRole, ...atTime]);
      return;
    } catch (error) {
      const reason = await contractError(error, artifacts);
      if (reason === undefined) continue;
      if (MAY_CHANGE.test(reason.name)) return;
      throw new TaskError(
        `This call would revert at ${formatTime(time)}, when its delay ends: ${formatRevert(reason)}`,
        error,
      );
    }
  }
}
