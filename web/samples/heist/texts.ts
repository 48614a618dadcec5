import type { BoardTable } from "../../../sdk/board/connect";
import { HALF_THE_LOOT, type HeistPlayer, type HeistView } from "../../../sdk/games/heist";
import { nameOf, say } from "../shell/mount";
import type { PromptProps } from "../shell/Prompt";

/** The score that wins at once. */
export const GOAL = HALF_THE_LOOT + 1;
const THIEVES = 7;

/** One player's side of the table. */
export interface Side extends HeistPlayer {
  readonly seat: number;
}
/** Both sides, with the player's own first. A spectator has seat 0 there. */
export type Sides = readonly [near: Side, far: Side];

/** Returns the number of safes that have been played for. */
export const roundOf = ({ players }: HeistView): number => THIEVES - (players[0]?.thieves.length ?? 0);

/** Returns the side whose thief was stronger in the last round, or `undefined` after a tie. */
export const takerOf = ([near, far]: Sides): Side | undefined =>
  near.last === far.last ? undefined : near.last > far.last ? near : far;

export const coins = (count: number): string => say(count === 1 ? "1 coin" : `${count} coins`, `${count} 枚金币`);

/** Describes the last round, such as "7 vs. 5: you win." */
function duelOf(table: BoardTable, sides: Sides): string {
  const taker = takerOf(sides);
  const duel = sides.map(({ last }) => last).join(say(" vs. ", " 对 "));
  if (taker === undefined) return say(`${duel}: tie.`, `${duel}，平手。`);
  const name = nameOf(taker.seat, table);
  return say(`${duel}: ${taker.seat === table.seat ? "you win" : `${name} wins`}.`, `${duel}，${name}得手。`);
}

/**
 * Describes a round while its thieves are revealed.
 * @param loot The coins that were in the safe, or `undefined` if this board has not seen them.
 */
export function revealPrompt(table: BoardTable, sides: Sides, loot: number | undefined): PromptProps {
  const title = duelOf(table, sides);
  const taker = takerOf(sides);
  if (loot === undefined) return { title };
  const name = taker && nameOf(taker.seat, table);
  const amount = coins(loot);
  if (taker === undefined) {
    return table.shares === null
      ? { title, detail: say(`The next safe gets ${amount} more.`, `${amount}并入下一个保险箱。`) }
      : { title, detail: say("Nobody gets this safe.", "这个保险箱无人得手。") };
  }
  const takes = taker.seat === table.seat ? "take" : "takes";
  return { title, detail: say(`${name} ${takes} ${amount}.`, `${name}拿走 ${amount}。`) };
}

/** The rule that each round of a first game teaches. */
const hintFor = (round: number): string | undefined =>
  [
    say("Tap a card. The higher number takes the coins.", "点一张牌。数字大的一方拿走金币。"),
    say(
      "Each thief goes only once, so save the strong ones for rich safes.",
      "每名盗贼只能出场一次，把强的留给大保险箱。",
    ),
    say(`The first player with ${GOAL} coins wins.`, `先拿到 ${GOAL} 枚金币的一方获胜。`),
    say("The cards at the top are the thieves that your opponent has left.", "上方的牌是对方还没派出的盗贼。"),
  ][round];

/** Describes the table while the players choose their thieves. */
export function choicePrompt(table: BoardTable, view: HeistView, sides: Sides): PromptProps {
  const round = roundOf(view);
  const loot = coins(view.loot);
  const detail = round === 0 ? undefined : say("Last round, ", "上一轮：") + duelOf(table, sides);
  if (table.shares !== null) {
    const names = view.late.map((seat) => nameOf(seat, table)).join(say(" and ", "和"));
    return { title: say(`${names} resigned or ran out of time.`, `${names}已认输或超时。`) };
  }
  if (sides.every(({ commitment }) => commitment)) return { title: say("Both have chosen…", "双方都已选定…"), detail };
  if (table.seat === null) return { title: say(`This safe holds ${loot}.`, `这个保险箱里有 ${loot}。`), detail };
  if (sides[0].commitment === undefined) {
    const title = say(`Send a thief for ${loot}`, `派谁去夺这 ${loot}？`);
    return { title, detail, hint: table.isFirstGame && hintFor(round) };
  }
  return {
    title: say("Your opponent is choosing…", "对方正在选择…"),
    detail: say("Your card stays secret until then.", "在此之前，对方看不到你的牌。"),
  };
}
