// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC5313} from "@openzeppelin/contracts/interfaces/IERC5313.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Permit, Permits} from "../qsc/libraries/Permits.sol";
import {IConsumptionMining} from "./IConsumptionMining.sol";

/// @title ConsumptionMining
/// @notice See `IConsumptionMining` and `DESIGN.md`. Each sum of COS is held here, so the supply keeps it below 2^96.
contract ConsumptionMining is IConsumptionMining, ReentrancyGuardTransient {
    using Permits for Permit;
    using SafeERC20 for IERC20;

    struct ClosedDay {
        uint128 points;
        uint128 issue;
    }

    uint256 private constant MAX_COMMISSION_BPS = 1_000;
    uint256 private constant OPERATOR_BPS = 2_000;
    uint256 private constant BPS = 10_000;
    uint256 private constant DAY_SECONDS = 86_400;
    /// @dev Above every sum of locked tokens, so that sharing loses less than a wei.
    uint256 private constant SCALE = 2 ** 128;

    /// @notice Token of payments and commissions.
    IERC20 public immutable COS;
    /// @notice Commission of every programme, in basis points of a payment.
    uint256 public immutable COMMISSION_BPS;

    /// @inheritdoc IConsumptionMining
    mapping(address payee => mapping(bytes16 bill => uint256)) public paidOf;
    mapping(IERC20 token => Programme) private _programmes;
    mapping(IERC20 token => mapping(address holder => Account)) private _accounts;
    mapping(IERC20 token => mapping(uint256 day => ClosedDay)) private _days;

    constructor(IERC20 cos, uint256 commissionBps) {
        if (commissionBps == 0 || commissionBps > MAX_COMMISSION_BPS) {
            revert MiningCommissionOutOfRange(commissionBps, MAX_COMMISSION_BPS);
        }
        COS = cos;
        COMMISSION_BPS = commissionBps;
    }

    /// @inheritdoc IConsumptionMining
    function create(IERC20 token, address operator, uint128 dailyIssue, uint128 ceiling) external {
        // Check: COS has no owner, so no programme's tokens mix with the commissions.
        (bool answered, bytes memory owner) = address(token).staticcall(abi.encodeCall(IERC5313.owner, ()));
        if (!answered || keccak256(owner) != keccak256(abi.encode(msg.sender))) revert NotTokenOwner(msg.sender);
        Programme storage programme = _programmes[token];
        if (programme.operator != address(0)) revert ProgrammeExists(token);
        if (operator == address(0) || dailyIssue == 0 || ceiling == 0) revert IncompleteProgramme();

        // Effect
        (programme.operator, programme.dailyIssue, programme.ceiling) = (operator, dailyIssue, ceiling);
        emit ProgrammeCreated(token, operator, dailyIssue, ceiling);
    }

    /// @inheritdoc IConsumptionMining
    function fund(IERC20 token, uint128 amount, uint128 reserve) external {
        // Check
        (Programme storage programme, ) = _settle(token, msg.sender);
        if (msg.sender != programme.operator) revert NotProgrammeOperator(msg.sender, programme.operator);

        // Effect
        programme.funded += amount + reserve;
        programme.unmined += amount;
        programme.reserve += reserve;
        emit ProgrammeFunded(token, amount, reserve);

        // Interaction
        _take(token, amount + reserve);
    }

    /// @inheritdoc IConsumptionMining
    function payWithPermit(IERC20 token, address payee, uint96 amount, bytes16 bill, Permit calldata permit) external {
        permit.approve(COS, amount + commissionOf(token, amount));
        pay(token, payee, amount, bill);
    }

    /// @inheritdoc IConsumptionMining
    function claim(IERC20 token, bool acceptsFee) external {
        // Effect
        (, Account storage account) = _settle(token, msg.sender);
        uint256 amount = account.mined;
        account.mined = 0;
        emit MinedClaimed(token, msg.sender, amount);

        // Interaction
        _give(token, amount, acceptsFee);
    }

    /// @inheritdoc IConsumptionMining
    function lock(IERC20 token, uint128 amount) external {
        // Effect
        (Programme storage programme, Account storage account) = _settle(token, msg.sender);
        programme.locked += amount;
        account.locked += amount;
        emit MiningTokensLocked(token, msg.sender, amount);

        // Interaction
        _take(token, amount);
    }

    /// @inheritdoc IConsumptionMining
    function unlock(IERC20 token, uint128 amount, bool acceptsFee) external {
        // Check
        (Programme storage programme, Account storage account) = _settle(token, msg.sender);
        if (amount > account.locked) revert UnlockExceedsLocked(amount, account.locked);

        // Effect
        programme.locked -= amount;
        account.locked -= amount;
        emit MiningTokensUnlocked(token, msg.sender, amount);

        // Interaction
        _give(token, amount, acceptsFee);
    }

    /// @inheritdoc IConsumptionMining
    function collect(IERC20 token) external {
        // Check
        (, Account storage account) = _settle(token, msg.sender);
        uint256 amount = account.earned;
        if (amount == 0) revert NothingToTransfer();

        // Effect
        account.earned = 0;
        emit CommissionCollected(token, msg.sender, amount);

        // Interaction
        COS.safeTransfer(msg.sender, amount);
    }

    /// @inheritdoc IConsumptionMining
    function settle(
        IERC20 token,
        address holder
    ) external returns (Programme memory programme, Account memory account) {
        return _settle(token, holder);
    }

    /// @inheritdoc IConsumptionMining
    function pay(IERC20 token, address payee, uint96 amount, bytes16 bill) public {
        // Check
        if (amount == 0) revert NothingToTransfer();
        if (payee == address(this)) revert InvalidPayee(payee);

        // Effect
        uint96 commission = commissionOf(token, amount);
        if (commission != 0) _addPoints(token, payee, commission);
        if (bill != 0) paidOf[payee][bill] += amount;
        emit PaymentMade(msg.sender, payee, bill, token, amount, commission);

        // Interaction
        COS.safeTransferFrom(msg.sender, payee, amount);
        if (commission != 0) COS.safeTransferFrom(msg.sender, address(this), commission);
    }

    /// @inheritdoc IConsumptionMining
    function commissionOf(IERC20 token, uint96 amount) public view returns (uint96) {
        if (address(token) == address(0)) return 0;
        uint256 commission = (amount * COMMISSION_BPS) / BPS;
        return uint96(commission - (commission % 2));
    }

    function _addPoints(IERC20 token, address payee, uint96 commission) private {
        Programme storage programme = _openToday(token);
        if (programme.unmined == 0) revert NothingToMine(token);
        programme.points += commission;
        _convertPoints(token, msg.sender).points += commission / 2;
        _convertPoints(token, payee).points += commission / 2;
    }

    function _settle(
        IERC20 token,
        address holder
    ) private returns (Programme storage programme, Account storage account) {
        programme = _openToday(token);
        if (programme.operator == address(0)) revert UnknownProgramme(token);
        uint256 from = programme.settledAt;
        uint256 streamed = (programme.stream * (block.timestamp - from)) / (DAY_SECONDS - (from % DAY_SECONDS));
        programme.stream -= uint96(streamed);
        programme.settledAt = uint40(block.timestamp);
        _share(token, programme, streamed);

        account = _convertPoints(token, holder);
        account.earned += uint128((account.locked * (programme.earnedPerLocked - account.earnedPerLocked)) / SCALE);
        account.earnedPerLocked = programme.earnedPerLocked;
    }

    /// @dev Advances a programme to today's first second, unless it is there. Every payment does, so no day but the open
    /// one can have points, and any pause takes one step.
    function _openToday(IERC20 token) private returns (Programme storage programme) {
        programme = _programmes[token];
        (uint256 day, uint256 today) = (programme.settledAt / DAY_SECONDS, block.timestamp / DAY_SECONDS);
        if (day == today) return programme;
        uint96 next = _closeDay(token, programme, day);
        uint96 stream = today == day + 1 ? next : 0;
        _share(token, programme, programme.stream + next - stream);
        (programme.settledAt, programme.points, programme.stream) = (uint40(today * DAY_SECONDS), 0, stream);
    }

    /// @dev Fixes a day's issue, credits the operator, and returns the COS that stream on the day after it.
    function _closeDay(IERC20 token, Programme storage programme, uint256 day) private returns (uint96) {
        (uint256 points, uint256 unmined) = (programme.points, programme.unmined);
        if (points == 0) return 0;
        uint256 issue = Math.min((points * programme.ceiling) / 1e18, Math.min(programme.dailyIssue, unmined));
        uint256 released = (programme.reserve * issue) / unmined;
        uint256 kept = (points * OPERATOR_BPS) / BPS;
        _days[token][day] = ClosedDay(uint128(points), uint128(issue));
        programme.unmined -= uint128(issue);
        programme.reserve -= uint128(released);
        Account storage operator = _accounts[token][programme.operator];
        operator.mined += uint128(released);
        operator.earned += uint128(kept);
        emit MiningDayClosed(token, day, points, issue, released);
        return uint96(points - kept);
    }

    function _share(IERC20 token, Programme storage programme, uint256 streamed) private {
        if (programme.locked == 0) _accounts[token][programme.operator].earned += uint128(streamed);
        else programme.earnedPerLocked += (streamed * SCALE) / programme.locked;
    }

    /// @dev Turns an account's points of a past day into tokens. The programme's open day must be today.
    function _convertPoints(IERC20 token, address holder) private returns (Account storage account) {
        account = _accounts[token][holder];
        uint256 today = block.timestamp / DAY_SECONDS;
        if (account.day == today) return account;
        if (account.points != 0) {
            ClosedDay storage closed = _days[token][account.day];
            account.mined += uint128((uint256(account.points) * closed.issue) / closed.points);
        }
        (account.day, account.points) = (uint32(today), 0);
    }

    /// @dev The guard keeps one transfer from being measured by two calls.
    function _take(IERC20 token, uint256 amount) private nonReentrant {
        if (amount == 0) revert NothingToTransfer();
        (uint256 held, uint256 callers) = (token.balanceOf(address(this)), token.balanceOf(msg.sender));
        token.safeTransferFrom(msg.sender, address(this), amount);
        _requireBalance(token, address(this), held + amount);
        _requireBalance(token, msg.sender, callers - amount);
    }

    /// @dev A caller may accept a fee from its own amount, but never one from the tokens of others.
    function _give(IERC20 token, uint256 amount, bool acceptsFee) private nonReentrant {
        if (amount == 0) revert NothingToTransfer();
        (uint256 held, uint256 callers) = (token.balanceOf(address(this)), token.balanceOf(msg.sender));
        token.safeTransfer(msg.sender, amount);
        _requireBalance(token, address(this), held - amount);
        if (!acceptsFee) _requireBalance(token, msg.sender, callers + amount);
    }

    function _requireBalance(IERC20 token, address holder, uint256 expected) private view {
        uint256 balance = token.balanceOf(holder);
        if (balance < expected) revert TokenTookFee(balance, expected);
    }
}
