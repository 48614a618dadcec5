// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRevenueSplitter} from "../staking/IRevenueSplitter.sol";
import {IPayouts} from "../token/IPayouts.sol";
import {IGameAssets} from "./IGameAssets.sol";
import {IGameRevenue} from "./IGameRevenue.sol";

/// @notice The direction of an order. The maker of an `Ask` sells tokens, and the maker of a `Bid` buys them.
enum Side {
    Ask,
    Bid
}

/// @notice An offer to buy or sell game assets. It can be filled in parts, always at exactly `unitPrice` per unit.
/// @param side Whether the maker sells or buys.
/// @param maker The EOA or ERC-1271 contract that signs the order.
/// @param taker The only account that can fill the order, or the zero address to allow anyone.
/// @param id The token ID in `GameAssets`.
/// @param amount Total number of units to trade.
/// @param token The payment token: an ERC-20 token that the revenue splitter allows, or the zero address for BNB.
/// @param unitPrice The price of one unit, in the payment token's smallest unit. It includes the fee and the royalty.
/// @param maxFeeBps The highest marketplace fee that the maker accepts, in basis points.
/// @param expiry Unix timestamp from which the order can no longer be filled.
/// @param salt An arbitrary number that distinguishes otherwise identical orders.
/// @param counter The maker's current `counterOf` value. The order becomes invalid when that counter is incremented.
struct Order {
    Side side;
    address maker;
    address taker;
    uint256 id;
    uint256 amount;
    address token;
    uint256 unitPrice;
    uint256 maxFeeBps;
    uint256 expiry;
    uint256 salt;
    uint256 counter;
}

/// @notice One entry of a `fillMany` call: an order, its maker's signature and the amount to fill.
/// @param amount Number of units to fill in this call.
struct Fill {
    Order order;
    bytes signature;
    uint256 amount;
}

/// @title Game asset marketplace
/// @notice Settles trades of `GameAssets` tokens. A maker signs an order with EIP-712 and shares it off chain, and a
/// taker fills it on chain. The item's royalty and the marketplace fee are deducted from the price, and the seller
/// receives the rest. The fee becomes revenue of the item's game.
///
/// Sellers receive ERC-20 payments immediately. BNB proceeds and all royalties are credited to their recipients, who
/// collect them with `withdraw`.
/// @dev The marketplace never holds game assets. It holds users' BNB balances, unclaimed ERC-20 royalties and fees
/// that have not been forwarded yet. A payment token is an ERC-20 address, or the zero address for BNB.
///
/// Source: COS paper (trade of assets among players, commission into the platform's revenue).
interface IMarketplace is IPayouts {
    /// @notice Emitted when an order is filled in whole or in part. The buyer paid `total`. Of that, `royalty` goes
    /// to `royaltyReceiver`, `fee` goes to the game's revenue, and the rest goes to the seller.
    event OrderFilled(
        bytes32 indexed orderHash,
        address indexed maker,
        uint256 indexed id,
        address taker,
        Side side,
        uint256 amount,
        address token,
        uint256 total,
        uint256 fee,
        uint256 royalty,
        address royaltyReceiver
    );
    /// @notice Emitted when a maker cancels an order.
    event OrderCancelled(bytes32 indexed orderHash, address indexed maker);
    /// @notice Emitted when a maker increments their counter, which invalidates orders that contain the previous
    /// value.
    event CounterRaised(address indexed maker, uint256 counter);
    /// @notice Emitted when an account deposits BNB to fund its bids.
    event Deposited(address indexed account, uint256 amount);
    /// @notice Emitted when a game's accumulated fees are forwarded to `REVENUE`.
    event FeesCredited(uint256 indexed gameId, address indexed token, uint256 amount);
    /// @notice Emitted when the marketplace fee is set, including at deployment.
    event FeeSet(uint16 bps);

    /// @notice An address passed to the constructor has no code.
    error NotAContract(address account);
    /// @notice The fee exceeds `MAX_FEE_BPS`.
    error FeeOutOfRange(uint256 bps, uint256 max);

    /// @notice The amount to fill is zero.
    error FillsNothing(bytes32 orderHash);
    /// @notice The order's unit price is zero.
    error ZeroPrice(bytes32 orderHash);
    /// @notice The price of the whole order would not fit in 128 bits. The unit price can be at most `max`.
    error PriceOutOfRange(uint256 unitPrice, uint256 max);
    /// @notice The order has expired.
    error OrderExpired(uint256 timestamp, uint256 expiry);
    /// @notice The order is reserved for another taker.
    error NotTheTaker(address caller, address taker);
    /// @notice The caller is the order's maker. Makers cannot fill their own orders.
    error SelfTrade(address account);
    /// @notice The current marketplace fee is higher than the order's `maxFeeBps`.
    error FeeAboveSigned(uint256 feeBps, uint256 maxFeeBps);
    /// @notice The order's counter differs from the maker's current counter. See `raiseCounter`.
    error CounterMismatch(uint256 signed, uint256 current);
    /// @notice The order's ERC-20 payment token is not on the revenue splitter's list of allowed tokens.
    error PaymentTokenNotAllowed(address token);
    /// @notice The signature is not a valid signature of the order by its maker.
    error OrderNotSigned(address maker);
    /// @notice The maker has cancelled the order.
    error OrderIsCancelled(bytes32 orderHash);
    /// @notice The requested amount exceeds the unfilled part of the order. Only `left` units remain.
    error OrderExhausted(uint256 amount, uint256 left);
    /// @notice The caller tried to cancel another account's order.
    error NotTheMaker(address caller, address maker);
    /// @notice `msg.value` differs from `cost`, the total price of the BNB asks that the call fills.
    error PaymentMismatch(uint256 value, uint256 cost);
    /// @notice The bidder's BNB balance in the marketplace does not cover the fill. See `deposit`.
    error DepositTooSmall(address account, uint256 deposit, uint256 cost);
    /// @notice An ERC-20 transfer delivered a different amount than requested, for example because of a transfer fee.
    error TransferAmountMismatch(address token, uint256 received, uint256 amount);
    /// @notice The game has no accumulated fees in this token.
    error NoFees(uint256 gameId, address token);

    /// @notice Fills exactly `amount` units of an order, with the caller as the taker. The seller must have approved
    /// the marketplace in `ASSETS`. Anyone but the maker can call this, unless the order names a taker.
    ///
    /// To fill an ask priced in BNB, send the exact price as `msg.value`. A bid priced in BNB is paid from its
    /// maker's deposit. An ERC-20 payment is collected from the buyer, who must have approved the marketplace.
    /// @dev Reverts with `OrderExhausted` if fewer than `amount` units remain, and with `PaymentMismatch` or
    /// `DepositTooSmall` if the BNB payment is wrong. An order that is no longer valid reverts with `OrderExpired`,
    /// `OrderIsCancelled`, `CounterMismatch` or `FeeAboveSigned`.
    /// @param signature The maker's signature of `hashOf(order)`: 65 bytes of ECDSA, or an ERC-1271 signature.
    function fill(Order calldata order, bytes calldata signature, uint256 amount) external payable;

    /// @notice Fills several orders as `fill` does, and reverts if any of them fails. `msg.value` must equal the
    /// total price of the asks that are priced in BNB. Anyone who can `fill` each order can call this.
    function fillMany(Fill[] calldata fills) external payable;

    /// @notice Permanently cancels the given orders. Only their maker can call this. Reverts with `NotTheMaker`
    /// otherwise.
    function cancel(Order[] calldata orders) external;

    /// @notice Increments the caller's counter, which invalidates all orders that were signed with its current value.
    /// Anyone can call this.
    /// @return counter The value that new orders must contain.
    function raiseCounter() external returns (uint256 counter);

    /// @notice Adds `msg.value` to the caller's BNB balance in the marketplace. That balance pays for the caller's
    /// BNB bids and can be withdrawn with `withdraw`. Anyone can call this.
    function deposit() external payable;

    /// @notice Forwards a game's accumulated fees in `token` to `REVENUE`. Anyone can call this.
    /// @dev Reverts with `NoFees` if there are none. It also reverts while the revenue splitter does not allow the
    /// token, in which case the fees stay in the marketplace.
    /// @return amount The amount forwarded, in the token's smallest unit.
    function creditRevenue(uint256 gameId, address token) external returns (uint256 amount);

    /// @notice Sets the fee for all future fills. Orders with a lower `maxFeeBps` cannot be filled while this fee
    /// applies. Requires the `PARAMETERS` role.
    /// @param bps The fee in basis points. Reverts with `FeeOutOfRange` above `MAX_FEE_BPS`.
    function setFee(uint16 bps) external;

    /// @notice Returns the marketplace fee, in basis points of the sale price.
    function feeBps() external view returns (uint16);

    /// @notice Returns the EIP-712 digest that the maker signs. The digest also serves as the order's ID.
    function hashOf(Order calldata order) external view returns (bytes32);

    /// @notice Returns how many units of an order have been filled, or `type(uint256).max` if it was cancelled.
    function filled(bytes32 orderHash) external view returns (uint256);

    /// @notice Returns the counter value that a maker's orders must contain to be valid.
    function counterOf(address maker) external view returns (uint256);

    /// @notice Returns a game's accumulated fees in `token` that `creditRevenue` has not forwarded yet.
    function feesOf(uint256 gameId, address token) external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the ERC-1155 contract whose tokens are traded.
    function ASSETS() external view returns (IGameAssets);

    /// @notice Returns the contract that receives the fees and forwards them to the revenue splitter.
    function REVENUE() external view returns (IGameRevenue);

    /// @notice Returns the revenue splitter, whose allowlist determines which ERC-20 payment tokens are accepted.
    function SPLITTER() external view returns (IRevenueSplitter);

    /// @notice Returns the maximum marketplace fee, in basis points.
    function MAX_FEE_BPS() external view returns (uint16);
}
