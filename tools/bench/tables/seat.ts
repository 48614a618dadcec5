import type { MatchmakingTicket } from "../../../protocol/api/lobby";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import type { Rules } from "../../../sdk/rules/rules";
import type { PlayerAccount } from "../../../sdk/site/playerAccount";
import type { Server } from "../../../sdk/site/server";

/** What a simulated player needs to find a table. */
export interface Visit {
  readonly server: Server;
  readonly player: PlayerAccount;
  readonly network: ReadyNetwork;
  readonly rules: Rules;
  readonly ticket: MatchmakingTicket;
  /** Makes the player leave. */
  readonly signal: AbortSignal;
}

/** A simulated player's seat at one game. The player stays connected until the result is posted. */
export interface Seat {
  /** The seat's number, or undefined until the player sees the game. */
  readonly number: number | undefined;
  /** The number of moves that the sequencer has reported to this player. */
  readonly moves: number;
  readonly isPaid: boolean;
  /** Called when one of the other fields may have changed. */
  onChange: () => void;
  play(cell: number): Promise<void>;
}
