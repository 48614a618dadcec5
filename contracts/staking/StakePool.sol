// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {IFundable} from "../token/IFundable.sol";
import {IRevenuePool, EarningPeriod, WEEK_SECONDS} from "./IRevenuePool.sol";
import {IStakePool} from "./IStakePool.sol";
import {Accrual} from "./libraries/Accrual.sol";
import {WeekHistory} from "./libraries/WeekHistory.sol";

/// @title StakePool
/// @notice Base contract of `NodeStaking` and `COSStaking`. It implements reward funding, reward accounting, the
/// settlement of expired positions, and claims. See `IStakePool` for the concepts.
/// @dev Each pool defines the weights of its positions, the order in which they expire, and how much of the reward
/// stream it pays. The invariants and design decisions are in `docs/specification/token-and-staking.md`.
abstract contract StakePool is IStakePool, ReentrancyGuardTransient {
    using Accrual for Accrual.State;
    using SafeERC20 for IERC20;
    using WeekHistory for WeekHistory.Knot[];

    /// @dev The stored state of a staking position. The position earns from the Unix time `from` until `to`, which is 0
    /// until the end of its earning period is recorded. The reward and integral fields are snapshots of the pool's two
    /// accumulators (see `Accrual`) at those times. A claim sets `rewardFrom` to `rewardTo`, so that the reward cannot
    /// be claimed again. The inheriting pool defines the meaning of `class` and `state`.
    struct Stake {
        address owner;
        uint40 from;
        uint40 to;
        uint8 class;
        uint8 state;
        uint128 rewardFrom;
        uint128 integralFrom;
        uint128 rewardTo;
        uint128 integralTo;
    }

    /// @notice The maximum number of expired positions that any call other than `poke` settles.
    uint256 public constant MAX_STEPS = 100;

    /// @notice The COS token, in which rewards are paid.
    IERC20 public immutable COS;
    /// @notice The ecosystem vault, which funds the rewards and receives back the undistributed part.
    address public immutable ECOSYSTEM;

    /// @inheritdoc IStakePool
    uint256 public lastPosition;
    /// @inheritdoc IStakePool
    uint256 public paid;
    Accrual.State internal _accrual;
    mapping(uint256 position => Stake) internal _stakes;

    /// @dev Reverts with `NotAContract` if any of the addresses has no code.
    /// @param cos The COS token.
    /// @param ecosystem The vault that funds the rewards.
    constructor(IERC20 cos, address ecosystem) {
        if (address(cos).code.length == 0) revert NotAContract(address(cos));
        if (ecosystem.code.length == 0) revert NotAContract(ecosystem);
        COS = cos;
        ECOSYSTEM = ecosystem;
        _accrual.syncedAt = uint40(block.timestamp);
    }

    /// @inheritdoc IFundable
    function fund(uint256 amount, uint64 newEnd) external nonReentrant {
        // Check
        if (msg.sender != ECOSYSTEM) revert NotEcosystem(msg.sender, ECOSYSTEM);
        _sync();

        // Interaction: this precedes the effects to measure the received amount. `nonReentrant` prevents reentry.
        uint256 before = COS.balanceOf(address(this));
        COS.safeTransferFrom(msg.sender, address(this), amount);
        uint256 received = COS.balanceOf(address(this)) - before;

        // Effect
        _accrual.fund(received, newEnd);
        emit Funded(received, _accrual.rate, newEnd, _accrual.undistributed);
    }

    /// @inheritdoc IStakePool
    function sweepUndistributed() external nonReentrant {
        // Check
        _sync();
        if (_accrual.undistributed == 0) revert NothingToSweep();

        // Effect
        uint256 amount = _accrual.takeUndistributed();
        emit UndistributedSwept(amount);

        // Interaction
        COS.safeTransfer(ECOSYSTEM, amount);
    }

    /// @inheritdoc IRevenuePool
    function sync() external {
        _sync();
    }

    /// @inheritdoc IStakePool
    function poke(uint256 maxSteps) external returns (bool done) {
        return _walk(maxSteps) == 0;
    }

    /// @inheritdoc IStakePool
    function claim(uint256 position, address to) external nonReentrant returns (uint256 reward) {
        // Check
        Stake storage stake = _stakeOfCaller(position);
        if (to == address(0)) revert ZeroReceiver();
        uint256 end = _endOf(stake);
        if (block.timestamp < end) revert NotEnded(block.timestamp, end);
        if (stake.to == 0) _sync();
        reward = Accrual.earned(_weightOf(position), stake.rewardFrom, stake.rewardTo);
        if (reward == 0) revert NothingToClaim(position);

        // Effect
        stake.rewardFrom = stake.rewardTo;
        paid += reward;
        emit RewardClaimed(position, to, reward);

        // Interaction
        COS.safeTransfer(to, reward);
    }

    /// @inheritdoc IRevenuePool
    function integralAt(uint256 week) external view returns (uint256 value) {
        _requireReached(week);
        (value, ) = _accrual.knots.at(week);
    }

    /// @inheritdoc IRevenuePool
    function idleAt(uint256 week) external view returns (uint256 value) {
        _requireReached(week);
        (, value) = _accrual.knots.at(week);
    }

    /// @inheritdoc IRevenuePool
    function integral() external view returns (uint256) {
        return _accrual.integral;
    }

    /// @inheritdoc IRevenuePool
    function syncedAt() external view returns (uint64) {
        return _accrual.syncedAt;
    }

    /// @inheritdoc IRevenuePool
    function earningPeriodOf(uint256 position) external view returns (EarningPeriod memory) {
        Stake storage stake = _stakeOf(position);
        return
            EarningPeriod({
                owner: stake.owner,
                weight: _weightOf(position),
                from: stake.from,
                to: stake.to,
                integralFrom: stake.integralFrom,
                integralTo: stake.integralTo
            });
    }

    /// @inheritdoc IStakePool
    function rewardOf(uint256 position) external view returns (uint256) {
        Stake storage stake = _stakeOf(position);
        uint256 end = stake.to == 0 ? _accrual.rewardPerWeight : stake.rewardTo;
        return Accrual.earned(_weightOf(position), stake.rewardFrom, end);
    }

    /// @inheritdoc IStakePool
    function endOf(uint256 position) external view returns (uint64) {
        return uint64(_endOf(_stakeOf(position)));
    }

    /// @inheritdoc IStakePool
    function totalWeight() external view returns (uint256) {
        return _accrual.weight;
    }

    /// @inheritdoc IStakePool
    function rewardRate() external view returns (uint256) {
        return _accrual.rate;
    }

    /// @inheritdoc IStakePool
    function emissionEnd() external view returns (uint64) {
        return _accrual.emissionEnd;
    }

    /// @inheritdoc IStakePool
    function undistributed() external view returns (uint256) {
        return _accrual.undistributed;
    }

    /// @inheritdoc IStakePool
    function emitted() external view returns (uint256) {
        return _accrual.funded - _accrual.undistributed - _accrual.unelapsed();
    }

    /// @inheritdoc IStakePool
    function funded() external view returns (uint256) {
        return _accrual.funded;
    }

    /// @inheritdoc IStakePool
    function paidRate() public view returns (uint256) {
        (uint256 rate, uint256 weight) = (_accrual.rate, _accrual.weight);
        return rate == 0 || weight == 0 ? 0 : _paidOf(rate, weight);
    }

    /// @dev Opens a position that starts earning now. The pool must be synced first, and the caller must make
    /// `_weightOf` return `weight` for the new position.
    function _open(address owner, uint8 class, uint256 weight) internal returns (uint256 position) {
        position = ++lastPosition;
        Stake storage stake = _stakes[position];
        (stake.owner, stake.from, stake.class) = (owner, uint40(block.timestamp), class);
        (stake.rewardFrom, stake.integralFrom) = (_accrual.rewardPerWeight, _accrual.integral);
        _accrual.weight += uint112(weight);
    }

    /// @dev Ends a position's earning period at the time of the pool's last accounting update (`syncedAt`), and removes
    /// its weight from the pool.
    function _endEarningPeriod(uint256 position, Stake storage stake) internal virtual {
        uint256 weight = _weightOf(position);
        uint64 at = _accrual.syncedAt;
        uint128 rewardTo = _accrual.rewardPerWeight;
        stake.to = uint40(at);
        (stake.rewardTo, stake.integralTo) = (rewardTo, _accrual.integral);
        _accrual.weight -= uint112(weight);
        emit EarningPeriodEnded(position, at, Accrual.earned(weight, stake.rewardFrom, rewardTo));
    }

    function _sync() internal {
        uint256 waiting = _walk(MAX_STEPS);
        if (waiting != 0) revert PokeFirst(waiting, MAX_STEPS);
    }

    function _stakeOf(uint256 position) internal view returns (Stake storage stake) {
        stake = _stakes[position];
        if (stake.owner == address(0)) revert UnknownPosition(position);
    }

    function _stakeOfCaller(uint256 position) internal view returns (Stake storage stake) {
        stake = _stakeOf(position);
        if (msg.sender != stake.owner) revert NotPositionOwner(msg.sender, stake.owner);
    }

    function _requireEmission(uint64 minEmissionEnd) internal view {
        uint64 end = _accrual.emissionEnd;
        if (end < minEmissionEnd) revert EmissionEndsTooEarly(end, minEmissionEnd);
    }

    /// @dev Returns the next position to expire and its expiry time. The position is 0 if there is none.
    function _nextEnd() internal view virtual returns (uint256 position, uint256 end);

    /// @dev Removes `position`, which must be the one that `_nextEnd` returned, from the expiry queue.
    function _dequeue(uint256 position) internal virtual;

    /// @dev Returns the Unix time at which a position expires, or `type(uint64).max` if it has no expiry yet. A slash
    /// does not change this time.
    function _endOf(Stake storage stake) internal view virtual returns (uint256);

    /// @dev Returns the weight that a position has while it earns. Implementations must return the same value after the
    /// earning period ends, because claims are computed from it.
    function _weightOf(uint256 position) internal view virtual returns (uint256);

    /// @dev Returns how much of the reward stream's `rate` is paid to positions when their total weight is `weight`, in
    /// wei of COS per second. It is never called with a zero argument.
    function _paidOf(uint256 rate, uint256 weight) internal view virtual returns (uint256);

    /// @dev Settles up to `maxSteps` expired positions in order of expiry, and returns the ID of the first expired
    /// position that is still unsettled. If there is none, it advances the accounting to the current time and returns
    /// 0.
    function _walk(uint256 maxSteps) private returns (uint256) {
        (uint256 position, uint256 end) = _nextEnd();
        for (uint256 step = 0; position != 0 && end <= block.timestamp; ++step) {
            if (step == maxSteps) return position;
            _dequeue(position);
            Stake storage stake = _stakes[position];
            // A slashed position has already stopped earning, so it only needs to be removed from the queue.
            if (stake.to == 0) {
                _accrual.advance(end, paidRate());
                _endEarningPeriod(position, stake);
            }
            (position, end) = _nextEnd();
        }
        _accrual.advance(block.timestamp, paidRate());
        return 0;
    }

    function _requireReached(uint256 week) private view {
        uint256 synced = _accrual.syncedAt / WEEK_SECONDS;
        if (week > synced) revert WeekNotReached(week, synced);
    }
}
