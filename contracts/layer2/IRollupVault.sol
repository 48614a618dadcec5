// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGameAssets} from "../game/IGameAssets.sol";
import {IGameRevenue} from "../game/IGameRevenue.sol";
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
/// @param cos Token of asset 1.
/// @param repaid Receives the repayment of posting costs, from fees in BNB.
/// @param weiPerBatch See `setPostingRepayment`.
struct VaultParams {
    IRollup rollup;
    IGameAssets assets;
    IGameRevenue revenue;
    address cos;
    address repaid;
    uint256 weiPerBatch;
}

/// @title RollupVault
/// @notice Holds all funds of layer 2, and pays them out against final states. It cannot be paused, and no role can
/// move its funds. An asset is the number of a token: 0 BNB, 1 COS, others as they are listed. Source: COS paper (layer
/// 2).
///
/// Payments have a fixed gas limit. If the receiver or the token refuses a payment, the amount is recorded for the
/// receiver (`withdraw`), so no claim can be blocked. The caller must supply the gas of the payment, else the call
/// reverts.
interface IRollupVault is IPayouts {
    event AssetListed(uint32 indexed asset, address indexed token);
    event Deposited(uint64 indexed entry, address indexed from, address indexed to, uint32 asset, uint128 amount);
    event ItemDeposited(uint64 indexed entry, address indexed from, address indexed to, uint256 id, uint64 amount);
    /// @dev `to` can mint these items on layer 2.
    event AllowanceDeposited(uint64 indexed entry, address indexed from, address indexed to, uint256 id, uint64 amount);
    event GameListed(uint64 indexed entry, uint256 indexed gameId, uint32 indexed asset);
    /// @dev For an exit, or for a balance after a freeze; for a session once per player. Followed by `PayoutKept` if
    /// the payment failed.
    event ExitClaimed(uint32 indexed leaf, address indexed owner, uint32 indexed asset, uint256 amount);
    /// @dev For an exit, or for an item or an allowance after a freeze. Followed by `ItemsOwed` if the payment failed.
    event ItemExitClaimed(uint32 indexed leaf, address indexed owner, uint256 indexed id, uint256 amount);
    /// @dev `repaid` is the part of `amount` that repaid posting costs.
    event FeesClaimed(
        uint32 indexed leaf,
        uint256 indexed gameId,
        uint32 indexed asset,
        uint256 amount,
        uint256 repaid
    );
    event Refunded(uint64 indexed entry, address indexed to);
    event SessionEscaped(uint32 indexed leaf, uint32 indexed game);
    /// @dev The transfer failed: the items wait for `withdrawOwedItems`.
    event ItemsOwed(address indexed owner, uint256 indexed id, uint256 amount);
    event OwedItemsWithdrawn(address indexed owner, uint256 indexed id, address indexed to, uint256 amount);
    event PostingRepaymentSet(address receiver, uint256 weiPerBatch);

    error AssetNotListed(uint32 asset);
    error AssetListedAlready(address token, uint32 asset);
    error ListingTooEarly(uint256 at);
    error NotAToken(address token);
    /// @dev The value of the call must be the price of an entry, plus the amount if the asset is BNB.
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
    /// @dev The entry is a forced transaction or a game.
    error NothingToRefund(uint64 number);
    error RepaymentTooHigh(uint256 weiPerBatch, uint256 max);
    error RepaymentReceiverMissing(uint256 weiPerBatch);

    /// @notice Assigns a number to a token. Role ROLLUP_ADMIN. Never list a token whose balances change by themselves,
    /// or whose transfers take more than the amount from the sender.
    function listAsset(address token) external returns (uint32 asset);

    /// @notice Takes `amount` and queues its deposit to `to`. Anyone may call. The value of the call must be the price
    /// of an entry (`IRollup.depositPrice`), plus the amount for BNB. Reverts if the vault would hold 2^128 of the
    /// asset, or another amount arrives.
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

    /// @notice Queues a game in an asset, with its rules and rake from the registry. Anyone may call, repeatedly.
    /// Reverts if the game is unknown or retired, or if it takes a rake in a token that the splitter does not allow.
    /// All callers together can list one game a second, and 16 at once.
    function listGame(uint256 gameId, uint32 asset) external payable returns (uint64 entry);

    /// @notice Pays an exit leaf (`Exit` or `ItemExit`) of a final state to its owner, once. Anyone may call.
    function claimExit(Batch calldata batch, LeafProof calldata exit) external;

    /// @notice Passes on the fees in a `FeeExit` leaf of a final state. Fees in BNB first repay the outstanding posting
    /// costs; the rest is the game's revenue. After a freeze also pays the fees of a `Game` leaf in the frozen state.
    /// Anyone may call. Reverts while the splitter does not allow the asset, and can be repeated later.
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

    /// @notice Sets the repayment of posting costs from fees in BNB: `weiPerBatch`, at most `MAX_WEI_PER_BATCH`, for
    /// each batch that became final since fees were last claimed, to `receiver`. Role ROLLUP_ADMIN.
    function setPostingRepayment(address receiver, uint256 weiPerBatch) external;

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

    /// @notice Receiver and rate of the repayment, and the posting costs up to `countedBatch` that are not repaid yet.
    function postingRepayment()
        external
        view
        returns (address receiver, uint256 weiPerBatch, uint256 unrepaid, uint64 countedBatch);

    // solhint-disable func-name-mixedcase
    /// @notice Highest possible repayment per batch, in wei.
    function MAX_WEI_PER_BATCH() external view returns (uint256);

    /// @notice Rollup whose final states the vault pays against.
    function ROLLUP() external view returns (IRollup);

    /// @notice Contract of the games' items.
    function ASSETS() external view returns (IGameAssets);

    /// @notice Receiver of the games' revenue on layer 2.
    function REVENUE() external view returns (IGameRevenue);
}
