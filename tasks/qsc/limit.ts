import { task } from "hardhat/config";
import { unitOf } from "../currency";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { withRoleParams, type RoleArgs } from "../role/act";
import { openSession } from "../session";
import { parseChainId } from "../parseValues";
import { formatInboundLimit, parseInbound, type InboundLimit } from "./inbound";
import { openBridgedToken, type Bridge } from "./openBridge";
import { actForTokenRole, asNeeded, type TokenRoleContext } from "./actForTokenRole";

interface LimitArgs extends RoleArgs {
  readonly token: string;
  readonly chain: string;
  readonly limit?: string;
  readonly window: string;
}

/** The status of the rate limit on tokens bridged in from another chain. */
export interface LimitStatus {
  readonly capacity: bigint;
  readonly window: bigint;
  readonly available: bigint;
  /** Time at which a pending limit takes effect, in Unix seconds, or 0 if there is none. */
  readonly nextFrom: bigint;
}

withRoleParams(
  task(
    "qsc:limit",
    "Shows how much of a token can be bridged in from another chain, or changes that limit with --limit",
  ),
)
  .addParam("token", "Address or symbol of the token")
  .addParam("chain", "Chain ID of the counterpart's chain")
  .addOptionalParam(
    "limit",
    "New limit per window, such as 1000. A decrease applies immediately, and an increase after the admin delay",
  )
  .addOptionalParam("window", "Length of the limit's window, in seconds", "86400")
  .setAction(async (args: LimitArgs, hre): Promise<LimitStatus> => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    const { token, bridge } = await openBridgedToken(session, args.token, chainId);
    const unit = await unitOf(token);
    if (args.limit !== undefined) {
      const inbound = parseInbound(unit, { limit: args.limit, window: args.window });
      const what = `Set the inbound limit from chain ${chainId} to ${formatInboundLimit(unit, inbound)}`;
      await changeLimit({ session, args }, bridge, chainId, inbound, what);
    }
    const { inbound, available, next, from } = await bridge.inboundLimit(chainId);
    if (inbound.window === 0n && from === 0n) {
      throw new TaskError(
        `The token has no counterpart on chain ${chainId}. Check --chain, or link one with qsc:link.`,
      );
    }
    session.say(`chain ${chainId} may release ${formatInboundLimit(unit, inbound)}`);
    session.say(`  ${unit.show(available)} of it are left now`);
    if (from !== 0n) {
      session.say(`  from ${formatTime(from)} on ${formatInboundLimit(unit, next)}`);
    }
    return { capacity: inbound.capacity, window: inbound.window, available, nextFrom: from };
  });

async function changeLimit(
  context: TokenRoleContext,
  bridge: Bridge,
  chainId: bigint,
  wanted: InboundLimit,
  what: string,
): Promise<void> {
  const { inbound, next, from } = await bridge.inboundLimit(chainId);
  const final = from === 0n ? inbound : next;
  const isSet = final.capacity === wanted.capacity && final.window === wanted.window;
  if (isSet && context.args.cancel !== true && context.args.again !== true) return;
  const data = bridge.interface.encodeFunctionData("setInboundLimit", [chainId, wanted]);
  const isLower = wanted.capacity <= inbound.capacity && wanted.window >= inbound.window;
  await actForTokenRole(asNeeded(context), bridge, isLower ? ["pauser", "linker"] : ["linker"], what, data);
}
