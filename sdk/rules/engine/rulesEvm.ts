/** Result of a call. */
export interface CallResult {
  readonly kind: "returned" | "reverted" | "failed";
  /** The return data, or the revert data if the call reverted. */
  readonly output: Uint8Array;
  /** Gas that the call has used; all of it if the call failed. */
  readonly gasUsed: number;
}

/**
 * An EVM that supports only the opcodes that `inspectCode` allows in game rules. Its results, output and gas usage are
 * identical to those on chain.
 */
export interface RulesEvm<Code = Uint8Array> {
  /**
   * Executes bytecode with the given calldata and gas limit. Do not modify the `code` array afterwards, because its
   * analysis is cached by array identity. Throws if the code contains a forbidden opcode.
   */
  readonly run: (code: Code, data: Uint8Array, gas: number) => CallResult;
}
