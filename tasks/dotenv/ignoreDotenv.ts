/**
 * The variable that keeps tasks from reading `.env`, which may hold mainnet keys. Child processes inherit it, so the
 * tests, the checkout's scripts and the `environment.sh` of a local network or a rehearsal each set it once.
 */
export const IGNORE_DOTENV_SETTING = "IGNORE_DOTENV";

/** The variables to add to an environment in which no task may read `.env`. */
export const WITHOUT_DOTENV: Readonly<Record<string, string>> = { [IGNORE_DOTENV_SETTING]: "true" };
