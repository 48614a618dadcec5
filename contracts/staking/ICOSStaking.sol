// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Permit} from "../qsc/libraries/Permits.sol";
import {IStakePool} from "./IStakePool.sol";

/// @notice Parameters of a COS pool: `constructor(address authority, IERC20 cos, address ecosystem, COSStakingParams
/// params)`.
/// @param minimum Smallest pledge in wei of COS, at least 1 COS.
/// @param cooldownSeconds Seconds between leaving an open-ended pledge and its withdrawal.
/// @param termSeconds The terms, ascending, at most 8; 0 is the open-ended one.
/// @param maxYearlyBps Most that the pool pays in 365 days, in basis points of the COS that earns in it.
struct COSStakingParams {
    uint256 minimum;
    uint64 cooldownSeconds;
    uint64[] termSeconds;
    uint128 maxYearlyBps;
}

/// @title COS pledge mining: COS that is locked for a term and earns COS
/// @notice A pledge has the weight `amount · multiplier / 10,000` until its term ends; an open-ended one until `leave`.
/// All pledges share the stream, but at most `MAX_YEARLY_BPS` a year of `totalEarning`. Pledged COS is kept apart from
/// rewards. This contract is an ERC-5805 source of votes, one per wei: a pledge votes from its start until `leave`, or
/// until the first sync or its withdrawal after its term. Delegating to the zero address means oneself. Source: COS paper
/// (pledge mining).
interface ICOSStaking is IStakePool {
    /// @dev `weight` = amount · multiplier / 10,000. `end` is the largest uint64 for an open-ended pledge.
    event Pledged(
        uint256 indexed position,
        address indexed owner,
        uint256 term,
        uint256 amount,
        uint256 weight,
        uint64 end
    );
    /// @dev The pledge no longer has weight and can be withdrawn from `withdrawableAt` on.
    event CooldownStarted(uint256 indexed position, uint64 withdrawableAt);
    event PledgeWithdrawn(uint256 indexed position, address indexed to, uint256 amount);

    error MinimumTooLow(uint256 minimum, uint256 min);
    error TermCountOutOfRange(uint256 count, uint256 min, uint256 max);
    error TermsNotAscending(uint256 index, uint256 termSeconds);
    error TermTooLong(uint256 termSeconds, uint256 max);
    error UnknownTerm(uint256 term, uint256 count);
    error PledgeBelowMinimum(uint256 amount, uint256 minimum);
    error PledgeAboveLimit(uint256 amount, uint256 max);
    /// @dev A pledge for a term ends only with the term.
    error NoEarlyExit(uint256 position, uint256 end);
    error AlreadyLeft(uint256 position, uint256 since);
    error PledgeLocked(uint256 timestamp, uint256 withdrawableAt);
    error AlreadyWithdrawn(uint256 position);

    /// @notice Takes `amount` of COS, which the caller must have approved, for the term with the index `term`. A caller
    /// without a delegate here gets its delegate at the token, or else itself. Reverts with `UnknownTerm`,
    /// `PledgeBelowMinimum`, `PledgeAboveLimit`, `EmissionEndsTooEarly`, `PokeFirst`.
    /// @param minEmissionEnd Reverts unless rewards are funded until this time; 0: any.
    function pledge(uint256 term, uint256 amount, uint64 minEmissionEnd) external returns (uint256 position);

    /// @notice Like `pledge`, with the caller's permit instead of an approval. A permit that was already used has set
    /// the allowance and does no harm.
    function pledgeWithPermit(
        uint256 term,
        uint256 amount,
        uint64 minEmissionEnd,
        Permit calldata permit
    ) external returns (uint256 position);

    /// @notice Ends the rewards and the votes of an open-ended pledge and starts its cooldown. Owner only. Reverts
    /// with `UnknownPosition`, `NotPositionOwner`, `NoEarlyExit`, `AlreadyLeft`, `PokeFirst`.
    function leave(uint256 position) external;

    /// @notice Pays the pledged COS to `to`, from `withdrawableAt` on. Depends on no reward, pause or queue. Owner
    /// only. Reverts with `UnknownPosition`, `NotPositionOwner`, `ZeroReceiver`, `AlreadyWithdrawn`, `PledgeLocked`.
    function withdraw(uint256 position, address to) external returns (uint256 amount);

    /// @notice Number of terms; they are numbered from 0.
    function termCount() external view returns (uint256);

    /// @notice Length of a term in seconds, and the multiplier of new pledges for it. Reverts with `UnknownTerm`.
    function termOf(uint256 term) external view returns (uint64 termSeconds, uint256 multiplierBps);

    /// @notice Index of the position's term.
    function termIndexOf(uint256 position) external view returns (uint256);

    /// @notice Wei of COS that the position holds.
    function principalOf(uint256 position) external view returns (uint256);

    /// @notice Unix seconds from which the pledge can be withdrawn; the largest uint64 for an open-ended one before
    /// `leave`.
    function withdrawableAt(uint256 position) external view returns (uint64);

    /// @notice Wei of COS in all positions of `account`, also ended ones, until they are withdrawn.
    function stakedOf(address account) external view returns (uint256);

    /// @notice Wei of COS in all positions, without any reward.
    function totalStaked() external view returns (uint128);

    /// @notice Wei of COS that were pledged for the positions that have weight, as of the last sync.
    function totalEarning() external view returns (uint128);
}
