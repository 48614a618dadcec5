import { useSignal } from "@preact/signals";
import { parseUnits } from "ethers";
import type { Args, FunctionName } from "../../../../protocol/contractAbi";
import { GATEWAY, type GatewayAbi } from "../../../../protocol/abi/gateway";
import { ITEM_LOCKBOX } from "../../../../protocol/abi/itemLockbox";
import { LOCKBOX } from "../../../../protocol/abi/lockbox";
import { decodeDelivery, encodeDelivery } from "../../../../protocol/crosschain/delivery";
import type { DeliveryCall, WholeMessage } from "../../../../protocol/api/indexerApi";
import { packMessage } from "../../../../protocol/api/indexedMessage";
import type { Call } from "../../chain/chain";
import { server } from "../../chain/networkState";
import { ServerError, ask } from "../../../../sdk/site/server";
import { currentSite } from "../../chain/currentSite";
import { WalletAction } from "../../account/WalletAction";
import { DecimalField } from "../../ui/fields";
import { t } from "../../ui/language";
import { itemTransferOf } from "./itemTransfer";

export type Remedy = "deliver" | "acknowledge" | "topUp" | "retry" | "reclaim";

/** A lane counts fees in millions of wei, which are twelve decimals. */
const AMOUNT = /^\d{1,7}(\.\d{1,12})?$/;

const MESSAGES: Readonly<Record<Remedy, readonly [button: string, explanation: string]>> = {
  deliver: [
    t("Deliver"),
    t(
      "You send it with the published signatures, after those that wait before it. You pay the gas and earn their fees: your wallet page shows them once the result is home.",
    ),
  ],
  acknowledge: [
    t("Send the result"),
    t(
      "You send the signed result to the source. That credits the carrier’s fee, and allows a reclaim after a failure.",
    ),
  ],
  topUp: [t("Top up"), t("Its carrier earns this too. You do not get it back, and it does not lift a pause.")],
  retry: [t("Retry"), t("The gateway calls its recipient again, with your gas.")],
  reclaim: [t("Reclaim"), t("The tokens go back to the holder who sent them, whoever pays for this transaction.")],
};

/** Lets anybody with a wallet do for a message what it waits for. */
export function Help({ remedy, message }: { readonly remedy: Remedy; readonly message: WholeMessage }) {
  const amount = useSignal("0.0001");
  const { id, source, target, sender } = message;
  const toGateway = <Name extends FunctionName<GatewayAbi>>(
    chainId: number,
    name: Name,
    ...args: Args<GatewayAbi, Name>
  ): Call => ({
    chainId,
    to: currentSite.value?.chain(chainId).gateway ?? "",
    data: GATEWAY.encodeFunctionData(name, args),
    errors: [GATEWAY],
  });
  const call = async (account: string): Promise<Call> => {
    const item = itemTransferOf(message);
    if (remedy === "reclaim" && item !== undefined) {
      const data = ITEM_LOCKBOX.encodeFunctionData("reclaim", [id, item.from, target, item.id, item.amount, item.from]);
      return { chainId: source, to: sender, data, errors: [ITEM_LOCKBOX] };
    }
    // A token and a lockbox have the same function.
    if (remedy === "reclaim")
      return { chainId: source, to: sender, data: LOCKBOX.encodeFunctionData("qcpReclaim", [id]), errors: [LOCKBOX] };
    if (remedy === "retry") return toGateway(target, "retry", source, packMessage(message));
    if (remedy === "topUp") {
      if (!AMOUNT.test(amount.value.trim())) throw new ServerError("NOT_A_FEE");
      return { ...toGateway(source, "topUp", id), value: parseUnits(amount.value.trim(), 18) };
    }
    const { chainId, data } = await ask<DeliveryCall>(server, `/api/messages/${id}/delivery?payout=${account}`);
    // Encoded again, so that the index cannot have the wallet sign anything but a delivery that pays its sender.
    const delivery = decodeDelivery(GATEWAY.decodeFunctionData("deliver", data)[0]);
    return toGateway(chainId, "deliver", encodeDelivery({ ...delivery, payout: account }));
  };
  const [label, explanation] = MESSAGES[remedy];
  return (
    <>
      <p>{explanation}</p>
      {remedy === "topUp" && <DecimalField label={t("Coins to add")} value={amount} />}
      <WalletAction label={label} call={call} />
    </>
  );
}
