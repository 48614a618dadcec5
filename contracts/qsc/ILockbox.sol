// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IQCPExchange, Inbound} from "./IQCPExchange.sol";
import {Permit} from "./libraries/Permits.sol";

/// @notice The initial role members of a lockbox. No role can move locked tokens. Pass the zero address to leave a role
/// unassigned.
/// @param admin Grants and revokes the other roles. It must not be the zero address.
/// @param adminDelay Seconds before a change of admin or a higher rate limit takes effect.
/// @param pauser Can pause and unpause the lockbox, and lower its rate limits.
/// @param linker Can set rate limits. It cannot add links, because those are fixed at deployment.
struct LockboxRoles {
    address admin;
    uint48 adminDelay;
    address pauser;
    address linker;
}

/// @notice A link from a lockbox to its `counterpart`, a bridgeable token (QSC) on the chain `chainId`. `inbound` is
/// the rate limit on transfers from that chain, and applies from deployment.
struct LockboxLink {
    uint64 chainId;
    address counterpart;
    Inbound inbound;
}

/// @title Lockbox
/// @notice Bridges an existing ERC-20 token. The lockbox holds the tokens on their origin chain while its counterparts,
/// which are bridgeable tokens (QSC), circulate on other chains. A counterpart mints when tokens are locked here, and
/// burns to unlock them. Tokens sent to the lockbox by a plain transfer cannot be recovered.
/// @dev Deploy it with `constructor(IERC20 token, IOutbox gateway, LockboxRoles roles, LockboxLink[] links)`.
///
/// Locking reverts if the token charges a transfer fee, or if the lockbox's balance has fallen below `locked`.
/// Unlocking is more tolerant, so that a token that changes its behavior can still be withdrawn. It rejects a transfer
/// only if that moves nothing, or takes more than its amount at the expense of tokens locked for others.
interface ILockbox is IQCPExchange {
    /// @notice The token address given to the constructor has no code.
    error InvalidToken(address token);
    /// @notice A transfer moved `moved` tokens into or out of the lockbox instead of `amount`.
    error InexactTransfer(int256 moved, uint256 amount);
    /// @notice The lockbox's balance is below `locked`, for example after a rebase, so it accepts no more tokens.
    error LockedNotCovered(uint256 balance, uint256 locked);
    /// @notice The amount to unlock exceeds the total locked, which means that a counterpart has minted unbacked
    /// tokens.
    error UnlockExceedsLocked(uint256 amount, uint256 locked);

    /// @notice Bridges tokens as `qcpExchangeWith` does, using an ERC-2612 permit instead of a prior approval. Anyone
    /// can call this.
    /// @dev A failing permit is ignored, so the call still succeeds if someone else submitted the permit first.
    /// @param permit The caller's signature that approves this lockbox for exactly `amount`.
    function qcpExchangeWithPermit(
        bytes calldata to,
        uint256 amount,
        uint256 deadline,
        uint256 gasLimit,
        Permit calldata permit
    ) external payable returns (bytes32 sendId);

    /// @notice Returns the amount that is locked to back the counterparts' supply and the bridge transfers in flight.
    function locked() external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the ERC-20 token that this lockbox holds.
    function TOKEN() external view returns (IERC20);
}
