// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGateway} from "../crosschain/IGateway.sol";
import {IAdmission} from "./IAdmission.sol";
import {ICoreNodes} from "./ICoreNodes.sol";
import {IDelegation} from "./IDelegation.sol";

/// @notice Parameters of a registry: `constructor(address authority, IGateway gateway, RegistryParams params)`.
/// @param nodes Contract of the deposits: principals of core nodes.
/// @param delegation Contract of the bonds.
/// @param renewAfter Seconds after which an unchanged set can be published again; at least twice the gateway's rotation
/// delay, less than 7 days.
/// @param votingSeconds Duration of a proposal of admission; 1 second to 90 days.
/// @param admissionBps Share of the members that votes must exceed; 5,000 to 9,999 basis points.
struct RegistryParams {
    ICoreNodes nodes;
    IDelegation delegation;
    uint64 renewAfter;
    uint64 votingSeconds;
    uint16 admissionBps;
}

/// @notice Status of an operator.
/// - None: never registered.
/// - Candidate: has asked for admission.
/// - Active: a member with a seat; its key is in every published set.
/// - Standby: a member without a seat.
/// - Inactive: not a member; can return within 28,800 seconds. Its deposit and bond are slashable.
/// - Closed: permanently gone; slashable until its deposit is withdrawn.
/// - Slashed: its deposit was taken; permanent.
enum OperatorStatus {
    None,
    Candidate,
    Active,
    Standby,
    Inactive,
    Closed,
    Slashed
}

/// @notice Reason of an operator's inactivity.
enum Absence {
    None,
    Revoked,
    Missed,
    Jailed
}

/// @notice Parameters of a registration.
/// @param position The caller's core node, which becomes its deposit.
/// @param signer Signing key that was never used here before.
/// @param consent 64-byte EIP-2098 signature by `signer` of `signerClaimDigest(operator, signer)`.
/// @param payout Account that receives payments; not zero.
/// @param endpoint URL that serves the operator's attestations; 1 to 256 bytes.
/// @param maxCommissionBps Highest commission that it can ever set.
/// @param maxChangeBps Largest single change of its commission.
/// @param commissionBps Initial commission: see `IDelegation.open`.
struct Registration {
    uint256 position;
    address signer;
    address payout;
    uint16 maxCommissionBps;
    uint16 maxChangeBps;
    uint16 commissionBps;
    string endpoint;
    bytes consent;
}

/// @notice A registered operator.
/// @param absence Reason of its current or last inactivity.
/// @param inactiveSince Unix seconds at which it last became inactive; 0: never.
/// @param signer Its key in the next published set, if it has a seat.
struct Operator {
    OperatorStatus status;
    Absence absence;
    uint64 inactiveSince;
    address signer;
    address payout;
    string endpoint;
}

/// @notice A signing key, which belongs to one operator permanently.
/// @param since First epoch whose set could contain it: the one after the latest when it first got a seat; 0 if it
/// never had one.
struct SignerKey {
    address operator;
    uint64 since;
}

/// @notice Kinds of proven offences.
/// - Messages: equal `toSeq`, different `acc`.
/// - Results: equal `ackSeq`, different `resAcc`.
/// - Block: equal `sourceBlock`, different headers.
/// - Rotations: equal `epoch`, different rotations.
/// - FalseHead: a state that an outbox of this chain never had.
/// - FalseResult: results that an inbox of this chain never wrote.
/// - FalseRotation: an epoch that differs from this chain's record.
/// - FalseCertificate: certified a batch of the rollup that was proven false.
enum Offence {
    Messages,
    Results,
    Block,
    Rotations,
    FalseHead,
    FalseResult,
    FalseRotation,
    FalseCertificate
}

/// @title Registry of the validators: their keys, deposits and seats, and the signer sets that it publishes
/// @notice Runs on the chain of the deposits. An operator is the account of a core node's owner; a member is an
/// operator that is Active or Standby. Epoch numbers are the same on all chains: other gateways receive a published
/// epoch by a signed rotation with the fields of `epochRecord`. Source: QOS paper (validators), COS paper (core nodes,
/// admission).
interface IValidatorRegistry is IAdmission {
    /// @dev Followed by `SignerChanged`, `PayoutSet` and `EndpointSet`, and by `StatusSet` or `AdmissionProposed`.
    event OperatorRegistered(address indexed operator, uint256 position);
    event SignerChanged(address indexed operator, address indexed signer);
    event PayoutSet(address indexed operator, address payout);
    event EndpointSet(address indexed operator, string endpoint);
    event StatusSet(address indexed operator, OperatorStatus status, Absence absence);
    /// @dev `amount` is its whole deposit in wei. The delegation contract emits the loss of its bond.
    event OperatorSlashed(
        address indexed operator,
        address indexed signer,
        Offence offence,
        bytes32 evidence,
        uint256 amount
    );
    /// @dev `setHash` = keccak256(abi.encodePacked(signers)). The signers are in the gateway's `EpochRotated`, which
    /// follows in the same transaction.
    event EpochPublished(uint64 indexed epoch, uint64 validUntil, bytes32 setHash);
    /// @dev The lanes must pause, because `slashed` is at least a third of the latest set. It counts members of that
    /// set, and of earlier sets back to one without a slash, that were slashed since the last pause.
    event PauseDue(uint64 indexed epoch, uint256 slashed, uint256 setSize);
    event PauseDone();
    event SlashersSet(address indexed slashing, address indexed certificateSlashing);
    event LivenessSet(address indexed liveness);

    error NotAContract(address account);
    error AlreadySet(address account);
    error WrongCaller(address caller, address expected);
    error RenewalOutOfRange(uint256 renewAfter, uint256 min, uint256 max);

    error WrongOperatorStatus(address operator, OperatorStatus status, OperatorStatus expected);
    error NotRegistered(address operator, OperatorStatus status);
    error SignerTaken(address signer, address operator);
    error NotSignedBySigner(address recovered, address signer);
    error ZeroSigner();
    error ZeroPayout();
    error EndpointLengthOutOfRange(uint256 length, uint256 min, uint256 max);
    error JailTooEarly(uint256 timestamp, uint256 earliest);
    error ReturnTooLate(uint256 timestamp, uint256 deadline);
    /// @dev The operator can still return, or the latest set still contains its key.
    error CloseTooEarly(uint256 timestamp, uint256 earliest);
    /// @dev The bond must exceed the weakest seated one: a tie favours the seated operator.
    error NotOutranking(address operator, uint256 bond, uint256 weakest);

    error PublishedTooEarly(uint256 timestamp, uint256 earliest);
    error TooFewOperators(uint256 active, uint256 min);
    error NoPauseDue();

    /// @dev The operator has no deposit at stake, or the key is not registered.
    error NotSlashable(address operator, OperatorStatus status);

    /// @notice Registers the caller, once, with its core node as deposit. A genesis operator becomes a member at once;
    /// any other becomes a candidate with an open proposal.
    function register(Registration calldata registration) external;

    /// @notice Replaces the caller's signing key from the next published epoch on. Not for a closed or slashed
    /// operator. Parameters as in `Registration`. The caller stays liable for the old key's epochs, because signatures
    /// have no date.
    function setSigner(address signer, bytes calldata consent) external;

    /// @notice Like `setSigner`, for the account that receives payments.
    function setPayout(address payout) external;

    /// @notice Like `setSigner`, for the endpoint.
    function setEndpoint(string calldata endpoint) external;

    /// @notice Withdraws the caller: a member becomes inactive, a candidate is closed at once.
    function revoke() external;

    /// @notice Returns from inactivity of any kind, before `inactiveSince` + 28,800 s: to a seat if one is free,
    /// otherwise to standby.
    function unjail() external;

    /// @notice Closes an inactive operator, from `closableAt` on, and starts the 15 days after which its deposit can be
    /// withdrawn. Anyone may call.
    function close(address operator) external;

    /// @notice Makes a member inactive at once; it can return by `unjail`. Guardian only (AccessManager), from
    /// `jailableFrom` on, and only if enough members for a set remain.
    function jail(address operator) external;

    /// @notice Makes a member that missed too many attestations inactive, and slashes 0.01 % of its bond; if it is
    /// already inactive, only slashes. Only `liveness` may call.
    function jailMissing(address operator) external;

    /// @notice Gives a standby member a seat: a free one, or that of the seated operator with the lowest bond if the
    /// member's is higher. Anyone may call.
    function takeSeat(address operator) external;

    /// @notice Installs the signers of the seated members in the gateway as its next epoch, valid for 7 days. Anyone
    /// may call, from `publishableFrom` on; reverts if there are fewer than the gateway's smallest set.
    function publishEpoch() external returns (uint64 epoch);

    /// @notice Slashes the whole deposit and 20 % of the bond of the operator of a key with a proven offence. Only
    /// `slashing` and `certificateSlashing` may call; reverts with NotSlashable if no deposit is left.
    /// @param evidence Hash of the proof, for the event: see `ISlashing`.
    function slash(address signer, Offence offence, bytes32 evidence) external;

    /// @notice Pauses all lanes if a third of a set was slashed and the automatic pause failed. Anyone may call, once;
    /// the count of slashes then starts anew.
    function pauseLanes() external;

    /// @notice Names the contracts that verify proofs of offences, once. ADMIN, in the deployment; reverts with
    /// `AlreadySet`, `NotAContract`.
    /// @param ofCertificates Zero on a chain without layer 2.
    function setSlashers(address ofStatements, address ofCertificates) external;

    /// @notice Names the contract that counts attestations, once. ADMIN, in the deployment; reverts with `AlreadySet`.
    function setLiveness(address account) external;

    /// @notice The contract that verifies proofs about headers and rotations.
    function slashing() external view returns (address);

    /// @notice The contract that verifies proofs about certificates of batches.
    function certificateSlashing() external view returns (address);

    /// @notice The contract that counts attestations.
    function liveness() external view returns (address);

    /// @notice Unix seconds from which the guardian can jail again: a day after the last time.
    function jailableFrom() external view returns (uint64);

    /// @notice An operator; all zero if it never registered.
    function operatorOf(address account) external view returns (Operator memory);

    /// @notice A key; all zero if it was never registered.
    function keyOf(address signer) external view returns (SignerKey memory);

    /// @notice All operators that ever registered, in that order.
    function operators() external view returns (address[] memory);

    /// @notice Members with a seat, in the order of their signers.
    function activeOperators() external view returns (address[] memory);

    /// @notice Signers of the members with a seat, ascending: the set that `publishEpoch` would install.
    function activeSigners() external view returns (address[] memory);

    /// @notice The standby member that should call `takeSeat` next: the one with the highest bond, if a seat is free or
    /// if it outranks the weakest seated operator; zero if there is none. It reads every operator: for off-chain
    /// callers.
    function nextToSeat() external view returns (address operator);

    /// @notice Latest epoch that this registry published; 0 before the first.
    function latestEpoch() external view returns (uint64);

    /// @notice An epoch as it was published. The fields never change, while the gateway shortens the validity of a
    /// replaced epoch. Zero and empty for an epoch that this registry did not publish.
    function epochRecord(uint64 epoch) external view returns (uint64 validUntil, address[] memory signers);

    /// @notice Unix seconds from which `publishEpoch` can be called: at once for the first epoch and if the latest set
    /// contains a slashed key; after twice the gateway's rotation delay if a seat changed, or if the gateway's current
    /// epoch is not from this registry; otherwise after `RENEW_AFTER`.
    function publishableFrom() external view returns (uint256);

    /// @notice Unix seconds from which an inactive operator can be closed: 28,800 after it became inactive, and not
    /// while the latest set contains its key and is valid. 0 if it is not inactive. Becomes earlier when that set is
    /// replaced.
    function closableAt(address operator) external view returns (uint256);

    /// @notice EIP-712 digest of `SignerClaim(address operator,address signer)`; domain name `ValidatorRegistry`,
    /// version `1`, chain id and address of this registry.
    function signerClaimDigest(address operator, address signer) external view returns (bytes32);

    /// @notice True if a pause is due that has not been executed.
    function pauseDue() external view returns (bool);

    // solhint-disable func-name-mixedcase
    /// @notice Gateway of this chain.
    function GATEWAY() external view returns (IGateway);

    /// @notice Contract of the deposits.
    function NODES() external view returns (ICoreNodes);

    /// @notice Contract of the bonds.
    function DELEGATION() external view returns (IDelegation);

    /// @notice Seconds after which an unchanged set can be published again.
    function RENEW_AFTER() external view returns (uint64);
}
