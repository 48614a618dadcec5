import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { dataSlice, getBytes, hexlify, keccak256, type Addressable } from "ethers";
import { ethers, network } from "hardhat";
import { FORBIDDEN } from "../../../protocol/layer2/work";
import type { Ledger, Undo } from "../../../protocol/layer2/ledger/ledger";
import type { Result } from "../../../protocol/layer2/transition/result";
import { RulesBookExecutor } from "../../../sdk/rules/rulesExecutor";
import { SdkError } from "../../../sdk/errors";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import type { RollupVerifier } from "../../../typechain-types";
import { deployPureRules } from "../games/pureRules";
import type { GeneratedSegment } from "./segmentBody";
import { sampleGame, scriptedGame, type GeneratedGame } from "./segmentGenerator";
import { traceSegment, type Cryptography, type TracedCall } from "./tracedSegment";
import { variantsOf } from "./variants";
import { deployVerifier, verifierCall } from "./verifierCall";

/** Results of both implementations for a segment. */
export interface Comparison {
  /** Results of each entry and transaction in TypeScript. */
  readonly results: readonly Result[];
  /** Kinds and variants that occurred, as in `VARIANT_NAMES`. */
  readonly variants: readonly string[];
  /** The calls to rules in TypeScript. */
  readonly calls: readonly TracedCall[];
  /** The work that the segment has added to the counter, without the forbidden bit. */
  readonly work: number;
  /** Whether the state after the segment is forbidden. */
  readonly isForbidden: boolean;
  /** Description of a difference between them. */
  readonly difference: string | undefined;
  /** Reverts the segment. */
  readonly undo: Undo;
  /** Arguments that the verifier got. */
  readonly call: ReturnType<typeof verifierCall>;
}

/**
 * The transition in TypeScript, with rules executed in this process as in a node, next to the one in Solidity, with
 * rules called on chain.
 */
export class Twins {
  private constructor(
    private readonly verifier: RollupVerifier,
    private readonly address: string,
    readonly rules: RulesBookExecutor,
    readonly games: readonly GeneratedGame[],
    private readonly codes: Map<string, Uint8Array>,
  ) {}

  static async deploy(): Promise<Twins> {
    const verifier = await deployVerifier();
    const evm = await createRulesEvm();
    const codes = new Map<string, Uint8Array>();
    const loadCode = async (rules: Addressable): Promise<Uint8Array> => {
      const address = (await rules.getAddress()).toLowerCase();
      codes.set(address, getBytes(await ethers.provider.getCode(address)));
      return getBytes(address);
    };
    const games = [scriptedGame(await loadCode(await ethers.deployContract("ScriptedGameMock")))];
    for (const name of ["TicTacToe", "RockPaperScissors", "LiarsDice"] as const) {
      games.push(sampleGame(name, await loadCode(await deployPureRules(name))));
    }
    const responses = new RulesBookExecutor({
      rulesAt: async (address, callGas) => {
        const code = codes.get(address);
        if (code === undefined) throw new SdkError("RULES_MISSING", { context: { address } });
        return new EvmRules(evm, code, callGas);
      },
    });
    return new Twins(verifier, await verifier.getAddress(), responses, games, codes);
  }

  /** Installs rules with this bytecode for both implementations, and returns their address. */
  async installRules(code: Uint8Array): Promise<Uint8Array> {
    const address = dataSlice(keccak256(code), 12);
    await setCode(address, hexlify(code));
    this.codes.set(address, code);
    return getBytes(address);
  }

  /** Executes a segment in both, and commits TypeScript's result. The witness also has the `surplus` leaves. */
  async execute(
    ledger: Ledger,
    segment: GeneratedSegment,
    common: Cryptography,
    surplus: readonly number[] = [],
  ): Promise<Comparison> {
    const run = await traceSegment(ledger, segment, common, this.rules);
    // The segment is not committed yet, so this is the state from which it started.
    const before = ledger.state();
    for (const index of surplus) ledger.leaf(index);
    const { leaves, siblings } = ledger.witness();
    const variants = variantsOf(run, ledger);
    const undo = ledger.commit(run.queue);
    const after = ledger.state();
    const results = [...run.entries, ...run.transactions];

    const call = verifierCall(before, run.context, run.body, {
      indices: leaves.map(({ index }) => index),
      leaves: leaves.map(({ bytes }) => bytes),
      siblings,
      entries: run.read,
    });
    const expected = describe(hexlify(after.root), after.nextLeaf, after.queue, after.work, results);
    const found = await this.verify(call);
    return {
      results,
      variants,
      calls: run.steps.flatMap(({ calls }) => calls),
      work: Number((after.work & ~FORBIDDEN) - (before.work & ~FORBIDDEN)),
      isForbidden: after.work >= FORBIDDEN,
      undo,
      call,
      difference: found === expected ? undefined : `TypeScript ${expected}; Solidity ${found}`,
    };
  }

  /** Returns the name of the custom error with which the verifier reverts, or undefined if there is none. */
  async errorOf(call: ReturnType<typeof verifierCall>): Promise<string | undefined> {
    const { interface: abi } = this.verifier;
    const data = abi.encodeFunctionData("execute", call);
    return network.provider.send("eth_call", [{ to: this.address, data }, "latest"]).then(
      () => undefined,
      (error: { readonly data: string }) => abi.parseError(error.data)?.name,
    );
  }

  /** Describes the verifier's answer; a revert begins with "failed". */
  private async verify(call: ReturnType<typeof verifierCall>): Promise<string> {
    const { interface: abi } = this.verifier;
    const data = abi.encodeFunctionData("execute", call);
    try {
      const response = (await network.provider.send("eth_call", [{ to: this.address, data }, "latest"])) as string;
      const [state, results] = abi.decodeFunctionResult("execute", response);
      return describe(state.root, Number(state.nextLeaf), state.queue, state.work, (results as bigint[]).map(Number));
    } catch (error) {
      return `failed: ${error instanceof Error ? error.message : String(error)}`;
    }
  }
}

function describe(root: string, nextLeaf: number, queue: bigint, work: bigint, results: readonly number[]): string {
  return `root ${root}, next leaf ${nextLeaf}, queue ${queue}, work ${work}, results [${results.join()}]`;
}
