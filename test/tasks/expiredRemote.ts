import { time } from "@nomicfoundation/hardhat-network-helpers";
import { toQuantity } from "ethers";
import { ethers } from "hardhat";
import { deploy, type Deployment } from "../../deploy/deployment";
import { publishEpoch } from "../../deploy/operators";
import { listenForRpc, type RpcServer } from "../support/endpoints/loopback";
import { REMOTE_LANE, businessParameters, deployRunningHome, optionsFor, parts } from "../support/scenes/deployment";

export interface ExpiredRemote {
  /** A remote deployment whose signer set has expired. Its lane leads to the home gateway. */
  readonly deployment: Deployment;
  /** The home deployment, which has published epoch 2. It shares the test's chain. */
  readonly home: Deployment;
}

export async function expiredRemote(): Promise<ExpiredRemote> {
  const home = await deployRunningHome();
  const lanes = [{ ...REMOTE_LANE, gateway: await home.gateway.getAddress() }];
  const deployment = await deploy(await optionsFor(await businessParameters({ lanes })));
  await time.increase(8 * 86_400);
  await publishEpoch(home.validatorRegistry!, (await parts()).user);
  return { deployment, home };
}

/** Serves the test's chain under another chain ID. */
export function serveAsChain(chainId: bigint): Promise<RpcServer> {
  return listenForRpc(async ({ method, params = [] }) =>
    method === "eth_chainId" ? toQuantity(chainId) : ethers.provider.send(method, [...params]),
  );
}
