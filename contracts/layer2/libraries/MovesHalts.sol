// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice A period in which transactions do not call game rules contracts and game deadlines are suspended.
/// @param from Start in Unix seconds, inclusive.
/// @param to End in Unix seconds, exclusive.
/// @param before Total duration of all earlier halts, in seconds.
struct Halt {
    uint64 from;
    uint64 to;
    uint64 before;
}

/// @title Periods in which game moves are halted
/// @notice Halts are stored in chronological order. They are never changed or deleted, because the result of a past
/// batch must not change. `protocol/layer2/transition/gameClock.ts` implements the same game clock in TypeScript.
library MovesHalts {
    uint256 internal constant MAX_SECONDS = 30 days;
    /// @notice Minimum time between the end of one halt and the start of the next, so that games can make progress.
    uint256 internal constant PAUSE_SECONDS = 1 days;

    /// @notice The halt starts before the Unix time `min`, is empty, or lasts more than 30 days.
    error MovesHaltOutOfRange(uint64 from, uint64 to, uint256 min);

    /// @param earliest The earliest allowed start, in Unix seconds. The halt must also start at least `PAUSE_SECONDS`
    /// after the previous one ends.
    function announce(Halt[] storage self, uint64 from, uint64 to, uint256 earliest) internal {
        Halt memory last = latest(self, type(uint64).max);
        uint256 min = last.to + PAUSE_SECONDS;
        if (earliest > min) min = earliest;
        if (from < min || to <= from || to - from > MAX_SECONDS) revert MovesHaltOutOfRange(from, to, min);
        self.push(Halt(from, to, last.before + (last.to - last.from)));
    }

    /// @notice Returns the latest halt that started at or before `time`, or an all-zero struct if there is none.
    /// @dev Uses binary search, because a fraud proof calls this and must fit in one transaction however many halts
    /// exist.
    function latest(Halt[] storage self, uint256 time) internal view returns (Halt memory halt) {
        uint256 first = 0;
        uint256 end = self.length;
        while (first < end) {
            uint256 middle = (first + end) / 2;
            if (self[middle].from > time) end = middle;
            else first = middle + 1;
        }
        if (first != 0) halt = self[first - 1];
    }

    function includes(Halt memory halt, uint256 time) internal pure returns (bool) {
        return halt.from <= time && time < halt.to;
    }

    /// @notice Converts the Unix time `time` to the game clock, which excludes all seconds spent in halts. The turn
    /// deadlines and maximum durations of running sessions are measured on this clock.
    function gameTime(Halt memory halt, uint256 time) internal pure returns (uint256) {
        uint256 halted = halt.before;
        if (time > halt.from) halted += (time < halt.to ? time : halt.to) - halt.from;
        return time - halted;
    }
}
