import { expect } from "chai";
import { ethers } from "hardhat";
import { loadFixture, mine, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import {
  Interface,
  ZeroAddress,
  id,
  keccak256,
  parseEther,
  type Fragment,
  type FunctionFragment,
  type Provider,
} from "ethers";
import { ensureCreate2Proxy } from "../../deploy/transactions/create2";
import { CREATE2_PROXY } from "../../protocol/chains";
import { CONTRACT_NAMES, type ContractName } from "../../deploy/contracts";
import { deploy, deployChain, handOver, openLane } from "../../deploy/deployment";
import type { DeploymentEvent } from "../../deploy/deploymentRun";
import { memoryDeploymentStore, type DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { ADMIN_ROLE, ROLES } from "../../deploy/roles/roles";
import { readWiring } from "../../deploy/wiring";
import { readRoleTable } from "../../deploy/roles/roleTable";
import { rejection, errorOf } from "../support/expectError";
import { scaled } from "../support/operationCount";
import {
  REMOTE_CHAIN,
  REMOTE_GATEWAY,
  REMOTE_LANE,
  businessParameters,
  coreParameters,
  deployBusiness,
  deployHome,
  deployRunningHome,
  homeParameters,
  optionsFor,
  parts,
  testArtifacts,
} from "../support/scenes/deployment";

/** A record without what differs between two runs that end alike. */
function essence(deploymentFile: DeploymentFile): unknown {
  const contracts = Object.entries(deploymentFile.contracts).map(([name, { address, args, codeHash }]) => {
    return [name, { address, args, codeHash }];
  });
  const { begun: _, ...lasting } = deploymentFile;
  return { ...lasting, contracts: Object.fromEntries(contracts) as unknown };
}

/** An endpoint that has the latest state alone. */
function withoutOldState<Chain extends Provider>(chain: Chain): Chain {
  return new Proxy(chain, {
    get(target, key) {
      const value: unknown = Reflect.get(target, key, target);
      if (typeof value !== "function") return value;
      if (key !== "getCode") return (value as (...args: unknown[]) => unknown).bind(target);
      return (address: string, block?: number): Promise<string> =>
        block === undefined ? target.getCode(address) : Promise.reject(new Error("missing trie node"));
    },
  });
}

async function mutators(name: ContractName): Promise<readonly FunctionFragment[]> {
  const { abi } = await testArtifacts(name);
  return new Interface(abi).fragments.filter(
    (fragment: Fragment): fragment is FunctionFragment =>
      fragment.type === "function" && !(fragment as FunctionFragment).constant,
  );
}

async function firstBlockOf(address: string): Promise<number> {
  for (let block = await ethers.provider.getBlockNumber(); ; block--) {
    if ((await ethers.provider.getCode(address, block - 1)) === "0x") return block;
  }
}

/** Restores the deployed home chain, and returns it with the options for a second run. */
async function finishedRun() {
  const first = await deployHome();
  const options = await optionsFor(first.parameters);
  await options.deploymentStore.save(first.deploymentFile);
  return { first, options };
}

async function stopped(promise: Promise<unknown>): Promise<void> {
  expect((await errorOf(promise, Error)).message).to.equal("the machine stopped");
}

describe("deploy: full contract deployment", () => {
  it("creates every contract, opens the configured lane and writes both to the deployment file", async () => {
    const { deploymentFile, gateway, qscFactory, accessManager, validatorRegistry } = await loadFixture(deployHome);
    for (const { address, codeHash, block, transaction } of Object.values(deploymentFile.contracts)) {
      expect(keccak256(await ethers.provider.getCode(address))).to.equal(codeHash);
      const receipt = await ethers.provider.getTransactionReceipt(transaction ?? "");
      expect(receipt?.blockNumber).to.equal(block);
    }
    const createdElsewhere: readonly ContractName[] = ["QSC", "Lockbox", "BridgedItems"];
    const expected = CONTRACT_NAMES.filter((name) => !createdElsewhere.includes(name));
    expect(Object.keys(deploymentFile.contracts)).to.deep.equal(expected);
    expect(deploymentFile.handedOver).to.equal(true);
    expect(deploymentFile.lanes).to.deep.equal([{ chainId: "56", gateway: REMOTE_GATEWAY }]);
    expect(await gateway.authority()).to.equal(await accessManager.getAddress());
    expect(await qscFactory.GATEWAY()).to.equal(await gateway.getAddress());
    expect(await validatorRegistry?.GATEWAY()).to.equal(await gateway.getAddress());
    expect((await gateway.laneState(REMOTE_CHAIN)).remoteGateway).to.equal(REMOTE_GATEWAY);
    expect(await gateway.currentEpoch()).to.equal(0n);
  });

  it("lets the genesis operators register as validators and publish epoch 1 after the deployer gives up its roles", async () => {
    const { gateway, nodeStaking, validatorRegistry } = await loadFixture(deployRunningHome);
    expect(await gateway.currentEpoch()).to.equal(1n);
    expect(await gateway.signersOf(1)).to.have.lengthOf(4);
    expect(await validatorRegistry?.members()).to.equal(4);
    expect(await nodeStaking?.totalPrincipal()).to.equal(parseEther("400"));
  });

  it("mints COS to the vaults and vesting wallets in the white paper's amounts, and funds the release schedule", async () => {
    const { deploymentFile, token, parameters } = await loadFixture(deployHome);
    if (token === undefined) throw new Error("no COS");
    for (const [name, millions] of [
      ["EcosystemVault", 250n],
      ["ReleaseSchedule", 250n],
      ["ContributorsVesting", 150n],
      ["AdvisorsVesting", 50n],
      ["InvestorsVesting", 100n],
      ["AirdropVault", 200n],
    ] as const) {
      const holder = deploymentFile.contracts[name]?.address ?? ZeroAddress;
      expect(await token.cos.balanceOf(holder), name).to.equal(millions * 10n ** 24n);
    }
    for (const wallet of Object.values(token.vesting)) expect(await wallet.owner()).to.equal(parameters.multisig);
    const { budget } = parameters.token?.release ?? { budget: 0n };
    expect(budget).to.equal(250_000_000n * 10n ** 18n);
    expect(await token.ecosystemVault.spendersOf(token.cos, 0, 1)).to.deep.equal([]);
    const { start } = parameters.token?.vesting.contributors ?? { start: 0n };
    expect(await token.vesting.contributors.cliff()).to.equal(start + 365n * 86_400n);
    expect(await token.vesting.investors.end()).to.equal(start + 730n * 86_400n);
  });

  it("sets the rollup vault permanently, so that even the admin's setVault call reverts with VaultIsSet", async () => {
    const { rollup, accessManager } = await loadFixture(deployHome);
    if (rollup === undefined) throw new Error("no rollup");
    const { multisig } = await parts();
    const target = await rollup.rollup.getAddress();
    const data = rollup.rollup.interface.encodeFunctionData("setVault", [target]);
    const manager = accessManager.connect(multisig);
    await manager.schedule(target, data, 0);
    await time.increase(61);
    await expect(manager.execute(target, data))
      .to.be.revertedWithCustomError(rollup.rollup, "VaultIsSet")
      .withArgs(await rollup.vault.getAddress());
  });

  it("registers the sample games on a local chain with the deployer as their developer", async () => {
    const { games, world, parameters, deploymentFile } = await loadFixture(deployHome);
    const { deployer } = await parts();
    const samples = parameters.games?.samples ?? [];
    expect(samples).not.to.deep.equal([]);
    expect([await world?.GAME(), await games?.registry.gameCount()]).to.deep.equal([4n, 4n]);
    for (const [index, name] of samples.entries()) {
      const game = await games?.registry.gameOf(index + 1);
      expect(game?.developer).to.equal(deployer);
      const code = await ethers.provider.getCode(game?.rules ?? ZeroAddress);
      expect(keccak256(code), name).to.equal(deploymentFile.contracts[name]?.codeHash);
    }
  });

  it("deploys a remote chain with the configured genesis epoch, and without a validator registry or COS token", async () => {
    const { gateway, deploymentFile, validatorRegistry, token } = await loadFixture(deployBusiness);
    expect(await gateway.currentEpoch()).to.equal(1n);
    expect(validatorRegistry).to.equal(undefined);
    expect(token).to.equal(undefined);
    expect(Object.keys(deploymentFile.contracts)).to.have.members([
      "AccessManager",
      "Gateway",
      "QSCFactory",
      "Distributions",
      "Echo",
    ]);
  });

  describe("handover of roles from the deployer", () => {
    it("leaves the deployer without any role [DEPLOY-1]", async () => {
      const { accessManager } = await loadFixture(deployHome);
      const { deployer } = await parts();
      const account = await deployer.getAddress();
      const granted = await accessManager.queryFilter(accessManager.filters.RoleGranted());
      const roles = new Set([...ROLES.map(({ id }) => id), ...granted.map(({ args }) => args.roleId)]);
      for (const role of roles) {
        const [isMember] = await accessManager.hasRole(role, account);
        expect(isMember, `role ${role}`).to.equal(false);
      }
    });

    it("leaves the deployer unable to call any restricted function [DEPLOY-1]", async () => {
      const { accessManager, deploymentFile } = await loadFixture(deployHome);
      const { deployer } = await parts();
      const account = await deployer.getAddress();
      for (const name of Object.keys(deploymentFile.contracts) as ContractName[]) {
        const target = deploymentFile.contracts[name]?.address ?? ZeroAddress;
        for (const fragment of await mutators(name)) {
          const [immediate, delay] = await accessManager.canCall(account, target, fragment.selector);
          expect([immediate, delay], `${name}.${fragment.name}`).to.deep.equal([false, 0n]);
        }
      }
    });

    it("assigns every restricted function to a role defined in ROLES [DEPLOY-2]", async () => {
      const { deploymentFile } = await loadFixture(deployHome);
      const { user } = await parts();
      for (const name of Object.keys(deploymentFile.contracts) as ContractName[]) {
        if (name === "AccessManager") continue;
        const { abi } = await testArtifacts(name);
        const target = deploymentFile.contracts[name]?.address ?? ZeroAddress;
        const contract = new ethers.Contract(target, abi, user);
        const restricted: string[] = [];
        for (const fragment of await mutators(name)) {
          if (fragment.name === "setAuthority") continue;
          const zeros = fragment.inputs.map(({ type, components }) => zeroOf(type, components));
          const data = contract.interface.encodeFunctionData(fragment, zeros);
          const response = await ethers.provider
            .call({ from: await user.getAddress(), to: target, data })
            .catch((error: { data?: string }) => error.data ?? "0x");
          if (response === "0x") continue;
          if (contract.interface.parseError(response)?.name === "AccessManagedUnauthorized") {
            restricted.push(fragment.name);
          }
        }
        const assigned = ROLES.flatMap(({ functions }) => functions[name] ?? []);
        expect(restricted, name).to.have.members(assigned);
      }
    });

    it("grants each role to the expected account with the expected execution delay", async () => {
      const deployment = await loadFixture(deployHome);
      const { accessManager, parameters, validatorRegistry, games, rollup } = deployment;
      const registry = await validatorRegistry?.getAddress();
      const { multisig, guardian } = parameters;
      const expected: readonly (readonly [string, string | undefined, bigint])[] = [
        ["ADMIN", multisig, 60n],
        ["LANE_ADMIN", multisig, 60n],
        ["GUARDIAN", guardian, 0n],
        ["PAUSER", guardian, 0n],
        ["PAUSER", registry, 0n],
        ["PARAMETERS", multisig, 60n],
        ["RECOVERY", multisig, 60n],
        ["CERTIFIER", multisig, 0n],
        ["CREDITOR", await games?.revenue.getAddress(), 0n],
        ["GAME_CREDITOR", await games?.engine.getAddress(), 0n],
        ["GAME_CREDITOR", await games?.marketplace.getAddress(), 0n],
        ["GAME_CREDITOR", await rollup?.vault.getAddress(), 0n],
        ["TREASURER", multisig, 60n],
        ["ROLLUP_ADMIN", multisig, 60n],
        ["ARBITER", multisig, 0n],
      ];
      for (const [name, account, delay] of expected) {
        const role = ROLES.find((each) => each.name === name);
        const held = await accessManager.hasRole(role?.id ?? 99n, account ?? ZeroAddress);
        expect([...held], `${name} of ${account}`).to.deep.equal([true, delay]);
      }
    });

    it("rejects opening a lane after the handover, and points to the multisig and the qcp:add-lane task", async () => {
      const { options } = await finishedRun();
      const error = await rejection(openLane(options, { ...REMOTE_LANE, chainId: 97n }));
      expect(error.message).to.contain(options.parameters.multisig).and.contain("qcp:add-lane");
    });
  });

  describe("second run", () => {
    it("sends no transaction if the deployment is already complete [DEPLOY-3]", async () => {
      const { options, first } = await finishedRun();
      const height = await ethers.provider.getBlockNumber();
      const second = await deploy(options);
      expect(await ethers.provider.getBlockNumber()).to.equal(height);
      expect(second.deploymentFile).to.deep.equal(first.deploymentFile);
    });

    it("finds a contract that an interrupted run created but did not record, even if the RPC node has no historical state", async () => {
      for (const step of ["create AccessManager", "create Gateway"]) {
        const options = await optionsFor(await businessParameters({ salt: id(`interrupted: ${step}`) }));
        const before = await ethers.provider.getBlockNumber();
        const observe = (event: DeploymentEvent): void => {
          if (event.step === step && event.phase === "mined") throw new Error("the machine stopped");
        };
        await stopped(deploy({ ...options, observe }));
        await mine(3);
        const { deployer } = await parts();
        const signer = deployer.connect(withoutOldState(ethers.provider));
        const { deploymentFile } = await deploy({ ...options, signer });
        const found = deploymentFile.contracts[step === "create Gateway" ? "Gateway" : "AccessManager"];
        expect(found?.transaction).to.equal(undefined);
        expect(found?.block).to.be.within(before, await firstBlockOf(found?.address ?? ""));
        expect(deploymentFile.handedOver).to.equal(true);
      }
    });

    it("rebuilds a lost deployment file from the chain without sending a transaction [DEPLOY-4]", async () => {
      const { options, first } = await finishedRun();
      const height = await ethers.provider.getBlockNumber();
      const second = await deploy({ ...options, deploymentStore: memoryDeploymentStore() });
      expect(await ethers.provider.getBlockNumber()).to.equal(height);
      expect(essence(second.deploymentFile)).to.deep.equal(essence(first.deploymentFile));
      for (const [name, { block }] of Object.entries(first.deploymentFile.contracts)) {
        expect(second.deploymentFile.contracts[name as ContractName]?.block, name).to.equal(block);
      }
    });

    it("rejects changed parameters that would give a contract a different address than the deployment file has [DEPLOY-4]", async () => {
      const { options } = await finishedRun();
      const parameters = { ...options.parameters, rotationDelay: 30n };
      const error = await rejection(deploy({ ...options, parameters }));
      expect(error.message).to.contain("Gateway is recorded at").and.contain("DEPLOYMENT_SALT");
      expect(error.message).to.contain('created with rotationDelay "20" and not "30"');
    });

    it("rejects settings that leave out an application that is already deployed", async () => {
      const { options } = await finishedRun();
      const error = await rejection(deploy({ ...options, parameters: { ...options.parameters, apps: {} } }));
      expect(error.message).to.contain("already deployed").and.contain("APPS");
    });

    it("sets the configured lane fees in the first run, and leaves them unchanged if a second run configures other fees", async () => {
      const fees = { base: 5n, perGas: 6n, perByte: 7n };
      const options = await optionsFor(await coreParameters({ lanes: [{ ...REMOTE_LANE, fees }] }));
      const { gateway } = await deploy(options);
      expect(await gateway.laneFees(REMOTE_CHAIN)).to.deep.equal([5n, 6n, 7n]);
      await deploy({ ...options, parameters: { ...options.parameters, lanes: [REMOTE_LANE] } });
      expect(await gateway.laneFees(REMOTE_CHAIN)).to.deep.equal([5n, 6n, 7n]);
    });

    it("rejects a different remote gateway for a lane that is already open", async () => {
      const { options } = await finishedRun();
      const error = await rejection(openLane(options, { ...REMOTE_LANE, gateway: options.parameters.multisig }));
      expect(error.key).to.equal("LANES");
    });
  });

  it("aborts before the deployer gives up its roles if NodeStaking's registry address is not the ValidatorRegistry", async () => {
    const options = await optionsFor(await coreParameters());
    const observe = ({ step }: DeploymentEvent): void => {
      if (step === "roles") throw new Error("the machine stopped");
    };
    await stopped(deploy({ ...options, observe }));
    const deploymentFile = (await options.deploymentStore.load())!;
    const nodes = await ethers.getContractAt("NodeStaking", deploymentFile.contracts.NodeStaking!.address);
    await nodes.setRegistry(deploymentFile.deployer);
    expect(await deploy(options).catch((error: unknown) => error)).to.be.instanceOf(Error);
    expect((await options.deploymentStore.load())?.handedOver).to.equal(false);
    const findings = (await readWiring(deploymentFile, ethers.provider, testArtifacts)).flatMap(
      (wire) => wire.findings,
    );
    expect(findings.find(({ subject }) => subject === "NodeStaking registry")).to.include({
      found: deploymentFile.deployer,
      verdict: "different",
    });
  });

  it("resumes after a failure at any step and ends with the same deployment [DEPLOY-3]", async () => {
    const parameters = await coreParameters();
    const start: unknown = await ethers.provider.send("evm_snapshot", []);
    const steps = new Set<string>();
    const keyOf = ({ step, phase }: DeploymentEvent): string => `${step} ${phase}`;
    // Every contract is created by the same code, so a short run interrupts only a few of the creations.
    const interrupted = scaled(/^(?!create )|^create (AccessManager|Gateway|TicTacToe)$/, /./);
    const complete = await deploy({
      ...(await optionsFor(parameters)),
      observe(event) {
        if (interrupted.test(event.step)) steps.add(keyOf(event));
      },
    });
    expect(steps.size).to.be.greaterThan(15);

    // Every run goes on after the last one and stops where none has stopped before.
    await ethers.provider.send("evm_revert", [start]);
    const options = await optionsFor(parameters);
    const stops = new Set<string>();
    const observe = (event: DeploymentEvent): void => {
      const key = keyOf(event);
      if (event.phase === "done" || stops.has(key) || !interrupted.test(event.step)) return;
      stops.add(key);
      throw new Error("the machine stopped");
    };
    for (let size = -1; stops.size > size;) {
      size = stops.size;
      const run = deploy({ ...options, observe });
      await run.catch((error: Error) => expect(error.message).to.equal("the machine stopped"));
    }
    for (const step of steps) if (!step.endsWith(" done")) expect(stops).to.include(step);
    const resumed = await deploy(options);
    expect(essence(resumed.deploymentFile)).to.deep.equal(essence(complete.deploymentFile));
    const { deployer } = await parts();
    const [isAdmin] = await resumed.accessManager.hasRole(ADMIN_ROLE, await deployer.getAddress());
    expect(isAdmin).to.equal(false);
  });

  it("revokes the roles of a mistyped multisig, guardian and sequencer if the settings are fixed while the deployer is still admin [DEPLOY-6]", async () => {
    const meant = await coreParameters();
    const { user } = await parts();
    const wrong = await user.getAddress();
    const rollup = meant.rollup && { ...meant.rollup, sequencer: wrong };
    const options = await optionsFor({ ...meant, multisig: wrong, guardian: wrong, rollup });
    const observe = ({ step, phase }: DeploymentEvent): void => {
      if (step === "hand over" && phase === "sending") throw new Error("the machine stopped");
    };
    await stopped(deploy({ ...options, observe }));
    const { deploymentFile, rollup: layer2 } = await deploy({ ...options, parameters: meant });
    const table = await readRoleTable({
      provider: ethers.provider,
      artifacts: testArtifacts,
      parameters: meant,
      deploymentFile,
    });
    expect(table.complete).to.equal(true);
    expect(table.rows.filter(({ verdict }) => verdict !== "same")).to.deep.equal([]);
    expect((await layer2?.rollup.posterOf(wrong))?.sequencer).to.equal(false);
    expect((await layer2?.rollup.posterOf(meant.rollup?.sequencer ?? ""))?.sequencer).to.equal(true);
  });

  it("sends the validator reward budget to ReleaseSchedule when the deployer hands over its roles, and not again in later runs", async () => {
    const options = await optionsFor(await coreParameters());
    const { token, parameters } = await deployChain(options);
    const { cos, releaseSchedule } = token!;
    expect(await cos.balanceOf(releaseSchedule)).to.equal(0n);
    await deploy(options);
    await releaseSchedule.release();
    const released = await releaseSchedule.released();
    expect(released).to.be.above(0n);
    await deploy(options);
    expect(await cos.balanceOf(releaseSchedule)).to.equal(parameters.token!.release.budget - released);
  });

  it("rejects resuming a partial deployment with a different deployer key", async () => {
    const options = await optionsFor(await homeParameters());
    let seen = 0;
    const observe = (): void => {
      if (++seen === 6) throw new Error("the machine stopped");
    };
    await stopped(deploy({ ...options, observe }));
    const { user } = await parts();
    expect((await rejection(deploy({ ...options, signer: user }))).key).to.equal("DEPLOYER_KEY");
  });

  it("lets a different deployer take over if the first one created no contract", async () => {
    const options = await optionsFor(await businessParameters());
    const observe = ({ phase }: DeploymentEvent): void => {
      if (phase === "sending") throw new Error("the machine stopped");
    };
    await stopped(deploy({ ...options, observe }));
    const { user } = await parts();
    const { deploymentFile, accessManager } = await deploy({ ...options, signer: user });
    expect(deploymentFile).to.include({ deployer: await user.getAddress(), handedOver: true });
    expect((await accessManager.hasRole(ADMIN_ROLE, user)).isMember).to.equal(false);
  });

  it("gives a different deployer different contract addresses for the same parameters and salt", async () => {
    const first = await loadFixture(deployHome);
    const { user } = await parts();
    const second = await deploy({ ...(await optionsFor(await homeParameters())), signer: user });
    const taken = new Set(Object.values(first.deploymentFile.contracts).map(({ address }) => address));
    for (const [name, { address, transaction }] of Object.entries(second.deploymentFile.contracts)) {
      expect(taken.has(address), name).to.equal(false);
      expect(transaction, name).to.be.a("string");
    }
  });

  it("deploys everything again if the local chain was reset", async () => {
    const parameters = await scaled(businessParameters, homeParameters)();
    const options = await optionsFor(parameters);
    const start = (await ethers.provider.send("evm_snapshot", [])) as string;
    const first = await deploy(options);
    await ethers.provider.send("evm_revert", [start]);
    const second = await deploy(options);
    expect(essence(second.deploymentFile)).to.deep.equal(essence(first.deploymentFile));
  });

  it("reports the contract and the decoded error if a constructor reverts", async () => {
    const parameters = await homeParameters({ overlap: 21n });
    const error = await rejection(deploy(await optionsFor(parameters)));
    expect(error.message).to.contain("constructor of Gateway").and.contain("OverlapTooLong(21, 20)");
  });

  it("rejects an RPC URL whose chain ID differs from the parameters", async () => {
    const error = await rejection(deploy(await optionsFor(await homeParameters({ chainId: 31_338n }))));
    expect(error.message).to.contain("chain 31337, not 31338");
  });

  it("rejects the handover of roles before the contracts are deployed", async () => {
    const error = await rejection(handOver(await optionsFor(await homeParameters())));
    expect(error.message).to.contain("AccessManager is not deployed yet");
  });

  it("rejects a live chain that lacks the CREATE2 deployment proxy", async () => {
    await loadFixture(deployHome);
    const code = await ethers.provider.getCode(CREATE2_PROXY);
    await setCode(CREATE2_PROXY, "0x");
    const { deployer } = await parts();
    const error = await rejection(ensureCreate2Proxy(deployer, ethers.provider, true));
    await setCode(CREATE2_PROXY, code);
    expect(error.message).to.contain(CREATE2_PROXY).and.contain("0.01 native tokens");
  });
});

function zeroOf(type: string, components: readonly { type: string }[] | null): unknown {
  if (type.endsWith("[]")) return [];
  if (type === "tuple") {
    return (components ?? []).map((each) => zeroOf(each.type, (each as { components?: never }).components ?? null));
  }
  if (type === "address") return ZeroAddress;
  if (type === "bool") return false;
  if (type === "string") return "";
  if (type === "bytes") return "0x";
  const size = /^bytes(\d+)$/.exec(type)?.[1];
  return size === undefined ? 0 : `0x${"00".repeat(Number(size))}`;
}
