import { findProgram } from "./chromium";

/** Returns the path of Firefox, from `FIREFOX` or the PATH; undefined if there is none. */
export const findFirefox = ({ FIREFOX, PATH }: NodeJS.ProcessEnv = process.env): string | undefined =>
  FIREFOX || findProgram(["firefox-esr", "firefox"], PATH);
