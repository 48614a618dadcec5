import { toQuantity } from "ethers";
import { contractError, formatRevert, formatTime } from "../explain";
import { TaskError } from "../taskError";
import type { Session } from "../session";
import type { Call } from "./submit";

/** Code of an access manager that lets everybody call everything at once: it answers (true, 0). */
const ADMITS_ALL = "0x600160005260406000f3";
/** Errors whose cause another decision, or a payment, may have removed by then. */
const MAY_CHANGE = /^(ERC20Insufficient(Allowance|Balance)|UnknownLane)$/;

/**
 * Refuses a call that needs a role and could not work at `time`, when its delay is over: it would be found out days later. An
 * endpoint that cannot try a call at another time tries it now, and one that cannot try it at all counts as content.
 */
export async function requireFuture(session: Session, manager: string, call: Call, time: bigint): Promise<void> {
  const { hre, artifacts } = session;
  const request = { from: manager, to: call.to, data: call.data };
  const asRole = { [manager]: { code: ADMITS_ALL } };
  for (const atTime of [[{ time: toQuantity(time) }], []]) {
    try {
      await hre.network.provider.send("eth_call", [request, "latest", asRole, ...atTime]);
      return;
    } catch (error) {
      const reason = await contractError(error, artifacts);
      if (reason === undefined) continue;
      if (MAY_CHANGE.test(reason.name)) return;
      throw new TaskError(
        `at ${formatTime(time)}, when it could be executed, this fails: ${formatRevert(reason)}`,
        error,
      );
    }
  }
}
