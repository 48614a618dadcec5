// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Permit} from "../../qsc/libraries/Permits.sol";

/// @title Payment rewards
/// @notice Processes payments in COS, and optionally rewards both the payer and the payee with another token (the
/// paper's consumption mining). Each reward token can have one campaign (`Campaign`), which the campaign's operator
/// funds in advance.
///
/// A payment under a campaign costs the payer a commission on top of the amount. Each wei of commission creates one
/// point, and the payer and payee each receive half of the points. When the day ends, its reward tokens are divided in
/// proportion to points. Days start at 00:00 UTC.
///
/// The operator receives 20% of the commission. The other 80% streams over the next day to the accounts that lock the
/// reward token in this contract, or to the operator while nothing is locked.
/// @dev Amounts are in the smallest unit of their token. Tokens whose balances change without a transfer, such as
/// rebasing tokens, are not supported. Source: QOS paper 2.2 and 4.1.
interface IConsumptionMining {
    /// @notice The state of a reward campaign. The open day is the day that contains `settledAt`.
    /// - `settledAt`: The Unix time up to which the commission stream has been distributed.
    /// - `points`: The points created on the open day, one for each wei of commission.
    /// - `stream`: The COS, in wei, that streams during the rest of the open day.
    /// - `unmined`: The reward tokens available for the open day and later days.
    /// - `reserve`: The tokens set aside for the operator that have not been released to it yet.
    /// - `dailyIssue`: The maximum number of reward tokens for one day.
    /// - `ceiling`: The maximum number of reward tokens for 1e18 points, which is one COS of commission.
    /// - `funded`: All tokens that the operator has ever deposited. No sum of rewards can exceed this.
    /// - `locked`: The total tokens that accounts have locked to share the commission stream.
    /// - `earnedPerLocked`: The cumulative wei of COS earned per locked token unit, scaled by 2^128.
    /// - `operator`: The account that funds the campaign and receives 20% of its commission.
    struct Campaign {
        uint40 settledAt;
        uint96 points;
        uint96 stream;
        uint128 unmined;
        uint128 reserve;
        uint128 dailyIssue;
        uint128 ceiling;
        uint128 funded;
        uint128 locked;
        uint256 earnedPerLocked;
        address operator;
    }

    /// @notice The state of one account in one campaign.
    /// - `day`: The day on which `points` were earned, in days since the Unix epoch.
    /// - `points`: Its points that have not been converted to reward tokens yet.
    /// - `mined`: The reward tokens that `claim` pays. For the operator, this includes the released reserve.
    /// - `locked`: The tokens that it has locked to share the commission stream.
    /// - `earned`: The COS, in wei, that `collect` pays.
    /// - `earnedPerLocked`: The campaign's `earnedPerLocked` when the account's share of the stream was last updated.
    struct Account {
        uint32 day;
        uint96 points;
        uint128 mined;
        uint128 locked;
        uint128 earned;
        uint256 earnedPerLocked;
    }

    /// @notice Emitted when a campaign is created for `token`.
    event CampaignCreated(IERC20 indexed token, address indexed operator, uint256 dailyIssue, uint256 ceiling);
    /// @notice Emitted when the operator deposits `amount` tokens as rewards and `reserve` tokens for its reserve.
    event CampaignFunded(IERC20 indexed token, uint256 amount, uint256 reserve);
    /// @notice Emitted when `payee` is paid `amount` wei of COS.
    /// @param bill The payee's invoice ID, or zero for none.
    /// @param token The reward token, or zero for a payment without rewards.
    /// @param commission The wei of COS that the payer paid on top of `amount`.
    event PaymentMade(
        address indexed payer,
        address indexed payee,
        bytes16 indexed bill,
        IERC20 token,
        uint256 amount,
        uint256 commission
    );
    /// @notice Emitted when a day that had points is finalized.
    /// @param issue The reward tokens that are divided among the day's `points`.
    /// @param released The part of the reserve that is released to the operator.
    event MiningDayClosed(IERC20 indexed token, uint256 day, uint256 points, uint256 issue, uint256 released);
    /// @notice Emitted when an account claims its reward tokens.
    event MinedClaimed(IERC20 indexed token, address indexed account, uint256 amount);
    /// @notice Emitted when an account locks tokens to share the commission stream.
    event MiningTokensLocked(IERC20 indexed token, address indexed account, uint256 amount);
    /// @notice Emitted when an account withdraws locked tokens.
    event MiningTokensUnlocked(IERC20 indexed token, address indexed account, uint256 amount);
    /// @notice Emitted when an account collects `amount` wei of COS as its share of the commission.
    event CommissionCollected(IERC20 indexed token, address indexed account, uint256 amount);

    /// @notice The commission rate given at deployment is zero or above `max` basis points.
    error MiningCommissionOutOfRange(uint256 bps, uint256 max);
    /// @notice The token's `owner()` function is missing or does not return the caller.
    error NotTokenOwner(address caller);
    /// @notice The token already has a campaign.
    error CampaignExists(IERC20 token);
    /// @notice The `operator`, `dailyIssue` or `ceiling` of the new campaign is zero.
    error IncompleteCampaign();
    /// @notice The token has no campaign.
    error UnknownCampaign(IERC20 token);
    /// @notice The caller is not the campaign's operator.
    error NotCampaignOperator(address caller, address operator);
    /// @notice The token has no campaign, or its campaign has no rewards left. To pay without rewards and commission,
    /// pass the zero address as the token.
    error NothingToMine(IERC20 token);
    /// @notice The payee is this contract, where the COS would be stuck.
    error InvalidPayee(address payee);
    /// @notice The amount to transfer is zero.
    error NothingToTransfer();
    /// @notice The caller tried to unlock more tokens than it has locked.
    error UnlockExceedsLocked(uint256 amount, uint256 locked);
    /// @notice A balance is lower than expected after a transfer, which indicates that the token charged a fee.
    error TokenTookFee(uint256 balance, uint256 expected);

    /// @notice Creates the campaign of a reward token. A token can have only one campaign, and its settings cannot be
    /// changed. Only the token's `owner()` can call this. For a bridgeable token (QSC), that is its admin.
    /// @dev Reverts with `NotTokenOwner` for any other caller, with `CampaignExists` if the token has a campaign, and
    /// with `IncompleteCampaign` if a setting is zero.
    /// @param operator The account that funds the campaign and receives 20% of its commission.
    /// @param dailyIssue The maximum number of reward tokens for one day.
    /// @param ceiling The maximum number of reward tokens for one COS of commission, for payer and payee together.
    function create(IERC20 token, address operator, uint128 dailyIssue, uint128 ceiling) external;

    /// @notice Deposits `amount + reserve` tokens into a campaign. Only its operator can call this. The deposit cannot
    /// be taken back, and is paid out only as payments earn rewards.
    /// @dev All deposits into a campaign together must stay below 2^128. Reverts with `UnknownCampaign` or
    /// `NotCampaignOperator` unless the caller operates the campaign, with `NothingToTransfer` if both amounts are
    /// zero, and with `TokenTookFee` if the token charges a fee.
    /// @param amount The tokens to distribute as rewards, starting with the current day.
    /// @param reserve The tokens to release to the operator in step with the rewards. For example, a day that
    /// distributes a tenth of the remaining rewards releases a tenth of the remaining reserve.
    function fund(IERC20 token, uint128 amount, uint128 reserve) external;

    /// @notice Pays COS from the caller to `payee`, and charges the caller `commissionOf(token, amount)` on top. The
    /// caller must have approved both amounts to this contract. Anyone can call this.
    /// @dev The reward token is never called. Reverts with `NothingToTransfer` if `amount` is zero, with `InvalidPayee`
    /// if the payee is this contract, and with `NothingToMine` if a commission is due but no rewards are available.
    /// @param token The reward token, or zero to pay without rewards and commission.
    /// @param amount The COS that the payee receives, in wei.
    /// @param bill The payee's invoice ID, under which the amount is added to `paidOf`, or zero for none.
    function pay(IERC20 token, address payee, uint96 amount, bytes16 bill) external;

    /// @notice Pays like `pay`, using an ERC-2612 permit for the amount plus its commission. Anyone can call this.
    function payWithPermit(IERC20 token, address payee, uint96 amount, bytes16 bill, Permit calldata permit) external;

    /// @notice Pays the caller the reward tokens that it earned on all past days. Rewards never expire. Anyone can call
    /// this.
    /// @dev Reverts with `UnknownCampaign` if the token has no campaign, and with `NothingToTransfer` if there are no
    /// rewards. Reverts with `TokenTookFee` if the token charges this contract more than the amount, or if the caller
    /// receives less and `acceptsFee` is false.
    /// @param acceptsFee True to accept receiving less because the token charges a transfer fee.
    function claim(IERC20 token, bool acceptsFee) external;

    /// @notice Locks the caller's reward tokens, which immediately start earning a share of the commission stream. The
    /// caller must have approved them to this contract. Anyone can call this.
    /// @dev Reverts with `UnknownCampaign` if the token has no campaign, with `NothingToTransfer` if `amount` is zero,
    /// and with `TokenTookFee` if the token charges a fee.
    function lock(IERC20 token, uint128 amount) external;

    /// @notice Returns locked tokens to the caller, with no waiting period. Anyone can call this.
    /// @dev Reverts with `UnlockExceedsLocked` if the caller has locked less than `amount`, and with
    /// `NothingToTransfer` if `amount` is zero. Reverts with `UnknownCampaign` or `TokenTookFee` like `claim`.
    /// @param acceptsFee True to accept receiving less because the token charges a transfer fee.
    function unlock(IERC20 token, uint128 amount, bool acceptsFee) external;

    /// @notice Pays the caller the COS that it has earned from a campaign's commission, as operator or by locking
    /// tokens. Anyone can call this.
    /// @dev The reward token is never called. Reverts with `UnknownCampaign` if the token has no campaign, and with
    /// `NothingToTransfer` if there is nothing to collect.
    function collect(IERC20 token) external;

    /// @notice Updates a campaign and one account to the current time, and returns the state of both. Anyone can call
    /// this, but no transaction is needed: use `eth_call` to read the current values.
    /// @dev Reverts with `UnknownCampaign` if the token has no campaign.
    /// @return campaign The updated campaign.
    /// @return account The updated state of `holder`.
    function settle(IERC20 token, address holder) external returns (Campaign memory campaign, Account memory account);

    /// @notice Returns the total COS, in wei, that `payee` has received from all payers for the invoice `bill`.
    function paidOf(address payee, bytes16 bill) external view returns (uint256);

    /// @notice Returns the commission for a payment of `amount`, in wei of COS, or 0 if `token` is zero. It is rounded
    /// down to an even number, so that the payer and payee receive the same number of points.
    function commissionOf(IERC20 token, uint96 amount) external view returns (uint96);
}
