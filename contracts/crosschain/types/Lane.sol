// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice The storage of a lane pair: both directions between this gateway and one other chain. `LaneView` explains
/// the main fields.
/// @dev Fields are grouped so that sending uses slots 0 and 1, and delivering uses slots 2 and 3. The layout matters
/// off chain, because `protocol/crosschain/laneStorage.ts` proves slots 0 to 3 against a block's state root.
struct Lane {
    // slot 0
    bytes32 outAcc;
    // slot 1
    uint64 outSeq;
    uint16 headerInterval;
    uint32 maxGas;
    uint24 maxBytes;
    bool outPaused;
    // The lane's prices, in units of 10^6 wei. See `libraries/FeeLedger.sol`.
    uint48 feeBase;
    uint32 feePerGas;
    uint32 feePerByte;
    // slot 2
    bytes32 resAcc;
    // slot 3
    uint64 inSeq;
    uint64 ackSeq;
    uint64 remoteTag;
    // Always equal to `outPaused`. The copy saves each direction a storage read.
    bool inPaused;
    // True once a fee has been paid for any outgoing message.
    bool hasFees;
    // Minimum gas for the recipient of an incoming message.
    uint32 minGas;
    // slot 4
    bytes32 ackAcc;
    // slot 5
    address remoteGateway;
    // The head of the hash chain over the outgoing messages, stored after every 256th message.
    mapping(uint64 index => bytes32 acc) checkpoints;
    // Bitmaps of the outgoing messages that were sent as reclaimable, and of those acknowledged as failed. Each has one
    // bit per message, 256 messages per word.
    mapping(uint64 word => uint256 bits) reclaimable;
    mapping(uint64 word => uint256 bits) failures;
    // Hashes of incoming messages that failed and can be retried.
    mapping(uint64 seq => bytes32 leaf) retriable;
    // Fees of outgoing messages, packed four per word.
    mapping(uint64 word => uint256 amounts) fees;
    // The head of the hash chain over this gateway's acknowledgments. It is stored after each delivered batch that
    // contains a message whose sequence number is a multiple of 256.
    mapping(uint64 index => bytes32 acc) resultCheckpoints;
}

/// @title LaneStorage
/// @notice Keeps a gateway's lanes at a fixed ERC-7201 storage location, so that changing the gateway's base contracts
/// does not break storage proofs.
library LaneStorage {
    /// @dev keccak256(abi.encode(uint256(keccak256("gamenet.storage.Lanes")) - 1)) & ~bytes32(uint256(0xff))
    bytes32 private constant SLOT = 0xfc9184e4f6e9572110eb5f8eecfbcb5cb99d52d9a4f33429bd7ceef1ce2fd400;

    function lanes() internal pure returns (mapping(uint64 chainId => Lane) storage all) {
        assembly ("memory-safe") {
            all.slot := SLOT
        }
    }
}
