/** Splits a saved text into its lines, whichever system wrote their ends. */
export const linesOf = (text: string): readonly string[] => text.split(/\r{0,2}\n|\r/);

/** Makes each line end of {@link linesOf} a line feed. */
export const withLineFeeds = (text: string): string => text.replace(/\r{1,2}\n|\r/g, "\n");
