// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Yearly rate
/// @notice Computes simple interest. The COS staking and delegation contracts use it to cap their rewards.
library YearlyRate {
    uint256 private constant BPS_SECONDS = 10_000 * 365 days;

    /// @notice Returns the simple interest in wei, rounded down.
    /// @param weiSeconds The principal in wei, multiplied by the number of seconds for which it earns.
    /// @param yearlyBps The interest rate per 365 days, in basis points.
    function interestDown(uint256 weiSeconds, uint256 yearlyBps) internal pure returns (uint256) {
        return Math.mulDiv(weiSeconds, yearlyBps, BPS_SECONDS);
    }
}
