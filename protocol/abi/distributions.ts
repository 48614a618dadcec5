// Written by `npm run snapshot` from the build.
import { Interface } from "ethers";

export const DISTRIBUTIONS = new Interface([
  "constructor(address factory)",
  "error AllocationCountOutOfRange(uint256 count, uint256 most)",
  "error InvalidAllocation(uint256 index)",
  "error NotCertified(address issuer, uint64 validUntil)",
  "error SymbolTaken(string symbol, address token)",
  "event DistributionDeclared(address indexed token, address indexed issuer, (string label, address beneficiary, uint208 amount, uint40 start, uint40 duration, uint40 cliff)[] allocations, address[] holders)",
  "function FACTORY() view returns (address)",
  "function declare(string symbol, (string label, address beneficiary, uint208 amount, uint40 start, uint40 duration, uint40 cliff)[] allocations)",
  "function walletsOf(address token) view returns (address[])",
]);
