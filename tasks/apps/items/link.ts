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

withRoleParams(task("asset:link", "Permanently links the home chain's item bridge to a remote chain"))
  .addParam("chain", "ID of the remote chain")
  .addOptionalParam(
    "otherDeployment",
    "Path of the remote chain's deployment file (default: the file of the configured network with that chain ID)",
  )
  .addOptionalParam("salt", "DEPLOYMENT_SALT of the remote deployment", DEFAULT_SALT)
  .addOptionalParam("target", TARGET_HELP)
  .setAction(async (args: LinkArgs, hre): Promise<RoleOutcome> => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    const { deploymentFile, address, end } = await openBridge(session, "at home");
    const { gateway } = await openDeployment(session);
    if (!(await gateway.laneChainIds()).includes(chainId)) {
      throw new TaskError(`--chain ${chainId}: there is no lane to this chain. Open one with qcp:add-lane first.`);
    }
    const other = await (args.otherDeployment
      ? fileDeploymentStore(args.otherDeployment).load()
      : loadOtherDeployment(session, chainId));
    const { BridgedItems: counterpart, AccessManager: manager } = other?.contracts ?? {};
    const values = `APPS=items ITEM_LOCKBOX=${session.chainId}:${address}`;
    if (other === undefined || counterpart === undefined || manager === undefined) {
      throw new TaskError(
        `No deployment file with BridgedItems was found for chain ${chainId}. Deploy that chain with ` +
          `${values}, or pass its file as --other-deployment.`,
      );
    }
    // The same code deployed by another constructor could already have balances or links. The CREATE2 address verifies
    // both code and constructor.
    const { abi, bytecode } = await session.artifacts("BridgedItems");
    const wanted = [manager.address, (await gateway.laneState(chainId)).remoteGateway, session.chainId, address];
    const initCode = joinHex(bytecode, interfaceOf(abi).encodeDeploy(wanted));
    if (create2Address(saltOf(id(args.salt), other.deployer, "BridgedItems"), initCode) !== counterpart.address) {
      throw new TaskError(
        `${counterpart.address} is not this build's BridgedItems contract: its address does not match the one ` +
          `derived from --salt, the lane's gateway and ${values}. Check these values.`,
      );
    }
    const code = await onTarget(session, chainId, args.target, (provider) => provider.getCode(counterpart.address));
    if (code === "0x") {
      throw new TaskError(
        `Chain ${chainId} has no contract at ${counterpart.address}. Check that chain's deployment file.`,
      );
    }
    const call = { to: address, data: end.interface.encodeFunctionData("link", [chainId, counterpart.address]) };
    return actForRole(
      { session, args, deploymentFile },
      `Link items to ${counterpart.address} on chain ${chainId}`,
      call,
    );
  });
