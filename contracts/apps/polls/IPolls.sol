// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Point} from "./RingSignature.sol";

/// @title Anonymous polls
/// @notice Runs polls in which each member can vote once without revealing which vote is theirs. The creator lists
/// the members, and each member registers a public key for that poll. The registered keys form a ring. A ballot
/// carries a linkable ring signature, which proves that one of the ring's keys signed it without showing which. The
/// signature includes a tag that is the same for every ballot from that key, so a second vote is detected.
///
/// To stay anonymous, a voter has someone else submit the ballot. The creator prepays BNB to reimburse the gas of
/// whoever submits registrations and ballots.
/// @dev Choices and running totals are public. A poll's result triggers nothing on chain, and the contract holds only
/// the prepaid BNB. `docs/specification/apps/polls.md` specifies the signature formats.
///
/// Source: COS paper 7.5.
interface IPolls {
    /// @notice The stage of a poll. Members register keys during `Registration` and cast ballots during `Voting`.
    /// Once the poll has `Ended`, its creator can reclaim the unused prepayment.
    enum Stage {
        Registration,
        Voting,
        Ended
    }

    /// @notice The parameters of a new poll.
    /// @param question The question, 1 to 400 bytes long.
    /// @param choices The 2 to 8 options, each 1 to 100 bytes long.
    /// @param members The 5 to 128 eligible accounts, in strictly ascending order. A member's index in this list is
    /// called its seat.
    /// @param registrationPay The gas reimbursement for each registration, in wei.
    /// @param votePay The gas reimbursement for each ballot, in wei.
    /// @param salt An arbitrary value that distinguishes polls with otherwise identical parameters.
    struct Terms {
        string question;
        string[] choices;
        address[] members;
        uint96 registrationPay;
        uint96 votePay;
        bytes32 salt;
    }

    /// @notice The stored data of a poll. See `Terms` for the fields that the creator chooses.
    /// @param creator The account that created and prepaid the poll.
    /// @param registersUntil Unix timestamp at which registration ends, unless all members register earlier.
    /// @param endsAt Unix timestamp at which voting ends, unless all registered keys vote earlier.
    /// @param votes Number of ballots counted so far.
    /// @param funds The unspent part of the prepayment, in wei.
    /// @param registered Bitmap of the members who have registered a key. The lowest bit is the member at index 0.
    /// @param ring The registered public keys, in order of registration.
    /// @param counts Number of votes for each choice, by index.
    struct Poll {
        address creator;
        uint40 registersUntil;
        uint40 endsAt;
        uint8 votes;
        uint96 registrationPay;
        uint96 votePay;
        uint256 funds;
        uint256 registered;
        string question;
        string[] choices;
        address[] members;
        Point[] ring;
        uint8[8] counts;
    }

    /// @notice A member's request to add a public key to a poll's ring.
    /// @param seat The member's index in the poll's `members`.
    /// @param key The member's public key for this poll, a point on the BN254 curve.
    /// @param challenge The challenge of a Schnorr proof that the member knows the private key.
    /// @param response The response of that proof.
    /// @param payee The account that receives the gas reimbursement.
    /// @param consent The member's EIP-712 signature of
    /// `Registration(bytes32 poll,uint256 x,uint256 y,address payee)`, with the domain name `COS polls` and version
    /// `1`. It must be an ECDSA signature, so a contract account has to call `register` itself. It is ignored if the
    /// member is the caller.
    struct Registration {
        uint256 seat;
        Point key;
        uint256 challenge;
        uint256 response;
        address payee;
        bytes consent;
    }

    /// @notice A vote with its linkable ring signature.
    /// @param choice The index of the chosen option, starting at 0.
    /// @param payee The account that receives the gas reimbursement. The signature covers it, so nobody can copy the
    /// ballot and redirect the payment.
    /// @param tag The linking tag, also known as a key image. It is the same for all ballots from one key in one
    /// poll.
    /// @param challenge The initial challenge of the ring signature.
    /// @param responses The responses of the ring signature, one per key in ring order.
    struct Ballot {
        uint256 choice;
        address payee;
        Point tag;
        uint256 challenge;
        uint256[] responses;
    }

    /// @notice Emitted when a poll is created.
    /// @param registersUntil Unix timestamp at which registration ends at the latest.
    /// @param endsAt Unix timestamp at which voting ends at the latest.
    event PollCreated(
        bytes32 indexed pollId,
        address indexed creator,
        Terms terms,
        uint40 registersUntil,
        uint40 endsAt
    );
    /// @notice Emitted when a member's public key is added to a poll's ring.
    event RingKeyRegistered(bytes32 indexed pollId, address indexed member, Point key);
    /// @notice Emitted when a ballot is counted.
    event BallotCast(bytes32 indexed pollId, uint256 choice, Point tag);
    /// @notice Emitted when a poll's creator reclaims the unused prepayment.
    event PrepaymentReclaimed(bytes32 indexed pollId, address indexed to, uint256 amount);

    /// @notice The caller has already created a poll with the same parameters. Use a different `salt`.
    error PollExists(bytes32 pollId);
    /// @notice The question's length, a choice's length, the number of choices or the number of members is outside
    /// its allowed range. `Terms` lists the ranges.
    error LengthOutOfRange(uint256 length, uint256 min, uint256 max);
    /// @notice The member list is not in strictly ascending order, or contains the zero address. Sort it and remove
    /// duplicates.
    error MembersNotAscending(address member);
    /// @notice `msg.value` differs from the required prepayment.
    error WrongPrepayment(uint256 value, uint256 required);
    /// @notice The poll is not in the stage that the call requires. A poll that does not exist counts as `Ended`.
    error WrongPollStage(Stage stage, Stage required);
    /// @notice The member index is out of range, or that member has already registered a key.
    error SeatNotOpen(uint256 seat);
    /// @notice The caller is not the member, and `consent` is not the member's signature.
    error NoMemberConsent(address member);
    /// @notice A key or tag is not a valid BN254 point. It is the point at infinity, is not on the curve, or has a
    /// coordinate that is not below the field modulus.
    error InvalidCurvePoint(uint256 x, uint256 y);
    /// @notice The Schnorr proof of knowledge of the private key is invalid.
    error RingKeyNotProven();
    /// @notice The ring already contains this key or its negation, which has the same x coordinate.
    error RingKeyRepeated();
    /// @notice The ballot's choice is out of range. The poll has `choices` options.
    error UnknownChoice(uint256 choice, uint256 choices);
    /// @notice A ballot with this linking tag has already been counted. Each key can vote only once.
    error TagUsed();
    /// @notice The ballot's ring signature is invalid.
    error InvalidRingSignature();
    /// @notice The caller is not the poll's creator.
    error NotPollCreator(address account);

    /// @notice Creates a poll and opens its registration. Anyone can call this. `msg.value` must equal
    /// `members.length * (registrationPay + votePay)`.
    /// @dev Reverts with `PollExists` for a duplicate poll, with `LengthOutOfRange` or `MembersNotAscending` for
    /// invalid parameters, and with `WrongPrepayment` if `msg.value` is wrong.
    /// @return pollId The poll's ID, which is `keccak256(abi.encode(creator, terms))`.
    function create(Terms calldata terms) external payable returns (bytes32 pollId);

    /// @notice Adds a member's public key to the ring and reimburses the payee. Only the member, or an account with the
    /// member's signed consent, can call this.
    /// @dev Reverts with `WrongPollStage` outside the registration stage, with `SeatNotOpen` if the member cannot
    /// register, and with `NoMemberConsent` if the caller is not authorized. An unacceptable key reverts with
    /// `InvalidCurvePoint`, `RingKeyNotProven` or `RingKeyRepeated`.
    /// @return paid The amount sent to the payee, in wei. It is 0 if the transfer failed, in which case the key is
    /// still registered.
    function register(bytes32 pollId, Registration calldata registration) external returns (uint256 paid);

    /// @notice Counts a ballot and reimburses the payee. Anyone can call this. Voters who submit a ballot from their
    /// own account reveal their choice.
    /// @dev Reverts with `WrongPollStage` outside the voting stage, and with `TagUsed` if the key has already voted.
    /// An invalid ballot reverts with `UnknownChoice`, `InvalidCurvePoint` or `InvalidRingSignature`.
    /// @return paid The amount sent to the payee, in wei. It is 0 if the transfer failed, in which case the ballot
    /// still counts.
    function vote(bytes32 pollId, Ballot calldata ballot) external returns (uint256 paid);

    /// @notice Sends the unused prepayment of an ended poll to `to`. Only the poll's creator can call this.
    /// @dev Reverts with `WrongPollStage` if the poll has not ended, and with `NotPollCreator` for any other caller.
    function reclaim(bytes32 pollId, address payable to) external;

    /// @notice Returns a poll's data, including its current vote counts. `creator` is the zero address if the poll
    /// does not exist.
    function pollOf(bytes32 pollId) external view returns (Poll memory);

    /// @notice Returns a poll's current stage. Registration ends at `registersUntil`, or earlier once every member
    /// has registered. Voting follows if at least five keys were registered, and otherwise the poll ends. Voting ends
    /// at `endsAt`, or earlier once every key has voted. An unknown poll counts as `Ended`.
    function stageOf(bytes32 pollId) external view returns (Stage);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the number of seconds from a poll's creation to its registration deadline.
    function REGISTRATION_SECONDS() external view returns (uint32);

    /// @notice Returns the number of seconds from a poll's registration deadline to its voting deadline. The voting
    /// deadline does not move if registration finishes early.
    function VOTING_SECONDS() external view returns (uint32);
}
