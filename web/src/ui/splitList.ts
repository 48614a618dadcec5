import { cleanText } from "../../../protocol/input/text";

/** Splits a list of names, addresses or URLs at spaces, line ends, commas and semicolons. */
export const splitList = (text: string): string[] =>
  text.split(/[\s,;，；、]+/).filter((entry) => cleanText(entry) !== "");
