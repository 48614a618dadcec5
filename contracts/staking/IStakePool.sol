// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IFundable} from "../token/IFundable.sol";
import {IRevenuePool} from "./IRevenuePool.sol";

/// @title Common part of both pools: a stream of COS, shared by weight, and positions that end
/// @notice Amounts are in wei, of COS unless said otherwise; times in Unix seconds. Source: COS paper (node and pledge
/// rewards). Only the ecosystem vault may call `fund`. It restarts the stream with the amount not yet streamed and the
/// new one, and reverts with `NotEcosystem`, `EmissionEndFalls`, `EmissionEndPassed`, `RateTooLow`,
/// `FundingAboveLimit`, `PokeFirst`. While little is locked, a pool pays only a part of its stream (`paidRate`); the
/// rest belongs to the vault.
interface IStakePool is IFundable, IRevenuePool {
    /// @dev `amount` was received; `rate` applies from now until `emissionEnd`.
    event Funded(uint256 amount, uint256 rate, uint64 emissionEnd, uint256 undistributed);
    /// @dev The position has no weight from `endedAt` on; `reward` is its total reward.
    event SpanEnded(uint256 indexed position, uint64 endedAt, uint256 reward);
    event RewardClaimed(uint256 indexed position, address indexed to, uint256 amount);
    event UndistributedSwept(uint256 amount);

    error NotAContract(address account);
    error NotEcosystem(address caller, address ecosystem);
    error EmissionEndFalls(uint256 newEnd, uint256 oldEnd);
    error EmissionEndPassed(uint256 newEnd, uint256 timestamp);
    /// @dev A running rate never falls, and a stream is never empty.
    error RateTooLow(uint256 newRate, uint256 minRate);
    error FundingAboveLimit(uint256 funded, uint256 max);
    /// @dev Rewards are funded only up to `emissionEnd`, before the time that the caller required.
    error EmissionEndsTooEarly(uint256 emissionEnd, uint256 minEmissionEnd);
    /// @dev More spans are over than one call can end: `position` is the first one left.
    error PokeFirst(uint256 position, uint256 maxSteps);
    error WeekNotReached(uint256 week, uint256 syncedWeek);
    error UnknownPosition(uint256 position);
    error NotPositionOwner(address caller, address owner);
    error NotEnded(uint256 timestamp, uint256 end);
    error NothingToClaim(uint256 position);
    error ZeroReceiver();
    error NothingToSweep();

    /// @notice Ends at most `maxSteps` spans that are over; if none is left, brings the pool to the present. Anyone may
    /// call, with any number that fits into a transaction.
    /// @return done True if the pool is at the present.
    function poke(uint256 maxSteps) external returns (bool done);

    /// @notice Pays the whole reward of an ended position to `to`, once. Owner only. Reverts with `UnknownPosition`,
    /// `NotPositionOwner`, `ZeroReceiver`, `NotEnded`, `NothingToClaim`; with `PokeFirst` only while the position's own
    /// span has not been ended yet.
    function claim(uint256 position, address to) external returns (uint256 reward);

    /// @notice Syncs, and pays `undistributed` back to the ecosystem vault. Anyone may call. Reverts with
    /// `NothingToSweep`, `PokeFirst`.
    function sweepUndistributed() external;

    /// @notice Reward left to claim, as of the last sync.
    function rewardOf(uint256 position) external view returns (uint256);

    /// @notice Unix seconds at which the position ends or ended; the largest uint64 if it is open-ended.
    function endOf(uint256 position) external view returns (uint64);

    /// @notice Number of the latest position.
    function lastPosition() external view returns (uint256);

    /// @notice Total weight of all positions, as of the last sync.
    function totalWeight() external view returns (uint256);

    /// @notice Wei of COS that stream per second, as of the last sync; 0 once the stream has ended.
    function rewardRate() external view returns (uint256);

    /// @notice Wei of COS per second that all positions share by weight, as of the last sync; at most `rewardRate`.
    function paidRate() external view returns (uint256);

    /// @notice Unix seconds at which the stream of rewards ends.
    function emissionEnd() external view returns (uint64);

    /// @notice COS that streamed and was not shared, plus the fundings' remainders, and was not swept yet.
    function undistributed() external view returns (uint256);

    /// @notice COS that was shared among weights so far, paid or not.
    function emitted() external view returns (uint256);

    /// @notice COS that was claimed so far.
    function paid() external view returns (uint256);

    /// @notice COS that was funded so far, less what was swept back.
    function funded() external view returns (uint256);
}
