// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerLeaves} from "../layer2/libraries/LedgerLeaves.sol";
import {LedgerQueue} from "../layer2/libraries/LedgerQueue.sol";
import {LedgerTransaction, LedgerTx} from "../layer2/libraries/LedgerTransaction.sol";

/// @notice Formats of the ledger, decoded by the executor's libraries, for vectors that are shared with TypeScript.
contract LedgerFormatsMock {
    using LedgerLeaves for bytes;
    using LedgerTransaction for LedgerTx;

    /// @notice A transaction without signatures: its kind, its fields (hashes of fields of bytes), and its digest.
    /// @param leafContext Context of its leaves, as in `LedgerLeafContext`.
    /// @param signerAccount The signing account: its leaf, its owner, the slot, the nonce.
    function transaction(
        bytes calldata data,
        uint256[] calldata leafContext,
        uint256[4] calldata signerAccount,
        bytes32 separator
    ) external pure returns (bool ok, uint256 kind, uint256[] memory values, bytes32 digest) {
        LedgerTx memory read;
        uint256 end;
        (ok, read, end) = LedgerTransaction.read(data, 0);
        ok = ok && end == data.length;
        if (!ok) return (ok, kind, values, digest);
        (kind, values) = (read.kind, new uint256[](read.count));
        for (uint256 i = 0; i < values.length; ++i) values[i] = read.values[i];
        digest = read.digest(abi.encodePacked(leafContext), signerAccount, separator);
    }

    /// @notice Fields of a leaf, encoded as in `LedgerLeaves`.
    function leaf(bytes calldata data, uint256[] calldata fields) external pure returns (uint256[] memory values) {
        bytes memory copy = data;
        values = new uint256[](fields.length);
        for (uint256 i = 0; i < fields.length; ++i) values[i] = copy.get(fields[i]);
    }

    /// @notice A session's seats, and its state.
    function session(bytes calldata data) external pure returns (uint256[] memory seats, bytes memory state) {
        bytes memory copy = data;
        seats = new uint256[](copy.get(LedgerLeaves.PLAYERS));
        for (uint256 i = 0; i < seats.length; ++i) seats[i] = copy.seat(i);
        state = copy.stateOf();
    }

    /// @notice An entry's kind and time. For a forced one also: validity, kind, sender and nonce of its transaction.
    function entry(
        bytes calldata data
    )
        external
        pure
        returns (uint256 kind, uint256 queuedAt, bool valid, uint256 transactionKind, address sender, uint256 lastNonce)
    {
        bytes memory copy = data;
        (kind, queuedAt) = (LedgerQueue.kindOf(copy), LedgerQueue.queuedAt(copy));
        if (kind != LedgerQueue.FORCED) return (kind, queuedAt, true, 0, address(0), 0);
        LedgerTx memory forced;
        (valid, forced, sender, lastNonce) = LedgerQueue.forced(copy);
        if (valid) transactionKind = forced.kind;
    }
}
