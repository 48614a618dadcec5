import { getBytes } from "ethers";
import { liarsDice, ownDice, ownSecret, type LiarsDiceView } from "../../sdk/games/liarsDice";
import type { Board, Position } from "./board";
import { followUpOf, moveOf } from "./moves";
import { secretsIn } from "./secrets";

const HINTS = {
  commit: "roll",
  mix: "mix",
  bid: "a bid such as 3x5 (three fives), or doubt",
  show: "show",
  over: "none",
} as const satisfies Readonly<Record<LiarsDiceView["phase"], string>>;
/** The commands for the phases in which a player has only one possible move. */
const FOLLOW_UPS: readonly string[] = [HINTS.commit, HINTS.mix, HINTS.show];

const read = ({ state }: Position): LiarsDiceView => liarsDice.read(getBytes(state));

/**
 * Terminal board for Liar's Dice. In each round, all players roll and mix, and then take turns to bid until one doubts
 * a bid. All players then show their dice.
 */
export const terminalLiarsDice: Board = {
  hint(position) {
    const { phase, bid } = read(position);
    return phase === "bid" && bid === undefined ? "a bid such as 3x5 (three fives)" : HINTS[phase];
  },
  async draw(position) {
    const view = read(position);
    const { phase, round, bid } = view;
    const { seat = -1, secretFile } = position;
    const secrets = secretsIn(secretFile);
    const own = await ownDice(view, seat, secrets);
    const isSaved = (await ownSecret(view, seat, secrets)) !== undefined;
    return [
      phase === "over" ? `  over in round ${round}` : `  round ${round + 1}: ${phase}`,
      ...view.dice.map((dice, player) => {
        const you = player === seat ? ` (you${own === undefined ? "" : `: ${own.join(" ")}`})` : "";
        return `  player ${player}${you} has ${dice} ${dice === 1 ? "die" : "dice"}`;
      }),
      ...(bid === undefined ? [] : [`  player ${bid.bidder} bid ${bid.quantity}x${bid.face}`]),
      ...(isSaved ? [`  your secret is saved in ${secretFile}. Keep this file, or you lose the game`] : []),
    ];
  },
  async move(text, position) {
    const word = text.toLowerCase();
    if (FOLLOW_UPS.includes(word)) return followUp(word, position);
    if (word === "doubt") return moveOf(liarsDice, word, position);
    const bid = /^(\d{1,2})x([1-6])$/.exec(word);
    if (bid === null) {
      throw new Error(`"${text}" is not a valid move. Enter roll, mix, a bid such as 3x5, doubt or show.`);
    }
    return moveOf(liarsDice, { quantity: Number(bid[1]), face: Number(bid[2]) }, position);
  },
};

async function followUp(word: string, position: Position): Promise<string> {
  const hint = terminalLiarsDice.hint(position);
  if (word !== hint) throw new Error(`"${word}" is not allowed in this phase. Expected move: ${hint}.`);
  const move = await followUpOf(liarsDice, position);
  if (move === undefined) {
    throw new Error("You have already made this move, or you are out of the game. Wait for the other players.");
  }
  return move;
}
