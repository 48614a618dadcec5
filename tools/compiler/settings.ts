import { existsSync, readdirSync } from "node:fs";
import { join, posix } from "node:path";

/** Version of the npm package `solc`, which is used as the compiler, so that a build needs no download. */
export const SOLC_VERSION = "0.8.30";

/** The compiler settings that affect a contract's bytecode. */
export interface CodeSettings {
  readonly evmVersion: string;
  readonly viaIR: boolean;
  readonly optimizer: { readonly enabled: boolean; readonly runs: number };
  readonly metadata?: { readonly appendCBOR: boolean };
}

const optimizedFor = (runs: number): CodeSettings => ({
  evmVersion: "cancun",
  viaIR: false,
  optimizer: { enabled: true, runs },
});

export const DEFAULT_SETTINGS = optimizedFor(1_000);

/**
 * Compiler settings for game contracts. They omit the CBOR metadata at the end of the bytecode, because the game
 * registry would reject code that contains it.
 */
const GAME_SETTINGS: CodeSettings = { ...DEFAULT_SETTINGS, metadata: { appendCBOR: false } };
const GAME_FOLDERS: readonly string[] = ["contracts/game/samples", "contracts/games"];

const EXCEPTIONS: Readonly<Record<string, CodeSettings>> = {
  // With 1,000 runs, these two contracts would come within 1,000 bytes of the size limit and save only a few units of
  // gas.
  "contracts/crosschain/Gateway.sol": optimizedFor(800),
  "contracts/qsc/QSC.sol": optimizedFor(800),
  // Optimized for size, because with more runs these contracts come within 1,000 bytes of the size limit.
  "contracts/apps/governance/StakeGovernor.sol": optimizedFor(200),
  "contracts/layer2/Rollup.sol": optimizedFor(200),
  "contracts/layer2/RollupVault.sol": optimizedFor(200),
  "contracts/mocks/ForgetfulGameMock.sol": GAME_SETTINGS,
  "contracts/mocks/FurnaceGameMock.sol": GAME_SETTINGS,
  "contracts/mocks/LiveGameMock.sol": GAME_SETTINGS,
  "contracts/mocks/PuppetGameMock.sol": GAME_SETTINGS,
  "contracts/mocks/ScriptedGameMock.sol": GAME_SETTINGS,
  "contracts/mocks/SoundLiveGameMock.sol": GAME_SETTINGS,
};

/** Returns the compiler settings for a source file, given its source name, such as `contracts/qsc/QSC.sol`. */
export function settingsOf(source: string): CodeSettings {
  const isGame = GAME_FOLDERS.includes(posix.dirname(source));
  return EXCEPTIONS[source] ?? (isGame ? GAME_SETTINGS : DEFAULT_SETTINGS);
}

/** Lists the source files in the repository at `root` that do not use the default compiler settings. */
export function exceptionalSources(root: string): readonly string[] {
  const games = GAME_FOLDERS.filter((folder) => existsSync(join(root, folder))).flatMap((folder) =>
    readdirSync(join(root, folder)).map((file) => `${folder}/${file}`),
  );
  return [...Object.keys(EXCEPTIONS), ...games.filter((file) => file.endsWith(".sol"))];
}
