// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Payouts} from "../token/Payouts.sol";
import {INTEGRAL_SCALE, WEEK_SECONDS, IRevenuePool, EarningPeriod} from "./IRevenuePool.sol";
import {IRevenueSplitter, Pool, Shares, SplitterParams} from "./IRevenueSplitter.sol";

/// @title RevenueSplitter
/// @notice Divides the platform's revenue among game developers, the treasury and the stakers of both pools. See
/// `IRevenueSplitter` for how revenue periods and claims work.
/// @dev The formulas, invariants and design decisions are in `docs/specification/token-and-staking.md`.
contract RevenueSplitter is IRevenueSplitter, AccessManaged, Payouts {
    using SafeERC20 for IERC20;

    /// @dev The share of the stakers' revenue that goes to the BNB staking pool, in basis points. `bps` applies before
    /// the revenue period `from`, and `next` applies from that period on.
    struct NodeShare {
        uint16 bps;
        uint16 next;
        uint64 from;
    }

    /// @notice The maximum number of revenue periods that one call of `claim` finalizes.
    uint256 public constant MAX_CLOSED_BY_CLAIM = 100;
    uint256 private constant BPS = 10_000;
    /// @dev The maximum amount of one token that can be credited and not yet paid out. This also bounds the amount that
    /// streams in any revenue period, which keeps `prefixOf` from overflowing.
    uint256 private constant MAX_OUTSTANDING = type(uint128).max;

    /// @inheritdoc IRevenueSplitter
    IRevenuePool public immutable NODE_POOL;
    /// @inheritdoc IRevenueSplitter
    IRevenuePool public immutable COS_POOL;

    /// @inheritdoc IRevenueSplitter
    address public treasury;
    NodeShare private _nodeShare;

    /// @inheritdoc IRevenueSplitter
    mapping(address token => bool) public isTokenAllowed;
    /// @inheritdoc IRevenueSplitter
    mapping(address token => uint256) public outstanding;
    /// @inheritdoc IRevenueSplitter
    mapping(address token => uint256) public treasuryDue;
    /// @inheritdoc IRevenueSplitter
    mapping(Pool pool => mapping(address token => uint256)) public openEpoch;
    /// @inheritdoc IRevenueSplitter
    mapping(Pool pool => mapping(address token => mapping(uint256 epoch => uint256))) public prefixOf;
    /// @inheritdoc IRevenueSplitter
    mapping(Pool pool => mapping(uint256 position => mapping(address token => uint256))) public claimed;
    /// @dev The amounts of a token that stream to the two pools during a revenue period, indexed by `Pool`. They share
    /// a storage slot, so `credit` updates only one slot for both.
    mapping(address token => mapping(uint256 epoch => uint128[2])) private _streams;

    /// @notice Deploys the splitter for the two staking pools.
    /// @dev Reverts with `NotAContract`, `ZeroTreasury` or `NodeShareOutOfRange` if a parameter is invalid.
    /// @param authority The `AccessManager` that controls the restricted functions.
    /// @param nodePool The BNB staking pool.
    /// @param cosPool The COS staking pool.
    /// @param params The initial settings. See `SplitterParams`.
    constructor(
        address authority,
        IRevenuePool nodePool,
        IRevenuePool cosPool,
        SplitterParams memory params
    ) AccessManaged(authority) {
        // Check
        _requireContract(authority);
        _requireContract(address(nodePool));
        _requireContract(address(cosPool));

        // Effect
        NODE_POOL = nodePool;
        COS_POOL = cosPool;
        _setTreasury(params.treasury);
        _setNodeShare(params.nodeShareBps, _currentEpoch());
        for (uint256 i = 0; i < params.tokens.length; ++i) _setTokenAllowed(params.tokens[i], true);
    }

    /// @inheritdoc IRevenueSplitter
    function credit(
        bytes32 source,
        address token,
        uint256 amount,
        Shares calldata shares
    ) external payable nonReentrant restricted {
        // Check
        if (!isTokenAllowed[token]) revert TokenNotAllowed(token);
        uint256 whole = uint256(shares.developerBps) + shares.stakersBps + shares.treasuryBps;
        if (whole != BPS) revert SharesNotWhole(whole, BPS);
        if (shares.developer == address(0) && shares.developerBps != 0) revert DeveloperMissing(shares.developerBps);
        uint256 value = token == BNB ? amount : 0;
        if (msg.value != value) revert WrongValue(msg.value, value);

        // Interaction: this precedes the effects to measure the received amount. `nonReentrant` prevents reentry.
        uint256 received = token == BNB ? msg.value : _pull(IERC20(token), amount);
        if (received == 0) revert NothingReceived(token);

        // Effect
        _divide(source, token, received, shares);
    }

    /// @inheritdoc IRevenueSplitter
    function closeEpoch(Pool pool, address token, uint256 max) external returns (uint256 open) {
        IRevenuePool target = _poolOf(pool);
        target.sync();
        uint256 end = Math.saturatingAdd(openEpoch[pool][token], max);
        return _close(pool, target, token, Math.min(end, _currentEpoch()));
    }

    /// @inheritdoc IRevenueSplitter
    function claim(
        Pool pool,
        uint256 position,
        address token,
        address to
    ) external nonReentrant returns (uint256 amount) {
        IRevenuePool target = _poolOf(pool);
        target.sync();

        // Check
        EarningPeriod memory period = target.earningPeriodOf(position);
        if (msg.sender != period.owner) revert NotPositionOwner(msg.sender, period.owner);
        if (to == address(0)) revert ZeroReceiver();
        if (period.to == 0) (period.to, period.integralTo) = (uint64(block.timestamp), target.integral());

        // Effect
        uint256 needed = period.to / WEEK_SECONDS;
        uint256 open = openEpoch[pool][token];
        if (open < needed) open = _close(pool, target, token, Math.min(needed, open + MAX_CLOSED_BY_CLAIM));
        if (open < needed) revert EpochsOpen(open, needed);
        uint256 earned = _earned(pool, target, token, period);
        amount = earned - claimed[pool][position][token];
        claimed[pool][position][token] = earned;
        emit RevenueClaimed(pool, position, token, to, amount);

        // Interaction
        _transferOut(token, to, amount);
    }

    /// @inheritdoc IRevenueSplitter
    function payTreasury(address token) external nonReentrant returns (uint256 amount) {
        // Effect
        amount = treasuryDue[token];
        treasuryDue[token] = 0;
        emit TreasuryPaid(treasury, token, amount);

        // Interaction
        _transferOut(token, treasury, amount);
    }

    /// @inheritdoc IRevenueSplitter
    function setTokenAllowed(address token, bool allowed) external restricted {
        _setTokenAllowed(token, allowed);
    }

    /// @inheritdoc IRevenueSplitter
    function setNodeShare(uint16 bps) external restricted {
        _setNodeShare(bps, _currentEpoch() + 1);
    }

    /// @inheritdoc IRevenueSplitter
    function setTreasury(address newTreasury) external restricted {
        _setTreasury(newTreasury);
    }

    /// @inheritdoc IRevenueSplitter
    function nodeShareBps(uint256 epoch) public view returns (uint256) {
        NodeShare memory share = _nodeShare;
        return epoch < share.from ? share.bps : share.next;
    }

    /// @inheritdoc IRevenueSplitter
    function streamOf(Pool pool, address token, uint256 epoch) external view returns (uint256) {
        return _streams[token][epoch][uint256(pool)];
    }

    /// @dev Pays a developer, a staker or the treasury, and subtracts the amount from `outstanding`. Reverts with
    /// `NothingOwed` if the amount is zero.
    function _transferOut(address token, address to, uint256 amount) internal override {
        if (amount == 0) revert NothingOwed(token);
        outstanding[token] -= amount;
        super._transferOut(token, to, amount);
    }

    /// @dev Transfers `amount` of `token` from the caller and returns the increase in this contract's balance, which is
    /// smaller than `amount` if the token charges a transfer fee.
    function _pull(IERC20 token, uint256 amount) private returns (uint256) {
        uint256 before = token.balanceOf(address(this));
        token.safeTransferFrom(msg.sender, address(this), amount);
        return token.balanceOf(address(this)) - before;
    }

    function _divide(bytes32 source, address token, uint256 amount, Shares calldata shares) private {
        uint256 total = outstanding[token] + amount;
        if (total > MAX_OUTSTANDING) revert OutstandingTooLarge(total, MAX_OUTSTANDING);
        outstanding[token] = total;

        uint256 epoch = _currentEpoch();
        uint256 developerPart = Math.mulDiv(amount, shares.developerBps, BPS);
        uint256 treasuryPart = Math.mulDiv(amount, shares.treasuryBps, BPS);
        uint256 pledges = amount - developerPart - treasuryPart;
        uint256 nodes = Math.mulDiv(pledges, nodeShareBps(epoch), BPS);
        pledges -= nodes;

        _owe(shares.developer, token, developerPart);
        if (treasuryPart != 0) treasuryDue[token] += treasuryPart;
        uint128[2] storage streams = _streams[token][epoch + 1];
        // The casts are safe because both amounts are part of `outstanding`, which is limited to 128 bits above.
        (streams[0], streams[1]) = (streams[0] + uint128(nodes), streams[1] + uint128(pledges));
        emit RevenueCredited(source, token, shares.developer, epoch, developerPart, treasuryPart, nodes, pledges);
    }

    /// @dev Finalizes a pool's open revenue periods for `token`, up to but not including `end`, and returns the first
    /// period that remains open. Revenue that streamed while the pool had no weight is carried over to the next period.
    /// The periods must have ended, and the pool must be synced.
    function _close(Pool pool, IRevenuePool target, address token, uint256 end) private returns (uint256 epoch) {
        epoch = openEpoch[pool][token];
        if (epoch == 0) revert TokenNeverAllowed(token);
        uint256 prefix = prefixOf[pool][token][epoch];
        for (; epoch < end; ++epoch) {
            uint256 amount = _streams[token][epoch][uint256(pool)];
            uint256 rolled = 0;
            if (amount != 0) {
                uint256 idle = target.idleAt(epoch + 1) - target.idleAt(epoch);
                rolled = Math.mulDiv(amount, idle, WEEK_SECONDS);
                if (rolled != 0) _streams[token][epoch + 1][uint256(pool)] += uint128(rolled);
                prefix += amount * (target.integralAt(epoch + 1) - target.integralAt(epoch));
            }
            prefixOf[pool][token][epoch + 1] = prefix;
            emit EpochClosed(pool, token, epoch, amount, rolled);
        }
        openEpoch[pool][token] = epoch;
    }

    /// @dev Returns the total amount of `token` that a position earned during `period`, rounded down. This includes
    /// amounts that were already claimed.
    function _earned(
        Pool pool,
        IRevenuePool target,
        address token,
        EarningPeriod memory period
    ) private view returns (uint256) {
        uint256 until = _paidPerWeight(pool, target, token, period.to, period.integralTo);
        uint256 since = _paidPerWeight(pool, target, token, period.from, period.integralFrom);
        return Math.mulDiv(period.weight, until - since, INTEGRAL_SCALE * WEEK_SECONDS);
    }

    /// @dev Returns the cumulative revenue per unit of weight at `timestamp`, scaled by `INTEGRAL_SCALE * WEEK_SECONDS`
    /// like `prefixOf`. All earlier revenue periods must be finalized, and `integral` must be the pool's integral (see
    /// `IRevenuePool`) at `timestamp`.
    function _paidPerWeight(
        Pool pool,
        IRevenuePool target,
        address token,
        uint256 timestamp,
        uint256 integral
    ) private view returns (uint256 sum) {
        uint256 epoch = timestamp / WEEK_SECONDS;
        sum = prefixOf[pool][token][epoch];
        uint256 amount = _streams[token][epoch][uint256(pool)];
        if (amount != 0) sum += amount * (integral - target.integralAt(epoch));
    }

    function _setTokenAllowed(address token, bool allowed) private {
        if (allowed && token != BNB) _requireContract(token);
        if (allowed && openEpoch[Pool.Node][token] == 0) {
            // Earlier periods need no finalizing, because a new token's revenue streams from the next period on.
            openEpoch[Pool.Node][token] = _currentEpoch();
            openEpoch[Pool.COS][token] = _currentEpoch();
        }
        isTokenAllowed[token] = allowed;
        emit TokenAllowed(token, allowed);
    }

    function _setNodeShare(uint16 bps, uint256 from) private {
        if (bps > BPS) revert NodeShareOutOfRange(bps, BPS);
        uint16 current = uint16(nodeShareBps(_currentEpoch()));
        _nodeShare = NodeShare(current, bps, uint64(from));
        emit NodeShareSet(bps, from);
    }

    function _setTreasury(address newTreasury) private {
        if (newTreasury == address(0)) revert ZeroTreasury();
        treasury = newTreasury;
        emit TreasurySet(newTreasury);
    }

    function _requireContract(address account) private view {
        if (account.code.length == 0) revert NotAContract(account);
    }

    function _poolOf(Pool pool) private view returns (IRevenuePool) {
        return pool == Pool.Node ? NODE_POOL : COS_POOL;
    }

    function _currentEpoch() private view returns (uint256) {
        return block.timestamp / WEEK_SECONDS;
    }
}
