// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title YearlyRate: simple interest, by which pools bound their rewards
library YearlyRate {
    uint256 private constant BPS_SECONDS = 10_000 * 365 days;

    /// @notice Wei that `weiSeconds` (an amount times its seconds) earn at `yearlyBps` basis points in 365 days.
    function interestDown(uint256 weiSeconds, uint256 yearlyBps) internal pure returns (uint256) {
        return Math.mulDiv(weiSeconds, yearlyBps, BPS_SECONDS);
    }
}
