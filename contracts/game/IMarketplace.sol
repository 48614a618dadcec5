// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRevenueSplitter} from "../staking/IRevenueSplitter.sol";
import {IPayouts} from "../token/IPayouts.sol";
import {IGameAssets} from "./IGameAssets.sol";
import {IGameRevenue} from "./IGameRevenue.sol";

/// @notice An ask sells its maker's pieces, a bid buys pieces for its maker.
enum Side {
    Ask,
    Bid
}

/// @notice An order, signed by its maker. It can be filled in parts, each at exactly `unitPrice` per piece.
/// @param taker The only account that may fill it; zero for anyone.
/// @param amount Total number of pieces.
/// @param token Token of the payment: an ERC-20 that the revenue splitter allows, or zero for BNB.
/// @param maxFeeBps Highest fee at which it can be filled.
/// @param expiry Unix seconds from which it is void.
/// @param salt Distinguishes otherwise identical orders.
/// @param counter The maker's `counterOf`; raising that voids the order.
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

/// @notice One fill of `fillMany`.
/// @param amount Pieces to fill now.
struct Fill {
    Order order;
    bytes signature;
    uint256 amount;
}

/// @title Marketplace for the games' assets
/// @notice Orders are signed (EIP-712) and stored off chain; the market holds no assets. It holds BNB of accounts,
/// royalties in other tokens, and fees that are not credited yet. A token is an ERC-20, or BNB as address zero. Source:
/// COS paper (trade of assets among players, commission into the platform's revenue).
interface IMarketplace is IPayouts {
    /// @dev The buyer paid `total`: `royalty` to `royaltyReceiver`, `fee` to the game's revenue, the rest to the
    /// seller.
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
    event OrderCancelled(bytes32 indexed orderHash, address indexed maker);
    event CounterRaised(address indexed maker, uint256 counter);
    event Deposited(address indexed account, uint256 amount);
    event FeesCredited(uint256 indexed gameId, address indexed token, uint256 amount);
    event FeeSet(uint16 bps);

    error NotAContract(address account);
    error FeeOutOfRange(uint256 bps, uint256 max);

    error FillsNothing(bytes32 orderHash);
    error ZeroPrice(bytes32 orderHash);
    /// @dev The whole order's price would exceed 128 bits.
    error PriceOutOfRange(uint256 unitPrice, uint256 max);
    error OrderExpired(uint256 timestamp, uint256 expiry);
    error NotTheTaker(address caller, address taker);
    error SelfTrade(address account);
    error FeeAboveSigned(uint256 feeBps, uint256 maxFeeBps);
    error CounterMismatch(uint256 signed, uint256 current);
    error PaymentTokenNotAllowed(address token);
    error OrderNotSigned(address maker);
    error OrderIsCancelled(bytes32 orderHash);
    /// @dev `left` pieces of the order can still be filled.
    error OrderExhausted(uint256 amount, uint256 left);
    error NotTheMaker(address caller, address maker);
    /// @dev The value of the call must be the total cost of the fills in BNB.
    error PaymentMismatch(uint256 value, uint256 cost);
    error DepositTooSmall(address account, uint256 deposit, uint256 cost);
    /// @dev The token transferred a different amount than it was told to.
    error TokenMovedOther(address token, uint256 received, uint256 amount);
    error NoFees(uint256 gameId, address token);

    /// @notice Fills `amount` pieces of the order, or reverts. The buyer of an ask in BNB sends exactly its cost as the
    /// value of the call. Other tokens are taken from the buyer, who must have approved this contract. A bid in BNB is
    /// paid from its maker's deposit. The seller must have approved this contract in `ASSETS`.
    function fill(Order calldata order, bytes calldata signature, uint256 amount) external payable;

    /// @notice Executes all of `fills`, or reverts.
    function fillMany(Fill[] calldata fills) external payable;

    /// @notice Voids orders of the caller, permanently.
    function cancel(Order[] calldata orders) external;

    /// @notice Voids all orders that the caller has signed so far.
    function raiseCounter() external returns (uint256 counter);

    /// @notice Adds the value of the call to the caller's BNB, from which its bids in BNB are paid.
    function deposit() external payable;

    /// @notice Credits the collected fees of a game as its revenue. Anyone may call. Reverts while the splitter does
    /// not allow the token: the fees stay here.
    function creditRevenue(uint256 gameId, address token) external returns (uint256 amount);

    /// @notice Changes the fee of all later fills, up to each order's `maxFeeBps`. Role PARAMETERS.
    /// @param bps At most `MAX_FEE_BPS`.
    function setFee(uint16 bps) external;

    /// @notice Share of each sale that is the game's revenue, in basis points.
    function feeBps() external view returns (uint16);

    /// @notice EIP-712 digest that the maker of an order signs; it identifies the order.
    function hashOf(Order calldata order) external view returns (bytes32);

    /// @notice Number of filled pieces of an order; all bits set if it was cancelled.
    function filled(bytes32 orderHash) external view returns (uint256);

    /// @notice Counter that the maker's orders must contain to be valid.
    function counterOf(address maker) external view returns (uint256);

    /// @notice Fees of a game's sales that are not credited yet.
    function feesOf(uint256 gameId, address token) external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Contract of the traded assets.
    function ASSETS() external view returns (IGameAssets);

    /// @notice Receiver of the games' fees.
    function REVENUE() external view returns (IGameRevenue);

    /// @notice Splitter whose list of allowed tokens applies.
    function SPLITTER() external view returns (IRevenueSplitter);

    /// @notice Highest possible fee, in basis points.
    function MAX_FEE_BPS() external view returns (uint16);
}
