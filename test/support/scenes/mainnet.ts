import { join } from "node:path";
import type { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/signers";
import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { getAddress, id, parseEther, type AddressLike, type BaseContract, type Signer, type Wallet } from "ethers";
import { ethers } from "hardhat";
import { deploy, type Deployment } from "../../../deploy/deployment";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { networkSettings } from "../../../deploy/networkFile";
import { publishEpoch, registerOperator } from "../../../deploy/operators";
import { liveParameters } from "../../../deploy/parameters";
import type { Environment } from "../../../deploy/parameters/environment";
import type { CouncilAccessManager, Gateway } from "../../../typechain-types";
import { LIMITS, deploy as deployContract } from "../contracts/crosschain";
import { namedWallet } from "../namedWallet";
import { loadSharedFixture } from "../sharedFixture";
import { temporaryFolder } from "../temporaryFolder";
import { REMOTE_CHAIN, REMOTE_GATEWAY, optionsFor } from "./deployment";

/** The home chain, deployed with the committed mainnet values, and the accounts that hold its roles. */
export interface Mainnet {
  readonly deployment: Deployment;
  /** The path of the deployment file. */
  readonly file: string;
  readonly multisig: HardhatEthersSigner;
  readonly guardian: HardhatEthersSigner;
  readonly council: HardhatEthersSigner;
  /** The five genesis operators, which are all active validators. */
  readonly operators: readonly HardhatEthersSigner[];
  /** The signing key of each operator, in the same order. */
  readonly attesters: readonly Wallet[];
  /** The value of `COS_START`, which is the time just before the deployment. */
  readonly start: number;
}

/** A call to a contract, as the contract and the encoded calldata. */
export type Call = readonly [target: BaseContract, data: string];

/** Returns a signer for an address derived from `name`, and gives it 10,000 BNB. */
export async function fundedAccount(name: string): Promise<HardhatEthersSigner> {
  const address = getAddress(id(name).slice(0, 42));
  await setBalance(address, parseEther("10000"));
  return ethers.getImpersonatedSigner(address);
}

/**
 * Deploys the values of `deploy/networks/bsc.yaml` on the test chain, with five validators and one lane. Unlike the
 * file, it includes the optional applications, unless `overrides` sets `APPS`.
 *
 * @param overrides Settings that replace those of the file, as environment variables would.
 */
export async function deployMainnet(overrides: Environment = {}): Promise<Mainnet> {
  const multisig = await fundedAccount("multisig");
  const guardian = await fundedAccount("guardian");
  const council = await fundedAccount("council");
  const operators = await Promise.all([0, 1, 2, 3, 4].map((index) => fundedAccount(`operator ${index}`)));
  const attesters = operators.map((_, index) => namedWallet(`mainnet attester ${index}`));
  const start = await time.latest();
  const { settings } = networkSettings("bsc", {
    MULTISIG: multisig.address,
    GUARDIAN: guardian.address,
    SECURITY_COUNCIL: council.address,
    CONTRIBUTORS: (await fundedAccount("contributors")).address,
    ADVISORS: (await fundedAccount("advisors")).address,
    INVESTORS: (await fundedAccount("investors")).address,
    SEQUENCER: (await fundedAccount("sequencer")).address,
    COS_START: `${start}`,
    GENESIS_OPERATORS: operators.map(({ address }) => address).join(),
    LANES: `${REMOTE_CHAIN}:${REMOTE_GATEWAY}`,
    DEPLOYMENT_SALT: `mainnet ${start}`,
    ...overrides,
    APPS: overrides.APPS ?? "all",
  });
  const testChain = { network: "hardhat", chainId: 31_337n, live: false, confirmations: 1, pollMs: 5 };
  const options = await optionsFor({ ...liveParameters("bsc", 56n, settings), ...testChain });
  const file = join(temporaryFolder("mainnet-"), "bsc.json");
  const deployment = await deploy({ ...options, deploymentStore: fileDeploymentStore(file) });
  for (const [index, operator] of operators.entries()) {
    const registration = { operator, attester: attesters[index]!, publicUrl: "https://example.org" };
    await registerOperator(deployment, registration);
  }
  await publishEpoch(deployment.validatorRegistry!, operators[0]!);
  return { deployment, file, multisig, guardian, council, operators, attesters, start };
}

/** Restores the deployment without overrides, which files share. This undoes what the test has done on the chain. */
export function loadMainnet(): Promise<Mainnet> {
  return loadSharedFixture(deployMainnet);
}

/**
 * Adds a remote chain's gateway and access manager to the test chain, and returns the deployment with those in place of
 * the home chain's. The gateway has the home gateway's settings, roles for recovery and current epoch, but no registry.
 */
export async function withRemoteGateway({ deployment, multisig }: Mainnet): Promise<Deployment> {
  const home = deployment.gateway;
  const [deployer] = await ethers.getSigners();
  const accessManager = await deployContract<CouncilAccessManager>("CouncilAccessManager", [deployer]);
  const epoch = await home.currentEpoch();
  const genesis = { epoch, validUntil: await home.epochValidUntil(epoch), signers: [...(await home.signersOf(epoch))] };
  const settings = [await home.MIN_SIGNERS(), await home.ROTATION_DELAY(), await home.OVERLAP()];
  const gateway = await deployContract<Gateway>("Gateway", [accessManager, ...settings, genesis]);
  await gateway.addLane(REMOTE_CHAIN, REMOTE_GATEWAY, LIMITS);
  for (const name of ["restoreEpoch", "raiseFloor"] as const) {
    const { selector } = gateway.interface.getFunction(name);
    const role = await deployment.accessManager.getTargetFunctionRole(home, selector);
    const { executionDelay } = await deployment.accessManager.hasRole(role, multisig);
    await accessManager.setTargetFunctionRole(gateway, [selector], role);
    await accessManager.grantRole(role, multisig, executionDelay);
  }
  return { ...deployment, accessManager, gateway };
}

/** Schedules calls as `caller`, waits until the last of them is ready, and executes them in order. */
export async function executeDelayed({ deployment }: Mainnet, caller: Signer, ...calls: Call[]): Promise<void> {
  const manager = deployment.accessManager.connect(caller);
  let ready = 0n;
  for (const [target, data] of calls) {
    await manager.schedule(target, data, 0);
    const when = await manager.getSchedule(await manager.hashOperation(caller, target, data));
    if (when > ready) ready = when;
  }
  await time.increaseTo(ready);
  for (const [target, data] of calls) await manager.execute(target, data);
}

/** Gives COS to an account, as if it had bought them. They come from the contributors' vesting wallet. */
export async function giveCos({ deployment }: Mainnet, to: AddressLike, amount: bigint): Promise<void> {
  const wallet = deployment.deploymentFile.contracts.ContributorsVesting!.address;
  await setBalance(wallet, parseEther("100"));
  await deployment.token!.cos.connect(await ethers.getImpersonatedSigner(wallet)).transfer(to, amount);
}
