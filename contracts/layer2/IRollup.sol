// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGateway} from "../crosschain/IGateway.sol";
import {IPayouts} from "../token/IPayouts.sol";
import {CalldataSegments} from "./CalldataSegments.sol";
import {IBatchData} from "./IBatchData.sol";
import {IRollupVerifier, Witness} from "./IRollupVerifier.sol";
import {Halt} from "./libraries/MovesHalts.sol";
import {Batch, BatchClaim, StoredL1QueueEntry} from "./types/Batch.sol";
import {LedgerState} from "./types/Ledger.sol";

/// @notice A summary of the latest batch and of the L1 queue, packed into one storage slot.
/// @param number Number of the latest batch.
/// @param time Layer 2 timestamp of the latest batch, in Unix seconds.
/// @param queue Total number of L1 queue entries that batches have consumed.
/// @param postedAt Timestamp of the block in which the latest batch was posted.
/// @param blockNumber Number of that block.
/// @param queueLength Total number of entries ever added to the L1 queue. Entries are numbered from 0.
/// @param frozen True once the rollup is frozen, which ends posting permanently.
struct Head {
    uint40 number;
    uint40 time;
    uint40 queue;
    uint40 postedAt;
    uint40 blockNumber;
    uint40 queueLength;
    bool frozen;
}

/// @notice The bond and permissions of a batch poster.
/// @param bond The bond that the account has paid, in wei of BNB.
/// @param leavingAt Unix time at which the account called `announceLeaving`, or 0. While it is set, the account cannot
/// post.
/// @param sequencer True if the account is a sequencer, which can post without waiting for posting to open to everyone.
struct Poster {
    uint128 bond;
    uint64 leavingAt;
    bool sequencer;
}

/// @notice A proof that executing one segment of a batch does not produce the state that the batch claims.
/// @param batch The invalid batch.
/// @param parent The batch before it.
/// @param segment Index of the invalid segment.
/// @param before State before the segment. For segment 0, this is the parent's state. Otherwise it is the state that
/// the batch claims after the previous segment.
/// @param opening Proof that the segment's bytes were posted. See `IBatchData.open`.
/// @param witness The state leaves and L1 queue entries that the segment reads.
/// @param prover Account that receives the reward.
/// @param salt The salt in the commitment that was passed to `commitProof`.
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

/// @notice Parameters of the batch rate limit: how much time each part of a batch is charged. See `RateLimitState`.
/// @dev Every rate is greater than zero.
/// @param batchMicros Microseconds charged per batch.
/// @param blobMicros Microseconds charged per blob.
/// @param segmentMicros Microseconds charged per segment.
/// @param gasPerMicro Units of work (see `LedgerWork`) that are charged as one microsecond. Each gas that a call to a
/// game's rules may use is one unit.
/// @param leafMillis Milliseconds charged to the state growth limit per new leaf.
struct WorkRates {
    uint32 batchMicros;
    uint32 blobMicros;
    uint32 segmentMicros;
    uint32 gasPerMicro;
    uint32 leafMillis;
}

/// @notice State of the batch rate limit, which lets nodes that re-execute batches keep up. It fits in one storage
/// slot.
/// @dev Each batch moves two timestamps forward, one for execution work and one for state growth. Posting reverts if
/// either would exceed `block.timestamp`.
/// @param work The work counter of the state after the latest batch.
/// @param nextLeaf Index of the next unused leaf of the state tree after the latest batch.
/// @param busyUntil Time up to which execution work has been charged, in Unix microseconds. It never decreases.
/// @param grownUntil Time up to which state growth has been charged, in Unix milliseconds. A rollback resets it.
/// @param postingGwei A lower bound on the total transaction fees that posters have paid for batches, in gwei. It is
/// not part of the rate limit. The vault reads it to limit how much it repays for posting.
struct RateLimitState {
    uint64 work;
    uint32 nextLeaf;
    uint56 busyUntil;
    uint48 grownUntil;
    uint56 postingGwei;
}

/// @notice Parameters of a rollup, which cannot be changed after deployment.
/// @param bond The bond required to post batches, in wei of BNB.
/// @param challengeSeconds Length of the challenge window, after which a batch is final.
/// @param openSeconds Any bonded account can post after this many seconds without a batch, or after an L1 queue entry
/// has waited this long.
/// @param rates Parameters of the batch rate limit.
struct RollupParams {
    uint128 bond;
    uint32 challengeSeconds;
    uint32 openSeconds;
    WorkRates rates;
}

/// @title Rollup
/// @notice The layer 1 (L1) contract of an optimistic rollup for games. A poster, which is an account that has paid a
/// bond, submits batches of layer 2 transactions together with the resulting state. A batch is divided into segments,
/// each small enough to re-execute on L1. During the challenge window, anyone can prove a segment invalid, which rolls
/// the batch back and slashes the bond. After the window, the batch is final. A batch is canonical if it was posted and
/// has not been rolled back.
///
/// Normally only sequencers, which are posters approved by `ROLLUP_ADMIN`, can post. Deposits and forced transactions
/// enter through the L1 queue, which batches must consume in order. If batches stop or the queue is not served, posting
/// opens to every bonded account. If that does not help, anyone can freeze the rollup, and users withdraw through the
/// escape hatch of `IRollupVault`.
/// @dev Signatures use this contract's EIP-712 domain, with the name `COS GameNet` and version `1`. Queue prices are
/// per metered gas, a fixed upper bound on the cost of proving each type of entry (see `LedgerMeter`). Source: COS
/// paper (layer 2, rollup).
interface IRollup is IPayouts {
    /// @notice Emitted when a batch is posted, and for batch 0 at deployment. The rest of a posted batch is in the
    /// calldata of the posting transaction.
    event BatchPosted(uint64 indexed number, bytes32 indexed batchHash);
    /// @notice Emitted when `certify` records that a quorum of the validators of `epoch` approved a batch.
    event BatchCertified(uint64 indexed number, bytes32 indexed batchHash, uint64 epoch);
    /// @notice Emitted when a batch is proven invalid. That batch and all later ones are rolled back.
    event FraudProven(
        uint64 indexed number,
        bytes32 indexed batchHash,
        address indexed poster,
        address prover,
        uint256 reward
    );
    /// @notice Emitted when an entry is added to the L1 queue.
    /// @param entry The packed entry, starting with its `queuedAt` timestamp. `docs/specification/rollup-state.md`
    /// defines the format.
    event L1QueueEntryAdded(uint64 indexed number, bytes entry);
    /// @notice Emitted when an account commits to a fraud proof.
    event ProofCommitted(bytes32 indexed commitment, address by);
    /// @notice Emitted when a poster pays its bond.
    event BondPaid(address indexed poster, uint256 bond);
    /// @notice Emitted when a poster stops posting. It can withdraw its bond from the Unix time `withdrawableAt`.
    event LeavingAnnounced(address indexed poster, uint256 withdrawableAt);
    /// @notice Emitted when a poster withdraws its bond.
    event BondWithdrawn(address indexed poster, address indexed to, uint256 bond);
    /// @notice Emitted when an account is added or removed as a sequencer.
    event SequencerSet(address indexed sequencer, bool admitted);
    /// @notice Emitted when the base price of L1 queue entries is set.
    event L1QueueGasPriceSet(uint256 weiPerGas);
    /// @notice Emitted when the collected L1 queue fees are withdrawn.
    event L1QueueFeesWithdrawn(address indexed to, uint256 amount);
    /// @notice Emitted when the vault is set, which happens once.
    event VaultSet(address indexed vault);
    /// @notice Emitted when a halt of game moves is scheduled for the Unix times `from` (inclusive) to `to`
    /// (exclusive).
    event MovesHaltSet(uint64 from, uint64 to);
    /// @notice Emitted when the rollup is frozen. The arguments identify the last final batch, whose state all
    /// remaining withdrawals use.
    event RollupFrozen(uint64 indexed number, bytes32 indexed batchHash);

    /// @notice The operation is not available because the rollup is frozen.
    error RollupIsFrozen();
    /// @notice The operation is available only after the rollup is frozen.
    error RollupIsNotFrozen();
    /// @notice No sequencer has posted the first batch yet.
    error RollupNotLaunched();
    /// @notice The batch's parent is not the latest batch. Rebuild it on `latest`.
    error NotOnTheLatest(bytes32 parent, bytes32 latest);
    /// @notice `parentBlock` is not the block in which the latest batch was posted.
    error WrongParentBlock(uint64 given, uint64 expected);
    /// @notice The batch was never posted, or was rolled back.
    error NotCanonical(uint64 number, bytes32 batchHash);
    /// @notice The poster is not the transaction's sender, or has code (including an EIP-7702 delegation). Direct calls
    /// are required so that batch data can always be found in a transaction to this contract.
    error NotPostedDirectly(address caller);
    /// @notice The caller is not a sequencer. Posting opens to other accounts at `openAt`, unless a new batch postpones
    /// it.
    error PostingNotOpen(address caller, uint256 openAt);
    /// @notice The account has not paid the full bond. Call `payBond` first.
    error BondMissing(address poster, uint256 bond, uint256 required);
    /// @notice The poster has already called `announceLeaving`.
    error PosterIsLeaving(address poster);
    /// @notice The poster must call `announceLeaving` before it can withdraw its bond.
    error PosterIsNotLeaving(address poster);
    /// @notice The bond is locked until the Unix time `until`, because the poster's batches may still be challenged.
    error BondInUse(uint256 until);
    /// @notice `msg.value` is not the missing part of the bond. `required` is 0 if the bond is already paid.
    error WrongBond(uint256 value, uint256 required);
    /// @notice The constructor was given a bond of zero.
    error ZeroBond();
    /// @notice The constructor was given a `challengeSeconds` or `openSeconds` below the minimum.
    error WindowTooShort(uint256 seconds_, uint256 min);
    /// @notice The batch's timestamp is in the future, before its parent's, or more than `MAX_CLOCK_LAG` in the past.
    error BatchTimeOutOfRange(uint256 time, uint256 min, uint256 max);
    /// @notice The batch's `queueTime`, the Unix time up to which it consumes all L1 queue entries, is later than the
    /// batch's own timestamp.
    error QueueTimeTooLate(uint256 queueTime, uint256 time);
    /// @notice The batch's `queueTime` is too far in the past, which would prevent game timeouts from taking effect.
    error QueueTimeTooEarly(uint256 queueTime, uint256 min);
    /// @notice The batch stops before L1 queue entry number `queue`, but must consume it. Either the entry is overdue
    /// (`FORCED_AFTER`), or it was queued no later than the batch's `queueTime`.
    error QueueSkipped(uint256 queue, uint256 queuedAt);
    /// @notice The batch's count of consumed entries is below its parent's, or above the length of the L1 queue.
    error QueueOutOfRange(uint256 queue, uint256 min, uint256 max);
    /// @notice The supplied bytes do not match the L1 queue entry with this number.
    error L1QueueEntryMismatch(uint256 number, bytes27 given, bytes27 expected);
    /// @notice Only the vault can call `enqueue`.
    error NotTheVault(address caller);
    /// @notice The vault is already set and cannot be changed.
    error VaultIsSet(address vault);
    /// @notice The address given as the vault has no code.
    error NotAVault(address account);
    /// @notice The number of segments is zero, or more than the transaction's blobs can hold.
    error SegmentsOutOfRange(uint256 segments, uint256 max);
    /// @notice The batch exceeds the rate limit on execution work. Post it later, or post a smaller batch. Both
    /// arguments are in Unix microseconds.
    error BatchRateLimitExceeded(uint256 busyUntil, uint256 max);
    /// @notice The batch exceeds the rate limit on new state leaves. Post it later, or post a smaller batch. Both
    /// arguments are in Unix milliseconds.
    error LeafRateLimitExceeded(uint256 grownUntil, uint256 max);
    /// @notice The claimed `work` or `nextLeaf` counter is lower than that of the latest batch.
    error CounterFalls(uint256 claimed, uint256 min);
    /// @notice The constructor was given a `WorkRates` value of zero.
    error ZeroRate();
    /// @notice The batch's challenge window has ended, so it can no longer be proven invalid.
    error BatchIsFinal(uint64 number);
    /// @notice The batch is in its challenge window until the Unix time `finalAt`.
    error BatchNotFinal(uint64 number, uint256 finalAt);
    /// @notice The `parent` in the fraud proof is not the parent of the challenged batch.
    error WrongParent(bytes32 given, bytes32 expected);
    /// @notice The batch has no segment with this index.
    error SegmentOutOfRange(uint256 segment, uint256 segments);
    /// @notice A fraud proof for segment 0 does not start from the parent batch's state.
    error WrongStateBefore(bytes32 given, bytes32 expected);
    /// @notice The fraud proof has no matching commitment. Call `commitProof` first.
    error NoCommitment(bytes32 commitment);
    /// @notice The commitment is too recent. Submit the proof in block `provableFrom` or later.
    error CommitmentTooYoung(bytes32 commitment, uint256 provableFrom);
    /// @notice The fraud proof failed because the segment does produce the claimed state.
    error BatchIsValid(uint64 number, uint256 segment);
    /// @notice The forced transaction is longer than `MAX_FORCED_BYTES`.
    error ForcedTransactionTooLong(uint256 length, uint256 max);
    /// @notice `msg.value` is less than the current price of the L1 queue entry.
    error InsufficientL1QueueFee(uint256 value, uint256 fee);
    /// @notice The requested base price exceeds `MAX_L1_QUEUE_GAS_PRICE`.
    error L1QueueGasPriceTooHigh(uint256 weiPerGas, uint256 max);
    /// @notice The rollup cannot be frozen before the Unix time `at`.
    error FreezeTooEarly(uint256 at);
    /// @notice The supplied batch is not the last final batch.
    error NotTheLastFinal(uint64 number);
    /// @notice The account has no bond to withdraw or, if `account` is the rollup, no fees have been collected.
    error NothingToWithdraw(address account);
    /// @notice The epoch that signed the certificate has expired or is unknown to the gateway.
    error CertificateFromOldEpoch(uint64 epoch, uint64 validUntil);

    /// @notice Posts the next batch, with its segments in calldata. Only a bonded EOA can call this: a sequencer at any
    /// time, and any other account once posting is open (see `OPEN_SECONDS`).
    /// @dev Reverts with `NotOnTheLatest` unless the batch extends the latest one, with `QueueSkipped` if it omits a
    /// required L1 queue entry, and with `BatchRateLimitExceeded` or `LeafRateLimitExceeded` if it exceeds the batch rate limit.
    /// @param segments The concatenated segments. Each is a `uint16` length and a body. Every segment except the last
    /// is followed by the 32-byte hash of the state after it.
    function postBatch(BatchClaim calldata claim, bytes calldata segments) external returns (bytes32 batchHash);

    /// @notice Posts the next batch, with its segments in the transaction's blobs (EIP-4844). Only a bonded EOA can
    /// call this, under the rules of `postBatch`.
    /// @param segments Number of segments, from 1 to 64 times the number of blobs.
    function postBlobs(BatchClaim calldata claim, uint32 segments) external returns (bytes32 batchHash);

    /// @notice Records that at least two thirds of the validators of a gateway epoch re-executed and approved a
    /// canonical batch and all of its ancestors. This is not finality and does not shorten the challenge window. Anyone
    /// can call this.
    /// @dev Reverts with `EpochNotAccountable` unless the validator registry published the epoch and none of its keys
    /// is slashed. Also reverts with `NotCanonical`, `CertificateFromOldEpoch`, or one of the signature errors of
    /// `IQuorum`.
    /// @param signers Bitmap of the epoch's signers who signed. Exactly a quorum of bits must be set.
    /// @param signatures Concatenated 64-byte EIP-2098 signatures, in the order of the bits, over
    /// `BatchCertificate(bytes32 batchHash,uint64 number,uint64 epoch)`.
    function certify(Batch calldata batch, uint64 epoch, uint256 signers, bytes calldata signatures) external;

    /// @notice Commits to a fraud proof, which can be submitted two or more blocks later. The delay protects the
    /// prover's reward from front-running. Anyone can call this.
    /// @dev The commitment covers the witness, so that a bot cannot commit to every segment in advance and then copy a
    /// proof from the mempool. This does not protect a predictable witness, such as the constant one of a segment that
    /// touches no leaves.
    /// @param commitment `keccak256(abi.encode(batchHash, segment, witness, prover, salt))`.
    function commitProof(bytes32 commitment) external;

    /// @notice Proves a batch invalid, rolls back to its parent and slashes its poster's bond. Half of the bond is
    /// burned, and `proof.prover` can collect the other half with `withdraw`. Anyone can call this on the prover's
    /// behalf.
    /// @dev Requires an earlier `commitProof`. Reverts with `BatchIsValid` if the segment is valid, `BatchIsFinal` if
    /// the challenge window has ended, and `NotCanonical` if the batch was rolled back. It also reverts if the opening
    /// or the witness does not match. If the parent was posted at least `OPEN_SECONDS + CHALLENGE_SECONDS` ago, the
    /// rollup is frozen as well. If the parent is batch 0, that time counts from the first L1 queue entry.
    function proveFraud(FraudProof calldata proof) external;

    /// @notice Pays the bond that the caller needs to post batches. `msg.value` must be exactly the missing amount.
    /// Anyone can call this.
    function payBond() external payable;

    /// @notice Ends the caller's right to post. It can call `withdrawBond` one challenge window later, when all its
    /// batches are final. Only a bonded account can call this.
    function announceLeaving() external;

    /// @notice Sends the caller's bond to `to`. Only a bonded account can call this.
    /// @dev Reverts with `PosterIsNotLeaving` before `announceLeaving`, and with `BondInUse` for one challenge window
    /// after it.
    function withdrawBond(address payable to) external;

    /// @notice Adds a layer 2 transaction to the L1 queue, so that it is included without the sequencer's cooperation.
    /// Anyone can call this once the first batch is posted. `msg.value` must be at least `forcePrice(transaction)`, and
    /// any excess is refunded.
    /// @param transaction The packed transaction, at most `MAX_FORCED_BYTES` long. If it has no signature, the caller
    /// counts as its signer and can append two conditions, whose encoding is defined in
    /// `docs/specification/rollup-state.md`. A context hash makes the transaction valid only if the state leaves that
    /// it refers to have the expected content. A last nonce prevents a second execution if the caller previously signed
    /// the same transaction.
    /// @return number Position of the entry in the L1 queue.
    function force(bytes calldata transaction) external payable returns (uint64 number);

    /// @notice Adds a deposit or another vault entry to the L1 queue. Only the vault can call this. `msg.value` must be
    /// at least `depositPrice()`.
    /// @param entry The packed entry without its leading `queuedAt`, which this function adds.
    /// @return number Position of the entry in the L1 queue.
    function enqueue(bytes calldata entry) external payable returns (uint64 number);

    /// @notice Freezes the rollup, which ends posting permanently and rolls back every batch that is not final. Anyone
    /// can call this once posting has been open to all bonded accounts for a full challenge window, either because no
    /// batch was posted or because the L1 queue was not served.
    /// @dev Reverts with `FreezeTooEarly` before that time, and with `RollupNotLaunched` before the first batch.
    /// @param last The last final batch.
    /// @param next The batch after `last`, which must not be final. Ignored if `last` is the latest batch.
    function freeze(Batch calldata last, Batch calldata next) external;

    /// @notice Adds or removes a sequencer. Requires the `ROLLUP_ADMIN` role.
    function setSequencer(address sequencer, bool admitted) external;

    /// @notice Sets the base price of L1 queue entries, which applies while there is no backlog. Requires the
    /// `ROLLUP_ADMIN` role.
    /// @param weiPerGas Price in wei per metered gas, at most `MAX_L1_QUEUE_GAS_PRICE`.
    function setL1QueueGasPrice(uint256 weiPerGas) external;

    /// @notice Schedules a halt of game moves, intended for an L1 hard fork that reprices opcodes used by game rules
    /// contracts. Transactions with a timestamp inside the halt do not call these contracts, and the deadlines of game
    /// sessions are suspended. Transactions that were forced before `from` still call them. Requires the `ROLLUP_ADMIN`
    /// role.
    /// @dev Reverts with `MovesHaltOutOfRange` if the period does not meet the conditions below.
    /// @param from Start in Unix seconds, inclusive. It must be at least one challenge window plus one day from now,
    /// and at least one day after the previous halt ends.
    /// @param to End in Unix seconds, exclusive. It must be after `from`, by at most 30 days.
    function setMovesHalt(uint64 from, uint64 to) external;

    /// @notice Sends the collected L1 queue fees to `to`. Only the base price is collected, because the backlog
    /// surcharge is burned. Requires the `ROLLUP_ADMIN` role.
    function withdrawL1QueueFees(address payable to) external;

    /// @notice Sets the vault, the only account that can queue deposits. It is called once, during deployment. Requires
    /// the `ADMIN` role.
    function setVault(address vault) external;

    /// @notice Returns the state of a batch that is canonical and final.
    /// @dev Reverts with `NotCanonical` or `BatchNotFinal` otherwise. After a freeze, only the last final batch and its
    /// ancestors are canonical.
    function finalState(Batch calldata batch) external view returns (LedgerState memory);

    /// @notice Returns a summary of the latest batch and of the L1 queue.
    function head() external view returns (Head memory);

    /// @notice Returns the state of the batch rate limit after the latest batch.
    function rateLimitState() external view returns (RateLimitState memory);

    /// @notice Returns the parameters of the batch rate limit, which are fixed at deployment.
    function workRates() external view returns (WorkRates memory);

    /// @notice Returns the hash of the canonical batch with this number, or zero if there is none.
    function batchHashOf(uint64 number) external view returns (bytes32);

    /// @notice Returns the stored hash and timestamp of an L1 queue entry, or zeros if there is no such entry.
    function l1QueueEntryOf(uint64 number) external view returns (StoredL1QueueEntry memory);

    /// @notice Returns an account's bond and its permission to post.
    function posterOf(address account) external view returns (Poster memory);

    /// @notice Returns true if a quorum of validators certified the batch, even if it was rolled back later.
    function isCertified(bytes32 batchHash) external view returns (bool);

    /// @notice Returns true if this exact batch was proven invalid. It is false for the batches that were built on it.
    function isProvenInvalid(bytes32 batchHash) external view returns (bool);

    /// @notice Returns true if the batch with this hash and number is canonical, or was canonical until `freeze`
    /// discarded it. Any other batch was proven invalid, descends from a batch that was, or was never posted.
    /// Validators who signed a certificate for such a batch can be slashed.
    function isCanonicalOrDiscarded(bytes32 batchHash, uint64 number) external view returns (bool);

    /// @notice Returns the halt of game moves that is used to execute a batch with the timestamp `time`. A halt is a
    /// period, announced with `setMovesHalt`, during which no moves are executed and game clocks stop. The result is
    /// the latest halt that starts no later than `time + MAX_CLOCK_LAG`, or all zeros if there is none.
    function movesHaltAt(uint64 time) external view returns (Halt memory);

    /// @notice Returns the current price in wei of a deposit or another vault entry. It rises with the L1 queue's
    /// backlog.
    function depositPrice() external view returns (uint256);

    /// @notice Returns the current price in wei of passing this transaction to `force`.
    function forcePrice(bytes calldata transaction) external view returns (uint256);

    /// @notice Returns the EIP-712 digest that validators sign to certify a batch.
    function certificateDigest(bytes32 batchHash, uint64 number, uint64 epoch) external view returns (bytes32);

    /// @notice Returns the EIP-712 domain separator for layer 2 transactions and batch certificates.
    function domainSeparator() external view returns (bytes32);

    /// @notice Returns the number of the block in which a fraud proof commitment was first made, or 0 if it never was.
    function committedAt(bytes32 commitment) external view returns (uint256);

    /// @notice Returns the base price of L1 queue entries, in wei per metered gas. It applies while there is no
    /// backlog.
    function l1QueueGasPrice() external view returns (uint256);

    /// @notice Returns the time, in Unix microseconds, by which all queued entries could be executed with half of the
    /// batch rate limit. The amount by which it exceeds the current time is the L1 queue's backlog.
    function queueUntil() external view returns (uint64);

    /// @notice Returns the backlog in seconds when an entry was queued, or 0 if it was at most one minute. This time is
    /// not counted as waiting when the rollup decides whether posting is open or a freeze is allowed.
    function delayOf(uint256 number) external view returns (uint256);

    /// @notice Returns the vault that queues deposits, or the zero address until it is set.
    function vault() external view returns (address);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the bond required to post batches, in wei of BNB.
    function BOND() external view returns (uint256);

    /// @notice Returns the length of the challenge window in seconds. A batch is final this long after it was posted.
    function CHALLENGE_SECONDS() external view returns (uint256);

    /// @notice Returns the number of seconds after which any bonded account can post, if no batch was posted or an L1
    /// queue entry was left waiting for that long.
    function OPEN_SECONDS() external view returns (uint256);

    /// @notice Returns the cross-chain gateway, whose signer sets (epochs) certify batches.
    function GATEWAY() external view returns (IGateway);

    /// @notice Returns the contract that re-executes a challenged segment.
    function VERIFIER() external view returns (IRollupVerifier);

    /// @notice Returns the contract that verifies segments posted in calldata.
    function CALLDATA_SEGMENTS() external view returns (CalldataSegments);

    /// @notice Returns the contract that verifies segments posted in blobs.
    function BLOB_SEGMENTS() external view returns (IBatchData);
}
