// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerAuthority, Step} from "./LedgerAuthority.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerResult} from "./LedgerResult.sol";
import {LedgerTransaction} from "./LedgerTransaction.sol";

/// @title Layer 2 account owners and session keys
/// @notice Executes the layer 2 transactions that grant a session key, revoke a session key or change an account's
/// owner. `protocol/layer2/transition/accounts.ts` implements the same logic in TypeScript.
library LedgerAccounts {
    using LedgerAuthority for Step;
    using LedgerLeaves for Leaves;
    using LedgerLeaves for bytes;

    function grantKey(Step memory step) internal pure returns (uint256 result) {
        uint256[11] memory v = step.transaction.values;
        (bool isAccount, bytes memory account) = step.leaves.ofKind(v[0], LedgerLeaves.ACCOUNT);
        if (!isAccount) return LedgerResult.WRONG_LEAF;
        (uint256 slot, uint256 scope) = (v[1], v[4]);
        if (slot == 0 || slot > account.slots() + 1 || slot > LedgerTransaction.MAX_KEYS)
            return LedgerResult.WRONG_TERMS;
        if (v[3] <= step.clock || scope == 0 || scope > LedgerAuthority.ALL_SCOPES || v[2] == 0) {
            return LedgerResult.WRONG_TERMS;
        }
        if (v[5] != 0 && scope & LedgerAuthority.ITEMS != 0) return LedgerResult.WRONG_TERMS;
        result = step.authorize(v[0], LedgerAuthority.OWNER_ONLY);
        if (result != LedgerResult.APPLIED) return result;

        if (slot > account.slots()) {
            account = abi.encodePacked(account, new bytes(LedgerLeaves.KEY_BYTES));
            step.leaves.put(v[0], account);
        }
        _setKey(account, slot, v);
    }

    /// @dev Revokes a session key. The account's owner or the key itself can authorize this, even after the key has
    /// expired. The owner's revocation also succeeds if the key's slot is already empty. Otherwise a key could revoke
    /// itself first, so that the owner's revocation would fail without using its nonce and block the owner's
    /// transactions with later nonces.
    function revokeKey(Step memory step) internal pure returns (uint256) {
        (uint256 holder, uint256 slot) = (step.transaction.values[0], step.transaction.values[1]);
        (bool isAccount, bytes memory account) = step.leaves.ofKind(holder, LedgerLeaves.ACCOUNT);
        if (!isAccount) return LedgerResult.WRONG_LEAF;
        if (slot == 0 || slot > account.slots()) return LedgerResult.WRONG_TERMS;
        uint256 signer = step.transaction.slot;
        if (signer != 0 && signer != slot) return LedgerResult.NOT_AUTHORIZED;
        uint256 field = LedgerAuthority.nonceField(signer);
        uint256 nonce = step.nonceAfter(holder, account.get(field));
        if (nonce == 0) return LedgerResult.NOT_AUTHORIZED;

        account.set(field, nonce);
        _revoke(account, slot);
        return LedgerResult.APPLIED;
    }

    /// @dev Transfers an account to a new owner and revokes all of its session keys. Only the current owner can
    /// authorize this.
    function changeOwner(Step memory step) internal pure returns (uint256 result) {
        (uint256 holder, uint256 to) = (step.transaction.values[0], step.transaction.values[1]);
        (bool isAccount, bytes memory account) = step.leaves.ofKind(holder, LedgerLeaves.ACCOUNT);
        if (!isAccount) return LedgerResult.WRONG_LEAF;
        if (to == 0) return LedgerResult.WRONG_TERMS;
        result = step.authorize(holder, LedgerAuthority.OWNER_ONLY);
        if (result != LedgerResult.APPLIED) return result;

        account.set(LedgerLeaves.OWNER, to);
        for (uint256 slot = account.slots(); slot != 0; --slot) _revoke(account, slot);
    }

    /// @dev Clears the session key in `slot`, but keeps the slot's nonce. If the nonce were reset, a key's old
    /// signatures would become valid again when the same key is granted again.
    function _revoke(bytes memory account, uint256 slot) private pure {
        uint256[11] memory zeros;
        _setKey(account, slot, zeros);
    }

    /// @dev Writes a session key's address, expiry, scope, game, asset and budget to `slot` of the account leaf. The
    /// slot's nonce is not changed.
    /// @param v The decoded fields of a `GrantKey` transaction, or all zeros to clear the slot.
    function _setKey(bytes memory account, uint256 slot, uint256[11] memory v) private pure {
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY), v[2]);
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_EXPIRY), v[3]);
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_SCOPE), v[4]);
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_GAME), v[5]);
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_ASSET), v[6]);
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_BUDGET), v[7]);
    }
}
