import type { Provider } from "ethers";
import { connect, type ContractTypes } from "../../deploy/contracts";
import { interoperableAddress, parseInteroperableAddress } from "../../protocol/crosschain/message";
import { timeInWords } from "../explain";
import { networkOf, onOtherChain } from "../otherChain";
import { TaskError } from "../taskError";
import type { Session } from "../session";
import type { Unit } from "./amount";

export interface Arrival {
  readonly chainId: bigint;
  readonly amount: bigint;
  readonly unit: Unit;
  /** The other chain: a network of hardhat.config.ts, or a URL; the configured network of its id where it is not given. */
  readonly target: string | undefined;
}

/** Refuses an exchange that the other chain would not release: it would fail for good, and had to be reclaimed. */
export async function requireArrival(
  session: Session,
  token: ContractTypes["QSC"],
  { chainId, amount, unit, target }: Arrival,
): Promise<void> {
  const [, linked] = await token.getLink(interoperableAddress(chainId, "0x"));
  // The token itself refuses a chain that it is not linked to.
  if (linked === "0x") return;
  const { account: counterpart } = parseInteroperableAddress(linked);
  const named = target ?? networkOf(session, chainId);
  if (named === undefined) {
    const { from } = await token.inboundLimit(chainId);
    if (from === 0n) return;
    throw new TaskError(
      `the token was linked to chain ${chainId} lately: this chain releases it from ${timeInWords(from)} on, and the other one ` +
        "may wait as long. What comes before fails for good. Name that chain by --target to see, or send all the same by --unchecked",
    );
  }
  await onOtherChain(session, { key: "target", named, chainId }, async (provider: Provider) => {
    const there = connect("QSC", counterpart, provider, session.artifacts);
    const { inbound, available, next, from } = await (await there).inboundLimit(session.chainId);
    if (amount <= available) return;
    const takes = `chain ${chainId} releases ${unit.show(available)} now, not ${unit.show(amount)}`;
    if (amount <= inbound.capacity) {
      const seconds = ((amount - available) * inbound.window) / inbound.capacity + 1n;
      throw new TaskError(`--amount: ${takes}: it will from ${timeInWords((await session.time()) + seconds)} on`);
    }
    if (from !== 0n && amount <= next.capacity) {
      throw new TaskError(`--amount: ${takes}: it will from ${timeInWords(from)} on`);
    }
    const most = inbound.capacity > next.capacity ? inbound.capacity : next.capacity;
    throw new TaskError(
      most === 0n
        ? `the token ${counterpart} on chain ${chainId} is not linked to this one: link it there first (qsc:link)`
        : `--amount: ${takes}, and never more than ${unit.show(most)} at once: send it in parts`,
    );
  });
}
