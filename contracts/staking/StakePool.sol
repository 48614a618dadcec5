// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {IFundable} from "../token/IFundable.sol";
import {IRevenuePool, Span, WEEK_SECONDS} from "./IRevenuePool.sol";
import {IStakePool} from "./IStakePool.sol";
import {Accrual} from "./libraries/Accrual.sol";
import {WeekHistory} from "./libraries/WeekHistory.sol";

/// @title StakePool
/// @notice See `IStakePool` and `DESIGN.md`. Each pool defines the order of endings, the weights, and the part
/// of the stream that it pays.
abstract contract StakePool is IStakePool, ReentrancyGuardTransient {
    using Accrual for Accrual.State;
    using SafeERC20 for IERC20;
    using WeekHistory for WeekHistory.Knot[];

    /// @dev `to` is 0 while the position has weight. `class` and `state` belong to the pool. A claim raises
    /// `rewardFrom` to `rewardTo`.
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

    /// @notice Maximum number of spans that a call other than `poke` ends.
    uint256 public constant MAX_STEPS = 100;

    /// @notice Token of the rewards.
    IERC20 public immutable COS;
    /// @notice Vault that funds the pool.
    address public immutable ECOSYSTEM;

    /// @inheritdoc IStakePool
    uint256 public lastPosition;
    /// @inheritdoc IStakePool
    uint256 public paid;
    Accrual.State internal _accrual;
    mapping(uint256 position => Stake) internal _stakes;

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

        // Interaction: comes first, because it determines the received amount; the guard blocks reentrancy.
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
    function spanOf(uint256 position) external view returns (Span memory) {
        Stake storage stake = _stakeOf(position);
        return
            Span({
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

    /// @dev Opens a position now; the pool must be synced. The caller stores `weight` for `_weightOf`.
    function _open(address owner, uint8 class, uint256 weight) internal returns (uint256 position) {
        position = ++lastPosition;
        Stake storage stake = _stakes[position];
        (stake.owner, stake.from, stake.class) = (owner, uint40(block.timestamp), class);
        (stake.rewardFrom, stake.integralFrom) = (_accrual.rewardPerWeight, _accrual.integral);
        _accrual.weight += uint112(weight);
    }

    /// @dev Ends the span of a position with weight at the time of the last sync.
    function _endSpan(uint256 position, Stake storage stake) internal virtual {
        uint256 weight = _weightOf(position);
        uint64 at = _accrual.syncedAt;
        uint128 rewardTo = _accrual.rewardPerWeight;
        stake.to = uint40(at);
        (stake.rewardTo, stake.integralTo) = (rewardTo, _accrual.integral);
        _accrual.weight -= uint112(weight);
        emit SpanEnded(position, at, Accrual.earned(weight, stake.rewardFrom, rewardTo));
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

    /// @dev The next position to end, and its end; position 0 if there is none.
    function _nextEnd() internal view virtual returns (uint256 position, uint256 end);

    /// @dev Removes the position that `_nextEnd` returned from the queue.
    function _dequeue(uint256 position) internal virtual;

    /// @dev Regular end of the position, as if never slashed; the largest uint64 if it is open-ended.
    function _endOf(Stake storage stake) internal view virtual returns (uint256);

    /// @dev Weight of a position in its span, also after it has ended.
    function _weightOf(uint256 position) internal view virtual returns (uint256);

    /// @dev Part of the stream's `rate` that positions of the total `weight` share; neither is zero.
    function _paidOf(uint256 rate, uint256 weight) internal view virtual returns (uint256);

    /// @dev Ends up to `maxSteps` spans that are over. Returns the first one left, or 0.
    function _walk(uint256 maxSteps) private returns (uint256) {
        (uint256 position, uint256 end) = _nextEnd();
        for (uint256 step = 0; position != 0 && end <= block.timestamp; ++step) {
            if (step == maxSteps) return position;
            _dequeue(position);
            Stake storage stake = _stakes[position];
            // A slash has already ended the span: only dequeue it.
            if (stake.to == 0) {
                _accrual.advance(end, paidRate());
                _endSpan(position, stake);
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
