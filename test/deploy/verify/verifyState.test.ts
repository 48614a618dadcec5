import { expect } from "chai";
import type { TransactionReceipt } from "ethers";
import hre, { ethers } from "hardhat";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { buildCompilations, type CompilationSource } from "../../../deploy/build/compilation";
import type { ContractName } from "../../../deploy/contracts";
import { CORE_CONTRACTS } from "../../../deploy/coreContracts";
import { AdminTxReader } from "../../../deploy/roles/adminTxs";
import { deploy, type Deployment } from "../../../deploy/deployment";
import type { DeploymentParameters } from "../../../deploy/parameters";
import type { DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import type { Finding } from "../../../deploy/finding";
import { verifyCode } from "../../../deploy/verify/verifyCode";
import { verifyState } from "../../../deploy/verify/verifyState";
import { verifyVaults } from "../../../deploy/verify/verifyVaults";
import { mined } from "../../../sdk/chain/mined";
import { scaled } from "../../support/operationCount";
import {
  REMOTE_CHAIN,
  REMOTE_GATEWAY,
  coreParameters,
  deployBusiness,
  deployHome,
  homeParameters,
  optionsFor,
  parts,
  testArtifacts,
} from "../../support/scenes/deployment";

const compilations = buildCompilations(hre.config.paths.artifacts);

/** Deploys each kind of chain in one fixture, because restoring a fixture discards all later ones. */
async function deployChains() {
  const home = await deployHome();
  const bare = await deploy(await optionsFor(await homeParameters({ apps: {} })));
  const business = await deployBusiness();
  return {
    home,
    bare,
    business,
    /** For checks that need no optional application. */
    core: scaled(bare, home),
    /** For checks that apply to every chain. A business chain has far fewer values to read. */
    anyChain: scaled(business, home),
  };
}

interface Change {
  readonly parameters?: Partial<DeploymentParameters>;
  readonly deploymentFile?: Partial<DeploymentFile>;
  readonly compilations?: CompilationSource;
  readonly commit?: string;
}

function optionsOf(deployment: Deployment, change: Change) {
  return {
    provider: ethers.provider,
    artifacts: testArtifacts,
    parameters: { ...deployment.parameters, ...change.parameters },
    deploymentFile: { ...deployment.deploymentFile, ...change.deploymentFile },
    compilations: change.compilations ?? compilations,
    ...(change.commit === undefined ? {} : { commit: change.commit }),
  };
}

/** Findings about the code alone. */
const codeOf = (deployment: Deployment, change: Change) => verifyCode(optionsOf(deployment, change));

async function differences(deployment: Deployment, change: Change = {}): Promise<readonly Finding[]> {
  const findings = await verifyState(optionsOf(deployment, change));
  return findings
    .filter(({ verdict }) => verdict !== "same")
    .map(({ subject, expected, found, verdict }) => ({ subject, expected, found, verdict }));
}

/** Makes a call of the access manager itself, or through it, as the multisig: with its delay. */
async function asMultisig(deployment: Deployment, target: string, data: string): Promise<TransactionReceipt> {
  const { multisig } = await parts();
  const manager = deployment.accessManager.connect(multisig);
  await manager.schedule(target, data, 0);
  await time.increase(61);
  return mined(manager.execute(target, data));
}

describe("verifyState: comparing deployed contracts with the deployment parameters", () => {
  it("passes without optional applications, and reports an application that is configured but not deployed", async () => {
    const { bare: deployment } = await loadFixture(deployChains);
    expect(Object.keys(CORE_CONTRACTS)).to.include.members(Object.keys(deployment.deploymentFile.contracts));
    expect(await differences(deployment)).to.deep.equal([]);
    const [missing, ...others] = await differences(deployment, { parameters: { apps: { distribution: {} } } });
    expect(missing).to.include({ subject: "Distributions arguments", found: "no such contract" });
    expect(others).to.deep.equal([]);
  });

  it("finds no difference after a deployment", async () => {
    const { home } = await loadFixture(deployChains);
    expect(await differences(home)).to.deep.equal([]);
  });

  it("reports an unexpected role member", async () => {
    const { anyChain: deployment } = await loadFixture(deployChains);
    const { user } = await parts();
    const account = await user.getAddress();
    const { accessManager } = deployment;
    const data = accessManager.interface.encodeFunctionData("grantRole", [2, account, 0]);
    await asMultisig(deployment, await accessManager.getAddress(), data);
    const found = await differences(deployment);
    expect(found).to.deep.equal([
      { subject: `GUARDIAN of ${account}`, expected: "no member", found: "member, delay 0 s", verdict: "different" },
    ]);
  });

  it("reports a sequencer that is not in the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { rollup } = deployment.parameters;
    if (rollup === undefined) throw new Error("no rollup");
    const found = await differences(deployment, { parameters: { rollup: { ...rollup, sequencer: undefined } } });
    expect(found).to.deep.equal([
      { subject: `sequencer ${rollup.sequencer}`, expected: "false", found: "true", verdict: "different" },
    ]);
  });

  it("reports a guardian that has renounced its role", async () => {
    const { anyChain: deployment } = await loadFixture(deployChains);
    const { guardian } = await parts();
    const account = await guardian.getAddress();
    await deployment.accessManager.connect(guardian).renounceRole(2, account);
    const found = await differences(deployment);
    expect(found.map(({ subject, found: present }) => [subject, present])).to.deep.equal([
      [`GUARDIAN of ${account}`, "no member"],
    ]);
  });

  it("reports a restricted function that was assigned to another role", async () => {
    const { anyChain: deployment } = await loadFixture(deployChains);
    const { accessManager, gateway } = deployment;
    const selectors = [gateway.interface.getFunction("addLane").selector];
    const target = await gateway.getAddress();
    const data = accessManager.interface.encodeFunctionData("setTargetFunctionRole", [target, selectors, 2]);
    await asMultisig(deployment, await accessManager.getAddress(), data);
    const found = await differences(deployment);
    expect(found).to.deep.equal([
      { subject: "Gateway.addLane role", expected: "LANE_ADMIN", found: "GUARDIAN", verdict: "different" },
    ]);
  });

  it("reports a lane that is paused or whose limits were changed", async () => {
    const { anyChain: deployment } = await loadFixture(deployChains);
    const { gateway } = deployment;
    const limits = { headerInterval: 2, maxGas: 5_000_000, maxBytes: 48_000 };
    const data = gateway.interface.encodeFunctionData("setLimits", [REMOTE_CHAIN, limits]);
    await asMultisig(deployment, await gateway.getAddress(), data);
    const { guardian } = await parts();
    await gateway.connect(guardian).pauseLane(REMOTE_CHAIN);
    const found = await differences(deployment);
    expect(found.map(({ subject }) => subject)).to.have.members(["lane 56 limits", "lane 56 paused"]);
  });

  it("reports a lane whose minimum gas was changed", async () => {
    const { anyChain: deployment } = await loadFixture(deployChains);
    const { gateway } = deployment;
    const data = gateway.interface.encodeFunctionData("setMinGas", [REMOTE_CHAIN, 1_000_000]);
    await asMultisig(deployment, await gateway.getAddress(), data);
    expect(await differences(deployment)).to.deep.equal([
      { subject: "lane 56 minimum gas", expected: "0", found: "1000000", verdict: "different" },
    ]);
  });

  it("reports a lane whose fees were changed", async () => {
    const { anyChain: deployment } = await loadFixture(deployChains);
    const { gateway } = deployment;
    const data = gateway.interface.encodeFunctionData("setFees", [REMOTE_CHAIN, { base: 1, perGas: 2, perByte: 3 }]);
    await asMultisig(deployment, await gateway.getAddress(), data);
    const found = await differences(deployment);
    expect(found).to.deep.equal([
      {
        subject: "lane 56 fees",
        expected: "0 + 0/gas + 0/byte mwei",
        found: "1 + 2/gas + 3/byte mwei",
        verdict: "different",
      },
    ]);
  });

  it("accepts the old or the new marketplace fee in the parameters if the deployment file records the admin's fee change", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { games, parameters, deploymentFile } = deployment;
    if (games === undefined || parameters.games === undefined) throw new Error("no games");
    const data = games.marketplace.interface.encodeFunctionData("setFee", [300]);
    const receipt = await asMultisig(deployment, await games.marketplace.getAddress(), data);
    const adminTx = (await AdminTxReader.over(deploymentFile, testArtifacts)).adminTxOf(receipt);
    if (adminTx === undefined) throw new Error("no decision");
    const differing = async (marketFeeBps: bigint): Promise<readonly string[]> => {
      const changed = { games: { ...parameters.games, marketFeeBps } as typeof parameters.games };
      const found = await differences(deployment, { parameters: changed, deploymentFile: { adminTxs: [adminTx] } });
      return found.map(({ subject }) => subject);
    };
    expect(await differing(250n)).to.deep.equal([]);
    expect(await differing(300n)).to.deep.equal([]);
    expect(await differing(301n)).to.deep.equal(["Marketplace arguments"]);
  });

  it("reports an unexpected lane and a missing lane", async () => {
    const { anyChain: deployment } = await loadFixture(deployChains);
    const unexpected = await differences(deployment, { parameters: { lanes: [] }, deploymentFile: { lanes: [] } });
    expect(unexpected).to.deep.equal([
      { subject: "lane 56", expected: "none", found: REMOTE_GATEWAY, verdict: "different" },
    ]);
    const lanes = [...deployment.deploymentFile.lanes, { chainId: "97", gateway: REMOTE_GATEWAY }];
    const missing = await differences(deployment, { deploymentFile: { lanes } });
    expect(missing).to.deep.equal([
      { subject: "lane 97", expected: REMOTE_GATEWAY, found: "none", verdict: "different" },
    ]);
  });

  it("reports a minimum signer count and timelock delays that differ from the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const found = await differences(deployment, {
      parameters: { minSigners: 5n, delays: { ...deployment.parameters.delays, timelock: 30n } },
    });
    expect(found.map(({ subject }) => subject)).to.have.members([
      "Gateway arguments",
      "Gateway MIN_SIGNERS",
      `PARAMETERS of ${deployment.parameters.multisig}`,
      `RECOVERY of ${deployment.parameters.multisig}`,
      `TREASURER of ${deployment.parameters.multisig}`,
      `ROLLUP_ADMIN of ${deployment.parameters.multisig}`,
    ]);
  });

  it("reports a vesting beneficiary and cliff that differ from the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { token } = deployment.parameters;
    if (token === undefined) throw new Error("no COS");
    const advisors = { ...token.vesting.advisors, beneficiary: deployment.parameters.guardian, cliff: 1n };
    const changed = { token: { ...token, vesting: { ...token.vesting, advisors } } };
    const found = await differences(deployment, { parameters: changed });
    expect(found.map(({ subject }) => subject)).to.deep.equal([
      "AdvisorsVesting arguments",
      "vesting of the advisors: beneficiary",
      "vesting of the advisors: cliff",
    ]);
  });

  it("reports a changed issuance phase and a release start time that differs from the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { token } = deployment;
    if (token === undefined || deployment.parameters.token === undefined) throw new Error("no COS");
    const { release } = deployment.parameters.token;
    const data = token.releaseSchedule.interface.encodeFunctionData("setPhase", [6, 7]);
    await asMultisig(deployment, await token.releaseSchedule.getAddress(), data);
    const terms = { ...release, start: release.start + 1n };
    const found = await differences(deployment, {
      parameters: { token: { ...deployment.parameters.token, release: terms } },
    });
    const values = found.filter(({ subject }) => subject !== "ReleaseSchedule arguments");
    expect(values.map(({ subject, found: present }) => [subject, present])).to.deep.equal([
      ["ReleaseSchedule START", release.start.toString()],
      ["ReleaseSchedule phase 6", "7"],
    ]);
  });

  it("reports a COS allowance granted by the ecosystem or airdrop vault, unless the deployment file records an approval that covers it", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { cos, airdrop, ecosystemVault, airdropVault } = deployment.token!;
    const { user } = await parts();
    const spender = await user.getAddress();
    const approve = (vault: typeof airdropVault, to: string, amount: bigint) =>
      asMultisig(
        deployment,
        `${vault.target}`,
        vault.interface.encodeFunctionData("approve", [cos.target, to, amount]),
      );
    const receipt = await approve(ecosystemVault, spender, 7n);
    await approve(airdropVault, spender, 8n);
    await approve(airdropVault, `${airdrop.target}`, 9n);
    const opening = airdrop.interface.encodeFunctionData("openRound", [ethers.id("root"), 4n, 0n, 2n ** 40n]);
    await asMultisig(deployment, `${airdrop.target}`, opening);
    const findings = await verifyVaults(deployment.token, new Map());
    expect(findings.map(({ verdict, found }) => [verdict, found.split(" ")[0]])).to.deep.equal([
      ["different", "7"],
      ["different", "8"],
      ["same", "5"],
      ["same", "4"],
    ]);

    const adminTx = (await AdminTxReader.over(deployment.deploymentFile, testArtifacts)).adminTxOf(receipt)!;
    const amounts = async () =>
      (await differences(deployment, { deploymentFile: { adminTxs: [adminTx] } })).map(({ found }) => found);
    await cos.connect(user).transferFrom(ecosystemVault, spender, 1n);
    expect(await amounts()).to.deep.equal(["8"]);
    await approve(ecosystemVault, spender, 70n);
    await approve(airdropVault, spender, 0n);
    expect(await amounts()).to.deep.equal(["70"]);
  });

  it("reports Delegation treasury, community and reward settings that differ from the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { delegation, guardian } = deployment.parameters;
    if (delegation === undefined) throw new Error("no bonds");
    const changed = { delegation: { treasury: guardian, community: guardian, epochSeconds: 61n, maxYearlyBps: 4n } };
    const found = await differences(deployment, { parameters: changed });
    expect(found.map(({ subject }) => subject)).to.deep.equal([
      "Delegation arguments",
      "Delegation EPOCH_SECONDS",
      "Delegation MAX_YEARLY_BPS",
      "Delegation treasury",
      "Delegation community",
    ]);
  });

  it("reports NodeStaking node prices and a reward divisor minimum (FLOOR_WEIGHT) that differ from the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { registry } = deployment.parameters;
    if (registry === undefined) throw new Error("no nodes");
    const nodes = { ...registry.nodes, cellularPrice: 1n, minTakenBps: 2n };
    const found = await differences(deployment, { parameters: { registry: { ...registry, nodes } } });
    expect(found.map(({ subject }) => subject)).to.deep.equal([
      "NodeStaking arguments",
      "NodeStaking CELLULAR_PRICE",
      "NodeStaking CORE_PRICE",
      "NodeStaking FLOOR_WEIGHT",
    ]);
  });

  it("reports a COSStaking minimum, cooldown, reward cap and lock periods that differ from the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const changed = { cosStaking: { minimum: 1n, cooldownSeconds: 2n, termSeconds: [0n, 3n], maxYearlyBps: 4n } };
    const found = await differences(deployment, { parameters: changed });
    expect(found.map(({ subject }) => subject)).to.deep.equal([
      "COSStaking arguments",
      "COSStaking MINIMUM",
      "COSStaking COOLDOWN_SECONDS",
      "COSStaking MAX_YEARLY_BPS",
      "COSStaking terms",
    ]);
  });

  it("reports a RevenueSplitter treasury, node share and token list that differ from the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const changed = {
      revenue: { treasury: deployment.parameters.guardian, nodeShareBps: 1n, tokens: [deployment.parameters.guardian] },
    };
    const found = await differences(deployment, { parameters: changed });
    expect(found.map(({ subject }) => subject)).to.deep.equal([
      "RevenueSplitter arguments",
      "RevenueSplitter treasury",
      "RevenueSplitter node share",
      `RevenueSplitter takes ${deployment.parameters.guardian}`,
    ]);
  });

  it("reports a game revenue split and marketplace fee that differ from the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { games } = deployment.parameters;
    if (games === undefined) throw new Error("no games");
    const other = { developerBps: 1n, stakersBps: 9_999n, treasuryBps: 0n, marketFeeBps: 1n };
    const changed = { games: { ...games, ...other } };
    const found = await differences(deployment, { parameters: changed });
    const values = found.filter(({ subject }) => !subject.endsWith(" arguments"));
    expect(values.map(({ subject, found: present }) => [subject, present])).to.deep.equal([
      ["GameRegistry shares", "7000,2000,1000"],
      ["Marketplace fee", "250"],
    ]);
  });

  it("reports rollup settings, such as the bond, challenge period and deposit caps, that differ from the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { rollup, guardian } = deployment.parameters;
    if (rollup === undefined) throw new Error("no rollup");
    const changed = {
      rollup: {
        bond: rollup.bond + 1n,
        challengeSeconds: 61n,
        openSeconds: 1n,
        rates: { ...rollup.rates, segmentMicros: 1n },
        l1QueueGasPrice: 2n,
        bnbDepositCap: 4n,
        cosDepositCap: 5n,
        sequencer: guardian,
        repaid: guardian,
        repaymentBps: 3n,
      },
    };
    const found = await differences(deployment, { parameters: changed });
    expect(found.map(({ subject }) => subject)).to.deep.equal([
      "Rollup arguments",
      "RollupVault arguments",
      "Rollup BOND",
      "Rollup CHALLENGE_SECONDS",
      "Rollup OPEN_SECONDS",
      "Rollup segmentMicros",
      "Rollup entry price",
      `sequencer ${guardian}`,
      `sequencer ${rollup.sequencer}`,
      "RollupVault repays",
      "RollupVault share for posting",
      "RollupVault deposit cap of asset 0",
      "RollupVault deposit cap of asset 1",
    ]);
  });

  it("reports that the guardian has stopped deposits", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const guardian = await ethers.getSigner(deployment.parameters.guardian);
    await deployment.rollup!.vault.connect(guardian).stopDeposits();
    const found = await differences(deployment);
    expect(found.map(({ subject }) => subject)).to.deep.equal(["RollupVault deposits stopped"]);
  });

  it("reports a genesis epoch that differs from the parameters", async () => {
    const { business: deployment } = await loadFixture(deployChains);
    const { genesis } = deployment.parameters;
    const found = await differences(deployment, { parameters: { genesis: { ...genesis, epoch: genesis.epoch + 1n } } });
    expect(found.map(({ subject }) => subject)).to.deep.equal(["Gateway arguments"]);
    expect(found[0]?.expected).to.contain(`"epoch":"${genesis.epoch + 1n}"`);
    expect(found[0]?.found).to.contain(`"epoch":"${genesis.epoch}"`);
  });

  it("reports an initial validator or a revenue token that is in a contract's constructor arguments but not in the parameters", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { registry, revenue } = deployment.parameters;
    if (registry === undefined || revenue === undefined) throw new Error("not the home chain");
    const genesisOperators = registry.genesisOperators.slice(1);
    const fewer = await differences(deployment, { parameters: { registry: { ...registry, genesisOperators } } });
    expect(fewer.map(({ subject }) => subject)).to.deep.equal(["NodeStaking arguments"]);
    const token = deployment.deploymentFile.contracts.COSToken?.address ?? "";
    const parameters = await coreParameters({ revenue: { ...revenue, tokens: [token] } });
    const other = await deploy(await optionsFor(parameters));
    const found = await differences(other, { parameters: { revenue } });
    expect(found.map(({ subject }) => subject)).to.deep.equal(["RevenueSplitter arguments"]);
  });

  it("reports a deployed contract that the parameters do not call for, and a required contract that is missing", async () => {
    const { home, business } = await loadFixture(deployChains);
    const more = await codeOf(home, { parameters: business.parameters });
    expect(more.filter(({ subject }) => subject === "COSToken")).to.have.lengthOf(1);
    const fewer = await codeOf(business, { parameters: home.parameters });
    expect(fewer.find(({ subject }) => subject === "COSToken arguments")?.found).to.equal("no such contract");
  });

  it("reports that COS was minted to vaults other than those in the deployment file", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { contracts } = deployment.deploymentFile;
    const { EcosystemVault, AirdropVault } = contracts;
    if (EcosystemVault === undefined || AirdropVault === undefined) throw new Error("no vaults");
    const deploymentFile = { contracts: { ...contracts, EcosystemVault: AirdropVault, AirdropVault: EcosystemVault } };
    const found = await differences(deployment, { deploymentFile });
    expect(found.map(({ subject }) => subject)).to.include.members([
      "COSToken arguments",
      "NodeStaking ECOSYSTEM",
      "COSStaking ECOSYSTEM",
      "Delegation VAULT",
    ]);
  });

  it("reports a contract whose code hash differs from the deployment file", async () => {
    const { anyChain: deployment } = await loadFixture(deployChains);
    const { contracts } = deployment.deploymentFile;
    const { Gateway } = contracts;
    if (Gateway === undefined) throw new Error("no gateway");
    const deploymentFile = { contracts: { ...contracts, Gateway: { ...Gateway, codeHash: ethers.ZeroHash } } };
    const found = await differences(deployment, { deploymentFile });
    expect(found.map(({ subject }) => subject)).to.deep.equal(["Gateway code as recorded"]);
  });

  it("reports any contract whose deployed bytecode differs from the local build by even one bit", async () => {
    const { home: deployment } = await loadFixture(deployChains);
    const names = Object.keys(deployment.deploymentFile.contracts) as ContractName[];
    const halves = [0, 1].map((half) => names.filter((_, index) => index % 2 === half));
    const singles = names.map((name) => [name]);
    for (const changed of scaled(halves, singles)) {
      // One bit of the build's code, outside its immutables: at the very end.
      const other: CompilationSource = async (name) => {
        const compilation = await compilations(name);
        if (!changed.includes(name as ContractName)) return compilation;
        const { deployedBytecode } = compilation;
        const last = (Number.parseInt(deployedBytecode.slice(-1), 16) ^ 1).toString(16);
        return { ...compilation, deployedBytecode: deployedBytecode.slice(0, -1) + last };
      };
      const code = (await codeOf(deployment, { compilations: other })).filter(({ subject }) =>
        /^\w+ code$/.test(subject),
      );
      expect(code).to.have.lengthOf(names.length);
      const different = code.filter(({ verdict }) => verdict !== "same");
      expect(different).to.deep.equal(
        changed.map((name) => ({
          subject: `${name} code`,
          expected: "that of this build",
          found: "other code",
          verdict: "different",
        })),
      );
    }
  });

  it("mentions both Git commits if a contract was deployed from a commit other than the local one, even if the bytecode matches", async () => {
    const { core: deployment } = await loadFixture(deployChains);
    const { contracts } = deployment.deploymentFile;
    const { Gateway, QSCFactory } = contracts;
    if (Gateway === undefined || QSCFactory === undefined) throw new Error("not deployed");
    const deploymentFile = { contracts: { ...contracts, Gateway: { ...Gateway, commit: "abc" } } };
    const same = await codeOf(deployment, { deploymentFile, commit: "def" });
    const gateway = same.find(({ subject }) => subject === "Gateway code");
    expect(gateway?.verdict).to.equal("same");
    expect(gateway?.found).to.contain("another commit: abc; this is def");
    const swapped = { ...Gateway, address: QSCFactory.address, commit: "abc" };
    const other = await codeOf(deployment, {
      deploymentFile: { contracts: { ...contracts, Gateway: swapped } },
      commit: "def",
    });
    const code = other.find(({ subject }) => subject === "Gateway code");
    expect(code?.verdict).to.equal("different");
    expect(code?.found).to.match(/^other code .*abc; this is def/);
  });

  it("reports a constructor argument in the deployment file that differs from the one used on chain", async () => {
    const { anyChain: deployment } = await loadFixture(deployChains);
    const { contracts } = deployment.deploymentFile;
    const { Gateway } = contracts;
    if (Gateway === undefined) throw new Error("no gateway");
    const [authority, , ...others] = Gateway.args;
    const deploymentFile = { contracts: { ...contracts, Gateway: { ...Gateway, args: [authority, "5", ...others] } } };
    const found = await differences(deployment, { deploymentFile });
    expect(found.map(({ subject }) => subject)).to.deep.equal(["Gateway address", "Gateway arguments"]);
    expect(found[0]?.found).to.equal(Gateway.address);
  });
});
