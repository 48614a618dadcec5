import { COUNCIL_ACCESS_MANAGER } from "../../../protocol/abi/councilAccessManager";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { NETWORK_NAMES } from "../homeNetwork/homeNetwork";
import { taskCommand } from "../../../runtime/hints";
import type { ChainConfig } from "../../config/config";
import type { ScheduledCall } from "../../store/repositories/scheduleRepository";
import type { ChainAccess } from "../chainAccess";

const { selector: SELECTOR } = GATEWAY.getFunction("restoreEpoch");
/** The length of the longest calldata that an alert repeats, in characters. It is enough for about 60 keys. */
const MAX_SHOWN_DATA = 4_096;

/** A scheduled `restoreEpoch` that may install a signer set which the validators did not elect. */
export interface SuspectRestoration {
  /** What is wrong with the call. It completes the phrase "a scheduled restoreEpoch". */
  readonly fault: string;
  /** The command that cancels the call. */
  readonly cancel: string;
}

/** Returns true if calldata has the selector of `restoreEpoch` anywhere, which includes a call inside another one. */
export const mentionsRestoration = (data: string): boolean => data.toLowerCase().includes(SELECTOR.slice(2));

/**
 * Compares a remote chain's scheduled restorations with the signer sets that the home chain has published.
 * @param home The home chain. If it is missing or cannot be read, every restoration is suspect.
 */
export async function suspectRestorations(
  calls: readonly ScheduledCall[],
  remote: ChainConfig,
  home: ChainAccess | undefined,
  signal: AbortSignal,
): Promise<ReadonlyMap<ScheduledCall, SuspectRestoration>> {
  const suspects = new Map<ScheduledCall, SuspectRestoration>();
  const published = publishedSets(home, signal);
  for (const call of calls) {
    if (typeof call.restoration !== "string") continue;
    const rotation = rotationOf(remote, call.target, call.restoration);
    const fault =
      rotation === undefined
        ? "is nested in another call, or oddly encoded"
        : await faultOf(rotation, published).catch(() => "cannot be compared with the home chain");
    if (fault !== undefined) suspects.set(call, { fault, cancel: cancellation(remote, call, call.restoration) });
  }
  return suspects;
}

type Rotation = NonNullable<ReturnType<typeof rotationOf>>;
type PublishedSets = (epoch: bigint) => Promise<readonly string[]>;

/** Returns the argument of a direct call to the gateway's `restoreEpoch`, or undefined for any other calldata. */
function rotationOf({ gateway }: ChainConfig, target: string, data: string) {
  try {
    const call = GATEWAY.parseTransaction({ data });
    if (call?.name !== "restoreEpoch" || target.toLowerCase() !== gateway.toLowerCase()) return undefined;
    const [{ epoch, validUntil, signers }] = call.args;
    const rotation = { epoch, validUntil, signers: [...signers] };
    return GATEWAY.encodeFunctionData("restoreEpoch", [rotation]) === data.toLowerCase() ? rotation : undefined;
  } catch {
    return undefined;
  }
}

/** Returns a function that reads each epoch's keys once. An epoch that was never published has none. */
function publishedSets(home: ChainAccess | undefined, signal: AbortSignal): PublishedSets {
  if (home === undefined) return () => Promise.reject(new Error("the home chain is not configured"));
  const view = home.views(GATEWAY, home.config.gateway, signal);
  const sets = new Map<bigint, Promise<readonly string[]>>();
  let latest: Promise<bigint> | undefined;
  return async (epoch) => {
    latest ??= view("currentEpoch");
    // This bounds the number of requests, however many calls are scheduled.
    if (epoch > (await latest)) return [];
    return await sets.getOrInsertComputed(epoch, () => view("signersOf", epoch));
  };
}

/**
 * Returns how a set differs from the published one. It must match exactly, because omitting keys, or mixing the old and
 * the new keys of the same validators, also lets fewer of them form a quorum.
 */
async function faultOf({ epoch, signers }: Rotation, published: PublishedSets): Promise<string | undefined> {
  const keys = await published(epoch);
  if (keys.length === 0) return `names epoch ${epoch}, which the home chain has not published`;
  const foreign = signers.find((key) => !keys.includes(key));
  if (foreign !== undefined) {
    return `names the key ${foreign}, which the home chain has not published for epoch ${epoch}`;
  }
  const omitted = keys.find((key) => !signers.includes(key));
  return omitted === undefined ? undefined : `omits the key ${omitted} of epoch ${epoch}`;
}

function cancellation(remote: ChainConfig, { caller, target }: ScheduledCall, data: string): string {
  const network = `--network ${NETWORK_NAMES.get(remote.chainId) ?? "custom"}`;
  if (data.length > MAX_SHOWN_DATA) return `the command that ${taskCommand("role:pending")} ${network} prints`;
  const rotation = rotationOf(remote, target, data);
  if (rotation === undefined) {
    const cancel = COUNCIL_ACCESS_MANAGER.encodeFunctionData("cancel", [caller, target, data]);
    return `a transaction to ${remote.accessManager} with the data ${cancel}`;
  }
  const args = `[${rotation.epoch},${rotation.validUntil},[${rotation.signers.join()}]]`;
  const call = `--contract Gateway --function restoreEpoch --args '${args}'`;
  return `${taskCommand("role:call")} ${network} ${call} --by ${caller} --cancel`;
}
