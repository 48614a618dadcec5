// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGameAssets} from "../game/IGameAssets.sol";
import {IGameRevenue} from "../game/IGameRevenue.sol";
import {IMarketplace} from "../game/IMarketplace.sol";
import {IPayouts} from "../token/IPayouts.sol";
import {IRollup} from "./IRollup.sol";
import {Batch} from "./types/Batch.sol";

/// @notice A leaf with its path to a root.
/// @param index Index in the tree.
/// @param leaf Bytes of the leaf.
/// @param siblings The 32 siblings of its path, from the leaf upwards.
struct LeafProof {
    uint32 index;
    bytes leaf;
    bytes32[] siblings;
}

/// @notice Parameters of a vault. Only the repayment can be changed later.
/// @param rollup Rollup whose final states the vault pays against.
/// @param assets Contract of the games' assets.
/// @param revenue Receives the games' revenue.
/// @param marketplace Its fee applies to sales on layer 2 too.
/// @param cos Token of asset 1.
/// @param repaid Receives the repayment of posting costs, from fees in BNB.
/// @param repaymentBps See `setPostingRepayment`.
struct VaultParams {
    IRollup rollup;
    IGameAssets assets;
    IGameRevenue revenue;
    IMarketplace marketplace;
    address cos;
    address repaid;
    uint16 repaymentBps;
}

/// @title RollupVault
/// @notice Holds all funds of layer 2, and pays them out against final states. It cannot be paused, and no role can
/// move its funds. An asset is the number of a token: 0 BNB, 1 COS, others as they are listed. Source: COS paper (layer
/// 2).
///
/// Payments have a fixed gas limit. If the receiver or the token refuses a payment, the amount is recorded for the
/// receiver (`withdraw`), so no claim can be blocked. The caller must supply the gas of the payment, else the call
/// reverts.
///
/// A call that queues an entry needs its price (`IRollup.depositPrice`) as its value; an overpayment returns to the
/// caller.
interface IRollupVault is IPayouts {
    event AssetListed(uint32 indexed asset, address indexed token);
    event Deposited(uint64 indexed entry, address indexed from, address indexed to, uint32 asset, uint128 amount);
    event ItemDeposited(uint64 indexed entry, address indexed from, address indexed to, uint256 id, uint64 amount);
    /// @dev `to` can mint these items on layer 2.
    event AllowanceDeposited(uint64 indexed entry, address indexed from, address indexed to, uint256 id, uint64 amount);
    event GameListed(uint64 indexed entry, uint256 indexed gameId, uint32 indexed asset);
    event GameClosed(uint64 indexed entry, uint256 indexed gameId, uint32 game);
    event ItemListed(
        uint64 indexed entry,
        uint256 indexed itemId,
        uint32 indexed asset,
        uint16 royaltyBps,
        uint16 feeBps
    );
    /// @dev `amount` is the exit's, less its fee. Followed by `PayoutKept` if the payment failed.
    event ExitAdvanced(bytes32 indexed exitHash, address indexed payer, address indexed receiver, uint256 amount);
    /// @dev For an exit or royalties, or for a balance after a freeze; for a session once per player. `owner` is the
    /// account that is paid. Followed by `PayoutKept` if the payment failed.
    event ExitClaimed(uint32 indexed leaf, address indexed owner, uint32 indexed asset, uint256 amount);
    /// @dev For an exit, or for an item or an allowance after a freeze. Followed by `ItemsOwed` if the payment failed.
    event ItemExitClaimed(uint32 indexed leaf, address indexed owner, uint256 indexed id, uint256 amount);
    /// @dev `kept` is the part of `amount` that went to the reserve for posting.
    event FeesClaimed(uint32 indexed leaf, uint256 indexed gameId, uint32 indexed asset, uint256 amount, uint256 kept);
    event Refunded(uint64 indexed entry, address indexed to);
    event SessionEscaped(uint32 indexed leaf, uint32 indexed game);
    /// @dev The transfer failed: the items wait for `withdrawOwedItems`.
    event ItemsOwed(address indexed owner, uint256 indexed id, uint256 amount);
    event OwedItemsWithdrawn(address indexed owner, uint256 indexed id, address indexed to, uint256 amount);
    event PostingRepaymentSet(address receiver, uint16 shareBps);
    event PostingRepaid(address indexed receiver, uint256 amount);

    error AssetNotListed(uint32 asset);
    error AssetListedAlready(address token, uint32 asset);
    error ListingTooEarly(uint256 at);
    /// @dev The game or the item with this id has its leaf for the asset already.
    error ListedAlready(uint256 id, uint32 asset);
    error GameNotRetired(uint256 gameId);
    /// @dev The bytes are not those of an `Exit` leaf.
    error NotAnExit();
    /// @dev The exit was advanced or claimed already.
    error ExitPaid(bytes32 exitHash);
    /// @dev The value of the call must be the exit's amount less its fee for BNB, and zero for a token.
    error WrongAdvance(uint256 value, uint256 required);
    error NotAToken(address token);
    /// @dev The value of the call must be at least the price of an entry, plus the amount if the asset is BNB.
    error WrongDepositPayment(uint256 value, uint256 required);
    error ZeroDeposit();
    error DepositToNobody();
    /// @dev The vault would hold `total` of the asset or the item.
    error DepositTooLarge(uint256 total, uint256 max);
    /// @dev The token did not transfer the exact amount, for example because it takes a fee.
    error WrongAmountReceived(uint256 received, uint256 amount);
    /// @dev Items can be sent only by `depositItems` and `depositAllowance`.
    error NotADeposit(address operator);
    error LeafClaimed(uint32 index);
    /// @dev Leaf and path lead to another root.
    error WrongLeaf(uint32 index, bytes32 root, bytes32 expected);
    /// @dev The call does not pay leaves of this kind.
    error WrongLeafKind(uint32 index, uint256 kind);
    /// @dev Another leaf names `named`, not this one.
    error OtherLeafNamed(uint32 index, uint256 named);
    /// @dev The number of balances must be the number of players who joined.
    error WrongPlayers(uint256 given, uint256 joined);
    /// @dev The entry is part of the frozen state.
    error EntryConsumed(uint64 number);
    error EntryRefunded(uint64 number);
    /// @dev The entry is no deposit.
    error NothingToRefund(uint64 number);
    error RepaymentTooHigh(uint256 shareBps, uint256 max);

    /// @notice Assigns a number to a token. Role ROLLUP_ADMIN. Never list a token whose balances change by themselves,
    /// or whose transfers take more than the amount from the sender.
    function listAsset(address token) external returns (uint32 asset);

    /// @notice Takes `amount`, for BNB from the value of the call, and queues its deposit to `to`. Anyone may call.
    /// Reverts before the first batch, if the vault would hold 2^128 of the asset, or if another amount arrives.
    /// @param balance Leaf of a balance of `to` in that asset; 0 opens a new account.
    function deposit(uint32 asset, uint128 amount, address to, uint32 balance) external payable returns (uint64 entry);

    /// @notice Takes items (`GameAssets`, approved) and queues them for `to`. Bound items are refused. Reverts if the
    /// vault would hold 2^64 of them, allowances included.
    /// @param account Leaf of an account of `to`; 0 opens a new one.
    function depositItems(
        uint256 id,
        uint64 amount,
        address to,
        uint32 account
    ) external payable returns (uint64 entry);

    /// @notice Takes items and queues the right of `to` to mint the same number on layer 2.
    function depositAllowance(
        uint256 id,
        uint64 amount,
        address to,
        uint32 account
    ) external payable returns (uint64 entry);

    /// @notice Queues a game in an asset, with its rules and rake from the registry. Anyone may call, once.
    /// Reverts if the game is unknown or retired, or if it takes a rake in a token that the splitter does not allow.
    /// All callers together can list one game a second, and 16 at once.
    function listGame(uint256 gameId, uint32 asset) external payable returns (uint64 entry);

    /// @notice Queues the end of new stakes in a game that the registry has retired. Anyone may call.
    /// @param game Leaf of the game, in one asset; the entry has no effect on any other leaf.
    function closeGame(uint256 gameId, uint32 game) external payable returns (uint64 entry);

    /// @notice Queues an item's present royalty and the marketplace's fee, for its sales in an asset. Anyone may call.
    /// Reverts for an unknown item, and for a fee in a token that the splitter does not allow.
    /// @param id The item, or any of its pieces.
    /// @param market Leaf of its market, to renew; ignored by the first call, which opens it.
    function listItem(uint256 id, uint32 asset, uint32 market) external payable returns (uint64 entry);

    /// @notice Pays the receiver of an exit at once from the caller's funds, less the exit's fee; `claimExit` later pays
    /// the caller the whole amount. Anyone may call, once for each exit, until it is claimed. Nothing proves that the
    /// exit exists: if no final state ever has exactly these bytes, the payment is lost.
    /// @param exit Bytes of the `Exit` leaf. A token must be approved; BNB is the value of the call.
    function advanceExit(bytes calldata exit) external payable;

    /// @notice Pays an exit leaf (`Exit` or `ItemExit`) of a final state, once: to the account that advanced it, else
    /// to its receiver. Anyone may call.
    function claimExit(Batch calldata batch, LeafProof calldata exit) external;

    /// @notice Pays a `FeeExit` or `MarketExit` leaf of a final state, and after a freeze a `Game` or `Market` leaf of the
    /// frozen state. Royalties go to the item's present receiver. Fees are the game's revenue, less the share of those
    /// in BNB for posting. Anyone may call. While the splitter does not allow the asset, it pays royalties alone, or
    /// reverts if there are none; it can be repeated.
    function claimFees(Batch calldata batch, LeafProof calldata exit) external;

    /// @notice After a freeze: pays a balance, an item or an allowance to its account's owner, once. Anyone may call.
    /// @param batch The frozen batch.
    /// @param account Account that the leaf names.
    function escape(Batch calldata batch, LeafProof calldata leaf, LeafProof calldata account) external;

    /// @notice After a freeze: pays out a session, once. A session that is over is paid according to its outcome,
    /// without rake; in any other the stakes are returned. Anyone may call.
    /// @param batch The frozen batch.
    /// @param game Game that the session names.
    /// @param balances Balances of the players who joined, in their order.
    /// @param accounts Accounts of these balances.
    function escapeSession(
        Batch calldata batch,
        LeafProof calldata session,
        LeafProof calldata game,
        LeafProof[] calldata balances,
        LeafProof[] calldata accounts
    ) external;

    /// @notice After a freeze: returns the deposit of an entry that the frozen state has not consumed to its receiver.
    /// Anyone may call.
    /// @param entry The queued entry, from `queuedAt` on.
    function refund(uint64 number, bytes calldata entry) external;

    /// @notice Like `withdraw`, for pieces of an item.
    function withdrawOwedItems(uint256 id, address to) external returns (uint256 amount);

    /// @notice Sets the share of all fees in BNB that goes to the reserve for posting, at most `MAX_REPAYMENT_BPS`, and
    /// the account that the reserve repays. Role ROLLUP_ADMIN.
    function setPostingRepayment(address receiver, uint16 shareBps) external;

    /// @notice State of an exit, by keccak256 of its leaf.
    /// @return payer Account that advanced it; zero if none did.
    /// @return claimed True once the vault has paid it.
    function advanceOf(bytes32 exitHash) external view returns (address payer, bool claimed);

    /// @notice True if the game with this number, or the item with this id, was listed in the asset.
    function isListed(uint256 id, uint32 asset) external view returns (bool);

    /// @notice True if the leaf was paid, as an exit or after a freeze.
    function isClaimed(uint32 index) external view returns (bool);

    /// @notice True if `refund` has returned the entry's deposit.
    function isRefunded(uint64 entry) external view returns (bool);

    /// @notice Token of an asset; reverts if it is not listed.
    function tokenOf(uint32 asset) external view returns (address);

    /// @notice Number of listed assets, BNB and COS included.
    function assetCount() external view returns (uint32);

    /// @notice Amount that was deposited and not claimed: all of the asset on layer 2, with its fees, exits and
    /// unconsumed entries.
    function heldOf(uint32 asset) external view returns (uint256);

    /// @notice Like `heldOf`, for an item; includes allowances and pieces burned on layer 2.
    function heldItemsOf(uint256 id) external view returns (uint256);

    /// @notice Pieces of `owner` whose transfer failed.
    function owedItems(address owner, uint256 id) external view returns (uint256);

    /// @notice Receiver and share of the repayment for posting, the reserve, and the sum repaid so far, both in wei.
    function postingRepayment()
        external
        view
        returns (address receiver, uint16 shareBps, uint128 reserve, uint128 repaid);

    // solhint-disable func-name-mixedcase
    /// @notice Highest share for posting, in basis points of fees.
    function MAX_REPAYMENT_BPS() external view returns (uint256);

    /// @notice Rollup whose final states the vault pays against.
    function ROLLUP() external view returns (IRollup);

    /// @notice Contract of the games' items.
    function ASSETS() external view returns (IGameAssets);

    /// @notice Market of layer 1, whose fee applies to sales on layer 2.
    function MARKETPLACE() external view returns (IMarketplace);

    /// @notice Receiver of the games' revenue on layer 2.
    function REVENUE() external view returns (IGameRevenue);
}
