/** Formats a count with its noun, such as `1 account` or `4 accounts`. The noun's plural must end in a plain `s`. */
export function counted(count: number | bigint, noun: string): string {
  return `${count} ${noun}${Number(count) === 1 ? "" : "s"}`;
}
