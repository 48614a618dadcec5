// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Vesting} from "./Vesting.sol";

/// @title VestingFactory: creates `Vesting` wallets for contracts that have no room for their code
contract VestingFactory {
    /// @notice Creates an empty wallet, with the arguments of its constructor in Unix seconds and seconds. Anybody.
    /// Reverts with `OwnableInvalidOwner` and `InvalidCliffDuration`.
    function create(address beneficiary, uint64 start, uint64 duration, uint64 cliff) external returns (address) {
        return address(new Vesting(beneficiary, start, duration, cliff));
    }
}
