import { homedir } from "node:os";
import { isAbsolute, join } from "node:path";

/** Returns this user's folder for the product's state or cache, as the XDG Base Directory Specification defines it. */
export function userFolder(kind: "state" | "cache"): string {
  const chosen = (kind === "state" ? process.env.XDG_STATE_HOME : process.env.XDG_CACHE_HOME) ?? "";
  const standard = join(homedir(), kind === "state" ? ".local/state" : ".cache");
  return join(isAbsolute(chosen) ? chosen : standard, "cos-gamenet");
}
