import { formatUnits } from "ethers";
import { QSC } from "../../protocol/abi/qsc";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import { searchBridgeLogs } from "./listLinks";
import type { Bridge } from "./openBridge";
import { findMembers, tokenCommand } from "./tokenMembers";

/** Number of frozen accounts that an error lists. */
const MAX_LISTED = 10;

export interface FrozenBalances {
  /** The command that unfreezes each balance. */
  readonly commands: readonly string[];
  readonly isComplete: boolean;
}

/** Finds the balances of a token that are frozen now. */
export async function findFrozen(session: Session, token: Bridge): Promise<FrozenBalances> {
  const { logs, failure } = await searchBridgeLogs(session, token, "Frozen", "frozen balances");
  const accounts = new Set(logs.map((log) => QSC.decodeEventLog("Frozen", log).account));
  const commands: string[] = [];
  for (const account of accounts) {
    const frozen = await token.frozenAmount(account);
    if (frozen === 0n) continue;
    const amount = formatUnits(frozen, await token.decimals());
    commands.push(`${tokenCommand(session, "qsc:unfreeze", token)} --account ${account} --amount ${amount}`);
  }
  return { commands, isComplete: failure === undefined };
}

/** Throws if `leaving` is the token's last freezer while balances are frozen, or if the logs cannot rule that out. */
export async function requireFreezerNotNeeded(session: Session, token: Bridge, leaving: string): Promise<void> {
  const { members, isComplete } = await findMembers(session, token);
  if (members.freezer.some((account) => account !== leaving)) return;
  const frozen = await findFrozen(session, token);
  if (frozen.commands.length > 0) {
    throw new TaskError(
      `${leaving} is the last freezer, and balances are still frozen. Unfreeze them first:\n${listOf(frozen)}`,
    );
  }
  if (isComplete && frozen.isComplete) return;
  throw new TaskError(
    `${leaving} may be the last freezer, and the RPC endpoint of ${session.network} does not serve the logs that show ` +
      "whether balances are frozen. Use an endpoint that serves logs back to the deployment.",
  );
}

/** Formats the first commands of a list, one on each line. */
export function listOf({ commands }: FrozenBalances): string {
  const more = commands.length > MAX_LISTED ? [`and ${commands.length - MAX_LISTED} more`] : [];
  return [...commands.slice(0, MAX_LISTED), ...more].map((line) => `  ${line}`).join("\n");
}
