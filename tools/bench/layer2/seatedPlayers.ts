import { fail } from "node:assert";
import { getBytes, hexlify } from "ethers";
import { artifacts } from "hardhat";
import { SAMPLE_CALL_GAS } from "../../../protocol/game/sampleCallGas";
import { MICROS } from "../../../protocol/layer2/batches/batchRateLimiter";
import { botMove } from "../../../sdk/bots/botMove";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import { ANYONE, type Rules } from "../../../sdk/rules/rules";
import { Random } from "../../../test/support/random";
import { CELLS, MOVE_MS } from "../tables/game";
import { ACCOUNTS, FREE_TABLE, PLAYERS, chargePerMove, type Script } from "./gameCharge";
import { makeAccounts } from "./transfers";

/** The number of different games of each sample, which the tables take in turn. */
const SCRIPTS = 16;
const MAX_MOVES = 1_000;
/** The samples that are played on layer 2, with the paths by which their bots know them. */
const SAMPLES = {
  TicTacToe: "tic-tac-toe",
  RockPaperScissors: "rock-paper-scissors",
  LiarsDice: "liars-dice",
  Heist: "heist",
} as const;

type Sample = keyof typeof SAMPLES;

/** Lets two bots play a game to its end. */
async function botScript(path: string, rules: Rules, random: Random): Promise<Script> {
  const script: Script[number][] = [];
  const notes: (string | null)[] = [null, null];
  let state = (await rules.start(new Uint8Array(), BigInt(PLAYERS))) ?? fail(`${path} did not start`);
  for (let attempt = 0; attempt < MAX_MOVES; attempt++) {
    if ((await rules.outcome(state, BigInt(PLAYERS)))?.over === true) return script;
    const seat = attempt % PLAYERS;
    const turn = await rules.turn(state);
    const canPlay = turn === ANYONE || turn === BigInt(seat);
    const position = { seat, seats: PLAYERS, state: hexlify(state), note: notes[seat] ?? null, canPlay };
    const options = { path, rules, level: "medium", random: () => random.below(2 ** 30) / 2 ** 30 } as const;
    const made = await botMove(position as Parameters<typeof botMove>[0], options);
    if (made === undefined) continue;
    const move = getBytes(made.move);
    state = (await rules.play(state, BigInt(seat), move)) ?? fail(`a bot made an illegal move in ${path}`);
    notes[seat] = made.note ?? notes[seat] ?? null;
    script.push({ player: seat, move });
  }
  return fail(`a game of ${path} did not end`);
}

async function scriptsOf(sample: Sample, rules: Rules, random: Random): Promise<readonly Script[]> {
  if (sample === "TicTacToe") return [CELLS.map((cell, i) => ({ player: i % PLAYERS, move: Uint8Array.of(cell) }))];
  const scripts: Script[] = [];
  while (scripts.length < SCRIPTS) scripts.push(await botScript(SAMPLES[sample], rules, random));
  return scripts;
}

/**
 * Calculates how many players of each sample game one rollup seats, if every table makes one move in `MOVE_MS`. The
 * sequencer's own code fills calldata batches with real games among a million accounts, with its default gas margin.
 */
export async function seatedPlayers(): Promise<Record<string, unknown>> {
  const accounts = await makeAccounts(ACCOUNTS, 1);
  const random = new Random(1);
  const bySample: Partial<Record<Sample, number>> = {};
  for (const sample of Object.keys(SAMPLES) as Sample[]) {
    const code = getBytes((await artifacts.readArtifact(sample)).deployedBytecode);
    const callGas = SAMPLE_CALL_GAS[sample];
    const scripts = await scriptsOf(sample, new EvmRules(await createRulesEvm(), code, callGas), random);
    const micros = await chargePerMove(accounts, { code, callGas, scripts, terms: FREE_TABLE }, random);
    const movesPerSecond = Number(MICROS) / micros;
    bySample[sample] = Math.floor((PLAYERS * movesPerSecond * MOVE_MS) / 1_000);
  }
  return { seatedPlayers: bySample.TicTacToe, seatedPlayersBySample: bySample };
}
