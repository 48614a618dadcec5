import { resolve } from "node:path";
import { ZeroAddress, formatUnits } from "ethers";
import { task } from "hardhat/config";
import { GAME_ENGINE } from "../../protocol/abi/gameEngine";
import type { GameContracts } from "../../deploy/deploymentFile/deployedContracts";
import { MAX_MOVE_BYTES, isEncodableMove } from "../../protocol/game/gameCall";
import { taskCommand } from "../../runtime/hints";
import type { Step } from "../../sdk/records/recordFile";
import { isStoredReceipt } from "../../sdk/records/storedReceipt";
import { openCurrency, type Currency } from "../currency";
import { parseDuration, parseNumber } from "../parseValues";
import { allowPayment, type Payment } from "../transactions/allowance";
import { TaskError } from "../taskError";
import { withExplainedErrors, openSession, type Session } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit, eventIn } from "../transactions/submit";
import type { Board, Position } from "./board";
import { boardOf } from "./boards";
import { rejectLiveGame } from "./liveGame";
import { adviseToContinue, forgetOpener } from "./openedSessions";
import { openGames } from "./openGames";
import { encodeMove, playInTerminal, turnOf, formatTurn, rulesAt, type Seat, type SeatView } from "./terminal";
import { followedBy } from "../dryRun/dryRun";

interface PlayArgs extends CommonArgs {
  readonly game?: string;
  readonly session?: string;
  readonly stake: string;
  readonly token: string;
  readonly players: string;
  readonly moveTime: string;
  readonly life?: string;
  readonly setup: string;
  readonly invite?: string;
  readonly move?: string;
  readonly leave?: boolean;
  readonly expire?: boolean;
  readonly withdraw?: boolean;
  readonly show?: boolean;
}

const PHASES = ["unknown", "open", "playing", "settled", "voided"] as const;
export type PhaseName = (typeof PHASES)[number];

/** A layer 1 game session, from the point of view of one account. */
export interface Table extends SeatView {
  readonly sessionId: bigint;
  readonly phase: PhaseName;
  readonly players: number;
  /** Each player's share of the pot, in basis points. Undefined until the session is settled. */
  readonly shareBps: readonly bigint[] | undefined;
}

withCommonParams(
  task("game:play", "Plays a game on layer 1: opens or joins a session, shows it, makes moves and withdraws winnings"),
)
  .addOptionalParam("game", "ID of the game to open a new session of")
  .addOptionalParam("session", "ID of the session to join or continue")
  .addOptionalParam("stake", "Wager per player in a new session, such as 0.5", "0")
  .addOptionalParam(
    "token",
    "Token to wager: BNB, COS, the symbol of a bridgeable token (QSC), or a token address",
    "BNB",
  )
  .addOptionalParam("players", "Number of players in a new session", "2")
  .addOptionalParam("moveTime", "Time limit per move, in seconds", "300")
  .addOptionalParam("life", "Maximum game duration, in seconds (default: 1,000 times --move-time)")
  .addOptionalParam("setup", "Game-specific options, in hex", "0x")
  .addOptionalParam("invite", "Accounts that can join, separated by commas (default: anyone)")
  .addOptionalParam("move", "Make this one move and exit")
  .addFlag("leave", "Leave the session before it starts")
  .addFlag("expire", "Resolve the session after a missed deadline")
  .addFlag("withdraw", "Withdraw your winnings and refunds in the session's token")
  .addFlag("show", "Show the session without joining or moving")
  .setAction(async (args: PlayArgs, hre): Promise<Table> => {
    const session = await openSession(hre, args);
    const games = await openGames(session);
    if ((args.game === undefined) === (args.session === undefined)) {
      throw new TaskError("Specify either --game to open a session, or --session to join or continue one.");
    }
    const later = [args.move !== undefined && `Move ${args.move}`];
    const sessionId =
      args.game === undefined
        ? parseNumber("session", args.session ?? "")
        : await followedBy(later, () => open(session, games, parseNumber("game", args.game ?? ""), args));
    const seatless = await Player.sit(session, games, sessionId);
    const joins = args.show !== true && args.leave !== true && args.expire !== true && args.withdraw !== true;
    if (joins && args.game === undefined) await followedBy(later, () => seatless.join());
    const table = await act(seatless, args, session);
    if (args.leave === true || (table.isOver && args.show !== true)) {
      const engine = await games.engine.getAddress();
      await forgetOpener(session, (step) => openedBy(step, engine) === sessionId);
    }
    return table;
  });

/** Returns the ID of the session that a recorded step has opened, if it has opened one. */
function openedBy({ done }: Step, engine: string): bigint | undefined {
  const { topicHash } = GAME_ENGINE.getEvent("SessionCreated");
  const logs = isStoredReceipt(done?.result) ? done.result.logs : [];
  const log = logs.find(({ address, topics }) => address === engine && topics[0] === topicHash);
  return log && GAME_ENGINE.decodeEventLog("SessionCreated", log).sessionId;
}

/**
 * Performs the action that the flags request. If none is requested and the input is a terminal, plays the whole game
 * interactively.
 */
async function act(player: Player, args: PlayArgs, session: Session): Promise<Table> {
  const { move } = args;
  const later = [args.withdraw === true && "Withdraw your winnings and refunds"];
  if (args.leave === true) await followedBy(later, () => player.leave());
  else if (args.expire === true) await followedBy(later, () => player.expire());
  else if (move !== undefined) await followedBy(later, () => player.move(move, `--move ${move}: `));
  else if (args.withdraw !== true && args.show !== true && process.stdin.isTTY && args.quiet !== true) {
    return playInTerminal(player, session);
  }
  if (args.withdraw === true) await player.withdraw();
  return player.show();
}

function wagerOf({ address: token, show }: Currency, amount: bigint, payee: string): Payment {
  return { token, amount, show, payee, name: "the game engine" };
}

async function open(session: Session, games: GameContracts, gameId: bigint, args: PlayArgs): Promise<bigint> {
  const { engine, registry } = games;
  const token = await openCurrency(session, args.token);
  const stake = token.parse("stake", args.stake);
  const moveSeconds = parseNumber("move-time", args.moveTime, parseDuration);
  const lifeSeconds = args.life === undefined ? moveSeconds * 1_000n : parseNumber("life", args.life, parseDuration);
  const max = await engine.MAX_LIFE_SECONDS();
  if (lifeSeconds > max) {
    throw new TaskError(`--life ${lifeSeconds}: a game can last at most ${max} seconds. Choose a shorter duration.`);
  }
  const players = parseNumber("players", args.players);
  if (players > 16n) throw new TaskError(`--players ${players}: a session can have at most 16 players.`);
  if (!isEncodableMove(args.setup)) {
    throw new TaskError(`--setup ${args.setup}: expected at most ${MAX_MOVE_BYTES} bytes of hex.`);
  }
  const invitations = (args.invite ?? "")
    .split(",")
    .filter((entry) => entry.trim() !== "")
    .map((entry) => session.account("invite", entry.trim()));
  const invited = await Promise.all(invitations);
  await withExplainedErrors(session, () => registry.rulesForNew(gameId));
  await rejectLiveGame(session, (await registry.gameOf(gameId)).rules, `--game ${gameId}`);
  const to = await engine.getAddress();
  const terms = { setup: args.setup, players, token: token.address, stake, moveSeconds, lifeSeconds, invited };
  const data = engine.interface.encodeFunctionData("createGame", [gameId, terms]);
  const what = `Open a session of game ${gameId} for ${players} players, with a wager of ${token.show(stake)} each`;
  const value = token.address === ZeroAddress ? stake : 0n;
  await allowPayment(session, wagerOf(token, stake, to), { to, data, value });
  const receipt = await submit(session, what, { to, data, value });
  const sessionId = eventIn(receipt, engine, GAME_ENGINE, "SessionCreated").sessionId;
  adviseToContinue(session, sessionId);
  session.say(
    `  Opened session ${sessionId}. Other players join from their own accounts with: ${taskCommand("game:play")} ` +
      `--network ${session.network} --session ${sessionId} --from 1`,
  );
  return sessionId;
}

/** Formats a settled session's result: who won, or how the pot is split. */
export function resultOf({ shareBps = [], seat }: Pick<Table, "shareBps" | "seat">): string {
  const winners = [...shareBps.entries()].filter(([, bps]) => bps > 0n);
  const parts = winners.map(([player, bps]) => {
    const name = player === seat ? "you" : `player ${player}`;
    return winners.length === 1 ? `${name} won` : `${name} ${formatUnits(bps, 2)} %`;
  });
  return winners.length === 1 ? parts.join() : `the pot is shared: ${parts.join(", ")}`;
}

/** Acts for one account in one layer 1 game session. */
class Player implements Seat<Table> {
  private constructor(
    private readonly session: Session,
    private readonly games: GameContracts,
    private readonly sessionId: bigint,
    private readonly token: Currency,
    private readonly rules: string,
    private readonly board: Board,
  ) {}

  static async sit(session: Session, games: GameContracts, sessionId: bigint): Promise<Player> {
    const { token, rules } = await games.engine.sessionOf(sessionId);
    if (rules === ZeroAddress) throw new TaskError(`--session ${sessionId}: there is no such session`);
    const wagerToken = await openCurrency(session, token);
    return new Player(session, games, sessionId, wagerToken, rules, await boardOf(session, rules));
  }

  async table(): Promise<Table> {
    const { engine } = this.games;
    const { address } = await this.session.signer();
    const { phase, deadline, players } = await engine.sessionOf(this.sessionId);
    const [joined, seat] = await engine.seatOf(this.sessionId, address);
    const name = PHASES[Number(phase)] ?? "unknown";
    const state = await engine.stateOf(this.sessionId);
    return {
      sessionId: this.sessionId,
      phase: name,
      isOver: name === "settled" || name === "voided",
      accounts: await engine.accountsOf(this.sessionId),
      players: Number(players),
      seat: joined ? Number(seat) : undefined,
      turn: name === "playing" ? await turnOf(this.session, this.rules, state) : undefined,
      state,
      shareBps: name === "settled" ? await this.shareBps(state) : undefined,
      deadline,
      owed: await engine.owed(address, this.token.address),
    };
  }

  async show(): Promise<Table> {
    const table = await this.table();
    const say = this.session.say;
    const { stake } = await this.games.engine.sessionOf(this.sessionId);
    say(`Session ${this.sessionId}, ${table.phase}, wager ${this.token.show(stake)} each`);
    if (table.phase === "open") say(`  ${table.accounts.length} of ${table.players} seats are taken`);
    for (const line of await this.board.draw(await this.position(table))) say(line);
    if (table.phase === "playing") {
      say(`  ${formatTurn(table)}`);
    }
    if (table.phase === "settled") say(`  ${resultOf(table)}`);
    if (table.phase === "voided") say("  the session was voided, and all wagers were refunded");
    if (table.owed > 0n) say(`  you can claim ${this.token.show(table.owed)} from ended sessions: add --withdraw`);
    return table;
  }

  async join(): Promise<void> {
    const { engine } = this.games;
    const { address } = await this.session.signer();
    const { phase, stake } = await engine.sessionOf(this.sessionId);
    if (PHASES[Number(phase)] !== "open" || (await engine.seatOf(this.sessionId, address)).joined) return;
    const to = await engine.getAddress();
    const data = engine.interface.encodeFunctionData("joinGame", [this.sessionId]);
    const value = this.token.address === ZeroAddress ? stake : 0n;
    await allowPayment(this.session, wagerOf(this.token, stake, to), { to, data, value });
    await submit(this.session, `Join session ${this.sessionId} with ${this.token.show(stake)}`, { to, data, value });
  }

  async leave(): Promise<void> {
    await this.send("Leave", "leaveGame");
  }

  async expire(): Promise<void> {
    await this.send("Resolve the missed deadline in", "expireGame");
  }

  async hint(table: Table): Promise<string> {
    return this.board.hint(await this.position(table));
  }

  /**
   * Parses a typed move and submits it to the game engine.
   * @param where Prefix for the error message if the text is not a valid move.
   */
  async move(text: string, where = ""): Promise<void> {
    const { engine } = this.games;
    const position = await this.position(await this.table());
    const move = await encodeMove(this.session, this.board, position, text, where);
    const data = engine.interface.encodeFunctionData("playGame", [this.sessionId, move]);
    await submit(this.session, `Move ${text.trim()} in session ${this.sessionId}`, {
      to: await engine.getAddress(),
      data,
      minGasLimit: MOVE_GAS,
    });
  }

  async withdraw(): Promise<void> {
    const { engine } = this.games;
    const { address } = await this.session.signer();
    const amount = await engine.owed(address, this.token.address);
    const data = engine.interface.encodeFunctionData("withdraw", [this.token.address, address]);
    const what = `Pay ${this.token.show(amount)} to ${address}`;
    await submit(this.session, what, { to: await engine.getAddress(), data });
  }

  private async send(what: string, name: "leaveGame" | "expireGame"): Promise<void> {
    const { engine } = this.games;
    const data = engine.interface.encodeFunctionData(name as "leaveGame", [this.sessionId]);
    const call = { to: await engine.getAddress(), data, minGasLimit: MOVE_GAS };
    await submit(this.session, `${what} session ${this.sessionId}`, call);
  }

  private async shareBps(state: string): Promise<readonly bigint[]> {
    const rules = await rulesAt(this.session, this.rules);
    return [...(await rules.outcome(state)).shareBps];
  }

  private async position({ state, players, seat }: Table): Promise<Position> {
    const { address } = await this.session.signer();
    const { chainId } = this.session;
    const folder = resolve(this.session.hre.config.paths.root, ".data", "secrets");
    const secretFile = resolve(folder, `${chainId}-${this.sessionId}-${address.toLowerCase()}.json`);
    return { state, players, seat, secretFile };
  }
}

/**
 * The lowest gas limit for a move. It covers two calls to the rules contract, plus the engine's own work. Unused gas is
 * not charged.
 */
const MOVE_GAS = 3_500_000n;
