// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IPayouts} from "../token/IPayouts.sol";
import {IRevenuePool} from "./IRevenuePool.sol";

/// @notice The stakers' pools: nodes with BNB, and pledges of COS.
enum Pool {
    Node,
    COS
}

/// @notice Division of a sale or fee, in basis points; the three sum to 10,000.
/// @param developer Receiver of the developer's part; zero only if that part is zero.
struct Shares {
    address developer;
    uint16 developerBps;
    uint16 stakersBps;
    uint16 treasuryBps;
}

/// @notice Initial settings of a splitter.
/// @param treasury Receives the treasury's parts.
/// @param nodeShareBps The nodes' part of the stakers' revenue; the rest goes to the pledges.
/// @param tokens Tokens that are allowed from the start; zero is BNB.
struct SplitterParams {
    address treasury;
    uint16 nodeShareBps;
    address[] tokens;
}

/// @title Revenue of the games, divided among developers, stakers and treasury
/// @notice A token is an ERC-20, or BNB as address zero; amounts are in its smallest unit. An epoch is a week of 7 days
/// from Unix time zero. The stakers' revenue of one epoch streams evenly over the next. Source: COS paper (revenue of
/// the platform for stakers). A developer's part waits as a payout.
interface IRevenueSplitter is IPayouts {
    /// @dev The parts sum to the growth of `outstanding`. `nodes + pledges` streams in the epoch after `epoch`.
    event RevenueCredited(
        bytes32 indexed source,
        address indexed token,
        address indexed developer,
        uint256 epoch,
        uint256 developerPart,
        uint256 treasuryPart,
        uint256 nodes,
        uint256 pledges
    );
    /// @dev `rolled` is the part of `amount` that streamed while the pool had no weight; it streams again in the next
    /// epoch.
    event EpochClosed(Pool indexed pool, address indexed token, uint256 indexed epoch, uint256 amount, uint256 rolled);
    event RevenueClaimed(
        Pool indexed pool,
        uint256 indexed position,
        address indexed token,
        address to,
        uint256 amount
    );
    event TreasuryPaid(address indexed treasury, address indexed token, uint256 amount);
    event TokenAllowed(address indexed token, bool allowed);
    /// @dev Applies from the start of `epoch` on.
    event NodeShareSet(uint256 bps, uint256 epoch);
    event TreasurySet(address treasury);

    error NotAContract(address account);
    error ZeroTreasury();
    error NodeShareOutOfRange(uint256 bps, uint256 max);

    error TokenNotAllowed(address token);
    error TokenNeverAllowed(address token);
    /// @dev The three parts sum to `bps`.
    error SharesNotWhole(uint256 bps, uint256 whole);
    error DeveloperMissing(uint256 developerBps);
    /// @dev The value of the call must be the amount in BNB, and zero with any other token.
    error WrongValue(uint256 value, uint256 expected);
    error NothingReceived(address token);
    error OutstandingTooLarge(uint256 outstanding, uint256 max);

    error NotPositionOwner(address caller, address owner);
    /// @dev Epochs from `open` up to `needed` must be closed before this claim: call `closeEpoch`.
    error EpochsOpen(uint256 open, uint256 needed);

    /// @notice Takes `amount` of `token` from the caller and divides the received amount; rounding favours the stakers.
    /// Role CREDITOR. Reverts with `TokenNotAllowed`, `SharesNotWhole`, `DeveloperMissing`, `WrongValue`,
    /// `NothingReceived`, `OutstandingTooLarge`.
    /// @param source The creditor's reference for the log, such as a game's id.
    /// @param amount Above zero. An ERC-20 amount must be approved to this contract; BNB is sent as the value of the
    /// call.
    /// @param shares Division that was fixed when the game was registered.
    function credit(bytes32 source, address token, uint256 amount, Shares calldata shares) external payable;

    /// @notice Closes at most `max` ended epochs of `token` in `pool`: computes their revenue per weight and the part
    /// that rolls forward. Anyone may call, at any later time: the result does not depend on it. Syncs the pool, and
    /// reverts if that reverts.
    /// @return open The first epoch that is not closed.
    function closeEpoch(Pool pool, address token, uint256 max) external returns (uint256 open);

    /// @notice Pays all of `token` that the caller's position has earned so far, also for an ended position. Closes up
    /// to 100 epochs before the position's end (or now) if needed, and reverts with `EpochsOpen` if more are open.
    /// @param to Receiver; not zero.
    function claim(Pool pool, uint256 position, address token, address to) external returns (uint256 amount);

    /// @notice Pays the treasury's earnings to the treasury. Anyone may call.
    function payTreasury(address token) external returns (uint256 amount);

    /// @notice Allows or disallows a token; credited amounts stay claimable. Role PARAMETERS.
    function setTokenAllowed(address token, bool allowed) external;

    /// @notice Changes the nodes' part of the stakers' revenue from the next epoch on. Role PARAMETERS.
    function setNodeShare(uint16 bps) external;

    /// @notice Changes the receiver of the treasury's parts, including those not yet paid. Role TREASURER.
    function setTreasury(address treasury) external;

    /// @notice True if revenue in `token` is accepted; the zero address is BNB.
    function isTokenAllowed(address token) external view returns (bool);

    /// @notice Amount of `token` that was credited and not paid; at most the balance, as long as the token is honest.
    function outstanding(address token) external view returns (uint256);

    /// @notice Amount that is due to the treasury.
    function treasuryDue(address token) external view returns (uint256);

    /// @notice Receiver of the treasury's parts.
    function treasury() external view returns (address);

    /// @notice The nodes' part of the stakers' revenue in `epoch`, the current one or a later one.
    function nodeShareBps(uint256 epoch) external view returns (uint256);

    /// @notice Amount that streams to `pool` in `epoch`: final once the epoch before is closed.
    function streamOf(Pool pool, address token, uint256 epoch) external view returns (uint256);

    /// @notice Revenue per weight up to the start of `epoch`, in units of 1 / (INTEGRAL_SCALE · WEEK_SECONDS); final
    /// and exact up to `openEpoch`.
    function prefixOf(Pool pool, address token, uint256 epoch) external view returns (uint256);

    /// @notice First epoch of `token` in `pool` that is not closed; 0 for a token that was never allowed.
    function openEpoch(Pool pool, address token) external view returns (uint256);

    /// @notice Amount that a position was paid so far.
    function claimed(Pool pool, uint256 position, address token) external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice The nodes, by their weights.
    function NODE_POOL() external view returns (IRevenuePool);

    /// @notice The pledges of COS, by their weights.
    function COS_POOL() external view returns (IRevenuePool);
}
