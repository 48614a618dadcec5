import type { TableSettings } from "../../../protocol/api/lobby";
import type { SequencerApi } from "../../layer2/sequencerApi";
import type { Rules } from "../../rules/rules";
import type { KeyStore, PlayerAccount } from "../playerAccount";
import type { FoundTable } from "../seatToken";
import type { PostedSources } from "./postedLoop";
import type { ResultSource } from "./resultLoop";
import type { TableView } from "./tableView";

/** What a `Table` needs to check the sequencer against posted batches, and to bypass it through layer 1. */
export interface Forcing extends PostedSources, ResultSource {
  /** Asks the sponsor to force a signed move, given in hex, through layer 1. */
  readonly ask: (signed: string) => Promise<void>;
  /** How long to retry a failing sequencer before forcing the move, in milliseconds. */
  readonly afterMs: number;
  /** Returns the chain's current time, in Unix seconds. Defaults to the device's clock. */
  readonly now?: () => number;
  /**
   * For wagers above this amount, in wei, a move that reveals a secret waits until the state is certified or the
   * deadline is near. Fast tables never wait. If this is not set, no move waits.
   */
  readonly certifiedAbove?: bigint | undefined;
}

/** Options of the `Table` constructor. */
export interface TableOptions {
  /** A client for the sequencer. */
  readonly api: SequencerApi;
  /** The signed-in player. Omit it to watch as a spectator. */
  readonly player?:
    | (Pick<PlayerAccount, "account" | "key"> & Partial<Pick<PlayerAccount, "venue" | "signText">>)
    | undefined;
  /** The session to follow, such as the result of `findTable`. */
  readonly session: FoundTable;
  /**
   * The wager and the time per move that the player agreed to. If omitted, the values reported by the sequencer are
   * trusted until a posted batch contains the table.
   */
  readonly agreed?: Pick<TableSettings, "stake" | "moveSeconds"> | undefined;
  /** The game's rules, which validate moves locally. */
  readonly rules: Rules;
  /** Stores the seat's note (its private data) and its unconfirmed move, so that both survive a page reload. */
  readonly store: KeyStore;
  /** Called with the new view after each update. */
  readonly onView: (view: TableView) => void;
  /** Enables checks against posted batches and forced moves. See `forcingAt`. */
  readonly forcing?: Forcing | undefined;
}

/** Returns the chain's current time, in Unix seconds. */
export const chainTime = ({ forcing }: TableOptions): number => forcing?.now?.() ?? Date.now() / 1_000;
