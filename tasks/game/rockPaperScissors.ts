import { getBytes } from "ethers";
import { HANDS, ownChoice, rockPaperScissors, type RockPaperScissorsView } from "../../sdk/games/rockPaperScissors";
import type { Board, Position } from "./board";
import { followUpOf, moveOf } from "./moves";
import { secretsIn } from "./secrets";

const read = ({ state }: Position): RockPaperScissorsView => rockPaperScissors.read(getBytes(state));

/**
 * Terminal board for Rock Paper Scissors. Each player commits to a choice, and reveals it after both have committed.
 */
export const terminalRockPaperScissors: Board = {
  hint: (position) => (read(position).commitments.includes(undefined) ? "rock, paper or scissors" : "open"),
  async draw(position) {
    const { seat, secretFile } = position;
    const view = read(position);
    const { rounds, played, wins, late, choices, commitments } = view;
    const name = (player: number): string => `player ${player}${player === seat ? " (you)" : ""}`;
    if (rockPaperScissors.result(view) !== undefined) {
      return [
        `  over after ${played} of ${rounds} rounds, ${wins.join(" : ")}`,
        ...late.map((player) => `  ${name(player)} missed the deadline`),
      ];
    }
    const stands = choices.map((choice, player) => {
      if (choice !== undefined) return `shows ${choice}`;
      return commitments[player] === undefined ? "has not chosen" : "has chosen";
    });
    const isSaved = seat !== undefined && (await ownChoice(view, seat, secretsIn(secretFile))) !== undefined;
    return [
      `  round ${played + 1} of ${rounds}, ${wins.join(" : ")}`,
      ...stands.map((stand, player) => `  ${name(player)} ${stand}`),
      ...(isSaved ? [`  your choice is saved in ${secretFile}. Keep this file, or you lose the game`] : []),
    ];
  },
  async move(text, position) {
    const word = text.toLowerCase();
    if (word === "open") return opening(position);
    const choice = HANDS.find((each) => each === word);
    if (choice === undefined) {
      throw new Error(`"${text}" is not a valid move. Enter rock, paper, scissors, or open to reveal your choice.`);
    }
    return moveOf(rockPaperScissors, choice, position);
  },
};

async function opening(position: Position): Promise<string> {
  const move = await followUpOf(rockPaperScissors, position);
  if (move !== undefined) return move;
  const { choices, commitments } = read(position);
  const { seat = -1 } = position;
  if (commitments[seat] === undefined) throw new Error("you have not chosen yet");
  throw new Error(
    choices[seat] === undefined ? "the other player has not chosen yet" : "you have already revealed your choice",
  );
}
