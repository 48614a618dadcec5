// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC7786GatewaySource} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {IGateway, LaneLimits, LaneView} from "../crosschain/IGateway.sol";
import {IInbox} from "../crosschain/IInbox.sol";
import {IOutbox} from "../crosschain/IOutbox.sol";
import {FeeLedger} from "../crosschain/libraries/FeeLedger.sol";
import {HashChain} from "../crosschain/libraries/HashChain.sol";
import {MessageCodec} from "../crosschain/libraries/MessageCodec.sol";
import {RecipientCall} from "../crosschain/libraries/RecipientCall.sol";
import {Lane, LaneStorage} from "../crosschain/types/Lane.sol";
import {MessageId, tagOf} from "../crosschain/types/MessageId.sol";
import {Envelope, LaneFees, Status} from "../crosschain/types/QCP.sol";
import {Payouts} from "../token/Payouts.sol";
import {ILocalGateway} from "./ILocalGateway.sol";
import {LocalOutbox} from "./LocalOutbox.sol";
import {SentMessages} from "./SentMessages.sol";

/// @title LocalGateway
/// @notice A gateway for unit tests, through which ANYONE CAN FORGE ANY MESSAGE. See `ILocalGateway`.
/// @dev It needs solc 0.8.30 and the EVM version `cancun` or later, and works with or without the optimizer.
///
/// Sending, fees and statuses run the code of the real `Outbox` on this contract's storage. `Payouts` must therefore be
/// the first base contract with storage, as it is there. Receiving follows `Inbox`, which cannot be reused because it
/// derives message IDs from `block.chainid`, and all simulated chains share that value.
contract LocalGateway is ILocalGateway, Payouts {
    using FeeLedger for Lane;
    using MessageCodec for bytes;
    using MessageCodec for Envelope;
    using RecipientCall for RecipientCall.Buffer;
    using SentMessages for SentMessages.Entry;
    using SentMessages for SentMessages.Store;

    /// @dev Foundry's cheatcode address. It has code in Foundry's tests, including fork tests, but on no live chain.
    address private constant FOUNDRY_VM = address(uint160(uint256(keccak256("hevm cheat code"))));
    bytes4 private constant GAS_LIMIT = bytes4(keccak256("gasLimit(uint256)"));
    bytes4 private constant DEADLINE = bytes4(keccak256("deadline(uint256)"));
    /// @dev Gas reserved in addition to a message's gas limit, as in `Inbox`.
    uint256 private constant CALL_OVERHEAD_GAS = 10_000;

    /// @inheritdoc ILocalGateway
    uint64 public immutable CHAIN_ID;
    /// @notice The gas limit of a message that has no `gasLimit` attribute.
    uint32 public immutable DEFAULT_GAS_LIMIT;
    LocalOutbox private immutable OUTBOX;

    uint64[] private _chainIds;
    SentMessages.Store private _sent;
    mapping(uint64 targetChainId => uint64 seq) private _deliveredSeq;
    mapping(uint64 sourceChainId => mapping(uint64 seq => bytes32 id)) private _failedIds;

    /// @notice Deploys a gateway without any lanes. Reverts with `NotATestChain` on a chain that may be live.
    /// @param chainId The ID of the chain to simulate. It does not have to be `block.chainid`.
    constructor(uint64 chainId) {
        bool isLocal = block.chainid == 1337 || (block.chainid >= 31337 && block.chainid <= 31399);
        if (!isLocal && FOUNDRY_VM.code.length == 0) revert NotATestChain(block.chainid);
        CHAIN_ID = chainId;
        OUTBOX = new LocalOutbox();
        DEFAULT_GAS_LIMIT = OUTBOX.DEFAULT_GAS_LIMIT();
    }

    /// @inheritdoc ILocalGateway
    function openLane(address remote) external {
        uint64 chainId = LocalGateway(remote).CHAIN_ID();
        if (chainId == 0 || chainId == CHAIN_ID) revert IGateway.InvalidLane(chainId, remote);
        Lane storage lane = LaneStorage.lanes()[chainId];
        if (lane.remoteGateway != address(0)) revert IGateway.LaneExists(chainId);

        lane.remoteGateway = remote;
        lane.remoteTag = tagOf(remote);
        lane.outAcc = HashChain.seed(HashChain.MESSAGES, CHAIN_ID, address(this), chainId, remote);
        lane.ackAcc = HashChain.seed(HashChain.RESULTS, CHAIN_ID, address(this), chainId, remote);
        lane.resAcc = HashChain.seed(HashChain.RESULTS, chainId, remote, CHAIN_ID, address(this));
        _chainIds.push(chainId);
        emit IGateway.LaneAdded(chainId, remote);
        this.setLimits(chainId, LaneLimits({headerInterval: 4, maxGas: 5_000_000, maxBytes: 48_000}));
        this.setFees(chainId, LaneFees({base: 10_000_000, perGas: 100, perByte: 6_400}));

        if (!LocalGateway(remote).hasLaneTo(CHAIN_ID, address(this))) LocalGateway(remote).openLane(address(this));
    }

    /// @inheritdoc IERC7786GatewaySource
    function sendMessage(
        bytes calldata recipient,
        bytes calldata payload,
        bytes[] calldata attributes
    ) external payable returns (bytes32 sendId) {
        sendId = abi.decode(_forward(), (bytes32));
        _sent.add(sendId, _envelope(sendId, recipient, attributes).encode(payload));
    }

    /// @inheritdoc IOutbox
    function topUp(bytes32) external payable {
        _forward();
    }

    /// @inheritdoc ILocalGateway
    function relay() external nonReentrant {
        bool hasRelayed = false;
        for (uint256 i = 0; i < _chainIds.length; ++i) {
            uint64 chainId = _chainIds[i];
            Lane storage lane = _lane(chainId);
            if (lane.ackSeq == lane.outSeq) continue;
            while (_deliveredSeq[chainId] < lane.outSeq) _deliverNext(chainId);
            _acknowledge(chainId);
            hasRelayed = true;
        }
        if (!hasRelayed) revert IInbox.NothingToDeliver();
    }

    /// @inheritdoc ILocalGateway
    function deliverNext(uint64 targetChainId) external nonReentrant {
        _deliverNext(targetChainId);
    }

    /// @inheritdoc ILocalGateway
    function acknowledge(uint64 targetChainId) external nonReentrant {
        _acknowledge(targetChainId);
    }

    /// @inheritdoc ILocalGateway
    function retryMessage(bytes32 id) external {
        bytes memory message = messageOf(id);
        _remote(MessageId.wrap(id).targetChainId()).retry(CHAIN_ID, message);
    }

    /// @notice Executes the next message of a lane, and returns its packed acknowledgment. The source gateway calls
    /// this, and a test does not need to.
    function execute(
        uint64 sourceChainId,
        bytes32 id,
        bytes calldata message,
        address payout
    ) external nonReentrant returns (bytes memory result) {
        Lane storage lane = _unpausedLane(sourceChainId);
        uint64 seq = ++lane.inSeq;
        if (message.seqOf() != seq) revert IInbox.MessageOutOfOrder(message.seqOf(), seq);

        uint256 failures = _attempt(sourceChainId, id, message) ? 0 : 1;
        _sent.flush();
        if (failures != 0 && !message.isReclaimable()) {
            lane.retriable[seq] = keccak256(message);
            _failedIds[sourceChainId][seq] = id;
        }
        result = abi.encodePacked(seq, seq, failures, payout);
        lane.resAcc = HashChain.extend(lane.resAcc, keccak256(result));
        emit IInbox.BatchDelivered(sourceChainId, seq, seq, failures, payout);
    }

    /// @inheritdoc ILocalGateway
    function retry(uint64 sourceChainId, bytes calldata message) external nonReentrant {
        Lane storage lane = _unpausedLane(sourceChainId);
        if (message.length < MessageCodec.OVERHEAD_BYTES) revert IInbox.MessageMalformed(message);
        uint64 seq = message.seqOf();
        if (lane.retriable[seq] != keccak256(message)) revert IInbox.NotRetriable(sourceChainId, seq);
        if (_isExpired(message)) revert IInbox.MessageExpired(seq, message.deadlineOf());

        delete lane.retriable[seq];
        bytes32 id = _failedIds[sourceChainId][seq];
        emit IInbox.MessageRetried(id);

        if (!_callRecipient(sourceChainId, id, message, true)) revert IInbox.RetryFailed(seq);
        _sent.flush();
    }

    /// @inheritdoc ILocalGateway
    function setFees(uint64 chainId, LaneFees calldata fees) external {
        _lane(chainId).setPrices(fees);
        emit IGateway.FeesSet(chainId, fees.base, fees.perGas, fees.perByte);
    }

    /// @inheritdoc ILocalGateway
    function setLimits(uint64 chainId, LaneLimits calldata limits) external {
        Lane storage lane = _lane(chainId);
        if (limits.headerInterval == 0) revert IGateway.ZeroHeaderInterval();
        if (limits.maxGas < DEFAULT_GAS_LIMIT) revert IGateway.GasBelowDefault(limits.maxGas, DEFAULT_GAS_LIMIT);
        lane.headerInterval = limits.headerInterval;
        lane.maxGas = limits.maxGas;
        lane.maxBytes = limits.maxBytes;
        emit IGateway.LimitsSet(chainId, limits.headerInterval, limits.maxGas, limits.maxBytes);
    }

    /// @inheritdoc ILocalGateway
    function setMinGas(uint64 chainId, uint32 minGas) external {
        _lane(chainId).minGas = minGas;
        emit IGateway.MinGasSet(chainId, minGas);
    }

    /// @inheritdoc ILocalGateway
    function pauseLane(uint64 chainId) external {
        _setPaused(chainId, true);
    }

    /// @inheritdoc ILocalGateway
    function unpauseLane(uint64 chainId) external {
        _setPaused(chainId, false);
    }

    /// @inheritdoc IERC7786GatewaySource
    function supportsAttribute(bytes4) external view returns (bool) {
        return abi.decode(_forwardView(), (bool));
    }

    /// @inheritdoc IOutbox
    function quote(uint64, uint256, uint256) external view returns (uint256 fee) {
        return abi.decode(_forwardView(), (uint256));
    }

    /// @inheritdoc IOutbox
    function feeOf(bytes32) external view returns (uint256 fee) {
        return abi.decode(_forwardView(), (uint256));
    }

    /// @inheritdoc IOutbox
    function statusOf(bytes32) external view returns (Status) {
        return abi.decode(_forwardView(), (Status));
    }

    /// @inheritdoc IOutbox
    function checkpoint(uint64, uint64) external view returns (bytes32) {
        return abi.decode(_forwardView(), (bytes32));
    }

    /// @inheritdoc ILocalGateway
    function lastMessageId() external view returns (bytes32) {
        return _sent.lastId;
    }

    /// @inheritdoc ILocalGateway
    function retriable(uint64 sourceChainId, uint64 seq) external view returns (bytes32 leaf) {
        return LaneStorage.lanes()[sourceChainId].retriable[seq];
    }

    /// @notice Returns true if the lane to a chain leads to `gateway`.
    function hasLaneTo(uint64 chainId, address gateway) external view returns (bool) {
        return LaneStorage.lanes()[chainId].remoteGateway == gateway;
    }

    /// @inheritdoc ILocalGateway
    function laneChainIds() external view returns (uint64[] memory) {
        return _chainIds;
    }

    /// @inheritdoc ILocalGateway
    function laneFees(uint64 chainId) external view returns (LaneFees memory) {
        return _lane(chainId).prices();
    }

    /// @inheritdoc ILocalGateway
    function laneState(uint64 chainId) external view returns (LaneView memory) {
        Lane storage lane = _lane(chainId);
        return
            LaneView({
                remoteGateway: lane.remoteGateway,
                outSeq: lane.outSeq,
                outAcc: lane.outAcc,
                ackSeq: lane.ackSeq,
                ackAcc: lane.ackAcc,
                inSeq: lane.inSeq,
                resAcc: lane.resAcc,
                headerInterval: lane.headerInterval,
                maxGas: lane.maxGas,
                maxBytes: lane.maxBytes,
                paused: lane.outPaused,
                minGas: lane.minGas
            });
    }

    /// @inheritdoc ILocalGateway
    function messageOf(bytes32 id) public view returns (bytes memory) {
        SentMessages.Entry storage entry = _sent.find(id);
        if (id == 0 || entry.id != id) revert UnknownMessage(id);
        return entry.read();
    }

    /// @dev Ignores the token argument, because fees are always paid in the native token.
    function _transferOut(address, address to, uint256 amount) internal override {
        Address.sendValue(payable(to), amount);
    }

    function _deliverNext(uint64 chainId) private {
        LocalGateway target = _remote(chainId);
        SentMessages.Entry storage entry = _sent.entries[chainId][++_deliveredSeq[chainId]];
        if (entry.id == 0) revert IInbox.NothingToDeliver();
        entry.result = target.execute(CHAIN_ID, entry.id, entry.read(), msg.sender);
    }

    function _acknowledge(uint64 chainId) private {
        Lane storage lane = _unpausedLane(chainId);
        uint64 delivered = _deliveredSeq[chainId];
        if (lane.ackSeq == delivered) revert IInbox.NothingToDeliver();
        while (lane.ackSeq < delivered) {
            bytes memory result = _sent.entries[chainId][lane.ackSeq + 1].result;
            Address.functionDelegateCall(address(OUTBOX), abi.encodeCall(LocalOutbox.recordResult, (chainId, result)));
        }
    }

    /// @dev Makes the first attempt to execute a message, and returns true if it succeeded.
    function _attempt(uint64 sourceChainId, bytes32 id, bytes calldata message) private returns (bool) {
        bytes memory reason;
        if (_isExpired(message)) {
            reason = abi.encodeWithSelector(IInbox.MessageExpired.selector, message.seqOf(), message.deadlineOf());
        } else if (message.recipientOf() != address(this)) {
            if (_callRecipient(sourceChainId, id, message, false)) return true;
            reason = LowLevelCall.returnData();
        }
        emit MessageFailed(id, reason);
        return false;
    }

    /// @dev Calls the recipient with the message's gas limit, or with all remaining gas for a retry. The caller must
    /// then flush the messages that the recipient sent, which overwrites the recipient's return data.
    function _callRecipient(
        uint64 sourceChainId,
        bytes32 id,
        bytes calldata message,
        bool isRetry
    ) private returns (bool hasSucceeded) {
        SentMessages.defer();
        RecipientCall.Buffer memory buffer = RecipientCall.prepare(sourceChainId);
        uint256 length = buffer.fill(id, message);
        uint256 gasLimit = _requireGas(message, LaneStorage.lanes()[sourceChainId].minGas);
        hasSucceeded = buffer.invoke(message.recipientOf(), isRetry ? gasleft() : gasLimit, length);
    }

    function _setPaused(uint64 chainId, bool paused) private {
        Lane storage lane = _lane(chainId);
        lane.outPaused = paused;
        lane.inPaused = paused;
        emit IGateway.LanePauseSet(chainId, paused);
    }

    /// @dev Runs the current call with the code of the real `Outbox`.
    function _forward() private returns (bytes memory) {
        return Address.functionDelegateCall(address(OUTBOX), msg.data);
    }

    /// @dev Calls `_forward` from a view function. Solidity forbids `delegatecall` there, hence the cast.
    function _forwardView() private view returns (bytes memory) {
        function() returns (bytes memory) forward = _forward;
        function() view returns (bytes memory) forwardView;
        assembly ("memory-safe") {
            forwardView := forward
        }
        return forwardView();
    }

    /// @dev Rebuilds the envelope of a message whose recipient and attributes the `Outbox` has accepted.
    function _envelope(
        bytes32 id,
        bytes calldata recipient,
        bytes[] calldata attributes
    ) private view returns (Envelope memory envelope) {
        envelope.seq = MessageId.wrap(id).seq();
        envelope.sender = msg.sender;
        envelope.recipient = address(bytes20(recipient[recipient.length - 20:]));
        envelope.gasLimit = DEFAULT_GAS_LIMIT;
        for (uint256 i = 0; i < attributes.length; ++i) {
            bytes4 selector = bytes4(attributes[i]);
            uint256 value = uint256(bytes32(attributes[i][4:]));
            if (selector == GAS_LIMIT) envelope.gasLimit = uint32(value);
            else if (selector == DEADLINE) envelope.deadline = uint40(value);
            else envelope.reclaimable = value == 1;
        }
    }

    /// @dev Returns the higher of the message's gas limit and `minGas`. Reverts unless a call can forward that much.
    function _requireGas(bytes calldata message, uint256 minGas) private view returns (uint256 gasLimit) {
        gasLimit = message.gasLimitOf();
        if (gasLimit < minGas) gasLimit = minGas;
        uint256 required = (gasLimit * 64) / 63 + CALL_OVERHEAD_GAS;
        if (gasleft() < required) revert IInbox.InsufficientGas(message.seqOf(), gasleft(), required);
    }

    function _isExpired(bytes calldata message) private view returns (bool) {
        uint40 deadline = message.deadlineOf();
        return deadline != 0 && block.timestamp > deadline;
    }

    function _remote(uint64 chainId) private view returns (LocalGateway) {
        return LocalGateway(_lane(chainId).remoteGateway);
    }

    function _unpausedLane(uint64 chainId) private view returns (Lane storage lane) {
        lane = _lane(chainId);
        if (lane.inPaused) revert LanePaused(chainId);
    }

    function _lane(uint64 chainId) private view returns (Lane storage lane) {
        lane = LaneStorage.lanes()[chainId];
        if (lane.remoteGateway == address(0)) revert UnknownLane(chainId);
    }
}
