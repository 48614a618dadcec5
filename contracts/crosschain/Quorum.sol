// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IQuorum} from "./IQuorum.sol";
import {CompactSignature} from "./libraries/CompactSignature.sol";
import {QCPHash} from "./libraries/QCPHash.sol";
import {SignerSet} from "./libraries/SignerSet.sol";
import {Rotation} from "./types/QCP.sol";

/// @title Quorum
/// @notice Stores the validators' signer sets by epoch, rotates them, and verifies that two thirds of a set signed a
/// digest. See `IQuorum`.
abstract contract Quorum is IQuorum {
    using QCPHash for Rotation;

    struct Epoch {
        address set;
        uint64 validUntil;
    }

    /// @dev `protocol/crosschain/laneStorage.ts` proves the first slot: its lowest 64 bits are the current epoch.
    /// @custom:storage-location erc7201:gamenet.storage.Quorum
    struct QuorumStorage {
        uint64 current;
        uint64 previous;
        // Unix seconds from which the next signed rotation is accepted.
        uint64 opensAt;
        // The latest epoch that was installed normally, rather than by `restoreEpoch`.
        uint64 elected;
        mapping(uint64 epoch => Epoch) epochs;
    }

    /// @dev keccak256(abi.encode(uint256(keccak256("gamenet.storage.Quorum")) - 1)) & ~bytes32(uint256(0xff))
    bytes32 private constant STORAGE_SLOT = 0x3f24966cf8d851f5d9cd461e4d2255b27b77ff506672c6a2b35c63d9a4efa800;

    /// @notice Maximum size of a signer set.
    uint256 public constant MAX_SIGNERS = 21;
    /// @notice Maximum time in seconds from the installation of an epoch to its expiry.
    uint64 public constant MAX_VALIDITY = 7 days;
    /// @notice Maximum increase of the epoch number in one rotation. It prevents a malicious quorum from jumping to the
    /// highest epoch number, after which no further rotation would be possible.
    uint64 public constant MAX_EPOCH_STEP = 1 << 32;

    /// @inheritdoc IQuorum
    uint256 public immutable MIN_SIGNERS;
    /// @inheritdoc IQuorum
    uint64 public immutable ROTATION_DELAY;
    /// @inheritdoc IQuorum
    uint64 public immutable OVERLAP;

    constructor(uint256 minSigners, uint64 rotationDelay, uint64 overlap) {
        // A set of fewer than four cannot tolerate a faulty signer, so only local development chains allow one.
        uint256 min = block.chainid == 31337 || block.chainid == 31338 ? 1 : 4;
        if (minSigners < min) revert MinSignersTooFew(minSigners, min);
        // Ensures that at most two epochs are valid at a time.
        if (overlap > rotationDelay) revert OverlapTooLong(overlap, rotationDelay);
        MIN_SIGNERS = minSigners;
        ROTATION_DELAY = rotationDelay;
        OVERLAP = overlap;
    }

    /// @inheritdoc IQuorum
    function rotate(Rotation calldata rotation, uint256 signers, bytes calldata signatures) external {
        QuorumStorage storage $ = _quorum();
        uint64 opensAt = $.opensAt;
        if (block.timestamp < opensAt) revert RotationTooEarly(block.timestamp, opensAt);
        uint256 end = _checkQuorum($.current, rotationDigest(rotation), signers, signatures, 0);
        if (end != signatures.length) revert SignaturesLength(signatures.length, end);
        _installEpoch(rotation);
        // Count the delay from when the gateway could first accept a rotation, not from now. Otherwise an attacker
        // could submit an older rotation to a lagging gateway and so block the newest one. Unused time is capped at
        // `MAX_VALIDITY`, because a gateway that lags further has no valid signer set.
        uint64 since = uint64(block.timestamp) - MAX_VALIDITY;
        $.opensAt = (opensAt > since ? opensAt : since) + ROTATION_DELAY;
    }

    /// @inheritdoc IQuorum
    function currentEpoch() public view returns (uint64) {
        return _quorum().current;
    }

    /// @inheritdoc IQuorum
    function epochValidUntil(uint64 epoch) public view returns (uint64) {
        return _quorum().epochs[epoch].validUntil;
    }

    /// @inheritdoc IQuorum
    function signersOf(uint64 epoch) public view returns (address[] memory signers) {
        bytes memory set = SignerSet.load(_quorum().epochs[epoch].set);
        signers = new address[](SignerSet.count(set));
        for (uint256 i = 0; i < signers.length; ++i) {
            signers[i] = SignerSet.at(set, i);
        }
    }

    /// @inheritdoc IQuorum
    function rotationDigest(Rotation calldata rotation) public view returns (bytes32) {
        return rotation.digest(block.chainid, address(this));
    }

    /// @dev Every way to install a signer set passes through this function.
    function _installEpoch(Rotation memory rotation) internal virtual {
        QuorumStorage storage $ = _quorum();
        uint64 current = $.current;
        if (rotation.epoch <= current) revert EpochNotNewer(rotation.epoch, current);
        if (rotation.epoch - current > MAX_EPOCH_STEP) revert EpochTooFar(rotation.epoch, current + MAX_EPOCH_STEP);
        uint256 latest = block.timestamp + MAX_VALIDITY;
        if (rotation.validUntil <= block.timestamp || rotation.validUntil > latest) {
            revert ValidityOutOfRange(rotation.validUntil, latest);
        }
        _checkSet(rotation.signers);

        // Invalidate the epoch before the current one now. The current epoch stays valid for at most `OVERLAP` seconds.
        $.epochs[$.previous].validUntil = 0;
        Epoch storage ending = $.epochs[current];
        uint64 end = uint64(block.timestamp) + OVERLAP;
        if (ending.validUntil > end) ending.validUntil = end;

        $.previous = current;
        $.current = rotation.epoch;
        $.elected = rotation.epoch;
        $.epochs[rotation.epoch] = Epoch(SignerSet.store(rotation.signers), rotation.validUntil);
        emit EpochRotated(rotation.epoch, rotation.validUntil, rotation.signers);
    }

    /// @dev Installs a signer set without signatures after the current epoch has expired. The new set must share enough
    /// keys with the set of `elected`, the last epoch that was not installed by this function. If it were compared with
    /// the current set instead, two restorations in a row could replace every key.
    function _restoreEpoch(Rotation memory rotation) internal {
        QuorumStorage storage $ = _quorum();
        (uint64 current, uint64 elected) = ($.current, $.elected);
        uint64 validUntil = epochValidUntil(current);
        if (block.timestamp <= validUntil) revert EpochStillValid(current, validUntil);
        _installEpoch(rotation);
        $.elected = elected;

        address[] memory known = signersOf(elected);
        uint256 size = rotation.signers.length;
        uint256 retained = 0;
        for (uint256 i = 0; i < size; ++i) {
            for (uint256 k = 0; k < known.length; ++k) if (rotation.signers[i] == known[k]) ++retained;
        }
        // A quorum of the new set can omit `size / 3` keys. Even if all of those are keys retained from the `elected`
        // set, the retained keys left in the quorum must be more than a third of the `elected` set.
        uint256 needed = size / 3 + known.length / 3 + 1;
        if (retained < needed) revert TooFewSignersRetained(retained, needed);
    }

    /// @dev Invalidates all epochs below `floor`, which must not exceed the current epoch. Only the current and
    /// previous epochs can be valid, so invalidating the previous one is enough.
    function _raiseFloor(uint64 floor) internal {
        QuorumStorage storage $ = _quorum();
        if (floor > $.current) revert FloorAboveCurrent(floor, $.current);
        if ($.previous < floor) $.epochs[$.previous].validUntil = 0;
        emit FloorRaised(floor);
    }

    /// @dev Reverts unless exactly a quorum of the epoch's signers signed `digest`. The signatures start at `offset` in
    /// `data`, and the function returns the offset at which they end. It always reverts for epoch 0 and unknown epochs.
    function _checkQuorum(
        uint64 epoch,
        bytes32 digest,
        uint256 signers,
        bytes calldata data,
        uint256 offset
    ) internal view returns (uint256 end) {
        bytes memory set = _acceptedSet(epoch);
        uint256 size = SignerSet.count(set);
        if (signers >> size != 0) revert SignerBitOutOfRange(signers, size);
        uint256 needed;
        unchecked {
            // The quorum is two thirds of the set, rounded up. Set sizes and offsets are far too small to overflow.
            needed = (2 * size + 2) / 3;
            end = offset + needed * CompactSignature.BYTES;
        }
        if (end > data.length) revert SignaturesLength(data.length - offset, end - offset);

        (uint256 given, uint256 bad, address recovered) = CompactSignature.check(
            set,
            signers,
            digest,
            data[offset:end]
        );
        if (bad != 0) revert InvalidSignature(bad - 1, recovered, SignerSet.at(set, bad - 1));
        if (given != needed) revert WrongSignatureCount(given, needed);
    }

    function _acceptedSet(uint64 epoch) private view returns (bytes memory) {
        Epoch storage record = _quorum().epochs[epoch];
        (address pointer, uint64 validUntil) = (record.set, record.validUntil);
        if (block.timestamp > validUntil) revert EpochNotAccepted(epoch, validUntil, block.timestamp);
        return SignerSet.load(pointer);
    }

    function _checkSet(address[] memory signers) private view {
        uint256 size = signers.length;
        if (size < MIN_SIGNERS || size > MAX_SIGNERS) revert SetSizeOutOfRange(size, MIN_SIGNERS, MAX_SIGNERS);
        address last = address(0);
        for (uint256 i = 0; i < size; ++i) {
            if (signers[i] <= last) revert SignersNotAscending(i, signers[i]);
            last = signers[i];
        }
    }

    function _quorum() internal pure returns (QuorumStorage storage $) {
        assembly ("memory-safe") {
            $.slot := STORAGE_SLOT
        }
    }
}
