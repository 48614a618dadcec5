// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {WeekHistory} from "./WeekHistory.sol";
import {IStakePool} from "../IStakePool.sol";

/// @title Reward accrual
/// @notice Maintains a staking pool's two accumulators: the COS reward per unit of weight, and the integral that is
/// used to share revenue (see `IRevenuePool`).
/// @dev This library only does the arithmetic. The pool decides who can fund it, who owns each weight, and when a
/// position ends.
///
/// The total weight is either zero or at least `MIN_WEIGHT`, and the total funding is at most `MAX_FUNDED`. The reward
/// per weight therefore stays below 2^128, as does the integral for 10^18 seconds, so an overflow cannot block a staker
/// from leaving.
library Accrual {
    using WeekHistory for WeekHistory.Knot[];

    /// @dev The fixed-point scale of `rewardPerWeight`.
    uint256 internal constant ACC = 1e27;
    /// @dev The smallest total weight that a non-empty pool may have. The pools enforce this for each position.
    uint256 internal constant MIN_WEIGHT = 1e18;
    /// @dev The maximum total funding of a pool, in wei of COS. It is about 340 times the COS supply.
    uint256 internal constant MAX_FUNDED = type(uint128).max / (ACC / MIN_WEIGHT);

    /// @dev The reward accounting of a pool, as of the Unix time `syncedAt`.
    /// - `weight`: The total weight of the earning positions.
    /// - `undistributed`: The wei of COS that streamed but were not earned, plus the rounding remainders of fundings.
    /// - `rate`: The stream's rate in wei of COS per second, or 0 from `emissionEnd`.
    /// - `idle`: The total number of seconds in which the pool had no weight.
    /// - `funded`: The total funding in wei of COS, minus what was returned to the vault.
    /// - `knots`: The weekly history of `integral` and `idle`.
    struct State {
        uint112 weight;
        uint40 syncedAt;
        uint104 undistributed;
        uint128 rewardPerWeight;
        uint128 integral;
        uint128 rate;
        uint64 emissionEnd;
        uint64 idle;
        uint128 funded;
        WeekHistory.Knot[] knots;
    }

    /// @notice Advances the accounting to the Unix time `to` at the current total weight. `to` must not be before
    /// `syncedAt`.
    /// @param paidRate The part of the reward stream's rate that positions earn, in wei of COS per second. It must be 0
    /// if the total weight is 0.
    function advance(State storage self, uint256 to, uint256 paidRate) internal {
        uint256 from = self.syncedAt;
        if (to == from) return;
        (uint128 weight, uint64 idle, uint128 integral) = (self.weight, self.idle, self.integral);
        (uint256 integralThen, uint256 idleThen) = self.knots.record(from, to, weight, integral, idle);
        (self.syncedAt, self.integral) = (uint40(to), uint128(integralThen));
        if (weight == 0) self.idle = uint64(idleThen);
        _stream(self, from, to, paidRate);
    }

    /// @notice Spreads `amount` and the rest of the current stream evenly from now until `newEnd`.
    /// @dev The state must have been advanced to the current time.
    function fund(State storage self, uint256 amount, uint64 newEnd) internal {
        // Check
        (uint256 rate, uint256 start, uint256 oldEnd) = (self.rate, self.syncedAt, self.emissionEnd);
        if (newEnd < oldEnd) revert IStakePool.EmissionEndFalls(newEnd, oldEnd);
        if (newEnd <= start) revert IStakePool.EmissionEndPassed(newEnd, start);
        uint256 funded = self.funded + amount;
        if (funded > MAX_FUNDED) revert IStakePool.FundingAboveLimit(funded, MAX_FUNDED);
        uint256 pot = amount + unelapsed(self);
        uint256 newRate = pot / (newEnd - start);
        uint256 minRate = Math.max(rate, 1);
        if (newRate < minRate) revert IStakePool.RateTooLow(newRate, minRate);

        // Effect
        (self.rate, self.emissionEnd) = (uint128(newRate), newEnd);
        self.undistributed += uint104(pot % (newEnd - start));
        self.funded = uint128(funded);
    }

    /// @notice Resets `undistributed`, subtracts it from the total funding, and returns the amount.
    function takeUndistributed(State storage self) internal returns (uint256 amount) {
        amount = self.undistributed;
        self.undistributed = 0;
        self.funded -= uint128(amount);
    }

    /// @notice Returns the wei of COS that remain to be streamed after `syncedAt`.
    function unelapsed(State storage self) internal view returns (uint256) {
        uint256 rate = self.rate;
        return rate == 0 ? 0 : rate * (self.emissionEnd - self.syncedAt);
    }

    /// @notice Returns the wei of COS that `weight` earned while `rewardPerWeight` rose from `start` to `end`.
    function earned(uint256 weight, uint256 start, uint256 end) internal pure returns (uint256) {
        return Math.mulDiv(weight, end - start, ACC);
    }

    /// @dev Accounts for the rewards that stream between the Unix times `from` and `to`, stopping at `emissionEnd`. The
    /// part given by `paidRate` is added to `rewardPerWeight`, and the rest to `undistributed`. This relies on
    /// `emissionEnd` being after `from` whenever the rate is not zero.
    function _stream(State storage self, uint256 from, uint256 to, uint256 paidRate) private {
        uint256 rate = self.rate;
        if (rate == 0) return;
        uint256 end = self.emissionEnd;
        if (to >= end) (to, self.rate) = (end, 0);
        uint256 elapsed = to - from;
        if (paidRate != rate) self.undistributed += uint104((rate - paidRate) * elapsed);
        if (paidRate != 0) self.rewardPerWeight += uint128(Math.mulDiv(paidRate * elapsed, ACC, self.weight));
    }
}
