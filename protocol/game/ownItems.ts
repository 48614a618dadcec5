/** `PUSH8` with the placeholder of the library `OwnItems`. */
const PLACEHOLDER = "6749eacc178e35ea8d";

/** True if rules use `OwnItems`, so that they must be linked. @param code Bytecode in hex. */
export const needsGameId = (code: string): boolean => code.includes(PLACEHOLDER);

/** Writes a game's number into its rules, in the place of `OwnItems`' placeholder. @param code Bytecode in hex. */
export const withGameId = (code: string, gameId: number | bigint): string =>
  code.replaceAll(PLACEHOLDER, `67${gameId.toString(16).padStart(16, "0")}`);
