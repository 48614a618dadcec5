import { expect } from "chai";
import type { JsonRpcProvider } from "ethers";
import { artifacts } from "hardhat";
import { resolve } from "node:path";
import { buildCompilations } from "../../../../deploy/build/compilation";
import { buildArtifacts } from "../../../../deploy/contracts";
import { CREATE2_PROXY } from "../../../../protocol/chains";
import { deployChain, handOver, openLane } from "../../../../deploy/deployment";
import type { DeploymentOptions } from "../../../../deploy/deploymentRun";
import { genesisOf, publishEpoch, registerOperator } from "../../../../deploy/operators";
import { localParameters } from "../../../../deploy/parameters";
import { LOCAL_LANE_LIMITS } from "../../../../deploy/parameters/lanes";
import { memoryDeploymentStore } from "../../../../deploy/deploymentFile/deploymentFile";
import { verifyState } from "../../../../deploy/verify/verifyState";
import { startAnvil, startHardhatNode, type LocalNode } from "../../../../devnet/nodes/nodes";
import { attesters } from "../../../support/scenes/deployment";
import { providerAt } from "../../../support/localAccounts";

describe("deployChain: two chains over JSON-RPC", () => {
  const nodes: LocalNode[] = [];
  const providers: JsonRpcProvider[] = [];
  after(async () => {
    for (const provider of providers) provider.destroy();
    await Promise.all(nodes.map((node) => node.stop()));
  });

  async function connect(node: LocalNode): Promise<JsonRpcProvider> {
    nodes.push(node);
    const provider = providerAt(node.url, node.chainId);
    providers.push(provider);
    return Promise.resolve(provider);
  }

  it("deploys a home chain on anvil and a remote chain on Hardhat with the same signer set and lanes in both directions", async () => {
    const home = await connect(await startAnvil({ chainId: 31_337 }));
    const business = await connect(await startHardhatNode({ chainId: 31_338 }));
    expect(await business.getCode(CREATE2_PROXY)).to.equal("0x");
    const [deployer, multisig, guardian, ...operators] = await home.listAccounts();
    if (deployer === undefined || multisig === undefined || guardian === undefined) throw new Error("no accounts");
    const holders = { multisig: multisig.address, guardian: guardian.address };
    const build = resolve((await artifacts.getBuildInfoPaths())[0] ?? "", "../..");
    const source = buildArtifacts(build);
    const compilations = buildCompilations(build);
    const genesis = { operators: operators.slice(0, 4).map(({ address }) => address) };

    const homeOptions: DeploymentOptions = {
      signer: deployer,
      parameters: localParameters({ chainId: 31_337n, ...holders, genesis }),
      deploymentStore: memoryDeploymentStore(),
      artifacts: source,
    };
    const deployment = await deployChain(homeOptions);
    const { gateway, validatorRegistry } = deployment;
    if (validatorRegistry === undefined) throw new Error("no registry");
    for (const [index, attester] of attesters().entries()) {
      const operator = operators[index];
      if (operator === undefined) throw new Error("too few accounts");
      await registerOperator(deployment, { operator, attester, publicUrl: `http://127.0.0.1:${index + 1}` });
    }
    const epoch = await publishEpoch(validatorRegistry, deployer);
    expect(epoch.epoch).to.equal(1n);

    const businessOptions: DeploymentOptions = {
      signer: await business.getSigner(0),
      parameters: localParameters({ chainId: 31_338n, ...holders, genesis: await genesisOf(epoch, business) }),
      deploymentStore: memoryDeploymentStore(),
      artifacts: source,
    };
    const remote = await deployChain(businessOptions);
    expect(await remote.gateway.signersOf(1)).to.deep.equal(await gateway.signersOf(1));

    const limits = LOCAL_LANE_LIMITS;
    const here = await gateway.getAddress();
    const there = await remote.gateway.getAddress();
    await openLane(homeOptions, { chainId: 31_338n, gateway: there, limits });
    await openLane(businessOptions, { chainId: 31_337n, gateway: here, limits });
    for (const [options, provider] of [
      [homeOptions, home],
      [businessOptions, business],
    ] as const) {
      const { deploymentFile, parameters } = await handOver(options);
      const findings = await verifyState({ provider, parameters, deploymentFile, artifacts: source, compilations });
      expect(findings.filter(({ verdict }) => verdict !== "same")).to.deep.equal([]);
    }
  });
});
