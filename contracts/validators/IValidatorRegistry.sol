// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGateway} from "../crosschain/IGateway.sol";
import {IAdmission} from "./IAdmission.sol";
import {ICoreNodes} from "./ICoreNodes.sol";
import {IDelegation} from "./IDelegation.sol";

/// @notice Deployment parameters of `ValidatorRegistry`.
/// @param nodes The staking contract that holds the validators' BNB collateral.
/// @param delegation The contract that holds the COS delegated to validators.
/// @param renewAfter Seconds after which an unchanged signer set can be published again. It must be at least twice the
/// gateway's rotation delay, and less than 7 days.
/// @param votingSeconds How long an admission proposal stays open, from 1 second to 90 days.
/// @param admissionBps The share of the electorate that the votes for a candidate must exceed, from 5,000 to 9,999
/// basis points. From 6,667, an admission never takes fewer validators than the gateway's quorum of two thirds.
struct RegistryParams {
    ICoreNodes nodes;
    IDelegation delegation;
    uint64 renewAfter;
    uint64 votingSeconds;
    uint16 admissionBps;
}

/// @notice The lifecycle status of a validator's operator account.
/// - `None`: The account has never registered.
/// - `Candidate`: The operator has registered and is waiting to be admitted.
/// - `Active`: The operator is a member in the active set. Its key is included whenever a signer set is published.
/// - `Standby`: The operator is a member outside the active set.
/// - `Inactive`: The operator has left or was jailed, and can return within 7 days. It is not a member, but its
///   collateral and its delegated COS can still be slashed.
/// - `Closed`: The operator has left permanently. It can be slashed until its collateral is withdrawn.
/// - `Slashed`: The operator's collateral was confiscated for an offence. This status is permanent.
enum OperatorStatus {
    None,
    Candidate,
    Active,
    Standby,
    Inactive,
    Closed,
    Slashed
}

/// @notice The reason why an operator became inactive.
/// - `None`: The operator has never been inactive.
/// - `Revoked`: The operator left voluntarily by calling `revoke`.
/// - `Missed`: The operator was jailed for missing too many signatures.
enum Absence {
    None,
    Revoked,
    Missed
}

/// @notice The details that an operator submits to `register`.
/// @param position The ID of the caller's core node in `NodeStaking`, which becomes its collateral.
/// @param signer The address of the signing key. It must never have been registered here before.
/// @param maxCommissionBps The highest commission that the operator can ever set, in basis points.
/// @param maxChangeBps The largest single change of the commission, in basis points.
/// @param commissionBps The initial commission, in basis points. See `IDelegation.open` for the commission limits.
/// @param publicUrl The public URL that serves the operator's attestations, 1 to 256 bytes long.
/// @param consent A 64-byte EIP-2098 signature by `signer` over `signerClaimDigest(operator, signer)`.
struct Registration {
    uint256 position;
    address signer;
    uint16 maxCommissionBps;
    uint16 maxChangeBps;
    uint16 commissionBps;
    string publicUrl;
    bytes consent;
}

/// @notice The stored state of a registered operator.
/// @param status Its current lifecycle status.
/// @param absence The reason for its current or most recent inactivity.
/// @param inactiveSince The Unix time at which it last became inactive, or 0 if it never did.
/// @param signer Its current signing key, which is in the next published set if the operator is `Active`.
/// @param publicUrl The public URL that serves its attestations.
struct Operator {
    OperatorStatus status;
    Absence absence;
    uint64 inactiveSince;
    address signer;
    string publicUrl;
}

/// @notice A registered signing key. A key belongs to one operator permanently, even after it is replaced.
/// @param operator The operator that registered the key.
/// @param since The first epoch whose signer set could contain the key. This is `latestEpoch() + 1` at the time when
/// the key first entered the active set, or 0 if it never did.
struct SignerKey {
    address operator;
    uint64 since;
}

/// @notice The kinds of provable misbehavior for which a validator is slashed.
/// - `Messages`: Signing two lane headers with the same `toSeq` and different `acc`.
/// - `Results`: Signing two lane headers with the same `ackSeq` and different `resAcc`.
/// - `Block`: Signing two different lane headers for the same `sourceBlock`.
/// - `Rotations`: Signing two different signer set rotations for the same `epoch`.
/// - `InvalidHead`: Signing a state that an outbox on this chain never had.
/// - `InvalidResult`: Signing acknowledgments that an inbox on this chain never recorded.
/// - `InvalidRotation`: Signing a rotation to a signer set that this registry did not publish.
/// - `InvalidCertificate`: Certifying a rollup batch that was proven invalid.
enum Offence {
    Messages,
    Results,
    Block,
    Rotations,
    InvalidHead,
    InvalidResult,
    InvalidRotation,
    InvalidCertificate
}

/// @title Validator registry
/// @notice Manages the validators that sign cross-chain messages and rollup batches. It tracks their signing keys,
/// collateral and status, and publishes their keys to the cross-chain gateway.
///
/// An operator is the account behind a validator. It registers with a core node (a 100 BNB stake in `NodeStaking`) as
/// collateral, and becomes a member once the existing members admit it. Up to 21 members form the active set, and the
/// others are on standby. Members compete for the active set by their bond, which is the total COS delegated to them,
/// including their own.
///
/// `publishEpoch` installs the keys of the active set in the gateway as a numbered signer set, called an epoch. Changes
/// to the active set therefore reach the gateway only with the next epoch. The gateway on this chain accepts signer
/// sets from no other source.
/// @dev The registry runs on the home chain, where the collateral is held. Epoch numbers are the same on all chains,
/// because gateways on other chains receive each epoch through a signed rotation with the fields of `epochRecord`.
/// Source: QOS paper (validators), COS paper (core nodes, admission).
interface IValidatorRegistry is IAdmission {
    /// @notice Emitted when an operator registers with the core node `position` as collateral.
    /// @dev It is followed by `SignerChanged` and `PublicUrlSet`, and then by `StatusSet` for an operator that
    /// joins without a vote, or `AdmissionProposed` for any other.
    event OperatorRegistered(address indexed operator, uint256 position);
    /// @notice Emitted when an operator sets or replaces its signing key.
    event SignerChanged(address indexed operator, address indexed signer);
    /// @notice Emitted when an operator sets the public URL that serves its attestations.
    event PublicUrlSet(address indexed operator, string publicUrl);
    /// @notice Emitted when a registered operator's status changes.
    /// @param absence The reason for its current or most recent inactivity. It is not reset when the operator returns.
    event StatusSet(address indexed operator, OperatorStatus status, Absence absence);
    /// @notice Emitted when an operator is slashed for an offence committed with the key `signer`.
    /// @dev The loss of delegated COS is reported separately, by `BondSlashed` in the delegation contract.
    /// @param evidence A hash that identifies the proof. See `ISlashing`.
    /// @param amount The confiscated collateral in wei of BNB, which is always the whole collateral.
    event OperatorSlashed(
        address indexed operator,
        address indexed signer,
        Offence offence,
        bytes32 evidence,
        uint256 amount
    );
    /// @notice Emitted when a new signer set is published.
    /// @dev The signers are listed in the gateway's `EpochRotated` event, which follows in the same transaction.
    /// @param validUntil The Unix time until which the set is valid.
    /// @param setHash `keccak256(abi.encodePacked(signers))`.
    event EpochPublished(uint64 indexed epoch, uint64 validUntil, bytes32 setHash);
    /// @notice Emitted when the number of slashed validators reaches a third of the latest signer set, which means that
    /// all cross-chain lanes must be paused.
    /// @param slashed The number of validators slashed since the last such pause. It covers the latest set and the sets
    /// before it, back to the most recent one without a slash.
    /// @param setSize The number of signers in the latest set.
    event PauseDue(uint64 indexed epoch, uint256 slashed, uint256 setSize);
    /// @notice Emitted when the pause announced by `PauseDue` is executed.
    event PauseDone();
    /// @notice Emitted when the contracts that verify proofs of offences are set.
    event SlashersSet(address indexed slashing, address indexed certificateSlashing);
    /// @notice Emitted when the contract that tracks validator uptime is set.
    event LivenessSet(address indexed liveness);

    /// @notice An address that must be a contract has no code.
    error NotAContract(address account);
    /// @notice The address can be set only once, and is already set to `account`.
    error AlreadySet(address account);
    /// @notice The function can only be called by a specific contract, and the caller is not that contract.
    error WrongCaller(address caller, address expected);
    /// @notice The `renewAfter` deployment parameter is outside the range from `min` to `max` seconds.
    error RenewalOutOfRange(uint256 renewAfter, uint256 min, uint256 max);

    /// @notice The operator does not have the status that the function requires.
    error WrongOperatorStatus(address operator, OperatorStatus status, OperatorStatus expected);
    /// @notice The account has never registered, or it is closed or slashed.
    error NotRegistered(address operator, OperatorStatus status);
    /// @notice The signing key was already registered by `operator`. Keys cannot be reused, so generate a new one.
    error SignerTaken(address signer, address operator);
    /// @notice The consent signature is malformed, or is not by `signer` over `signerClaimDigest`.
    error NotSignedBySigner(address recovered, address signer);
    /// @notice The signing key is the zero address.
    error ZeroSigner();
    /// @notice The public URL is empty or longer than `max` bytes.
    error PublicUrlLengthOutOfRange(uint256 length, uint256 min, uint256 max);
    /// @notice The operator has been inactive for 7 days or more, and can no longer return.
    error ReturnTooLate(uint256 timestamp, uint256 deadline);
    /// @notice The operator can still return. Try again at `closableAt`.
    error CloseTooEarly(uint256 timestamp, uint256 earliest);
    /// @notice The active set is full, and the operator's bond does not exceed `weakest`, the lowest bond in the set.
    /// In a tie, the operator that is already in the set stays.
    error NotOutranking(address operator, uint256 bond, uint256 weakest);

    /// @notice The next epoch cannot be published before `earliest`. See `publishableFrom`.
    error PublishedTooEarly(uint256 timestamp, uint256 earliest);
    /// @notice There are too few active operators to publish a signer set.
    error TooFewOperators(uint256 active, uint256 min);
    /// @notice Signatures of this epoch are not accepted, because its signers could not all be slashed for them. See
    /// `isAccountable`. Use the latest epoch, or call `publishEpoch` if that contains a slashed key.
    error EpochNotAccountable(uint64 epoch);
    /// @notice `pauseLanes` was called although no pause is pending.
    error NoPauseDue();

    /// @notice The key is not registered, or its operator is still a candidate, was already slashed, or has withdrawn
    /// its collateral.
    error NotSlashable(address operator, OperatorStatus status);

    /// @notice Registers the caller as an operator, binds its core node as collateral and opens its delegation pool. It
    /// becomes a candidate with an open admission proposal. Anyone who owns a core node can call this.
    ///
    /// A genesis operator (one that was listed at deployment) instead becomes a member immediately, if it registers
    /// before `genesisEndsAt`.
    /// @dev An account can register only once, and a second attempt reverts with `WrongOperatorStatus`. The details are
    /// validated as in `setSigner` and `setPublicUrl`. Errors of `INodeStaking.bind` and `IDelegation.open` are
    /// passed on.
    function register(Registration calldata registration) external;

    /// @notice Replaces the caller's signing key, starting with the next published epoch. The caller can still be
    /// slashed for the old key's epochs, because a signature does not show when it was made. Only an operator that is
    /// neither closed nor slashed can call this.
    /// @dev Reverts with `NotRegistered` if the caller is unregistered, closed or slashed. Reverts with `ZeroSigner`,
    /// `SignerTaken` or `NotSignedBySigner` if the key is zero, was registered before, or did not consent.
    /// @param signer The address of the new key.
    /// @param consent A 64-byte EIP-2098 signature by the new key over `signerClaimDigest(caller, signer)`.
    function setSigner(address signer, bytes calldata consent) external;

    /// @notice Sets the public URL that serves the calling operator's attestations. Only an operator that is neither
    /// closed nor slashed can call this.
    /// @dev Reverts with `NotRegistered` if the caller is unregistered, closed or slashed, and with
    /// `PublicUrlLengthOutOfRange` unless the URL is 1 to 256 bytes long.
    function setPublicUrl(string calldata publicUrl) external;

    /// @notice Leaves the validator set. A member becomes inactive, and can then return with `unjail` or be closed with
    /// `close`. A candidate is closed immediately. Only a member or a candidate can call this.
    /// @dev Reverts with `NotAMember` if the caller is neither a member nor a candidate.
    function revoke() external;

    /// @notice Makes the calling operator a member again, whether it was jailed or left voluntarily. It enters the
    /// active set if there is room, and otherwise goes on standby (see `enterActiveSet`). Only an inactive operator can
    /// call this.
    /// @dev Reverts with `WrongOperatorStatus` unless the caller is inactive, and with `ReturnTooLate` from 7 days
    /// after `inactiveSince`.
    function unjail() external;

    /// @notice Permanently closes an inactive operator. This ends new delegations to it, and starts the 15-day
    /// unbonding period of its collateral. Anyone can call this.
    /// @dev Reverts with `WrongOperatorStatus` unless the operator is inactive, and with `CloseTooEarly` before
    /// `closableAt`.
    function close(address operator) external;

    /// @notice Jails a member that missed too many signatures, and slashes 0.01% of the COS delegated to it. An
    /// operator that is already inactive is only slashed. Only the `liveness` contract can call this.
    /// @dev Reverts with `WrongCaller` for any other caller, and with `NotAMember` if the operator is neither a member
    /// nor inactive.
    function jailMissing(address operator) external;

    /// @notice Moves a standby member into the active set. If the set is full, the member replaces the active operator
    /// with the lowest bond, which goes on standby. Anyone can call this.
    /// @dev Reverts with `WrongOperatorStatus` unless the operator is on standby, and with `NotOutranking` if the set
    /// is full and the operator's bond is not higher than the lowest one in it.
    function enterActiveSet(address operator) external;

    /// @notice Installs the keys of the active set in the gateway as its next epoch, valid for 7 days. Anyone can call
    /// this.
    /// @dev Reverts with `PublishedTooEarly` before `publishableFrom`, and with `TooFewOperators` if the active set is
    /// smaller than the gateway's minimum number of signers.
    /// @return epoch The number of the new epoch.
    function publishEpoch() external returns (uint64 epoch);

    /// @notice Slashes the operator of `signer` for a proven offence. This confiscates its whole BNB collateral and 20%
    /// of the COS delegated to it, and removes it permanently. Only the `slashing` and `certificateSlashing` contracts
    /// can call this.
    /// @dev Once a third of the latest signer set is slashed, this also tries to pause all lanes (see `PauseDue`).
    /// Reverts with `WrongCaller` for any other caller, and with `NotSlashable` if no collateral is at stake.
    /// @param evidence A hash that identifies the proof. It is only used in the event. See `ISlashing`.
    function slash(address signer, Offence offence, bytes32 evidence) external;

    /// @notice Pauses all cross-chain lanes if a third of a signer set was slashed and the automatic pause failed. The
    /// count of slashed validators then restarts at zero. Anyone can call this.
    /// @dev Reverts with `NoPauseDue` unless `pauseDue` is true, so each pending pause is executed only once.
    function pauseLanes() external;

    /// @notice Sets the contracts that verify proofs of offences. This is done once, during deployment. Requires the
    /// `ADMIN` role.
    /// @dev Reverts with `AlreadySet` on a second call, and with `NotAContract` if `ofStatements` has no code.
    /// @param ofStatements The contract that verifies proofs about lane headers and rotations.
    /// @param ofCertificates The contract that verifies proofs about batch certificates, or zero if there is no rollup.
    function setSlashers(address ofStatements, address ofCertificates) external;

    /// @notice Sets the contract that tracks validator uptime. This is done once, during deployment. Requires the
    /// `ADMIN` role.
    /// @dev Reverts with `AlreadySet` if the contract is already set.
    function setLiveness(address account) external;

    /// @notice Returns the contract that verifies proofs about lane headers and rotations.
    function slashing() external view returns (address);

    /// @notice Returns the contract that verifies proofs about batch certificates, or zero if there is none.
    function certificateSlashing() external view returns (address);

    /// @notice Returns the contract that tracks validator uptime.
    function liveness() external view returns (address);

    /// @notice Returns the Unix time from which genesis operators need an admission vote too. This is 7 days after the
    /// first epoch was published, or 0 before that publication.
    function genesisEndsAt() external view returns (uint64);

    /// @notice Returns the state of an operator. All fields are zero if the account has never registered.
    function operatorOf(address account) external view returns (Operator memory);

    /// @notice Returns the operator and first epoch of a signing key. Both are zero if it was never registered.
    function keyOf(address signer) external view returns (SignerKey memory);

    /// @notice Returns every operator that has ever registered, in order of registration.
    function operators() external view returns (address[] memory);

    /// @notice Returns the operators in the active set, in the same order as `activeSigners`.
    function activeOperators() external view returns (address[] memory);

    /// @notice Returns the keys of the active set in ascending order. `publishEpoch` would install this list.
    function activeSigners() external view returns (address[] memory);

    /// @notice Returns the standby member for which `enterActiveSet` should be called next.
    /// @dev This loops over all registered operators, so it is intended for off-chain use.
    /// @return operator The standby member with the highest bond, or zero if no standby member can enter the active
    /// set.
    function nextActiveSetCandidate() external view returns (address operator);

    /// @notice Returns the number of the latest epoch that this registry published, or 0 before the first.
    function latestEpoch() external view returns (uint64);

    /// @notice Returns true if this registry published `epoch` and none of its signers has been slashed, so that each
    /// of them has collateral to lose for what it signs. Batch certificates and liveness checks require this.
    /// @dev It returns false for all but the two latest epochs, because the gateway accepts no older ones. It does not
    /// check whether the epoch has expired.
    function isAccountable(uint64 epoch) external view returns (bool);

    /// @notice Returns an epoch exactly as this registry published it. These values never change, whereas the gateway
    /// shortens the validity of an epoch when it is replaced.
    /// @return validUntil The Unix time of the original expiry, or 0 if this registry did not publish the epoch.
    /// @return signers The keys in ascending order, or an empty list if this registry did not publish the epoch.
    function epochRecord(uint64 epoch) external view returns (uint64 validUntil, address[] memory signers);

    /// @notice Returns the Unix time from which `publishEpoch` can be called. The first matching rule applies:
    /// - There is no wait before the first epoch, or if an operator in the latest set was slashed.
    /// - If the active set or one of its keys changed, the wait after the last publication is twice the gateway's
    ///   rotation delay.
    /// - Otherwise, the wait is `RENEW_AFTER`.
    function publishableFrom() external view returns (uint256);

    /// @notice Returns the Unix time from which an inactive operator can be closed, or 0 if it is not inactive.
    /// @dev This is 7 days after the operator became inactive, and is also its deadline for `unjail`.
    function closableAt(address operator) external view returns (uint256);

    /// @notice Returns the digest that a signing key must sign to consent to being registered by `operator`.
    /// @dev This is the EIP-712 digest of `SignerClaim(address operator,address signer)`. The domain has the name
    /// `ValidatorRegistry`, the version `1`, this chain's ID and this contract's address.
    function signerClaimDigest(address operator, address signer) external view returns (bytes32);

    /// @notice Returns true if the lanes must be paused but the pause has not been executed. See `pauseLanes`.
    function pauseDue() external view returns (bool);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the cross-chain gateway on this chain, in which epochs are installed.
    function GATEWAY() external view returns (IGateway);

    /// @notice Returns the staking contract that holds the validators' BNB collateral.
    function NODES() external view returns (ICoreNodes);

    /// @notice Returns the contract that holds the COS delegated to validators.
    function DELEGATION() external view returns (IDelegation);

    /// @notice Returns the number of seconds after which an unchanged signer set can be published again.
    function RENEW_AFTER() external view returns (uint64);
}
