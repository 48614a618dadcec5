import { isError } from "ethers";
import { connect, type ContractTypes } from "../../deploy/contracts";
import { gasSteps, receiveArguments } from "../../protocol/crosschain/exchange";
import { interoperableAddress, parseInteroperableAddress } from "../../protocol/crosschain/message";
import type { Unit } from "../currency";
import { explain, formatTime } from "../explain";
import { networkOf, onOtherChain } from "../otherChain";
import { TaskError } from "../taskError";
import type { Session } from "../session";

export interface Arrival {
  readonly chainId: bigint;
  readonly sender: string;
  readonly receiver: string;
  readonly amount: bigint;
  /** Least gas of the message. */
  readonly gasLimit: bigint;
  readonly unit: Unit;
  /** The other chain: a network of hardhat.config.ts, or a URL; the configured network of its id where it is not given. */
  readonly target: string | undefined;
}

/**
 * Refuses an exchange that the other chain would not release: it would fail for good, and had to be reclaimed.
 * @returns The gas that its message must name.
 */
export async function requireArrival(session: Session, token: ContractTypes["QSC"], arrival: Arrival): Promise<bigint> {
  const { chainId, gasLimit, target } = arrival;
  const [, linked] = await token.getLink(interoperableAddress(chainId, "0x"));
  // The token itself refuses a chain that it is not linked to.
  if (linked === "0x") return gasLimit;
  const { account: counterpart } = parseInteroperableAddress(linked);
  const named = target ?? networkOf(session, chainId);
  if (named === undefined) {
    const { from } = await token.inboundLimit(chainId);
    if (from === 0n) return gasLimit;
    throw new TaskError(
      `the token was linked to chain ${chainId} lately: this chain releases it from ${formatTime(from)} on, and the other one ` +
        "may wait as long. What comes before fails for good. Name that chain by --target to see, or send all the same by --unchecked",
    );
  }
  const gateway = await connect("Gateway", await token.GATEWAY(), session.provider, session.artifacts);
  const steps = gasSteps(gasLimit, (await gateway.laneState(chainId)).maxGas);
  const message = receiveArguments({ ...arrival, sourceChainId: session.chainId, source: await token.getAddress() });
  return onOtherChain(session, { key: "target", named, chainId }, async (provider) => {
    const there = await connect("QSC", counterpart, provider, session.artifacts);
    await requireRoom(session, there, arrival);
    const from = await there.GATEWAY();
    let rejection: unknown;
    for (const gas of steps) {
      try {
        await there.receiveMessage.staticCall(...message, { from, gasLimit: gas });
        return gas;
      } catch (error) {
        if (!isError(error, "CALL_EXCEPTION")) throw error;
        rejection = error;
      }
    }
    const reason = (await explain(rejection, session.artifacts)) ?? `it fails even with ${steps.at(-1)} gas`;
    throw new TaskError(`chain ${chainId} would not release them: ${reason}`, rejection);
  });
}

/** Refuses an amount above the counterpart's limit, and says when it will fit. */
async function requireRoom(
  session: Session,
  there: ContractTypes["QSC"],
  { chainId, amount, unit }: Arrival,
): Promise<void> {
  const { inbound, available, next, from } = await there.inboundLimit(session.chainId);
  if (amount <= available) return;
  const takes = `chain ${chainId} releases ${unit.show(available)} now, not ${unit.show(amount)}`;
  if (amount <= inbound.capacity) {
    const seconds = ((amount - available) * inbound.window) / inbound.capacity + 1n;
    throw new TaskError(`--amount: ${takes}: it will from ${formatTime((await session.time()) + seconds)} on`);
  }
  if (from !== 0n && amount <= next.capacity) {
    throw new TaskError(`--amount: ${takes}: it will from ${formatTime(from)} on`);
  }
  const max = inbound.capacity > next.capacity ? inbound.capacity : next.capacity;
  throw new TaskError(
    max === 0n
      ? `the token ${await there.getAddress()} on chain ${chainId} is not linked to this one: link it there first (qsc:link)`
      : `--amount: ${takes}, and never more than ${unit.show(max)} at once: send it in parts`,
  );
}
