// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {VestingWallet} from "@openzeppelin/contracts/finance/VestingWallet.sol";
import {VestingWalletCliff} from "@openzeppelin/contracts/finance/VestingWalletCliff.sol";
import {IVesting} from "./IVesting.sol";

/// @title Vesting
/// @notice A wallet that vests tokens linearly after a cliff, for a beneficiary that can never change. See `IVesting`.
contract Vesting is IVesting, VestingWalletCliff {
    /// @notice Deploys an empty wallet. Fund it by transferring tokens to it.
    /// @dev Reverts with `OwnableInvalidOwner` if the beneficiary is zero, and with `InvalidCliffDuration` if the cliff
    /// is longer than the duration.
    /// @param beneficiary The account that receives the vested tokens.
    /// @param start The Unix time at which vesting starts.
    /// @param duration The number of seconds over which the tokens vest.
    /// @param cliff The number of seconds after `start` before anything can be released.
    constructor(
        address beneficiary,
        uint64 start,
        uint64 duration,
        uint64 cliff
    ) VestingWallet(beneficiary, start, duration) VestingWalletCliff(cliff) {}

    /// @dev Allows only the constructor to set the owner. `transferOwnership` and `renounceOwnership` also call this
    /// function, so both revert with `BeneficiaryFixed`.
    function _transferOwnership(address newOwner) internal override {
        if (owner() != address(0)) revert BeneficiaryFixed(owner());
        super._transferOwnership(newOwner);
    }
}
