// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Vesting wallet
/// @notice Releases tokens to one beneficiary over time. This is OpenZeppelin's `VestingWalletCliff`, except that the
/// beneficiary (the wallet's owner) can never change. Anyone can call `release(token)`, which pays the beneficiary.
///
/// Nothing is released before `cliff()`. After that, the vested share of all tokens that the wallet has ever received
/// grows linearly, measured from `start()` over `duration()`. Everything is vested from `end()`.
/// @dev Source: COS paper (token distribution).
interface IVesting {
    /// @notice Ownership of the wallet cannot be transferred or renounced.
    error BeneficiaryFixed(address beneficiary);
}
