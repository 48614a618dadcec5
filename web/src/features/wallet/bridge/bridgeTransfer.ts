import { EXCHANGE_GAS, gasSteps, receiveArguments } from "../../../../../protocol/crosschain/exchange";
import { interoperableAddress } from "../../../../../protocol/crosschain/message";
import { simulate, timeOf, requireOnBoth, type Chain } from "../../../chain/chain";
import { UserFacingError } from "../../../ui/userFacingError";
import { explain } from "../../../chain/explain";
import { Reverted, asReverted } from "../../../chain/reverted";
import { nativeTokenOf } from "../../../chain/site";
import { checkSpending, spend, type Spending } from "../../../chain/spend";
import { amountText, exactText, momentText } from "../../../ui/text";
import type { ConnectedAccount } from "../../../chain/transact";
import { t } from "../../../ui/language";
import { exchangeOf, gatewayOf, sentBy, type Route } from "./progress";

export interface Price {
  /** Gas that the message names for its delivery. */
  readonly gasLimit: bigint;
  /** Wei of the source chain's coin. */
  readonly fee: bigint;
}

export interface Quote extends Price {
  /** Amount that the target's limit lets in now. */
  readonly available: bigint;
}

/** An exchange at the price that was shown; no other one is paid. */
export interface BridgeTransfer extends Route, Price {
  readonly receiver: string;
  readonly amount: bigint;
}

export async function quote({ from, to }: Route): Promise<Quote> {
  const [fee, { available }] = await Promise.all([
    exchangeOf(from).read("qcpFee", [to.chain.chainId]),
    exchangeOf(to).read("inboundLimit", [from.chain.chainId]),
  ]);
  return { gasLimit: EXCHANGE_GAS, fee, available };
}

function spendingOf({ from, to, receiver, amount, gasLimit, fee }: BridgeTransfer): Spending {
  const args = [interoperableAddress(BigInt(to.chain.chainId), receiver), amount, 0, gasLimit] as const;
  return {
    token: from,
    amount,
    label: t("Send {amount} to {name}", { amount: amountText(amount, from), name: to.chain.name }),
    terms: {
      arrives: t("{amount} on {name}", { amount: exactText(amount, to), name: to.chain.name }),
      to: receiver,
      when: t("Once the validators have signed and delivered it."),
      fee: amountText(fee, nativeTokenOf(from.chain)),
    },
    call: exchangeOf(from).call("qcpExchangeWith", args, fee),
    withPermit: (permit) => exchangeOf(from).call("qcpExchangeWithPermit", [...args, permit], fee),
  };
}

/**
 * Simulates the send on the source, and the delivery on the target. Returns the crossing's own price, or a higher one if the
 * delivery needs more gas. Throws UserFacingError.
 */
export async function checkBridgeTransfer(sender: string, transfer: BridgeTransfer): Promise<Price> {
  const { from, to, receiver, fee } = transfer;
  await checkSpending(sender, spendingOf(transfer));
  const gasLimit = await deliveryGas(sender, transfer, await requireOpenLane(from.chain, to.chain, receiver));
  if (gasLimit === transfer.gasLimit) return { gasLimit, fee };
  return { gasLimit, fee: await exchangeOf(from).read("qcpFeeWith", [to.chain.chainId, gasLimit]) };
}

/** Returns the most gas of a message. Throws UserFacingError if none would arrive now, or the receiver is not there. */
export async function requireOpenLane(from: Chain, to: Chain, receiver: string): Promise<bigint> {
  const target = gatewayOf(to);
  const [outbox, inbox, validUntil, now] = await Promise.all([
    gatewayOf(from).read("laneState", [to.chainId]),
    target.read("laneState", [from.chainId]),
    target.read("currentEpoch").then((epoch) => target.read("epochValidUntil", [epoch])),
    timeOf(to),
    requireOnBoth(from, to, receiver),
  ]);
  if (outbox.paused || inbox.paused) throw new Reverted("LanePaused");
  if (now > validUntil) {
    throw new UserFacingError(
      "EPOCH_OVER",
      t("{name} accepts no messages until its signers are renewed.", { name: to.name }),
    );
  }
  return outbox.maxGas;
}

/** Returns the first gas limit, from the crossing's own to `max`, with which the target accepts it. Throws UserFacingError. */
async function deliveryGas(sender: string, transfer: BridgeTransfer, max: bigint): Promise<bigint> {
  const { from, to, receiver, amount, gasLimit } = transfer;
  const source = { sourceChainId: BigInt(from.chain.chainId), source: exchangeOf(from).address };
  const call = exchangeOf(to).call("receiveMessage", receiveArguments({ ...source, sender, receiver, amount }));
  let rejection = new Reverted(undefined);
  for (const gas of gasSteps(gasLimit, max)) {
    try {
      await simulate(to.chain, { ...call, gas }, to.chain.gateway);
      return gas;
    } catch (error) {
      rejection = asReverted(error);
      // More gas does not lift a pause or a limit.
      if (["EnforcedPause", "InboundLimitExceeded"].includes(rejection.code)) break;
    }
  }
  const waiting = rejection.code === "InboundLimitExceeded" ? await waitingLimit(transfer) : undefined;
  const reason = waiting ?? (await explain(rejection));
  throw new UserFacingError(rejection.code, t("It would fail on {name}. {reason}", { name: to.chain.name, reason }));
}

/** Says when the target's next limit begins, if the present one never admits the amount: a new link has none. */
async function waitingLimit({ from, to, amount }: BridgeTransfer): Promise<string | undefined> {
  const limits = await exchangeOf(to).read("inboundLimit", [from.chain.chainId]);
  if (limits.from === 0n || amount <= limits.inbound.capacity) return undefined;
  return t("That is more than may cross now. From {time} on, up to {amount} may cross.", {
    time: momentText(limits.from),
    amount: amountText(limits.next.capacity, to),
  });
}

/** Sends tokens to another chain if both ends would accept them; returns the id of the message. */
export async function bridgeToken(user: ConnectedAccount, transfer: BridgeTransfer): Promise<string> {
  const { gasLimit } = await checkBridgeTransfer(user.address, transfer);
  if (gasLimit !== transfer.gasLimit) {
    const chain = transfer.to.chain.name;
    throw new UserFacingError(
      "MORE_GAS",
      t("This transfer needs more gas on {chain}. Your tokens have not moved: look at the new fee, and send again.", {
        chain,
      }),
    );
  }
  const [sent] = sentBy(user.site, await spend(user, spendingOf(transfer)));
  if (sent === undefined) throw new UserFacingError("FAILED", t("Your wallet’s transaction has sent no tokens."));
  return sent.id;
}
