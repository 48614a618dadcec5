import { id } from "ethers";
import { task } from "hardhat/config";
import { interfaceOf } from "../../../deploy/contracts";
import { DEFAULT_SALT } from "../../../deploy/parameters";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { create2Address, joinHex, saltOf } from "../../../deploy/transactions/create2";
import { openDeployment } from "../../openDeployment";
import { loadOtherDeployment } from "../../otherChain";
import { parseChainId } from "../../parseValues";
import { actForRole, withRoleParams, type RoleArgs, type RoleOutcome } from "../../role/act";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { TARGET_HELP, onTarget, openBridge } from "./openBridge";

interface LinkArgs extends RoleArgs {
  readonly chain: string;
  readonly salt: string;
  readonly otherDeployment?: string;
  readonly target?: string;
}

withRoleParams(task("asset:link", "Lets items cross from the home chain to another one, for good"))
  .addParam("chain", "Id of the other chain")
  .addOptionalParam("otherDeployment", "Record of its deployment; default: that of the configured network with this id")
  .addOptionalParam("salt", "DEPLOYMENT_SALT of that deployment", DEFAULT_SALT)
  .addOptionalParam("target", TARGET_HELP)
  .setAction(async (args: LinkArgs, hre): Promise<RoleOutcome> => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    const { deploymentFile, address, end } = await openBridge(session, "at home");
    const { gateway } = await openDeployment(session);
    if (!(await gateway.laneChainIds()).includes(chainId)) {
      throw new TaskError(`--chain ${chainId}: open its lane first (qcp:add-lane)`);
    }
    const other = await (args.otherDeployment
      ? fileDeploymentStore(args.otherDeployment).load()
      : loadOtherDeployment(session, chainId));
    const { BridgedItems: counterpart, AccessManager: manager } = other?.contracts ?? {};
    const values = `COMMERCE=items ITEM_LOCKBOX=${session.chainId}:${address}`;
    if (other === undefined || counterpart === undefined || manager === undefined) {
      throw new TaskError(
        `no record of chain ${chainId} has BridgedItems: deploy it with ${values}, or give --other-deployment`,
      );
    }
    // The same code from another constructor could hold pieces or links already. The address vouches for both.
    const { abi, bytecode } = await session.artifacts("BridgedItems");
    const wanted = [manager.address, (await gateway.laneState(chainId)).remoteGateway, session.chainId, address];
    const initCode = joinHex(bytecode, interfaceOf(abi).encodeDeploy(wanted));
    if (create2Address(saltOf(id(args.salt), other.deployer, "BridgedItems"), initCode) !== counterpart.address) {
      throw new TaskError(
        `${counterpart.address} is not this build's BridgedItems for --salt, the lane's gateway and ${values}`,
      );
    }
    const code = await onTarget(session, chainId, args.target, (provider) => provider.getCode(counterpart.address));
    if (code === "0x")
      throw new TaskError(`chain ${chainId} has no contract at ${counterpart.address}: check its record`);
    const call = { to: address, data: end.interface.encodeFunctionData("link", [chainId, counterpart.address]) };
    return actForRole(
      { session, args, deploymentFile },
      `Link items to ${counterpart.address} on chain ${chainId}`,
      call,
    );
  });
