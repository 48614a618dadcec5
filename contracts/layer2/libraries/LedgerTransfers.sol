// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerAuthority, Step} from "./LedgerAuthority.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerResult} from "./LedgerResult.sol";

/// @title Layer 2 transfers and withdrawals
/// @notice Opens balances, transfers assets between them, and creates withdrawal (exit) leaves.
/// `protocol/layer2/transition/transfers.ts` implements the same logic in TypeScript.
library LedgerTransfers {
    using LedgerAuthority for Step;
    using LedgerLeaves for Leaves;
    using LedgerLeaves for bytes;

    /// @notice Maximum time by which a withdrawal's fill deadline can be after its batch's timestamp. It is half of the
    /// shortest challenge window on a public chain, so nobody can earn the fee by paying just before finality.
    uint256 internal constant MAX_FILL_SECONDS = 12 hours;

    function transfer(Step memory step) internal pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        (bool isFrom, bytes memory from) = step.leaves.ofKind(v[0], LedgerLeaves.BALANCE);
        (bool isTo, bytes memory to) = step.leaves.ofKind(v[1], LedgerLeaves.BALANCE);
        if (!isFrom || !isTo || v[0] == v[1]) return LedgerResult.WRONG_LEAF;
        if (from.get(LedgerLeaves.ASSET) != to.get(LedgerLeaves.ASSET)) return LedgerResult.WRONG_LEAF;
        uint256 amount = v[2];
        if (amount == 0 || amount > from.get(LedgerLeaves.AMOUNT)) return LedgerResult.WRONG_AMOUNT;
        if (to.get(LedgerLeaves.AMOUNT) + amount > type(uint128).max) return LedgerResult.OVERFLOW;
        result = step.spend(from, amount, LedgerAuthority.TRANSFERS, 0);
        if (result == LedgerResult.APPLIED) to.add(LedgerLeaves.AMOUNT, amount);
    }

    function transferToNew(Step memory step) internal pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        (bool isFrom, bytes memory from) = step.leaves.ofKind(v[0], LedgerLeaves.BALANCE);
        if (!isFrom) return LedgerResult.WRONG_LEAF;
        uint256 amount = v[2];
        if (amount == 0 || amount > from.get(LedgerLeaves.AMOUNT)) return LedgerResult.WRONG_AMOUNT;
        if (!step.leaves.hasRoom(2)) return LedgerResult.TREE_FULL;
        result = step.spend(from, amount, LedgerAuthority.TRANSFERS, 0);
        if (result != LedgerResult.APPLIED) return result;

        openAccount(step.leaves, address(uint160(v[1])), from.get(LedgerLeaves.ASSET), amount);
    }

    function openBalance(Step memory step) internal pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        (bool isAccount, ) = step.leaves.ofKind(v[0], LedgerLeaves.ACCOUNT);
        if (!isAccount) return LedgerResult.WRONG_LEAF;
        if (!step.leaves.hasRoom(1)) return LedgerResult.TREE_FULL;
        result = step.authorize(v[0], LedgerAuthority.ALL_SCOPES);
        if (result == LedgerResult.APPLIED) step.leaves.append(LedgerLeaves.balance(v[0], v[1], 0));
    }

    function withdraw(Step memory step) internal pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        (bool isFrom, bytes memory from) = step.leaves.ofKind(v[0], LedgerLeaves.BALANCE);
        if (!isFrom) return LedgerResult.WRONG_LEAF;
        (uint256 amount, uint256 receiver, uint256 fee) = (v[1], v[2], v[3]);
        if (amount == 0 || amount > from.get(LedgerLeaves.AMOUNT)) return LedgerResult.WRONG_AMOUNT;
        if (fee >= amount || receiver == 0) return LedgerResult.WRONG_TERMS;
        if (v[4] > step.context.time + MAX_FILL_SECONDS) return LedgerResult.WRONG_TERMS;
        if (!step.leaves.hasRoom(1)) return LedgerResult.TREE_FULL;
        bytes memory exit = _exitOf(step.leaves, from, v);
        result = step.spend(from, amount, LedgerAuthority.OWNER_ONLY, 0);
        if (result == LedgerResult.APPLIED) step.leaves.append(exit);
    }

    /// @dev Moves the accrued earnings of a game or a market into a new withdrawal leaf. It requires no authorization.
    function collectFees(Step memory step) internal pure returns (uint256) {
        bytes memory leaf = step.leaves.at(step.transaction.values[0]);
        uint256 kind = leaf.length == 0 ? 0 : leaf.get(LedgerLeaves.KIND);
        if (kind != LedgerLeaves.GAME && kind != LedgerLeaves.MARKET) return LedgerResult.WRONG_LEAF;
        uint256 earned =
            kind == LedgerLeaves.GAME
                ? leaf.get(LedgerLeaves.FEES)
                : leaf.get(LedgerLeaves.ROYALTIES) + leaf.get(LedgerLeaves.MARKET_FEES);
        if (earned == 0) return LedgerResult.WRONG_AMOUNT;
        if (!step.leaves.hasRoom(1)) return LedgerResult.TREE_FULL;

        if (kind == LedgerLeaves.GAME) {
            (uint64 gameId, uint32 asset) = (
                uint64(leaf.get(LedgerLeaves.GAME_ID)),
                uint32(leaf.get(LedgerLeaves.GAME_ASSET))
            );
            step.leaves.append(abi.encodePacked(uint8(LedgerLeaves.FEE_EXIT), gameId, asset, uint128(earned)));
            leaf.set(LedgerLeaves.FEES, 0);
        } else {
            step.leaves.append(abi.encodePacked(uint8(LedgerLeaves.MARKET_EXIT), leaf.slice(1, leaf.length - 1)));
            leaf.set(LedgerLeaves.ROYALTIES, 0);
            leaf.set(LedgerLeaves.MARKET_FEES, 0);
        }
        return LedgerResult.APPLIED;
    }

    /// @notice Appends an account leaf for `owner` and a balance leaf for that account. The caller must check that the
    /// tree has room for two leaves.
    function openAccount(Leaves memory leaves, address owner, uint256 asset, uint256 amount) internal pure {
        uint256 index = leaves.append(LedgerLeaves.account(owner));
        leaves.append(LedgerLeaves.balance(index, asset, amount));
    }

    /// @dev Builds the withdrawal leaf for a `Withdraw` transaction with the field values `v`. The leaf includes the
    /// owner's current nonce, so this must be called before the transaction consumes that nonce.
    function _exitOf(
        Leaves memory leaves,
        bytes memory from,
        uint256[11] memory v
    ) private pure returns (bytes memory) {
        uint256 holder = from.get(LedgerLeaves.HOLDER);
        bytes memory account = leaves.at(holder);
        bytes memory head = abi.encodePacked(
            uint8(LedgerLeaves.EXIT),
            uint160(account.get(LedgerLeaves.OWNER)),
            uint32(from.get(LedgerLeaves.ASSET)),
            uint128(v[1])
        );
        uint64 nonce = uint64(account.get(LedgerLeaves.NONCE));
        return abi.encodePacked(head, uint160(v[2]), uint128(v[3]), uint32(holder), nonce, uint64(v[4]));
    }
}
