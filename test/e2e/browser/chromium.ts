import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";

/** The headless shell comes first. It has the same engine without the browser's user interface, and needs less CPU. */
const NAMES = [
  "chromium-headless-shell",
  "chrome-headless-shell",
  "chromium",
  "chromium-browser",
  "google-chrome",
  "google-chrome-stable",
  "chrome",
] as const;

/** Returns the path of Chromium, from `CHROMIUM` or the PATH; undefined if there is none. */
export const findChromium = ({ CHROMIUM, PATH }: NodeJS.ProcessEnv = process.env): string | undefined =>
  CHROMIUM || findProgram(NAMES, PATH);

/** Returns the path of the first of the named programs that one of the folders in `path` contains. */
export function findProgram(names: readonly string[], path = ""): string | undefined {
  const places = names.flatMap((name) => path.split(delimiter).map((folder) => join(folder, name)));
  return places.find((place) => {
    try {
      accessSync(place, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}
