// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @dev The number of phases in every emission schedule.
uint256 constant PHASES = 7;

/// @title Emission schedule arithmetic
/// @notice Computes how much of a budget is due over seven phases. Each phase has half the rate of the one before,
/// except that the last two have the same rate.
/// @dev A running phase spreads its remaining amount evenly over its remaining seconds, and an ended phase is released
/// in full. Rounding errors therefore do not accumulate, however often tokens are released. Source: QOS paper
/// (issuance).
library EmissionSchedule {
    /// @dev The length of a phase, which is four years of 365 days. The two-year lock in `NodeStaking` (730 days) also
    /// ignores leap days.
    uint64 internal constant PHASE_SECONDS = 1_460 days;

    /// @notice The progress of an emission.
    /// - `last`: The Unix time up to which tokens have been released.
    /// - `phase`: The phase that contains `last`, or `PHASES` once all phases have ended.
    /// - `applied`: The amount already released in that phase.
    struct Cursor {
        uint64 last;
        uint8 phase;
        uint128 applied;
    }

    /// @notice Splits `budget` into phases of 50%, 25%, 12.5%, 6.25%, 3.125%, 1.5625% and 1.5625%. The last phase also
    /// receives the rounding remainder.
    function split(uint128 budget) internal pure returns (uint128[PHASES] memory totals) {
        uint128 left = budget;
        for (uint256 i = 0; i < PHASES - 1; ++i) {
            totals[i] = budget >> (i + 1);
            left -= totals[i];
        }
        totals[PHASES - 1] = left;
    }

    /// @notice Returns the Unix time at which `phase` begins. Passing `PHASES` returns the end of the schedule.
    function startOf(uint64 start, uint256 phase) internal pure returns (uint256) {
        return start + phase * PHASE_SECONDS;
    }

    /// @notice Advances `cursor` to `timestamp`, and returns the new cursor and the amount that became due in between.
    function advance(
        Cursor memory cursor,
        uint64 start,
        uint128[PHASES] memory totals,
        uint256 timestamp
    ) internal pure returns (Cursor memory next, uint256 amount) {
        next = Cursor(cursor.last, cursor.phase, cursor.applied);
        while (next.phase < PHASES && next.last < timestamp) {
            uint256 left = totals[next.phase] - next.applied;
            uint256 end = startOf(start, next.phase + 1);
            if (timestamp < end) {
                left = Math.mulDiv(left, timestamp - next.last, end - next.last);
                next.last = uint64(timestamp);
                next.applied += uint128(left);
            } else {
                next = Cursor(uint64(end), next.phase + 1, 0);
            }
            amount += left;
        }
    }
}
