import { Interface } from "ethers";

/** Errors of ERC-20 tokens that a transfer meets (EIP-6093). */
export const TOKEN_TRANSFER_ERRORS = new Interface([
  "error ERC20InsufficientBalance(address sender, uint256 balance, uint256 needed)",
  "error ERC20InsufficientAllowance(address spender, uint256 allowance, uint256 needed)",
]);
