/** `PUSH8` with the placeholder of the library `OwnItems`. */
const PLACEHOLDER = "6749eacc178e35ea8d";

/** True if rules use `OwnItems`, so that they must be linked. @param code Bytecode in hex. */
export const needsGameId = (code: string): boolean => code.includes(PLACEHOLDER);

/** Writes a game's number into its rules, in the place of `OwnItems`' placeholder. @param code Bytecode in hex. */
export const withGameId = (code: string, gameId: number | bigint): string =>
  code.replaceAll(PLACEHOLDER, `67${gameId.toString(16).padStart(16, "0")}`);

/** Returns creation code that deploys this code: it returns all bytes behind its own ten. Both are hex. */
export const creationOf = (code: string): string =>
  `0x61${(code.length / 2 - 1).toString(16).padStart(4, "0")}80600a3d393df3${code.slice(2)}`;
