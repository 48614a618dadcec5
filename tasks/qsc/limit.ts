import { task } from "hardhat/config";
import { unitOf } from "../currency";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { withSafeParam, type SafeArgs } from "../role/print";
import { openSession } from "../session";
import { parseChainId } from "../parseValues";
import { formatInboundLimit, parseInbound } from "./inbound";
import { openExchange } from "./openExchange";
import { actForTokenRole } from "./tokenRole";

interface LimitArgs extends SafeArgs {
  readonly token: string;
  readonly chain: string;
  readonly limit?: string;
  readonly window: string;
}

/** Limit on the amount of a token that another chain may release here. */
export interface LimitStatus {
  readonly capacity: bigint;
  readonly window: bigint;
  readonly available: bigint;
  /** Unix seconds from which another limit follows; 0: none. */
  readonly nextFrom: bigint;
}

withSafeParam(task("qsc:limit", "Shows what another chain may release of a token here, or with --limit changes it"))
  .addParam("token", "The token: its address, or its symbol")
  .addParam("chain", "Chain id of the counterpart")
  .addOptionalParam("limit", "How much per window, such as 1000: lower at once, higher after the admin's delay")
  .addOptionalParam("window", "Seconds", "86400")
  .setAction(async (args: LimitArgs, hre): Promise<LimitStatus> => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    const { token, exchange } = await openExchange(session, args.token, chainId);
    const unit = await unitOf(token);
    if (args.limit !== undefined) {
      const inbound = parseInbound(unit, { limit: args.limit, window: args.window });
      const data = exchange.interface.encodeFunctionData("setInboundLimit", [chainId, inbound]);
      const what = `Let chain ${chainId} release ${formatInboundLimit(unit, inbound)}`;
      // A pauser may lower it; the token refuses it a higher one.
      await actForTokenRole({ session, args }, exchange, ["LINKER_ROLE", "PAUSER_ROLE"], what, data);
    }
    const { inbound, available, next, from } = await exchange.inboundLimit(chainId);
    if (inbound.window === 0n && from === 0n) throw new TaskError(`the token has no counterpart on chain ${chainId}`);
    session.say(`chain ${chainId} may release ${formatInboundLimit(unit, inbound)}`);
    session.say(`  ${unit.show(available)} of it are left now`);
    if (from !== 0n) {
      session.say(`  from ${formatTime(from)} on ${formatInboundLimit(unit, next)}`);
    }
    return { capacity: inbound.capacity, window: inbound.window, available, nextFrom: from };
  });
