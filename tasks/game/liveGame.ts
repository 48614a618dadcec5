import { MAX_CALL_GAS } from "../../protocol/game/gameCall";
import { RuleBook } from "../../sdk/rules/ruleBook";
import type { Session } from "../session";
import { TaskError } from "../taskError";

/**
 * Throws if the rules at an address are those of a real-time game. The maker of a real-time table's lock decides who
 * wins, so a player must take a seat only with a lock from a site's lobby.
 * @param argument The command line argument that selected the game, such as `--game 7`.
 */
export async function rejectLiveGame({ provider }: Session, address: string, argument: string): Promise<void> {
  const rules = await new RuleBook(provider).rulesAt(address, MAX_CALL_GAS);
  if (!(await rules.isLive())) return;
  throw new TaskError(
    `${argument}: this is a real-time game, which needs a site's referee. Whoever opens a table without one can ` +
      "take the wagers. Play this game in the site's web app.",
  );
}
