// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC5313} from "@openzeppelin/contracts/interfaces/IERC5313.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Permit, Permits} from "../../qsc/libraries/Permits.sol";
import {IConsumptionMining} from "./IConsumptionMining.sol";

/// @title ConsumptionMining
/// @notice Processes payments in COS, and rewards the payer and payee with tokens from a campaign. See
/// `IConsumptionMining` for how commissions, points and rewards work.
/// @dev Every COS total in storage is backed by this contract's balance, so the COS supply keeps it below 2^96. The
/// formulas, invariants and limitations are in `docs/specification/apps/mining.md`.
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
    /// @dev The fixed-point scale of `earnedPerLocked`, the cumulative COS earned per locked token. The scale exceeds
    /// any total of locked tokens, so each update of that value loses less than one wei of COS to rounding.
    uint256 private constant SCALE = 2 ** 128;

    /// @notice The COS token, in which payments and commissions are made.
    IERC20 public immutable COS;
    /// @notice The commission rate of all campaigns, in basis points of the payment.
    uint256 public immutable COMMISSION_BPS;

    /// @inheritdoc IConsumptionMining
    mapping(address payee => mapping(bytes16 bill => uint256)) public paidOf;
    mapping(IERC20 token => Campaign) private _campaigns;
    mapping(IERC20 token => mapping(address holder => Account)) private _accounts;
    mapping(IERC20 token => mapping(uint256 day => ClosedDay)) private _days;

    /// @notice Deploys the contract with no campaigns.
    /// @dev Reverts with `MiningCommissionOutOfRange` if the rate is out of range.
    /// @param cos The COS token.
    /// @param commissionBps The commission rate, from 1 to 1,000 basis points.
    constructor(IERC20 cos, uint256 commissionBps) {
        if (commissionBps == 0 || commissionBps > MAX_COMMISSION_BPS) {
            revert MiningCommissionOutOfRange(commissionBps, MAX_COMMISSION_BPS);
        }
        COS = cos;
        COMMISSION_BPS = commissionBps;
    }

    /// @inheritdoc IConsumptionMining
    function create(IERC20 token, address operator, uint128 dailyIssue, uint128 ceiling) external {
        // Check: COS has no `owner()`, so it cannot be a reward token, and rewards never mix with commissions.
        (bool success, bytes memory owner) = address(token).staticcall(abi.encodeCall(IERC5313.owner, ()));
        if (!success || keccak256(owner) != keccak256(abi.encode(msg.sender))) revert NotTokenOwner(msg.sender);
        Campaign storage campaign = _campaigns[token];
        if (campaign.operator != address(0)) revert CampaignExists(token);
        if (operator == address(0) || dailyIssue == 0 || ceiling == 0) revert IncompleteCampaign();

        // Effect
        (campaign.operator, campaign.dailyIssue, campaign.ceiling) = (operator, dailyIssue, ceiling);
        emit CampaignCreated(token, operator, dailyIssue, ceiling);
    }

    /// @inheritdoc IConsumptionMining
    function fund(IERC20 token, uint128 amount, uint128 reserve) external {
        // Check
        (Campaign storage campaign, ) = _settle(token, msg.sender);
        if (msg.sender != campaign.operator) revert NotCampaignOperator(msg.sender, campaign.operator);

        // Effect
        campaign.funded += amount + reserve;
        campaign.unmined += amount;
        campaign.reserve += reserve;
        emit CampaignFunded(token, amount, reserve);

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
        (Campaign storage campaign, Account storage account) = _settle(token, msg.sender);
        campaign.locked += amount;
        account.locked += amount;
        emit MiningTokensLocked(token, msg.sender, amount);

        // Interaction
        _take(token, amount);
    }

    /// @inheritdoc IConsumptionMining
    function unlock(IERC20 token, uint128 amount, bool acceptsFee) external {
        // Check
        (Campaign storage campaign, Account storage account) = _settle(token, msg.sender);
        if (amount > account.locked) revert UnlockExceedsLocked(amount, account.locked);

        // Effect
        campaign.locked -= amount;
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
    function settle(IERC20 token, address holder) external returns (Campaign memory campaign, Account memory account) {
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
        Campaign storage campaign = _openToday(token);
        if (campaign.unmined == 0) revert NothingToMine(token);
        campaign.points += commission;
        _convertPoints(token, msg.sender).points += commission / 2;
        _convertPoints(token, payee).points += commission / 2;
    }

    function _settle(
        IERC20 token,
        address holder
    ) private returns (Campaign storage campaign, Account storage account) {
        campaign = _openToday(token);
        if (campaign.operator == address(0)) revert UnknownCampaign(token);
        uint256 from = campaign.settledAt;
        uint256 streamed = (campaign.stream * (block.timestamp - from)) / (DAY_SECONDS - (from % DAY_SECONDS));
        campaign.stream -= uint96(streamed);
        campaign.settledAt = uint40(block.timestamp);
        _share(token, campaign, streamed);

        account = _convertPoints(token, holder);
        account.earned += uint128((account.locked * (campaign.earnedPerLocked - account.earnedPerLocked)) / SCALE);
        account.earnedPerLocked = campaign.earnedPerLocked;
    }

    /// @dev Moves a campaign to the current UTC day, unless it is already there. This closes the open day, which is the
    /// day that contains `settledAt`, and distributes the COS that was due to be streamed before today. Every payment
    /// that earns points calls this function first. No later day can therefore have points, and any number of inactive
    /// days can be skipped in one step.
    function _openToday(IERC20 token) private returns (Campaign storage campaign) {
        campaign = _campaigns[token];
        (uint256 day, uint256 today) = (campaign.settledAt / DAY_SECONDS, block.timestamp / DAY_SECONDS);
        if (day == today) return campaign;
        uint96 next = _closeDay(token, campaign, day);
        uint96 stream = today == day + 1 ? next : 0;
        _share(token, campaign, campaign.stream + next - stream);
        (campaign.settledAt, campaign.points, campaign.stream) = (uint40(today * DAY_SECONDS), 0, stream);
    }

    /// @dev Stores the total points and reward tokens of `day`, and credits the campaign's operator with its share of
    /// the day's commissions and with the tokens released from the reserve. Returns the rest of the commissions, in wei
    /// of COS, to be streamed on the following day. Does nothing if the day has no points.
    function _closeDay(IERC20 token, Campaign storage campaign, uint256 day) private returns (uint96) {
        (uint256 points, uint256 unmined) = (campaign.points, campaign.unmined);
        if (points == 0) return 0;
        uint256 issue = Math.min((points * campaign.ceiling) / 1e18, Math.min(campaign.dailyIssue, unmined));
        uint256 released = (campaign.reserve * issue) / unmined;
        uint256 operatorShare = (points * OPERATOR_BPS) / BPS;
        _days[token][day] = ClosedDay(uint128(points), uint128(issue));
        campaign.unmined -= uint128(issue);
        campaign.reserve -= uint128(released);
        Account storage operator = _accounts[token][campaign.operator];
        operator.mined += uint128(released);
        operator.earned += uint128(operatorShare);
        emit MiningDayClosed(token, day, points, issue, released);
        return uint96(points - operatorShare);
    }

    function _share(IERC20 token, Campaign storage campaign, uint256 streamed) private {
        if (campaign.locked == 0) _accounts[token][campaign.operator].earned += uint128(streamed);
        else campaign.earnedPerLocked += (streamed * SCALE) / campaign.locked;
    }

    /// @dev Converts an account's points from a past day into reward tokens. `_openToday` must be called first.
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

    /// @dev Transfers tokens from the caller, and reverts if the token charges a fee. The reentrancy guard prevents two
    /// nested calls from counting the same balance change.
    function _take(IERC20 token, uint256 amount) private nonReentrant {
        if (amount == 0) revert NothingToTransfer();
        (uint256 held, uint256 callers) = (token.balanceOf(address(this)), token.balanceOf(msg.sender));
        token.safeTransferFrom(msg.sender, address(this), amount);
        _requireBalance(token, address(this), held + amount);
        _requireBalance(token, msg.sender, callers - amount);
    }

    /// @dev Transfers tokens to the caller. If the token deducts a transfer fee from `amount`, this reverts unless
    /// `acceptsFee` is true. A fee charged on top of `amount` always causes a revert, because it would be paid from
    /// other accounts' tokens.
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
