// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Permit} from "../qsc/libraries/Permits.sol";

/// @title Payments in COS, and mining by paying
/// @notice A token has at most one programme, which its operator funds in advance. A payment under a programme costs a
/// commission on top, and gives payer and payee points, which become tokens when the day is over. A fifth of the
/// commission goes to the operator; the rest streams during the next day to those who lock the token. A day begins at
/// 00:00 UTC. Source: QOS paper 2.2 and 4.1.
/// @dev Amounts of a token are in its smallest unit. Tokens whose balances change by themselves are not supported.
interface IConsumptionMining {
    /// @param settledAt Unix seconds up to which the stream is shared. Its day is the open day.
    /// @param points Points of the open day: one for each wei of commission.
    /// @param stream Wei of COS that stream in the rest of the open day.
    /// @param unmined Tokens for the open day and later ones.
    /// @param reserve Tokens of the operator that mining has not released yet.
    /// @param dailyIssue Most tokens that one day gives.
    /// @param ceiling Most tokens that 10^18 points give.
    /// @param funded All tokens that the operator has ever brought. It bounds every sum of mined tokens.
    /// @param locked Tokens of all who share the stream.
    /// @param earnedPerLocked Wei of COS that one locked unit has earned since the start, times 2^128.
    struct Programme {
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

    /// @param day Day of `points`, counted from 1970.
    /// @param mined Tokens that `claim` pays. The operator's include the released reserve.
    /// @param earned Wei of COS that `collect` pays.
    /// @param earnedPerLocked The programme's figure up to which `earned` is counted.
    struct Account {
        uint32 day;
        uint96 points;
        uint128 mined;
        uint128 locked;
        uint128 earned;
        uint256 earnedPerLocked;
    }

    /// @notice A token has got its programme.
    event ProgrammeCreated(IERC20 indexed token, address indexed operator, uint256 dailyIssue, uint256 ceiling);
    /// @notice The operator has brought `amount` tokens to be mined, and `reserve` for itself.
    event ProgrammeFunded(IERC20 indexed token, uint256 amount, uint256 reserve);
    /// @notice The payee has got `amount` wei of COS. `token` is zero for a payment without mining.
    event PaymentMade(
        address indexed payer,
        address indexed payee,
        bytes16 indexed bill,
        IERC20 token,
        uint256 amount,
        uint256 commission
    );
    /// @notice A day's points share `issue` tokens, and `released` of the reserve are the operator's.
    event MiningDayClosed(IERC20 indexed token, uint256 day, uint256 points, uint256 issue, uint256 released);
    /// @notice An account has taken its mined tokens.
    event MinedClaimed(IERC20 indexed token, address indexed account, uint256 amount);
    /// @notice An account has locked tokens for the stream.
    event MiningTokensLocked(IERC20 indexed token, address indexed account, uint256 amount);
    /// @notice An account has taken locked tokens back.
    event MiningTokensUnlocked(IERC20 indexed token, address indexed account, uint256 amount);
    /// @notice An account has taken `amount` wei of COS, its part of the commission.
    event CommissionCollected(IERC20 indexed token, address indexed account, uint256 amount);

    /// @notice The commission is zero, or above its limit.
    error MiningCommissionOutOfRange(uint256 bps, uint256 max);
    /// @notice The token's `owner()` does not return the caller.
    error NotTokenOwner(address caller);
    /// @notice The token has a programme already.
    error ProgrammeExists(IERC20 token);
    /// @notice The operator, the daily issue or the ceiling is zero.
    error IncompleteProgramme();
    /// @notice The token has no programme.
    error UnknownProgramme(IERC20 token);
    /// @notice The caller is not the programme's operator.
    error NotProgrammeOperator(address caller, address operator);
    /// @notice The token has no programme with unmined tokens, so a commission would buy nothing.
    error NothingToMine(IERC20 token);
    /// @notice The payee is this contract, which would keep the COS.
    error InvalidPayee(address payee);
    /// @notice The amount is zero.
    error NothingToTransfer();
    /// @notice The caller has locked less.
    error UnlockExceedsLocked(uint256 amount, uint256 locked);
    /// @notice A transfer has left a lower balance than its amount explains.
    error TokenTookFee(uint256 balance, uint256 expected);

    /// @notice Creates a token's only programme. Its terms never change. Only the token's `owner()` may call: for a QSC,
    /// its admin. Reverts with `NotTokenOwner`, `ProgrammeExists` or `IncompleteProgramme`.
    /// @param dailyIssue Most tokens that one day gives.
    /// @param ceiling Most tokens that one COS of commission gives, to payer and payee together.
    function create(IERC20 token, address operator, uint128 dailyIssue, uint128 ceiling) external;

    /// @notice Takes tokens from the operator, who alone may call. They leave only by mining; all fundings together are
    /// below 2^128. Reverts with `UnknownProgramme`, `NotProgrammeOperator`, `NothingToTransfer` or `TokenTookFee`.
    /// @param amount Tokens to be mined, from the open day on.
    /// @param reserve Tokens for the operator. A day that mines a tenth of the unmined tokens releases a tenth of the reserve.
    function fund(IERC20 token, uint128 amount, uint128 reserve) external;

    /// @notice Pays COS from the caller, with the commission on top. It never calls the token. Reverts with
    /// `NothingToTransfer`, `InvalidPayee` or `NothingToMine`.
    /// @param token The token to mine; zero for no mining and no commission.
    /// @param amount Wei of COS that the payee gets.
    /// @param bill The payee's number for this sale, under which `paidOf` adds the amount; zero for none.
    function pay(IERC20 token, address payee, uint96 amount, bytes16 bill) external;

    /// @notice Pays as `pay` does, after a permit for the amount and its commission.
    function payWithPermit(IERC20 token, address payee, uint96 amount, bytes16 bill, Permit calldata permit) external;

    /// @notice Pays the caller the tokens of all its past days; they never expire. Reverts with `UnknownProgramme`,
    /// `NothingToTransfer` or `TokenTookFee`.
    /// @param acceptsFee True to take them even if less arrives than leaves.
    function claim(IERC20 token, bool acceptsFee) external;

    /// @notice Locks tokens of the caller, which share the stream from this second on. Reverts with `UnknownProgramme`,
    /// `NothingToTransfer` or `TokenTookFee`.
    function lock(IERC20 token, uint128 amount) external;

    /// @notice Returns locked tokens to the caller, at once. Reverts as `claim` does, or with `UnlockExceedsLocked`.
    /// @param acceptsFee True to take them even if less arrives than leaves.
    function unlock(IERC20 token, uint128 amount, bool acceptsFee) external;

    /// @notice Pays the caller its COS of a programme's commission. It never calls the token. Reverts with
    /// `UnknownProgramme` or `NothingToTransfer`.
    function collect(IERC20 token) external;

    /// @notice Brings a programme and an account up to this second, and returns both. Anyone may call, and no one has to:
    /// readers simulate it by `eth_call`. Reverts with `UnknownProgramme`.
    function settle(IERC20 token, address holder) external returns (Programme memory programme, Account memory account);

    /// @notice Wei of COS that a payee has got for a bill, from all payers.
    function paidOf(address payee, bytes16 bill) external view returns (uint256);

    /// @notice Commission in wei of COS for a payment, rounded down to an even number; 0 if `token` is zero.
    function commissionOf(IERC20 token, uint96 amount) external view returns (uint96);
}
