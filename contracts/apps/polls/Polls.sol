// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {BoundedPayment} from "../../token/libraries/BoundedPayment.sol";
import {IPolls} from "./IPolls.sol";
import {Point, RingSignature} from "./RingSignature.sol";

/// @title Polls
/// @notice Runs anonymous polls with linkable ring signatures. See `IPolls` for the API and
/// `docs/specification/apps/polls.md` for the formats and invariants.
contract Polls is IPolls, EIP712("COS polls", "1") {
    using RingSignature for Point;

    uint256 private constant MIN_KEYS = 5;
    uint256 private constant MAX_MEMBERS = 128;
    bytes32 private constant KEY_LABEL = keccak256("cos-gamenet/polls/key/1");
    bytes32 private constant SCOPE_LABEL = keccak256("cos-gamenet/polls/scope/1");
    bytes32 private constant REGISTRATION_TYPEHASH = keccak256(
        "Registration(bytes32 poll,uint256 x,uint256 y,address payee)"
    );

    /// @inheritdoc IPolls
    uint32 public immutable REGISTRATION_SECONDS;
    /// @inheritdoc IPolls
    uint32 public immutable VOTING_SECONDS;

    mapping(bytes32 pollId => Poll) private _polls;
    /// @dev The public keys that are registered and the linking tags that have voted in each poll. Both are curve
    /// points. They are indexed by their x coordinate only, so that a point and its negation count as the same.
    mapping(bytes32 pollId => mapping(uint256 x => bool)) private _hasKey;
    mapping(bytes32 pollId => mapping(uint256 x => bool)) private _hasTag;

    /// @param registrationSeconds Seconds from a poll's creation to its registration deadline.
    /// @param votingSeconds Seconds from a poll's registration deadline to its voting deadline.
    constructor(uint32 registrationSeconds, uint32 votingSeconds) {
        (REGISTRATION_SECONDS, VOTING_SECONDS) = (registrationSeconds, votingSeconds);
    }

    /// @inheritdoc IPolls
    function create(Terms calldata terms) external payable returns (bytes32 pollId) {
        pollId = keccak256(abi.encode(msg.sender, terms));
        Poll storage poll = _polls[pollId];
        if (poll.creator != address(0)) revert PollExists(pollId);
        _requireLength(bytes(terms.question).length, 1, 400);
        _requireLength(terms.choices.length, 2, poll.counts.length);
        _requireLength(terms.members.length, MIN_KEYS, MAX_MEMBERS);
        uint256 required = terms.members.length * (uint256(terms.registrationPay) + terms.votePay);
        if (msg.value != required) revert WrongPrepayment(msg.value, required);

        for (uint256 i; i < terms.choices.length; ++i) {
            _requireLength(bytes(terms.choices[i]).length, 1, 100);
            poll.choices.push(terms.choices[i]);
        }
        address last;
        for (uint256 i; i < terms.members.length; ++i) {
            if (terms.members[i] <= last) revert MembersNotAscending(terms.members[i]);
            last = terms.members[i];
        }
        (poll.creator, poll.funds) = (msg.sender, msg.value);
        poll.registersUntil = uint40(block.timestamp) + REGISTRATION_SECONDS;
        poll.endsAt = poll.registersUntil + VOTING_SECONDS;
        (poll.registrationPay, poll.votePay) = (terms.registrationPay, terms.votePay);
        poll.question = terms.question;
        poll.members = terms.members;
        emit PollCreated(pollId, msg.sender, terms, poll.registersUntil, poll.endsAt);
    }

    /// @inheritdoc IPolls
    function register(bytes32 pollId, Registration calldata registration) external returns (uint256 paid) {
        // Check
        Poll storage poll = _inStage(pollId, Stage.Registration);
        uint256 seat = registration.seat;
        if (seat >= poll.members.length || poll.registered & (1 << seat) != 0) revert SeatNotOpen(seat);
        address member = poll.members[seat];
        if (msg.sender != member && _signerOf(pollId, registration) != member) revert NoMemberConsent(member);
        Point memory key = _valid(registration.key);
        // Without this proof, a member could front-run another member by registering their key and lock them out.
        bytes32 context = keccak256(abi.encode(KEY_LABEL, block.chainid, this, pollId, member));
        if (!key.isPossessed(context, registration.challenge, registration.response)) revert RingKeyNotProven();
        if (_hasKey[pollId][key.x]) revert RingKeyRepeated();

        // Effect
        _hasKey[pollId][key.x] = true;
        poll.registered |= 1 << seat;
        poll.ring.push(key);
        emit RingKeyRegistered(pollId, member, key);

        // Interaction
        return _pay(poll, registration.payee, poll.registrationPay);
    }

    /// @inheritdoc IPolls
    function vote(bytes32 pollId, Ballot calldata ballot) external returns (uint256 paid) {
        // Check
        Poll storage poll = _inStage(pollId, Stage.Voting);
        if (ballot.choice >= poll.choices.length) revert UnknownChoice(ballot.choice, poll.choices.length);
        Point memory tag = _valid(ballot.tag);
        // Check the tag before the expensive signature, so that submitting a duplicate ballot wastes little gas.
        if (_hasTag[pollId][tag.x]) revert TagUsed();
        Point[] memory ring = poll.ring;
        bytes32 scope = keccak256(abi.encode(SCOPE_LABEL, block.chainid, this, pollId, ring));
        bytes32 message = keccak256(abi.encode(scope, ballot.choice, ballot.payee, tag));
        if (!RingSignature.isSigned(ring, scope, message, tag, ballot.challenge, ballot.responses))
            revert InvalidRingSignature();

        // Effect
        _hasTag[pollId][tag.x] = true;
        ++poll.votes;
        ++poll.counts[ballot.choice];
        emit BallotCast(pollId, ballot.choice, tag);

        // Interaction
        return _pay(poll, ballot.payee, poll.votePay);
    }

    /// @inheritdoc IPolls
    function reclaim(bytes32 pollId, address payable to) external {
        // Check
        Poll storage poll = _inStage(pollId, Stage.Ended);
        if (msg.sender != poll.creator) revert NotPollCreator(msg.sender);

        // Effect
        uint256 amount = poll.funds;
        poll.funds = 0;
        emit PrepaymentReclaimed(pollId, to, amount);

        // Interaction
        Address.sendValue(to, amount);
    }

    /// @inheritdoc IPolls
    function pollOf(bytes32 pollId) external view returns (Poll memory) {
        return _polls[pollId];
    }

    /// @inheritdoc IPolls
    function stageOf(bytes32 pollId) public view returns (Stage) {
        Poll storage poll = _polls[pollId];
        uint256 keys = poll.ring.length;
        if (block.timestamp < poll.registersUntil && keys < poll.members.length) return Stage.Registration;
        return block.timestamp < poll.endsAt && keys >= MIN_KEYS && poll.votes < keys ? Stage.Voting : Stage.Ended;
    }

    /// @dev Sends `payee` a gas reimbursement from the poll's funds, and returns the amount paid. If the transfer
    /// fails, it returns 0 and the amount stays in the poll for its creator to reclaim.
    function _pay(Poll storage poll, address payee, uint256 amount) private returns (uint256 paid) {
        poll.funds -= amount;
        if (BoundedPayment.push(BoundedPayment.BNB, payee, amount)) return amount;
        poll.funds += amount;
    }

    function _inStage(bytes32 pollId, Stage required) private view returns (Poll storage) {
        Stage stage = stageOf(pollId);
        if (stage != required) revert WrongPollStage(stage, required);
        return _polls[pollId];
    }

    /// @dev Returns the signer of a registration's consent, or the zero address for an invalid signature. ERC-1271 is
    /// not supported, because a contract could accept the signature in a simulation and then consume all of the
    /// submitter's gas on chain.
    function _signerOf(bytes32 pollId, Registration calldata registration) private view returns (address signer) {
        bytes32 data = keccak256(abi.encode(REGISTRATION_TYPEHASH, pollId, registration.key, registration.payee));
        (signer, , ) = ECDSA.tryRecoverCalldata(_hashTypedDataV4(data), registration.consent);
    }

    function _valid(Point memory point) private pure returns (Point memory) {
        if (!point.isValid()) revert InvalidCurvePoint(point.x, point.y);
        return point;
    }

    function _requireLength(uint256 length, uint256 min, uint256 max) private pure {
        if (length < min || length > max) revert LengthOutOfRange(length, min, max);
    }
}
