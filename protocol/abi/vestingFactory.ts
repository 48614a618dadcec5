// Written by `npm run snapshot` from the build.
import { Interface } from "ethers";

export const VESTING_FACTORY = new Interface([
  "function create(address beneficiary, uint64 start, uint64 duration, uint64 cliff) returns (address)",
]);
