import type { TransactionReceipt } from "ethers";
import type { LocalNetwork } from "../../../devnet/network";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { mined } from "../../../sdk/chain/mined";
import { PER_TRANSACTION, deployMock, sendThrough } from "../relay/messages";
import type { Contestant, Purpose } from "./contestant";
import { startValidator, type ValidatorOptions } from "./validators";

function purposeOn({ home, remote }: LocalNetwork, receipt: TransactionReceipt): Purpose {
  const isRemote = receipt.provider === remote.provider;
  const { gateway } = (isRemote ? remote : home).deployment;
  if (receipt.to !== gateway.target) return { step: "other", messages: 0 };
  const event = isRemote ? "BatchDelivered" : "ResultRecorded";
  let messages = 0;
  for (const log of receipt.logs) {
    const parsed = gateway.interface.parseLog(log);
    if (parsed?.name === event) messages += Number(parsed.args.last) - Number(parsed.args.first) + 1;
  }
  return { step: isRemote ? "delivery" : "acknowledgment", messages };
}

/**
 * Starts this project's validators.
 * @param checkouts The repository from which each validator runs.
 */
export async function startGameNet(options: ValidatorOptions, checkouts: readonly string[]): Promise<Contestant> {
  const { network } = options;
  const { home, remote } = network;
  const sender = await deployMock(home, "BurstSenderMock");
  const target = await deployMock(remote, "RecipientMock");
  const validators = await Promise.all(checkouts.map((checkout, index) => startValidator(options, checkout, index)));
  const processes = validators.map(({ process }) => process);
  return {
    processes,
    senders: validators.map((validator) => validator.sender),
    hasAcknowledgments: true,
    async send(count, isUrgent) {
      // A message to the gateway itself fails, and a failure is acknowledged at once.
      const address = await (isUrgent ? remote.deployment.gateway : target).getAddress();
      const recipient = interoperableAddress(BigInt(remote.node.chainId), address);
      const sent = [];
      for (let left = count; left > 0; left -= PER_TRANSACTION) {
        sent.push(await sendThrough(sender, home, recipient, Math.min(left, PER_TRANSACTION)));
      }
      return Promise.all(sent.map(mined));
    },
    purposeOf: (receipt) => purposeOn(network, receipt),
    async stop() {
      await Promise.all(processes.map((process) => process.stop()));
    },
  };
}
