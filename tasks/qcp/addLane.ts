import { task } from "hardhat/config";
import { LANE_LIMITS } from "../../deploy/parameters/lanes";
import { TaskError } from "../taskError";
import { actForRole, withRoleParams, type RoleArgs, type RoleOutcome } from "../role/act";
import { openDeployment } from "../openDeployment";
import { openSession } from "../session";
import { parseAccount, parseChainId, parseWhole } from "../parseValues";

interface AddLaneArgs extends RoleArgs {
  readonly chain: string;
  readonly gateway: string;
  readonly headerInterval: string;
  readonly maxGas: string;
  readonly maxBytes: string;
}

withRoleParams(task("qcp:add-lane", "Opens a lane to the gateway of another chain, for good"))
  .addParam("chain", "Chain id at its other end")
  .addParam("gateway", "Gateway on that chain")
  .addOptionalParam(
    "headerInterval",
    "A header may exist for every so many blocks",
    LANE_LIMITS.headerInterval.toString(),
  )
  .addOptionalParam("maxGas", "Largest gas limit of a message", LANE_LIMITS.maxGas.toString())
  .addOptionalParam("maxBytes", "Longest payload", LANE_LIMITS.maxBytes.toString())
  .setAction(async (args: AddLaneArgs, hre): Promise<RoleOutcome> => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    const remote = parseAccount("gateway", args.gateway);
    const limits = {
      headerInterval: parseWhole("header-interval", args.headerInterval),
      maxGas: parseWhole("max-gas", args.maxGas),
      maxBytes: parseWhole("max-bytes", args.maxBytes),
    };
    const { gateway, deploymentFile } = await openDeployment(session);
    if (chainId === session.chainId) throw new TaskError(`--chain ${chainId}: this is that chain`);
    if ((await gateway.laneChainIds()).includes(chainId)) {
      const { remoteGateway } = await gateway.laneState(chainId);
      const isRecorded = deploymentFile.lanes.some((lane) => lane.chainId === chainId.toString());
      // One that the record lacks was opened elsewhere, by the multisig: its transaction is entered.
      if (isRecorded || remoteGateway !== remote) {
        throw new TaskError(
          `the lane to chain ${chainId} is open, to ${remoteGateway}; a lane is opened once, for good`,
        );
      }
    }
    const data = gateway.interface.encodeFunctionData("addLane", [chainId, remote, limits]);
    const call = { to: await gateway.getAddress(), data };
    return actForRole({ session, args, deploymentFile }, `Open the lane to ${remote} on chain ${chainId}`, call);
  });
