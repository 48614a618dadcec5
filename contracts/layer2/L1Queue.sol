// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {GameCall} from "../game/libraries/GameCall.sol";
import {Head, IRollup, WorkRates} from "./IRollup.sol";
import {LedgerMeter} from "./libraries/LedgerMeter.sol";
import {LedgerTransaction} from "./libraries/LedgerTransaction.sol";
import {LedgerWork} from "./libraries/LedgerWork.sol";
import {FORCED_ENTRY, StoredL1QueueEntry, nextQueueHash} from "./types/Batch.sol";

/// @title L1 queue
/// @notice Queues deposits from the vault and forced transactions from anyone. Batches must consume these entries in
/// order.
/// @dev The queue estimates how long its entries take to execute with half of the batch rate limit. If entries arrive
/// faster than that, a backlog builds up, which raises the price of new entries. The backlog ahead of an entry does not
/// count toward the waiting time after which posting opens to all bonded accounts. A backlog of up to one minute has
/// neither effect.
abstract contract L1Queue is IRollup, AccessManaged {
    /// @notice Maximum length of a forced transaction in bytes. Every valid transaction is shorter than this.
    uint256 public constant MAX_FORCED_BYTES = 512;
    /// @notice Maximum `l1QueueGasPrice`, so that no role can make the L1 queue unaffordable.
    uint256 public constant MAX_L1_QUEUE_GAS_PRICE = 1 gwei;
    /// @notice The highest price of L1 queue entries, in wei per metered gas. It applies once the backlog reaches 11
    /// minutes.
    uint256 public constant PEAK_L1_QUEUE_GAS_PRICE = 10 gwei;
    /// @notice Maximum number of overdue entries that one batch is required to consume.
    uint256 public constant MAX_FORCED = 128;
    /// @dev The burn address. It receives the burned half of slashed bonds and the backlog surcharge on L1 queue
    /// entries.
    address internal constant BURNED = 0x000000000000000000000000000000000000dEaD;
    uint256 private constant MICROS = 1e6;
    /// @dev The largest backlog, in microseconds, that neither raises the price of a new entry nor is recorded in
    /// `delayOf`.
    uint256 private constant FREE_BACKLOG_MICROS = 1 minutes * MICROS;
    /// @dev The additional backlog, in microseconds beyond `FREE_BACKLOG_MICROS`, over which the price rises linearly
    /// from `l1QueueGasPrice` to `PEAK_L1_QUEUE_GAS_PRICE`.
    uint256 private constant RISING_MICROS = 10 minutes * MICROS;
    /// @dev Microseconds added to each entry's estimated execution time, to allow for a sequencer that cannot post in
    /// every block.
    uint256 private constant SPARE_MICROS = 36_000;

    /// @dev Each entry advances `queueUntil` by `_ENTRY_MICROS`, plus `_CALL_MICROS` for each call to a game's rules
    /// contract that it may make.
    uint256 private immutable _ENTRY_MICROS;
    uint256 private immutable _CALL_MICROS;

    /// @dev Summary of the latest batch and of the L1 queue. This contract increments `queueLength`, and `Rollup`
    /// maintains the other fields.
    Head internal _head;
    /// @inheritdoc IRollup
    address public vault;
    /// @inheritdoc IRollup
    uint64 public queueUntil;
    /// @inheritdoc IRollup
    uint256 public l1QueueGasPrice;
    mapping(uint256 number => StoredL1QueueEntry) private _entries;
    /// @inheritdoc IRollup
    mapping(uint256 number => uint256) public delayOf;

    constructor(WorkRates memory rates) {
        // `Math.max` avoids a division by zero here. The `BatchRateLimiter` constructor reverts if a rate is zero.
        uint256 gasPerMicro = Math.max(rates.gasPerMicro, 1);
        uint256 batch = uint256(rates.batchMicros) + rates.blobMicros;
        uint256 entry = LedgerWork.HEAVIEST_ENTRY / gasPerMicro + rates.segmentMicros + batch / MAX_FORCED;
        _ENTRY_MICROS = SPARE_MICROS + 2 * entry;
        _CALL_MICROS = (2 * GameCall.MAX_GAS) / gasPerMicro;
    }

    /// @inheritdoc IRollup
    function force(bytes calldata transaction) external payable returns (uint64 number) {
        if (transaction.length > MAX_FORCED_BYTES)
            revert ForcedTransactionTooLong(transaction.length, MAX_FORCED_BYTES);
        uint256 kind = _kindOf(transaction);
        bytes memory entry = abi.encodePacked(uint64(block.timestamp), uint8(FORCED_ENTRY), msg.sender, transaction);
        return _enqueue(entry, LedgerMeter.ofForced(kind), LedgerMeter.callsOf(kind));
    }

    /// @inheritdoc IRollup
    function enqueue(bytes calldata entry) external payable returns (uint64 number) {
        if (msg.sender != vault) revert NotTheVault(msg.sender);
        return _enqueue(abi.encodePacked(uint64(block.timestamp), entry), LedgerMeter.ofDeposit(), 0);
    }

    /// @inheritdoc IRollup
    function setL1QueueGasPrice(uint256 weiPerGas) external restricted {
        if (weiPerGas > MAX_L1_QUEUE_GAS_PRICE) revert L1QueueGasPriceTooHigh(weiPerGas, MAX_L1_QUEUE_GAS_PRICE);
        l1QueueGasPrice = weiPerGas;
        emit L1QueueGasPriceSet(weiPerGas);
    }

    /// @inheritdoc IRollup
    function setVault(address vault_) external restricted {
        if (vault != address(0)) revert VaultIsSet(vault);
        if (vault_.code.length == 0) revert NotAVault(vault_);
        vault = vault_;
        emit VaultSet(vault_);
    }

    /// @inheritdoc IRollup
    function l1QueueEntryOf(uint64 number) external view returns (StoredL1QueueEntry memory) {
        return _entries[number];
    }

    /// @inheritdoc IRollup
    function depositPrice() external view returns (uint256) {
        return LedgerMeter.ofDeposit() * _priceAt(_backlog());
    }

    /// @inheritdoc IRollup
    function forcePrice(bytes calldata transaction) external view returns (uint256) {
        return LedgerMeter.ofForced(_kindOf(transaction)) * _priceAt(_backlog());
    }

    function _queuedAt(uint256 number) internal view returns (uint256) {
        return _entries[number].queuedAt;
    }

    /// @dev Reverts with `L1QueueEntryMismatch` unless `entries` match the consecutive L1 queue entries that start at
    /// number `first`.
    function _requireEntries(uint256 first, bytes[] calldata entries) internal view {
        for (uint256 i = 0; i < entries.length; ++i) {
            bytes27 given = _queueHashWith(first + i, keccak256(entries[i]));
            bytes27 expected = _entries[first + i].queueHash;
            if (given != expected) revert L1QueueEntryMismatch(first + i, given, expected);
        }
    }

    function _queueHashWith(uint256 number, bytes32 entryHash) private view returns (bytes27) {
        return nextQueueHash(number == 0 ? bytes27(0) : _entries[number - 1].queueHash, entryHash);
    }

    /// @dev Returns the backlog, which is the number of microseconds by which `queueUntil` is ahead of the current
    /// time, or 0 if it is not ahead.
    function _backlog() private view returns (uint256) {
        return Math.saturatingSub(queueUntil, block.timestamp * MICROS);
    }

    /// @dev Returns the price in wei per metered gas for a backlog of `backlog` microseconds.
    function _priceAt(uint256 backlog) private view returns (uint256) {
        uint256 risen = Math.min(Math.saturatingSub(backlog, FREE_BACKLOG_MICROS), RISING_MICROS);
        return l1QueueGasPrice + ((PEAK_L1_QUEUE_GAS_PRICE - l1QueueGasPrice) * risen) / RISING_MICROS;
    }

    function _kindOf(bytes calldata transaction) private pure returns (uint256) {
        return transaction.length == 0 ? 0 : uint8(transaction[0]) % LedgerTransaction.TYPES;
    }

    function _enqueue(bytes memory entry, uint256 meter, uint256 calls) private returns (uint64 number) {
        // Check
        if (_head.frozen) revert RollupIsFrozen();
        // If the first batch is rolled back after entries were queued, the rollup still counts as launched.
        if (_head.number == 0 && _head.queueLength == 0) revert RollupNotLaunched();
        uint256 backlog = _backlog();
        uint256 price = meter * _priceAt(backlog);
        if (msg.value < price) revert InsufficientL1QueueFee(msg.value, price);

        // Effect
        number = _head.queueLength++;
        _entries[number] = StoredL1QueueEntry(_queueHashWith(number, keccak256(entry)), uint40(block.timestamp));
        if (backlog > FREE_BACKLOG_MICROS) delayOf[number] = backlog / MICROS;
        queueUntil = uint64(block.timestamp * MICROS + backlog + _ENTRY_MICROS + calls * _CALL_MICROS);
        emit L1QueueEntryAdded(number, entry);

        // Interaction: burn the surcharge, so that the fee recipient cannot flood the queue and recover its cost.
        uint256 burned = price - meter * l1QueueGasPrice;
        if (burned != 0) Address.sendValue(payable(BURNED), burned);
        if (msg.value != price) Address.sendValue(payable(msg.sender), msg.value - price);
    }
}
