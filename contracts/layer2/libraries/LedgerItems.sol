// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerAuthority, Step} from "./LedgerAuthority.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerResult} from "./LedgerResult.sol";
import {LedgerTransaction} from "./LedgerTransaction.sol";

/// @title Items on the ledger
/// @notice Twin of `protocol/layer2/transition/items.ts`.
library LedgerItems {
    using LedgerAuthority for Step;
    using LedgerLeaves for Leaves;
    using LedgerLeaves for bytes;

    function mint(Step memory step) internal pure returns (uint256) {
        uint256[8] memory v = step.transaction.values;
        (bool isAllowance, bytes memory allowance) = step.leaves.ofKind(v[0], LedgerLeaves.ALLOWANCE);
        (bool isTo, ) = step.leaves.ofKind(v[1], LedgerLeaves.ACCOUNT);
        if (!isAllowance || !isTo) return LedgerResult.WRONG_LEAF;
        bytes memory account = step.leaves.at(allowance.get(LedgerLeaves.HOLDER));
        (uint256 amount, uint256 available) = (v[2], allowance.get(LedgerLeaves.ITEM_AMOUNT));
        if (amount == 0 || amount > available) return LedgerResult.WRONG_AMOUNT;
        if (!step.leaves.hasRoom(1)) return LedgerResult.TREE_FULL;
        if (!step.mayAct(allowance.get(LedgerLeaves.HOLDER), 0, LedgerAuthority.ITEMS, 0))
            return LedgerResult.NOT_AUTHORIZED;

        step.advance(account);
        allowance.set(LedgerLeaves.ITEM_AMOUNT, available - amount);
        step.leaves.append(LedgerLeaves.item(LedgerLeaves.ITEM, v[1], allowance.get(LedgerLeaves.ITEM_ID), amount));
        return LedgerResult.APPLIED;
    }

    function transfer(Step memory step) internal pure returns (uint256) {
        uint256[8] memory v = step.transaction.values;
        (bool isItem, bytes memory item) = step.leaves.ofKind(v[0], LedgerLeaves.ITEM);
        (bool isTo, ) = step.leaves.ofKind(v[1], LedgerLeaves.ACCOUNT);
        if (!isItem || !isTo) return LedgerResult.WRONG_LEAF;
        bytes memory account = step.leaves.at(item.get(LedgerLeaves.HOLDER));
        uint256 refusal = _refuseMove(step.leaves, item, v[0], v[1], v[2], v[3]);
        if (refusal != LedgerResult.APPLIED) return refusal;
        if (!step.mayAct(item.get(LedgerLeaves.HOLDER), 0, LedgerAuthority.ITEMS, 0))
            return LedgerResult.NOT_AUTHORIZED;

        step.advance(account);
        _move(step.leaves, item, v[0], v[1], v[2], v[3]);
        return LedgerResult.APPLIED;
    }

    function burn(Step memory step) internal pure returns (uint256) {
        return _remove(step, LedgerAuthority.ITEMS, false);
    }

    function withdraw(Step memory step) internal pure returns (uint256) {
        return _remove(step, LedgerAuthority.OWNER_ONLY, true);
    }

    /// @dev Offers pieces of an item to anyone, in place of an earlier offer. An amount of 0 only ends that one.
    function offer(Step memory step) internal pure returns (uint256) {
        uint256[8] memory v = step.transaction.values;
        (bool isItem, bytes memory item) = step.leaves.ofKind(v[0], LedgerLeaves.ITEM);
        (bool isReceive, bytes memory receiving) = step.leaves.ofKind(v[2], LedgerLeaves.BALANCE);
        if (!isItem || !isReceive) return LedgerResult.WRONG_LEAF;
        uint256 seller = item.get(LedgerLeaves.HOLDER);
        if (receiving.get(LedgerLeaves.HOLDER) != seller) return LedgerResult.WRONG_LEAF;
        if (v[1] > item.get(LedgerLeaves.ITEM_AMOUNT) || (v[1] != 0 && v[3] == 0)) return LedgerResult.WRONG_AMOUNT;
        if (!step.mayAct(seller, 0, LedgerAuthority.ITEMS, 0)) return LedgerResult.NOT_AUTHORIZED;

        step.advance(step.leaves.at(seller));
        item = _withoutOffer(item);
        if (v[1] != 0) item = abi.encodePacked(item, uint64(v[1]), uint32(v[2]), uint128(v[3]), uint64(v[4]));
        step.leaves.put(v[0], item);
        return LedgerResult.APPLIED;
    }

    /// @dev Exchanges an item for a price, atomically. For `ItemSwap` the seller signs first, then the buyer; for
    /// `ItemBuy` the item's offer replaces the seller's signature.
    function swap(Step memory step) internal pure returns (uint256) {
        uint256[8] memory v = step.transaction.values;
        (bool isItem, bytes memory item) = step.leaves.ofKind(v[0], LedgerLeaves.ITEM);
        (bool isPay, bytes memory pay) = step.leaves.ofKind(v[3], LedgerLeaves.BALANCE);
        (bool isReceive, bytes memory receiving) = step.leaves.ofKind(v[4], LedgerLeaves.BALANCE);
        if (!isItem || !isPay || !isReceive) return LedgerResult.WRONG_LEAF;
        uint256 buyer = pay.get(LedgerLeaves.HOLDER);
        if (item.get(LedgerLeaves.HOLDER) == buyer) return LedgerResult.WRONG_LEAF;
        if (receiving.get(LedgerLeaves.HOLDER) != item.get(LedgerLeaves.HOLDER)) return LedgerResult.WRONG_LEAF;
        if (receiving.get(LedgerLeaves.ASSET) != pay.get(LedgerLeaves.ASSET)) return LedgerResult.WRONG_LEAF;
        uint256 refusal = _refuseMove(step.leaves, item, v[0], buyer, v[1], v[2]);
        if (refusal == LedgerResult.APPLIED) refusal = _exchange(step, item, pay, receiving);
        if (refusal == LedgerResult.APPLIED) _move(step.leaves, item, v[0], buyer, v[1], v[2]);
        return refusal;
    }

    /// @dev Pays the price of a swap; the item is moved afterwards if this was applied.
    function _exchange(
        Step memory step,
        bytes memory item,
        bytes memory pay,
        bytes memory receiving
    ) private pure returns (uint256) {
        uint256 price = step.transaction.values[5];
        uint256 available = pay.get(LedgerLeaves.AMOUNT);
        if (price == 0 || price > available) return LedgerResult.WRONG_AMOUNT;
        uint256 sum = receiving.get(LedgerLeaves.AMOUNT) + price;
        if (sum > type(uint128).max) return LedgerResult.OVERFLOW;
        bool isSwap = step.transaction.kind == LedgerTransaction.ITEM_SWAP;
        if (isSwap) {
            if (!step.mayAct(item.get(LedgerLeaves.HOLDER), 0, LedgerAuthority.ITEMS, 0))
                return LedgerResult.NOT_AUTHORIZED;
        } else {
            if (!_isOffered(item, step.transaction.values)) return LedgerResult.WRONG_TERMS;
            if (step.clock > item.get(LedgerLeaves.OFFER_UNTIL)) return LedgerResult.WRONG_TIME;
        }
        if (!step.mayAct(pay.get(LedgerLeaves.HOLDER), isSwap ? 1 : 0, LedgerAuthority.TRANSFERS, 0))
            return LedgerResult.NOT_AUTHORIZED;

        if (isSwap) step.advance(step.leaves.at(item.get(LedgerLeaves.HOLDER)));
        step.advance(step.leaves.at(pay.get(LedgerLeaves.HOLDER)));
        pay.set(LedgerLeaves.AMOUNT, available - price);
        receiving.set(LedgerLeaves.AMOUNT, sum);
        return LedgerResult.APPLIED;
    }

    /// @dev True if the item is offered on the terms in the fields of an `ItemBuy`.
    function _isOffered(bytes memory item, uint256[8] memory v) private pure returns (bool) {
        if (item.length == LedgerLeaves.ITEM_BYTES || item.get(LedgerLeaves.OFFER_AMOUNT) != v[2]) return false;
        return item.get(LedgerLeaves.OFFER_RECEIVE) == v[4] && item.get(LedgerLeaves.OFFER_PRICE) == v[5];
    }

    /// @dev An offer ends when any piece leaves its leaf or its holder.
    function _withoutOffer(bytes memory item) private pure returns (bytes memory) {
        return item.slice(0, LedgerLeaves.ITEM_BYTES);
    }

    function _remove(Step memory step, uint256 scope, bool exits) private pure returns (uint256) {
        uint256[8] memory v = step.transaction.values;
        (bool isItem, bytes memory item) = step.leaves.ofKind(v[0], LedgerLeaves.ITEM);
        if (!isItem) return LedgerResult.WRONG_LEAF;
        bytes memory account = step.leaves.at(item.get(LedgerLeaves.HOLDER));
        if (v[1] == 0 || v[1] > item.get(LedgerLeaves.ITEM_AMOUNT)) return LedgerResult.WRONG_AMOUNT;
        if (exits && !step.leaves.hasRoom(1)) return LedgerResult.TREE_FULL;
        if (!step.mayAct(item.get(LedgerLeaves.HOLDER), 0, scope, 0)) return LedgerResult.NOT_AUTHORIZED;

        step.advance(account);
        _take(step.leaves, item, v[0], v[1]);
        if (!exits) return LedgerResult.APPLIED;
        uint160 owner = uint160(account.get(LedgerLeaves.OWNER));
        step.leaves.append(
            abi.encodePacked(uint8(LedgerLeaves.ITEM_EXIT), owner, item.get(LedgerLeaves.ITEM_ID), uint64(v[1]))
        );
        return LedgerResult.APPLIED;
    }

    /// @param into The receiver's item leaf that gets the amount, or 0.
    function _refuseMove(
        Leaves memory leaves,
        bytes memory item,
        uint256 from,
        uint256 receiver,
        uint256 into,
        uint256 amount
    ) private pure returns (uint256) {
        uint256 held = 0;
        if (into != 0) {
            (bool isItem, bytes memory target) = leaves.ofKind(into, LedgerLeaves.ITEM);
            if (!isItem || into == from) return LedgerResult.WRONG_LEAF;
            if (target.get(LedgerLeaves.ITEM_ID) != item.get(LedgerLeaves.ITEM_ID)) return LedgerResult.WRONG_LEAF;
            if (target.get(LedgerLeaves.HOLDER) != receiver) return LedgerResult.WRONG_LEAF;
            held = target.get(LedgerLeaves.ITEM_AMOUNT);
        }
        uint256 available = item.get(LedgerLeaves.ITEM_AMOUNT);
        if (amount == 0 || amount > available) return LedgerResult.WRONG_AMOUNT;
        if (held + amount > type(uint64).max) return LedgerResult.OVERFLOW;
        if (into == 0 && amount < available && !leaves.hasRoom(1)) return LedgerResult.TREE_FULL;
        return LedgerResult.APPLIED;
    }

    /// @dev Moves a whole leaf by changing its holder; a part is added to the leaf `into`, or gets a new leaf.
    function _move(
        Leaves memory leaves,
        bytes memory item,
        uint256 from,
        uint256 receiver,
        uint256 into,
        uint256 amount
    ) private pure {
        if (into != 0) {
            bytes memory target = leaves.at(into);
            target.set(LedgerLeaves.ITEM_AMOUNT, target.get(LedgerLeaves.ITEM_AMOUNT) + amount);
            _take(leaves, item, from, amount);
        } else if (amount == item.get(LedgerLeaves.ITEM_AMOUNT)) {
            item.set(LedgerLeaves.HOLDER, receiver);
            leaves.put(from, _withoutOffer(item));
        } else {
            _take(leaves, item, from, amount);
            leaves.append(LedgerLeaves.item(LedgerLeaves.ITEM, receiver, item.get(LedgerLeaves.ITEM_ID), amount));
        }
    }

    function _take(Leaves memory leaves, bytes memory item, uint256 index, uint256 amount) private pure {
        uint256 left = item.get(LedgerLeaves.ITEM_AMOUNT) - amount;
        item.set(LedgerLeaves.ITEM_AMOUNT, left);
        if (left == 0) leaves.clear(index);
        else leaves.put(index, _withoutOffer(item));
    }
}
