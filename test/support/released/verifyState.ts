import { join } from "node:path";
import type { RecordedChains } from "../../../tools/fixture/fixtureFormat";
import { listenForRpc } from "../endpoints/loopback";
import { hardhat, type Outcome } from "../processes/commandLine";
import type { ReleasedNetwork } from "./releasedNetwork";

/** Runs `npx hardhat verify:state` on one of a fixture's chains, with the release's deployment file. */
export async function runVerifyState(network: ReleasedNetwork, name: keyof RecordedChains): Promise<Outcome> {
  const { node } = network.chains[name];
  const { deployment } = network.fixture;
  // On a local chain, the task assigns the roles to the node's first accounts, and the local network uses others.
  const endpoint = await listenForRpc(async ({ method, params }) =>
    method === "eth_accounts" ? deployment.accounts : node.rpc(method, params),
  );
  const environment = {
    ...deployment[name],
    CUSTOM_RPC: endpoint.url,
    CUSTOM_CHAIN_ID: `${node.chainId}`,
    CUSTOM_DEPLOYMENT: join(network.directory, `${name}.json`),
  };
  return hardhat(["verify:state", "--network", "custom", "--no-compile"], environment).finally(() => endpoint.stop());
}
