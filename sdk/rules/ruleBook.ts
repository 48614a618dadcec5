import { getAddress, getBytes } from "ethers";
import { MAX_MOVE_BYTES } from "../../protocol/game/gameCall";
import { inspectCode } from "../../protocol/game/purity";
import { SdkError } from "../errors";
import type { RulesEvm } from "./engine/rulesEvm";
import { EvmRules, createRulesEvm } from "./evmRules";
import type { Rules } from "./rules";

/** A source of contract bytecode. An ethers `Provider` implements this interface. */
export interface CodeSource {
  /** Returns the deployed bytecode at an address in hex, or `0x` if there is none. */
  getCode(address: string): Promise<string>;
}

/**
 * Loads the rules contracts of one chain, so that they can run off chain. Each contract is fetched and checked once and
 * then cached, because deployed code never changes.
 *
 * @example
 * ```ts
 * const rules = await new RuleBook(provider).rulesAt(rulesAddress, callGas);
 * const state = await rules.start(new Uint8Array(), 2n);
 * const next = state && (await rules.play(state, 0n, Uint8Array.of(4))); // undefined if the move is illegal
 * ```
 */
export class RuleBook {
  private readonly known = new Map<string, Promise<Uint8Array>>();
  private evm: Promise<RulesEvm> | undefined;

  /** Creates an empty cache that reads bytecode from `source`, usually an ethers provider. */
  constructor(private readonly source: CodeSource) {}

  /**
   * Returns the rules that are deployed at an address.
   *
   * @param callGas The gas limit for each call, as registered for the game. With any other value, results may differ
   *   from those on chain.
   * @throws `RULES_MISSING` if the address has no code, `RULES_IMPURE` if the code contains a forbidden opcode, or
   *   `CHAIN_FAILED` if the code cannot be fetched.
   */
  async rulesAt(address: string, callGas: number | bigint): Promise<Rules> {
    const code = await this.pureCodeAt(address);
    this.evm ??= createRulesEvm();
    return new EvmRules(await this.evm, code, Number(callGas));
  }

  private pureCodeAt(address: string): Promise<Uint8Array> {
    const key = getAddress(address);
    const known = this.known.get(key);
    if (known !== undefined) return known;
    const fetched = this.fetch(key);
    this.known.set(key, fetched);
    // Failures are not cached, because the RPC endpoint may respond to a later request.
    fetched.catch(() => this.known.delete(key));
    return fetched;
  }

  private async fetch(address: string): Promise<Uint8Array> {
    const code = getBytes(await this.codeAt(address));
    requirePure(code, { address });
    return code;
  }

  private async codeAt(address: string): Promise<string> {
    try {
      return await this.source.getCode(address);
    } catch (cause) {
      throw new SdkError("CHAIN_FAILED", { context: { address }, cause });
    }
  }
}

/**
 * Creates `Rules` from bytecode, such as a compiler's output, without a chain. These rules reject any move or setup
 * that is longer than `MAX_MOVE_BYTES`, because layer 2 cannot encode it.
 *
 * @param code The deployed bytecode, as 0x-prefixed hex.
 * @param callGas The gas limit for each call. Defaults to 1,000,000, the maximum that a game can register.
 * @throws `RULES_MISSING` if the code is empty, or `RULES_IMPURE` if it contains a forbidden opcode.
 */
export async function rulesOfCode(code: string, callGas?: number): Promise<Rules> {
  const bytes = getBytes(code);
  requirePure(bytes, {});
  return new EvmRules(await createRulesEvm(), bytes, callGas, MAX_MOVE_BYTES);
}

/**
 * Checks that bytecode passes the game registry's opcode check.
 * @throws `RULES_MISSING` if the code is empty, or `RULES_IMPURE` if it contains a forbidden opcode.
 */
export function requirePure(code: Uint8Array, context: Readonly<Record<string, unknown>>): void {
  const purity = inspectCode(code);
  if (purity.kind === "empty") throw new SdkError("RULES_MISSING", { context });
  if (purity.kind === "impure") throw new SdkError("RULES_IMPURE", { context: { ...context, ...purity } });
}
