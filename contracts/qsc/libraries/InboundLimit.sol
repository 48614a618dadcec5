// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title InboundLimit
/// @notice A leaky bucket that rate limits the tokens arriving from one chain. Each transfer adds its amount to the
/// bucket, which holds `capacity` and drains at `capacity / window` per second. A new limit can be scheduled, and takes
/// effect at its start time without a further call.
/// @dev At most twice the capacity can arrive in any `window` seconds, and `capacity` more in each further window.
/// OpenZeppelin's `RateLimiter` is not used because it has one setting for all buckets and cannot schedule a change.
library InboundLimit {
    struct Limit {
        // Slot 0: the current limit, and the bucket's level at the Unix time `at`.
        uint96 capacity;
        uint96 level;
        uint24 window;
        uint40 at;
        // Slot 1: the limit scheduled for the Unix time `nextFrom`, which is 0 if there is none.
        uint96 nextCapacity;
        uint24 nextWindow;
        uint40 nextFrom;
    }

    /// @notice Returns the limit and the bucket's level at the Unix time `time`, which must not precede the last
    /// update.
    function atTime(Limit storage limit, uint256 time) internal view returns (Limit memory now_) {
        uint256 from = limit.nextFrom;
        now_ = limit;
        if (from != 0 && time >= from) {
            // Drain at the old rate until `from`, and at the new rate after it. No update has happened since `from`.
            _drain(now_, from);
            (now_.capacity, now_.window) = (now_.nextCapacity, now_.nextWindow);
            (now_.nextCapacity, now_.nextWindow, now_.nextFrom) = (0, 0, 0);
        }
        _drain(now_, time);
    }

    /// @notice Returns the amount that still fits in the bucket.
    function available(Limit memory now_) internal pure returns (uint256) {
        return Math.saturatingSub(now_.capacity, now_.level);
    }

    /// @notice Adds `amount` to the bucket. The caller must check that it does not exceed `available`.
    function fill(Limit storage limit, Limit memory now_, uint256 amount) internal {
        now_.level += uint96(amount);
        _store(limit, now_);
    }

    /// @notice Returns true if `capacity` is not higher and `window` is not shorter than in the current limit.
    function lowers(Limit memory now_, uint96 capacity, uint24 window) internal pure returns (bool) {
        return capacity <= now_.capacity && window >= now_.window;
    }

    /// @notice Applies a limit immediately and cancels any scheduled one.
    function set(Limit storage limit, Limit memory now_, uint96 capacity, uint24 window) internal {
        (now_.capacity, now_.window) = (capacity, window);
        (now_.nextCapacity, now_.nextWindow, now_.nextFrom) = (0, 0, 0);
        _store(limit, now_);
    }

    /// @notice Schedules a limit for the Unix time `from`, replacing any that is already scheduled.
    function setNext(Limit storage limit, Limit memory now_, uint96 capacity, uint24 window, uint40 from) internal {
        (now_.nextCapacity, now_.nextWindow, now_.nextFrom) = (capacity, window, from);
        _store(limit, now_);
    }

    function _drain(Limit memory now_, uint256 time) private pure {
        if (now_.window != 0) {
            uint256 drained = ((time - now_.at) * now_.capacity) / now_.window;
            now_.level = uint96(Math.saturatingSub(now_.level, drained));
        }
        now_.at = uint40(time);
    }

    function _store(Limit storage limit, Limit memory now_) private {
        (limit.capacity, limit.level, limit.window, limit.at) = (now_.capacity, now_.level, now_.window, now_.at);
        (limit.nextCapacity, limit.nextWindow, limit.nextFrom) = (now_.nextCapacity, now_.nextWindow, now_.nextFrom);
    }
}
