import type { BoardTable } from "../../../sdk/board/connect";
import type { LiarsDiceBid, LiarsDiceShowdown, LiarsDiceView } from "../../../sdk/games/liarsDice";
import { nameOf, say } from "../shell/mount";
import type { PromptProps } from "../shell/Prompt";

const FACE_NAMES = ["one", "two", "three", "four", "five", "six"];

export const totalOf = ({ dice }: LiarsDiceView): number => dice.reduce((sum, count) => sum + count);

/** Spells out a bid, such as "3 fours". */
function wordsFor({ quantity, face }: LiarsDiceBid): string {
  const ending = quantity === 1 ? "" : face === 6 ? "es" : "s";
  return say(`${quantity || "no"}\u00a0${FACE_NAMES[face - 1]}${ending}`, `${quantity} 个 ${face}`);
}

/** Joins a player's name and an English verb, such as "You bid" or "Easy bot bids". */
const does = (player: number, table: BoardTable, verb: string): string =>
  `${nameOf(player, table)} ${verb}${player === table.seat ? "" : "s"}`;

export function challengePrompt(table: BoardTable, challenger: number): PromptProps {
  const title = say(`${does(challenger, table, "call")} “Liar!”`, `${nameOf(challenger, table)}喊“开”！`);
  return { title, detail: say("Everyone shows their dice.", "所有人亮出骰子。") };
}

export function showdownPrompt(table: BoardTable, { hands, quantity, face, loser }: LiarsDiceShowdown): PromptProps {
  const found = hands.flat().filter((die) => die === face).length;
  const words = wordsFor({ quantity: found, face });
  const isOut = hands[loser]?.length === 1;
  return {
    title: say(
      `${does(loser, table, "lose")} ${isOut ? "the last" : "a"} die.`,
      `${nameOf(loser, table)}失去${isOut ? "最后" : ""}一颗骰子。`,
    ),
    detail:
      found < quantity
        ? say(`It was a bluff. The table has ${words}.`, `是吹牛：全桌有 ${words}。`)
        : say(`The bid was true. The table has ${words}.`, `没有吹牛：全桌有 ${words}。`),
  };
}

/** The rule that a first game teaches at the player's turn. */
function hintFor(view: LiarsDiceView): string | undefined {
  const { bid, round } = view;
  const total = totalOf(view);
  if (round > 1) return undefined;
  if (bid === undefined) {
    return round === 0
      ? say(
          `Guess how many of all ${total} dice show one face, then tap Bid.`,
          `猜全桌 ${total} 颗骰子中某个点数至少有几个，然后叫点。`,
        )
      : say("The last player with dice wins. You may bluff.", "最后还有骰子的人获胜。你可以吹牛。");
  }
  const words = wordsFor(bid);
  return say(
    `The bid claims at least ${words} among all ${total} dice. Bid higher, or call it a lie.`,
    `对方称全桌 ${total} 颗骰子中至少有 ${words}。叫得更大，或者喊“开”。`,
  );
}

/** Describes the table outside a showdown. */
export function biddingPrompt(table: BoardTable, view: LiarsDiceView): PromptProps {
  const { phase, bid, turn } = view;
  const total = totalOf(view);
  if (phase === "over") return { title: say("A player resigned or ran out of time.", "有玩家认输或超时。") };
  if (phase === "show") return challengePrompt(table, turn);
  if (phase !== "bid") return { title: say("Shaking the cups…", "正在摇骰…") };
  const name = nameOf(turn, table);
  const isOwn = turn === table.seat;
  const own = bid ? say("Raise, or call “Liar!”", "加码，还是开？") : say("Make the first bid", "你先叫点");
  return {
    title: isOwn ? own : say(`${name} is thinking…`, `${name}正在思考…`),
    detail: bid
      ? say(
          `The bid is at least ${wordsFor(bid)} among all ${total} dice.`,
          `当前叫点：全桌 ${total} 颗骰子中至少有 ${wordsFor(bid)}。`,
        )
      : say(`There are ${total} dice on the table.`, `全桌共有 ${total} 颗骰子。`),
    hint: isOwn && table.isFirstGame && hintFor(view),
  };
}
