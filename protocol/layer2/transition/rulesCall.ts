/**
 * A request to call a game's rules contract. The state transition does not run EVM bytecode itself. It yields this
 * request, and its caller executes the call and passes the result back.
 */
export type RulesCall = { readonly rules: Uint8Array; readonly callGas: number } & RulesQuestion;

/** The function of a rules contract that is called, with its arguments. */
export type RulesQuestion =
  | {
      readonly call: "start";
      readonly setup: Uint8Array;
      readonly players: number;
      /** One id per player for `IGameItems.startWithItems`; empty for `IGame.start`. */
      readonly items: readonly bigint[];
    }
  | { readonly call: "play"; readonly state: Uint8Array; readonly player: number; readonly move: Uint8Array }
  | { readonly call: "expire"; readonly state: Uint8Array }
  | { readonly call: "outcome"; readonly state: Uint8Array; readonly players: number };

/**
 * The return data of a call to a rules contract, decoded in the same way as in `GameCall`. Undefined if the call failed
 * or returned malformed data.
 */
export type RulesResult = { readonly state: Uint8Array } | Outcome | undefined;

export interface Outcome {
  readonly over: boolean;
  /** Each player's share of the pot, in basis points. */
  readonly shareBps: readonly bigint[];
}

/**
 * A generator that yields calls to a game's rules contract, is resumed with the result of each call, and finally
 * returns a `Value`.
 */
export type Asking<Value> = Generator<RulesCall, Value, RulesResult>;
