import { artifacts, ethers } from "hardhat";
import { type Wallet, getAddress, id, type Signer } from "ethers";
import { readApplications } from "../../../deploy/applications";
import { deploy, deployChain, type Deployment } from "../../../deploy/deployment";
import type { DeploymentOptions } from "../../../deploy/deploymentRun";
import { publishEpoch, registerOperator } from "../../../deploy/operators";
import { localParameters, type DeploymentParameters } from "../../../deploy/parameters";
import { EnvironmentReader } from "../../../deploy/parameters/environment";
import { LOCAL_LANE_LIMITS, type LaneParameters } from "../../../deploy/parameters/lanes";
import { memoryDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { sortSigners } from "../../../protocol/crosschain/quorum";
import { hardhatArtifacts } from "../../../tasks/artifacts";
import { namedWallet } from "../namedWallet";
import { scaled } from "../operationCount";
import { loadSharedFixture } from "../sharedFixture";

/** Remote chain of a lane, simulated by signatures. */
export const REMOTE_CHAIN = 56n;
export const REMOTE_GATEWAY = getAddress("0x00000000000000000000000000000000c0de0056");
export const REMOTE_LANE: LaneParameters = {
  chainId: REMOTE_CHAIN,
  gateway: REMOTE_GATEWAY,
  limits: LOCAL_LANE_LIMITS,
};

export interface Parts {
  readonly deployer: Signer;
  readonly multisig: Signer;
  readonly guardian: Signer;
  readonly operators: readonly Signer[];
  readonly user: Signer;
  readonly sequencer: Signer;
}

export async function parts(): Promise<Parts> {
  const [deployer, multisig, guardian, ...others] = await ethers.getSigners();
  if (deployer === undefined || multisig === undefined || guardian === undefined) throw new Error("no accounts");
  const [user, sequencer] = others.slice(4);
  if (user === undefined || sequencer === undefined) throw new Error("too few accounts");
  return { deployer, multisig, guardian, operators: others.slice(0, 4), user, sequencer };
}

/** Returns the attestation keys of the four operators. */
export function attesters(): readonly Wallet[] {
  return Array.from({ length: 4 }, (_, index) => namedWallet(`attester ${index}`));
}

/** The test run's build, which is instrumented while measuring coverage. */
export const testArtifacts = hardhatArtifacts(artifacts);

export async function homeParameters(change: Partial<DeploymentParameters> = {}): Promise<DeploymentParameters> {
  const { multisig, guardian, operators, sequencer } = await parts();
  const { chainId } = await ethers.provider.getNetwork();
  const latest = await ethers.provider.getBlock("latest");
  const choice = {
    network: "hardhat",
    chainId,
    multisig: await multisig.getAddress(),
    guardian: await guardian.getAddress(),
    genesis: { operators: await Promise.all(operators.map((operator) => operator.getAddress())) },
    lanes: [REMOTE_LANE],
    sequencer: await sequencer.getAddress(),
    // A new salt avoids the addresses of other tests on the same chain.
    salt: id(`block ${latest?.number}`),
    // Three years before the chain's time, which earlier tests may have advanced by decades.
    start: BigInt(latest?.timestamp ?? 0) - 3n * 31_536_000n,
  };
  return { ...localParameters(choice), ...change };
}

/** Like `homeParameters`, but only a full run includes the optional applications, which take longer to deploy. */
export function coreParameters(change: Partial<DeploymentParameters> = {}): Promise<DeploymentParameters> {
  return homeParameters(scaled({ apps: {}, ...change }, change));
}

export async function businessParameters(change: Partial<DeploymentParameters> = {}): Promise<DeploymentParameters> {
  const now = BigInt((await ethers.provider.getBlock("latest"))?.timestamp ?? 0);
  const signers = sortSigners(attesters().map(({ address }) => address));
  const genesis = { epoch: 1n, validUntil: now + 6n * 86_400n, signers };
  return homeParameters({
    registry: undefined,
    token: undefined,
    cosStaking: undefined,
    delegation: undefined,
    revenue: undefined,
    games: undefined,
    rollup: undefined,
    apps: readApplications(new EnvironmentReader({}), { isHome: false, isLive: false }),
    genesis,
    ...change,
  });
}

export async function optionsFor(parameters: DeploymentParameters): Promise<DeploymentOptions> {
  const { deployer } = await parts();
  return { signer: deployer, parameters, deploymentStore: memoryDeploymentStore(), artifacts: testArtifacts };
}

async function sharedHome(): Promise<Deployment> {
  return deploy(await optionsFor(await homeParameters()));
}

/**
 * Returns a handed-over home chain with one lane to a simulated chain, without operators. A process deploys it once, and
 * every call restores it, which undoes what the test has done on the chain so far.
 */
export function deployHome(): Promise<Deployment> {
  return loadSharedFixture(sharedHome);
}

/** Deploys a running home chain: four operators registered and epoch 1 published. */
export async function deployRunningHome(): Promise<Deployment> {
  const deployment = await deployHome();
  await startValidators(deployment);
  return deployment;
}

/** Deploys a handed-over business chain with epoch 1 of the four attesters. */
export async function deployBusiness(): Promise<Deployment> {
  return deploy(await optionsFor(await businessParameters()));
}

/** Deploys the home chain without lanes and hand-over. */
export async function deployUnfinishedHome(): Promise<Deployment> {
  return deployChain(await optionsFor(await homeParameters()));
}

export async function startValidators(deployment: Deployment): Promise<void> {
  const { validatorRegistry } = deployment;
  if (validatorRegistry === undefined) throw new Error("not the home chain");
  const { operators, user } = await parts();
  const keys = attesters();
  for (const [index, operator] of operators.entries()) {
    const attester = keys[index];
    if (attester === undefined) throw new Error("too few attesters");
    await registerOperator(deployment, { operator, attester, publicUrl: `http://127.0.0.1:${9_000 + index}` });
  }
  await publishEpoch(validatorRegistry, user);
}

/** Lets an operator announce any bytes as its endpoint, also ones that are no UTF-8. */
export async function announceBytes(
  { validatorRegistry }: Deployment,
  operator: Signer,
  bytes: Uint8Array,
): Promise<void> {
  const { selector } = validatorRegistry!.interface.getFunction("setPublicUrl");
  const data = ethers.concat([selector, ethers.AbiCoder.defaultAbiCoder().encode(["bytes"], [bytes])]);
  await operator.sendTransaction({ to: validatorRegistry!, data });
}
