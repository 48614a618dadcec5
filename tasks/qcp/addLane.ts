import { task } from "hardhat/config";
import { LANE_LIMITS } from "../../deploy/parameters/lanes";
import { TaskError } from "../taskError";
import { actForRole, doneBefore, withRoleParams, type RoleArgs, type RoleOutcome } from "../role/act";
import { openDeployment } from "../openDeployment";
import { openSession } from "../session";
import { parseAccount, parseChainId, parseWhole } from "../parseValues";
import { requireRemoteGateway } from "./remoteGateway";

interface AddLaneArgs extends RoleArgs {
  readonly chain: string;
  readonly gateway: string;
  readonly target?: string;
  readonly headerInterval: string;
  readonly maxGas: string;
  readonly maxBytes: string;
}

withRoleParams(task("qcp:add-lane", "Permanently opens a lane to the gateway on another chain"))
  .addParam("chain", "Chain ID of the other chain")
  .addParam("gateway", "Address of the gateway on the other chain")
  .addOptionalParam(
    "target",
    "Network name or RPC URL on which to check the gateway (default: use its deployment file)",
  )
  .addOptionalParam(
    "headerInterval",
    "Interval at which validators may sign lane headers, in blocks",
    LANE_LIMITS.headerInterval.toString(),
  )
  .addOptionalParam("maxGas", "Maximum gas limit of a message", LANE_LIMITS.maxGas.toString())
  .addOptionalParam("maxBytes", "Maximum payload size of a message, in bytes", LANE_LIMITS.maxBytes.toString())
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
    if (chainId === session.chainId) {
      throw new TaskError(
        `Cannot add a lane to chain ${chainId} because you are connected to that chain. Set --chain to the ID of the ` +
          "other chain.",
      );
    }
    const data = gateway.interface.encodeFunctionData("addLane", [chainId, remote, limits]);
    const call = { to: await gateway.getAddress(), data };
    const context = { session, args, deploymentFile };
    const what = `Open the lane to ${remote} on chain ${chainId}`;
    if (!(await gateway.laneChainIds()).includes(chainId)) {
      const lane = { chainId, remote, local: call.to, target: args.target };
      if (args.cancel !== true) await requireRemoteGateway(session, lane);
      return actForRole(context, what, call);
    }

    const done = await doneBefore(context, what, call);
    if (done !== undefined) return done;
    const { remoteGateway } = await gateway.laneState(chainId);
    throw new TaskError(
      `A lane to chain ${chainId} is already open, to the gateway ${remoteGateway}. A lane is permanent and cannot be ` +
        "replaced.",
    );
  });
