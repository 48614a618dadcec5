// Written by `npm run snapshot` from the build.
import { Interface } from "ethers";

export const ROLLUP_VERIFIER = new Interface([
  "constructor(address sessions)",
  "error EntryMissing(uint256 number)",
  "error LeafMissing(uint256 index)",
  "error LeafTooShort(uint256 length, uint256 required)",
  "error LeavesNotAscending(uint256 index)",
  "error LeavesUnpaired(uint256 indices, uint256 leaves)",
  "error SiblingsLeft(uint256 given, uint256 used)",
  "error SiblingsMissing(uint256 given)",
  "error WrongRoot(bytes32 given, bytes32 expected)",
  "function SESSIONS() view returns (address)",
  "function execute((bytes32 root, uint32 nextLeaf, uint64 queue, uint64 gas) state, (uint256 time, uint256 queueTime, uint256 queueTo, (uint64 from, uint64 to, uint64 before) movesHalt, bytes32 separator) context, bytes body, (uint256[] indices, bytes[] leaves, bytes32[] siblings, bytes[] entries) witness) view returns ((bytes32 root, uint32 nextLeaf, uint64 queue, uint64 gas) stateAfter, uint256[] results)",
]);
