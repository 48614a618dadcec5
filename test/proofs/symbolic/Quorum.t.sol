// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Quorum} from "../../../contracts/crosschain/Quorum.sol";
import {CompactSignature} from "../../../contracts/crosschain/libraries/CompactSignature.sol";
import {Rotation} from "../../../contracts/crosschain/types/QCP.sol";
import {BatchCertificate} from "../../../contracts/layer2/libraries/BatchCertificate.sol";
import {VM} from "../support/Cheats.sol";
import {Proof} from "../support/Proof.sol";

contract QuorumHarness is Quorum(4, 1 hours, 1 hours) {
    function setEpoch(Rotation calldata rotation) external {
        _installEpoch(rotation);
    }

    function restoreEpoch(Rotation calldata) external {}

    function raiseFloor(uint64) external {}

    function checkQuorum(bytes32 digest, uint256 bits, bytes calldata signatures) external view {
        _checkQuorum(1, digest, bits, signatures, 0);
    }

    function checkCertificate(bytes32 digest, uint256 bits, bytes calldata signatures) external view {
        BatchCertificate.requireQuorum(signersOf(1), digest, bits, signatures);
    }
}

/// @notice Proves the quorum check for every digest, bitmap and signatures, with sets of four, five and six members.
/// These sizes cover every remainder of a division by three.
contract QuorumProofs is Proof {
    uint160 private constant FIRST_MEMBER = 0x1000;
    uint256 private constant VALID_UNTIL = 1_800_000_000 + 7 days;

    mapping(uint256 size => QuorumHarness) private _sets;

    /// @custom:halmos --array-lengths signatures={128,192,256}
    function check_MSG_6_headerNeedsTwoThirds(
        uint8 choice,
        bytes32 digest,
        uint256 bits,
        bytes calldata signatures
    ) external view {
        uint256 size = _size(choice);
        _sets[size].checkQuorum(digest, bits, signatures);
        assert(3 * _countMembers(size, digest, signatures) >= 2 * size);
    }

    /// @custom:halmos --array-lengths signatures={128,192,256}
    function check_certificateNeedsTwoThirds(
        uint8 choice,
        bytes32 digest,
        uint256 bits,
        bytes calldata signatures
    ) external view {
        uint256 size = _size(choice);
        _sets[size].checkCertificate(digest, bits, signatures);
        assert(3 * _countMembers(size, digest, signatures) >= 2 * size);
    }

    /// @notice The signatures of the first three of four members are accepted exactly until the epoch expires.
    /// @custom:halmos --array-lengths signatures=192
    function check_MSG_6_quorumIsAcceptedUntilExpiry(uint64 time, bytes32 digest, bytes calldata signatures) external {
        for (uint160 i = 0; i < 3; ++i) {
            require(CompactSignature.recover(digest, signatures[64 * i:64 * i + 64]) == address(FIRST_MEMBER + i));
        }
        VM.warp(time);
        bool ok = _succeeds(address(_sets[4]), abi.encodeCall(QuorumHarness.checkQuorum, (digest, 7, signatures)));
        assert(ok == (time <= VALID_UNTIL));
    }

    function _deploy() internal override {
        for (uint256 size = 4; size <= 6; ++size) {
            address[] memory members = new address[](size);
            for (uint160 i = 0; i < size; ++i) members[i] = address(FIRST_MEMBER + i);
            _sets[size] = new QuorumHarness();
            _sets[size].setEpoch(Rotation(1, uint64(VALID_UNTIL), members));
        }
    }

    /// @dev Turns a symbolic choice into one path for each concrete size.
    function _size(uint8 choice) private pure returns (uint256) {
        if (choice == 0) return 4;
        return choice == 1 ? 5 : 6;
    }

    /// @dev Returns the number of distinct members among the signers.
    function _countMembers(
        uint256 size,
        bytes32 digest,
        bytes calldata signatures
    ) private pure returns (uint256 count) {
        uint256 signed = 0;
        for (uint256 at = 0; at < signatures.length; at += 64) {
            address signer = CompactSignature.recover(digest, signatures[at:at + 64]);
            // A comparison with each member would multiply the number of paths.
            unchecked {
                signed |= 1 << (uint160(signer) - FIRST_MEMBER);
            }
        }
        for (uint256 i = 0; i < size; ++i) count += (signed >> i) & 1;
    }
}
