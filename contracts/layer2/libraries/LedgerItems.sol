// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AssetId} from "../../game/libraries/AssetId.sol";
import {KeyRight, LedgerAuthority, Step} from "./LedgerAuthority.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerResult} from "./LedgerResult.sol";

/// @title Layer 2 item transactions
/// @notice Mints, transfers, burns, withdraws and trades items. `protocol/layer2/transition/items.ts` implements the
/// same logic in TypeScript.
library LedgerItems {
    using LedgerAuthority for Step;
    using LedgerLeaves for Leaves;
    using LedgerLeaves for bytes;

    uint256 private constant BPS = 10_000;

    function mint(Step memory step) internal pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        (bool isAllowance, bytes memory allowance) = step.leaves.ofKind(v[0], LedgerLeaves.ALLOWANCE);
        (bool isTo, ) = step.leaves.ofKind(v[1], LedgerLeaves.ACCOUNT);
        if (!isAllowance || !isTo) return LedgerResult.WRONG_LEAF;
        (uint256 amount, uint256 available) = (v[2], allowance.get(LedgerLeaves.ITEM_AMOUNT));
        if (amount == 0 || amount > available) return LedgerResult.WRONG_AMOUNT;
        if (!step.leaves.hasRoom(1)) return LedgerResult.TREE_FULL;
        result = step.authorize(allowance.get(LedgerLeaves.HOLDER), LedgerAuthority.ITEMS);
        if (result != LedgerResult.APPLIED) return result;

        allowance.set(LedgerLeaves.ITEM_AMOUNT, available - amount);
        step.leaves.append(LedgerLeaves.item(LedgerLeaves.ITEM, v[1], allowance.get(LedgerLeaves.ITEM_ID), amount));
    }

    function transfer(Step memory step) internal pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        (bool isItem, bytes memory item) = step.leaves.ofKind(v[0], LedgerLeaves.ITEM);
        (bool isTo, ) = step.leaves.ofKind(v[1], LedgerLeaves.ACCOUNT);
        if (!isItem || !isTo) return LedgerResult.WRONG_LEAF;
        result = _checkMove(step.leaves, item, v[0], v[1], v[2], v[3]);
        if (result == LedgerResult.APPLIED)
            result = step.authorize(item.get(LedgerLeaves.HOLDER), LedgerAuthority.ITEMS);
        if (result == LedgerResult.APPLIED) _move(step.leaves, item, v[0], v[1], v[2], v[3]);
    }

    function burn(Step memory step) internal pure returns (uint256) {
        return _remove(step, LedgerAuthority.ITEMS, false);
    }

    function withdraw(Step memory step) internal pure returns (uint256) {
        return _remove(step, LedgerAuthority.OWNER_ONLY, true);
    }

    /// @dev Offers a quantity of an item for sale, replacing any earlier offer on the same leaf. An amount of 0 only
    /// cancels the earlier offer.
    function offer(Step memory step) internal pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        (bool isItem, bytes memory item) = step.leaves.ofKind(v[0], LedgerLeaves.ITEM);
        (bool isReceive, bytes memory receiving) = step.leaves.ofKind(v[2], LedgerLeaves.BALANCE);
        (bool isMarket, bytes memory market) = step.leaves.ofKind(v[3], LedgerLeaves.MARKET);
        if (
            !isItem ||
            !isReceive ||
            !isMarket ||
            receiving.get(LedgerLeaves.HOLDER) != item.get(LedgerLeaves.HOLDER) ||
            market.get(LedgerLeaves.MARKET_ITEM) != AssetId.itemOf(item.get(LedgerLeaves.ITEM_ID)) ||
            market.get(LedgerLeaves.MARKET_ASSET) != receiving.get(LedgerLeaves.ASSET)
        ) return LedgerResult.WRONG_LEAF;
        if (v[1] > item.get(LedgerLeaves.ITEM_AMOUNT) || (v[1] != 0 && v[4] == 0)) return LedgerResult.WRONG_AMOUNT;
        result = step.authorize(item.get(LedgerLeaves.HOLDER), LedgerAuthority.ITEMS);
        if (result == LedgerResult.APPLIED) step.leaves.put(v[0], _offered(step, item, market));
    }

    /// @dev Buys all or part of an offer. The royalty and the fee accrue in the market leaf, and the seller receives
    /// the rest of the price.
    function buy(Step memory step) internal pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        (bool isItem, bytes memory item) = step.leaves.ofKind(v[0], LedgerLeaves.ITEM);
        (bool isPay, bytes memory pay) = step.leaves.ofKind(v[3], LedgerLeaves.BALANCE);
        if (!isItem || !isPay) return LedgerResult.WRONG_LEAF;
        uint256 buyer = pay.get(LedgerLeaves.HOLDER);
        if (item.get(LedgerLeaves.HOLDER) == buyer) return LedgerResult.WRONG_LEAF;
        result = _checkMove(step.leaves, item, v[0], buyer, v[1], v[2]);
        if (result == LedgerResult.APPLIED) result = _pay(step, item, pay);
        if (result != LedgerResult.APPLIED) return result;

        uint256 left = item.get(LedgerLeaves.OFFER_AMOUNT) - v[2];
        _move(step.leaves, item, v[0], buyer, v[1], v[2]);
        // `_move` stored the leaf without its offer, but `item` still has it. Restore the offer if part is unsold.
        item.set(LedgerLeaves.OFFER_AMOUNT, left);
        if (left != 0) step.leaves.put(v[0], item);
    }

    /// @dev Validates a purchase against the offer, authorizes it, and splits the buyer's payment between the market
    /// and the seller.
    function _pay(Step memory step, bytes memory item, bytes memory pay) private pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        if (item.length == LedgerLeaves.ITEM_BYTES) return LedgerResult.WRONG_TERMS;
        if (item.get(LedgerLeaves.OFFER_PRICE) != v[4] || v[2] > item.get(LedgerLeaves.OFFER_AMOUNT)) {
            return LedgerResult.WRONG_TERMS;
        }
        bytes memory market = step.leaves.at(item.get(LedgerLeaves.OFFER_MARKET));
        if (market.get(LedgerLeaves.MARKET_ASSET) != pay.get(LedgerLeaves.ASSET)) return LedgerResult.WRONG_LEAF;
        uint256 buyer = item.get(LedgerLeaves.OFFER_BUYER);
        if (
            (buyer != 0 && buyer != step.leaves.at(pay.get(LedgerLeaves.HOLDER)).get(LedgerLeaves.OWNER)) ||
            market.get(LedgerLeaves.FEE_BPS) > item.get(LedgerLeaves.OFFER_FEE_BPS)
        ) return LedgerResult.WRONG_TERMS;
        if (step.context.time > v[5] || !_isOpen(step, item)) return LedgerResult.WRONG_TIME;
        uint256 total = v[2] * v[4];
        if (total > pay.get(LedgerLeaves.AMOUNT)) return LedgerResult.WRONG_AMOUNT;
        result = step.spend(pay, total, LedgerAuthority.TRANSFERS, 0);
        if (result != LedgerResult.APPLIED) return result;

        uint256 royalty = (total * market.get(LedgerLeaves.ROYALTY_BPS)) / BPS;
        uint256 fee = (total * market.get(LedgerLeaves.FEE_BPS)) / BPS;
        market.add(LedgerLeaves.ROYALTIES, royalty);
        market.add(LedgerLeaves.MARKET_FEES, fee);
        step.leaves.at(item.get(LedgerLeaves.OFFER_RECEIVE)).add(LedgerLeaves.AMOUNT, total - royalty - fee);
    }

    /// @dev Returns true if an item's offer is still valid at the batch's timestamp. The offer must not have expired,
    /// and its signer must still be the account's owner or an unexpired session key with the `ITEMS` scope.
    function _isOpen(Step memory step, bytes memory item) private pure returns (bool) {
        bytes memory account = step.leaves.at(item.get(LedgerLeaves.HOLDER));
        uint256 time = step.context.time;
        if (time > item.get(LedgerLeaves.OFFER_UNTIL)) return false;
        KeyRight memory right = KeyRight(LedgerAuthority.ITEMS, 0, 0, 0);
        for (uint256 slot = 0; slot <= account.slots(); ++slot) {
            if (LedgerAuthority.signerIn(account, slot) != item.get(LedgerLeaves.OFFER_SIGNER)) continue;
            if (slot == 0 || LedgerAuthority.checkKey(account, slot, right, time) == LedgerResult.APPLIED) return true;
        }
        return false;
    }

    /// @dev Returns a copy of the item leaf that carries the offer of the current `ItemOffer` transaction, or no offer
    /// if the offered amount is 0.
    function _offered(Step memory step, bytes memory item, bytes memory market) private pure returns (bytes memory) {
        uint256[11] memory v = step.transaction.values;
        uint256 signer = LedgerAuthority.signerIn(step.leaves.at(item.get(LedgerLeaves.HOLDER)), step.transaction.slot);
        item = _withoutOffer(item);
        if (v[1] == 0) return item;
        item = abi.encodePacked(
            item,
            uint64(v[1]),
            uint32(v[2]),
            uint32(v[3]),
            uint16(market.get(LedgerLeaves.FEE_BPS))
        );
        return abi.encodePacked(item, uint128(v[4]), uint64(v[5]), uint160(v[6]), uint160(signer));
    }

    function _withoutOffer(bytes memory item) private pure returns (bytes memory) {
        return item.slice(0, LedgerLeaves.ITEM_BYTES);
    }

    function _remove(Step memory step, uint256 scope, bool exits) private pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        (bool isItem, bytes memory item) = step.leaves.ofKind(v[0], LedgerLeaves.ITEM);
        if (!isItem) return LedgerResult.WRONG_LEAF;
        if (v[1] == 0 || v[1] > item.get(LedgerLeaves.ITEM_AMOUNT)) return LedgerResult.WRONG_AMOUNT;
        if (exits && v[2] == 0) return LedgerResult.WRONG_TERMS;
        if (exits && !step.leaves.hasRoom(1)) return LedgerResult.TREE_FULL;
        result = step.authorize(item.get(LedgerLeaves.HOLDER), scope);
        if (result != LedgerResult.APPLIED) return result;

        _take(step.leaves, item, v[0], v[1]);
        if (!exits) return result;
        uint160 owner = uint160(step.leaves.at(item.get(LedgerLeaves.HOLDER)).get(LedgerLeaves.OWNER));
        uint256 id = item.get(LedgerLeaves.ITEM_ID);
        step.leaves.append(abi.encodePacked(uint8(LedgerLeaves.ITEM_EXIT), owner, id, uint64(v[1]), uint160(v[2])));
    }

    /// @param into Index of the receiver's item leaf to which `amount` is added, or 0 if there is none.
    function _checkMove(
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

    /// @dev Moves `amount` of an item to the account `receiver`, and removes any offer from the source leaf. If `into`
    /// is not 0, the amount is added to that leaf. Otherwise a full amount is moved by changing the source leaf's
    /// account index, and a partial amount gets a new leaf.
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
