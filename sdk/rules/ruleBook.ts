import { getAddress, getBytes } from "ethers";
import { MAX_MOVE_BYTES } from "../../protocol/game/gameAnswer";
import { inspectCode } from "../../protocol/game/purity";
import { SdkError } from "../errors";
import type { RulesEvm } from "./engine/rulesEvm";
import { EvmRules, createRulesEvm } from "./evmRules";
import type { Rules } from "./rules";

/** Reads the code at an address, such as an ethers provider. */
export interface CodeSource {
  getCode(address: string): Promise<string>;
}

/** Fetches the rules of one chain's games by address, and checks them once: deployed code never changes. */
export class RuleBook {
  private readonly known = new Map<string, Promise<Uint8Array>>();
  private evm: Promise<RulesEvm> | undefined;

  constructor(private readonly source: CodeSource) {}

  /**
   * Throws RULES_MISSING, RULES_IMPURE or CHAIN_FAILED.
   * @param callGas Gas of each call, as the game was registered: with another value the answers may not be the chain's.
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
    // Failures are not cached: the endpoint may answer later.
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
 * Runs rules by their deployed bytecode, such as a compiler's output. A move or a setup of more than `MAX_MOVE_BYTES`
 * is refused, because layer 2 cannot encode it. Throws RULES_MISSING or RULES_IMPURE.
 * @param callGas Gas of each call; default: the most that a game may name.
 */
export async function rulesOfCode(code: string, callGas?: number): Promise<Rules> {
  const bytes = getBytes(code);
  requirePure(bytes, {});
  return new EvmRules(await createRulesEvm(), bytes, callGas, MAX_MOVE_BYTES);
}

/** Throws RULES_MISSING or RULES_IMPURE unless the registry admits this code. */
export function requirePure(code: Uint8Array, context: Readonly<Record<string, unknown>>): void {
  const purity = inspectCode(code);
  if (purity.kind === "empty") throw new SdkError("RULES_MISSING", { context });
  if (purity.kind === "impure") throw new SdkError("RULES_IMPURE", { context: { ...context, ...purity } });
}
