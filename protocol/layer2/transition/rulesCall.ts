/** A call to a game's rules. The ledger runs no bytecode; its caller answers. */
export type RulesCall = { readonly rules: Uint8Array; readonly callGas: number } & (
  | {
      readonly call: "start";
      readonly setup: Uint8Array;
      readonly players: number;
      /** One id per player for `IGameItems.startWithItems`; empty for `IGame.start`. */
      readonly items: readonly bigint[];
    }
  | { readonly call: "play"; readonly state: Uint8Array; readonly player: number; readonly move: Uint8Array }
  | { readonly call: "expire"; readonly state: Uint8Array }
  | { readonly call: "outcome"; readonly state: Uint8Array; readonly players: number }
);

/** Decoded answer, as `GameCall` decodes it; undefined if the call failed or its answer is malformed. */
export type RulesResult = { readonly state: Uint8Array } | Outcome | undefined;

export interface Outcome {
  readonly over: boolean;
  /** Each player's share of the pot, in basis points. */
  readonly shareBps: readonly bigint[];
}

/** A computation that yields calls to rules and returns a value. */
export type Asking<Value> = Generator<RulesCall, Value, RulesResult>;
