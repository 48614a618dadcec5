// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Permit} from "../qsc/libraries/Permits.sol";
import {ICreditable} from "../token/ICreditable.sol";
import {IFundable} from "../token/IFundable.sol";
import {IRegistryBound} from "./IRegistryBound.sol";

/// @notice Deployment parameters of `Delegation`.
/// @param cos The COS token, in which delegations and rewards are paid.
/// @param vault The only account that can call `fund`. Rewards above the yearly cap are returned to it.
/// @param treasury The account that receives slashed COS.
/// @param community The account that receives rounding remainders, and any unearned part of the bonus that is reserved
/// for each period's proposer. See `ILiveness` for how the proposer is chosen.
/// @param epochSeconds The length of a reward period, in seconds.
/// @param maxYearlyBps The cap on rewards per 365 days, in basis points of the delegated COS that earns them.
struct DelegationParams {
    IERC20 cos;
    address vault;
    address treasury;
    address community;
    uint64 epochSeconds;
    uint128 maxYearlyBps;
}

/// @notice The state and commission settings of a validator's delegation pool.
/// @param opened True if the pool was ever opened.
/// @param closed True if the pool has permanently stopped accepting delegations.
/// @param index The value of one share in wei of COS, scaled by 1e27. It starts at 1e27, falls with each slash, and is
/// 0 once the pool is fully slashed.
/// @param activeShares The shares that count toward the validator's bond and earn rewards.
/// @param unbondingShares The shares that await withdrawal. They can be slashed, but do not count or earn.
/// @param bond The value of the active shares, in wei of COS.
/// @param rewardPerShare The total reward of a share that was active from the start, in wei of COS scaled by 1e27.
/// @param commissionBps The current commission, in basis points of the pool's rewards.
/// @param chargedBps The commission that the next settlement charges, which is the lowest since the last settlement.
/// @param maxCommissionBps The highest commission that the validator can ever set.
/// @param maxChangeBps The largest single change of the commission.
/// @param commissionSetAt The Unix time of the last commission change, or of the pool's opening if there was none.
struct BondPool {
    bool opened;
    bool closed;
    uint256 index;
    uint256 activeShares;
    uint256 unbondingShares;
    uint256 bond;
    uint256 rewardPerShare;
    uint16 commissionBps;
    uint16 chargedBps;
    uint16 maxCommissionBps;
    uint16 maxChangeBps;
    uint64 commissionSetAt;
}

/// @notice One account's delegation to one validator.
/// @param shares Its active shares.
/// @param bond The value of those shares, in wei of COS.
/// @param reward Its claimable reward in wei of COS. For the validator itself, this includes the commission.
/// @param unbondings The number of times that it has undelegated. The requests have the IDs 0 to `unbondings - 1`.
struct BondPosition {
    uint256 shares;
    uint256 bond;
    uint256 reward;
    uint256 unbondings;
}

/// @title COS delegation to validators
/// @notice Lets COS holders delegate to validators and share their rewards and slashing risk. Each validator has a
/// pool, which the registry opens when the validator registers. Delegators receive shares of the pool, and a slash
/// lowers the value of all its shares equally. A validator's bond is the value of the pool's active shares, including
/// those that it holds itself.
///
/// Delegations earn rewards for each second that their validator is in the active set. Rewards become claimable at a
/// settlement, which the `liveness` contract triggers after a reward period (`rewardEpoch`) has ended. To leave, call
/// `undelegate`, wait 15 days, and call `withdraw`.
/// @dev Times are Unix seconds and amounts are in wei of COS. Shares of different pools are not comparable. Source: QOS
/// paper (delegation, commission, unbonding).
interface IDelegation is IFundable, ICreditable, IRegistryBound {
    /// @notice Emitted when a validator's pool is opened with the given commission settings.
    event PoolOpened(address indexed validator, uint16 maxCommissionBps, uint16 maxChangeBps, uint16 commissionBps);
    /// @notice Emitted when a validator's pool permanently stops accepting delegations.
    event PoolDeactivated(address indexed validator);
    /// @notice Emitted when a validator changes its commission.
    event CommissionSet(address indexed validator, uint16 commissionBps);
    /// @notice Emitted when `delegator` delegates `amount` of COS and receives `shares`.
    event Delegated(address indexed validator, address indexed delegator, uint256 amount, uint256 shares);
    /// @notice Emitted when `delegator` starts unbonding `shares`. Request `id` can be withdrawn from `readyAt`.
    event Undelegated(
        address indexed validator,
        address indexed delegator,
        uint256 indexed id,
        uint256 shares,
        uint256 readyAt
    );
    /// @notice Emitted when the unbonding request `id` is paid out, as `amount` of COS to `to`.
    event Withdrawn(
        address indexed validator,
        address indexed delegator,
        uint256 indexed id,
        address to,
        uint256 shares,
        uint256 amount
    );
    /// @notice Emitted when a delegator or validator claims its rewards.
    event RewardClaimed(address indexed validator, address indexed delegator, address to, uint256 amount);
    /// @notice Emitted when a validator's pool is slashed by `bps` basis points.
    /// @param index The new value of one share in wei of COS, scaled by 1e27.
    /// @param amount The slashed COS, which `sweepSlashed` sends to the treasury.
    event BondSlashed(address indexed validator, uint256 bps, uint256 index, uint256 amount);
    /// @notice Emitted when a settlement credits a reward to a validator's pool.
    /// @param commission The part that goes to the validator.
    /// @param toDelegators The part that goes to the delegators, excluding any remainder that could not be divided.
    /// @param rewardPerShare The pool's new cumulative reward per share, scaled by 1e27.
    event RewardCredited(
        uint256 indexed epoch,
        address indexed validator,
        uint256 commission,
        uint256 toDelegators,
        uint256 rewardPerShare
    );
    /// @notice Emitted at the end of a settlement, after its `RewardCredited` events.
    /// @param reward The total that was settled, including `toCommunity` and `toVault`.
    /// @param toCommunity The part that is set aside for the community account.
    /// @param toVault The part above the yearly cap, which is added to `undistributed`.
    event EpochSettled(uint256 indexed epoch, uint256 reward, uint256 toCommunity, uint256 toVault);
    /// @notice Emitted when the vault adds `amount` to the reward stream.
    /// @param rate The new rate in wei of COS per second, which applies until `emissionEnd`.
    /// @param undistributed The new total that can be returned to the vault.
    event RewardFunded(uint256 amount, uint256 rate, uint64 emissionEnd, uint256 undistributed);
    /// @notice Emitted when `giver` adds COS to the next settlement by calling `credit`.
    event RewardGiven(address indexed giver, uint256 amount);
    /// @notice Emitted when slashed COS is sent to the treasury.
    event SlashedBondSwept(address treasury, uint256 amount);
    /// @notice Emitted when the community's part of the rewards is sent to its account.
    event CommunitySwept(address community, uint256 amount);
    /// @notice Emitted when undistributed rewards are returned to the vault.
    event UndistributedSwept(uint256 amount);
    /// @notice Emitted when the contract that triggers settlements is set.
    event LivenessSet(address indexed liveness);
    /// @notice Emitted when the receiver of slashed COS is set.
    event TreasurySet(address treasury);
    /// @notice Emitted when the receiver of the community's part of the rewards is set.
    event CommunitySet(address community);

    /// @notice The access manager or token given at deployment has no code.
    error NotAContract(address account);
    /// @notice The vault given at deployment is the zero address.
    error ZeroVault();
    /// @notice The treasury is the zero address.
    error ZeroTreasury();
    /// @notice The community account is the zero address.
    error ZeroCommunity();
    /// @notice The length of a reward period given at deployment is zero.
    error ZeroEpochSeconds();

    /// @notice A pool was already opened for this validator.
    error PoolExists(address validator);
    /// @notice The account has no pool, because it has not registered as a validator.
    error UnknownPool(address validator);
    /// @notice The validator's registration has ended, or it was slashed for an offence. Its pool no longer accepts
    /// delegations.
    error PoolClosed(address validator);
    /// @notice The pool has been fully slashed, and no longer accepts delegations.
    error PoolFullySlashed(address validator);
    /// @notice The commission exceeds the pool's maximum, or that maximum exceeds `MAX_COMMISSION_BPS`.
    error CommissionOutOfRange(uint256 commissionBps, uint256 max);
    /// @notice The pool's limit for one commission change exceeds `MAX_COMMISSION_CHANGE_BPS`.
    error MaxChangeOutOfRange(uint256 maxChangeBps, uint256 max);
    /// @notice The commission would change by more than the pool's `maxChangeBps`.
    error CommissionChangeTooLarge(uint256 changeBps, uint256 max);
    /// @notice Less than 24 hours have passed since the commission was last set.
    error CommissionChangeTooEarly(uint256 timestamp, uint256 earliest);

    /// @notice The amount to delegate is zero.
    error ZeroBond();
    /// @notice The number of shares to undelegate is zero.
    error ZeroShares();
    /// @notice The receiver is the zero address.
    error ZeroReceiver();
    /// @notice The caller tried to undelegate more than the `held` active shares that it has.
    error SharesExceeded(uint256 shares, uint256 held);
    /// @notice The unbonding request does not exist, or was already withdrawn.
    error UnknownUnbonding(address validator, address delegator, uint256 id);
    /// @notice The unbonding request cannot be withdrawn before `readyAt`.
    error StillUnbonding(uint256 timestamp, uint256 readyAt);
    /// @notice The caller has no claimable reward with this validator.
    error NoReward(address validator, address delegator);
    /// @notice The amount to sweep is zero.
    error NothingToSweep();

    /// @notice The slash exceeds 10,000 basis points.
    error SlashOutOfRange(uint256 bps, uint256 max);
    /// @notice The reward period cannot be settled because it has not ended.
    error RewardEpochRunning(uint256 epoch, uint256 current);
    /// @notice The reward period was already settled. `next` is the first one that was not.
    error RewardEpochSettled(uint256 epoch, uint256 next);
    /// @notice The new end of the reward stream is not in the future, or is before the current end.
    error EmissionEndTooEarly(uint256 newEnd, uint256 earliest);
    /// @notice The funding would lower the rate of a running stream. Add more COS or choose an earlier end.
    error RewardRateFell(uint256 rate, uint256 running);
    /// @notice The contract received no COS from the transfer.
    error ZeroFunding();
    /// @notice Only the vault can fund the reward stream.
    error NotVault(address caller, address vault);
    /// @notice A historical lookup was made for a time that is not in the past.
    error LookupInFuture(uint256 timepoint, uint256 timestamp);

    /// @notice Delegates the caller's COS to `validator`. The delegation counts toward the validator's bond
    /// immediately, and earns rewards whenever the validator is in the active set. Anyone can call this.
    /// @dev Reverts with `UnknownPool`, `PoolClosed` or `PoolFullySlashed` if the validator does not accept delegations, and
    /// with `ZeroBond` if `amount` is zero.
    /// @param amount The amount in wei of COS, which the caller must have approved to this contract.
    /// @return shares The shares received at the current share value, rounded down.
    function delegate(address validator, uint256 amount) external returns (uint256 shares);

    /// @notice Delegates like `delegate`, using an ERC-2612 permit instead of a prior approval. Anyone can call this.
    /// @dev The call still succeeds if someone else submitted the permit first, because the allowance is then already
    /// set.
    /// @return shares The shares received at the current share value, rounded down.
    function delegateWithPermit(
        address validator,
        uint256 amount,
        Permit calldata permit
    ) external returns (uint256 shares);

    /// @notice Starts unbonding some of the caller's shares, which can be withdrawn after `UNBONDING_SECONDS` (15
    /// days). They immediately stop counting toward the bond and earning rewards, but can be slashed until they are
    /// withdrawn. The next settlement still pays for the time until now. Anyone who has shares can call this, and no
    /// other account can block it.
    /// @dev Reverts with `ZeroShares` if `shares` is zero, and with `SharesExceeded` if the caller has fewer.
    /// @param shares The number of shares, not an amount of COS.
    /// @return id The ID to pass to `withdraw`. IDs count from 0 for each delegator and validator.
    function undelegate(address validator, uint256 shares) external returns (uint256 id);

    /// @notice Pays out one of the caller's unbonding requests to `to`. Only the request's owner can call this, and no
    /// other account can block it.
    /// @dev Reverts with `ZeroReceiver` if `to` is zero, with `UnknownUnbonding` if the request does not exist or was
    /// paid, and with `StillUnbonding` if it is not ready.
    /// @return amount The COS paid, which is the current value of the shares after any slashes.
    function withdraw(address validator, uint256 id, address to) external returns (uint256 amount);

    /// @notice Pays the caller's settled rewards from the pool of `validator` to `to`. If the caller is the validator,
    /// this includes its commission. Anyone can call this.
    /// @dev The gas cost does not depend on the number of periods or delegators. Reverts with `ZeroReceiver` if `to` is
    /// zero, and with `NoReward` if there is nothing to claim.
    /// @return amount The COS paid.
    function claim(address validator, address to) external returns (uint256 amount);

    /// @notice Changes the calling validator's commission. A decrease applies to all rewards that are not yet settled.
    /// An increase applies only to rewards earned after the next settlement. Only a validator that has a pool can call
    /// this.
    /// @dev Reverts with `UnknownPool` if the caller has no pool, and with `CommissionOutOfRange` or
    /// `CommissionChangeTooLarge` if the value breaks the pool's limits. Reverts with `CommissionChangeTooEarly` within
    /// 24 hours of the last change or of the pool's opening.
    /// @param commissionBps The new commission, in basis points of the pool's rewards.
    function setCommission(uint16 commissionBps) external;

    /// @notice Opens the pool of `validator`, so that accounts can delegate to it. Only the registry can call this.
    /// @dev Reverts with `PoolExists` if the account ever had a pool, and with `CommissionOutOfRange` or
    /// `MaxChangeOutOfRange` if a parameter exceeds its limit.
    /// @param maxCommissionBps The pool's permanent commission limit, at most `MAX_COMMISSION_BPS` (30%).
    /// @param maxChangeBps The permanent limit for one change, at most `MAX_COMMISSION_CHANGE_BPS` (one percentage
    /// point).
    /// @param commissionBps The initial commission, at most `maxCommissionBps`.
    function open(address validator, uint16 maxCommissionBps, uint16 maxChangeBps, uint16 commissionBps) external;

    /// @notice Permanently stops new delegations to `validator`. Existing delegations are neither slashed nor released.
    /// Only the registry can call this.
    /// @dev Does nothing if the pool does not exist or is already closed.
    function close(address validator) external;

    /// @notice Slashes `bps` basis points of all COS in a validator's pool, including its own stake and unbonding
    /// shares. A closed pool can still be slashed. Only the registry can call this.
    /// @dev If a share would be left with less than a billionth of its initial value, the whole pool is slashed.
    /// Reverts with `SlashOutOfRange` if `bps` exceeds 10,000.
    /// @return taken The COS set aside for `sweepSlashed`, or 0 if the pool does not exist or is empty.
    function slash(address validator, uint256 bps) external returns (uint256 taken);

    /// @notice Records a change in the active set, which stops one pool from earning and starts another. Only the
    /// registry can call this.
    /// @dev The accounts do not need to have a pool.
    /// @param leaving The validator that leaves the active set, or zero for none.
    /// @param entering The validator that enters the active set, or zero for none.
    function updateActiveSet(address leaving, address entering) external;

    /// @notice Distributes the rewards that have accumulated since the last settlement. Only the `liveness` contract
    /// can call this. The rewards are divided in these steps:
    /// - The total is capped at `MAX_YEARLY_BPS` per year on the bonds of `signed`, for their time in the active set.
    ///   The excess is added to `undistributed`.
    /// - `PROPOSER_BPS` (4%) is reserved for the proposer's pool, which receives it in proportion to its time in the
    ///   active set.
    /// - The rest goes to the pools of `signed`, weighted by bond multiplied by seconds in the active set.
    /// - In each pool, the validator takes its commission. Delegators divide the rest by their shares multiplied by the
    ///   seconds for which those shares were earning.
    /// - Anything left over goes to the community account.
    /// @dev Reverts with `WrongCaller` for any other caller, with `RewardEpochRunning` if the period has not ended, and
    /// with `RewardEpochSettled` if it is before `nextRewardEpoch`.
    /// @param rewardEpoch The latest reward period that this settlement covers.
    /// @param proposer The period's proposer. If it is not in `signed`, its bonus goes to the community account.
    /// @param signed The validators to pay, without duplicates. A validator with no bond earns no weighted share.
    /// @param absent The validators that were in the active set but forfeit their rewards. A validator in neither list
    /// is paid for this time by the next settlement that has it in `signed`.
    function settle(
        uint256 rewardEpoch,
        address proposer,
        address[] calldata signed,
        address[] calldata absent
    ) external;

    /// @notice Adds COS to the reward stream. The amount received and the rest of the running stream are spread evenly
    /// from now until `newEnd`, and the rounding remainder is added to `undistributed`. Only the vault can call this.
    /// @dev Reverts with `NotVault` for any other caller, with `EmissionEndTooEarly` if `newEnd` is invalid, with
    /// `ZeroFunding` if nothing is received, and with `RewardRateFell` if a running stream would slow down.
    /// @param amount The amount in wei of COS, which the vault must have approved to this contract.
    /// @param newEnd The Unix time at which the stream ends. It must be in the future and not before the current end.
    function fund(uint256 amount, uint64 newEnd) external override;

    /// @notice Adds the caller's COS to the rewards of the next settlement. Anyone can call this, but the caller is
    /// usually `ReleaseSchedule`, the contract that issues the validators' COS over time.
    /// @dev The amount actually received is credited. Reverts with `ZeroFunding` if it is zero.
    /// @param amount The amount in wei of COS, which the caller must have approved to this contract.
    function credit(uint256 amount) external override;

    /// @notice Sends all slashed COS to the treasury. Anyone can call this.
    /// @dev Reverts with `NothingToSweep` if `unsweptSlashed` is zero.
    function sweepSlashed() external;

    /// @notice Sends the community's part of the rewards to the community account. Anyone can call this.
    /// @dev Reverts with `NothingToSweep` if `unsweptCommunity` is zero.
    function sweepCommunity() external;

    /// @notice Returns the undistributed rewards to the vault. Anyone can call this.
    /// @dev Reverts with `NothingToSweep` if `undistributed` is zero.
    function sweepUndistributed() external;

    /// @notice Sets the contract that tracks uptime and calls `settle`. This is done once, during deployment. Requires
    /// the `ADMIN` role.
    /// @dev Reverts with `AlreadySet` if the contract is already set.
    function setLiveness(address account) external;

    /// @notice Changes the account that receives slashed COS. Requires the `TREASURER` role.
    /// @dev Reverts with `ZeroTreasury` for the zero address.
    function setTreasury(address treasury) external;

    /// @notice Changes the account that receives the community's part of the rewards. Requires the `TREASURER` role.
    /// @dev Reverts with `ZeroCommunity` for the zero address.
    function setCommunity(address community) external;

    /// @notice Returns the COS delegated to `validator`, including its own stake and excluding unbonding shares.
    /// Returns 0 if it has no pool.
    function bondOf(address validator) external view returns (uint256);

    /// @notice Returns the validator's time-weighted average bond since the last settlement, counting time outside the
    /// active set as zero. In the same second as a settlement, it returns the current bond.
    function averageBondOf(address validator) external view returns (uint256);

    /// @notice Returns the validators that left the active set since the last settlement, have not returned, and have
    /// unsettled earning time. The list has at most 42 entries.
    function departed() external view returns (address[] memory);

    /// @notice Returns the state and commission settings of a validator's pool. All fields are zero if it has none.
    function poolOf(address validator) external view returns (BondPool memory);

    /// @notice Returns the delegation of `delegator` to `validator`. All fields are zero if there is none.
    function positionOf(address validator, address delegator) external view returns (BondPosition memory);

    /// @notice Returns an unbonding request. All values are zero if it does not exist or was already withdrawn.
    /// @return shares The shares that are unbonding.
    /// @return amount The current value of those shares, in wei of COS.
    /// @return readyAt The Unix time from which the request can be withdrawn.
    function unbondingOf(
        address validator,
        address delegator,
        uint256 id
    ) external view returns (uint256 shares, uint256 amount, uint256 readyAt);

    /// @notice Returns the value that `bondOf` had at the end of the second `timepoint`.
    /// @dev Reverts with `LookupInFuture` unless `timepoint` is a Unix time in the past.
    function pastBondOf(address validator, uint256 timepoint) external view returns (uint256);

    /// @notice Returns the COS that `delegator` had actively delegated to `validator` at the end of the second
    /// `timepoint`. A governor can use this to count the COS as the delegator's votes instead of the validator's.
    /// @dev Reverts with `LookupInFuture` unless `timepoint` is a Unix time in the past.
    function pastDelegationOf(address validator, address delegator, uint256 timepoint) external view returns (uint256);

    /// @notice Returns the number of the current reward period, `block.timestamp / EPOCH_SECONDS`.
    function currentRewardEpoch() external view returns (uint256);

    /// @notice Returns the number of the oldest reward period that has not been settled.
    function nextRewardEpoch() external view returns (uint64);

    /// @notice Returns the Unix time of the last settlement, or of the deployment if there has been none.
    function settledAt() external view returns (uint64);

    /// @notice Returns the rate of the reward stream in wei of COS per second. It applies until `emissionEnd`.
    function rewardRate() external view returns (uint128);

    /// @notice Returns the Unix time at which the reward stream ends.
    function emissionEnd() external view returns (uint64);

    /// @notice Returns the Unix time up to which the reward stream has been added to `unsettled`.
    function streamedUntil() external view returns (uint64);

    /// @notice Returns the COS that awaits settlement, from `credit` and from the stream up to `streamedUntil`.
    function unsettled() external view returns (uint256);

    /// @notice Returns the COS that can be returned to the vault. It consists of rewards above the yearly cap and
    /// rounding remainders from `fund`.
    function undistributed() external view returns (uint120);

    /// @notice Returns the slashed COS that has not been sent to the treasury yet.
    function unsweptSlashed() external view returns (uint256);

    /// @notice Returns the COS that is owed to the community account and has not been sent yet.
    function unsweptCommunity() external view returns (uint256);

    /// @notice Returns the contract that tracks validator uptime and calls `settle`.
    function liveness() external view returns (address);

    /// @notice Returns the account that receives slashed COS.
    function treasury() external view returns (address);

    /// @notice Returns the account that receives the community's part of the rewards.
    function community() external view returns (address);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the COS token, in which delegations and rewards are paid.
    function COS() external view returns (IERC20);

    /// @notice Returns the vault, which is the only account that can call `fund`.
    function VAULT() external view returns (address);

    /// @notice Returns the cap on rewards per 365 days, in basis points of the delegated COS that earns them.
    function MAX_YEARLY_BPS() external view returns (uint256);

    /// @notice Returns the length of a reward period, in seconds.
    function EPOCH_SECONDS() external view returns (uint64);
}
