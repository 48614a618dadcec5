// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IOutbox} from "../crosschain/IOutbox.sol";
import {Status} from "../crosschain/types/QCP.sol";

/// @notice A rate limit on the tokens that can arrive from one other chain. Up to `capacity` can arrive at once, and
/// the available amount refills linearly over `window` seconds.
/// @dev At most twice the capacity can arrive in any period of `window` seconds.
/// @param capacity Maximum amount available at once, up to 2^96 − 1. Zero blocks all incoming transfers.
/// @param window Seconds that a complete refill takes, from 1 to 2^24 − 1.
struct Inbound {
    uint256 capacity;
    uint256 window;
}

/// @title Token bridge
/// @notice Moves a token between chains over the cross-chain messaging protocol (QCP). A bridge transfer (an "exchange"
/// in identifiers) takes tokens from the sender and sends a message to the counterpart, the linked contract on the
/// target chain, which releases them to the recipient. If that fails, `qcpReclaim` refunds the sender.
///
/// There are two implementations, which use the same messages. `QSC` burns and mints its own token, and `Lockbox` locks
/// and unlocks an existing ERC-20 token.
/// @dev Amounts are in the token's smallest unit. A pause stops bridge transfers in both directions, but not refunds.
interface IQCPExchange {
    /// @notice Emitted when a bridge transfer is sent and `amount` is burned or locked on this chain.
    /// @param to ERC-7930 address of the recipient.
    event Exchanged(bytes32 indexed sendId, address indexed from, bytes to, uint256 amount);
    /// @notice Emitted when a bridge transfer arrives and `amount` is minted or unlocked on this chain.
    /// @param from ERC-7930 address of the sender.
    event ExchangeReceived(bytes32 indexed receiveId, bytes from, address indexed to, uint256 amount);
    /// @notice Emitted when the rate limit on transfers from a chain is set or scheduled.
    /// @param from Unix time at which the limit takes effect.
    event InboundLimitSet(uint64 indexed chainId, uint256 capacity, uint256 window, uint256 from);
    /// @notice Emitted when a failed bridge transfer is refunded to its sender.
    event Reclaimed(bytes32 indexed sendId, address indexed to, uint256 amount);

    /// @notice The counterpart is the zero address, or the chain ID is that of this chain.
    error InvalidLink(uint64 chainId, address counterpart);
    /// @notice No counterpart is linked on this chain ID.
    error ChainNotLinked(uint256 chainId);
    /// @notice The recipient is not the ERC-7930 address of a non-zero EVM account, or has trailing bytes.
    error InvalidExchangeRecipient(bytes to);
    /// @notice The amount is zero or exceeds 2^96 − 1. Split a larger amount into several transfers.
    error ExchangeAmountOutOfRange(uint256 amount, uint256 max);
    /// @notice The payload of an incoming message is not 52 bytes long.
    error ExchangePayloadMalformed(bytes payload);
    /// @notice An incoming transfer exceeds the amount available under the rate limit. The transfer fails and can be
    /// refunded on its source chain.
    error InboundLimitExceeded(uint64 chainId, uint256 amount, uint256 available);
    /// @notice The capacity or the window is outside the range that `Inbound` allows.
    error InboundOutOfRange(uint256 capacity, uint256 window);
    /// @notice The admin role was renounced or is being renounced, which makes the links and limits final. Pausing is
    /// disabled only once the role is renounced.
    error AdminRenounced();
    /// @notice The admin cannot start to renounce its role before the Unix time `until`, for which a limit was
    /// scheduled.
    error InboundLimitPending(uint256 until);
    /// @notice This contract sent no transfer with this ID, or has already refunded it.
    error NothingToReclaim(bytes32 sendId);
    /// @notice The transfer cannot be refunded because its status at the gateway is not `FailedFinal`.
    error NotReclaimable(bytes32 sendId, Status status);

    /// @notice Pauses all token movements by this contract, except refunds through `qcpReclaim`. Transfers that arrive
    /// during the pause fail and can be refunded on their source chain. Only a holder of `PAUSER_ROLE` can call this.
    /// @dev Reverts with `AdminRenounced` once the admin has renounced its role.
    function pause() external;

    /// @notice Unpauses the contract. Only a holder of `PAUSER_ROLE` can call this, unless the admin role was
    /// renounced. In that case, anyone can.
    function unpause() external;

    /// @notice Changes the rate limit on transfers from a linked chain. Refunds are never rate limited. Only a holder
    /// of `LINKER_ROLE` can call this, or a holder of `PAUSER_ROLE` to lower the limit.
    ///
    /// If the capacity does not increase and the window does not get shorter, the change applies immediately and
    /// cancels any scheduled change. This requires `LINKER_ROLE` or `PAUSER_ROLE`. Any other change requires
    /// `LINKER_ROLE`, replaces any scheduled change, and takes effect after `defaultAdminDelay()`.
    /// @dev Reverts with `ChainNotLinked` or `InboundOutOfRange`, and with `AdminRenounced` once the admin has
    /// started to renounce its role.
    function setInboundLimit(uint64 chainId, Inbound calldata inbound) external;

    /// @notice Bridges the caller's tokens to another chain. They are burned or locked here, and the counterpart
    /// releases them to the recipient. If the release fails, `qcpReclaim` refunds them. Anyone can call this.
    /// @dev `msg.value` must equal `qcpFee`, and this fee is never refunded. Reverts with `InvalidExchangeRecipient`,
    /// `ChainNotLinked` or `ExchangeAmountOutOfRange` for invalid arguments.
    /// @param to ERC-7930 address of the recipient, which includes the ID of a linked chain.
    /// @param amount Amount to bridge, from 1 to 2^96 − 1.
    /// @return sendId The gateway's message ID, for use with `IOutbox.statusOf` and `qcpReclaim`.
    function qcpExchange(bytes calldata to, uint256 amount) external payable returns (bytes32 sendId);

    /// @notice Bridges tokens as `qcpExchange` does, with a deadline or a higher gas limit. `msg.value` must equal
    /// `qcpFeeWith`. Anyone can call this.
    /// @param deadline Unix time after which delivery fails, so that the tokens can be refunded. Use 0 for no deadline.
    /// @param gasLimit Gas for releasing the tokens on the target chain. Values below 250,000, which `qcpExchange`
    /// uses, are raised to 250,000. Values above the lane's `maxGas` revert with `GasLimitTooHigh`. A lockbox on the
    /// target chain needs more than the default if its token's transfers are expensive.
    function qcpExchangeWith(
        bytes calldata to,
        uint256 amount,
        uint256 deadline,
        uint256 gasLimit
    ) external payable returns (bytes32 sendId);

    /// @notice Refunds a failed bridge transfer to its sender. Anyone can call this, even during a pause.
    /// @dev Reverts with `NotReclaimable` until the gateway reports the status `FailedFinal`, and with
    /// `NothingToReclaim` if the transfer is unknown or already refunded.
    function qcpReclaim(bytes32 sendId) external;

    /// @notice Returns the current fee in wei for `qcpExchange` to a chain. Reverts with `ChainNotLinked` if the chain
    /// has no counterpart.
    function qcpFee(uint64 chainId) external view returns (uint256);

    /// @notice Returns the current fee in wei for `qcpExchangeWith` with this gas limit. Reverts with `ChainNotLinked`
    /// if the chain has no counterpart.
    function qcpFeeWith(uint64 chainId, uint256 gasLimit) external view returns (uint256);

    /// @notice Returns the rate limit on transfers from a chain.
    /// @return inbound The limit currently in effect.
    /// @return available The amount that can arrive now.
    /// @return next The scheduled limit, if there is one.
    /// @return from Unix time at which `next` takes effect, or 0 if no change is scheduled.
    function inboundLimit(
        uint64 chainId
    ) external view returns (Inbound memory inbound, uint256 available, Inbound memory next, uint256 from);

    /// @notice Returns the latest Unix time for which a limit was ever scheduled, even if it was later cancelled or
    /// replaced. Before that time, `beginDefaultAdminTransfer(address(0))` reverts with `InboundLimitPending`.
    function limitsPendingUntil() external view returns (uint256);

    /// @notice Returns the sender and amount of an outgoing bridge transfer, or zeros if it is unknown or was refunded.
    /// Successful transfers stay in storage, so a non-zero result does not mean that a refund is due.
    function exchangeOf(bytes32 sendId) external view returns (address holder, uint256 amount);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the only gateway through which this contract sends and receives messages.
    function GATEWAY() external view returns (IOutbox);
}
