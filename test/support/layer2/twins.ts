import { getBytes, hexlify, type Addressable } from "ethers";
import { ethers, network } from "hardhat";
import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import type { Ledger, Undo } from "../../../protocol/layer2/ledger/ledger";
import type { Result } from "../../../protocol/layer2/transition/result";
import { runSegment } from "../../../relayer/layer2/replica/segmentRun";
import { RulesBookExecutor } from "../../../sdk/rules/rulesExecutor";
import { SdkError } from "../../../sdk/errors";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import type { RollupVerifier } from "../../../typechain-types";
import { deployPureRules } from "../games/pureRules";
import { bodyOf } from "./segmentBody";
import { sampleGame, scriptedGame, type GeneratedGame, type GeneratedSegment } from "./segmentGenerator";
import { variantsOf } from "./variants";
import { deployVerifier, verifierCall } from "./verifierCall";

/** Results of both implementations for a segment. */
export interface Comparison {
  /** Results of each entry and transaction in TypeScript. */
  readonly results: readonly Result[];
  /** Kinds and variants that were applied, as in `VARIANT_NAMES`. */
  readonly applied: readonly string[];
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
    private readonly responses: RulesBookExecutor,
    readonly games: readonly GeneratedGame[],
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
    return new Twins(verifier, await verifier.getAddress(), responses, games);
  }

  /** Executes a segment in both, and commits TypeScript's result. The witness also has the `surplus` leaves. */
  async execute(
    ledger: Ledger,
    segment: GeneratedSegment,
    common: Pick<BatchContext, "digests" | "crypto">,
    surplus: readonly number[] = [],
  ): Promise<Comparison> {
    ledger.discard();
    const { entries, leftBehind, time, queueTime, movesHalt } = segment;
    const before = ledger.state();
    const from = ledger.queue;
    const queueTo = from + BigInt(entries.length - leftBehind);
    const context: BatchContext = { time, queueTime, queueTo, movesHalt, ...common };
    const body = bodyOf(segment);
    const entryAt = (number: bigint): Uint8Array => entries[Number(number - from)] as Uint8Array;
    const run = await runSegment(ledger, body, entryAt, context, this.responses);
    for (const index of surplus) ledger.leaf(index);
    const { leaves, siblings } = ledger.witness();
    const applied = variantsOf(body, run, context, (index) => ledger.committedLeaf(index));
    const undo = ledger.commit(run.queue);
    const after = ledger.state();
    const results = [...run.entries, ...run.transactions];

    const call = verifierCall(before, context, body, {
      indices: leaves.map(({ index }) => index),
      leaves: leaves.map(({ bytes }) => bytes),
      siblings,
      entries: run.read,
    });
    const expected = describe(hexlify(after.root), after.nextLeaf, after.queue, after.work, results);
    const found = await this.verify(call);
    return {
      results,
      applied,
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
