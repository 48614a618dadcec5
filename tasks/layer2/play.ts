import { resolve } from "node:path";
import { getBytes, hexlify } from "ethers";
import { task } from "hardhat/config";
import { PROTECTED_MOVE_SECONDS } from "../../protocol/layer2/transition/turns";
import { taskCommand } from "../../runtime/hints";
import type { L2Account } from "../../sdk/layer2/l2Account";
import type { L2Session, Receipt } from "../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../sdk/layer2/terms";
import type { Step } from "../../sdk/records/recordFile";
import type { Board, Position } from "../game/board";
import { boardOf } from "../game/boards";
import { rejectLiveGame } from "../game/liveGame";
import { forgetOpener } from "../game/openedSessions";
import { encodeMove, playInTerminal, turnOf, formatTurn, rulesAt, type Seat, type SeatView } from "../game/terminal";
import { formatTime } from "../explain";
import { parseAccount } from "../parseValues";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { withCommonParams } from "../taskParams";
import {
  assetOf,
  openAccount,
  openAsset,
  openBalance,
  openLayer2,
  parseLeaf,
  parsePayable,
  timeAfter,
  withSpending,
  type Asset,
  type Layer2,
} from "./layer2";
import { onLayer2 } from "./onLayer2";
import { acceptPace, formatGame, openTable, shownItem, type TableArgs } from "./openTable";
import { followedBy } from "../dryRun/dryRun";

interface PlayArgs extends TableArgs {
  readonly session?: string;
  readonly validFor: string;
  readonly giveSeat?: string;
  readonly sign?: boolean;
  readonly move?: string;
  readonly leave?: boolean;
  readonly expire?: boolean;
  readonly show?: boolean;
}

/**
 * A layer 2 game session, from the point of view of one account. When a session ends, its wagers are paid out and it is
 * removed from the state.
 */
export interface L2Table extends SeatView {
  readonly session: number;
  readonly phase: "waiting" | "playing" | "over";
  /** The signed move transaction that `--sign` produced, in hex. */
  readonly signed?: string;
}

withSpending(withCommonParams(task("layer2:play", "Plays a game on layer 2, where moves are free")))
  .addOptionalParam("game", "ID of the game to open a new session of")
  .addOptionalParam("session", "Number of the session to join or continue")
  .addOptionalParam("stake", "Wager per player, such as 0.5. To join a session, it must match the session's wager", "0")
  .addOptionalParam("players", "Number of players in a new session", "2")
  .addOptionalParam(
    "moveTime",
    "Time limit per move, in seconds. Less than one hour requires --fast",
    `${PROTECTED_MOVE_SECONDS}`,
  )
  .addFlag(
    "fast",
    "Open or join a fast table. Moves cannot be forced in time, so you trust the sequencer with your wager",
  )
  .addOptionalParam("startIn", "Seconds within which a new session must start, at most one day", "3600")
  .addOptionalParam("guests", "Owners who can take the other seats, separated by commas (default: anyone)")
  .addOptionalParam("validFor", "Seconds for which the transaction to join stays valid", "600")
  .addFlag("allowItems", "Allow the other players to use an item, even if you do not pass --item")
  .addOptionalParam("life", "Maximum game duration, in seconds (default: 100 times --move-time)")
  .addOptionalParam("setup", "Game-specific options, in hex. To join a session, they must match the session's", "0x")
  .addOptionalParam("item", "ID of one of your items to use in the session that you open or join")
  .addOptionalParam("move", "Make this one move and exit")
  .addFlag("sign", "Sign the move without sending it, so that anyone can submit it with layer2:force")
  .addOptionalParam("giveSeat", "Address of a session key that can play your seat, or `none` to allow only the owner")
  .addFlag("leave", "Leave the session before it starts")
  .addFlag("expire", "Resolve the session after a missed deadline")
  .addFlag("show", "Show the session without joining or moving")
  .setAction(async (args: PlayArgs, hre): Promise<L2Table> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    if ((args.game === undefined) === (args.session === undefined)) {
      throw new TaskError("Specify either --game to open a session, or --session to join or continue one.");
    }
    if (args.sign === true && args.move === undefined) {
      throw new TaskError("--sign requires --move. Specify the move to sign.");
    }
    const given = args.session === undefined ? undefined : await sessionAt(layer2, parseLeaf("session", args.session));
    const asset =
      given === undefined
        ? await openAsset(session, layer2.contracts, args.asset)
        : await assetOf(session, layer2.contracts, given.game.asset);
    const own = (await session.signer()).address.toLowerCase();
    const seated = given?.players.find(({ owner }) => owner === own)?.account.toString();
    const account = await openAccount(session, layer2, asset.number, args.account ?? seated);
    const id =
      given ??
      (await followedBy([args.move !== undefined && `Move ${args.move}`], () =>
        openTable(session, layer2, account, asset, args),
      ));
    const found = given ?? (await onLayer2(() => layer2.sequencer.session(id)));
    if (found === undefined) return reportEnded(session, id);
    const player = new L2Player(session, layer2, account, found, asset, await boardOf(session, found.game.rules));
    const table = await act(player, args, session);
    if (args.leave === true || (table.isOver && args.show !== true)) {
      await forgetOpener(session, (step) => hasOpened(step, id));
    }
    return table;
  });

/**
 * Performs the action that the flags request. If none is requested and the input is a terminal, plays the whole game
 * interactively.
 */
async function act(player: L2Player, args: PlayArgs, session: Session): Promise<L2Table> {
  const plays = args.show !== true && args.leave !== true && args.expire !== true && args.giveSeat === undefined;
  if (plays && args.session !== undefined) {
    await followedBy([args.move !== undefined && `Move ${args.move}`], () => player.join(args));
  }
  if (args.leave === true) await player.leave();
  else if (args.expire === true) await player.expire();
  else if (args.giveSeat !== undefined) await player.giveSeat(args.giveSeat);
  else if (args.move !== undefined && args.sign === true) return player.sign(args.move, `--move ${args.move}: `);
  else if (args.move !== undefined) await player.move(args.move, `--move ${args.move}: `);
  else if (plays && process.stdin.isTTY && args.quiet !== true) return playInTerminal(player, session);
  return player.show();
}

/** Reports that the session of an interrupted run has ended since. Its leaf may already hold another session. */
function reportEnded({ say }: Session, { index }: SessionId): L2Table {
  say(`Session ${index} has ended, and layer2:accounts shows your balance. To open a new one, run this command again.`);
  const view = { accounts: [], seat: undefined, turn: undefined, state: "0x", deadline: 0n, owed: 0n };
  return { session: index, phase: "over", isOver: true, ...view };
}

/** Returns true if a recorded step has opened a session at this leaf. */
function hasOpened({ done }: Step, { index }: SessionId): boolean {
  const receipt = done?.result as Partial<Receipt> | undefined;
  return receipt?.leaves?.includes(index) === true;
}

async function sessionAt({ sequencer }: Layer2, index: number): Promise<L2Session> {
  const found = await onLayer2(() => sequencer.session(index));
  if (found === undefined) throw new TaskError(`--session ${index}: this session does not exist or has ended.`);
  return found;
}

/** Acts for one account in one layer 2 game session. */
class L2Player implements Seat<L2Table> {
  private readonly index: number;

  constructor(
    private readonly session: Session,
    private readonly layer2: Layer2,
    private readonly account: L2Account,
    /** The session as it was last fetched. It may have ended and been removed since then. */
    private last: L2Session,
    private readonly asset: Asset,
    private readonly board: Board,
  ) {
    this.index = last.index;
  }

  async table(): Promise<L2Table> {
    const found = await onLayer2(() => this.layer2.sequencer.session(this.last));
    if (found !== undefined) this.last = found;
    const { players, state, deadline } = this.last;
    const seat = players.find(({ account }) => account === this.account.index)?.player;
    const phase = found === undefined ? "over" : found.phase === "running" ? "playing" : "waiting";
    const turn = phase === "playing" ? await turnOf(this.session, this.last.game.rules, state) : undefined;
    const accounts = players.map(({ owner }) => owner);
    const isOver = phase === "over";
    return { session: this.index, phase, isOver, accounts, seat, turn, state, deadline, owed: 0n };
  }

  async show(): Promise<L2Table> {
    const table = await this.table();
    const { say } = this.session;
    say(`Session ${this.index} on layer 2, ${table.phase}, wager ${this.asset.show(this.last.stake)} each`);
    if (table.phase === "waiting") {
      say(
        `  ${table.accounts.length} of ${this.last.seats} seats are taken; it can start until ${formatTime(this.last.startBy)}`,
      );
      return table;
    }
    if (this.last.phase === "waiting") {
      say("  the session has ended. If it never started, all wagers were refunded");
      return table;
    }
    // If the session was removed, its last move may not have been fetched, so draw the board only if the cached state
    // is the final one.
    if (table.phase === "playing" || (await this.isOver(table.state))) {
      for (const line of await this.board.draw(await this.position(table))) say(line);
    }
    if (table.phase === "playing") {
      say(`  ${formatTurn(table)}`);
      return table;
    }
    const balance = await onLayer2(() => this.account.balance(this.asset.number));
    say(`  the session has ended and was paid out. You have ${this.asset.show(balance?.amount ?? 0n)} on layer 2`);
    return table;
  }

  async join(args: PlayArgs): Promise<void> {
    const { phase, seat } = await this.table();
    if (phase !== "waiting" || seat !== undefined) return;
    const { stake, game, guests, moveSeconds, startBy, state: setup } = this.last;
    await rejectLiveGame(this.session, game.rules, `--session ${this.index}`);
    if (parsePayable(this.asset, "stake", args.stake) !== stake) {
      throw new TaskError(
        `--stake ${args.stake}: the wager in this session is ${this.asset.show(stake)} each. Pass that amount ` +
          "as --stake to join.",
      );
    }
    if (args.setup.toLowerCase() !== setup) {
      throw new TaskError(
        `--setup ${args.setup}: this session has the setup ${setup}, which its opener chose. If you agree to play ` +
          "with it, pass it as --setup to join.",
      );
    }
    const { owner = "" } = (await onLayer2(() => this.layer2.sequencer.account(this.account.index))) ?? {};
    if (guests.length > 0 && !guests.includes(owner)) {
      throw new TaskError(`--session ${this.index}: its seats are reserved for ${guests.join(", ")}.`);
    }
    acceptPace(moveSeconds, args);
    const item = await shownItem(this.account, args);
    const { index: balance } = await openBalance(this.account, this.asset, stake);
    await this.session.confirm(
      `Join session ${this.index} of ${formatGame(game)} on layer 2 with a wager of ` +
        `${this.asset.show(stake)}. The time limit is ${moveSeconds} seconds per move, and the game can start ` +
        `at any time until ${formatTime(startBy)}`,
    );
    const validUntil = await timeAfter(this.session, "valid-for", args.validFor);
    await onLayer2(() => this.account.joinSession(this.last, balance, validUntil, item, args.setup));
  }

  async leave(): Promise<void> {
    const balance = this.last.players[await this.seat()]?.balance ?? 0;
    await onLayer2(() => this.account.leaveSession(this.last, balance));
  }

  /**
   * Assigns the account's seat to one of its session keys.
   * @param to Address of the session key, or `none` to let only the owner play.
   */
  async giveSeat(to: string): Promise<void> {
    const key = to === "none" ? undefined : parseAccount("give-seat", to);
    const seat = await this.seat();
    await this.session.confirm(
      key === undefined
        ? `Let only the owner play seat ${seat}`
        : `Let ${key} play seat ${seat}, for ${this.asset.show(this.last.stake)} of its budget`,
    );
    await onLayer2(() => this.account.giveSeat(this.last, seat, key));
  }

  async expire(): Promise<void> {
    const table = await this.table();
    const deadline = table.phase === "waiting" ? this.last.startBy : table.deadline;
    if (deadline >= (await this.session.time())) {
      throw new TaskError(`--expire: the deadline has not passed yet. Try again after ${formatTime(deadline)}.`);
    }
    await onLayer2(() => this.account.timeOut(this.last));
  }

  async hint(table: L2Table): Promise<string> {
    return this.board.hint(await this.position(table));
  }

  /**
   * Makes a move, and settles the session if the move ends the game.
   * @param where Prefix for the error message if the move is invalid.
   */
  async move(text: string, where = ""): Promise<void> {
    const move = await this.parseMove(text, where);
    await followedBy(["Settle the session, if this move ends the game"], () =>
      onLayer2(async () => this.account.play(this.last, await this.seat(), move)),
    );
    this.session.say(`  moved ${text.trim()}`);
    const { state } = await this.table();
    if (await this.isOver(state)) await onLayer2(() => this.account.settle(this.last));
  }

  /** Signs a move without sending it. */
  async sign(text: string, where: string): Promise<L2Table> {
    const move = await this.parseMove(text, where);
    const signed = hexlify(await onLayer2(async () => this.account.signMove(this.last, await this.seat(), move)));
    this.session.say(
      "  The move was signed but not sent. Anyone can force its inclusion before " +
        `${formatTime(this.last.deadline)} with:`,
    );
    this.session.say(`  ${taskCommand("layer2:force")} --network ${this.session.network} --signed ${signed}`);
    return { ...(await this.table()), signed };
  }

  private async parseMove(text: string, where: string): Promise<Uint8Array> {
    const table = await this.table();
    if (table.phase === "waiting") throw new TaskError(`${where}the session is still waiting for players`);
    if (table.turn !== "anyone" && table.turn !== table.seat) {
      throw new TaskError(`${where}it is player ${table.turn ?? "?"}'s turn`);
    }
    const position = await this.position(table);
    return getBytes(await encodeMove(this.session, this.board, position, text, where));
  }

  /** Does nothing, because layer 2 credits winnings directly to the player's balance. */
  async withdraw(): Promise<void> {
    return Promise.resolve();
  }

  private async seat(): Promise<number> {
    const { seat } = await this.table();
    if (seat === undefined) {
      throw new TaskError(
        `Account ${this.account.index} has no seat in session ${this.index}. Use the account that joined it.`,
      );
    }
    return seat;
  }

  private async isOver(state: string): Promise<boolean> {
    const rules = await rulesAt(this.session, this.last.game.rules);
    const outcome = await rules.outcome(state).catch(() => undefined);
    return outcome?.over === true;
  }

  private async position({ state, seat }: L2Table): Promise<Position> {
    const { address } = await this.session.signer();
    const folder = resolve(this.session.hre.config.paths.root, ".data", "secrets");
    const secretFile = resolve(
      folder,
      `${this.session.chainId}-l2-${this.last.opening.toString(16)}-${address.toLowerCase()}.json`,
    );
    return { state, players: this.last.seats, seat, secretFile };
  }
}
