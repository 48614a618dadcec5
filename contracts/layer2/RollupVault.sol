// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {IERC1155Receiver} from "@openzeppelin/contracts/token/ERC1155/IERC1155Receiver.sol";
import {IERC165} from "@openzeppelin/contracts/utils/introspection/IERC165.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {BitMaps} from "@openzeppelin/contracts/utils/structs/BitMaps.sol";
import {IGame} from "../game/IGame.sol";
import {IGameAssets} from "../game/IGameAssets.sol";
import {Game, IGameRegistry} from "../game/IGameRegistry.sol";
import {IGameRevenue} from "../game/IGameRevenue.sol";
import {IMarketplace} from "../game/IMarketplace.sol";
import {AssetId} from "../game/libraries/AssetId.sol";
import {IRevenueSplitter} from "../staking/IRevenueSplitter.sol";
import {Payouts} from "../token/Payouts.sol";
import {Head, IRollup} from "./IRollup.sol";
import {IRollupVault, LeafProof, VaultParams} from "./IRollupVault.sol";
import {ItemPayment} from "./libraries/ItemPayment.sol";
import {LedgerLeaves} from "./libraries/LedgerLeaves.sol";
import {LedgerProof} from "./libraries/LedgerProof.sol";
import {LedgerQueue} from "./libraries/LedgerQueue.sol";
import {SessionEnd} from "./libraries/SessionEnd.sol";
import {VaultEntry} from "./libraries/VaultEntry.sol";
import {Batch, nextQueueHash} from "./types/Batch.sol";

/// @title RollupVault
/// @notice Holds the funds of layer 2 and pays withdrawals. See `IRollupVault` and
/// `docs/specification/rollup-settlement.md`.
contract RollupVault is IRollupVault, IERC1155Receiver, AccessManaged, Payouts {
    using BitMaps for BitMaps.BitMap;
    using LedgerLeaves for bytes;
    using LedgerProof for LeafProof;
    using SafeERC20 for IERC20;
    using VaultEntry for bytes;

    struct Repayment {
        address receiver;
        uint16 shareBps;
        uint128 reserve;
        uint128 repaid;
    }

    struct Fill {
        address payer;
        bool claimed;
    }

    /// @inheritdoc IRollupVault
    uint256 public constant MAX_REPAYMENT_BPS = 2_000;
    uint256 private constant BPS = 10_000;
    uint32 private constant BNB_ASSET = 0;
    /// @dev Burst size of the limit of one game listing per second. Every node must fetch each listed game's code.
    uint256 private constant MAX_SAVED_LISTINGS = 16;

    /// @inheritdoc IRollupVault
    IRollup public immutable ROLLUP;
    /// @inheritdoc IRollupVault
    IGameAssets public immutable ASSETS;
    /// @inheritdoc IRollupVault
    IGameRevenue public immutable REVENUE;
    /// @inheritdoc IRollupVault
    IMarketplace public immutable MARKETPLACE;
    IGameRegistry private immutable _REGISTRY;
    IRevenueSplitter private immutable _SPLITTER;

    /// @inheritdoc IRollupVault
    bool public areDepositsStopped;
    /// @inheritdoc IRollupVault
    mapping(uint32 asset => uint128) public depositCapOf;
    /// @inheritdoc IRollupVault
    mapping(uint32 asset => uint256) public heldOf;
    /// @inheritdoc IRollupVault
    mapping(uint256 id => uint256) public heldItemsOf;
    /// @inheritdoc IRollupVault
    mapping(address owner => mapping(uint256 id => uint256)) public owedItems;
    /// @inheritdoc IRollupVault
    mapping(bytes32 exitHash => Fill) public fillOf;
    /// @inheritdoc IRollupVault
    mapping(uint256 id => mapping(uint32 asset => bool)) public isListed;
    /// @inheritdoc IRollupVault
    Repayment public postingRepayment;
    address[] private _tokens;
    BitMaps.BitMap private _claimed;
    BitMaps.BitMap private _refunded;
    /// @dev Marks the indices of market leaves whose royalties have been paid. Their fees may still be unclaimed, and
    /// this prevents the royalties from being paid again when the fees are claimed.
    BitMaps.BitMap private _royaltiesPaid;
    /// @dev Unix time up to which the rate limit on game listings has been used.
    uint256 private _listedUntil;

    constructor(address authority, VaultParams memory params) AccessManaged(authority) {
        ROLLUP = params.rollup;
        ASSETS = params.assets;
        REVENUE = params.revenue;
        MARKETPLACE = params.marketplace;
        _REGISTRY = params.revenue.REGISTRY();
        _SPLITTER = params.revenue.SPLITTER();
        _addAsset(BNB, params.bnbCap);
        _list(params.cos, params.cosCap);
        _setRepayment(params.repaid, params.repaymentBps);
    }

    /// @inheritdoc IRollupVault
    function listAsset(address token, uint128 cap) external restricted returns (uint32 asset) {
        return _list(token, cap);
    }

    /// @inheritdoc IRollupVault
    function setDepositCap(uint32 asset, uint128 cap) external restricted {
        // This call reverts if the asset is not listed.
        tokenOf(asset);
        _setDepositCap(asset, cap);
    }

    /// @inheritdoc IRollupVault
    function stopDeposits() external restricted {
        _setDepositsStopped(true);
    }

    /// @inheritdoc IRollupVault
    function resumeDeposits() external restricted {
        _setDepositsStopped(false);
    }

    /// @inheritdoc IRollupVault
    function deposit(
        uint32 asset,
        uint128 amount,
        address to,
        uint32 balance
    ) external payable nonReentrant returns (uint64 entry) {
        // Check
        address token = tokenOf(asset);
        _requireDeposit(amount, to);
        uint256 total = heldOf[asset] + amount;
        uint256 cap = depositCapOf[asset];
        if (total > cap) revert DepositCapExceeded(asset, total, cap);

        // Effect
        heldOf[asset] = total;

        // Interaction
        if (token != BNB) _pull(IERC20(token), amount);
        entry = _enqueue(VaultEntry.ofAsset(to, balance, asset, amount), token == BNB ? amount : 0);
        emit Deposited(entry, msg.sender, to, asset, amount);
    }

    /// @inheritdoc IRollupVault
    function depositItems(
        uint256 id,
        uint64 amount,
        address to,
        uint32 account
    ) external payable nonReentrant returns (uint64 entry) {
        entry = _depositItems(LedgerQueue.ITEM_DEPOSIT, id, amount, to, account);
        emit ItemDeposited(entry, msg.sender, to, id, amount);
    }

    /// @inheritdoc IRollupVault
    function depositAllowance(
        uint256 id,
        uint64 amount,
        address to,
        uint32 account
    ) external payable nonReentrant returns (uint64 entry) {
        entry = _depositItems(LedgerQueue.ALLOW, id, amount, to, account);
        emit AllowanceDeposited(entry, msg.sender, to, id, amount);
    }

    /// @inheritdoc IRollupVault
    function listGame(uint256 gameId, uint32 asset) external payable nonReentrant returns (uint64 entry) {
        // Check
        (IGame rules, ) = _REGISTRY.rulesForNew(gameId);
        Game memory game = _REGISTRY.gameOf(gameId);
        _requireEarnable(asset, game.rakeBps);
        if (isListed[gameId][asset]) revert ListedAlready(gameId, asset);
        uint256 listedUntil = Math.max(_listedUntil, block.timestamp - MAX_SAVED_LISTINGS) + 1;
        if (listedUntil > block.timestamp) revert ListingTooEarly(listedUntil);

        // Effect
        isListed[gameId][asset] = true;
        _listedUntil = listedUntil;

        // Interaction: the cast is safe, because the registry numbers games in 64 bits.
        entry = _enqueue(VaultEntry.ofGame(uint64(gameId), address(rules), asset, game.rakeBps, game.callGas), 0);
        emit GameListed(entry, gameId, asset);
    }

    /// @inheritdoc IRollupVault
    function closeGame(uint256 gameId, uint32 game) external payable nonReentrant returns (uint64 entry) {
        if (!_REGISTRY.gameOf(gameId).retired) revert GameNotRetired(gameId);
        entry = _enqueue(VaultEntry.ofClosing(game, uint64(gameId)), 0);
        emit GameClosed(entry, gameId, game);
    }

    /// @inheritdoc IRollupVault
    function reopenGame(uint256 gameId, uint32 game) external payable nonReentrant returns (uint64 entry) {
        // This call reverts if the game is unknown or retired.
        _REGISTRY.rulesForNew(gameId);
        entry = _enqueue(VaultEntry.ofReopening(game, uint64(gameId)), 0);
        emit GameReopened(entry, gameId, game);
    }

    /// @inheritdoc IRollupVault
    function listItem(uint256 id, uint32 asset, uint32 market) external payable nonReentrant returns (uint64 entry) {
        // Check
        uint256 itemId = AssetId.itemOf(id);
        // This call reverts if the item is not defined. Without it, such an item would be listed with a zero royalty.
        ASSETS.supplyOf(itemId);
        (, uint256 royaltyBps) = ASSETS.royaltyInfo(itemId, BPS);
        uint16 feeBps = MARKETPLACE.feeBps();
        _requireEarnable(asset, feeBps);
        if (!isListed[itemId][asset]) market = 0;
        else if (market == 0) revert ListedAlready(itemId, asset);

        // Effect
        isListed[itemId][asset] = true;

        // Interaction
        entry = _enqueue(VaultEntry.ofMarket(market, itemId, asset, uint16(royaltyBps), feeBps), 0);
        emit ItemListed(entry, itemId, asset, uint16(royaltyBps), feeBps);
    }

    /// @inheritdoc IRollupVault
    function fillExit(bytes calldata exit) external payable nonReentrant {
        // Check
        bytes memory leaf = exit;
        if (leaf.length != LedgerLeaves.EXIT_BYTES || leaf.get(LedgerLeaves.KIND) != LedgerLeaves.EXIT)
            revert NotAnExit();
        bytes32 exitHash = keccak256(leaf);
        Fill storage fill = fillOf[exitHash];
        if (fill.claimed || fill.payer != address(0)) revert ExitPaid(exitHash);
        uint256 deadline = leaf.get(LedgerLeaves.EXIT_FILL_DEADLINE);
        if (block.timestamp > deadline) revert FillDeadlinePassed(deadline);
        address token = tokenOf(uint32(leaf.get(LedgerLeaves.EXIT_ASSET)));
        uint256 amount = Math.saturatingSub(leaf.get(LedgerLeaves.EXIT_AMOUNT), leaf.get(LedgerLeaves.EXIT_FEE));
        uint256 value = token == BNB ? amount : 0;
        if (msg.value != value) revert WrongFillPayment(msg.value, value);

        // Effect
        fill.payer = msg.sender;
        address receiver = address(uint160(leaf.get(LedgerLeaves.EXIT_RECEIVER)));
        emit ExitFilled(exitHash, msg.sender, receiver, amount);

        // Interaction
        if (token != BNB) _pull(IERC20(token), amount);
        _payOrOwe(receiver, token, amount);
    }

    /// @inheritdoc IRollupVault
    function claimExit(Batch calldata batch, LeafProof calldata exit) external nonReentrant {
        (bytes memory leaf, uint256 kind) = exit.open(ROLLUP.finalState(batch).root);
        if (kind != LedgerLeaves.EXIT && kind != LedgerLeaves.ITEM_EXIT) revert WrongLeafKind(exit.index, kind);
        _claim(exit.index);
        if (kind == LedgerLeaves.EXIT) {
            Fill storage fill = fillOf[keccak256(leaf)];
            fill.claimed = true;
            address to = fill.payer;
            if (to == address(0)) to = address(uint160(leaf.get(LedgerLeaves.EXIT_RECEIVER)));
            _payLeaf(exit.index, to, leaf.get(LedgerLeaves.EXIT_ASSET), leaf.get(LedgerLeaves.EXIT_AMOUNT));
        } else {
            address to = address(uint160(leaf.get(LedgerLeaves.EXIT_ITEM_RECEIVER)));
            _payItemLeaf(exit.index, to, leaf.get(LedgerLeaves.EXIT_ITEM), leaf.get(LedgerLeaves.EXIT_ITEM_AMOUNT));
        }
    }

    /// @inheritdoc IRollupVault
    function claimFees(Batch calldata batch, LeafProof calldata exit) external nonReentrant {
        (bytes memory leaf, uint256 kind) = exit.open(ROLLUP.finalState(batch).root);
        if (kind == LedgerLeaves.GAME || kind == LedgerLeaves.MARKET) _requireFrozen(batch);
        else if (kind != LedgerLeaves.FEE_EXIT && kind != LedgerLeaves.MARKET_EXIT)
            revert WrongLeafKind(exit.index, kind);
        _claim(exit.index);
        if (kind == LedgerLeaves.MARKET || kind == LedgerLeaves.MARKET_EXIT) return _payMarket(exit.index, leaf);
        (uint256 asset, uint256 fees) = kind == LedgerLeaves.GAME
            ? (LedgerLeaves.GAME_ASSET, LedgerLeaves.FEES)
            : (LedgerLeaves.FEE_EXIT_ASSET, LedgerLeaves.FEE_EXIT_AMOUNT);
        _passOn(exit.index, leaf.get(LedgerLeaves.GAME_ID), uint32(leaf.get(asset)), leaf.get(fees));
    }

    /// @inheritdoc IRollupVault
    function escape(Batch calldata batch, LeafProof calldata leaf, LeafProof calldata account) external nonReentrant {
        _requireFrozen(batch);
        bytes32 root = ROLLUP.finalState(batch).root;
        (bytes memory holding, uint256 kind) = leaf.open(root);
        bool isItem = kind == LedgerLeaves.ITEM || kind == LedgerLeaves.ALLOWANCE;
        if (!isItem && kind != LedgerLeaves.BALANCE) revert WrongLeafKind(leaf.index, kind);
        address owner = _ownerOf(account, root, holding);

        _claim(leaf.index);
        if (isItem) {
            _payItemLeaf(leaf.index, owner, holding.get(LedgerLeaves.ITEM_ID), holding.get(LedgerLeaves.ITEM_AMOUNT));
        } else {
            _payLeaf(leaf.index, owner, holding.get(LedgerLeaves.ASSET), holding.get(LedgerLeaves.AMOUNT));
        }
    }

    /// @inheritdoc IRollupVault
    function escapeSession(
        Batch calldata batch,
        LeafProof calldata session,
        LeafProof calldata game,
        LeafProof[] calldata balances,
        LeafProof[] calldata accounts
    ) external nonReentrant {
        // Check
        _requireFrozen(batch);
        bytes32 root = ROLLUP.finalState(batch).root;
        bytes memory leaf = session.openNamed(root, session.index, LedgerLeaves.SESSION);
        bytes memory terms = game.openNamed(root, leaf.get(LedgerLeaves.SESSION_GAME), LedgerLeaves.GAME);
        uint256 joined = leaf.get(LedgerLeaves.JOINED);
        if (balances.length != joined) revert WrongPlayers(balances.length, joined);
        if (accounts.length != joined) revert WrongPlayers(accounts.length, joined);
        address[] memory owners = new address[](joined);
        for (uint256 i = 0; i < joined; ++i) {
            bytes memory balance = balances[i].openNamed(root, leaf.seat(i), LedgerLeaves.BALANCE);
            owners[i] = _ownerOf(accounts[i], root, balance);
        }

        // Effect
        _claim(session.index);
        emit SessionEscaped(session.index, game.index);

        // Interaction
        uint256[] memory parts = SessionEnd.partsOf(leaf, terms);
        uint256 asset = terms.get(LedgerLeaves.GAME_ASSET);
        for (uint256 i = 0; i < joined; ++i) _payLeaf(session.index, owners[i], asset, parts[i]);
    }

    /// @inheritdoc IRollupVault
    function refund(uint64 number, bytes calldata entry) external nonReentrant {
        // Check
        Head memory head = ROLLUP.head();
        if (!head.frozen) revert IRollup.RollupIsNotFrozen();
        if (number < head.queue) revert L1QueueEntryConsumed(number);
        bytes27 before = number == 0 ? bytes27(0) : ROLLUP.l1QueueEntryOf(number - 1).queueHash;
        (bytes27 given, bytes27 expected) = (
            nextQueueHash(before, keccak256(entry)),
            ROLLUP.l1QueueEntryOf(number).queueHash
        );
        if (given != expected) revert IRollup.L1QueueEntryMismatch(number, given, expected);
        bytes memory content = entry;
        bool isItems = content.isItems();
        if (!isItems && !content.isAsset()) revert NothingToRefund(number);
        if (_refunded.get(number)) revert L1QueueEntryRefunded(number);

        // Effect
        _refunded.set(number);
        address to = content.receiverOf();
        emit Refunded(number, to);

        // Interaction
        if (isItems) {
            (uint256 id, uint256 amount) = content.itemOf();
            _payItems(to, id, amount);
        } else {
            (uint32 asset, uint256 amount) = content.assetOf();
            _pay(to, asset, amount);
        }
    }

    /// @inheritdoc IRollupVault
    function withdrawOwedItems(uint256 id, address to) external nonReentrant returns (uint256 amount) {
        return _sendOwedItems(msg.sender, id, to);
    }

    /// @inheritdoc IRollupVault
    function payOwed(address account, address token) external nonReentrant returns (uint256 amount) {
        // Check
        amount = _owedTo(account, token);
        if (amount == 0) revert NothingOwed(token);

        // Effect
        _setOwed(account, token, 0);
        emit PayoutWithdrawn(account, token, account, amount);

        // Interaction
        _transferOut(token, account, amount);
    }

    /// @inheritdoc IRollupVault
    function payOwedItems(address account, uint256 id) external nonReentrant returns (uint256 amount) {
        return _sendOwedItems(account, id, account);
    }

    /// @inheritdoc IRollupVault
    function setPostingRepayment(address receiver, uint16 shareBps) external restricted {
        _setRepayment(receiver, shareBps);
    }

    /// @notice Accepts an ERC-1155 transfer only if it comes from the `ASSETS` contract and the vault itself initiated
    /// it. Any other transfer reverts, because the tokens would not be credited on layer 2 and would be lost.
    function onERC1155Received(
        address operator,
        address,
        uint256,
        uint256,
        bytes calldata
    ) external view returns (bytes4) {
        if (msg.sender != address(ASSETS) || operator != address(this)) revert NotADeposit(operator);
        return IERC1155Receiver.onERC1155Received.selector;
    }

    /// @notice Always reverts, because items are deposited one ID at a time.
    function onERC1155BatchReceived(
        address operator,
        address,
        uint256[] calldata,
        uint256[] calldata,
        bytes calldata
    ) external pure returns (bytes4) {
        revert NotADeposit(operator);
    }

    /// @inheritdoc IRollupVault
    function isClaimed(uint32 index) external view returns (bool) {
        return _claimed.get(index);
    }

    /// @inheritdoc IRollupVault
    function isRefunded(uint64 entry) external view returns (bool) {
        return _refunded.get(entry);
    }

    /// @inheritdoc IRollupVault
    function assetCount() external view returns (uint32) {
        return uint32(_tokens.length);
    }

    /// @notice Returns true for the interface IDs of `IERC1155Receiver` and `IERC165`.
    function supportsInterface(bytes4 interfaceId) external pure returns (bool) {
        return interfaceId == type(IERC1155Receiver).interfaceId || interfaceId == type(IERC165).interfaceId;
    }

    /// @inheritdoc IRollupVault
    function tokenOf(uint32 asset) public view returns (address) {
        if (asset >= _tokens.length) revert AssetNotListed(asset);
        return _tokens[asset];
    }

    function _list(address token, uint128 cap) private returns (uint32 asset) {
        // Check
        if (token.code.length == 0 || token == address(ASSETS)) revert NotAToken(token);
        (bool success, bytes memory returnData) = token.staticcall(abi.encodeCall(IERC20.balanceOf, (address(this))));
        if (!success || returnData.length != 32) revert NotAToken(token);
        uint256 count = _tokens.length;
        for (uint256 i = 0; i < count; ++i) if (_tokens[i] == token) revert AssetListedAlready(token, uint32(i));

        // Effect
        return _addAsset(token, cap);
    }

    function _addAsset(address token, uint128 cap) private returns (uint32 asset) {
        asset = uint32(_tokens.length);
        _tokens.push(token);
        emit AssetListed(asset, token);
        _setDepositCap(asset, cap);
    }

    function _setDepositCap(uint32 asset, uint128 cap) private {
        depositCapOf[asset] = cap;
        emit DepositCapSet(asset, cap);
    }

    function _setDepositsStopped(bool stopped) private {
        areDepositsStopped = stopped;
        emit DepositsStoppedSet(stopped);
    }

    function _setRepayment(address receiver, uint16 shareBps) private {
        if (shareBps > MAX_REPAYMENT_BPS) revert RepaymentTooHigh(shareBps, MAX_REPAYMENT_BPS);
        if (receiver == address(0)) revert ZeroReceiver();
        (postingRepayment.receiver, postingRepayment.shareBps) = (receiver, shareBps);
        emit PostingRepaymentSet(receiver, shareBps);
    }

    function _depositItems(
        uint256 kind,
        uint256 id,
        uint64 amount,
        address to,
        uint32 account
    ) private returns (uint64 entry) {
        // Check
        _requireDeposit(amount, to);
        uint256 total = heldItemsOf[id] + amount;
        if (total > type(uint64).max) revert DepositTooLarge(total, type(uint64).max);

        // Effect
        heldItemsOf[id] = total;

        // Interaction
        ASSETS.safeTransferFrom(msg.sender, address(this), id, amount, "");
        return _enqueue(VaultEntry.ofItems(kind, to, account, id, amount), 0);
    }

    /// @dev Transfers `amount` of `token` from the caller to the vault. Reverts unless the vault's balance increases by
    /// exactly `amount`.
    function _pull(IERC20 token, uint256 amount) private {
        uint256 before = token.balanceOf(address(this));
        token.safeTransferFrom(msg.sender, address(this), amount);
        uint256 received = token.balanceOf(address(this)) - before;
        if (received != amount) revert WrongAmountReceived(received, amount);
    }

    /// @dev Marks the state leaf at `index` as claimed, and reverts if it already is. The index is enough to identify a
    /// claim, because the index of a withdrawal leaf is never reused, and all other leaves are paid only from the
    /// single state in which the rollup was frozen.
    function _claim(uint32 index) private {
        if (_claimed.get(index)) revert LeafClaimed(index);
        _claimed.set(index);
    }

    function _payLeaf(uint32 index, address owner, uint256 asset, uint256 amount) private {
        emit ExitClaimed(index, owner, uint32(asset), amount);
        _pay(owner, uint32(asset), amount);
    }

    function _payItemLeaf(uint32 index, address owner, uint256 id, uint256 amount) private {
        emit ItemExitClaimed(index, owner, id, amount);
        _payItems(owner, id, amount);
    }

    /// @dev Deducts `amount` from `heldOf` and pays it to `to`, or records it as owed if the transfer fails. The
    /// deduction reverts if a layer 2 state would pay out more of the asset than was deposited. Amounts already owed to
    /// others are not part of `heldOf`, so they cannot be spent this way.
    function _pay(address to, uint32 asset, uint256 amount) private {
        heldOf[asset] -= amount;
        _payOrOwe(to, tokenOf(asset), amount);
    }

    function _payItems(address to, uint256 id, uint256 amount) private {
        heldItemsOf[id] -= amount;
        if (amount == 0 || ItemPayment.push(ASSETS, to, id, amount)) return;
        owedItems[to][id] += amount;
        emit ItemsOwed(to, id, amount);
    }

    /// @dev Sends `to` all units of an item that are owed to `account`, without a gas limit.
    function _sendOwedItems(address account, uint256 id, address to) private returns (uint256 amount) {
        // Check
        amount = owedItems[account][id];
        if (amount == 0) revert NothingOwed(address(ASSETS));

        // Effect
        owedItems[account][id] = 0;
        emit OwedItemsWithdrawn(account, id, to, amount);

        // Interaction
        ASSETS.safeTransferFrom(address(this), to, id, amount, "");
    }

    /// @dev Pays out the royalties and fees in a `Market` or `MarketExit` leaf. The royalties go to the item's current
    /// royalty receiver. If the item no longer has one, they are added to the fees. If there are both royalties for a
    /// receiver and fees, but the revenue splitter does not currently allow the token, only the royalties are paid. The
    /// leaf is then marked as unclaimed again, so that the fees can be claimed later.
    function _payMarket(uint32 index, bytes memory market) private {
        uint256 itemId = market.get(LedgerLeaves.MARKET_ITEM);
        uint32 asset = uint32(market.get(LedgerLeaves.MARKET_ASSET));
        uint256 royalties = _royaltiesPaid.get(index) ? 0 : market.get(LedgerLeaves.ROYALTIES);
        uint256 fees = market.get(LedgerLeaves.MARKET_FEES);
        (address receiver, ) = ASSETS.royaltyInfo(itemId, 0);
        if (receiver == address(0)) {
            fees += royalties;
        } else if (royalties != 0) {
            _royaltiesPaid.set(index);
            _payLeaf(index, receiver, asset, royalties);
            if (fees != 0 && !_SPLITTER.isTokenAllowed(tokenOf(asset))) return _claimed.unset(index);
        }
        _passOn(index, AssetId.gameOf(itemId), asset, fees);
    }

    /// @dev Credits fees collected on layer 2 to the game's revenue. If the fees are in BNB, the share
    /// `postingRepayment.shareBps` is deducted first and added to the reserve that reimburses batch posting costs.
    function _passOn(uint32 index, uint256 gameId, uint32 asset, uint256 amount) private {
        uint256 reserved = asset == BNB_ASSET ? (amount * postingRepayment.shareBps) / BPS : 0;
        emit FeesClaimed(index, gameId, asset, amount, reserved);
        heldOf[asset] -= amount;
        if (asset == BNB_ASSET) _repay(reserved);
        uint256 rest = amount - reserved;
        if (rest == 0) return;
        address token = tokenOf(asset);
        if (token == BNB) {
            REVENUE.credit{value: rest}(gameId, token, rest);
        } else {
            IERC20(token).forceApprove(address(REVENUE), rest);
            REVENUE.credit(gameId, token, rest);
        }
    }

    /// @dev Adds `reserved` wei to the reserve for batch posting costs. It then pays the repayment receiver the costs
    /// that the rollup has counted and that have not been reimbursed yet, as far as the reserve covers them.
    function _repay(uint256 reserved) private {
        Repayment storage repayment = postingRepayment;
        uint256 reserve = repayment.reserve + reserved;
        uint256 amount = Math.min(reserve, uint256(ROLLUP.rateLimitState().postingGwei) * 1 gwei - repayment.repaid);
        // The casts are safe because the total supply of BNB is far below 2^128 wei.
        (repayment.reserve, repayment.repaid) = (uint128(reserve - amount), uint128(repayment.repaid + amount));
        emit PostingRepaid(repayment.receiver, amount);
        _payOrOwe(repayment.receiver, BNB, amount);
    }

    /// @dev Adds `entry` to the L1 queue and pays the queue fee from `msg.value`. A further `reserved` wei, the amount
    /// of a BNB deposit, stays in the vault. Any excess is refunded to the caller.
    function _enqueue(bytes memory entry, uint256 reserved) private returns (uint64 number) {
        uint256 price = ROLLUP.depositPrice();
        if (msg.value < price + reserved) revert WrongDepositPayment(msg.value, price + reserved);
        number = ROLLUP.enqueue{value: price}(entry);
        if (msg.value != price + reserved) Address.sendValue(payable(msg.sender), msg.value - price - reserved);
    }

    /// @dev Reverts if the asset is not listed, or if `bps` is not zero and the revenue splitter rejects its token.
    function _requireEarnable(uint32 asset, uint256 bps) private view {
        address token = tokenOf(asset);
        if (bps != 0 && !_SPLITTER.isTokenAllowed(token)) revert IRevenueSplitter.TokenNotAllowed(token);
    }

    function _requireFrozen(Batch calldata batch) private view {
        Head memory head = ROLLUP.head();
        if (!head.frozen) revert IRollup.RollupIsNotFrozen();
        if (batch.number != head.number) revert IRollup.NotTheLastFinal(batch.number);
    }

    /// @dev Returns the owner of the account to which `holding` belongs. `holding` is a balance, item or mint allowance
    /// leaf. Reverts unless `account` proves that account's leaf against `root`.
    function _ownerOf(
        LeafProof calldata account,
        bytes32 root,
        bytes memory holding
    ) private pure returns (address owner) {
        bytes memory leaf = account.openNamed(root, holding.get(LedgerLeaves.HOLDER), LedgerLeaves.ACCOUNT);
        return address(uint160(leaf.get(LedgerLeaves.OWNER)));
    }

    /// @dev Every kind of deposit passes through this function, and no withdrawal does.
    function _requireDeposit(uint256 amount, address to) private view {
        if (areDepositsStopped) revert DepositsAreStopped();
        if (amount == 0) revert ZeroDeposit();
        if (to == address(0)) revert DepositToNobody();
    }
}
