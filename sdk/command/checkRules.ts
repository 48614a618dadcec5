import { getBytes, isHexString, type InterfaceAbi } from "ethers";
import { equipmentId } from "../../protocol/game/assetId";
import { callGasProblem, describeCallGas, missingFunctions, rejectionReason } from "../../protocol/game/rulesCheck";
import { isSinglePlayer } from "../../protocol/api/hostedGames";
import { readUserText } from "../store/userFile";
import { CommandError } from "./commandError";
import { MAX_CALL_GAS, MIN_CALL_GAS, isCallGas } from "../../protocol/game/gameCall";
import { playTrialMatches } from "../live/trialMatches";
import { rulesOfCode } from "../rules/ruleBook";
import { TEST_GAME_ID, testRules } from "../rules/testRules";
import { playTrials } from "../rules/trialGames";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { requireText } from "../../protocol/input/text";

/** A compiler artifact. Hardhat stores the bytecode as a string, and Foundry stores it in `object`. */
interface Artifact {
  readonly abi?: InterfaceAbi;
  /** Added by the template's `compile.ts`. */
  readonly callGas?: number;
  readonly deployedBytecode?: string | { readonly object?: string };
}

/** The parts of a manifest that determine how a game can start. */
interface GameTables {
  readonly tables: readonly { readonly seats: number }[];
  readonly items: readonly { readonly number: number }[];
  readonly live?: boolean | undefined;
}

/**
 * Checks compiled rules and returns a report of their size and gas use. Throws CommandError if the game registry would
 * reject them, if they fail a trial game, or if their `callGas` is too low.
 * @param manifest The game's manifest, if it is known. The rules must then also support its tables.
 */
export async function checkRules(path: string, manifest?: GameTables): Promise<string> {
  const { abi, code, callGas } = readRules(path);
  const missing = abi === undefined ? [] : missingFunctions(abi);
  if (missing.length > 0) {
    throw new CommandError(`${path} does not implement IGame. Missing functions: ${missing.join(", ")}`);
  }
  if (!isHexString(code)) {
    throw new CommandError(
      `${path} does not contain valid, fully linked bytecode. If the contract uses a library, make the ` +
        "library's functions internal.",
    );
  }
  const bytes = getBytes(code);
  const reason = rejectionReason(bytes);
  if (reason !== undefined) throw new CommandError(`The game registry would reject ${path}: ${reason}`);
  const rules = await rulesOfCode(code);
  const isLive = await rules.isLive();
  if (manifest !== undefined) requireSameKind(isLive, manifest);
  const sizes = manifest?.tables.map(({ seats }) => seats);
  const { gas, fault, summary } = isLive
    ? await playTrialMatches({ abi, deployedBytecode: code }, sizes)
    : await playTrials(rules);
  if (fault !== undefined) throw new CommandError(`${path} ${fault}`);
  if (manifest !== undefined && !isLive) await checkTables(path, manifest);
  const admitted = `${path} passed the rules check: ${bytes.length} bytes of pure code\n${summary}`;
  if (callGas === undefined) return admitted;
  if (!isCallGas(callGas)) {
    throw new CommandError(
      `The game registry would reject ${path}: callGas is ${callGas}, but must be between ${MIN_CALL_GAS} ` +
        `and ${MAX_CALL_GAS}.`,
    );
  }
  requireEnoughGas(path, callGas, gas);
  return `${admitted}\n${describeCallGas(callGas)}`;
}

/** @throws `CommandError` unless the rules and the manifest agree on whether the game is real-time. */
export function requireSameKind(isLive: boolean, { live = false }: GameTables): void {
  if (live === isLive) return;
  throw new CommandError(
    live
      ? 'game.json has "live": true, but the rules do not inherit LiveGame. Remove the field, or change the rules.'
      : 'The rules inherit LiveGame, so they make a real-time game. Add "live": true to game.json.',
  );
}

function requireEnoughGas(path: string, callGas: number, measuredGas: number): void {
  const problem = callGasProblem(callGas, measuredGas);
  if (problem !== undefined) {
    throw new CommandError(`${path}: ${problem} In the template, the limit is CALL_GAS in scripts/compile.ts.`);
  }
}

/**
 * Checks that compiled rules can start every table size of a turn-based game, without items and with each of its items.
 * @throws `CommandError` with the reason if they cannot, or if their `callGas` leaves too little margin.
 */
export async function checkTables(path: string, { tables, items }: GameTables): Promise<void> {
  const { abi, code, callGas = MAX_CALL_GAS } = readRules(path);
  const rules = await testRules({ abi, callGas, deployedBytecode: code });
  const setup = new Uint8Array();
  if (isSinglePlayer({ tables })) {
    if (items.length > 0) throw new CommandError("A single-player game cannot have items. Remove them from game.json.");
    const starting = { used: 0n };
    const scoring = { used: 0n };
    await rules
      .start(new Uint8Array(32).fill(1), 1n, starting)
      .then((state) => rules.score(state, scoring))
      .catch(({ message }: Error) => {
        throw new CommandError(
          `A single-player game must accept a 32-byte seed and implement IGameScore, but ${message}`,
        );
      });
    return requireEnoughGas(path, callGas, Math.max(Number(starting.used), Number(scoring.used)));
  }
  const ids = items.map(({ number }) => equipmentId(TEST_GAME_ID, number));
  for (const { seats } of tables) {
    for (const item of ids.length > 0 ? [undefined, 0n, ...ids] : [undefined]) {
      const meter = { used: 0n };
      const started =
        item !== undefined
          ? rules.startWithItems(setup, Array<bigint>(seats).fill(item), meter)
          : rules.start(setup, BigInt(seats), meter);
      await started.catch(({ message }: Error) => {
        throw new CommandError(
          `game.json lists a table with ${seats} seats, but ${message} Remove the table, or change the rules.`,
        );
      });
      requireEnoughGas(path, callGas, Number(meter.used));
    }
  }
}

/**
 * Reads compiled rules from a Hardhat or Foundry artifact, or from a file with hex bytecode.
 * @throws `CommandError` if the file cannot be read or is invalid JSON.
 */
export function readRules(path: string): Artifact & { readonly code: string } {
  const text = read(path).trim();
  if (!text.startsWith("{")) return { code: withPrefix(hexOf(path, text)) };
  const { deployedBytecode, ...rest } = parse(path, text);
  const code = typeof deployedBytecode === "object" ? deployedBytecode.object : deployedBytecode;
  return { ...rest, code: withPrefix(code ?? "") };
}

/** Joins the lines of a file with bytecode, which an editor or a terminal may have wrapped. */
function hexOf(path: string, text: string): string {
  const hex = tryParse(() => requireText(text));
  if (hex instanceof InputError) throw new CommandError(`${path}: ${hex.message}`);
  return hex.replace(/\s/g, "").toLowerCase();
}

function read(path: string): string {
  try {
    return readUserText(path, "build");
  } catch (cause) {
    if (cause instanceof InputError) throw new CommandError(`${path}: ${cause.message}`, { cause });
    throw new CommandError(`Cannot read ${path}. Check the path, and compile the rules first.`, { cause });
  }
}

function parse(path: string, text: string): Artifact {
  try {
    return JSON.parse(text) as Artifact;
  } catch (cause) {
    throw new CommandError(
      `${path} is not valid JSON. Pass a Hardhat or Foundry artifact, or a file with hex bytecode.`,
      { cause },
    );
  }
}

const withPrefix = (code: string): string => (code.startsWith("0x") ? code : `0x${code}`);
