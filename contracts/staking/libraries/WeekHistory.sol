// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {INTEGRAL_SCALE, WEEK_SECONDS} from "../IRevenuePool.sol";

/// @title Weekly pool history
/// @notice Stores two values of a staking pool as of the start of each week: its integral (see `IRevenuePool`) and its
/// idle seconds, which are the total seconds in which it had no weight.
/// @dev Both values grow linearly while the pool's weight is constant, so one checkpoint (a `Knot`) covers all week
/// starts in such an interval. Recording years therefore costs no more than recording one week, and a lookup returns
/// the same values as if every week had been recorded when it began.
library WeekHistory {
    /// @dev A checkpoint of the integral and the idle seconds at the start of `week`. The values of later weeks, up to
    /// the next checkpoint, are extrapolated from the pool's total `weight`.
    struct Knot {
        uint32 week;
        uint64 idle;
        uint128 weight;
        uint128 integral;
    }

    /// @notice Advances the integral and the idle seconds from the Unix time `from` to `to` at a constant weight, and
    /// returns their new values. Stores a checkpoint if a week starts after `from` and no later than `to`.
    /// @dev The integral is rounded down at each week start, as if every week had been recorded when it began. This
    /// ensures that positions never earn more in a week than was streamed in it.
    /// @param integral The integral at `from`.
    /// @param idle The total number of seconds in which the pool had no weight, as of `from`.
    function record(
        Knot[] storage knots,
        uint256 from,
        uint256 to,
        uint128 weight,
        uint256 integral,
        uint256 idle
    ) internal returns (uint256 integralThen, uint256 idleThen) {
        uint256 week = from / WEEK_SECONDS + 1;
        uint256 start = week * WEEK_SECONDS;
        if (start > to) return grow(integral, idle, weight, to - from);
        (integralThen, idleThen) = grow(integral, idle, weight, start - from);
        knots.push(Knot(uint32(week), uint64(idleThen), weight, uint128(integralThen)));
        (integralThen, idleThen) = growWeeks(integralThen, idleThen, weight, to / WEEK_SECONDS - week);
        return grow(integralThen, idleThen, weight, to % WEEK_SECONDS);
    }

    /// @notice Returns the integral and the idle seconds at the start of `week`. Both are zero before the first
    /// checkpoint.
    /// @dev `record` must already have advanced to the start of that week.
    function at(Knot[] storage knots, uint256 week) internal view returns (uint256 integral, uint256 idle) {
        uint256 count = knots.length;
        if (count == 0 || week < knots[0].week) return (0, 0);
        Knot storage knot = knots[_indexOf(knots, count - 1, week)];
        return growWeeks(knot.integral, knot.idle, knot.weight, week - knot.week);
    }

    /// @notice Returns the integral, rounded down, and the idle seconds after `elapsed` more seconds at a constant
    /// weight.
    function grow(
        uint256 integral,
        uint256 idle,
        uint256 weight,
        uint256 elapsed
    ) internal pure returns (uint256 integralThen, uint256 idleThen) {
        if (weight == 0) return (integral, idle + elapsed);
        return (integral + Math.mulDiv(INTEGRAL_SCALE, elapsed, weight), idle);
    }

    /// @dev Returns the integral and the idle seconds after `weekCount` whole weeks at a constant weight, counted from
    /// the start of a week. Unlike in `grow`, the integral's increase is rounded down separately for each week.
    function growWeeks(
        uint256 integral,
        uint256 idle,
        uint256 weight,
        uint256 weekCount
    ) private pure returns (uint256 integralThen, uint256 idleThen) {
        (integralThen, idleThen) = grow(0, 0, weight, WEEK_SECONDS);
        return (integral + weekCount * integralThen, idle + weekCount * idleThen);
    }

    /// @dev Returns the index of the last checkpoint at or before `week`. If every week has a checkpoint, the index is
    /// computed directly. Otherwise it is found by a binary search over a range no larger than the number of skipped
    /// weeks.
    function _indexOf(Knot[] storage knots, uint256 last, uint256 week) private view returns (uint256) {
        uint256 first = knots[0].week;
        uint256 lastWeek = knots[last].week;
        if (week >= lastWeek) return last;
        uint256 skipped = lastWeek - first - last;
        uint256 high = Math.min(last, week - first);
        uint256 low = Math.saturatingSub(week - first, skipped);
        while (low < high) {
            uint256 middle = Math.average(low, high + 1);
            if (knots[middle].week <= week) low = middle;
            else high = middle - 1;
        }
        return low;
    }
}
