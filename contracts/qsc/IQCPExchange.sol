// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IOutbox} from "../crosschain/IOutbox.sol";
import {Status} from "../crosschain/types/QCP.sol";

/// @notice Limit of the amount that another chain can release here: at most `capacity` at once, refilled evenly over
/// `window` seconds. Any span of `window` seconds sees at most twice the capacity.
/// @param capacity At most 2^96 − 1; 0: nothing.
/// @param window Seconds, 1 to 2^24 − 1.
struct Inbound {
    uint256 capacity;
    uint256 window;
}

/// @title Exchange of a token with its counterparts on other chains, over the gateway
/// @notice A `QSC` burns what leaves and mints what arrives; a `Lockbox` locks and unlocks an existing token. Both send
/// the same messages. Amounts are in the token's smallest unit. A pause stops exchanges in both directions; reclaims
/// continue.
interface IQCPExchange {
    /// @dev `amount` was burned or locked here; `to` is an ERC-7930 address.
    event Exchanged(bytes32 indexed sendId, address indexed from, bytes to, uint256 amount);
    /// @dev `amount` was minted or unlocked here; `from` is an ERC-7930 address.
    event ExchangeReceived(bytes32 indexed receiveId, bytes from, address indexed to, uint256 amount);
    /// @dev The limit applies to the chain from second `from` on.
    event InboundLimitSet(uint64 indexed chainId, uint256 capacity, uint256 window, uint256 from);
    event Reclaimed(bytes32 indexed sendId, address indexed to, uint256 amount);

    error InvalidLink(uint64 chainId, address counterpart);
    error ChainNotLinked(uint256 chainId);
    error InvalidExchangeRecipient(bytes to);
    error ExchangeAmountOutOfRange(uint256 amount, uint256 max);
    error ExchangePayloadMalformed(bytes payload);
    /// @dev The exchange fails here and can be reclaimed on its source chain.
    error InboundLimitExceeded(uint64 chainId, uint256 amount, uint256 available);
    error InboundOutOfRange(uint256 capacity, uint256 window);
    error NothingToReclaim(bytes32 sendId);
    error NotReclaimable(bytes32 sendId, Status status);

    /// @notice Stops every movement of tokens by this contract except a reclaim. Pauser only.
    function pause() external;

    /// @notice Ends a pause. Pauser only.
    function unpause() external;

    /// @notice Changes the limit of a linked chain. If neither capacity nor rate rises, it applies at once and cancels
    /// a pending limit: linker or pauser. Any other applies after the admin's delay and replaces a pending one: linker
    /// only. Reclaims are never limited.
    function setInboundLimit(uint64 chainId, Inbound calldata inbound) external;

    /// @notice Burns or locks `amount` of the caller's tokens; the counterpart releases them on the chain of `to`. If
    /// that fails, `qcpReclaim` returns them. The value of the call must be `qcpFee`, which is not refunded.
    /// @param to ERC-7930 address of the recipient on a linked chain.
    /// @param amount 1 to 2^96 − 1.
    /// @return sendId The gateway's id of the message.
    function qcpExchange(bytes calldata to, uint256 amount) external payable returns (bytes32 sendId);

    /// @notice Like `qcpExchange`, with a deadline or more gas. The value of the call must be `qcpFeeWith`.
    /// @param deadline Unix seconds after which a delivery fails, so that the tokens can be reclaimed; 0: never.
    /// @param gasLimit Gas for the release on the other chain, up to the lane's `maxGas` (GasLimitTooHigh). Less than
    /// 250,000, the gas of `qcpExchange`, counts as 250,000. A lockbox needs more if its token's transfer is costly.
    function qcpExchangeWith(
        bytes calldata to,
        uint256 amount,
        uint256 deadline,
        uint256 gasLimit
    ) external payable returns (bytes32 sendId);

    /// @notice Returns the tokens of a finally failed exchange to their holder, once. Anyone may call, also during a
    /// pause.
    function qcpReclaim(bytes32 sendId) external;

    /// @notice Current fee of an exchange with a chain, in wei; reverts with ChainNotLinked.
    function qcpFee(uint64 chainId) external view returns (uint256);

    /// @notice Like `qcpFee`, for an exchange that names `gasLimit`.
    function qcpFeeWith(uint64 chainId, uint256 gasLimit) external view returns (uint256);

    /// @notice Limit of a chain's releases here, the amount available now, and the pending limit, which applies from
    /// second `from` on; `from` is 0 if there is none.
    function inboundLimit(
        uint64 chainId
    ) external view returns (Inbound memory inbound, uint256 available, Inbound memory next, uint256 from);

    /// @notice Holder and amount of the exchange `sendId`; zero once reclaimed. A successful exchange stays recorded.
    function exchangeOf(bytes32 sendId) external view returns (address holder, uint256 amount);

    // solhint-disable func-name-mixedcase
    /// @notice The only gateway through which messages are sent and received.
    function GATEWAY() external view returns (IOutbox);
}
