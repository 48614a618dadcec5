// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerAuthority, Step} from "./LedgerAuthority.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerResult} from "./LedgerResult.sol";
import {LedgerTransaction} from "./LedgerTransaction.sol";

/// @title Owners and session keys on the ledger
/// @notice Twin of `protocol/layer2/transition/accounts.ts`.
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

    /// @dev Revokes a key, on behalf of the account's owner or of the key itself, also after its expiry. The owner's
    /// revocation of an empty slot applies too: a key that revokes itself first must not stop the owner's next nonces.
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

    /// @dev Gives an account to another owner, without its keys.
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

    /// @dev An empty slot keeps its nonce: otherwise old signatures of a key that is granted again would be valid again.
    function _revoke(bytes memory account, uint256 slot) private pure {
        uint256[11] memory zeros;
        _setKey(account, slot, zeros);
    }

    /// @param v The fields of a `GrantKey`.
    function _setKey(bytes memory account, uint256 slot, uint256[11] memory v) private pure {
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY), v[2]);
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_EXPIRY), v[3]);
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_SCOPE), v[4]);
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_GAME), v[5]);
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_ASSET), v[6]);
        account.set(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_BUDGET), v[7]);
    }
}
