import { Interface } from "ethers";

/** Message attributes, as defined by `IOutbox`. */
export const ATTRIBUTES = new Interface([
  "function gasLimit(uint256 value)",
  "function deadline(uint256 value)",
  "function reclaimable(bool value)",
]);
