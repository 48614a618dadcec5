// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IQCPExchange, Inbound} from "./IQCPExchange.sol";

/// @notice The initial role members of a token. Pass the zero address to leave a role unassigned.
/// @param admin Grants and revokes the other roles. It must not be the zero address.
/// @param adminDelay Seconds before a change of admin, a new link or a higher rate limit takes effect.
/// @param freezer Can freeze and unfreeze tokens in any account.
/// @param pauser Can pause and unpause the token, and lower its rate limits.
/// @param banker Can issue new tokens, on the origin chain only.
/// @param linker Can link one counterpart per chain, and set the rate limit on transfers from each.
struct QSCRoles {
    address admin;
    uint48 adminDelay;
    address freezer;
    address pauser;
    address banker;
    address linker;
}

/// @notice An initial balance, which is minted at deployment and counts toward the cap.
struct QSCHolding {
    address account;
    uint256 amount;
}

/// @notice Constructor parameters of a bridgeable token. On every chain except the origin chain, `cap` must be 0 and
/// `holdings` must be empty.
/// @param name The ERC-20 name, at most 31 bytes long.
/// @param symbol The ERC-20 symbol.
/// @param decimals The ERC-20 decimals, which affect only how amounts are displayed.
/// @param homeChainId ID of the origin chain, where the token is issued. On other chains, the contract is a counterpart
/// that mints only bridged tokens.
/// @param cap Maximum total issuance. Pass 0 for the highest amount that vote tracking supports, 2^208 − 1.
/// @param roles The initial role members.
/// @param holdings The initial balances.
struct QSCParams {
    string name;
    string symbol;
    uint8 decimals;
    uint64 homeChainId;
    uint256 cap;
    QSCRoles roles;
    QSCHolding[] holdings;
}

/// @title QSC
/// @notice A bridgeable ERC-20 token (QSC). It is issued on one origin chain, up to a cap, and moves to its
/// counterparts on other chains by burning and minting. The issuer's roles can freeze balances and pause the token.
/// @dev The token also implements ERC-2612 permits and ERC-5805 votes with a timestamp clock (ERC-6372). Amounts are in
/// the token's smallest unit. A pause stops all token movements except refunds through `qcpReclaim`. Source: QOS paper
/// (QSC).
interface IQSC is IQCPExchange {
    /// @notice Emitted whenever an account's frozen amount is set, as ERC-7943 specifies.
    /// @param amount The new total frozen amount.
    event Frozen(address indexed account, uint256 amount);
    /// @notice Emitted after `Frozen` when the frozen amount decreases.
    /// @param amount The size of the decrease.
    event Unfrozen(address indexed account, uint256 amount);
    /// @notice Emitted when new tokens are issued, including the initial balances.
    event Issued(address indexed to, uint256 amount);

    /// @notice The account's balance covers the amount, but the part that is not frozen does not (ERC-7943).
    error ERC7943InsufficientUnfrozenBalance(address account, uint256 amount, uint256 unfrozen);
    /// @notice The account's frozen amount would overflow. At most `max` more can be frozen.
    error FreezeOverflow(uint256 amount, uint256 max);
    /// @notice The amount to unfreeze is greater than the account's frozen amount.
    error UnfreezeExceedsFrozen(uint256 amount, uint256 frozen);
    /// @notice Issuance, a cap and initial balances are allowed only on the token's origin chain.
    error HomeChainOnly(uint256 chainId, uint64 homeChainId);
    /// @notice The cap exceeds 2^208 − 1.
    error CapOutOfRange(uint256 cap, uint256 max);
    /// @notice Issuing this amount would exceed the cap. Only `issuable` remains.
    error CapExceeded(uint256 amount, uint256 issuable);

    /// @notice Increases an account's frozen amount by `amount`. The account can send only the part of its balance
    /// above the frozen amount, but can always receive. The frozen amount can exceed the balance, and then also covers
    /// tokens that arrive later. Only a holder of `FREEZER_ROLE` can call this.
    /// @dev Freezing the current balance does not cover a bridge transfer in flight, whose refund would be spendable.
    /// To freeze an account completely, call `setFrozenTokens(account, type(uint256).max)`. Reverts with
    /// `FreezeOverflow` if the total overflows.
    function frozen(address account, uint256 amount) external;

    /// @notice Decreases an account's frozen amount by `amount`. Only a holder of `FREEZER_ROLE` can call this.
    /// @dev Reverts with `UnfreezeExceedsFrozen` if less than `amount` is frozen.
    function unfrozen(address account, uint256 amount) external;

    /// @notice Sets an account's frozen amount (ERC-7943). Only a holder of `FREEZER_ROLE` can call this.
    /// @param amount The new frozen amount. `type(uint256).max` freezes all current and future tokens of the account,
    /// including refunds from `qcpReclaim`.
    /// @return result Always true.
    function setFrozenTokens(address account, uint256 amount) external returns (bool result);

    /// @notice Mints new tokens to `to`. Only a holder of `BANKER_ROLE` can call this.
    /// @dev Reverts with `HomeChainOnly` outside the origin chain, and with `CapExceeded` if total issuance would
    /// exceed `CAP`.
    function issue(address to, uint256 amount) external;

    /// @notice Permanently links the token's counterpart on another chain. Only a holder of `LINKER_ROLE` can call
    /// this.
    /// @dev Reverts if the chain is already linked, and with `InvalidLink` or `InboundOutOfRange` for invalid
    /// arguments. Reverts with `AdminRenounced` once the admin has started to renounce its role.
    /// @param inbound The rate limit on transfers from that chain. It takes effect after `defaultAdminDelay()`. Until
    /// then the limit is zero, so incoming transfers fail.
    function link(uint64 chainId, address counterpart, Inbound calldata inbound) external;

    /// @notice Returns an account's frozen amount, which may exceed its balance.
    function frozenAmount(address account) external view returns (uint256);

    /// @notice Returns the same value as `frozenAmount`, under the name that ERC-7943 specifies.
    function getFrozenTokens(address account) external view returns (uint256 amount);

    /// @notice Returns an account's balance minus its frozen amount, or 0 if the whole balance is frozen.
    function spendable(address account) external view returns (uint256);

    /// @notice Returns an account's balance at the end of the second `timepoint`, a Unix time that must be in the past.
    function balanceOfAt(address account, uint256 timepoint) external view returns (uint256);

    /// @notice Returns the total amount ever issued, including the initial balances. Bridge transfers and refunds do
    /// not change it.
    function issued() external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the maximum total issuance. It is 0 on every chain except the origin chain.
    function CAP() external view returns (uint256);

    /// @notice Returns the ID of the origin chain, the only chain on which the token can be issued.
    function HOME_CHAIN_ID() external view returns (uint64);
}
