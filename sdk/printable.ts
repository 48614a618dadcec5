/** Replaces control characters but the line feed: by them a stranger's text could write over what a task has printed. */
export const printable = (text: string): string => text.replace(/[^\P{C}\n]/gu, "?");
