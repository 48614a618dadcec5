// Written by `npm run snapshot` from the build.
import { Interface } from "ethers";

export const LOCKBOX_TRIAL = new Interface([
  "error AddressEmptyCode(address target)",
  "error FailedCall()",
  "error InsufficientBalance(uint256 balance, uint256 needed)",
  "error SafeERC20FailedOperation(address token)",
  "function lockAndUnlock(address creator, bytes creation, address lockbox, bytes counterpart, uint96 amount) returns (uint256 gas)",
  "function sendMessage(bytes, bytes, bytes[]) pure returns (bytes32 sendId)",
  "function supportsAttribute(bytes4) pure returns (bool)",
  "function unlock(address lockbox, bytes counterpart, uint96 amount)",
]);
