/** The hex bytecode of a `PUSH8` instruction with the game ID placeholder of the `OwnItems` library. */
const PLACEHOLDER = "6749eacc178e35ea8d";

/**
 * Returns true if a rules contract uses `OwnItems`, so that its game ID must be linked in before deployment.
 * @param code The contract's bytecode, in hex.
 */
export const needsGameId = (code: string): boolean => code.includes(PLACEHOLDER);

/**
 * Links a rules contract to its game by replacing the `OwnItems` placeholder with the game ID. A constant in the
 * source would have to differ from network to network.
 * @param code The contract's bytecode, in hex.
 */
export const withGameId = (code: string, gameId: number | bigint): string =>
  code.replaceAll(PLACEHOLDER, `67${gameId.toString(16).padStart(16, "0")}`);

/**
 * Wraps runtime bytecode in creation code that deploys it. The creation code is a 10-byte prefix that returns all the
 * bytes after it. Both are hex strings.
 */
export const creationOf = (code: string): string =>
  `0x61${(code.length / 2 - 1).toString(16).padStart(4, "0")}80600a3d393df3${code.slice(2)}`;
