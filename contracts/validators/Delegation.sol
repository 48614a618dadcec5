// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";
import {Permit, Permits} from "../qsc/libraries/Permits.sol";
import {YearlyRate} from "../token/libraries/YearlyRate.sol";
import {BondPool, BondPosition, DelegationParams, IDelegation} from "./IDelegation.sol";
import {IRegistryBound} from "./IRegistryBound.sol";
import {RegistryBound} from "./RegistryBound.sol";
import {BondMath} from "./libraries/BondMath.sol";

/// @title Delegation
/// @notice Holds the COS delegated to validators, applies slashes to it, and distributes the validators' rewards. See
/// `IDelegation` for how pools, shares and settlements work.
/// @dev The reward formula, invariants and design decisions are in `docs/specification/validators.md`.
contract Delegation is IDelegation, AccessManaged, ReentrancyGuardTransient, RegistryBound {
    using Checkpoints for Checkpoints.Trace208;
    using Permits for Permit;
    using SafeERC20 for IERC20;

    /// @dev The stored state of a validator's delegation pool.
    /// - `index`: The value of a share (see `BondMath`). It is 0 if the pool was never opened or is fully slashed.
    /// - `commissionSetAt`: The Unix time at which the commission was last changed or, failing that, the pool was
    /// opened. It is 0 if the pool was never opened.
    /// - `minBps`: The lowest commission since the last settlement, which the next settlement charges. It is valid only
    /// while `minIn` equals `nextRewardEpoch`.
    /// - `credits`: Entry `n` is the reward checkpoint after the pool's `n`-th credit. A credit is a settlement that
    /// accounted for time that the validator spent in the active set. Entry 0 is all zero.
    struct Pool {
        uint96 index;
        uint48 commissionSetAt;
        uint16 commissionBps;
        uint16 maxCommissionBps;
        uint16 maxChangeBps;
        bool closed;
        uint16 minBps;
        uint40 minIn;
        uint128 unbondingShares;
        ActiveTime activeTime;
        Checkpoints.Trace208 activeShares;
        Checkpoints.Trace208 indexes;
        mapping(uint256 number => Credit) credits;
    }

    /// @dev Tracks a pool's active time, which is the time that its validator has spent in the active set.
    /// - `shareSeconds`: The pool's shares that are not unbonding, summed over each second of active time since the
    /// pool's last reward checkpoint.
    /// - `time`: The total active time, in seconds.
    /// - `countedAt`: The Unix time up to which `shareSeconds` and `time` are counted, or 0 while the validator is
    /// outside the active set.
    /// - `credits`: The number of reward checkpoints (`Credit`) written so far.
    struct ActiveTime {
        uint160 shareSeconds;
        uint32 time;
        uint40 countedAt;
        uint24 credits;
    }

    /// @dev A reward checkpoint. `perShare` is the cumulative reward of a share that was active from the start, scaled
    /// by `ACC`. `time` is the pool's total active time at the checkpoint.
    struct Credit {
        uint216 perShare;
        uint40 time;
    }

    /// @dev The stored state of one account's delegation to one validator.
    /// - `accrued`: The unclaimed reward in wei of COS, up to the pool's reward checkpoint number `credited`. For the
    /// validator's own position, it also includes commissions.
    /// - `shareSeconds`: The position's shares, summed over each second of active time from that checkpoint until the
    /// pool's total active time reached `time`.
    /// - `past`: The history of the position's shares before the Unix time `since`, when they last changed.
    struct Position {
        uint128 shares;
        uint40 since;
        uint32 time;
        uint24 credited;
        uint32 unbondings;
        uint96 accrued;
        uint160 shareSeconds;
        Checkpoints.Trace208 past;
    }

    /// @dev A settlement in progress. It covers the reward periods `first` to `epoch`, and `elapsed` is the number of
    /// seconds since the previous settlement.
    struct Settlement {
        uint256 epoch;
        uint256 first;
        uint256 elapsed;
    }

    struct Unbonding {
        uint128 shares;
        uint48 readyAt;
    }

    /// @notice The number of seconds between `undelegate` and the earliest `withdraw`.
    uint256 public constant UNBONDING_SECONDS = 15 days;
    /// @notice The minimum number of seconds between two changes of a validator's commission.
    uint256 public constant COMMISSION_SECONDS = 24 hours;
    /// @notice The highest commission that any validator can charge, in basis points.
    uint256 public constant MAX_COMMISSION_BPS = 3_000;
    /// @notice The largest single change of any validator's commission, in basis points.
    uint256 public constant MAX_COMMISSION_CHANGE_BPS = 100;
    /// @notice The maximum number of validators that a settlement pays after they have left the active set. This bounds
    /// the gas cost of a settlement.
    uint256 public constant MAX_DEPARTED = 42;
    /// @notice The share of each settlement's reward that is reserved for the proposer's pool, in basis points.
    uint256 public constant PROPOSER_BPS = 400;
    /// @notice The fixed-point scale of the reward per share, and of the reward per share per second.
    uint256 public constant ACC = 1e27;

    /// @inheritdoc IDelegation
    IERC20 public immutable COS;
    /// @inheritdoc IDelegation
    address public immutable VAULT;
    /// @inheritdoc IDelegation
    uint64 public immutable EPOCH_SECONDS;
    /// @inheritdoc IDelegation
    uint256 public immutable MAX_YEARLY_BPS;

    /// @inheritdoc IDelegation
    address public liveness;
    /// @inheritdoc IDelegation
    address public treasury;
    /// @inheritdoc IDelegation
    address public community;
    /// @inheritdoc IDelegation
    uint128 public rewardRate;
    /// @inheritdoc IDelegation
    uint64 public emissionEnd;
    /// @inheritdoc IDelegation
    uint64 public streamedUntil;
    /// @inheritdoc IDelegation
    uint256 public unsettled;
    /// @inheritdoc IDelegation
    uint256 public unsweptSlashed;
    /// @inheritdoc IDelegation
    uint256 public unsweptCommunity;
    /// @inheritdoc IDelegation
    uint64 public nextRewardEpoch;
    /// @inheritdoc IDelegation
    uint64 public settledAt;
    /// @inheritdoc IDelegation
    uint120 public undistributed;

    /// @dev The number of entries in `_departed`, the validators that left the active set since the last settlement.
    uint8 private _departedCount;
    address[MAX_DEPARTED] private _departed;
    mapping(address validator => Pool) private _pools;
    mapping(address validator => mapping(address delegator => Position)) private _positions;
    mapping(address validator => mapping(address delegator => mapping(uint256 id => Unbonding))) private _unbondings;

    /// @notice Deploys the contract with no pools. The registry and the liveness contract are set afterward.
    /// @dev Reverts with `NotAContract`, `ZeroVault`, `ZeroEpochSeconds`, `ZeroTreasury` or `ZeroCommunity` if a
    /// parameter is invalid.
    /// @param initialAuthority The `AccessManager` that controls the restricted functions.
    /// @param params The remaining settings. See `DelegationParams`.
    constructor(address initialAuthority, DelegationParams memory params) AccessManaged(initialAuthority) {
        if (initialAuthority.code.length == 0) revert NotAContract(initialAuthority);
        if (address(params.cos).code.length == 0) revert NotAContract(address(params.cos));
        if (params.vault == address(0)) revert ZeroVault();
        if (params.epochSeconds == 0) revert ZeroEpochSeconds();
        COS = params.cos;
        VAULT = params.vault;
        EPOCH_SECONDS = params.epochSeconds;
        MAX_YEARLY_BPS = params.maxYearlyBps;
        nextRewardEpoch = uint64(currentRewardEpoch());
        settledAt = uint64(block.timestamp);
        _setTreasury(params.treasury);
        _setCommunity(params.community);
    }

    /// @inheritdoc IDelegation
    function delegateWithPermit(
        address validator,
        uint256 amount,
        Permit calldata permit
    ) external returns (uint256 shares) {
        permit.approve(COS, amount);
        return delegate(validator, amount);
    }

    /// @inheritdoc IDelegation
    function delegate(address validator, uint256 amount) public nonReentrant returns (uint256 shares) {
        // Check
        Pool storage pool = _pools[validator];
        _requireOpened(pool, validator);
        if (pool.closed) revert PoolClosed(validator);
        uint256 index = pool.index;
        if (index == 0) revert PoolFullySlashed(validator);
        if (amount == 0) revert ZeroBond();

        // Effect
        shares = BondMath.toSharesDown(amount, index);
        Position storage position = _accrue(validator, msg.sender);
        _setShares(pool, position, position.shares + shares);
        emit Delegated(validator, msg.sender, amount, shares);

        // Interaction
        COS.safeTransferFrom(msg.sender, address(this), amount);
    }

    /// @inheritdoc IDelegation
    function undelegate(address validator, uint256 shares) external returns (uint256 id) {
        // Check
        if (shares == 0) revert ZeroShares();
        Position storage position = _positions[validator][msg.sender];
        uint256 held = position.shares;
        if (shares > held) revert SharesExceeded(shares, held);

        // Effect
        Pool storage pool = _pools[validator];
        _accrue(validator, msg.sender);
        _setShares(pool, position, held - shares);
        // The cast is safe because `shares` is at most `held`, which is stored as a uint128.
        pool.unbondingShares += uint128(shares);
        id = position.unbondings++;
        uint256 readyAt = block.timestamp + UNBONDING_SECONDS;
        _unbondings[validator][msg.sender][id] = Unbonding(uint128(shares), uint48(readyAt));
        emit Undelegated(validator, msg.sender, id, shares, readyAt);
    }

    /// @inheritdoc IDelegation
    function withdraw(address validator, uint256 id, address to) external nonReentrant returns (uint256 amount) {
        // Check
        if (to == address(0)) revert ZeroReceiver();
        Unbonding memory unbonding = _unbondings[validator][msg.sender][id];
        if (unbonding.shares == 0) revert UnknownUnbonding(validator, msg.sender, id);
        if (block.timestamp < unbonding.readyAt) revert StillUnbonding(block.timestamp, unbonding.readyAt);

        // Effect
        Pool storage pool = _pools[validator];
        amount = BondMath.toBondDown(unbonding.shares, pool.index);
        pool.unbondingShares -= unbonding.shares;
        delete _unbondings[validator][msg.sender][id];
        emit Withdrawn(validator, msg.sender, id, to, unbonding.shares, amount);

        // Interaction
        COS.safeTransfer(to, amount);
    }

    /// @inheritdoc IDelegation
    function claim(address validator, address to) external nonReentrant returns (uint256 amount) {
        // Check
        if (to == address(0)) revert ZeroReceiver();
        Position storage position = _accrue(validator, msg.sender);
        amount = position.accrued;
        if (amount == 0) revert NoReward(validator, msg.sender);

        // Effect
        position.accrued = 0;
        emit RewardClaimed(validator, msg.sender, to, amount);

        // Interaction
        COS.safeTransfer(to, amount);
    }

    /// @inheritdoc IDelegation
    function setCommission(uint16 commissionBps) external {
        // Check
        Pool storage pool = _pools[msg.sender];
        _requireOpened(pool, msg.sender);
        if (commissionBps > pool.maxCommissionBps) {
            revert CommissionOutOfRange(commissionBps, pool.maxCommissionBps);
        }
        uint256 earliest = pool.commissionSetAt + COMMISSION_SECONDS;
        if (block.timestamp < earliest) revert CommissionChangeTooEarly(block.timestamp, earliest);
        uint256 present = pool.commissionBps;
        uint256 change = commissionBps > present ? commissionBps - present : present - commissionBps;
        if (change > pool.maxChangeBps) revert CommissionChangeTooLarge(change, pool.maxChangeBps);

        // Effect
        uint256 epoch = nextRewardEpoch;
        pool.minBps = uint16(Math.min(_commissionIn(pool, epoch), commissionBps));
        pool.minIn = uint40(epoch);
        pool.commissionBps = commissionBps;
        pool.commissionSetAt = uint48(block.timestamp);
        emit CommissionSet(msg.sender, commissionBps);
    }

    /// @inheritdoc IDelegation
    function open(
        address validator,
        uint16 maxCommissionBps,
        uint16 maxChangeBps,
        uint16 commissionBps
    ) external onlyRegistry {
        // Check
        Pool storage pool = _pools[validator];
        if (pool.commissionSetAt != 0) revert PoolExists(validator);
        if (maxCommissionBps > MAX_COMMISSION_BPS) revert CommissionOutOfRange(maxCommissionBps, MAX_COMMISSION_BPS);
        if (maxChangeBps > MAX_COMMISSION_CHANGE_BPS) {
            revert MaxChangeOutOfRange(maxChangeBps, MAX_COMMISSION_CHANGE_BPS);
        }
        if (commissionBps > maxCommissionBps) revert CommissionOutOfRange(commissionBps, maxCommissionBps);

        // Effect
        _setIndex(pool, BondMath.SCALE);
        pool.commissionSetAt = uint48(block.timestamp);
        pool.commissionBps = commissionBps;
        pool.maxCommissionBps = maxCommissionBps;
        pool.maxChangeBps = maxChangeBps;
        emit PoolOpened(validator, maxCommissionBps, maxChangeBps, commissionBps);
    }

    /// @inheritdoc IDelegation
    function close(address validator) external onlyRegistry {
        Pool storage pool = _pools[validator];
        if (pool.commissionSetAt == 0 || pool.closed) return;
        pool.closed = true;
        emit PoolDeactivated(validator);
    }

    /// @inheritdoc IDelegation
    function slash(address validator, uint256 bps) external onlyRegistry returns (uint256 taken) {
        // Check
        if (bps > BondMath.BPS) revert SlashOutOfRange(bps, BondMath.BPS);
        Pool storage pool = _pools[validator];
        uint256 index = pool.index;
        if (index == 0) return 0;

        // Effect
        uint256 left = BondMath.slashedIndex(index, bps);
        uint256 shares = uint256(pool.activeShares.latest()) + pool.unbondingShares;
        taken = BondMath.toBondDown(shares, index) - BondMath.toBondDown(shares, left);
        _setIndex(pool, left);
        unsweptSlashed += taken;
        emit BondSlashed(validator, bps, left, taken);
    }

    /// @inheritdoc IDelegation
    function updateActiveSet(address leaving, address entering) external onlyRegistry {
        if (leaving != address(0)) {
            Pool storage pool = _pools[leaving];
            ActiveTime memory activeTime = _currentActiveTime(pool);
            activeTime.countedAt = 0;
            pool.activeTime = activeTime;
            if (activeTime.shareSeconds != 0) _depart(leaving);
        }
        if (entering != address(0)) {
            Pool storage pool = _pools[entering];
            ActiveTime memory activeTime = _currentActiveTime(pool);
            activeTime.countedAt = uint40(block.timestamp);
            pool.activeTime = activeTime;
        }
    }

    /// @inheritdoc IDelegation
    function settle(
        uint256 rewardEpoch,
        address proposer,
        address[] calldata signed,
        address[] calldata absent
    ) external {
        // Check
        if (msg.sender != liveness) revert WrongCaller(msg.sender, liveness);
        uint256 next = nextRewardEpoch;
        if (rewardEpoch >= currentRewardEpoch()) revert RewardEpochRunning(rewardEpoch, currentRewardEpoch());
        if (rewardEpoch < next) revert RewardEpochSettled(rewardEpoch, next);

        // Effect
        Settlement memory settlement = Settlement(rewardEpoch, next, block.timestamp - settledAt);
        (nextRewardEpoch, settledAt, _departedCount) = (uint64(rewardEpoch + 1), uint64(block.timestamp), 0);
        _stream(block.timestamp);
        uint256 reward = unsettled;
        unsettled = 0;
        (uint256 divided, uint256 assigned) = _divide(settlement, reward, proposer, signed);
        for (uint256 i = 0; i < absent.length; ++i) {
            _credit(settlement, absent[i], 0);
        }
        unsweptCommunity += divided - assigned;
        undistributed += SafeCast.toUint120(reward - divided);
        emit EpochSettled(settlement.epoch, reward, divided - assigned, reward - divided);
    }

    /// @inheritdoc IDelegation
    function fund(uint256 amount, uint64 newEnd) external nonReentrant {
        // Check
        if (msg.sender != VAULT) revert NotVault(msg.sender, VAULT);
        uint256 runningEnd = emissionEnd;
        uint256 earliest = Math.max(runningEnd, block.timestamp + 1);
        if (newEnd < earliest) revert EmissionEndTooEarly(newEnd, earliest);

        // Interaction: this precedes the effects to measure the received amount.
        uint256 received = _pull(amount);

        // Effect
        _stream(block.timestamp);
        uint256 running = rewardRate;
        uint256 total = received;
        if (block.timestamp < runningEnd) total += running * (runningEnd - block.timestamp);
        uint256 duration = newEnd - block.timestamp;
        uint256 rate = total / duration;
        if (block.timestamp < runningEnd && rate < running) revert RewardRateFell(rate, running);
        rewardRate = SafeCast.toUint128(rate);
        emissionEnd = newEnd;
        streamedUntil = uint64(block.timestamp);
        undistributed += uint120(total % duration);
        emit RewardFunded(received, rate, newEnd, undistributed);
    }

    /// @inheritdoc IDelegation
    function credit(uint256 amount) external nonReentrant {
        // Interaction: this precedes the effects to measure the received amount.
        uint256 received = _pull(amount);

        // Effect
        unsettled += received;
        emit RewardGiven(msg.sender, received);
    }

    /// @inheritdoc IDelegation
    function sweepSlashed() external nonReentrant {
        uint256 amount = unsweptSlashed;
        if (amount == 0) revert NothingToSweep();
        unsweptSlashed = 0;
        emit SlashedBondSwept(treasury, amount);
        COS.safeTransfer(treasury, amount);
    }

    /// @inheritdoc IDelegation
    function sweepCommunity() external nonReentrant {
        uint256 amount = unsweptCommunity;
        if (amount == 0) revert NothingToSweep();
        unsweptCommunity = 0;
        emit CommunitySwept(community, amount);
        COS.safeTransfer(community, amount);
    }

    /// @inheritdoc IDelegation
    function sweepUndistributed() external nonReentrant {
        uint256 amount = undistributed;
        if (amount == 0) revert NothingToSweep();
        undistributed = 0;
        emit UndistributedSwept(amount);
        COS.safeTransfer(VAULT, amount);
    }

    /// @inheritdoc IRegistryBound
    function setRegistry(address account) external restricted {
        _setRegistry(account);
    }

    /// @inheritdoc IDelegation
    function setLiveness(address account) external restricted {
        if (liveness != address(0)) revert AlreadySet(liveness);
        liveness = account;
        emit LivenessSet(account);
    }

    /// @inheritdoc IDelegation
    function setTreasury(address newTreasury) external restricted {
        _setTreasury(newTreasury);
    }

    /// @inheritdoc IDelegation
    function setCommunity(address newCommunity) external restricted {
        _setCommunity(newCommunity);
    }

    /// @inheritdoc IDelegation
    function poolOf(address validator) external view returns (BondPool memory) {
        Pool storage pool = _pools[validator];
        return
            BondPool({
                opened: pool.commissionSetAt != 0,
                closed: pool.closed,
                index: pool.index,
                activeShares: pool.activeShares.latest(),
                unbondingShares: pool.unbondingShares,
                bond: bondOf(validator),
                rewardPerShare: pool.credits[pool.activeTime.credits].perShare,
                commissionBps: pool.commissionBps,
                chargedBps: uint16(_commissionIn(pool, nextRewardEpoch)),
                maxCommissionBps: pool.maxCommissionBps,
                maxChangeBps: pool.maxChangeBps,
                commissionSetAt: pool.commissionSetAt
            });
    }

    /// @inheritdoc IDelegation
    function positionOf(address validator, address delegator) external view returns (BondPosition memory) {
        Pool storage pool = _pools[validator];
        Position storage position = _positions[validator][delegator];
        return
            BondPosition({
                shares: position.shares,
                bond: BondMath.toBondDown(position.shares, pool.index),
                reward: position.accrued + _pending(pool, position),
                unbondings: position.unbondings
            });
    }

    /// @inheritdoc IDelegation
    function unbondingOf(
        address validator,
        address delegator,
        uint256 id
    ) external view returns (uint256 shares, uint256 amount, uint256 readyAt) {
        Unbonding storage unbonding = _unbondings[validator][delegator][id];
        shares = unbonding.shares;
        return (shares, BondMath.toBondDown(shares, _pools[validator].index), unbonding.readyAt);
    }

    /// @inheritdoc IDelegation
    function pastBondOf(address validator, uint256 timepoint) external view returns (uint256) {
        uint48 key = _pastKey(timepoint);
        Pool storage pool = _pools[validator];
        return BondMath.toBondDown(pool.activeShares.upperLookupRecent(key), pool.indexes.upperLookupRecent(key));
    }

    /// @inheritdoc IDelegation
    function pastDelegationOf(address validator, address delegator, uint256 timepoint) external view returns (uint256) {
        uint48 key = _pastKey(timepoint);
        Position storage position = _positions[validator][delegator];
        uint256 shares = key < position.since ? position.past.upperLookupRecent(key) : position.shares;
        return BondMath.toBondDown(shares, _pools[validator].indexes.upperLookupRecent(key));
    }

    /// @inheritdoc IDelegation
    function bondOf(address validator) public view returns (uint256) {
        Pool storage pool = _pools[validator];
        return BondMath.toBondDown(pool.activeShares.latest(), pool.index);
    }

    /// @inheritdoc IDelegation
    function averageBondOf(address validator) external view returns (uint256) {
        uint256 elapsed = block.timestamp - settledAt;
        if (elapsed == 0) return bondOf(validator);
        Pool storage pool = _pools[validator];
        return BondMath.toBondDown(_currentActiveTime(pool).shareSeconds, pool.index) / elapsed;
    }

    /// @inheritdoc IDelegation
    function departed() external view returns (address[] memory validators) {
        validators = new address[](_departedCount);
        uint256 count = 0;
        for (uint256 i = 0; i < validators.length; ++i) {
            address validator = _departed[i];
            if (_pools[validator].activeTime.countedAt == 0) validators[count++] = validator;
        }
        assembly ("memory-safe") {
            mstore(validators, count)
        }
    }

    /// @inheritdoc IDelegation
    function currentRewardEpoch() public view returns (uint256) {
        return block.timestamp / EPOCH_SECONDS;
    }

    /// @dev Transfers `amount` wei of COS from the caller and returns the increase in this contract's balance. Reverts
    /// with `ZeroFunding` if nothing was received.
    function _pull(uint256 amount) private returns (uint256 received) {
        uint256 before = COS.balanceOf(address(this));
        COS.safeTransferFrom(msg.sender, address(this), amount);
        received = COS.balanceOf(address(this)) - before;
        if (received == 0) revert ZeroFunding();
    }

    /// @dev Adds a position's rewards up to the pool's latest reward checkpoint to `accrued`, and returns the position.
    /// Rewards for the time since that checkpoint are not known yet, and accrue after a later settlement.
    function _accrue(address validator, address delegator) private returns (Position storage position) {
        Pool storage pool = _pools[validator];
        position = _positions[validator][delegator];
        uint24 credits = pool.activeTime.credits;
        if (position.credited == credits) return position;
        if (position.shares != 0 || position.shareSeconds != 0) {
            position.accrued = SafeCast.toUint96(position.accrued + _pending(pool, position));
            position.shareSeconds = 0;
            position.time = uint32(pool.credits[credits].time);
        }
        position.credited = credits;
    }

    /// @dev Sets the shares of a position and updates the pool's total. `_accrue` must be called first. The current
    /// share count is stored in the position, and only replaced values are written to its history. The products of
    /// shares and time cannot overflow 160 bits, because shares have 128 bits and active times have 32.
    function _setShares(Pool storage pool, Position storage position, uint256 shares) private {
        ActiveTime memory activeTime = _currentActiveTime(pool);
        pool.activeTime = activeTime;
        uint256 held = position.shares;
        uint256 stood = held * (activeTime.time - position.time);
        if (stood != 0) position.shareSeconds += uint160(stood);
        if (position.since != block.timestamp) {
            if (position.since != 0) position.past.push(position.since, uint208(held));
            position.since = uint40(block.timestamp);
        }
        (position.shares, position.time) = (SafeCast.toUint128(shares), activeTime.time);
        uint256 active = pool.activeShares.latest() + shares - held;
        pool.activeShares.push(uint48(block.timestamp), SafeCast.toUint128(active));
    }

    /// @dev Adds a validator that left the active set to the list for the next settlement, unless it is already listed.
    function _depart(address validator) private {
        uint256 count = _departedCount;
        for (uint256 i = 0; i < count; ++i) {
            if (_departed[i] == validator) return;
        }
        // If the list is full, the validator is paid by the first settlement after it reenters the active set.
        if (count == MAX_DEPARTED) return;
        _departed[count] = validator;
        _departedCount = uint8(count + 1);
    }

    /// @dev Sets the pool's index, which is the value of one share, and records it in the pool's history. `index` must
    /// not exceed `BondMath.SCALE`, so that the casts are safe.
    function _setIndex(Pool storage pool, uint256 index) private {
        pool.index = uint96(index);
        pool.indexes.push(uint48(block.timestamp), uint208(index));
    }

    /// @dev Adds the rewards that have streamed up to the Unix time `to` to `unsettled`. `to` must not be in the
    /// future.
    function _stream(uint256 to) private {
        uint256 from = streamedUntil;
        uint256 until = Math.min(to, emissionEnd);
        if (until <= from) return;
        unsettled += rewardRate * (until - from);
        streamedUntil = uint64(until);
    }

    /// @dev Divides a settlement's reward among the pools of the `signed` validators. `PROPOSER_BPS` is reserved for
    /// the proposer, and the rest is shared in proportion to delegated COS multiplied by time in the active set.
    /// @return divided The part of `reward` that is available to divide. It is capped at a yearly rate of
    /// `MAX_YEARLY_BPS` on the COS delegated to these validators, for their time in the active set.
    /// @return assigned The part of `divided` that was credited to pools.
    function _divide(
        Settlement memory settlement,
        uint256 reward,
        address proposer,
        address[] calldata signed
    ) private returns (uint256 divided, uint256 assigned) {
        uint256[] memory weights = new uint256[](signed.length);
        uint256 total = 0;
        for (uint256 i = 0; i < signed.length; ++i) {
            Pool storage pool = _pools[signed[i]];
            weights[i] = BondMath.toBondDown(_currentActiveTime(pool).shareSeconds, pool.index);
            total += weights[i];
        }
        divided = Math.min(reward, YearlyRate.interestDown(total, MAX_YEARLY_BPS));
        uint256 proposerPart = Math.mulDiv(divided, PROPOSER_BPS, BondMath.BPS);
        for (uint256 i = 0; i < signed.length; ++i) {
            uint256 part = weights[i] == 0 ? 0 : Math.mulDiv(divided - proposerPart, weights[i], total);
            if (signed[i] == proposer) part += _stoodPart(settlement, proposer, proposerPart);
            assigned += _credit(settlement, signed[i], part);
        }
    }

    /// @dev Credits `reward` to a pool, split into commission and delegator rewards, and writes a reward checkpoint.
    /// @return assigned The part of `reward` that was credited. It is zero if the pool is fully slashed or had no
    /// active time since its last credit.
    function _credit(
        Settlement memory settlement,
        address validator,
        uint256 reward
    ) private returns (uint256 assigned) {
        Pool storage pool = _pools[validator];
        ActiveTime memory activeTime = _currentActiveTime(pool);
        Credit memory last = pool.credits[activeTime.credits];
        if (activeTime.time == last.time) return 0;
        if (pool.index == 0) reward = 0;

        uint256 commission = Math.mulDiv(reward, _commissionIn(pool, settlement.first), BondMath.BPS);
        if (commission != 0) {
            Position storage own = _positions[validator][validator];
            own.accrued = SafeCast.toUint96(own.accrued + commission);
        }
        uint256 toDelegators = 0;
        if (activeTime.shareSeconds != 0) {
            uint256 perShareSecond = Math.mulDiv(reward - commission, ACC, activeTime.shareSeconds);
            last.perShare = SafeCast.toUint216(last.perShare + perShareSecond * (activeTime.time - last.time));
            toDelegators = Math.mulDiv(perShareSecond, activeTime.shareSeconds, ACC, Math.Rounding.Ceil);
        }
        pool.credits[++activeTime.credits] = Credit(last.perShare, activeTime.time);
        activeTime.shareSeconds = 0;
        pool.activeTime = activeTime;
        if (reward != 0) emit RewardCredited(settlement.epoch, validator, commission, toDelegators, last.perShare);
        return commission + toDelegators;
    }

    function _setTreasury(address newTreasury) private {
        if (newTreasury == address(0)) revert ZeroTreasury();
        treasury = newTreasury;
        emit TreasurySet(newTreasury);
    }

    function _setCommunity(address newCommunity) private {
        if (newCommunity == address(0)) revert ZeroCommunity();
        community = newCommunity;
        emit CommunitySet(newCommunity);
    }

    function _requireOpened(Pool storage pool, address validator) private view {
        if (pool.commissionSetAt == 0) revert UnknownPool(validator);
    }

    /// @dev Returns the pool's active time counters, advanced to the current time. It does not store them.
    function _currentActiveTime(Pool storage pool) private view returns (ActiveTime memory activeTime) {
        activeTime = pool.activeTime;
        if (activeTime.countedAt == 0 || activeTime.countedAt == block.timestamp) return activeTime;
        uint256 elapsed = block.timestamp - activeTime.countedAt;
        activeTime.shareSeconds += uint160(pool.activeShares.latest() * elapsed);
        activeTime.time += uint32(elapsed);
        activeTime.countedAt = uint40(block.timestamp);
    }

    /// @dev Scales `amount` by the validator's time in the active set since its pool's last reward checkpoint, as a
    /// fraction of the time since the previous settlement. The result is at most `amount`.
    function _stoodPart(
        Settlement memory settlement,
        address validator,
        uint256 amount
    ) private view returns (uint256) {
        Pool storage pool = _pools[validator];
        ActiveTime memory activeTime = _currentActiveTime(pool);
        uint256 stood = activeTime.time - pool.credits[activeTime.credits].time;
        return stood >= settlement.elapsed ? amount : Math.mulDiv(amount, stood, settlement.elapsed);
    }

    /// @dev Returns the commission, in basis points, for the settlement that starts with the reward period `first`.
    /// This is the lowest commission that the pool has had since the previous settlement.
    function _commissionIn(Pool storage pool, uint256 first) private view returns (uint256) {
        return pool.minIn == first ? pool.minBps : pool.commissionBps;
    }

    /// @dev Returns the settled rewards of a position that are not in `accrued` yet. The position's shares may have
    /// changed before the first reward checkpoint after `credited`, so the reward up to that checkpoint is computed
    /// from shares multiplied by active time. The shares were constant afterward, so the rewards of all later
    /// checkpoints are computed per share.
    function _pending(Pool storage pool, Position storage position) private view returns (uint256) {
        (uint256 credited, uint256 credits) = (position.credited, pool.activeTime.credits);
        if (credited == credits) return 0;
        Credit memory start = pool.credits[credited];
        Credit memory first = pool.credits[credited + 1];
        uint256 shares = position.shares;
        uint256 stood = position.shareSeconds + shares * (first.time - position.time);
        uint256 perShareSecond = (first.perShare - start.perShare) / (first.time - start.time);
        return (stood * perShareSecond + shares * (pool.credits[credits].perShare - first.perShare)) / ACC;
    }

    function _pastKey(uint256 timepoint) private view returns (uint48) {
        if (timepoint >= block.timestamp) revert LookupInFuture(timepoint, block.timestamp);
        return uint48(timepoint);
    }
}
