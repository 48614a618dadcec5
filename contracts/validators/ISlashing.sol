// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGateway} from "../crosschain/IGateway.sol";
import {Header, Rotation} from "../crosschain/types/QCP.sol";
import {IValidatorRegistry} from "./IValidatorRegistry.sol";

/// @notice The gateway for which a statement was signed. Its chain ID and address are part of the EIP-712 domain.
struct Target {
    uint256 chainId;
    address gateway;
}

/// @notice A lane header with one validator's 64-byte EIP-2098 signature.
struct SignedHeader {
    Header header;
    bytes signature;
}

/// @notice A signer set rotation with one validator's 64-byte EIP-2098 signature.
struct SignedRotation {
    Rotation rotation;
    bytes signature;
}

/// @notice Evidence of the actual state of this chain's outbox at the `toSeq` of a disputed header. Leave it empty if
/// the outbox has not reached that sequence number.
/// @param acc The actual head of the outbox's hash chain at `toSeq`.
/// @param leavesAfter The concatenated 32-byte leaves of the messages after `toSeq`, at most 256 of them. They run to
/// the next multiple of 256, or to the end of the outbox if that comes first.
struct HeadEvidence {
    bytes32 acc;
    bytes leavesAfter;
}

/// @notice Evidence of the actual state of this chain's inbox at the `ackSeq` of a disputed header. Leave it empty
/// unless the inbox has advanced beyond that sequence number.
/// @param resAcc The actual head of the acknowledgment hash chain before `next`.
/// @param next The packed 68-byte acknowledgment of the batch that contains message `ackSeq + 1`.
/// @param leavesAfter The concatenated leaves of the acknowledgments after `next`, up to `checkpoint`.
/// @param checkpoint The index of the gateway's `resultCheckpoint` at which the leaves end, or 0 if they run to the
/// current end of the inbox.
struct ResultEvidence {
    bytes32 resAcc;
    bytes next;
    bytes leavesAfter;
    uint64 checkpoint;
}

/// @title Validator slashing proofs
/// @notice Verifies proofs that a validator signed two conflicting statements, or one statement that contradicts the
/// state of this chain. A statement is either a lane header, which commits to a gateway's outgoing messages and
/// acknowledgments for one other chain, or a rotation, which installs a new signer set (an epoch).
///
/// Anyone can submit a proof, and a single transaction is enough. The registry then confiscates the validator's whole
/// BNB collateral and 20% of the COS delegated to it. Proofs are accepted until the collateral is withdrawn.
/// @dev The `evidence` hash in the registry's `OperatorSlashed` event is `keccak256(abi.encode(first, second))` over
/// the EIP-712 digests of the statements. The second digest is zero for a proof with one statement.
///
/// Every proof reverts with `MalformedSignature` or `UnknownSigner` if a signature does not recover to a registered
/// key, and with the registry's `NotSlashable` if the key's operator has no collateral at stake.
interface ISlashing {
    /// @notice The two headers have different source chains, so they do not conflict.
    error DifferentSources(uint64 first, uint64 second);
    /// @notice The two statements are about different sequence numbers, blocks or epochs, so they do not conflict.
    error DifferentPositions(uint64 first, uint64 second);
    /// @notice The two statements agree on the value that the proof compares.
    error NoConflict(bytes32 content);
    /// @notice A signature is not 64 bytes long, has a high `s` value, or is otherwise invalid.
    /// @param index 0 for the first statement, or 1 for the second.
    error MalformedSignature(uint256 index);
    /// @notice The signatures recover to different keys. This also happens if one was made for another target.
    error DifferentSigners(address first, address second);
    /// @notice The recovered key is not registered. Check the statement and its target.
    error UnknownSigner(address signer);
    /// @notice The registry did not publish `epoch`, or the key is not in that epoch's signer set.
    error NotInEpoch(address signer, uint64 epoch);
    /// @notice The key did not enter the active set in time for any epoch before `epoch`, so its signature could not
    /// have authorized the rotation.
    error NotInEpochBefore(address signer, uint64 epoch);
    /// @notice The signed statement matches the current or a past state of this chain.
    error StatementIsValid(bytes32 content);
    /// @notice The header describes another chain, so it cannot be checked against the state of this one.
    error NotOfThisChain(uint64 source, uint256 chainId);
    /// @notice This chain's gateway has no lane to the target gateway.
    error UnknownTarget(uint256 chainId, address gateway);
    /// @notice `leavesAfter` has the wrong length. Both values are in bytes.
    error LeavesLength(uint256 length, uint256 expected);
    /// @notice Hashing the evidence gives `acc`, which differs from the hash chain head stored in the gateway.
    error NotTheChain(bytes32 acc, bytes32 expected);
    /// @notice The acknowledgment in `next` covers messages `first` to `last`, which do not include `ackSeq + 1`.
    error WrongRecord(uint64 first, uint64 last, uint64 ackSeq);

    /// @notice Slashes a validator that signed two different message histories: two headers for the same source and
    /// target with the same `toSeq` and different `acc`. Anyone can call this.
    /// @dev Reverts with `DifferentSources`, `DifferentPositions` or `NoConflict` if the headers do not conflict, and
    /// with `DifferentSigners` unless one key signed both. Reverts with `NotInEpoch` unless that key is in the signer
    /// set of each header's epoch.
    function proveMessages(Target calldata target, SignedHeader calldata first, SignedHeader calldata second) external;

    /// @notice Slashes a validator that signed two different acknowledgment histories: two headers for the same source
    /// and target with the same `ackSeq` and different `resAcc`. Anyone can call this.
    /// @dev Reverts under the same conditions as `proveMessages`.
    function proveResults(Target calldata target, SignedHeader calldata first, SignedHeader calldata second) external;

    /// @notice Slashes a validator that signed two different headers for the same source, target and `sourceBlock`.
    /// Anyone can call this.
    /// @dev Reverts under the same conditions as `proveMessages`.
    function proveBlock(Target calldata target, SignedHeader calldata first, SignedHeader calldata second) external;

    /// @notice Slashes a validator that signed two different rotations for the same target and epoch. Anyone can call
    /// this.
    /// @dev Reverts with `DifferentPositions` or `NoConflict` if the rotations do not conflict, and with
    /// `DifferentSigners` unless one key signed both. Reverts with `NotInEpochBefore` unless that key's `since` in the
    /// registry is an earlier epoch.
    function proveRotations(
        Target calldata target,
        SignedRotation calldata first,
        SignedRotation calldata second
    ) external;

    /// @notice Slashes a validator that signed an invalid header about this chain's outbox. The header is invalid if
    /// its `toSeq` is beyond the end of the outbox, or its `acc` differs from the actual hash chain head at `toSeq`.
    /// Anyone can call this.
    /// @dev Reverts with `NotOfThisChain` or `UnknownTarget` unless the header belongs to a lane from this chain.
    /// Reverts with `LeavesLength` or `NotTheChain` if the evidence is wrong, with `StatementIsValid` if the header is correct,
    /// and with `NotInEpoch` unless the key is in the signer set of the header's epoch.
    /// @param target The gateway at the other end of the lane.
    function proveInvalidHead(
        Target calldata target,
        SignedHeader calldata statement,
        HeadEvidence calldata evidence
    ) external;

    /// @notice Slashes a validator that signed an invalid header about this chain's inbox. The header is invalid if its
    /// `ackSeq` is beyond the end of the inbox or in the middle of a batch, or if its `resAcc` differs from the actual
    /// hash chain head at `ackSeq`. Anyone can call this.
    /// @dev Reverts like `proveInvalidHead`, except that wrong evidence causes `NotTheChain` or `WrongRecord`.
    /// @param target The gateway at the other end of the lane.
    function proveInvalidResult(
        Target calldata target,
        SignedHeader calldata statement,
        ResultEvidence calldata evidence
    ) external;

    /// @notice Slashes a validator that signed a rotation whose signers or expiry differ from the epoch that the
    /// registry published. Anyone can call this.
    /// @dev A rotation for an epoch that the registry did not publish is always invalid.
    ///
    /// Reverts with `UnknownTarget` for an unrelated gateway, with `StatementIsValid` if the rotation is correct, and with
    /// `NotInEpochBefore` unless the key's `since` in the registry is an earlier epoch.
    /// @param target This chain's gateway, or the gateway at the other end of one of its lanes.
    function proveInvalidRotation(Target calldata target, SignedRotation calldata statement) external;

    // solhint-disable func-name-mixedcase
    /// @notice Returns the validator registry, which stores the keys and epochs and carries out slashes.
    function REGISTRY() external view returns (IValidatorRegistry);

    /// @notice Returns the gateway on this chain, against whose state statements are checked.
    function GATEWAY() external view returns (IGateway);
}
