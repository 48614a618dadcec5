// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IPayouts} from "../token/IPayouts.sol";
import {IRevenuePool} from "./IRevenuePool.sol";

/// @notice The staking pools that share revenue. `Node` is the BNB pool (`NodeStaking`), and `COS` is the COS pool
/// (`COSStaking`).
enum Pool {
    Node,
    COS
}

/// @notice How a sale or fee is divided. The three shares are in basis points, and must add up to 10,000.
/// @param developer The account that receives the developer's share. It can be zero only if that share is zero.
/// @param developerBps The developer's share.
/// @param stakersBps The share of both staking pools together.
/// @param treasuryBps The treasury's share.
struct Shares {
    address developer;
    uint16 developerBps;
    uint16 stakersBps;
    uint16 treasuryBps;
}

/// @notice Deployment parameters of `RevenueSplitter`.
/// @param treasury The account that receives the treasury's share.
/// @param nodeShareBps The BNB pool's part of the stakers' revenue, in basis points. The COS pool receives the rest.
/// @param tokens The tokens that are accepted from the start. The zero address stands for BNB.
struct SplitterParams {
    address treasury;
    uint16 nodeShareBps;
    address[] tokens;
}

/// @title Revenue splitter
/// @notice Divides the platform's revenue among game developers, the treasury and stakers, and holds each share until
/// it is collected. The developer's share is available immediately through `withdraw`, and the treasury's through
/// `payTreasury`.
///
/// The stakers' share is grouped into weekly revenue periods (`epoch`). Revenue received in one period streams evenly
/// over the next, and each staking position earns in proportion to its weight in its pool. Any part that streams while
/// a pool is empty rolls over to the following period.
/// @dev A token is an ERC-20 address, or the zero address for BNB. Amounts are in the token's smallest unit. The number
/// of a revenue period is `timestamp / 7 days`. Source: COS paper (revenue of the platform for stakers).
interface IRevenueSplitter is IPayouts {
    /// @notice Emitted when revenue is received and divided. The four parts add up to the increase in `outstanding`.
    /// @param source The caller's reference, such as a game ID.
    /// @param epoch The current revenue period. The stakers' parts stream during the next one.
    /// @param nodes The BNB pool's part.
    /// @param pledges The COS pool's part.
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
    /// @notice Emitted when a revenue period is finalized for one pool and token.
    /// @param amount The amount that streamed during the period.
    /// @param rolled The part of `amount` that streamed while the pool was empty. It streams again in the next period.
    event EpochClosed(Pool indexed pool, address indexed token, uint256 indexed epoch, uint256 amount, uint256 rolled);
    /// @notice Emitted when the revenue earned by a staking position is paid to `to`.
    event RevenueClaimed(
        Pool indexed pool,
        uint256 indexed position,
        address indexed token,
        address to,
        uint256 amount
    );
    /// @notice Emitted when the treasury's share is paid out.
    event TreasuryPaid(address indexed treasury, address indexed token, uint256 amount);
    /// @notice Emitted when a token is allowed or disallowed for new revenue.
    event TokenAllowed(address indexed token, bool allowed);
    /// @notice Emitted when the BNB pool's part of the stakers' revenue is set. It applies to revenue received from the
    /// start of the period `epoch`.
    event NodeShareSet(uint256 bps, uint256 epoch);
    /// @notice Emitted when the receiver of the treasury's share is set.
    event TreasurySet(address treasury);

    /// @notice The access manager, a pool or a token has no code.
    error NotAContract(address account);
    /// @notice The treasury is the zero address.
    error ZeroTreasury();
    /// @notice The BNB pool's part exceeds 10,000 basis points.
    error NodeShareOutOfRange(uint256 bps, uint256 max);

    /// @notice Revenue in this token is not currently accepted.
    error TokenNotAllowed(address token);
    /// @notice The token has never been allowed, so it has no revenue to finalize or claim.
    error TokenNeverAllowed(address token);
    /// @notice The three shares add up to `bps` instead of 10,000 basis points.
    error SharesNotWhole(uint256 bps, uint256 whole);
    /// @notice The developer's share is not zero, but the developer is the zero address.
    error DeveloperMissing(uint256 developerBps);
    /// @notice `msg.value` must equal the amount for BNB, and must be zero for any other token.
    error WrongValue(uint256 value, uint256 expected);
    /// @notice The contract received none of the token.
    error NothingReceived(address token);
    /// @notice The unpaid total in this token would exceed `type(uint128).max`.
    error OutstandingTooLarge(uint256 outstanding, uint256 max);

    /// @notice The caller does not own the staking position.
    error NotPositionOwner(address caller, address owner);
    /// @notice The revenue periods from `open` up to, but not including, `needed` must be finalized before this claim,
    /// and there are too many for the claim to do it. Call `closeEpoch` first.
    error EpochsOpen(uint256 open, uint256 needed);

    /// @notice Takes revenue from the caller and divides the amount actually received. Rounding favors the stakers.
    /// Requires the `CREDITOR` role.
    /// @dev Reverts with `TokenNotAllowed` if the token is not accepted, and with `SharesNotWhole` or
    /// `DeveloperMissing` if `shares` is invalid. Reverts with `WrongValue` if `msg.value` is wrong, with
    /// `NothingReceived` if nothing arrives, and with `OutstandingTooLarge` if the unpaid total would be too large.
    /// @param source A reference that is only used in the event, such as a game ID.
    /// @param amount The amount, which must not be zero. Send BNB with the call, or approve an ERC-20 beforehand.
    /// @param shares How to divide the amount. For a game, these are the shares that were fixed at its registration.
    function credit(bytes32 source, address token, uint256 amount, Shares calldata shares) external payable;

    /// @notice Finalizes ended revenue periods for one pool and token, oldest first. For each, it computes the revenue
    /// per unit of weight and the amount that rolls over. Anyone can call this, and the result does not depend on when.
    /// @dev Syncs the pool first, so it can revert with `PokeFirst`. Reverts with `TokenNeverAllowed` if the token has
    /// never been allowed.
    /// @param max The maximum number of periods to finalize.
    /// @return open The first period that is still not finalized.
    function closeEpoch(Pool pool, address token, uint256 max) external returns (uint256 open);

    /// @notice Pays all unclaimed revenue in `token` that a staking position has earned so far. Only the position's
    /// owner can call this, either before or after the position ends.
    /// @dev Syncs the pool, and finalizes up to 100 periods that ended before the position's end or the current time.
    /// Reverts with `EpochsOpen` if more are needed. Also reverts with `NotPositionOwner` for any other caller, with
    /// `ZeroReceiver` if `to` is zero, with `TokenNeverAllowed` for an unknown token, and with `NothingOwed` if there
    /// is nothing to pay.
    /// @return amount The amount paid to `to`.
    function claim(Pool pool, uint256 position, address token, address to) external returns (uint256 amount);

    /// @notice Sends the treasury its accumulated share of `token`. Anyone can call this.
    /// @dev Reverts with `NothingOwed` if `treasuryDue` is zero.
    /// @return amount The amount paid.
    function payTreasury(address token) external returns (uint256 amount);

    /// @notice Allows or disallows new revenue in a token. Amounts that were already credited stay claimable. Requires
    /// the `PARAMETERS` role.
    /// @dev Reverts with `NotAContract` when allowing an ERC-20 address that has no code.
    function setTokenAllowed(address token, bool allowed) external;

    /// @notice Changes the BNB pool's part of the stakers' revenue, for revenue received from the next period onward.
    /// Requires the `PARAMETERS` role.
    /// @dev Reverts with `NodeShareOutOfRange` if `bps` exceeds 10,000.
    function setNodeShare(uint16 bps) external;

    /// @notice Changes the account that receives the treasury's share, including amounts that are already due. Requires
    /// the `TREASURER` role.
    /// @dev Reverts with `ZeroTreasury` for the zero address.
    function setTreasury(address treasury) external;

    /// @notice Returns true if new revenue in `token` is accepted. The zero address stands for BNB.
    function isTokenAllowed(address token) external view returns (bool);

    /// @notice Returns the amount of `token` that was credited and has not been paid out. The contract's balance covers
    /// it, unless the token itself reduces that balance.
    function outstanding(address token) external view returns (uint256);

    /// @notice Returns the amount of `token` that `payTreasury` would send.
    function treasuryDue(address token) external view returns (uint256);

    /// @notice Returns the account that receives the treasury's share.
    function treasury() external view returns (address);

    /// @notice Returns the BNB pool's part of the stakers' revenue received in the period `epoch`, in basis points.
    /// @dev The result is reliable only for the current period and later ones, because no full history is stored.
    function nodeShareBps(uint256 epoch) external view returns (uint256);

    /// @notice Returns the amount of `token` that streams to `pool` during the period `epoch`. The value is final once
    /// the previous period has been finalized.
    function streamOf(Pool pool, address token, uint256 epoch) external view returns (uint256);

    /// @notice Returns the cumulative revenue per unit of weight at the start of the period `epoch`, scaled by
    /// `INTEGRAL_SCALE * WEEK_SECONDS`. The value is exact and final for periods up to `openEpoch`, and 0 for later
    /// ones.
    function prefixOf(Pool pool, address token, uint256 epoch) external view returns (uint256);

    /// @notice Returns the first period that is not finalized for this pool and token, or 0 if the token has never been
    /// allowed.
    function openEpoch(Pool pool, address token) external view returns (uint256);

    /// @notice Returns the total amount of `token` that has been paid for a staking position.
    function claimed(Pool pool, uint256 position, address token) external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the BNB staking pool, whose weights determine how its part of the revenue is divided.
    function NODE_POOL() external view returns (IRevenuePool);

    /// @notice Returns the COS staking pool, whose weights determine how its part of the revenue is divided.
    function COS_POOL() external view returns (IRevenuePool);
}
