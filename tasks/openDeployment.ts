import {
  connectContracts,
  type DeployedContracts,
  type TokenContracts,
} from "../deploy/deploymentFile/deployedContracts";
import { HARDHAT_NETWORK_NAME } from "hardhat/plugins";
import { connect, type ContractTypes } from "../deploy/contracts";
import { fileDeploymentStore, type DeploymentFile } from "../deploy/deploymentFile/deploymentFile";
import { taskCommand } from "../runtime/hints";
import { DeploymentFile as Addresses } from "../sdk/deploymentFile";
import { COSStakingClient } from "../sdk/staking/cosStakingClient";
import { NodeStakingClient } from "../sdk/staking/nodeStakingClient";
import { TaskError } from "./taskError";
import { type Session, withExplainedErrors } from "./session";
import { parseAccount } from "./parseValues";

export async function loadDeploymentFile(session: Session): Promise<DeploymentFile> {
  const deploymentFile = await fileDeploymentStore(session.deploymentPath).load();
  if (deploymentFile === undefined) {
    // The default network is a new chain in each process, so deploying to it would not help.
    const remedy =
      session.network === HARDHAT_NETWORK_NAME
        ? "Choose a network, for example with --network localhost."
        : `Run \`${taskCommand("deploy")} --network ${session.network}\` first.`;
    throw new TaskError(`No deployment file was found at ${session.deploymentPath}. ${remedy}`);
  }
  if (BigInt(deploymentFile.chainId) !== session.chainId) {
    throw new TaskError(
      `The deployment file ${session.deploymentPath} is for chain ${deploymentFile.chainId}, but you are ` +
        `connected to chain ${session.chainId}. Check --network and --deployment.`,
    );
  }
  return deploymentFile;
}

/** Loads the deployment file, and checks that its gateway contract exists on the connected chain. */
export async function loadDeployed(session: Session): Promise<DeploymentFile> {
  const deploymentFile = await loadDeploymentFile(session);
  const gateway = deploymentFile.contracts.Gateway?.address;
  if (gateway === undefined || (await session.provider.getCode(gateway)) !== "0x") return deploymentFile;
  throw new TaskError(
    `The deployment file ${session.deploymentPath} lists contracts that do not exist on this chain. Check ` +
      "the RPC URL. If the file belongs to a chain that no longer exists, delete it and deploy again.",
  );
}

/** Connects to the deployment's contracts with a read-only provider. */
export async function openDeployment(session: Session): Promise<DeployedContracts> {
  const deploymentFile = await loadDeployed(session);
  return withExplainedErrors(session, () => connectContracts(deploymentFile, session.provider, session.artifacts));
}

/** Returns a deployment's addresses in the form that the SDK's clients take. */
export const addressesOf = (deploymentFile: DeploymentFile): Addresses => Addresses.read(deploymentFile);

/** Connects to the COS token and the contracts that distribute it. Throws unless connected to the home chain. */
export async function openCOS(session: Session): Promise<TokenContracts> {
  const { token } = await openDeployment(session);
  if (token === undefined) {
    throw new TaskError(`COS is on the home chain, not on ${session.network}. Set --network to the home chain.`);
  }
  return token;
}

/** Connects to the COS staking pool and the COS token. Throws unless connected to the home chain. */
export async function openCosStaking(
  session: Session,
): Promise<{ readonly pool: COSStakingClient; readonly cos: ContractTypes["COSToken"] }> {
  const { cosStaking, token, deploymentFile } = await openDeployment(session);
  if (cosStaking === undefined || token === undefined) {
    throw new TaskError(
      `COS staking is on the home chain, not on ${session.network}. Set --network to the home chain.`,
    );
  }
  return { pool: new COSStakingClient(session.provider, addressesOf(deploymentFile)), cos: token.cos };
}

/** Connects to the BNB node staking pool and to COS, its reward token. Throws unless connected to the home chain. */
export async function openNodes(
  session: Session,
): Promise<{ readonly pool: NodeStakingClient; readonly cos: ContractTypes["COSToken"] }> {
  const { nodeStaking, token, deploymentFile } = await openDeployment(session);
  if (nodeStaking === undefined || token === undefined) {
    throw new TaskError(
      `Node staking is on the home chain, not on ${session.network}. Set --network to the home chain.`,
    );
  }
  return { pool: new NodeStakingClient(session.provider, addressesOf(deploymentFile)), cos: token.cos };
}

/** Connects to a token, given its address or the symbol of a token that the QSC factory lists. */
export async function openToken(session: Session, token: string): Promise<ContractTypes["QSC"]> {
  let address: string;
  if (token.startsWith("0x")) {
    address = parseAccount("token", token);
  } else {
    const { qscFactory } = await openDeployment(session);
    address = await qscFactory.tokenOf(token);
    if (BigInt(address) === 0n) throw new TaskError(`--token ${token}: ${noTokenMessage(token)}`);
  }
  if ((await session.provider.getCode(address)) === "0x") {
    throw new TaskError(`--token ${address}: there is no contract at this address. Check the address and --network.`);
  }
  return connect("QSC", address, session.provider, session.artifacts);
}

function noTokenMessage(symbol: string): string {
  if (symbol === "BNB") return "BNB is the native token, not an ERC-20 token, and cannot be bridged.";
  return symbol === "COS"
    ? "COS is not a QSC (bridgeable token), and has no lockbox for that chain yet. Create one with qsc:lockbox."
    : "this chain has no token with this symbol. Check the symbol, or use the token's address.";
}
