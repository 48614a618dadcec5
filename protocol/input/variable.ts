import { cleanText } from "./text";

/**
 * Returns an environment variable's value without the space around it, such as the CR that a shell keeps from a file
 * with CRLF. An empty value counts as not set. Other characters stay, because they matter in a path or a salt.
 */
export function variableValue(value: string | undefined): string | undefined {
  return cleanText(value ?? "") === "" ? undefined : value?.trim();
}

/** Like {@link variableValue}, for a URL or a name, from which it also removes the characters that pasting adds. */
export const cleanVariable = (value: string | undefined): string | undefined => variableValue(cleanText(value ?? ""));
