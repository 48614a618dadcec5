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
  /** Minimum gas limit of the message. */
  readonly gasLimit: bigint;
  readonly unit: Unit;
  /**
   * The target chain, as a network name from hardhat.config.ts or an RPC URL. Defaults to the network configured for
   * `chainId`.
   */
  readonly target: string | undefined;
}

/**
 * Simulates a bridge transfer on the target chain. Throws if it would fail there, because it would then have to be
 * reclaimed.
 * @returns The gas limit that the message needs.
 */
export async function requireArrival(session: Session, token: ContractTypes["QSC"], arrival: Arrival): Promise<bigint> {
  const { chainId, gasLimit, target } = arrival;
  const [, linked] = await token.getLink(interoperableAddress(chainId, "0x"));
  // The token itself reverts for a chain that it is not linked to.
  if (linked === "0x") return gasLimit;
  const { account: counterpart } = parseInteroperableAddress(linked);
  const named = target ?? networkOf(session, chainId);
  if (named === undefined) {
    const { from } = await token.inboundLimit(chainId);
    if (from === 0n) return gasLimit;
    throw new TaskError(
      `The token was linked to chain ${chainId} recently. This chain accepts incoming transfers only from ` +
        `${formatTime(from)} onward, and the other chain may have the same delay. A transfer that arrives earlier ` +
        "fails permanently. Pass --target to check the other chain, or --unchecked to send anyway.",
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
    throw new TaskError(`The transfer would fail on chain ${chainId}: ${reason}`, rejection);
  });
}

/** Throws if the amount exceeds the counterpart's inbound limit. The error says when the limit will allow it. */
async function requireRoom(
  session: Session,
  there: ContractTypes["QSC"],
  { chainId, amount, unit }: Arrival,
): Promise<void> {
  const { inbound, available, next, from } = await there.inboundLimit(session.chainId);
  if (amount <= available) return;
  const takes = `chain ${chainId} can release only ${unit.show(available)} right now, and you are sending ${unit.show(amount)}`;
  if (amount <= inbound.capacity) {
    const seconds = ((amount - available) * inbound.window) / inbound.capacity + 1n;
    throw new TaskError(
      `--amount exceeds the inbound limit: ${takes}. The limit will allow this amount from ` +
        `${formatTime((await session.time()) + seconds)} onward.`,
    );
  }
  if (from !== 0n && amount <= next.capacity) {
    throw new TaskError(
      `--amount exceeds the inbound limit: ${takes}. The limit will allow this amount from ${formatTime(from)} onward.`,
    );
  }
  const max = inbound.capacity > next.capacity ? inbound.capacity : next.capacity;
  throw new TaskError(
    max === 0n
      ? `The token ${await there.getAddress()} on chain ${chainId} is not linked to this token. Run qsc:link on ` +
          "that chain to link it there first."
      : `--amount exceeds the inbound limit: ${takes}. The limit never allows more than ${unit.show(max)} at once, ` +
          "so send it in parts.",
  );
}
