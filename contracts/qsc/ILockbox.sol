// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IQCPExchange, Inbound} from "./IQCPExchange.sol";
import {Permit} from "./libraries/Permits.sol";

/// @notice Initial holders of a lockbox's roles. None of them can move tokens. The zero address leaves a role ungranted.
/// @param admin Grants and revokes the other roles; never zero.
/// @param adminDelay Seconds before a change of the admin or a higher limit takes effect.
/// @param pauser Pauses and unpauses; lowers limits.
/// @param linker Sets limits. It cannot link: the links are those of the deployment.
struct LockboxRoles {
    address admin;
    uint48 adminDelay;
    address pauser;
    address linker;
}

/// @notice The counterpart on another chain, a QSC, and the limit of its releases here, which applies at once.
struct LockboxLink {
    uint64 chainId;
    address counterpart;
    Inbound inbound;
}

/// @title Lockbox: an existing ERC-20 token, locked here while its counterparts circulate on other chains
/// @notice `constructor(IERC20 token, IOutbox gateway, LockboxRoles roles, LockboxLink[] links)`. The counterparts are
/// QSCs, which mint what is locked here and burn what is unlocked. Locking refuses a token that takes a fee, or whose
/// balance here fell below what is locked. Unlocking refuses only a transfer that takes from what is locked for others, or
/// moves nothing. Tokens that are sent here directly belong to nobody.
interface ILockbox is IQCPExchange {
    error InvalidToken(address token);
    /// @dev The balance here changed by `moved` instead of `amount`.
    error InexactTransfer(int256 moved, uint256 amount);
    /// @dev The token took tokens away from here: it may be rebasing.
    error LockedNotCovered(uint256 balance, uint256 locked);
    /// @dev The counterparts burned more than was ever locked: one of them issued unbacked tokens.
    error UnlockExceedsLocked(uint256 amount, uint256 locked);

    /// @notice Like `qcpExchangeWith`, with the caller's permit instead of an approval. A permit that was already used
    /// has set the allowance and does no harm.
    function qcpExchangeWithPermit(
        bytes calldata to,
        uint256 amount,
        uint256 deadline,
        uint256 gasLimit,
        Permit calldata permit
    ) external payable returns (bytes32 sendId);

    /// @notice Tokens locked for the counterparts' supply and for exchanges in flight.
    function locked() external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice The existing token.
    function TOKEN() external view returns (IERC20);
}
