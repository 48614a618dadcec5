import { expect } from "chai";
import { type JsonRpcProvider, Wallet, id, parseEther, toQuantity } from "ethers";
import { deploy } from "../../../../deploy/deployment";
import type { DeploymentEvent } from "../../../../deploy/deploymentRun";
import { localParameters } from "../../../../deploy/parameters";
import { memoryDeploymentStore } from "../../../../deploy/deploymentFile/deploymentFile";
import { ensureCreate2Proxy } from "../../../../deploy/transactions/create2";
import { sortSigners } from "../../../../protocol/crosschain/quorum";
import { startHardhatNode, type LocalNode } from "../../../../devnet/nodes/nodes";
import { startBalancedNodes } from "../../../support/endpoints/balancedNodes";
import type { Listening } from "../../../support/endpoints/loopback";
import { accountOf, providerAt } from "../../../support/localAccounts";

const CHAIN_ID = 31_337;
/** Numbers of blocks by which one node lags behind the other. */
const LAGS = [3, 20];
const account = (name: string): string => new Wallet(id(name)).address;

describe("deploy: through a load-balanced RPC URL", () => {
  let node: LocalNode;
  let nodes: Listening;
  let provider: JsonRpcProvider;

  before(async () => {
    node = await startHardhatNode({ chainId: CHAIN_ID, blockTime: 0.1 });
    // BSC already has the proxy. Without it, the first deployment would send one more transaction to fund its creation.
    const direct = providerAt(node.url);
    await ensureCreate2Proxy(accountOf(0).connect(direct), direct, false).finally(() => direct.destroy());
    // The node that lags behind must see the proxy too.
    for (let block = 0; block < Math.max(...LAGS); block++) await node.rpc("evm_mine");
  });
  afterEach(async () => {
    provider.destroy();
    await nodes.stop();
  });
  after(() => node.stop());

  for (const behind of LAGS) {
    it(`finishes in one run and sends each transaction once if the nodes behind the URL are ${behind} blocks apart`, async () => {
      nodes = await startBalancedNodes(node, behind);
      provider = providerAt(nodes.url);
      const deployer = new Wallet(id(`a deployer before nodes ${behind} blocks apart`), provider);
      await node.rpc("hardhat_setBalance", [deployer.address, toQuantity(parseEther("100"))]);
      const { timestamp } = await node.rpc<{ readonly timestamp: string }>("eth_getBlockByNumber", ["latest", false]);
      const choice = {
        chainId: BigInt(CHAIN_ID),
        multisig: account("multisig"),
        guardian: account("guardian"),
        genesis: {
          epoch: 1n,
          validUntil: BigInt(timestamp) + 500_000n,
          signers: sortSigners(["a", "b", "c", "d"].map(account)),
        },
      };
      const mined: string[] = [];
      const observe = ({ phase, transaction }: DeploymentEvent): void => {
        if (phase === "mined" && transaction !== undefined) mined.push(transaction);
      };
      const { deploymentFile } = await deploy({
        signer: deployer,
        parameters: { ...localParameters(choice), confirmations: 5, pollMs: 100 },
        deploymentStore: memoryDeploymentStore(),
        observe,
      });
      expect(deploymentFile.handedOver).to.equal(true);
      const sent = await node.rpc<string>("eth_getTransactionCount", [deployer.address, "latest"]);
      expect(Number(sent)).to.equal(mined.length);
    });
  }
});
