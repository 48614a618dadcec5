import type { GatewayClient, MessageStatus } from "../../sdk/bridge/gatewayClient";
import { openGateway } from "../openGateway";
import { parseDuration, parseTime } from "../parseValues";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import { poll } from "../waitFor";

/**
 * Parses `--deadline`, which is a time, or a duration from now after a `+`. Returns 0, meaning no deadline, if it is omitted.
 */
export async function parseDeadline(session: Session, deadline: string | undefined): Promise<bigint> {
  if (deadline === undefined) return 0n;
  if (!deadline.startsWith("+")) return parseTime("deadline", deadline);
  return (await session.time()) + parseDuration("deadline", deadline.slice(1));
}

/**
 * Returns the status of a message that was just sent, or false if it has not been acknowledged yet. Neither an RPC
 * error nor a lagging node that does not know the message shows its outcome, so both return false too.
 */
export async function finalStatusOf(
  gateway: Pick<GatewayClient, "status">,
  id: string,
): Promise<MessageStatus | false> {
  const status = await gateway.status(id).catch(() => "unknown" as const);
  return status !== "pending" && status !== "unknown" && status;
}

/**
 * Waits for a bridge transfer's acknowledgment. Throws on timeout, or with the `reclaim` command if the transfer
 * failed.
 */
export async function requireArrived(session: Session, reclaim: string, id: string, seconds: number): Promise<void> {
  const gateway = await openGateway(session);
  const outcome = () => finalStatusOf(gateway, id);
  const status = await session.waitFor("the transfer to arrive", poll(outcome, seconds));
  if (status === false) {
    throw new TaskError(
      `The transfer was not acknowledged within ${seconds} s. It may have arrived, because an acknowledgment can take ` +
        "a minute longer. Check it with qcp:status.",
    );
  }
  if (status !== "succeeded") {
    await session.record.discard();
    throw new TaskError(`The transfer failed on the other chain. To get a refund, run: ${reclaim}`);
  }
  session.say("  arrived");
}
