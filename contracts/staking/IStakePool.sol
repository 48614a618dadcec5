// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IFundable} from "../token/IFundable.sol";
import {IRevenuePool} from "./IRevenuePool.sol";

/// @title Staking pool
/// @notice The functions that the BNB pool (`NodeStaking`) and the COS pool (`COSStaking`) have in common. Each stake
/// is a numbered position with a weight. COS rewards stream into the pool at a constant rate per second, and are
/// divided among the positions by weight. A position's reward can be claimed once the position has ended.
///
/// Rewards come from the ecosystem vault, which is the only account that can call `fund`. A pool with little stake pays
/// out only part of its stream (`paidRate`), and anyone can return the remainder to the vault.
/// @dev Amounts are in wei of COS unless stated otherwise, and times are Unix seconds. Accounting is updated lazily, so
/// several views return values as of the last `sync`.
///
/// `fund` spreads the new amount and the rest of the current stream evenly from now until the new end. It reverts with
/// `NotEcosystem`, `EmissionEndFalls`, `EmissionEndPassed`, `RateTooLow`, `FundingAboveLimit` or `PokeFirst`, under the
/// conditions documented on those errors. Source: COS paper (node and pledge rewards).
interface IStakePool is IFundable, IRevenuePool {
    /// @notice Emitted when the ecosystem vault funds the reward stream.
    /// @param amount The COS that the pool received.
    /// @param rate The new rate in wei of COS per second, which applies from now until `emissionEnd`.
    /// @param undistributed The new total that can be returned to the vault.
    event Funded(uint256 amount, uint256 rate, uint64 emissionEnd, uint256 undistributed);
    /// @notice Emitted when the end of a position's earning period is recorded.
    /// @param endedAt The Unix time at which the position stopped earning, which can be earlier than this event.
    /// @param reward The position's total reward.
    event EarningPeriodEnded(uint256 indexed position, uint64 endedAt, uint256 reward);
    /// @notice Emitted when a position's reward is paid to `to`.
    event RewardClaimed(uint256 indexed position, address indexed to, uint256 amount);
    /// @notice Emitted when undistributed rewards are returned to the ecosystem vault.
    event UndistributedSwept(uint256 amount);

    /// @notice The access manager, token or vault given at deployment has no code.
    error NotAContract(address account);
    /// @notice Only the ecosystem vault can fund the reward stream.
    error NotEcosystem(address caller, address ecosystem);
    /// @notice The new end of the reward stream is before its current end.
    error EmissionEndFalls(uint256 newEnd, uint256 oldEnd);
    /// @notice The new end of the reward stream is not in the future.
    error EmissionEndPassed(uint256 newEnd, uint256 timestamp);
    /// @notice The funding would lower the rate of a running stream, or result in a rate of zero. Add more COS or
    /// choose an earlier end.
    error RateTooLow(uint256 newRate, uint256 minRate);
    /// @notice The pool's total funding would exceed `max`, the limit that keeps its accumulators from overflowing.
    error FundingAboveLimit(uint256 funded, uint256 max);
    /// @notice Rewards are funded only until `emissionEnd`, which is earlier than the staker required.
    error EmissionEndsTooEarly(uint256 emissionEnd, uint256 minEmissionEnd);
    /// @notice More than `maxSteps` expired positions are unsettled. Call `poke` to settle them, and then try again.
    /// @param position The first position that this call could not settle.
    error PokeFirst(uint256 position, uint256 maxSteps);
    /// @notice The week starts after the pool's last sync. If it has already started, call `sync` first.
    error WeekNotReached(uint256 week, uint256 syncedWeek);
    /// @notice No position has this ID.
    error UnknownPosition(uint256 position);
    /// @notice The account does not own the position.
    error NotPositionOwner(address caller, address owner);
    /// @notice The position does not end until `end`. For a flexible position that is still earning, `end` is
    /// `type(uint64).max`.
    error NotEnded(uint256 timestamp, uint256 end);
    /// @notice The position earned no reward, or its reward was already claimed.
    error NothingToClaim(uint256 position);
    /// @notice The receiver is the zero address.
    error ZeroReceiver();
    /// @notice The amount to sweep is zero.
    error NothingToSweep();

    /// @notice Settles expired staking positions, oldest first. If none remain, it also updates the pool's accounting
    /// to the current time. Anyone can call this.
    /// @dev Calls that sync the pool revert with `PokeFirst` while more than 100 expired positions are unsettled.
    /// @param maxSteps The maximum number of positions to settle. It is limited only by the transaction's gas.
    /// @return done True if none remain and the accounting is up to date.
    function poke(uint256 maxSteps) external returns (bool done);

    /// @notice Pays the whole reward of an ended position to `to`. Only the position's owner can call this, and only
    /// once. The principal is withdrawn separately.
    /// @dev Reverts with `UnknownPosition` or `NotPositionOwner` unless the caller owns the position, and with
    /// `ZeroReceiver` if `to` is zero. Reverts with `NotEnded` before `endOf`, and with `NothingToClaim` if no reward
    /// is left. `PokeFirst` can occur only if this position has not been settled yet.
    /// @return reward The COS paid.
    function claim(uint256 position, address to) external returns (uint256 reward);

    /// @notice Syncs the pool and returns its `undistributed` COS to the ecosystem vault. Anyone can call this.
    /// @dev Reverts with `NothingToSweep` if the amount is zero, and with `PokeFirst` if the sync cannot finish.
    function sweepUndistributed() external;

    /// @notice Returns the position's unclaimed reward as of the last sync. It can be claimed from `endOf`.
    function rewardOf(uint256 position) external view returns (uint256);

    /// @notice Returns the Unix time at which the position ends or ended, or `type(uint64).max` for a flexible position
    /// that is still earning. A slash does not change this time.
    function endOf(uint256 position) external view returns (uint64);

    /// @notice Returns the ID of the newest position, or 0 if there is none.
    function lastPosition() external view returns (uint256);

    /// @notice Returns the total weight of all earning positions, as of the last sync.
    function totalWeight() external view returns (uint256);

    /// @notice Returns the rate of the reward stream in wei of COS per second, as of the last sync. It is 0 once the
    /// stream has ended.
    function rewardRate() external view returns (uint256);

    /// @notice Returns the part of `rewardRate` that positions actually earn, in wei of COS per second, as of the last
    /// sync. The rest is added to `undistributed`.
    function paidRate() external view returns (uint256);

    /// @notice Returns the Unix time at which the reward stream ends.
    function emissionEnd() external view returns (uint64);

    /// @notice Returns the COS that can be returned to the vault, as of the last sync. It consists of streamed rewards
    /// that no position earned, and rounding remainders from `fund`.
    function undistributed() external view returns (uint256);

    /// @notice Returns the total COS allocated to positions as of the last sync, whether or not it was claimed.
    function emitted() external view returns (uint256);

    /// @notice Returns the total COS that has been claimed.
    function paid() external view returns (uint256);

    /// @notice Returns the total COS received through `fund`, minus what was returned to the vault.
    function funded() external view returns (uint256);
}
