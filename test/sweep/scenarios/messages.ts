import { time } from "@nomicfoundation/hardhat-network-helpers";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { encodeMessage } from "../../../protocol/crosschain/message";
import { rotationDigest } from "../../../protocol/crosschain/header";
import { sortSigners } from "../../../protocol/crosschain/quorum";
import { toJson } from "../../../runtime/json";
import type { SentMessage } from "../../../tasks/qcp/send";
import { PAYLOAD, RemoteChain, signDigest } from "../../support/contracts/crosschain";
import { listen } from "../../support/endpoints/loopback";
import { REMOTE_CHAIN, REMOTE_GATEWAY, attesters, deployBusiness } from "../../support/scenes/deployment";
import { expiredRemote, serveAsChain } from "../../tasks/expiredRemote";
import { taskScenarios, type Scenario } from "../harness/scenario";
import { AS_MULTISIG, DAY, onHome, scheduled } from "./home";

const MESSAGE = { chain: `${REMOTE_CHAIN}`, to: REMOTE_GATEWAY, payload: "0x1234", deadline: "+600" };
const FEES = { chain: `${REMOTE_CHAIN}`, base: "9000000", perGas: "100", perByte: "6400" };

/** Returns the simulated chain at the other end of the deployment's lane. */
export async function remoteOf({ gateway }: Deployment): Promise<RemoteChain> {
  return new RemoteChain({ chainId: 31_337n, gateway: await gateway.getAddress() }, REMOTE_CHAIN, REMOTE_GATEWAY);
}

export const MESSAGE_TASKS: readonly Scenario[] = [
  onHome("qcp:add-lane", {
    args: (stage) => scheduled(stage, "qcp:add-lane", { chain: "97", gateway: REMOTE_GATEWAY }),
  }),
  onHome("qcp:fees", { args: (stage) => scheduled(stage, "qcp:fees", FEES) }),
  onHome("qcp:send", { args: () => MESSAGE }),
  onHome("qcp:top-up", {
    args: async ({ run }) => ({ id: (await run<SentMessage>("qcp:send", MESSAGE)).id, amount: "0.5" }),
  }),
  onHome("qcp:retry", {
    async args({ deployment }) {
      const remote = await remoteOf(deployment);
      const receiver = await ethers.deployContract("ReceiverMock");
      const message = remote.send({ recipient: await receiver.getAddress(), payload: PAYLOAD.revert });
      await deployment.gateway.deliver(encodeDelivery(remote.delivery(attesters())));
      await receiver.setHealed(true);
      return { message: encodeMessage(message), chain: `${REMOTE_CHAIN}` };
    },
  }),
  onHome("qcp:rotate", {
    variant: "on the home chain",
    async args() {
      await time.increase(DAY);
      return {};
    },
  }),
];

/** Returns every validator's signature for the epoch after the gateway's current one, as JSON data. */
async function nextRotations(deployment: Deployment): Promise<unknown> {
  const { target } = await remoteOf(deployment);
  const epoch = (await deployment.gateway.currentEpoch()) + 1n;
  const signers = sortSigners(attesters().map(({ address }) => address));
  const rotation = { epoch, validUntil: BigInt((await time.latest()) + DAY), signers };
  const digest = rotationDigest(rotation, target);
  return toJson(
    attesters().map((key) => ({ rotation, target, signer: key.address, signature: signDigest(key, digest) })),
  );
}

const onRemoteChain = taskScenarios(async function remoteChain() {
  return { deployment: await deployBusiness() };
});

export const REMOTE_CHAIN_TASKS: readonly Scenario[] = [
  onRemoteChain("qcp:rotate", {
    variant: "on a remote chain",
    async args({ deployment, onClose }) {
      await time.increase(30);
      const peer = await listen((_request, response) => {
        void nextRotations(deployment).then((rotations) => response.end(JSON.stringify({ rotations })));
      });
      onClose(() => peer.stop());
      return { peerUrls: peer.url };
    },
  }),
  taskScenarios(expiredRemote)("qcp:restore", {
    async args({ run, deployment, onClose }) {
      const home = await serveAsChain(REMOTE_CHAIN);
      onClose(() => home.stop());
      const args = { home: `${REMOTE_CHAIN}`, homeRpc: home.url, ...AS_MULTISIG };
      await run("qcp:restore", args);
      await time.increase(deployment.parameters.delays.timelock);
      return args;
    },
  }),
];
