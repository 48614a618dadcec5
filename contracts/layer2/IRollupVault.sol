// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGameAssets} from "../game/IGameAssets.sol";
import {IGameRevenue} from "../game/IGameRevenue.sol";
import {IMarketplace} from "../game/IMarketplace.sol";
import {IPayouts} from "../token/IPayouts.sol";
import {IRollup} from "./IRollup.sol";
import {Batch} from "./types/Batch.sol";

/// @notice A leaf of the layer 2 state tree with its Merkle proof.
/// @param index The leaf's index in the tree.
/// @param leaf The leaf's packed bytes.
/// @param siblings The 32 sibling hashes on the path from the leaf to the root, starting at the leaf.
struct LeafProof {
    uint32 index;
    bytes leaf;
    bytes32[] siblings;
}

/// @notice Constructor parameters of the vault. The caps and the repayment can be changed later.
/// @param rollup The rollup whose final states authorize withdrawals.
/// @param assets The ERC-1155 contract of game items.
/// @param revenue The contract that receives game revenue.
/// @param marketplace The layer 1 marketplace, whose fee also applies to sales on layer 2.
/// @param cos The COS token, which is listed as asset 1.
/// @param bnbCap The deposit cap of BNB, in wei. See `setDepositCap`.
/// @param cosCap The deposit cap of COS, in wei.
/// @param repaid The account that is reimbursed for the cost of posting batches, out of fees collected in BNB.
/// @param repaymentBps The share of those fees set aside for it, in basis points. See `setPostingRepayment`.
struct VaultParams {
    IRollup rollup;
    IGameAssets assets;
    IGameRevenue revenue;
    IMarketplace marketplace;
    address cos;
    uint128 bnbCap;
    uint128 cosCap;
    address repaid;
    uint16 repaymentBps;
}

/// @title RollupVault
/// @notice Holds all tokens and game items that are deposited to layer 2. A deposit adds an entry to the rollup's L1
/// queue. A withdrawal on layer 2 creates a leaf in the state tree, called an exit, which anyone can claim here with a
/// Merkle proof once its batch is final. If the rollup is frozen, the `escape` functions pay out the last final state
/// directly.
///
/// Roles can limit what enters the vault, but never what leaves it. Each token has a deposit cap, and the guardian can
/// stop all deposits. Withdrawals cannot be paused, and no role can move the vault's funds.
///
/// Tokens are identified by an asset number. BNB is 0, COS is 1, and other tokens are numbered as they are listed.
///
/// Every function that adds an L1 queue entry requires `IRollup.depositPrice` in `msg.value` and refunds any excess.
/// @dev Payouts are made with a fixed gas limit. If the receiver or the token rejects one, the amount is credited to
/// the receiver, who can collect it with `withdraw`. A failing payout therefore cannot block a claim. The call reverts
/// if the caller does not supply enough gas for the payout. Source: COS paper (layer 2).
interface IRollupVault is IPayouts {
    /// @notice Emitted when a token is assigned an asset number. The zero address stands for BNB.
    event AssetListed(uint32 indexed asset, address indexed token);
    /// @notice Emitted when an asset's deposit cap is set, including when the asset is listed.
    event DepositCapSet(uint32 indexed asset, uint128 cap);
    /// @notice Emitted when all deposits are stopped or resumed.
    event DepositsStoppedSet(bool stopped);
    /// @notice Emitted when BNB or a token is deposited. `entry` is the deposit's position in the L1 queue.
    event Deposited(uint64 indexed entry, address indexed from, address indexed to, uint32 asset, uint128 amount);
    /// @notice Emitted when game items are deposited.
    event ItemDeposited(uint64 indexed entry, address indexed from, address indexed to, uint256 id, uint64 amount);
    /// @notice Emitted when items are deposited as a mint allowance, which lets `to` mint them on layer 2.
    event AllowanceDeposited(uint64 indexed entry, address indexed from, address indexed to, uint256 id, uint64 amount);
    /// @notice Emitted when a game is queued for listing on layer 2, with wagers in `asset`.
    event GameListed(uint64 indexed entry, uint256 indexed gameId, uint32 indexed asset);
    /// @notice Emitted when the closing of a retired game is queued. `game` is the index of its leaf.
    event GameClosed(uint64 indexed entry, uint256 indexed gameId, uint32 game);
    /// @notice Emitted when the reopening of a reinstated game is queued. `game` is the index of its leaf.
    event GameReopened(uint64 indexed entry, uint256 indexed gameId, uint32 game);
    /// @notice Emitted when an item's royalty and marketplace fee are queued for its layer 2 sales in `asset`.
    event ItemListed(
        uint64 indexed entry,
        uint256 indexed itemId,
        uint32 indexed asset,
        uint16 royaltyBps,
        uint16 feeBps
    );
    /// @notice Emitted when `payer` fills a fast withdrawal. `PayoutDeferred` follows if the transfer to the receiver
    /// fails.
    /// @param amount The withdrawal's amount minus its fee.
    event ExitFilled(bytes32 indexed exitHash, address indexed payer, address indexed receiver, uint256 amount);
    /// @notice Emitted when a withdrawal or royalties are paid, or a balance after a freeze. For a game session, it is
    /// emitted once per player. `PayoutDeferred` follows if the transfer fails.
    /// @param owner The account that is paid.
    event ExitClaimed(uint32 indexed leaf, address indexed owner, uint32 indexed asset, uint256 amount);
    /// @notice Emitted when an item withdrawal is paid, or an item or mint allowance after a freeze. `ItemsOwed`
    /// follows if the transfer fails.
    event ItemExitClaimed(uint32 indexed leaf, address indexed owner, uint256 indexed id, uint256 amount);
    /// @notice Emitted when a game's layer 2 fees are claimed.
    /// @param reserved The part of `amount` that is added to the reserve for posting costs.
    event FeesClaimed(
        uint32 indexed leaf,
        uint256 indexed gameId,
        uint32 indexed asset,
        uint256 amount,
        uint256 reserved
    );
    /// @notice Emitted when a deposit that was never consumed is refunded after a freeze.
    event Refunded(uint64 indexed entry, address indexed to);
    /// @notice Emitted when a game session is paid out after a freeze. Both arguments are leaf indices.
    event SessionEscaped(uint32 indexed leaf, uint32 indexed game);
    /// @notice Emitted when an item transfer fails. The owner can collect the items with `withdrawOwedItems`.
    event ItemsOwed(address indexed owner, uint256 indexed id, uint256 amount);
    /// @notice Emitted when an owner collects items whose transfer had failed.
    event OwedItemsWithdrawn(address indexed owner, uint256 indexed id, address indexed to, uint256 amount);
    /// @notice Emitted when the receiver and fee share of the reimbursement for posting costs are set.
    event PostingRepaymentSet(address receiver, uint16 shareBps);
    /// @notice Emitted on every claim of fees in BNB, with the posting costs reimbursed in wei, which may be zero.
    event PostingRepaid(address indexed receiver, uint256 amount);

    /// @notice No token is listed under this asset number.
    error AssetNotListed(uint32 asset);
    /// @notice The token is already listed, under the number `asset`.
    error AssetListedAlready(address token, uint32 asset);
    /// @notice The rate limit on game listings is exhausted. Try again at the Unix time `at`.
    error ListingTooEarly(uint256 at);
    /// @notice The game or item with this ID is already listed for the asset.
    error ListedAlready(uint256 id, uint32 asset);
    /// @notice The game cannot be closed because it is not retired in the game registry.
    error GameNotRetired(uint256 gameId);
    /// @notice The bytes are not an `Exit` leaf.
    error NotAnExit();
    /// @notice The withdrawal has already been filled or claimed.
    error ExitPaid(bytes32 exitHash);
    /// @notice The withdrawal could be filled only until the Unix time `deadline`, inclusive.
    error FillDeadlinePassed(uint256 deadline);
    /// @notice `msg.value` must be the withdrawal's amount minus its fee for BNB, and zero for a token.
    error WrongFillPayment(uint256 value, uint256 required);
    /// @notice The address has no code, does not implement the ERC-20 `balanceOf`, or is the game item contract.
    error NotAToken(address token);
    /// @notice `msg.value` does not cover the price of the L1 queue entry plus, for a BNB deposit, the deposited
    /// amount.
    error WrongDepositPayment(uint256 value, uint256 required);
    /// @notice The deposit amount is zero.
    error ZeroDeposit();
    /// @notice The deposit's receiver is the zero address.
    error DepositToNobody();
    /// @notice The guardian has stopped all deposits. Withdrawals still work.
    error DepositsAreStopped();
    /// @notice The deposit would raise the vault's holdings of the asset to `total`, which exceeds its deposit cap.
    error DepositCapExceeded(uint32 asset, uint256 total, uint256 cap);
    /// @notice The deposit would raise the vault's holdings of the item to `total`, which exceeds `max`.
    error DepositTooLarge(uint256 total, uint256 max);
    /// @notice The vault did not receive the exact amount, for example because the token charges a transfer fee.
    error WrongAmountReceived(uint256 received, uint256 amount);
    /// @notice Items were transferred to the vault directly. Use `depositItems` or `depositAllowance`.
    error NotADeposit(address operator);
    /// @notice The leaf has already been paid out.
    error LeafClaimed(uint32 index);
    /// @notice The Merkle proof does not lead to the batch's state root.
    error WrongLeaf(uint32 index, bytes32 root, bytes32 expected);
    /// @notice The leaf is not of a type that this function accepts.
    error WrongLeafKind(uint32 index, uint256 kind);
    /// @notice The proof is for leaf `index`, but another leaf in the call refers to leaf `named`.
    error LeafReferenceMismatch(uint32 index, uint256 named);
    /// @notice The number of balance or account proofs differs from the number of players who joined the session.
    error WrongPlayers(uint256 given, uint256 joined);
    /// @notice The entry cannot be refunded because the frozen state already includes it.
    error L1QueueEntryConsumed(uint64 number);
    /// @notice The entry has already been refunded.
    error L1QueueEntryRefunded(uint64 number);
    /// @notice The entry is not a deposit.
    error NothingToRefund(uint64 number);
    /// @notice The share exceeds `MAX_REPAYMENT_BPS`.
    error RepaymentTooHigh(uint256 shareBps, uint256 max);

    /// @notice Lists an ERC-20 token for use on layer 2 and returns its asset number. Requires the `ROLLUP_ADMIN` role.
    /// @dev Never list a rebasing token, or one whose transfers debit the sender more than the transferred amount. The
    /// vault cannot detect either. Reverts with `NotAToken` or `AssetListedAlready`.
    /// @param cap The token's deposit cap, in its smallest unit. See `setDepositCap`.
    function listAsset(address token, uint128 cap) external returns (uint32 asset);

    /// @notice Sets the amount of an asset above which the vault accepts no further deposits of it. The cap applies to
    /// `heldOf`, so it is shared by all users. Requires the `ROLLUP_ADMIN` role.
    /// @dev A cap below the current holdings blocks only new deposits. Reverts with `AssetNotListed` for an unknown
    /// asset.
    /// @param cap The cap, in the asset's smallest unit.
    function setDepositCap(uint32 asset, uint128 cap) external;

    /// @notice Stops all deposits of tokens, items and mint allowances, for example after a bug was found. Playing,
    /// forced transactions and every kind of withdrawal continue. Requires the `GUARDIAN` role.
    function stopDeposits() external;

    /// @notice Reverses `stopDeposits`. Requires the `RECOVERY` role.
    function resumeDeposits() external;

    /// @notice Deposits BNB or a listed token for `to` on layer 2. BNB is taken from `msg.value`, in addition to the
    /// price of the L1 queue entry. A token must be approved first. Anyone can call this.
    /// @dev Reverts with `RollupNotLaunched` before the first batch, `DepositsAreStopped` after `stopDeposits`,
    /// `DepositCapExceeded` if the vault would hold more than `depositCapOf(asset)`, and `WrongAmountReceived` if the
    /// token transfers a different amount.
    /// @param balance Leaf index of the receiver's balance in this asset. With 0, or any other leaf, a new account is
    /// created.
    /// @return entry Position of the deposit in the L1 queue.
    function deposit(uint32 asset, uint128 amount, address to, uint32 balance) external payable returns (uint64 entry);

    /// @notice Deposits game items for `to` on layer 2. The caller must have approved the vault in `GameAssets`. Bound
    /// (non-transferable) items cannot be deposited. Anyone can call this.
    /// @dev Reverts with `DepositsAreStopped` after `stopDeposits`, and with `DepositTooLarge` if the vault would hold
    /// 2^64 or more of the item, including mint allowances.
    /// @param account Leaf index of an account that `to` owns, or 0 to create a new account.
    /// @return entry Position of the deposit in the L1 queue.
    function depositItems(
        uint256 id,
        uint64 amount,
        address to,
        uint32 account
    ) external payable returns (uint64 entry);

    /// @notice Deposits game items as a mint allowance, which lets `to` mint the same amount on layer 2. The parameters
    /// and limits are those of `depositItems`. Anyone can call this.
    function depositAllowance(
        uint256 id,
        uint64 amount,
        address to,
        uint32 account
    ) external payable returns (uint64 entry);

    /// @notice Makes a game playable on layer 2 with wagers in `asset`, using the rules contract and rake in the game
    /// registry. Anyone can call this, once per game and asset.
    /// @dev Reverts if the game is unknown or retired, or if it takes a rake in a token that the revenue splitter does
    /// not allow. Listings are limited to one per second across all callers, with bursts of up to 16
    /// (`ListingTooEarly`).
    function listGame(uint256 gameId, uint32 asset) external payable returns (uint64 entry);

    /// @notice Queues an entry that stops new wagers on layer 2 in a game that is retired in the game registry. Anyone
    /// can call this.
    /// @param game Index of the game's leaf. A game has one leaf per asset, and the entry affects only this one.
    function closeGame(uint256 gameId, uint32 game) external payable returns (uint64 entry);

    /// @notice Queues an entry that reverses `closeGame`, for a game that was reinstated in the game registry. Anyone
    /// can call this.
    /// @dev Reverts with `UnknownGame` or `GameIsRetired` unless the game is active in the registry.
    /// @param game Index of the game's leaf. A game has one leaf per asset, and the entry affects only this one.
    function reopenGame(uint256 gameId, uint32 game) external payable returns (uint64 entry);

    /// @notice Enables layer 2 sales of an item in `asset`, or updates their terms, by queuing the item's current
    /// royalty and the marketplace's current fee. Anyone can call this.
    /// @dev Reverts if the item is unknown, or if there is a fee and the revenue splitter does not allow the token.
    /// @param id ID of the item, with or without a serial number.
    /// @param market Index of the `Market` leaf to update. The first call for an item and asset creates that leaf and
    /// ignores this value. Later calls revert with `ListedAlready` if it is 0.
    function listItem(uint256 id, uint32 asset, uint32 market) external payable returns (uint64 entry);

    /// @notice Fills a fast withdrawal. The caller pays the receiver now, from its own funds, the withdrawal's amount
    /// minus its fee. Once the batch is final, `claimExit` pays the caller the full amount. Anyone can call this, once
    /// per withdrawal, until its fill deadline, which is at most 12 hours after the timestamp of its batch.
    /// @dev The vault does not verify that the withdrawal exists. If no final state ever contains exactly these bytes,
    /// the caller loses the payment. Send BNB as `msg.value`, or approve the token first. Reverts with
    /// `ExitPaid` if the withdrawal was already filled or claimed, and with `FillDeadlinePassed` after the deadline.
    /// @param exit The packed bytes of the `Exit` leaf.
    function fillExit(bytes calldata exit) external payable;

    /// @notice Pays a withdrawal from a final batch. The funds go to the account that filled it with `fillExit`, if
    /// there is one, and otherwise to its receiver. Anyone can call this.
    /// @dev Reverts with `BatchNotFinal` during the challenge window, `WrongLeaf` if the proof is invalid, and
    /// `LeafClaimed` if the withdrawal was already claimed.
    /// @param exit Proof of an `Exit` or `ItemExit` leaf in the batch's state.
    function claimExit(Batch calldata batch, LeafProof calldata exit) external;

    /// @notice Pays out fees and royalties that were collected on layer 2. Royalties go to the item's current royalty
    /// receiver. Fees are credited as the game's revenue, after the share for posting costs is deducted from fees in
    /// BNB. Anyone can call this.
    /// @dev While the revenue splitter does not allow the asset, the call pays only the royalties, or reverts if there
    /// are none. It can be repeated later to claim the fees.
    /// @param exit Proof of a `FeeExit` or `MarketExit` leaf in a final state. After a freeze, a `Game` or `Market`
    /// leaf in the frozen state is also accepted.
    function claimFees(Batch calldata batch, LeafProof calldata exit) external;

    /// @notice After the rollup is frozen, pays a balance, an item or a mint allowance to the owner of its account.
    /// Anyone can call this, once per leaf.
    /// @param batch The last final batch, at which the rollup was frozen.
    /// @param leaf Proof of the `Balance`, `Item` or `Allowance` leaf.
    /// @param account Proof of the `Account` leaf that it belongs to.
    function escape(Batch calldata batch, LeafProof calldata leaf, LeafProof calldata account) external;

    /// @notice After the rollup is frozen, pays out the wagers in a game session. If the game is over, they are divided
    /// according to its outcome, without rake. Otherwise they are refunded. Anyone can call this, once per session.
    /// @param batch The last final batch, at which the rollup was frozen.
    /// @param session Proof of the `Session` leaf.
    /// @param game Proof of the `Game` leaf that the session refers to.
    /// @param balances Proofs of the `Balance` leaves of the players who joined, in seat order.
    /// @param accounts Proofs of the `Account` leaves of these balances, in the same order.
    function escapeSession(
        Batch calldata batch,
        LeafProof calldata session,
        LeafProof calldata game,
        LeafProof[] calldata balances,
        LeafProof[] calldata accounts
    ) external;

    /// @notice After the rollup is frozen, refunds a deposit that the frozen state does not include. The funds go to
    /// the deposit's receiver, who may not be its sender. Anyone can call this.
    /// @param number Position of the deposit in the L1 queue.
    /// @param entry The entry's bytes as emitted in `L1QueueEntryAdded`, starting with `queuedAt`.
    function refund(uint64 number, bytes calldata entry) external;

    /// @notice Sends `to` all units of an item that the vault owes the caller after failed transfers, and returns their
    /// amount. Reverts with `NothingOwed` if there are none. Anyone can call this.
    function withdrawOwedItems(uint256 id, address to) external returns (uint256 amount);

    /// @notice Repeats a deferred payment to `account` without a gas limit, and returns the amount in the token's
    /// smallest unit. Use it for a contract that needs more gas than the first attempt had, and cannot call `withdraw`
    /// itself. Anyone can call this.
    /// @dev Reverts with `NothingOwed` if nothing is owed, and also reverts if the payment fails.
    /// @param token The token, or the zero address for BNB.
    function payOwed(address account, address token) external returns (uint256 amount);

    /// @notice Repeats the failed transfers of an item to `account` without a gas limit, and returns the number of
    /// units. Anyone can call this.
    /// @dev Reverts with `NothingOwed` if nothing is owed, and also reverts if the transfer fails.
    function payOwedItems(address account, uint256 id) external returns (uint256 amount);

    /// @notice Configures the reimbursement for posting batches. A share of all fees in BNB goes into a reserve, which
    /// reimburses `receiver` up to the posting costs that the rollup has counted. Requires the `ROLLUP_ADMIN` role.
    /// @param shareBps The share in basis points, at most `MAX_REPAYMENT_BPS`.
    function setPostingRepayment(address receiver, uint16 shareBps) external;

    /// @notice Returns the status of a withdrawal, identified by the keccak256 of its `Exit` leaf.
    /// @return payer The account that filled it as a fast withdrawal, or the zero address.
    /// @return claimed True once `claimExit` has paid it.
    function fillOf(bytes32 exitHash) external view returns (address payer, bool claimed);

    /// @notice Returns true if the game or item with this ID has been listed for the asset.
    function isListed(uint256 id, uint32 asset) external view returns (bool);

    /// @notice Returns true if the leaf at this index has been paid out, as a withdrawal or after a freeze.
    function isClaimed(uint32 index) external view returns (bool);

    /// @notice Returns true if `refund` has returned the deposit in this L1 queue entry.
    function isRefunded(uint64 entry) external view returns (bool);

    /// @notice Returns the token address of an asset, or the zero address for BNB. Reverts with `AssetNotListed` for an
    /// unknown asset.
    function tokenOf(uint32 asset) external view returns (address);

    /// @notice Returns the number of listed assets, including BNB and COS.
    function assetCount() external view returns (uint32);

    /// @notice Returns true if the guardian has stopped all deposits.
    function areDepositsStopped() external view returns (bool);

    /// @notice Returns the highest value to which a deposit can raise `heldOf(asset)`, in the asset's smallest unit.
    function depositCapOf(uint32 asset) external view returns (uint128);

    /// @notice Returns the amount of an asset that has been deposited and not yet paid out. It covers everything on
    /// layer 2, including fees, unclaimed withdrawals and deposits still in the L1 queue.
    function heldOf(uint32 asset) external view returns (uint256);

    /// @notice Returns the amount of an item that has been deposited and not yet paid out. It includes mint allowances
    /// and items that were burned on layer 2.
    function heldItemsOf(uint256 id) external view returns (uint256);

    /// @notice Returns the amount of an item that `owner` can collect with `withdrawOwedItems`.
    function owedItems(address owner, uint256 id) external view returns (uint256);

    /// @notice Returns the state of the reimbursement for posting batches: its receiver, its share of BNB fees in basis
    /// points, the current reserve in wei, and the total reimbursed in wei.
    function postingRepayment()
        external
        view
        returns (address receiver, uint16 shareBps, uint128 reserve, uint128 repaid);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the maximum share of fees that can be set aside for posting costs, in basis points.
    function MAX_REPAYMENT_BPS() external view returns (uint256);

    /// @notice Returns the rollup whose final states authorize withdrawals.
    function ROLLUP() external view returns (IRollup);

    /// @notice Returns the ERC-1155 contract of game items.
    function ASSETS() external view returns (IGameAssets);

    /// @notice Returns the layer 1 marketplace, whose fee also applies to sales on layer 2.
    function MARKETPLACE() external view returns (IMarketplace);

    /// @notice Returns the contract that receives the revenue that games earn on layer 2.
    function REVENUE() external view returns (IGameRevenue);
}
