import { getBytes, hexlify } from "ethers";
import { artifacts, network } from "hardhat";
import { inspectCode } from "../../../protocol/game/purity";
import { BigIntEvm } from "../../../sdk/rules/engine/bigIntEvm";
import type { CallResult } from "../../../sdk/rules/engine/rulesEvm";
import { WasmEvm } from "../../../sdk/rules/engine/wasmEvm";
import { playInput, startInput, stateInput } from "../../../sdk/rules/gameInput";
import { SAMPLES, type SampleGame } from "../games/gameRules";
import type { Random } from "../random";
import { ChainEvm } from "./chainEvm";
import { randomProgram } from "./randomProgram";

interface EvmCall {
  readonly code: Uint8Array;
  readonly data: Uint8Array;
  readonly gas: number;
}

/** Makes calls in both EVMs of the SDK and in the chain's. */
export class EvmComparison {
  /** Number of calls by their results. */
  readonly counts: Record<CallResult["kind"], number> = { returned: 0, reverted: 0, failed: 0 };

  private readonly twin = new BigIntEvm();

  private constructor(
    private readonly wasm: WasmEvm,
    private readonly chain: ChainEvm,
    private readonly games: ReadonlyMap<SampleGame, Uint8Array>,
  ) {}

  static async create(): Promise<EvmComparison> {
    const games = SAMPLES.map(async (sample) => {
      const { deployedBytecode } = await artifacts.readArtifact(sample.name);
      return [sample, getBytes(deployedBytecode)] as const;
    });
    const chain = await ChainEvm.create(network.provider);
    return new EvmComparison(await WasmEvm.create(), chain, new Map(await Promise.all(games)));
  }

  get runs(): number {
    return this.counts.returned + this.counts.reverted + this.counts.failed;
  }

  /** Makes a call, and again with exactly the gas that it uses, and with one less. Throws if an EVM differs. */
  async compare(call: EvmCall): Promise<void> {
    const { kind, gasUsed } = this.wasm.run(call.code, call.data, call.gas);
    const limits = kind === "failed" || gasUsed === 0 ? [call.gas] : [call.gas, gasUsed, gasUsed - 1];
    await Promise.all(limits.map((gas) => this.once({ ...call, gas })));
  }

  /** Compares a random program, or a sample game some of whose bytes are changed. */
  async compareRandom(random: Random): Promise<void> {
    await this.compare(random.below(3) === 0 ? this.changedGame(random) : programCall(random));
  }

  private async once({ code, data, gas }: EvmCall): Promise<void> {
    const result = this.wasm.run(code, data, gas);
    const others = { twin: this.twin.run(code, data, gas), chain: await this.chain.run(code, data, gas) };
    for (const [name, other] of Object.entries(others)) {
      if (describe(result, gas) === describe(other, gas)) continue;
      const call = `code ${hexlify(code)}, calldata ${hexlify(data)}, gas ${gas}`;
      throw new Error(`${describe(result, gas)}, but the ${name} says ${describe(other, gas)}: ${call}`);
    }
    this.counts[result.kind] += 1;
  }

  private changedGame(random: Random): EvmCall {
    const [sample, original] = random.pick([...this.games]);
    for (;;) {
      const code = original.slice();
      for (let change = random.below(6); change > 0; change--) {
        code[random.below(code.length)] = random.below(3) === 0 ? random.below(256) : random.pick([...original]);
      }
      if (inspectCode(code).kind === "pure") return { code, data: gameInput(random, sample), gas: 100_000 };
    }
  }
}

function programCall(random: Random): EvmCall {
  return {
    code: randomProgram(random),
    data: random.bytes(random.below(300)),
    gas: random.pick([3_000, 30_000, 100_000]),
  };
}

function gameInput(random: Random, { setups, players, move }: SampleGame): Uint8Array {
  const { below } = random;
  const state = Uint8Array.from({ length: 1 + below(40) }, () => below(4));
  const name = random.pick(["start", "play", "turn", "expire", "outcome"] as const);
  if (name === "start") return startInput(getBytes(random.pick(setups)), BigInt(1 + below(4)));
  if (name !== "play") return stateInput(name, state);
  return playInput(state, BigInt(below(3)), getBytes(move(below, below(players), hexlify(state))));
}

/** A revert without output that left no gas looks like a failure on chain. */
function describe({ kind, output, gasUsed }: CallResult, gas: number): string {
  const isFailure = kind === "reverted" && output.length === 0 && gasUsed === gas;
  return `${isFailure ? "failed" : kind} ${hexlify(output)} with ${gasUsed} gas`;
}
