// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGateway} from "../crosschain/IGateway.sol";
import {IPayouts} from "../token/IPayouts.sol";
import {CalldataSegments} from "./CalldataSegments.sol";
import {IBatchData} from "./IBatchData.sol";
import {RollupVerifier, Witness} from "./RollupVerifier.sol";
import {Halt} from "./libraries/MovesHalts.sol";
import {Batch, BatchClaim, QueuedEntry} from "./types/Batch.sol";
import {LedgerState} from "./types/Ledger.sol";

/// @notice The latest batch and the end of the queue, in one slot.
/// @param number Number of the latest batch.
/// @param time Its clock.
/// @param queue Number of entries consumed by it and the batches before it.
/// @param postedAt Unix seconds at which it was posted.
/// @param blockNumber Block in which it was posted.
/// @param queueLength Number of entries queued so far; they are numbered from 0.
/// @param frozen True once posting has ended permanently.
struct Head {
    uint40 number;
    uint40 time;
    uint40 queue;
    uint40 postedAt;
    uint40 blockNumber;
    uint40 queueLength;
    bool frozen;
}

/// @notice An account that can post batches.
/// @param bond Its bond in wei of BNB.
/// @param leavingAt Unix seconds at which it announced to leave; 0 if it stays. A leaving account cannot post.
/// @param sequencer True if it may post at any time.
struct Poster {
    uint128 bond;
    uint64 leavingAt;
    bool sequencer;
}

/// @notice Proof that one segment of a batch does not lead to the claimed state.
/// @param batch The false batch.
/// @param parent The batch before it.
/// @param segment Index of the false segment.
/// @param before State before the segment: the parent's for the first one, else the state claimed after the previous
/// segment.
/// @param opening Proof of the segment's bytes (`IBatchData.open`).
/// @param witness Leaves and queue entries that the execution reads.
/// @param prover Receives the reward.
/// @param salt Salt of the prover's commitment.
struct FraudProof {
    Batch batch;
    Batch parent;
    uint256 segment;
    LedgerState before;
    bytes opening;
    Witness witness;
    address prover;
    bytes32 salt;
}

/// @notice Time of layer 1 that a batch is charged for the work that it causes followers. None is zero.
/// @param batchMicros Microseconds per batch.
/// @param blobMicros Microseconds per blob.
/// @param segmentMicros Microseconds per segment.
/// @param gasPerMicro Gas granted to rules per microsecond.
/// @param leafMillis Milliseconds of the growth clock per new leaf.
struct WorkRates {
    uint32 batchMicros;
    uint32 blobMicros;
    uint32 segmentMicros;
    uint32 gasPerMicro;
    uint32 leafMillis;
}

/// @notice The clocks that batches are charged to, in one slot. Neither may pass layer 1's time.
/// @param gas `gas` of the latest batch's state.
/// @param nextLeaf `nextLeaf` of the latest batch's state.
/// @param busyUntil The work clock, in Unix microseconds. It never falls.
/// @param grownUntil The growth clock, in Unix milliseconds. A rollback resets it.
/// @param postingGwei A lower bound of what all batches have cost their posters, in gwei.
struct Work {
    uint64 gas;
    uint32 nextLeaf;
    uint56 busyUntil;
    uint48 grownUntil;
    uint56 postingGwei;
}

/// @notice Parameters of a rollup, fixed at deployment.
/// @param bond Bond of a poster, in wei of BNB.
/// @param challengeSeconds Seconds after which an unchallenged batch is final.
/// @param openSeconds Seconds without a batch, or with an unconsumed entry, after which every bonded account may post.
/// @param rates Time that batches are charged.
struct RollupParams {
    uint128 bond;
    uint32 challengeSeconds;
    uint32 openSeconds;
    WorkRates rates;
}

/// @title Rollup
/// @notice Batches of layer 2: posted with a bond, and final after a window in which anyone can prove them false.
/// Source: COS paper (layer 2, rollup). Signatures use its EIP-712 domain: `COS GameNet`, `1`.
interface IRollup is IPayouts {
    /// @dev The rest of the batch is in the calldata of the call.
    event BatchPosted(uint64 indexed number, bytes32 indexed batchHash);
    event BatchCertified(uint64 indexed number, bytes32 indexed batchHash, uint64 epoch);
    /// @dev This batch and all after it were rolled back.
    event FraudProven(
        uint64 indexed number,
        bytes32 indexed batchHash,
        address indexed poster,
        address prover,
        uint256 reward
    );
    /// @dev `entry` in the format of `DESIGN.md`, from `queuedAt` on.
    event EntryQueued(uint64 indexed number, bytes entry);
    event ProofCommitted(bytes32 indexed commitment, address by);
    event BondPaid(address indexed poster, uint256 bond);
    event LeavingAnnounced(address indexed poster, uint256 withdrawableAt);
    event BondWithdrawn(address indexed poster, address indexed to, uint256 bond);
    event SequencerSet(address indexed sequencer, bool admitted);
    event EntryPriceSet(uint256 weiPerGas);
    event EntryFeesWithdrawn(address indexed to, uint256 amount);
    event VaultSet(address indexed vault);
    /// @dev Batches with a clock from `from` to before `to` do not call rules.
    event MovesHaltSet(uint64 from, uint64 to);
    /// @dev The last final batch: all exits use its state.
    event RollupFrozen(uint64 indexed number, bytes32 indexed batchHash);

    error RollupIsFrozen();
    error RollupIsNotFrozen();
    /// @dev No sequencer has posted the first batch yet.
    error RollupNotLaunched();
    /// @dev A batch must build on the latest one.
    error NotOnTheLatest(bytes32 parent, bytes32 latest);
    error WrongParentBlock(uint64 given, uint64 expected);
    /// @dev The batch never existed, or was rolled back.
    error NotCanonical(uint64 number, bytes32 batchHash);
    /// @dev A batch must be posted by an account without code (EIP-7702 included) that calls this contract itself, so
    /// that its data is found in a transaction to this contract.
    error NotPostedDirectly(address caller);
    /// @dev The caller is not a sequencer, and posting opens to others at `openAt` unless a batch is posted before.
    error PostingNotOpen(address caller, uint256 openAt);
    error BondMissing(address poster, uint256 bond, uint256 required);
    error PosterIsLeaving(address poster);
    error PosterIsNotLeaving(address poster);
    error BondInUse(uint256 until);
    /// @dev `required` is 0 if the bond is already paid.
    error WrongBond(uint256 value, uint256 required);
    error ZeroBond();
    error WindowTooShort(uint256 seconds_, uint256 least);
    error BatchTimeOutOfRange(uint256 time, uint256 least, uint256 most);
    error QueueTimeTooLate(uint256 queueTime, uint256 time);
    /// @dev The batch's `queueTime` is too far in the past, which would prevent timeouts.
    error QueueTimeTooEarly(uint256 queueTime, uint256 least);
    /// @dev The batch must consume more entries of the queue.
    error QueueSkipped(uint256 queue, uint256 queuedAt);
    error QueueOutOfRange(uint256 queue, uint256 least, uint256 most);
    /// @dev An entry in a proof does not match the queue.
    error WrongEntry(uint256 number, bytes27 given, bytes27 expected);
    error NotTheVault(address caller);
    error VaultIsSet(address vault);
    error NotAVault(address account);
    error SegmentsOutOfRange(uint256 segments, uint256 most);
    /// @dev The batch comes too early for its work. Both times are Unix microseconds.
    error TooMuchWork(uint256 busyUntil, uint256 most);
    /// @dev The batch comes too early for its new leaves. Both times are Unix milliseconds.
    error TooManyLeaves(uint256 grownUntil, uint256 most);
    /// @dev The claimed `gas` or `nextLeaf` is below the latest batch's.
    error CounterFalls(uint256 claimed, uint256 least);
    error ZeroRate();
    error BatchIsFinal(uint64 number);
    error BatchNotFinal(uint64 number, uint256 finalAt);
    error WrongParent(bytes32 given, bytes32 expected);
    error SegmentOutOfRange(uint256 segment, uint256 segments);
    error WrongStateBefore(bytes32 given, bytes32 expected);
    error NoCommitment(bytes32 commitment);
    error CommitmentTooYoung(bytes32 commitment, uint256 provableFrom);
    /// @dev The segment leads to the claimed state.
    error BatchIsTrue(uint64 number, uint256 segment);
    error EntryTooLong(uint256 length, uint256 max);
    /// @dev The value of the call is below the price of the entry.
    error WrongEntryFee(uint256 value, uint256 fee);
    error EntryPriceTooHigh(uint256 weiPerGas, uint256 most);
    error FreezeTooEarly(uint256 at);
    error NotTheLastFinal(uint64 number);
    error NothingToWithdraw(address account);
    error CertificateFromOldEpoch(uint64 epoch, uint64 validUntil);

    /// @notice Posts the next batch, with its segments in calldata. Bonded accounts only: sequencers at any time,
    /// others once posting is open. `segments`: each has a `u16` length and a body, followed, except for the last, by
    /// 32 bytes: the hash of the state after it. Reverts with `TooMuchWork` or `TooManyLeaves` if it comes too early.
    function postBatch(BatchClaim calldata claim, bytes calldata segments) external returns (bytes32 batchHash);

    /// @notice Like `postBatch`, with the segments in the transaction's blobs (EIP-4844).
    function postBlobs(BatchClaim calldata claim, uint32 segments) external returns (bytes32 batchHash);

    /// @notice Certifies a canonical batch with the signatures of at least two thirds of a gateway epoch, whose members
    /// re-executed it. Does not shorten the challenge window. Anyone may call.
    /// @param signers Bitmap over the epoch's set; exactly a quorum of bits.
    /// @param signatures 64 bytes each (EIP-2098) over `BatchCertificate(bytes32 batchHash,uint64 number,uint64
    /// epoch)`.
    function certify(Batch calldata batch, uint64 epoch, uint256 signers, bytes calldata signatures) external;

    /// @notice Commits to a proof that follows at least two blocks later: keccak256(abi.encode(batchHash, segment,
    /// prover, salt)). Anyone may call.
    function commitProof(bytes32 commitment) external;

    /// @notice Rolls back to the parent of a batch that is proven false and takes its poster's bond: half is burned,
    /// half goes to the prover (`withdraw`). Anyone may call for the prover. Reverts if the batch is correct,
    /// final or rolled back, or if the witness does not fit. Freezes the rollup if that is overdue.
    function proveFraud(FraudProof calldata proof) external;

    /// @notice Pays the caller's bond as a poster. The value of the call must be exactly the missing amount.
    function payBond() external payable;

    /// @notice Ends the caller's right to post; its bond can be withdrawn once its last batch is final.
    function announceLeaving() external;

    /// @notice Pays the caller's bond to `to`, a challenge window after `announceLeaving`.
    function withdrawBond(address payable to) external;

    /// @notice Queues a transaction of at most `MAX_FORCED_BYTES`. Anyone may call, once the first batch is posted. The
    /// value of the call must be at least `forcePrice(transaction)`; the rest returns to the caller.
    /// @param transaction With its signature, or without one: then the caller counts as its signer, and may add the
    /// hash of its context and a last nonce (`DESIGN.md`). That nonce prevents a second execution if the caller has
    /// signed the same transaction before.
    function force(bytes calldata transaction) external payable returns (uint64 number);

    /// @notice Queues an entry of the vault; the value of the call must be at least `depositPrice()`. Vault only.
    /// @param entry Entry without `queuedAt`.
    function enqueue(bytes calldata entry) external payable returns (uint64 number);

    /// @notice Ends posting permanently, if posting was open for a whole challenge window and no batch was posted, or
    /// the queue was not served; never before the first batch. Anyone may call. Rolls back all batches that are not final.
    /// @param last The last final batch.
    /// @param next The batch after it; ignored if `last` is the latest.
    function freeze(Batch calldata last, Batch calldata next) external;

    /// @notice Admits or dismisses a sequencer. Role ROLLUP_ADMIN.
    function setSequencer(address sequencer, bool admitted) external;

    /// @notice Sets the lowest price of entries, in wei per unit of the meter; at most `MAX_ENTRY_PRICE`. Role ROLLUP_ADMIN.
    function setEntryPrice(uint256 weiPerGas) external;

    /// @notice Stops calls of rules by transactions whose clock is in [from, to), and the deadlines of sessions, for a
    /// hard fork that reprices instructions of rules. Transactions that were forced before `from` still call rules.
    /// `from` must be at least a challenge window and a day ahead, and a day after the end of the previous halt. A halt
    /// lasts at most 30 days. Role ROLLUP_ADMIN.
    function setMovesHalt(uint64 from, uint64 to) external;

    /// @notice Pays what entries have paid at the lowest price to `to`. Role ROLLUP_ADMIN.
    function withdrawEntryFees(address payable to) external;

    /// @notice Sets the vault, once: only the vault can queue deposits. Role ADMIN, at deployment.
    function setVault(address vault) external;

    /// @notice State of a final canonical batch; reverts for any other. After a freeze only the frozen batch and those
    /// before it are canonical.
    function finalState(Batch calldata batch) external view returns (LedgerState memory);

    /// @notice The latest batch and the end of the queue.
    function head() external view returns (Head memory);

    /// @notice The clocks after the latest batch.
    function work() external view returns (Work memory);

    /// @notice Time that batches are charged; fixed at deployment.
    function workRates() external view returns (WorkRates memory);

    /// @notice Hash of a canonical batch; zero beyond the latest.
    function batchHashOf(uint64 number) external view returns (bytes32);

    /// @notice An entry of the queue; zero beyond its end.
    function entryOf(uint64 number) external view returns (QueuedEntry memory);

    /// @notice Bond and rights of an account as a poster.
    function posterOf(address account) external view returns (Poster memory);

    /// @notice True if a quorum certified the batch, even if it was rolled back later.
    function isCertified(bytes32 batchHash) external view returns (bool);

    /// @notice True if the batch was proven false: its certifiers can be slashed.
    function isProvenFalse(bytes32 batchHash) external view returns (bool);

    /// @notice The halt that a batch with this clock is executed with: the latest one that begins at most
    /// `MAX_CLOCK_LAG` after it. All zero if there is none.
    function movesHaltAt(uint64 time) external view returns (Halt memory);

    /// @notice Price in wei to queue an entry of the vault now; it rises with the queue's backlog.
    function depositPrice() external view returns (uint256);

    /// @notice Price in wei to force this transaction now.
    function forcePrice(bytes calldata transaction) external view returns (uint256);

    /// @notice EIP-712 digest of a certificate.
    function certificateDigest(bytes32 batchHash, uint64 number, uint64 epoch) external view returns (bytes32);

    /// @notice EIP-712 domain of the signatures.
    function domainSeparator() external view returns (bytes32);

    /// @notice Block in which the commitment was first made; 0 if never.
    function committedAt(bytes32 commitment) external view returns (uint256);

    /// @notice Price of entries without a backlog, in wei per unit of the meter.
    function entryPrice() external view returns (uint256);

    /// @notice The queue's clock: Unix microseconds at which half of the work clock has had time for all entries.
    function queueUntil() external view returns (uint64);

    /// @notice Seconds of backlog before an entry, which do not count for its age; 0 if there was at most a minute.
    function delayOf(uint256 number) external view returns (uint256);

    /// @notice Contract that queues deposits; zero until it is set.
    function vault() external view returns (address);

    // solhint-disable func-name-mixedcase
    /// @notice Bond of a poster, in wei.
    function BOND() external view returns (uint256);

    /// @notice Seconds after which an unchallenged batch is final.
    function CHALLENGE_SECONDS() external view returns (uint256);

    /// @notice Seconds without a batch, or with an unconsumed entry, after which every bonded account may post.
    function OPEN_SECONDS() external view returns (uint256);

    /// @notice Gateway whose epochs certify batches.
    function GATEWAY() external view returns (IGateway);

    /// @notice Contract that executes a challenged segment.
    function VERIFIER() external view returns (RollupVerifier);

    /// @notice Contract that opens segments in calldata.
    function CALLDATA_SEGMENTS() external view returns (CalldataSegments);

    /// @notice Contract that opens segments in blobs.
    function BLOB_SEGMENTS() external view returns (IBatchData);
}
