// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {IOutbox} from "../crosschain/IOutbox.sol";
import {ILockbox, LockboxLink, LockboxRoles} from "./ILockbox.sol";
import {QCPExchange} from "./QCPExchange.sol";
import {Permit, Permits} from "./libraries/Permits.sol";

/// @title Lockbox
/// @notice Locks an existing ERC-20 token on its origin chain while bridged tokens circulate on other chains.
/// `ILockbox` documents its functions, and `docs/specification/bridges.md` its invariants.
contract Lockbox is ILockbox, QCPExchange {
    using Permits for Permit;
    using SafeERC20 for IERC20;

    IERC20 public immutable TOKEN;

    uint256 public locked;

    /// @notice Deploys a lockbox for one token. The token, the gateway and the links can never be changed.
    /// @param token The ERC-20 token to lock. Reverts with `InvalidToken` if it has no code.
    /// @param gateway The cross-chain gateway on this chain.
    /// @param roles The initial role members.
    /// @param links The counterparts on other chains. Their rate limits apply immediately.
    constructor(
        IERC20 token,
        IOutbox gateway,
        LockboxRoles memory roles,
        LockboxLink[] memory links
    ) QCPExchange(gateway, roles.adminDelay, roles.admin) {
        if (address(token).code.length == 0) revert InvalidToken(address(token));
        TOKEN = token;
        for (uint256 i = 0; i < links.length; ++i) {
            _link(links[i].chainId, links[i].counterpart, links[i].inbound, 0);
        }
        _grantUnlessZero(PAUSER_ROLE, roles.pauser);
        _grantUnlessZero(LINKER_ROLE, roles.linker);
    }

    /// @inheritdoc ILockbox
    function qcpExchangeWithPermit(
        bytes calldata to,
        uint256 amount,
        uint256 deadline,
        uint256 gasLimit,
        Permit calldata permit
    ) external payable returns (bytes32 sendId) {
        permit.approve(TOKEN, amount);
        return qcpExchangeWith(to, amount, deadline, gasLimit);
    }

    /// @inheritdoc QCPExchange
    function _debit(address from, uint256 amount) internal override whenNotPaused {
        int256 before = _surplus();
        if (before < 0) revert LockedNotCovered(TOKEN.balanceOf(address(this)), locked);
        TOKEN.safeTransferFrom(from, address(this), amount);
        int256 moved = _surplus() - before;
        if (moved != int256(amount)) revert InexactTransfer(moved, amount);
        locked += amount;
    }

    /// @inheritdoc QCPExchange
    function _credit(address to, uint256 amount) internal override whenNotPaused {
        _unlock(to, amount);
    }

    /// @inheritdoc QCPExchange
    function _refund(address holder, uint256 amount) internal override {
        _unlock(holder, amount);
    }

    function _unlock(address to, uint256 amount) private {
        if (amount > locked) revert UnlockExceedsLocked(amount, locked);
        locked -= amount;
        int256 before = _surplus();
        TOKEN.safeTransfer(to, amount);
        int256 left = _surplus();
        int256 moved = before - left;
        // A token may start to charge fees or pay dividends after it was locked, so requiring an exact amount could
        // block withdrawals permanently. If nothing moved, revert so that the sender can get a refund.
        if ((moved > int256(amount) && left < 0) || moved == 0) revert InexactTransfer(moved, amount);
    }

    /// @dev Returns the token balance minus `locked`. The change in this value measures what a single transfer moved,
    /// even if the token reenters with another bridge transfer, delivery or refund, because each of those changes the
    /// balance and `locked` equally.
    ///
    /// A reentrancy guard is deliberately not used. With one, a holder could deliver other users' bridge transfers from
    /// inside a token hook and make them fail.
    function _surplus() private view returns (int256) {
        return int256(TOKEN.balanceOf(address(this))) - int256(locked);
    }
}
