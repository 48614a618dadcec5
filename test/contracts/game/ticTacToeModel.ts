import { toBeHex } from "ethers";

/** Model of a position: the owner of each cell, and the late player. */
export interface Position {
  readonly cells: readonly (0 | 1 | undefined)[];
  readonly late?: 0 | 1;
}

export const LINES: readonly (readonly [number, number, number])[] = [
  [0, 1, 2],
  [3, 4, 5],
  [6, 7, 8],
  [0, 3, 6],
  [1, 4, 7],
  [2, 5, 8],
  [0, 4, 8],
  [2, 4, 6],
];
export const EMPTY: Position = { cells: Array.from({ length: 9 }, () => undefined) };

function winner({ cells }: Position): 0 | 1 | undefined {
  return LINES.filter(([a, b, c]) => cells[a] === cells[b] && cells[b] === cells[c])
    .map(([a]) => cells[a])
    .find((who) => who !== undefined);
}

const taken = ({ cells }: Position): number => cells.filter((cell) => cell !== undefined).length;
export const mover = (position: Position): 0 | 1 => (taken(position) % 2 === 0 ? 0 : 1);
export const isOver = (position: Position): boolean =>
  position.late !== undefined || winner(position) !== undefined || taken(position) === 9;

export function shares(position: Position): [number, number] {
  if (position.late !== undefined) return position.late === 0 ? [0, 10_000] : [10_000, 0];
  const who = winner(position);
  if (who === undefined) return [5_000, 5_000];
  return who === 0 ? [10_000, 0] : [0, 10_000];
}

export function move(position: Position, player: number, cell: number): Position | undefined {
  if (isOver(position) || player !== mover(position) || cell > 8) return undefined;
  if (position.cells[cell] !== undefined) return undefined;
  return { cells: position.cells.map((who, at) => (at === cell ? mover(position) : who)) };
}

export const expire = (position: Position): Position | undefined =>
  isOver(position) ? undefined : { ...position, late: mover(position) };

export function encode({ cells, late }: Position): string {
  const marks = cells.reduce<number>((sum, who, at) => (who === undefined ? sum : sum + 2 ** (at + 9 * who)), 0);
  return toBeHex(marks + (late === undefined ? 0 : (late + 1) * 2 ** 18), 3);
}
