// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessControlDefaultAdminRules} from "@openzeppelin/contracts/access/extensions/AccessControlDefaultAdminRules.sol";
import {CrosschainLinked} from "@openzeppelin/contracts/crosschain/CrosschainLinked.sol";
import {InteroperableAddress} from "@openzeppelin/contracts/utils/draft-InteroperableAddress.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Pausable} from "@openzeppelin/contracts/utils/Pausable.sol";
import {IOutbox} from "../crosschain/IOutbox.sol";
import {CompactAddress} from "../crosschain/libraries/CompactAddress.sol";
import {Status} from "../crosschain/types/QCP.sol";
import {IQCPExchange, Inbound} from "./IQCPExchange.sol";
import {InboundLimit} from "./libraries/InboundLimit.sol";

/// @title QCPExchange
/// @notice The bridge logic shared by `QSC` and `Lockbox`. It sends and receives transfer messages, stores outgoing
/// transfers for refunds, and enforces the rate limits. See `IQCPExchange`.
/// @dev The inheriting contract moves the tokens by implementing `_debit`, `_credit` and `_refund`.
abstract contract QCPExchange is IQCPExchange, Pausable, AccessControlDefaultAdminRules, CrosschainLinked {
    using InboundLimit for InboundLimit.Limit;
    using InteroperableAddress for bytes;

    /// @dev The sender and amount of an outgoing transfer, stored in one slot in case it must be refunded.
    struct Exchange {
        address holder;
        uint96 amount;
    }

    /// @notice The role that can pause, unpause, and lower the rate limits on incoming transfers.
    bytes32 public constant PAUSER_ROLE = keccak256("PAUSER_ROLE");
    /// @notice The role that can set the rate limits on incoming transfers and, on a `QSC`, link counterparts.
    bytes32 public constant LINKER_ROLE = keccak256("LINKER_ROLE");

    /// @dev Length of a transfer's payload: `address from ‖ address to ‖ uint96 amount`.
    uint256 private constant PAYLOAD_BYTES = 52;
    /// @dev Minimum gas limit of a transfer message. The first incoming transfer of a `QSC`, to a new holder who has a
    /// delegate, uses about 203,000 gas.
    uint256 private constant EXCHANGE_GAS = 250_000;
    bytes4 private constant GAS_LIMIT = bytes4(keccak256("gasLimit(uint256)"));
    bytes4 private constant RECLAIMABLE = bytes4(keccak256("reclaimable(bool)"));
    bytes4 private constant DEADLINE = bytes4(keccak256("deadline(uint256)"));

    IOutbox public immutable GATEWAY;

    /// @dev A copy of each linked counterpart's address. Reading the link from `CrosschainLinked` costs 4,000 gas more.
    mapping(uint256 chainId => address counterpart) private _counterparts;
    mapping(bytes32 sendId => Exchange exchange) private _exchanges;
    mapping(uint64 chainId => InboundLimit.Limit limit) private _inbound;
    /// @inheritdoc IQCPExchange
    uint256 public limitsPendingUntil;

    constructor(
        IOutbox gateway,
        uint48 adminDelay,
        address admin
    ) AccessControlDefaultAdminRules(adminDelay, admin) CrosschainLinked(new Link[](0)) {
        GATEWAY = gateway;
    }

    /// @inheritdoc IQCPExchange
    function pause() external onlyRole(PAUSER_ROLE) {
        if (defaultAdmin() == address(0)) revert AdminRenounced();
        _pause();
    }

    /// @inheritdoc IQCPExchange
    function unpause() external {
        if (defaultAdmin() != address(0)) _checkRole(PAUSER_ROLE);
        _unpause();
    }

    /// @inheritdoc IQCPExchange
    function setInboundLimit(uint64 chainId, Inbound calldata inbound) external {
        _counterpartOn(chainId);
        InboundLimit.Limit memory present = _inbound[chainId].atTime(block.timestamp);
        (uint96 capacity, uint24 window) = _checkInbound(inbound);
        if (!InboundLimit.lowers(present, capacity, window)) {
            _checkRole(LINKER_ROLE);
            return _setNextInbound(chainId, inbound, defaultAdminDelay());
        }
        if (!hasRole(PAUSER_ROLE, msg.sender)) _checkRole(LINKER_ROLE);
        _requireAdmin();
        _inbound[chainId].set(present, capacity, window);
        emit InboundLimitSet(chainId, capacity, window, block.timestamp);
    }

    /// @inheritdoc IQCPExchange
    function qcpReclaim(bytes32 sendId) external {
        Exchange memory exchange = _exchanges[sendId];
        if (exchange.holder == address(0)) revert NothingToReclaim(sendId);
        Status status = GATEWAY.statusOf(sendId);
        if (status != Status.FailedFinal) revert NotReclaimable(sendId, status);

        delete _exchanges[sendId];
        _refund(exchange.holder, exchange.amount);
        emit Reclaimed(sendId, exchange.holder, exchange.amount);
    }

    /// @inheritdoc IQCPExchange
    function qcpFee(uint64 chainId) external view returns (uint256) {
        return qcpFeeWith(chainId, EXCHANGE_GAS);
    }

    /// @inheritdoc IQCPExchange
    function inboundLimit(
        uint64 chainId
    ) external view returns (Inbound memory inbound, uint256 available, Inbound memory next, uint256 from) {
        InboundLimit.Limit memory present = _inbound[chainId].atTime(block.timestamp);
        inbound = Inbound(present.capacity, present.window);
        next = Inbound(present.nextCapacity, present.nextWindow);
        return (inbound, InboundLimit.available(present), next, present.nextFrom);
    }

    /// @inheritdoc IQCPExchange
    function exchangeOf(bytes32 sendId) external view returns (address holder, uint256 amount) {
        Exchange storage exchange = _exchanges[sendId];
        return (exchange.holder, exchange.amount);
    }

    /// @inheritdoc IQCPExchange
    function qcpExchange(bytes calldata to, uint256 amount) public payable returns (bytes32 sendId) {
        return qcpExchangeWith(to, amount, 0, EXCHANGE_GAS);
    }

    /// @inheritdoc IQCPExchange
    function qcpExchangeWith(
        bytes calldata to,
        uint256 amount,
        uint256 deadline,
        uint256 gasLimit
    ) public payable returns (bytes32 sendId) {
        (uint256 chainId, address recipient) = CompactAddress.parse(to);
        if (recipient == address(0)) revert InvalidExchangeRecipient(to);
        address counterpart = _counterpartOn(chainId);
        if (amount == 0 || amount > type(uint96).max) revert ExchangeAmountOutOfRange(amount, type(uint96).max);

        bytes[] memory attributes = new bytes[](deadline == 0 ? 2 : 3);
        attributes[0] = abi.encodeWithSelector(RECLAIMABLE, true);
        attributes[1] = abi.encodeWithSelector(GAS_LIMIT, Math.max(gasLimit, EXCHANGE_GAS));
        if (deadline != 0) attributes[2] = abi.encodeWithSelector(DEADLINE, deadline);
        _debit(msg.sender, amount);
        // The transfer is stored after this call because the gateway assigns its ID. That is safe, because
        // `sendMessage` makes no external call and never repeats an ID.
        sendId = GATEWAY.sendMessage{value: msg.value}(
            // This cast cannot truncate, because the IDs of linked chains fit in 64 bits.
            CompactAddress.format(uint64(chainId), counterpart),
            abi.encodePacked(msg.sender, recipient, uint96(amount)),
            attributes
        );
        _exchanges[sendId] = Exchange(msg.sender, uint96(amount));
        emit Exchanged(sendId, msg.sender, to, amount);
    }

    /// @inheritdoc IQCPExchange
    function qcpFeeWith(uint64 chainId, uint256 gasLimit) public view returns (uint256) {
        _counterpartOn(chainId);
        return GATEWAY.quote(chainId, PAYLOAD_BYTES, Math.max(gasLimit, EXCHANGE_GAS));
    }

    /// @dev Burns or locks exactly `amount` of the sender's tokens for an outgoing transfer. Must revert while paused.
    function _debit(address from, uint256 amount) internal virtual;

    /// @dev Mints or unlocks `amount` for an incoming transfer. Must revert while paused.
    function _credit(address to, uint256 amount) internal virtual;

    /// @dev Returns `amount` to the sender of a failed transfer. Must work while paused.
    function _refund(address holder, uint256 amount) internal virtual;

    /// @dev Links a counterpart permanently. Its limit is zero until `delay` seconds have passed.
    function _link(uint64 chainId, address counterpart, Inbound memory inbound, uint256 delay) internal {
        if (counterpart == address(0) || chainId == block.chainid) revert InvalidLink(chainId, counterpart);
        _setLink(address(GATEWAY), InteroperableAddress.formatEvmV1(chainId, counterpart), false);
        _counterparts[chainId] = counterpart;
        _setNextInbound(chainId, inbound, delay);
    }

    /// @dev Handles an incoming transfer. `CrosschainLinked` has already checked that the caller is the gateway and
    /// that the sender is the linked counterpart.
    function _processMessage(
        address,
        bytes32 receiveId,
        bytes calldata sender,
        bytes calldata payload
    ) internal override {
        if (payload.length != PAYLOAD_BYTES) revert ExchangePayloadMalformed(payload);
        address to = address(bytes20(payload[20:40]));
        uint256 amount = uint96(bytes12(payload[40:52]));

        (uint256 chainId, ) = sender.parseEvmV1Calldata();
        _release(uint64(chainId), amount);
        _credit(to, amount);
        bytes memory from = InteroperableAddress.formatEvmV1(chainId, address(bytes20(payload[:20])));
        emit ExchangeReceived(receiveId, from, to, amount);
    }

    /// @dev A transfer to the zero address starts to renounce the admin role. It must wait for the scheduled limits,
    /// because nobody can cancel them afterward.
    function _beginDefaultAdminTransfer(address newAdmin) internal override {
        uint256 until = limitsPendingUntil;
        if (newAdmin == address(0) && block.timestamp < until) revert InboundLimitPending(until);
        super._beginDefaultAdminTransfer(newAdmin);
    }

    function _grantUnlessZero(bytes32 role, address account) internal {
        if (account != address(0)) _grantRole(role, account);
    }

    /// @dev Counts `amount` against the source chain's rate limit. If the limit is exceeded, the revert makes the
    /// message fail, so that the transfer can be refunded.
    function _release(uint64 chainId, uint256 amount) private {
        InboundLimit.Limit storage limit = _inbound[chainId];
        InboundLimit.Limit memory present = limit.atTime(block.timestamp);
        uint256 available = InboundLimit.available(present);
        if (amount > available) revert InboundLimitExceeded(chainId, amount, available);
        limit.fill(present, amount);
    }

    /// @dev Schedules a rate limit to take effect after `delay` seconds, which leaves time to react if the linker's key
    /// is stolen.
    function _setNextInbound(uint64 chainId, Inbound memory inbound, uint256 delay) private {
        _requireAdmin();
        (uint96 capacity, uint24 window) = _checkInbound(inbound);
        // The admin delay has 48 bits. Truncating the time to 40 bits could make the limit take effect early.
        uint256 from = Math.min(block.timestamp + delay, type(uint40).max);
        limitsPendingUntil = Math.max(limitsPendingUntil, from);
        InboundLimit.Limit storage limit = _inbound[chainId];
        limit.setNext(limit.atTime(block.timestamp), capacity, window, uint40(from));
        emit InboundLimitSet(chainId, capacity, window, from);
    }

    /// @dev Reverts if the admin role was renounced or is being renounced. From then on, nobody could replace a stolen
    /// linker or pauser or undo what it does, so the links and limits are final. The second case keeps anyone from
    /// making a change just before the role is renounced.
    function _requireAdmin() private view {
        (address next, uint48 schedule) = pendingDefaultAdmin();
        if (defaultAdmin() == address(0) || (schedule != 0 && next == address(0))) revert AdminRenounced();
    }

    function _checkInbound(Inbound memory inbound) private pure returns (uint96 capacity, uint24 window) {
        (uint256 max, uint256 longest) = (type(uint96).max, type(uint24).max);
        if (inbound.capacity > max || inbound.window == 0 || inbound.window > longest) {
            revert InboundOutOfRange(inbound.capacity, inbound.window);
        }
        return (uint96(inbound.capacity), uint24(inbound.window));
    }

    function _counterpartOn(uint256 chainId) private view returns (address counterpart) {
        counterpart = _counterparts[chainId];
        if (counterpart == address(0)) revert ChainNotLinked(chainId);
    }
}
