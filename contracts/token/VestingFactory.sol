// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Vesting} from "./Vesting.sol";

/// @title VestingFactory
/// @notice Deploys `Vesting` wallets on behalf of contracts that cannot include the wallet's bytecode within the
/// contract size limit.
contract VestingFactory {
    /// @notice Deploys an empty vesting wallet. Anyone can call this.
    /// @dev Reverts with `OwnableInvalidOwner` if the beneficiary is zero, and with `InvalidCliffDuration` if the cliff
    /// is longer than the duration.
    /// @param beneficiary The account that receives the vested tokens.
    /// @param start The Unix time at which vesting starts.
    /// @param duration The number of seconds over which the tokens vest.
    /// @param cliff The number of seconds after `start` before anything can be released.
    /// @return The address of the new wallet.
    function create(address beneficiary, uint64 start, uint64 duration, uint64 cliff) external returns (address) {
        return address(new Vesting(beneficiary, start, duration, cliff));
    }
}
