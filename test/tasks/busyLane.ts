import { encodeDelivery } from "../../protocol/crosschain/delivery";
import type { Header } from "../../protocol/crosschain/header";
import { RemoteChain, sendBurst } from "../support/contracts/crosschain";
import { REMOTE_CHAIN, REMOTE_GATEWAY, attesters } from "../support/scenes/deployment";
import { postedLayer2 } from "./layer2/postedLayer2";

/** A lane past its first checkpoint both ways, with true headers from before and after that. */
export async function busyLane() {
  const posted = await postedLayer2();
  const { gateway } = posted.deployment;
  const remote = new RemoteChain({ chainId: 31_337n, gateway: await gateway.getAddress() });
  const headers: Header[] = [];
  for (const count of [2, 128, 128, 1]) {
    await sendBurst(gateway, count);
    const from = BigInt(remote.messages.length + 1);
    for (let sent = 0; sent < count; sent++) {
      remote.send({ recipient: REMOTE_GATEWAY, reclaimable: true, deadline: 1n });
    }
    await gateway.deliver(encodeDelivery(remote.delivery(attesters(), { from })), { gasLimit: 16_000_000 });
    const { outSeq: toSeq, outAcc: acc, inSeq: ackSeq, resAcc } = await gateway.laneState(REMOTE_CHAIN);
    headers.push({ source: 31_337n, sourceBlock: toSeq, epoch: 1n, toSeq, acc, ackSeq, resAcc });
  }
  return { ...posted, gateway, remote, early: headers[0]!, late: headers[2]! };
}
