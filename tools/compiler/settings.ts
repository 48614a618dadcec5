import { existsSync, readdirSync } from "node:fs";
import { join, posix } from "node:path";

/** Version of the npm package `solc`, which is used as the compiler, so that a build needs no download. */
export const SOLC_VERSION = "0.8.30";

/** Compiler settings that change a contract's code. */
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

/** Settings for games: without metadata behind the code, which the registry would reject. */
const GAME_SETTINGS: CodeSettings = { ...DEFAULT_SETTINGS, metadata: { appendCBOR: false } };
const GAME_FOLDERS: readonly string[] = ["contracts/game/samples", "contracts/games"];

const EXCEPTIONS: Readonly<Record<string, CodeSettings>> = {
  // With 1,000 runs these two would have under 1,000 bytes to spare, to save a few units of gas.
  "contracts/crosschain/Gateway.sol": optimizedFor(800),
  "contracts/qsc/QSC.sol": optimizedFor(800),
  // Optimised for size: with more runs they come within 1,000 bytes of the limit.
  "contracts/apps/governance/StakeGovernor.sol": optimizedFor(200),
  "contracts/layer2/Rollup.sol": optimizedFor(200),
  "contracts/layer2/RollupVault.sol": optimizedFor(200),
  "contracts/mocks/ForgetfulGameMock.sol": GAME_SETTINGS,
  "contracts/mocks/FurnaceGameMock.sol": GAME_SETTINGS,
  "contracts/mocks/PuppetGameMock.sol": GAME_SETTINGS,
  "contracts/mocks/ScriptedGameMock.sol": GAME_SETTINGS,
};

/** Returns the settings of a source, by the compiler's name for it. */
export function settingsOf(source: string): CodeSettings {
  const isGame = GAME_FOLDERS.includes(posix.dirname(source));
  return EXCEPTIONS[source] ?? (isGame ? GAME_SETTINGS : DEFAULT_SETTINGS);
}

/** Lists the sources of the repository at `root` with other than the default settings. */
export function exceptionalSources(root: string): readonly string[] {
  const games = GAME_FOLDERS.filter((folder) => existsSync(join(root, folder))).flatMap((folder) =>
    readdirSync(join(root, folder)).map((file) => `${folder}/${file}`),
  );
  return [...Object.keys(EXCEPTIONS), ...games.filter((file) => file.endsWith(".sol"))];
}
