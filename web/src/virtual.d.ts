/** Deployed bytecode of the sample games, inserted by `build.ts`. */
declare module "virtual:sample-rules" {
  export const codes: Readonly<Record<"TicTacToe" | "RockPaperScissors" | "LiarsDice", string>>;
}
