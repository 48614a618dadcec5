// Written by `npm run snapshot` from the build.
import { Interface } from "ethers";

export const SESSION_EXECUTOR = new Interface([
  "error LeafMissing(uint256 index)",
  "error LeafTooShort(uint256 length, uint256 required)",
  "error NotEnoughGas(uint256 left, uint256 required)",
  "function execute(((uint256[] indices, bytes[] leaves, uint256 next, uint256 gas) leaves, (uint256 time, uint256 queueTime, uint256 queueTo, (uint64 from, uint64 to, uint64 before) movesHalt, bytes32 separator) context, (uint256 kind, uint256 slot, uint256[11] values, uint256 count, bytes data, bytes guests, bytes signature, uint256 at, bytes32 contextHash) transaction, bool forced, address sender, uint256 lastNonce, uint256 clock, uint256 queue) step) view returns (uint256 result, (uint256[] indices, bytes[] leaves, uint256 next, uint256 gas) leaves)",
]);
