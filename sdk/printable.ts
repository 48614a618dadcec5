/**
 * Replaces all control characters except the line feed with `?`. Otherwise, untrusted text could use them to overwrite
 * earlier output in the terminal.
 */
export const printable = (text: string): string => text.replace(/[^\P{C}\n]/gu, "?");
