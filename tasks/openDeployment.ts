import {
  connectContracts,
  type DeployedContracts,
  type TokenContracts,
} from "../deploy/deploymentFile/deployedContracts";
import { connect, type ContractTypes } from "../deploy/contracts";
import { fileDeploymentStore, type DeploymentFile } from "../deploy/deploymentFile/deploymentFile";
import { TaskError } from "./taskError";
import { type Session, withExplainedErrors } from "./session";
import { parseAccount } from "./parseValues";

export async function loadDeploymentFile(session: Session): Promise<DeploymentFile> {
  const deploymentFile = await fileDeploymentStore(session.deploymentPath).load();
  if (deploymentFile === undefined) {
    throw new TaskError(
      `nothing is recorded in ${session.deploymentPath}: run \`npx hardhat deploy --network ${session.network}\` first`,
    );
  }
  if (BigInt(deploymentFile.chainId) !== session.chainId) {
    throw new TaskError(
      `${session.deploymentPath} is of chain ${deploymentFile.chainId}, this is chain ${session.chainId}`,
    );
  }
  return deploymentFile;
}

/** The record of contracts that this chain has. */
export async function loadDeployed(session: Session): Promise<DeploymentFile> {
  const deploymentFile = await loadDeploymentFile(session);
  const gateway = deploymentFile.contracts.Gateway?.address;
  if (gateway === undefined || (await session.provider.getCode(gateway)) !== "0x") return deploymentFile;
  throw new TaskError(
    `${session.deploymentPath} names contracts that this chain does not have: check the endpoint, or remove the file, where it is ` +
      "of a chain that has ended, and deploy again",
  );
}

/** The deployment's contracts, read-only. */
export async function openDeployment(session: Session): Promise<DeployedContracts> {
  const deploymentFile = await loadDeployed(session);
  return withExplainedErrors(session, () => connectContracts(deploymentFile, session.provider, session.artifacts));
}

/** COS and what gives it out, on the home chain. */
export async function openCOS(session: Session): Promise<TokenContracts> {
  const { token } = await openDeployment(session);
  if (token === undefined) throw new TaskError(`COS is on the home chain, not on ${session.network}`);
  return token;
}

/** COS pledge mining, and COS, on the home chain. */
export async function openPledges(
  session: Session,
): Promise<{ readonly pool: ContractTypes["COSStaking"]; readonly cos: ContractTypes["COSToken"] }> {
  const { cosStaking, token } = await openDeployment(session);
  if (cosStaking === undefined || token === undefined) {
    throw new TaskError(`COS is pledged on the home chain, not on ${session.network}`);
  }
  return { pool: cosStaking, cos: token.cos };
}

/** The BNB nodes, and COS, which they earn, on the home chain. */
export async function openNodes(
  session: Session,
): Promise<{ readonly pool: ContractTypes["NodeStaking"]; readonly cos: ContractTypes["COSToken"] }> {
  const { nodeStaking, token } = await openDeployment(session);
  if (nodeStaking === undefined || token === undefined) {
    throw new TaskError(`nodes are on the home chain, not on ${session.network}`);
  }
  return { pool: nodeStaking, cos: token.cos };
}

/** A token by its address or, if the factory knows it, its symbol. */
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
    throw new TaskError(`--token ${address}: there is no contract at this address`);
  }
  return connect("QSC", address, session.provider, session.artifacts);
}

function noTokenMessage(symbol: string): string {
  if (symbol === "BNB") return "BNB is no token, and stays on its chain";
  return symbol === "COS"
    ? "COS is no QSC, and has no lockbox to that chain yet: qsc:lockbox creates one"
    : "this chain has no token with this symbol";
}
