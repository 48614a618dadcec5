// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Delegation share arithmetic
/// @notice Converts between COS and the shares of a validator's delegation pool. A pool's index is the value of one
/// share in wei of COS, multiplied by `SCALE`. A share starts at one wei, and only slashes lower its value. Deposits
/// and direct transfers cannot change it.
library BondMath {
    /// @dev The fixed-point scale of an index. At this index, one share is worth one wei.
    uint256 internal constant SCALE = 1e27;
    /// @dev The lowest nonzero index. A slash that would lower the index below this value takes the whole pool instead,
    /// so that shares and rewards per share keep their precision.
    uint256 internal constant MIN_INDEX = 1e18;
    /// @dev 100% in basis points.
    uint256 internal constant BPS = 10_000;

    /// @notice Returns the shares for a deposit of `amount` wei, rounded down. The result is at least `amount`.
    /// @dev Reverts if `index` is 0.
    function toSharesDown(uint256 amount, uint256 index) internal pure returns (uint256) {
        return Math.mulDiv(amount, SCALE, index);
    }

    /// @notice Returns the value of `shares` in wei of COS, rounded down.
    function toBondDown(uint256 shares, uint256 index) internal pure returns (uint256) {
        return Math.mulDiv(shares, index, SCALE);
    }

    /// @notice Returns the index after a slash of `bps` basis points, or 0 if it would be below `MIN_INDEX`.
    function slashedIndex(uint256 index, uint256 bps) internal pure returns (uint256 left) {
        left = Math.mulDiv(index, BPS - bps, BPS);
        if (left < MIN_INDEX) left = 0;
    }
}
