import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { QSC } from "../../protocol/abi/qsc";
import type { LogSearch } from "../../runtime/chain/logs/logHistory";
import type { ChainLog } from "../../runtime/ports";
import { roleIdOf } from "./tokenRole";
import { parseInteroperableAddress } from "../../protocol/crosschain/message";
import { unitOf } from "../currency";
import { formatTime } from "../explain";
import { acceptWithoutLogs, type Session } from "../session";
import type { LogArgs } from "../taskParams";
import { formatInboundLimit } from "./inbound";
import type { Bridge, BridgedToken } from "./openBridge";

/** An inbound limit: `capacity` base units per `window` seconds. */
interface Limit {
  readonly capacity: bigint;
  readonly window: bigint;
}

/** A token's or lockbox's link to its counterpart on another chain. */
export interface TokenLink {
  readonly chainId: bigint;
  readonly counterpart: string;
  readonly limit: Limit;
  /** A scheduled limit, with the Unix time from which it applies. */
  readonly next: (Limit & { readonly from: bigint }) | undefined;
}

export interface TokenLinks {
  readonly links: readonly TokenLink[];
  /** False if links may be missing, because the RPC endpoint does not serve all logs. */
  readonly areLinksComplete: boolean;
}

const BRIDGE_EVENTS = ["Frozen", "LinkRegistered", "RoleGranted"] as const;

const topicOf = (event: (typeof BRIDGE_EVENTS)[number]): string => QSC.getEvent(event).topicHash;

/**
 * Finds all events of one kind of a token or lockbox. `subject` tells a waiting user what is being searched for.
 * All kinds share one scan, so that the cache serves the later searches.
 */
export async function searchBridgeLogs(
  session: Session,
  bridge: Bridge,
  event: (typeof BRIDGE_EVENTS)[number],
  subject: string,
): Promise<LogSearch> {
  const gateway = (await fileDeploymentStore(session.deploymentPath).load())?.contracts.Gateway;
  const first = gateway !== undefined && gateway.address === (await bridge.GATEWAY()) ? gateway.block : 0;
  const withEvent = (logs: readonly ChainLog[], wanted: typeof event): readonly ChainLog[] =>
    logs.filter(({ topics }) => topics[0] === topicOf(wanted));
  // The constructor grants the admin role. If that log is missing, others may be missing too.
  const isComplete = (logs: readonly ChainLog[]): boolean =>
    withEvent(logs, "RoleGranted").some(({ topics }) => topics[1] === roleIdOf("admin"));
  const filter = { address: await bridge.getAddress(), topics: [BRIDGE_EVENTS.map(topicOf)] };
  const scan = session.history.scan(filter, { from: BigInt(first), isComplete });
  const search = await session.waitFor(`the search for ${subject} in the logs`, scan);
  return { ...search, logs: withEvent(search.logs, event) };
}

/**
 * Prints every link of a token or lockbox, with its current and scheduled limits. The links are read from the logs,
 * because a linker can link any chain ID, including one that has no lane yet.
 */
export async function listLinks(session: Session, args: LogArgs, { token, bridge }: BridgedToken): Promise<TokenLinks> {
  const event = bridge.interface.getEvent("LinkRegistered");
  const { logs, failure } = await searchBridgeLogs(session, bridge, "LinkRegistered", "links");
  const unit = await unitOf(token);
  const links: TokenLink[] = [];
  for (const { data } of logs) {
    const [, counterpart] = bridge.interface.decodeEventLog(event, data);
    const { chainId, account } = parseInteroperableAddress(String(counterpart));
    const { inbound, next, from } = await bridge.inboundLimit(chainId);
    const limit = inbound.capacity === 0n ? "nothing" : formatInboundLimit(unit, inbound);
    session.say(`${account} on chain ${chainId} is linked, and may release ${limit}`);
    if (from !== 0n) session.say(`  from ${formatTime(from)} on, it may release ${formatInboundLimit(unit, next)}`);
    links.push({
      chainId,
      counterpart: account,
      limit: { capacity: inbound.capacity, window: inbound.window },
      next: from === 0n ? undefined : { capacity: next.capacity, window: next.window, from },
    });
  }
  if (failure !== undefined) acceptWithoutLogs(session, args, "older links");
  else if (logs.length === 0) session.say("no chain is linked");
  return { links, areLinksComplete: failure === undefined };
}
