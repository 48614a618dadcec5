// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @dev The fixed-point scale of a pool's integral, which is the sum over time of `1 / totalWeight`.
uint256 constant INTEGRAL_SCALE = 2 ** 128;

/// @dev The length of a week. Weeks are numbered from the Unix epoch, as `timestamp / WEEK_SECONDS`.
uint256 constant WEEK_SECONDS = 7 days;

/// @notice The earning period of a staking position. The position has a constant weight from `from` up to, but not
/// including, `to`, and no weight at any other time.
/// @param owner The position's owner, which never changes.
/// @param weight Its weight in the pool's own unit. The value stays stored after the earning period ends.
/// @param from The Unix time at which it started earning.
/// @param to The Unix time at which it stopped earning, or 0 if it was still earning at the pool's last sync.
/// @param integralFrom The pool's integral at `from`.
/// @param integralTo The pool's integral at `to`, or 0 while `to` is 0.
struct EarningPeriod {
    address owner;
    uint256 weight;
    uint64 from;
    uint64 to;
    uint256 integralFrom;
    uint256 integralTo;
}

/// @title Revenue-sharing pool
/// @notice Exposes the history of a staking pool's weights, so that another contract can divide income among the pool's
/// positions in proportion to weight and time.
///
/// The pool keeps an accumulator called the integral, which grows by `INTEGRAL_SCALE / totalWeight` for each second in
/// which the pool is not empty. If income arrives at a constant rate of `r` per second, a position of weight `w` earns
/// `r * w * (integral at b - integral at a) / INTEGRAL_SCALE` between the times `a` and `b`.
/// @dev The integral never decreases, and is rounded down at every sync and at the start of every week. As a result,
/// over whole weeks or between a sync and the start of a week, all positions together never earn more than `r` per
/// second.
interface IRevenuePool {
    /// @notice Updates the pool's accounting to the current time. Each expired position is settled as of its exact
    /// expiry time, and the integral is advanced. Anyone can call this.
    /// @dev Reverts with `PokeFirst` if more than 100 expired positions are unsettled. Call `IStakePool.poke` first in
    /// that case.
    function sync() external;

    /// @notice Returns the pool's integral at the start of `week`.
    /// @dev Reverts with `WeekNotReached` if the week starts after the last sync.
    /// @param week The week number, `timestamp / WEEK_SECONDS`.
    function integralAt(uint256 week) external view returns (uint256);

    /// @notice Returns the total number of seconds in which the pool had no weight, from its deployment to the start of
    /// `week`.
    /// @dev Reverts with `WeekNotReached` if the week starts after the last sync.
    /// @param week The week number, `timestamp / WEEK_SECONDS`.
    function idleAt(uint256 week) external view returns (uint256);

    /// @notice Returns the pool's integral as of the last sync.
    function integral() external view returns (uint256);

    /// @notice Returns the Unix time up to which the pool's accounting has been updated.
    function syncedAt() external view returns (uint64);

    /// @notice Returns the owner, weight and earning period of a position.
    /// @dev Position IDs start at 1. Reverts with `UnknownPosition` if the position does not exist.
    function earningPeriodOf(uint256 position) external view returns (EarningPeriod memory);
}
