import { useSignal } from "@preact/signals";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import { ITEM_LOCKBOX } from "../../../../protocol/abi/itemLockbox";
import { decodeDelivery, encodeDelivery } from "../../../../protocol/crosschain/delivery";
import type { DeliveryCall, WholeMessage } from "../../../../protocol/api/indexerApi";
import { packMessage } from "../../../../protocol/api/indexedMessage";
import { bridgeOf, gatewayOf } from "../../chain/bridge";
import { callOn, type Call } from "../../chain/chain";
import { itemUnit } from "../../chain/itemName";
import { server } from "../../chain/networkState";
import { ask } from "../../../../sdk/site/server";
import { currentSite } from "../../chain/currentSite";
import { nativeTokenOf, type Site } from "../../chain/site";
import { SpendableBalance } from "../../account/spendable";
import { WalletAction } from "../../account/WalletAction";
import type { Action } from "../../chain/transact";
import { DecimalField } from "../../ui/fields";
import { t } from "../../ui/language";
import { exactText, isSameAddress } from "../../ui/text";
import { itemTransferOf } from "./itemTransfer";

export type Remedy = "deliver" | "acknowledge" | "topUp" | "retry" | "reclaim";

/** A lane stores fees in units of one million wei, so a fee has at most twelve decimals. */
const FEE_DECIMALS = 12;
const FEE_UNIT_WEI = 1_000_000n;

const MESSAGES: Readonly<Record<Remedy, readonly [button: string, explanation: string]>> = {
  deliver: [
    t("Deliver"),
    t(
      "Deliver this message, and any queued before it, using the published signatures. You pay the gas and earn their fees, which you can claim on the Wallet page after the acknowledgment is relayed.",
    ),
  ],
  acknowledge: [
    t("Send acknowledgment"),
    t(
      "Send the signed acknowledgment to the source chain. This credits the deliverer’s fee and lets a failed transfer be reclaimed.",
    ),
  ],
  topUp: [t("Top up"), t("The extra fee goes to the deliverer. It is not refundable and does not unpause a lane.")],
  retry: [t("Retry"), t("The gateway calls the recipient again. You pay the gas.")],
  reclaim: [t("Reclaim"), t("The tokens return to their original sender, no matter who pays for this transaction.")],
};

/** Describes the tokens or items that a failed transfer returns. */
async function refundText(site: Site, message: WholeMessage): Promise<string> {
  const item = itemTransferOf(message);
  if (item !== undefined) return exactText(BigInt(item.amount), await itemUnit(site, BigInt(item.id)));
  const chain = site.chain(message.source);
  const { amount } = await bridgeOf({ chain, address: message.sender }).refund(message.id);
  const token = site.tokensOn(chain).find(({ exchange }) => isSameAddress(exchange, message.sender));
  return token ? exactText(amount, token) : t("{amount} of an unlisted token’s smallest unit", { amount });
}

/**
 * Lets anyone with a wallet send the transaction that a cross-chain message is waiting for, such as its delivery, a
 * retry or a refund.
 */
export function Help({ remedy, message }: { readonly remedy: Remedy; readonly message: WholeMessage }) {
  const amount = useSignal("0.0001");
  const { id, source, target, sender } = message;
  const call = async (account: string, site: Site): Promise<Call> => {
    const item = itemTransferOf(message);
    if (remedy === "reclaim" && item !== undefined) {
      const data = ITEM_LOCKBOX.encodeFunctionData("reclaim", [id, item.from, target, item.id, item.amount, item.from]);
      return { chainId: source, to: sender, data, errors: [ITEM_LOCKBOX] };
    }
    if (remedy === "reclaim") {
      const chain = site.chain(source);
      return callOn(chain, bridgeOf({ chain, address: sender }).reclaim(id));
    }
    if (remedy === "retry") {
      const chain = site.chain(target);
      return callOn(chain, gatewayOf(chain).retry(BigInt(source), packMessage(message)));
    }
    if (remedy === "topUp") {
      const chain = site.chain(source);
      const { readAmount } = await import("../../ui/typedAmount");
      const fee = readAmount(amount.value, { symbol: chain.nativeSymbol, decimals: FEE_DECIMALS });
      return callOn(chain, gatewayOf(chain).topUp(id, fee * FEE_UNIT_WEI));
    }
    const { chainId, data } = await ask<DeliveryCall>(server, `/api/messages/${id}/delivery?payout=${account}`);
    // Re-encode the call, so that the indexer cannot make the wallet sign anything but a delivery that pays the user.
    const delivery = decodeDelivery(GATEWAY.decodeFunctionData("deliver", data)[0]);
    const own = GATEWAY.encodeFunctionData("deliver", [encodeDelivery({ ...delivery, payout: account })]);
    return { chainId, to: site.chain(chainId).gateway, data: own, errors: [GATEWAY] };
  };
  const [label, explanation] = MESSAGES[remedy];
  const terms = async (site: Site): Promise<Action["terms"]> => ({
    effect: explanation,
    // The review shows a top-up's value as its payment.
    amount: remedy === "reclaim" ? await refundText(site, message) : null,
  });
  const sourceChain = currentSite.value?.chains.find(({ chainId }) => chainId === source);
  return (
    <>
      <p>{explanation}</p>
      {remedy === "topUp" && sourceChain && (
        <>
          <DecimalField label={t("Additional fee in {symbol}", { symbol: sourceChain.nativeSymbol })} value={amount} />
          <SpendableBalance token={nativeTokenOf(sourceChain)} />
        </>
      )}
      <WalletAction label={label} call={call} terms={terms} />
    </>
  );
}
