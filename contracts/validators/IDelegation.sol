// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Permit} from "../qsc/libraries/Permits.sol";
import {ICreditable} from "../token/ICreditable.sol";
import {IFundable} from "../token/IFundable.sol";
import {IRegistryBound} from "./IRegistryBound.sol";

/// @notice Parameters of a delegation contract: `constructor(address authority, DelegationParams params)`.
/// @param cos Token of the bonds and rewards.
/// @param vault The only account that may fund the rewards; it gets back what is above the yearly rate.
/// @param treasury Receives slashed bonds.
/// @param community Receives a proposer's part that no pool earned, and the remainders of divisions.
/// @param epochSeconds Length of a reward epoch.
/// @param maxYearlyBps Most that is paid in 365 days, in basis points of the bonds that earn.
struct DelegationParams {
    IERC20 cos;
    address vault;
    address treasury;
    address community;
    uint64 epochSeconds;
    uint128 maxYearlyBps;
}

/// @notice A validator's bond and terms.
/// @param opened True once accounts can delegate to the validator.
/// @param closed True once accounts can no longer delegate to it.
/// @param index Value of one share, in wei of COS times 1e27: 1e27 at first, less after each slash, 0 once nothing is
/// left.
/// @param activeShares Shares that count as bond and earn rewards.
/// @param unbondingShares Shares that are being withdrawn: still slashable, but neither bond nor earning.
/// @param bond Value of the active shares, in wei of COS.
/// @param rewardPerShare Total reward of a share that was active from the start, in wei of COS times 1e27.
/// @param commissionBps The validator's current commission, in basis points of its rewards.
/// @param chargedBps Commission that the next settlement charges: the lowest since the last one.
/// @param maxCommissionBps Highest commission that the validator can ever set.
/// @param maxChangeBps Largest single change of its commission.
/// @param commissionSetAt Unix seconds of the last change, or of the opening if there was none.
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

/// @notice Position of one account at one validator.
/// @param shares Active shares.
/// @param bond Their value in wei of COS.
/// @param reward Claimable reward in wei of COS, including the validator's commission.
/// @param unbondings Number of times that it has undelegated: ids 0 to `unbondings − 1`.
struct BondPosition {
    uint256 shares;
    uint256 bond;
    uint256 reward;
    uint256 unbondings;
}

/// @title Bonds of the validators in COS, own and delegated: shares, slashes and rewards
/// @notice Times are Unix seconds, amounts are wei of COS, shares are a unit of each validator. A validator is an
/// account for which the registry opened a pool; its own bond is its delegation to itself. A bond earns in proportion
/// to the seconds for which its validator had a seat since the last settlement. Source: QOS paper (delegation,
/// commission, unbonding).
interface IDelegation is IFundable, ICreditable, IRegistryBound {
    event PoolOpened(address indexed validator, uint16 maxCommissionBps, uint16 maxChangeBps, uint16 commissionBps);
    event PoolShut(address indexed validator);
    event CommissionSet(address indexed validator, uint16 commissionBps);
    event Delegated(address indexed validator, address indexed delegator, uint256 amount, uint256 shares);
    event Undelegated(
        address indexed validator,
        address indexed delegator,
        uint256 indexed id,
        uint256 shares,
        uint256 readyAt
    );
    event Withdrawn(
        address indexed validator,
        address indexed delegator,
        uint256 indexed id,
        address to,
        uint256 shares,
        uint256 amount
    );
    event RewardClaimed(address indexed validator, address indexed delegator, address to, uint256 amount);
    /// @dev `index` is the new index; `amount` can be swept to the treasury.
    event BondSlashed(address indexed validator, uint256 bps, uint256 index, uint256 amount);
    /// @dev `toDelegators` excludes the remainder that could not be divided among the shares.
    event RewardCredited(
        uint256 indexed epoch,
        address indexed validator,
        uint256 commission,
        uint256 toDelegators,
        uint256 rewardPerShare
    );
    /// @dev Follows the epoch's `RewardCredited` events; `reward` includes `toCommunity` and `toVault`.
    event EpochSettled(uint256 indexed epoch, uint256 reward, uint256 toCommunity, uint256 toVault);
    event RewardFunded(uint256 amount, uint256 rate, uint64 emissionEnd, uint256 undistributed);
    event RewardGiven(address indexed giver, uint256 amount);
    event SlashedBondSwept(address treasury, uint256 amount);
    event CommunitySwept(address community, uint256 amount);
    event UndistributedSwept(uint256 amount);
    event LivenessSet(address indexed liveness);
    event TreasurySet(address treasury);
    event CommunitySet(address community);

    error NotAContract(address account);
    error ZeroVault();
    error ZeroTreasury();
    error ZeroCommunity();
    error ZeroEpochSeconds();

    error PoolExists(address validator);
    error UnknownPool(address validator);
    error PoolClosed(address validator);
    /// @dev Slashes have taken all of the validator's bond.
    error PoolWiped(address validator);
    error CommissionOutOfRange(uint256 commissionBps, uint256 max);
    /// @dev A pool's largest change of the commission must be within `MAX_COMMISSION_CHANGE_BPS`.
    error MaxChangeOutOfRange(uint256 maxChangeBps, uint256 max);
    error CommissionChangeTooLarge(uint256 changeBps, uint256 max);
    error CommissionChangeTooEarly(uint256 timestamp, uint256 earliest);

    error ZeroBond();
    error ZeroShares();
    error ZeroReceiver();
    error SharesExceeded(uint256 shares, uint256 held);
    error UnknownUnbonding(address validator, address delegator, uint256 id);
    error StillUnbonding(uint256 timestamp, uint256 readyAt);
    error NoReward(address validator, address delegator);
    error NothingToSweep();

    error SlashOutOfRange(uint256 bps, uint256 max);
    error RewardEpochRunning(uint256 epoch, uint256 current);
    error RewardEpochSettled(uint256 epoch, uint256 next);
    error EmissionEndTooEarly(uint256 newEnd, uint256 earliest);
    error RewardRateFell(uint256 rate, uint256 running);
    error ZeroFunding();
    error NotVault(address caller, address vault);
    error LookupInFuture(uint256 timepoint, uint256 timestamp);

    /// @notice Bonds `amount` of the caller's COS, which must be approved, to `validator`. The bond is active and earns
    /// at once.
    /// @return shares Shares for `amount` at the current index, rounded down.
    function delegate(address validator, uint256 amount) external returns (uint256 shares);

    /// @notice Like `delegate`, with the caller's permit instead of an approval. A permit that was already used has set
    /// the allowance and does no harm.
    function delegateWithPermit(
        address validator,
        uint256 amount,
        Permit calldata permit
    ) external returns (uint256 shares);

    /// @notice Starts the withdrawal of active shares of the caller. They stop counting and earning, stay slashable,
    /// and can be withdrawn `UNBONDING_SECONDS` later. The next settlement pays for their time until now. Needs no
    /// consent of others.
    /// @param shares At most the caller's active shares.
    /// @return id Number of the unbonding, counted from 0 per caller and validator.
    function undelegate(address validator, uint256 shares) external returns (uint256 id);

    /// @notice Pays a finished unbonding of the caller to `to`, at the current value of its shares. Needs no consent of
    /// others.
    function withdraw(address validator, uint256 id, address to) external returns (uint256 amount);

    /// @notice Pays the caller's rewards at `validator` to `to`, including the commission if the caller is the
    /// validator. The cost does not depend on the number of epochs or delegators.
    function claim(address validator, address to) external returns (uint256 amount);

    /// @notice Changes the calling validator's commission: up to its maximum, by at most its largest change, and at
    /// least 24 hours after the last change or the opening. A lower commission applies to everything settled next, a
    /// higher one only to rewards earned after the next settlement.
    function setCommission(uint16 commissionBps) external;

    /// @notice Opens the pool of `validator`, so that accounts can delegate to it; once per account. Registry only.
    /// @param maxCommissionBps At most `MAX_COMMISSION_BPS`; never changes.
    /// @param maxChangeBps At most `MAX_COMMISSION_CHANGE_BPS`; never changes.
    /// @param commissionBps At most `maxCommissionBps`.
    function open(address validator, uint16 maxCommissionBps, uint16 maxChangeBps, uint16 commissionBps) external;

    /// @notice Ends delegation to `validator`, permanently. It slashes and releases nothing, and does nothing if there
    /// is no pool or it is closed. Registry only.
    function close(address validator) external;

    /// @notice Takes `bps` basis points of all COS at `validator`: own, delegated and unbonding, also after `close`. If
    /// a share would keep less than a billionth of its initial value, takes everything. Registry only.
    /// @return taken Slashed amount, for `sweepSlashed`; 0 if there was no pool or nothing is left.
    function slash(address validator, uint256 bps) external returns (uint256 taken);

    /// @notice Records that the validator `leaving` lost its seat and `entering` got one; zero for none. Accounts
    /// without a pool can have a seat. Registry only.
    function reseat(address leaving, address entering) external;

    /// @notice Divides the rewards since the last settlement, up to `MAX_YEARLY_BPS` a year of the bonds of `signed`
    /// for their seconds with a seat; the excess is `undistributed`. `PROPOSER_BPS` go to the proposer's pool, in
    /// proportion to its time with a seat, the rest to the pools of `signed`, by bond times seconds with a seat. In each
    /// pool the validator gets the commission, and the delegators share the rest by shares times those seconds. Any
    /// remainder goes to the community. Only `liveness` may call.
    /// @param rewardEpoch An epoch that is over, later than the last settled one.
    /// @param proposer One of `signed`; otherwise its part goes to the community.
    /// @param signed Validators that are paid, each once. A validator without a bond earns nothing.
    /// @param absent Validators that had a seat but are not paid for it. A validator in neither list is paid for this
    /// time by the next settlement that names it.
    function settle(
        uint256 rewardEpoch,
        address proposer,
        address[] calldata signed,
        address[] calldata absent
    ) external;

    /// @notice Takes approved COS from the vault, the only permitted caller, and streams it together with the rest of
    /// the running stream until `newEnd`, which must be in the future and not before the current end. The received
    /// amount counts. The rate of a running stream never falls; the division's remainder is `undistributed`.
    function fund(uint256 amount, uint64 newEnd) external override;

    /// @notice Takes approved COS from any caller, usually the release schedule, as part of the next settled reward.
    /// The received amount counts.
    function credit(uint256 amount) external override;

    /// @notice Pays slashed bonds to the treasury. Anyone may call.
    function sweepSlashed() external;

    /// @notice Pays the community's part of the rewards to its account. Anyone may call.
    function sweepCommunity() external;

    /// @notice Pays `undistributed` back to the vault. Anyone may call. Reverts with `NothingToSweep`.
    function sweepUndistributed() external;

    /// @notice Names the contract that counts attestations, once. ADMIN, in the deployment; reverts with `AlreadySet`.
    function setLiveness(address account) external;

    /// @notice Changes the receiver of slashed bonds. Role TREASURER.
    function setTreasury(address treasury) external;

    /// @notice Changes the receiver of the community's part. Role TREASURER.
    function setCommunity(address community) external;

    /// @notice Active bond of `validator` in wei of COS, own and delegated, without unbondings; 0 if it was never
    /// opened.
    function bondOf(address validator) external view returns (uint256);

    /// @notice Average bond with a seat of `validator` since the last settlement, in wei of COS; its current bond in
    /// the second of the settlement.
    function averageBondOf(address validator) external view returns (uint256);

    /// @notice Validators with a bond that lost their seat since the last settlement; at most 42 of them.
    function departed() external view returns (address[] memory);

    /// @notice Bond and terms of a validator; all zero if it was never opened.
    function poolOf(address validator) external view returns (BondPool memory);

    /// @notice Position of `delegator` at `validator`; all zero if there is none.
    function positionOf(address validator, address delegator) external view returns (BondPosition memory);

    /// @notice An unbonding; all zero if it does not exist or was paid.
    /// @param amount Current value of its shares.
    /// @param readyAt Unix seconds from which it can be withdrawn.
    function unbondingOf(
        address validator,
        address delegator,
        uint256 id
    ) external view returns (uint256 shares, uint256 amount, uint256 readyAt);

    /// @notice Like `bondOf`, at the end of an earlier second.
    function pastBondOf(address validator, uint256 timepoint) external view returns (uint256);

    /// @notice Active bond of `delegator` at `validator` in wei of COS, at the end of an earlier second. A governor can
    /// count it as the delegator's votes instead of the validator's.
    function pastDelegationOf(address validator, address delegator, uint256 timepoint) external view returns (uint256);

    /// @notice Number of the current reward epoch: whole `EPOCH_SECONDS` since 1970.
    function currentRewardEpoch() external view returns (uint256);

    /// @notice First reward epoch that can be settled next.
    function nextRewardEpoch() external view returns (uint64);

    /// @notice Unix seconds of the last settlement, or of the deployment if there was none.
    function settledAt() external view returns (uint64);

    /// @notice Rate of the reward stream in wei of COS per second, until `emissionEnd`.
    function rewardRate() external view returns (uint128);

    /// @notice Unix seconds at which the stream of rewards ends.
    function emissionEnd() external view returns (uint64);

    /// @notice Unix seconds up to which the stream is counted in `unsettled`.
    function streamedUntil() external view returns (uint64);

    /// @notice Wei of COS that were streamed up to `streamedUntil` or credited, and not settled yet.
    function unsettled() external view returns (uint256);

    /// @notice Wei of COS of the vault that were not swept yet: rewards above the yearly rate, and remainders of fundings.
    function undistributed() external view returns (uint120);

    /// @notice Wei of COS that were slashed and not swept yet.
    function unsweptSlashed() external view returns (uint256);

    /// @notice Wei of COS of the community that were not swept yet.
    function unsweptCommunity() external view returns (uint256);

    /// @notice The contract that counts attestations.
    function liveness() external view returns (address);

    /// @notice Receiver of slashed bonds.
    function treasury() external view returns (address);

    /// @notice Receiver of the community's part.
    function community() external view returns (address);

    // solhint-disable func-name-mixedcase
    /// @notice Token of the bonds and rewards.
    function COS() external view returns (IERC20);

    /// @notice The only account that may fund the rewards.
    function VAULT() external view returns (address);

    /// @notice Most that is paid in 365 days, in basis points of the bonds that earn.
    function MAX_YEARLY_BPS() external view returns (uint256);

    /// @notice Seconds of a reward epoch.
    function EPOCH_SECONDS() external view returns (uint64);
}
