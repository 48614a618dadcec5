import { toQuantity, toUtf8Bytes } from "ethers";
import { config, ethers } from "hardhat";
import type { HttpNetworkConfig } from "hardhat/types";
import { ECHO } from "../../../../protocol/abi/echo";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import { interoperableAddress } from "../../../../protocol/crosschain/message";
import type { Scenario } from "../../harness/scenario";
import { SENDER, onHome, type HomeStage } from "../home";
import { SECOND_CHAIN, startSecondChain, type SecondChain } from "./secondChain";

const text = "Hello";

/** Makes the second chain the network `custom`, as the settings `CUSTOM_*` do. */
function configure({ onClose }: HomeStage, { node, file }: SecondChain): void {
  const networks = { ...config.networks };
  const { CUSTOM_DEPLOYMENT: previous } = process.env;
  const custom: HttpNetworkConfig = { ...networks.localhost, url: node.url, chainId: node.chainId };
  config.networks.custom = custom;
  process.env.CUSTOM_DEPLOYMENT = file;
  onClose(async () => {
    config.networks = networks;
    if (previous === undefined) delete process.env.CUSTOM_DEPLOYMENT;
    else process.env.CUSTOM_DEPLOYMENT = previous;
  });
}

/** Carries the lane's first message to the second chain, and its result back. */
class Relayer {
  private snapshot: unknown;
  private relaying: Promise<void> | undefined;

  constructor(
    private readonly homeGateway: string,
    private readonly second: SecondChain,
    private readonly result: "succeeded" | "failed",
  ) {}

  async reset(): Promise<void> {
    if (this.snapshot !== undefined) await this.second.node.rpc("evm_revert", [this.snapshot]);
    this.snapshot = await this.second.node.rpc("evm_snapshot");
    this.relaying = undefined;
  }

  /** Does nothing until the message has been mined, or once it has been relayed. */
  async relay(): Promise<void> {
    const topics = [GATEWAY.getEvent("MessageSent").topicHash];
    const [sent] = await ethers.provider.getLogs({ address: this.homeGateway, topics, fromBlock: 0 });
    if (sent !== undefined) this.relaying ??= this.deliver(GATEWAY.decodeEventLog("MessageSent", sent).sendId);
    await this.relaying;
  }

  private async deliver(id: string): Promise<void> {
    const { node, deployment } = this.second;
    if (this.result === "succeeded") {
      const from = await deployment.gateway.getAddress();
      const to = deployment.deploymentFile.contracts.Echo?.address;
      const sender = interoperableAddress(31_337n, SENDER);
      const data = ECHO.encodeFunctionData("receiveMessage", [id, sender, toUtf8Bytes(text)]);
      await node.rpc("hardhat_impersonateAccount", [from]);
      await node.rpc("hardhat_setBalance", [from, toQuantity(10n ** 18n)]);
      await node.rpc("eth_sendTransaction", [{ from, to, data }]);
      await node.rpc("evm_mine");
    }
    await this.second.acknowledge(this.result);
  }
}

/** Defines the scenario of a message whose delivery has the given result. */
export function echoing(result: "succeeded" | "failed"): Scenario {
  let relayer: Relayer;
  return onHome("qcp:echo", {
    async args(stage) {
      const second = await startSecondChain(stage, { echo: {} });
      configure(stage, second);
      relayer = new Relayer(await stage.deployment.gateway.getAddress(), second, result);
      await relayer.reset();
      return { text, chain: `${SECOND_CHAIN}` };
    },
    hooks: { reset: () => relayer.reset(), duringPause: () => relayer.relay() },
  });
}

export const ECHO_TASKS: readonly Scenario[] = [echoing("succeeded")];
