// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Votes} from "@openzeppelin/contracts/governance/utils/Votes.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {DoubleEndedQueue} from "@openzeppelin/contracts/utils/structs/DoubleEndedQueue.sol";
import {Time} from "@openzeppelin/contracts/utils/types/Time.sol";
import {Permit, Permits} from "../qsc/libraries/Permits.sol";
import {YearlyRate} from "../token/libraries/YearlyRate.sol";
import {COSStakingParams, ICOSStaking} from "./ICOSStaking.sol";
import {StakePool} from "./StakePool.sol";
import {Accrual} from "./libraries/Accrual.sol";

/// @title COSStaking
/// @notice Locks COS in exchange for COS rewards and voting power. See `ICOSStaking` for how lock periods, weights and
/// votes work.
/// @dev Positions with the same lock period expire in the order in which they were opened, so each lock period has its
/// own queue. The next position to expire is always at the head of one of them. The invariants and design decisions are
/// in `docs/specification/token-and-staking.md`.
contract COSStaking is ICOSStaking, StakePool, Votes {
    using DoubleEndedQueue for DoubleEndedQueue.Bytes32Deque;
    using Permits for Permit;
    using SafeERC20 for IERC20;

    struct Term {
        uint64 length;
        uint64 multiplierBps;
        DoubleEndedQueue.Bytes32Deque queue;
    }

    /// @dev The staked amount of a position, in wei of COS, and its reward weight. Both stay stored after a withdrawal,
    /// because an expired position can be withdrawn before it is settled, and settling it reads them.
    struct Lot {
        uint96 amount;
        uint128 weight;
        bool withdrawn;
    }

    /// @dev An account's totals, in wei of COS. `staked` is all COS that the account has staked and not withdrawn.
    /// `voting` is the part of `staked` that still carries voting power.
    struct Holding {
        uint128 staked;
        uint128 voting;
    }

    /// @notice The maximum number of lock periods.
    uint256 public constant MAX_TERMS = 8;
    /// @dev The weight multiplier of a lock period, in basis points, is `10_000 + SLOPE_BPS * length / SLOPE_SECONDS`,
    /// where `length` is the lock period in seconds.
    uint256 private constant SLOPE_BPS = 30_000;
    uint256 private constant SLOPE_SECONDS = 730 days;
    uint256 private constant BPS = 10_000;
    /// @dev The largest amount of a single position, in wei of COS. It exceeds the COS supply, and is small enough that
    /// sums of weights cannot overflow.
    uint256 private constant MAX_AMOUNT = type(uint96).max;
    /// @dev The longest allowed lock period (six years), which limits the weight multiplier to 10x.
    uint256 private constant MAX_TERM_SECONDS = 2_190 days;
    uint256 private constant OPEN_ENDED = type(uint64).max;

    /// @notice The smallest stake, in wei of COS.
    uint256 public immutable MINIMUM;
    /// @notice The number of seconds between `leave` and the earliest withdrawal of a flexible position.
    uint64 public immutable COOLDOWN_SECONDS;
    /// @notice The cap on the pool's rewards per 365 days, in basis points of `totalEarning`.
    uint256 public immutable MAX_YEARLY_BPS;

    /// @inheritdoc ICOSStaking
    uint128 public totalStaked;
    /// @inheritdoc ICOSStaking
    uint128 public totalEarning;
    mapping(address account => Holding) private _holdings;
    mapping(uint256 position => Lot) private _lots;
    Term[] private _terms;

    /// @notice Deploys the pool. Each lock period is given a multiplier of `10_000 + 30_000 * length / 730 days` basis
    /// points, which is 1x for flexible staking and 4x for two years.
    /// @dev Reverts with `NotAContract`, `MinimumTooLow`, `TermCountOutOfRange`, `TermsNotAscending` or `TermTooLong`
    /// if a parameter is invalid. Nothing can be changed after deployment.
    /// @param cos The COS token, which is both staked and paid as the reward.
    /// @param ecosystem The vault that funds the rewards.
    /// @param params The remaining settings. See `COSStakingParams`.
    constructor(
        IERC20 cos,
        address ecosystem,
        COSStakingParams memory params
    ) StakePool(cos, ecosystem) EIP712("COSStaking", "1") {
        uint256 count = params.termSeconds.length;
        if (params.minimum < Accrual.MIN_WEIGHT) revert MinimumTooLow(params.minimum, Accrual.MIN_WEIGHT);
        if (count == 0 || count > MAX_TERMS) revert TermCountOutOfRange(count, 1, MAX_TERMS);
        MINIMUM = params.minimum;
        COOLDOWN_SECONDS = params.cooldownSeconds;
        MAX_YEARLY_BPS = params.maxYearlyBps;
        for (uint256 i = 0; i < count; ++i) {
            uint64 length = params.termSeconds[i];
            if (i != 0 && length <= params.termSeconds[i - 1]) revert TermsNotAscending(i, length);
            if (length > MAX_TERM_SECONDS) revert TermTooLong(length, MAX_TERM_SECONDS);
            Term storage terms = _terms.push();
            terms.length = length;
            terms.multiplierBps = uint64(BPS + Math.mulDiv(SLOPE_BPS, length, SLOPE_SECONDS));
        }
    }

    /// @inheritdoc ICOSStaking
    function pledgeWithPermit(
        uint256 term,
        uint256 amount,
        uint64 minEmissionEnd,
        Permit calldata permit
    ) external returns (uint256 position) {
        permit.approve(COS, amount);
        return pledge(term, amount, minEmissionEnd);
    }

    /// @inheritdoc ICOSStaking
    function pledge(
        uint256 term,
        uint256 amount,
        uint64 minEmissionEnd
    ) public nonReentrant returns (uint256 position) {
        // Check
        _sync();
        Term storage terms = _term(term);
        if (amount < MINIMUM) revert PledgeBelowMinimum(amount, MINIMUM);
        if (amount > MAX_AMOUNT) revert PledgeAboveLimit(amount, MAX_AMOUNT);
        _requireEmission(minEmissionEnd);

        // Effect
        uint256 weight = Math.mulDiv(amount, terms.multiplierBps, BPS);
        position = _open(msg.sender, uint8(term), weight);
        _lots[position] = Lot(uint96(amount), uint128(weight), false);
        if (terms.length != 0) terms.queue.pushBack(bytes32(position));
        totalStaked += uint128(amount);
        totalEarning += uint128(amount);
        Holding storage holding = _holdings[msg.sender];
        holding.staked += uint128(amount);
        holding.voting += uint128(amount);
        _transferVotingUnits(address(0), msg.sender, amount);
        emit Pledged(position, msg.sender, term, amount, weight, uint64(_endOf(_stakes[position])));
        if (delegates(msg.sender) == address(0)) _delegate(msg.sender, msg.sender);

        // Interaction
        COS.safeTransferFrom(msg.sender, address(this), amount);
    }

    /// @inheritdoc ICOSStaking
    function leave(uint256 position) external {
        // Check
        Stake storage stake = _stakeOfCaller(position);
        if (_terms[stake.class].length != 0) revert NoEarlyExit(position, _endOf(stake));
        if (stake.to != 0) revert AlreadyLeft(position, stake.to);
        _sync();

        // Effect
        _endEarningPeriod(position, stake);
        emit CooldownStarted(position, uint64(block.timestamp) + COOLDOWN_SECONDS);
    }

    /// @inheritdoc ICOSStaking
    function withdraw(uint256 position, address to) external nonReentrant returns (uint256 amount) {
        // Check
        Stake storage stake = _stakeOfCaller(position);
        if (to == address(0)) revert ZeroReceiver();
        Lot storage lot = _lots[position];
        if (lot.withdrawn) revert AlreadyWithdrawn(position);
        uint256 free = _freeAt(stake);
        if (block.timestamp < free) revert PledgeLocked(block.timestamp, free);

        // Effect
        amount = lot.amount;
        lot.withdrawn = true;
        totalStaked -= uint128(amount);
        _holdings[msg.sender].staked -= uint128(amount);
        if (stake.to == 0) _endVotes(msg.sender, amount);
        emit PledgeWithdrawn(position, to, amount);

        // Interaction
        COS.safeTransfer(to, amount);
    }

    /// @inheritdoc ICOSStaking
    function termCount() external view returns (uint256) {
        return _terms.length;
    }

    /// @inheritdoc ICOSStaking
    function termOf(uint256 term) external view returns (uint64 termSeconds, uint256 multiplierBps) {
        Term storage terms = _term(term);
        return (terms.length, terms.multiplierBps);
    }

    /// @inheritdoc ICOSStaking
    function termIndexOf(uint256 position) external view returns (uint256) {
        return _stakeOf(position).class;
    }

    /// @inheritdoc ICOSStaking
    function principalOf(uint256 position) external view returns (uint256) {
        _stakeOf(position);
        Lot storage lot = _lots[position];
        return lot.withdrawn ? 0 : lot.amount;
    }

    /// @inheritdoc ICOSStaking
    function stakedOf(address account) external view returns (uint256) {
        return _holdings[account].staked;
    }

    /// @inheritdoc ICOSStaking
    function withdrawableAt(uint256 position) external view returns (uint64) {
        return uint64(_freeAt(_stakeOf(position)));
    }

    /// @inheritdoc Votes
    function clock() public view override returns (uint48) {
        return Time.timestamp();
    }

    /// @inheritdoc Votes
    // solhint-disable-next-line func-name-mixedcase
    function CLOCK_MODE() public pure override returns (string memory) {
        return "mode=timestamp";
    }

    /// @dev Treats delegating to the zero address as delegating to oneself, so that staked COS always has a delegate.
    function _delegate(address account, address delegatee) internal override {
        super._delegate(account, delegatee == address(0) ? account : delegatee);
    }

    function _endEarningPeriod(uint256 position, Stake storage stake) internal override {
        super._endEarningPeriod(position, stake);
        Lot storage lot = _lots[position];
        totalEarning -= lot.amount;
        if (!lot.withdrawn) _endVotes(stake.owner, lot.amount);
    }

    function _dequeue(uint256 position) internal override {
        _terms[_stakes[position].class].queue.popFront();
    }

    /// @dev Returns the next position to expire and its expiry time, by comparing the heads of the lock periods'
    /// queues. In a tie, the shorter lock period comes first. The position is 0 if all queues are empty.
    function _nextEnd() internal view override returns (uint256 position, uint256 end) {
        end = type(uint256).max;
        for (uint256 i = 0; i < _terms.length; ++i) {
            DoubleEndedQueue.Bytes32Deque storage queue = _terms[i].queue;
            if (queue.empty()) continue;
            uint256 head = uint256(queue.front());
            uint256 headEnd = _endOf(_stakes[head]);
            if (headEnd < end) (position, end) = (head, headEnd);
        }
    }

    function _endOf(Stake storage stake) internal view override returns (uint256) {
        uint64 length = _terms[stake.class].length;
        if (length != 0) return stake.from + length;
        return stake.to == 0 ? OPEN_ENDED : stake.to;
    }

    function _weightOf(uint256 position) internal view override returns (uint256) {
        return _lots[position].weight;
    }

    function _paidOf(uint256 rate, uint256) internal view override returns (uint256) {
        return Math.min(rate, YearlyRate.interestDown(totalEarning, MAX_YEARLY_BPS));
    }

    /// @inheritdoc Votes
    function _getVotingUnits(address account) internal view override returns (uint256) {
        return _holdings[account].voting;
    }

    function _endVotes(address owner, uint256 amount) private {
        _holdings[owner].voting -= uint128(amount);
        _transferVotingUnits(owner, address(0), amount);
    }

    function _term(uint256 term) private view returns (Term storage) {
        if (term >= _terms.length) revert UnknownTerm(term, _terms.length);
        return _terms[term];
    }

    /// @dev Returns the Unix time from which a position's COS can be withdrawn. For a locked position, this is its
    /// expiry. For a flexible position, it is the end of the cooldown, or `OPEN_ENDED` until the owner calls `leave`.
    function _freeAt(Stake storage stake) private view returns (uint256) {
        uint256 end = _endOf(stake);
        if (_terms[stake.class].length != 0 || stake.to == 0) return end;
        return end + COOLDOWN_SECONDS;
    }
}
