import { temporaryFolder } from "../../test/support/temporaryFolder";

/** Gives the next commands an empty cache, and no records of unfinished commands. */
export function useNewUser(): void {
  process.env.XDG_CACHE_HOME = temporaryFolder("cache-");
  process.env.XDG_STATE_HOME = temporaryFolder("state-");
}
