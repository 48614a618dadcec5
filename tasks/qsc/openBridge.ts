import type { ContractTypes } from "../../deploy/contracts";
import { fileDeploymentStore, type LockboxDeployment } from "../../deploy/deploymentFile/deploymentFile";
import { GatewayClient } from "../../sdk/bridge/gatewayClient";
import { TokenBridge } from "../../sdk/bridge/tokenBridge";
import { openToken } from "../openDeployment";
import { parseAccount } from "../parseValues";
import { TaskError } from "../taskError";
import type { Session } from "../session";
import { lostEndpoint } from "../../sdk/chain/rpcErrors";

/**
 * A contract that bridges a token. A lockbox has the same bridging, limit, pause and role functions as a QSC, so the
 * QSC type is used for both.
 */
export type Bridge = ContractTypes["QSC"];

/** A token and the contract that bridges it. A QSC bridges itself, and any other token uses a lockbox. */
export interface BridgedToken {
  readonly token: ContractTypes["QSC"];
  readonly bridge: Bridge;
}

/**
 * Finds the contract that bridges a token: its lockbox, or the token itself if it is a QSC.
 * @param named Symbol or address of the token, or the address of its lockbox.
 * @param chainId The other chain. It selects the lockbox if the token has a different one for each chain.
 */
export async function openBridgedToken(session: Session, named: string, chainId?: bigint): Promise<BridgedToken> {
  const lockboxes = await lockboxesOf(session, named);
  const leading = lockboxes.filter(({ args: [, , , links] }) => {
    return chainId === undefined || links.some((link) => BigInt(link.chainId) === chainId);
  });
  const [lockbox, another] = leading;
  if (another !== undefined) {
    const list = leading.map(({ address }) => address).join(", ");
    throw new TaskError(`The token ${named} has several lockboxes. Set --token to the address of one of them: ${list}`);
  }
  if (lockbox !== undefined) {
    return { token: await openToken(session, lockbox.args[0]), bridge: await openToken(session, lockbox.address) };
  }
  if (lockboxes.length > 0) {
    throw new TaskError(`The token ${named} has no lockbox to chain ${chainId}. Create one with qsc:lockbox.`);
  }
  const token = await openToken(session, named);
  if (!(await isBridge(token))) {
    throw new TaskError(
      `${named} is not a QSC token, and the deployment file lists no lockbox for it. Create one with qsc:lockbox.`,
    );
  }
  return { token, bridge: token };
}

/** Like `openBridgedToken`, but returns the SDK's client for the contract that bridges the token. */
export async function openBridge(
  session: Session,
  named: string,
  chainId: bigint,
): Promise<{ readonly token: ContractTypes["QSC"]; readonly bridge: TokenBridge }> {
  const { token, bridge } = await openBridgedToken(session, named, chainId);
  const gateway = new GatewayClient(await bridge.GATEWAY(), session.chainId, session.provider);
  return { token, bridge: new TokenBridge(await bridge.getAddress(), await token.getAddress(), gateway) };
}

async function lockboxesOf(session: Session, named: string): Promise<readonly LockboxDeployment[]> {
  const deploymentFile = await fileDeploymentStore(session.deploymentPath).load();
  if (deploymentFile?.lockboxes === undefined || BigInt(deploymentFile.chainId) !== session.chainId) return [];
  const wanted = named.startsWith("0x") ? parseAccount("token", named) : named;
  return deploymentFile.lockboxes.filter(({ symbol, address, args: [token] }) =>
    [symbol, address, token].includes(wanted),
  );
}

async function isBridge(token: ContractTypes["QSC"]): Promise<boolean> {
  try {
    await token.GATEWAY();
    return true;
  } catch (error) {
    if (lostEndpoint(error) !== undefined) throw error;
    return false;
  }
}
