import { task } from "hardhat/config";
import { TaskError } from "../taskError";
import { actForRole, withRoleParams, type RoleArgs, type RoleOutcome } from "../role/act";
import { openDeployment } from "../openDeployment";
import { openSession } from "../session";
import { parseChainId, parseWhole } from "../parseValues";
import { formatNative } from "../formatNative";

interface FeesArgs extends RoleArgs {
  readonly chain?: string;
  readonly base?: string;
  readonly perGas?: string;
  readonly perByte?: string;
}

/** Price of a lane's messages, in mwei (10^6 wei). */
export interface LanePrices {
  readonly chainId: bigint;
  readonly base: bigint;
  readonly perGas: bigint;
  readonly perByte: bigint;
}

withRoleParams(
  task("qcp:fees", "Shows the message fees of every lane, or sets one lane's fees if you pass all four fee options"),
  "lanes",
)
  .addOptionalParam("chain", "Chain ID of the lane whose fees to set")
  .addOptionalParam("base", "Base fee per message, in mwei (10^6 wei)")
  .addOptionalParam("perGas", "Fee per unit of the message's gas limit, in mwei")
  .addOptionalParam("perByte", "Fee per byte of payload, in mwei")
  .setAction(async (args: FeesArgs, hre): Promise<RoleOutcome | readonly LanePrices[]> => {
    const session = await openSession(hre, args);
    const { gateway, deploymentFile } = await openDeployment(session);
    const { chain, base, perGas, perByte } = args;
    if (chain !== undefined && base !== undefined && perGas !== undefined && perByte !== undefined) {
      const chainId = parseChainId("chain", chain);
      const fees = {
        base: parseWhole("base", base),
        perGas: parseWhole("per-gas", perGas),
        perByte: parseWhole("per-byte", perByte),
      };
      const data = gateway.interface.encodeFunctionData("setFees", [chainId, fees]);
      const what = `Set the fee for messages to chain ${chainId} to ${base} + ${perGas} per gas + ${perByte} per byte, in mwei`;
      return actForRole({ session, args, deploymentFile }, what, { to: await gateway.getAddress(), data });
    }
    if ([chain, base, perGas, perByte].some((value) => value !== undefined)) {
      throw new TaskError("To change a lane's fees, pass all of --chain, --base, --per-gas and --per-byte.");
    }
    const all: LanePrices[] = [];
    for (const chainId of await gateway.laneChainIds()) {
      const fees = await gateway.laneFees(chainId);
      all.push({ chainId, base: fees.base, perGas: fees.perGas, perByte: fees.perByte });
      const example = await gateway.quote(chainId, 32, 200_000);
      session.say(`to chain ${chainId}: ${fees.base} + ${fees.perGas} per gas + ${fees.perByte} per byte, in mwei`);
      session.say(`  32 bytes with 200,000 gas cost ${formatNative(session.chainId, example)}`);
    }
    return all;
  });
