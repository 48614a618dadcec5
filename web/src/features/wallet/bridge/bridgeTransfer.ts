import type { BridgeQuote } from "../../../../../sdk/bridge/bridgeRoute";
import type { BridgePrice } from "../../../../../sdk/bridge/tokenBridge";
import { SdkError } from "../../../../../sdk/errors";
import { bridgeOf, gatewayOf } from "../../../chain/bridge";
import { callOn, receiverMissingText, type Chain } from "../../../chain/chain";
import { UserFacingError, reworded } from "../../../ui/userFacingError";
import { explain } from "../../../chain/explain";
import { asReverted } from "../../../chain/reverted";
import { nativeTokenOf } from "../../../chain/site";
import type { Funder } from "../../../chain/shortfall";
import { checkSpending, spend, type Spending } from "../../../chain/spend";
import { amountText, exactText, momentText } from "../../../ui/text";
import type { ConnectedAccount } from "../../../chain/transact";
import { t } from "../../../ui/language";
import { clientOf, sentBy, type Route } from "./progress";

/** A transfer at the price that the user was shown. No other price is paid. */
export interface BridgeTransfer extends Route, BridgePrice {
  readonly receiver: string;
  readonly amount: bigint;
}

export const quote = (route: Route): Promise<BridgeQuote> => clientOf(route).quote();

function spendingOf(transfer: BridgeTransfer): Spending {
  const { from, to, receiver, amount, fee } = transfer;
  const bridge = bridgeOf(from);
  const chainId = BigInt(to.chain.chainId);
  return {
    token: from,
    amount,
    label: t("Send {amount} to {name}", { amount: amountText(amount, from), name: to.chain.name }),
    terms: {
      arrives: t("{amount} on {name}", { amount: exactText(amount, to), name: to.chain.name }),
      to: receiver,
      when: t("After the validators sign and deliver the transfer."),
      fee: exactText(fee, nativeTokenOf(from.chain)),
    },
    call: callOn(from.chain, bridge.transfer(chainId, transfer)),
    withPermit: (permit) => callOn(from.chain, bridge.transfer(chainId, transfer, permit)),
  };
}

/**
 * Simulates a transfer on both chains, and throws if either would reject it.
 * @param fund Covers a balance that is too low. See `checkSpending`.
 * @returns The transfer's own price, or a higher one if the delivery needs more gas.
 */
export async function checkBridgeTransfer(
  sender: string,
  transfer: BridgeTransfer,
  fund?: Funder,
): Promise<BridgePrice> {
  const { to, gasLimit, fee } = transfer;
  await checkSpending(sender, spendingOf(transfer), fund);
  const price = await clientOf(transfer)
    .check({ ...transfer, sender })
    .catch(rewordedLaneError(to.chain))
    .catch((error: unknown) => rethrowDeliveryError(transfer, error));
  return price.gasLimit === gasLimit ? { gasLimit, fee } : price;
}

/**
 * Throws if the lane between two chains cannot deliver messages right now, or if the recipient does not exist on the
 * target chain.
 */
export async function requireOpenLane(from: Chain, to: Chain, receiver: string): Promise<void> {
  await gatewayOf(from).requireOpenLane(gatewayOf(to), receiver).catch(rewordedLaneError(to));
}

const rewordedLaneError = (to: Chain) =>
  reworded({
    RECEIVER_NOT_DEPLOYED: receiverMissingText(to),
    SIGNERS_EXPIRED: t("{name} cannot accept messages until its validator set is updated.", { name: to.name }),
  });

/** Rethrows an error. If it says that the target chain would reject the transfer, the new message gives the reason. */
async function rethrowDeliveryError(transfer: BridgeTransfer, error: unknown): Promise<never> {
  if (!(error instanceof SdkError) || error.code !== "DELIVERY_WOULD_FAIL") throw error;
  const { to } = transfer;
  const rejection = asReverted(error.cause);
  const waiting = rejection.code === "InboundLimitExceeded" ? await waitingLimit(transfer) : undefined;
  const reason = waiting ?? (await explain(rejection));
  throw new UserFacingError(
    rejection.code,
    t("This transfer would fail on {name}. {reason}", { name: to.chain.name, reason }),
  );
}

/**
 * If the amount exceeds the full capacity of the target chain's current inbound limit, returns a message that says when
 * the next scheduled limit takes effect. This happens with a newly linked token, which has no capacity yet.
 */
async function waitingLimit({ from, to, amount }: BridgeTransfer): Promise<string | undefined> {
  const { capacity, next } = await bridgeOf(to).inboundLimit(BigInt(from.chain.chainId));
  if (next === undefined || amount <= capacity) return undefined;
  return t("This amount exceeds the current bridge limit. From {time}, the limit is {amount}.", {
    time: momentText(next.from),
    amount: amountText(next.capacity, to),
  });
}

/**
 * Bridges tokens to another chain, after checking that both chains would accept the transfer. Returns the ID of the
 * cross-chain message.
 */
export async function bridgeToken(user: ConnectedAccount, transfer: BridgeTransfer): Promise<string> {
  const { gasLimit } = await checkBridgeTransfer(user.address, transfer, user.fund);
  if (gasLimit !== transfer.gasLimit) {
    const chain = transfer.to.chain.name;
    throw new UserFacingError(
      "MORE_GAS",
      t("This transfer needs more gas on {chain}, so nothing was sent. Review the new fee and try again.", {
        chain,
      }),
    );
  }
  const [sent] = sentBy(user.site, await spend(user, spendingOf(transfer)));
  if (sent === undefined) throw new UserFacingError("FAILED", t("Your wallet’s transaction did not send any tokens."));
  return sent.id;
}
