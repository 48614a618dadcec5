/**
 * Replaces all control characters except the line feed with `?`. Otherwise, untrusted text could use them to overwrite
 * earlier output in the terminal.
 */
export const printable = (text: string): string => text.replace(/[^\P{C}\n]/gu, "?");

/** Like {@link printable}, but also replaces line feeds. Use it for each untrusted value, so that it cannot forge a line. */
export const oneLine = (text: string): string => text.replace(/\p{C}/gu, "?");
