// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Permit} from "../qsc/libraries/Permits.sol";
import {IStakePool} from "./IStakePool.sol";

/// @notice Deployment parameters of `COSStaking`.
/// @param minimum The smallest stake in wei of COS, which must be at least 1 COS.
/// @param cooldownSeconds The wait between leaving a flexible position and withdrawing it.
/// @param termSeconds The available lock periods in seconds, in strictly ascending order. There must be 1 to 8 of them,
/// each at most 2,190 days (six years). A length of 0 means flexible staking.
/// @param maxYearlyBps The cap on the pool's rewards per 365 days, in basis points of the COS that is earning.
struct COSStakingParams {
    uint256 minimum;
    uint64 cooldownSeconds;
    uint64[] termSeconds;
    uint128 maxYearlyBps;
}

/// @title COS staking
/// @notice Locks COS in exchange for COS rewards and voting power. For each stake (`pledge`), the staker chooses a lock
/// period (`term`). A position with a fixed lock period earns until it expires, and cannot be withdrawn early. A
/// flexible position earns until its owner calls `leave`, and can be withdrawn after a cooldown.
///
/// Positions share the reward stream by weight. A position's weight is `amount * multiplierBps / 10_000`, using the
/// multiplier of its lock period. The pool as a whole pays at most `MAX_YEARLY_BPS` of `totalEarning` per year. Staked
/// COS is accounted for separately from rewards.
/// @dev This contract provides ERC-5805 votes, one for each staked wei. A flexible position has votes until `leave`. A
/// fixed position has them until it is settled by a sync after its expiry, or is withdrawn. Delegating to the zero
/// address delegates to the staker itself. Source: COS paper (pledge mining).
interface ICOSStaking is IStakePool {
    /// @notice Emitted when a staking position is opened.
    /// @param term The index of the lock period.
    /// @param weight The position's reward weight, `amount * multiplierBps / 10_000`.
    /// @param end The Unix time at which the position expires, or `type(uint64).max` if it is flexible.
    event Pledged(
        uint256 indexed position,
        address indexed owner,
        uint256 term,
        uint256 amount,
        uint256 weight,
        uint64 end
    );
    /// @notice Emitted when a flexible position stops earning. It can be withdrawn from `withdrawableAt`.
    event CooldownStarted(uint256 indexed position, uint64 withdrawableAt);
    /// @notice Emitted when a position's staked COS is paid to `to`.
    event PledgeWithdrawn(uint256 indexed position, address indexed to, uint256 amount);

    /// @notice The minimum stake given at deployment is below 1 COS.
    error MinimumTooLow(uint256 minimum, uint256 min);
    /// @notice The number of lock periods given at deployment is outside the range from `min` to `max`.
    error TermCountOutOfRange(uint256 count, uint256 min, uint256 max);
    /// @notice The lock period at `index` is not longer than the one before it.
    error TermsNotAscending(uint256 index, uint256 termSeconds);
    /// @notice A lock period given at deployment is longer than `max` seconds.
    error TermTooLong(uint256 termSeconds, uint256 max);
    /// @notice No lock period has the index `term`. There are `count` of them, numbered from 0.
    error UnknownTerm(uint256 term, uint256 count);
    /// @notice The amount is below the minimum stake.
    error PledgeBelowMinimum(uint256 amount, uint256 minimum);
    /// @notice The amount is above the maximum for one position.
    error PledgeAboveLimit(uint256 amount, uint256 max);
    /// @notice `leave` was called on a position with a fixed lock period. Call `withdraw` from `end` instead.
    error NoEarlyExit(uint256 position, uint256 end);
    /// @notice `leave` was already called on this position, at the Unix time `since`.
    error AlreadyLeft(uint256 position, uint256 since);
    /// @notice The position cannot be withdrawn before `withdrawableAt`. A flexible position needs `leave` first.
    error PledgeLocked(uint256 timestamp, uint256 withdrawableAt);
    /// @notice The position's COS was already withdrawn.
    error AlreadyWithdrawn(uint256 position);

    /// @notice Stakes the caller's COS in a new position. If the caller has no voting delegate in this contract yet,
    /// it becomes its own delegate, and can change that with `delegate`. Anyone can call this.
    /// @dev Reverts with `UnknownTerm` if the lock period does not exist, and with `PledgeBelowMinimum` or
    /// `PledgeAboveLimit` if the amount is out of range. Reverts with `PokeFirst` if more than 100 expired positions
    /// are unsettled.
    /// @param term The index of the lock period. See `termOf`.
    /// @param amount The amount in wei of COS, which the caller must have approved to this contract.
    /// @param minEmissionEnd The call reverts with `EmissionEndsTooEarly` unless rewards are funded until this Unix
    /// time. Pass 0 to skip the check.
    /// @return position The ID of the new position.
    function pledge(uint256 term, uint256 amount, uint64 minEmissionEnd) external returns (uint256 position);

    /// @notice Stakes like `pledge`, using an ERC-2612 permit instead of a prior approval. Anyone can call this.
    /// @dev The call still succeeds if someone else submitted the permit first, because the allowance is then already
    /// set.
    /// @return position The ID of the new position.
    function pledgeWithPermit(
        uint256 term,
        uint256 amount,
        uint64 minEmissionEnd,
        Permit calldata permit
    ) external returns (uint256 position);

    /// @notice Ends the rewards and votes of a flexible position, and starts its cooldown. The reward can be claimed
    /// immediately. Only the owner can call this.
    /// @dev Reverts with `UnknownPosition` or `NotPositionOwner` unless the caller owns the position, with
    /// `NoEarlyExit` if it has a fixed lock period, and with `AlreadyLeft` on a second call. Reverts with `PokeFirst`
    /// if more than 100 expired positions are unsettled.
    function leave(uint256 position) external;

    /// @notice Pays a position's staked COS to `to`. Only the owner can call this. A withdrawal cannot be paused, and
    /// does not depend on reward funding or on expired positions being settled. Use `claim` for the reward.
    /// @dev Reverts with `UnknownPosition` or `NotPositionOwner` unless the caller owns the position, and with
    /// `ZeroReceiver` if `to` is zero. Reverts with `AlreadyWithdrawn` on a second call, and with `PledgeLocked` before
    /// `withdrawableAt`.
    /// @return amount The COS paid, in wei.
    function withdraw(uint256 position, address to) external returns (uint256 amount);

    /// @notice Returns the number of lock periods. Their indexes start at 0.
    function termCount() external view returns (uint256);

    /// @notice Returns the settings of the lock period with the index `term`.
    /// @dev Reverts with `UnknownTerm` if it does not exist.
    /// @return termSeconds The length in seconds, or 0 for flexible staking.
    /// @return multiplierBps The weight of a position, in basis points of its amount.
    function termOf(uint256 term) external view returns (uint64 termSeconds, uint256 multiplierBps);

    /// @notice Returns the index of a position's lock period.
    function termIndexOf(uint256 position) external view returns (uint256);

    /// @notice Returns the COS staked in a position in wei, or 0 once it has been withdrawn.
    function principalOf(uint256 position) external view returns (uint256);

    /// @notice Returns the Unix time from which a position can be withdrawn. For a flexible position, this is
    /// `type(uint64).max` until `leave` is called.
    function withdrawableAt(uint256 position) external view returns (uint64);

    /// @notice Returns the COS in all positions of `account` in wei, including ended ones that were not withdrawn.
    function stakedOf(address account) external view returns (uint256);

    /// @notice Returns the COS staked in all positions in wei, excluding rewards.
    function totalStaked() external view returns (uint128);

    /// @notice Returns the COS staked in positions that were still earning at the last sync, in wei.
    function totalEarning() external view returns (uint128);
}
