/** Splits a saved text into its lines, whichever system wrote their ends. */
export const linesOf = (text: string): readonly string[] => text.split(/\r{0,2}\n|\r/);
