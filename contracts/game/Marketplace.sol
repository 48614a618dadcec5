// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {IRevenueSplitter} from "../staking/IRevenueSplitter.sol";
import {Payouts} from "../token/Payouts.sol";
import {IGameAssets} from "./IGameAssets.sol";
import {IGameRevenue} from "./IGameRevenue.sol";
import {Fill, IMarketplace, Order, Side} from "./IMarketplace.sol";
import {AccountSignature} from "./libraries/AccountSignature.sol";
import {AssetId} from "./libraries/AssetId.sol";

/// @title Marketplace
/// @notice Settles signed orders for game assets. See `IMarketplace` for the API and `docs/specification/games.md` for
/// the invariants.
contract Marketplace is IMarketplace, AccessManaged, EIP712, Payouts {
    using SafeERC20 for IERC20;

    /// @dev Packed into one storage slot, so that a BNB sale reads the maker's counter and updates their balance in
    /// the same slot. `known` keeps the slot non-zero after a withdrawal, which saves 17,100 gas on the next sale.
    struct Account {
        uint128 bnb;
        uint120 counter;
        bool known;
    }

    /// @dev The seller and buyer of one order fill, and how the payment is divided. The buyer pays `total`, and the
    /// seller receives `total` minus `fee` and `royalty`.
    struct Sale {
        address seller;
        address buyer;
        uint256 total;
        uint256 fee;
        uint256 royalty;
        address royaltyReceiver;
    }

    /// @inheritdoc IMarketplace
    uint16 public constant MAX_FEE_BPS = 1_000;
    uint256 private constant BPS = 10_000;
    uint256 private constant CANCELLED = type(uint256).max;
    uint256 private constant MAX_TOTAL = type(uint128).max;
    bytes32 private constant ORDER_TYPEHASH = keccak256(
        "Order(uint8 side,address maker,address taker,uint256 id,uint256 amount,address token,uint256 unitPrice,"
        "uint256 maxFeeBps,uint256 expiry,uint256 salt,uint256 counter)"
    );

    /// @inheritdoc IMarketplace
    IGameAssets public immutable ASSETS;
    /// @inheritdoc IMarketplace
    IGameRevenue public immutable REVENUE;
    /// @inheritdoc IMarketplace
    IRevenueSplitter public immutable SPLITTER;

    /// @inheritdoc IMarketplace
    uint16 public feeBps;
    /// @inheritdoc IMarketplace
    mapping(bytes32 orderHash => uint256) public filled;
    /// @inheritdoc IMarketplace
    mapping(uint256 gameId => mapping(address token => uint256)) public feesOf;
    mapping(address account => Account) private _accounts;

    /// @param authority The `AccessManager` that controls who can call `setFee`.
    /// @param assets The ERC-1155 contract whose tokens are traded.
    /// @param revenue The contract that receives the fees.
    /// @param bps The initial fee in basis points, at most `MAX_FEE_BPS`.
    constructor(
        address authority,
        IGameAssets assets,
        IGameRevenue revenue,
        uint16 bps
    ) AccessManaged(authority) EIP712("Marketplace", "1") {
        // Check
        _requireContract(authority);
        _requireContract(address(assets));
        _requireContract(address(revenue));

        // Effect
        ASSETS = assets;
        REVENUE = revenue;
        SPLITTER = revenue.SPLITTER();
        _setFee(bps);
    }

    /// @inheritdoc IMarketplace
    function fill(Order calldata order, bytes calldata signature, uint256 amount) external payable nonReentrant {
        uint256 cost = _fill(order, signature, amount);
        if (msg.value != cost) revert PaymentMismatch(msg.value, cost);
    }

    /// @inheritdoc IMarketplace
    function fillMany(Fill[] calldata fills) external payable nonReentrant {
        uint256 cost = 0;
        for (uint256 i = 0; i < fills.length; ++i) cost += _fill(fills[i].order, fills[i].signature, fills[i].amount);
        if (msg.value != cost) revert PaymentMismatch(msg.value, cost);
    }

    /// @inheritdoc IMarketplace
    function cancel(Order[] calldata orders) external {
        for (uint256 i = 0; i < orders.length; ++i) {
            address maker = orders[i].maker;
            if (msg.sender != maker) revert NotTheMaker(msg.sender, maker);
            bytes32 orderHash = hashOf(orders[i]);
            filled[orderHash] = CANCELLED;
            emit OrderCancelled(orderHash, maker);
        }
    }

    /// @inheritdoc IMarketplace
    function raiseCounter() external returns (uint256 counter) {
        counter = ++_accounts[msg.sender].counter;
        emit CounterRaised(msg.sender, counter);
    }

    /// @inheritdoc IMarketplace
    function deposit() external payable {
        _owe(msg.sender, BNB, msg.value);
        emit Deposited(msg.sender, msg.value);
    }

    /// @inheritdoc IMarketplace
    function creditRevenue(uint256 gameId, address token) external nonReentrant returns (uint256 amount) {
        // Check
        amount = feesOf[gameId][token];
        if (amount == 0) revert NoFees(gameId, token);

        // Effect
        feesOf[gameId][token] = 0;
        emit FeesCredited(gameId, token, amount);

        // Interaction
        if (token == BNB) {
            REVENUE.credit{value: amount}(gameId, token, amount);
        } else {
            IERC20(token).forceApprove(address(REVENUE), amount);
            REVENUE.credit(gameId, token, amount);
        }
    }

    /// @inheritdoc IMarketplace
    function setFee(uint16 bps) external restricted {
        _setFee(bps);
    }

    /// @inheritdoc IMarketplace
    function counterOf(address maker) external view returns (uint256) {
        return _accounts[maker].counter;
    }

    /// @inheritdoc IMarketplace
    function hashOf(Order calldata order) public view returns (bytes32) {
        return _hashTypedDataV4(keccak256(abi.encode(ORDER_TYPEHASH, order)));
    }

    /// @dev Stores the amount of `token` that is owed to `account`. BNB balances are stored in `Account`, in the same
    /// slot as the account's order counter. The cast is safe because the total supply of BNB fits in 128 bits.
    function _setOwed(address account, address token, uint256 amount) internal override {
        if (token != BNB) return super._setOwed(account, token, amount);
        Account storage state = _accounts[account];
        (state.bnb, state.known) = (uint128(amount), true);
    }

    function _owedTo(address account, address token) internal view override returns (uint256) {
        return token == BNB ? _accounts[account].bnb : super._owedTo(account, token);
    }

    /// @dev Fills `amount` units of one order, with the caller as the taker. Returns the amount of BNB that the caller
    /// must send for this fill. The calling function must check it against `msg.value`.
    function _fill(Order calldata order, bytes calldata signature, uint256 amount) private returns (uint256 cost) {
        // Check
        bytes32 orderHash = hashOf(order);
        uint256 before = filled[orderHash];
        _checkTerms(order, orderHash, before, amount);
        _checkParties(order, orderHash, signature);

        // Effect
        filled[orderHash] = before + amount;
        Sale memory sale = _saleOf(order, amount);
        cost = _account(order, sale);
        emit OrderFilled(
            orderHash,
            order.maker,
            order.id,
            msg.sender,
            order.side,
            amount,
            order.token,
            sale.total,
            sale.fee,
            sale.royalty,
            sale.royaltyReceiver
        );

        // Interaction
        if (order.token != BNB) {
            uint256 withheld = sale.fee + sale.royalty;
            _move(order.token, sale.buyer, sale.seller, sale.total - withheld);
            if (withheld != 0) _move(order.token, sale.buyer, address(this), withheld);
        }
        ASSETS.safeTransferFrom(sale.seller, sale.buyer, order.id, amount, "");
    }

    function _checkTerms(Order calldata order, bytes32 orderHash, uint256 before, uint256 amount) private view {
        if (amount == 0) revert FillsNothing(orderHash);
        if (order.unitPrice == 0) revert ZeroPrice(orderHash);
        if (before == CANCELLED) revert OrderIsCancelled(orderHash);
        uint256 left = order.amount - before;
        if (amount > left) revert OrderExhausted(amount, left);
        if (order.unitPrice > MAX_TOTAL / order.amount) {
            revert PriceOutOfRange(order.unitPrice, MAX_TOTAL / order.amount);
        }
        if (block.timestamp >= order.expiry) revert OrderExpired(block.timestamp, order.expiry);
    }

    /// @dev Reverts unless all of the following hold:
    /// - The caller is the order's taker, if it specifies one, and is not its maker.
    /// - The current fee does not exceed the order's `maxFeeBps`.
    /// - The order's counter equals the maker's current counter.
    /// - The payment token is BNB or is allowed by the revenue splitter.
    /// - The maker signed the order.
    function _checkParties(Order calldata order, bytes32 orderHash, bytes calldata signature) private view {
        address maker = order.maker;
        if (order.taker != address(0) && msg.sender != order.taker) revert NotTheTaker(msg.sender, order.taker);
        if (msg.sender == maker) revert SelfTrade(maker);
        if (feeBps > order.maxFeeBps) revert FeeAboveSigned(feeBps, order.maxFeeBps);
        uint256 counter = _accounts[maker].counter;
        if (order.counter != counter) revert CounterMismatch(order.counter, counter);
        // BNB is always accepted. If the splitter does not allow BNB, the fees stay in this contract until it does.
        if (order.token != BNB && !SPLITTER.isTokenAllowed(order.token)) revert PaymentTokenNotAllowed(order.token);
        if (!AccountSignature.isBy(maker, orderHash, signature)) revert OrderNotSigned(maker);
    }

    function _saleOf(Order calldata order, uint256 amount) private view returns (Sale memory sale) {
        (sale.seller, sale.buyer) = order.side == Side.Ask ? (order.maker, msg.sender) : (msg.sender, order.maker);
        sale.total = order.unitPrice * amount;
        sale.fee = (sale.total * feeBps) / BPS;
        (sale.royaltyReceiver, sale.royalty) = ASSETS.royaltyInfo(order.id, sale.total);
    }

    /// @dev Credits the royalty, the game's fee and, in a BNB sale, the seller's proceeds. Returns the amount of BNB
    /// that the caller must send, which is nonzero only for an ask priced in BNB. A bid priced in BNB is paid from the
    /// buyer's balance in this contract.
    function _account(Order calldata order, Sale memory sale) private returns (uint256 cost) {
        if (order.token == BNB) {
            if (order.side == Side.Ask) cost = sale.total;
            else _take(sale.buyer, sale.total);
            _owe(sale.seller, BNB, sale.total - sale.fee - sale.royalty);
        }
        _owe(sale.royaltyReceiver, order.token, sale.royalty);
        if (sale.fee != 0) feesOf[AssetId.gameOf(order.id)][order.token] += sale.fee;
    }

    function _take(address account, uint256 amount) private {
        uint256 balance = _accounts[account].bnb;
        if (amount > balance) revert DepositTooSmall(account, balance, amount);
        _accounts[account].bnb = uint128(balance - amount);
    }

    /// @dev Transfers `amount` of `token` from `from` to `to`. Reverts unless the balance of `to` increases by exactly
    /// `amount`.
    function _move(address token, address from, address to, uint256 amount) private {
        uint256 before = IERC20(token).balanceOf(to);
        IERC20(token).safeTransferFrom(from, to, amount);
        uint256 received = IERC20(token).balanceOf(to) - before;
        if (received != amount) revert TransferAmountMismatch(token, received, amount);
    }

    function _setFee(uint16 bps) private {
        if (bps > MAX_FEE_BPS) revert FeeOutOfRange(bps, MAX_FEE_BPS);
        feeBps = bps;
        emit FeeSet(bps);
    }

    function _requireContract(address account) private view {
        if (account.code.length == 0) revert NotAContract(account);
    }
}
