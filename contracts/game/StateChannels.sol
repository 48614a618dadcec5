// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {CompactSignature} from "../crosschain/libraries/CompactSignature.sol";
import {Payouts} from "../token/Payouts.sol";
import {IGame} from "./IGame.sol";
import {IGameRegistry} from "./IGameRegistry.sol";
import {Channel, ChannelPhase, ChannelState, ChannelStatus, IStateChannels, Participant} from "./IStateChannels.sol";
import {ChannelHash} from "./libraries/ChannelHash.sol";
import {GameCall, Rules} from "./libraries/GameCall.sol";
import {RoundPayout} from "./libraries/RoundPayout.sol";

/// @title StateChannels
/// @notice Holds the deposits of game state channels and resolves their disputes. See `IStateChannels` for the API
/// and `docs/specification/state-channels.md` for the invariants.
contract StateChannels is IStateChannels, EIP712, Payouts {
    using SafeERC20 for IERC20;
    using ChannelHash for bytes32;

    /// @notice Minimum number of participants in a channel.
    uint256 public constant MIN_PARTICIPANTS = 2;
    /// @notice Maximum number of participants in a channel.
    uint256 public constant MAX_PARTICIPANTS = 16;
    /// @notice Minimum length of the challenge window, in seconds. In a shorter window, waiting for finality and
    /// replacing an underpriced transaction would use up a significant part of the time.
    uint256 public constant MIN_CHALLENGE_SECONDS = 5 minutes;
    /// @notice Maximum length of the challenge window, in seconds. It limits how long an abandoned channel locks its
    /// deposits.
    uint256 public constant MAX_CHALLENGE_SECONDS = 3 days;
    /// @notice Minimum ratio of a channel's `lifeSeconds` to its `challengeSeconds`. The time limit on on-chain play
    /// protects against rules that never end a round. It must be long enough that a losing player cannot stall until
    /// the wagers are refunded.
    uint256 public constant MIN_MOVES_IN_LIFE = 100;
    /// @notice Upper limit for a channel's `lifeSeconds`, the maximum duration of on-chain play.
    uint256 public constant MAX_LIFE_SECONDS = 365 days;
    /// @notice Maximum total deposit of a channel, so that no payout overflows.
    uint256 public constant MAX_DEPOSITS = type(uint128).max;

    /// @notice The registry against which a channel's game, rules and `callGas` are checked at the first deposit.
    IGameRegistry public immutable REGISTRY;

    mapping(bytes32 channelId => ChannelStatus) private _channels;

    /// @param registry The game registry.
    constructor(IGameRegistry registry) EIP712("StateChannels", "1") {
        REGISTRY = registry;
    }

    /// @inheritdoc IStateChannels
    function deposit(
        Channel calldata channel,
        uint256 participant
    ) external payable nonReentrant returns (bytes32 channelId) {
        // Check
        channelId = _idOf(channel);
        ChannelStatus storage status = _channels[channelId];
        ChannelPhase phase = status.phase;
        if (phase == ChannelPhase.None) {
            _requireChannel(channel);
            emit ChannelOpened(channelId, channel.gameId, channel);
        } else if (phase != ChannelPhase.Funding) {
            revert WrongChannelPhase(channelId, phase);
        }
        uint256 required = _asAccount(channel, participant).deposit;
        uint256 funded = status.funded | (1 << participant);
        if (funded == status.funded) revert DepositPaidAlready(participant);
        uint256 value = channel.token == BNB ? required : 0;
        if (msg.value != value) revert WrongDepositValue(msg.value, value);

        // Effect
        bool isFunded = funded == (1 << channel.participants.length) - 1;
        (status.phase, status.funded) = (isFunded ? ChannelPhase.Open : ChannelPhase.Funding, uint16(funded));
        emit DepositPaid(channelId, participant);
        if (isFunded) emit ChannelFunded(channelId);

        // Interaction
        if (channel.token != BNB) _pull(IERC20(channel.token), required);
    }

    /// @inheritdoc IStateChannels
    function withdrawDeposit(Channel calldata channel, uint256 participant) external nonReentrant {
        // Check
        bytes32 channelId = _idOf(channel);
        ChannelStatus storage status = _channels[channelId];
        ChannelPhase phase = status.phase;
        if (phase != ChannelPhase.Funding && phase != ChannelPhase.Cancelled)
            revert WrongChannelPhase(channelId, phase);
        Participant calldata party = _asAccount(channel, participant);
        uint256 funded = status.funded & ~(1 << participant);
        if (funded == status.funded) revert NoDeposit(participant);

        // Effect
        (status.phase, status.funded) = (ChannelPhase.Cancelled, uint16(funded));
        emit DepositWithdrawn(channelId, participant);

        // Interaction
        _payOrOwe(party.account, channel.token, party.deposit);
    }

    /// @inheritdoc IStateChannels
    function close(
        Channel calldata channel,
        uint64 version,
        uint256[] calldata balances,
        bytes calldata signatures
    ) external nonReentrant {
        bytes32 channelId = _idOf(channel);
        ChannelStatus storage status = _channels[channelId];
        ChannelPhase phase = status.phase;
        if (phase != ChannelPhase.Open && phase != ChannelPhase.Disputed && phase != ChannelPhase.Playing) {
            revert WrongChannelPhase(channelId, phase);
        }
        // `status.version` is the version of the disputed state, or 0 if there is no dispute.
        if (version < status.version) revert CloseOutdated(version, status.version);
        _requireBalances(channel, balances, 0);
        _requireSigned(channel, channelId.ofClose(version, balances), signatures);
        _settle(channel, channelId, balances);
    }

    /// @inheritdoc IStateChannels
    function challenge(
        Channel calldata channel,
        ChannelState calldata state,
        bytes calldata signatures
    ) external nonReentrant {
        // Check
        bytes32 channelId = _idOf(channel);
        ChannelStatus storage status = _channels[channelId];
        if (status.phase != ChannelPhase.Open) revert WrongChannelPhase(channelId, status.phase);
        _requireAnyParticipant(channel);
        bytes32 stateHash = _acceptedHash(channel, channelId, state, signatures);

        // Effect
        uint40 deadline = uint40(block.timestamp + channel.challengeSeconds);
        uint40 end = deadline + channel.lifeSeconds;
        status.phase = ChannelPhase.Disputed;
        (status.version, status.deadline, status.end) = (state.version, deadline, end);
        status.stateHash = stateHash;
        emit Challenged(channelId, state.version, deadline, end, state);
    }

    /// @inheritdoc IStateChannels
    function respond(
        Channel calldata channel,
        ChannelState calldata state,
        bytes calldata signatures
    ) external nonReentrant {
        // Check
        bytes32 channelId = _idOf(channel);
        ChannelStatus storage status = _channels[channelId];
        if (status.phase != ChannelPhase.Disputed) revert WrongChannelPhase(channelId, status.phase);
        if (block.timestamp > status.deadline) revert WindowOver(block.timestamp, status.deadline);
        if (state.version <= status.version) revert StateNotNewer(state.version, status.version);
        bytes32 stateHash = _acceptedHash(channel, channelId, state, signatures);

        // Effect
        (status.version, status.stateHash) = (state.version, stateHash);
        emit ChallengeResponded(channelId, state.version, state);
    }

    /// @inheritdoc IStateChannels
    function play(
        Channel calldata channel,
        ChannelState calldata state,
        uint256 participant,
        bytes calldata move
    ) external nonReentrant {
        bytes32 channelId = _idOf(channel);
        uint256 deadline = _requirePlaying(channel, channelId, state);
        if (block.timestamp > deadline) revert ChannelMoveTooLate(block.timestamp, deadline);
        Participant calldata party = _participant(channel, participant);
        if (!_isAccountOrSigner(msg.sender, party)) revert NotTheParticipant(msg.sender, participant);

        (bool ok, bytes memory next) = GameCall.play(_rulesOf(channel), state.gameState, participant, move);
        if (!ok) revert ChannelMoveRejected(participant);
        (uint40 nextDeadline, uint256[] memory payouts) = _advance(channel, channelId, state, next);
        emit MovePlayed(channelId, participant, move, nextDeadline, next);
        if (payouts.length != 0) _settle(channel, channelId, payouts);
    }

    /// @inheritdoc IStateChannels
    function expire(Channel calldata channel, ChannelState calldata state) external nonReentrant {
        bytes32 channelId = _idOf(channel);
        uint256 deadline = _requirePlaying(channel, channelId, state);
        if (block.timestamp <= deadline) revert MoveStillPossible(block.timestamp, deadline);

        (bool ok, bytes memory next) = GameCall.expire(_rulesOf(channel), state.gameState);
        if (!ok || keccak256(next) == keccak256(state.gameState)) {
            _settle(channel, channelId, state.balances);
            return;
        }
        (uint40 nextDeadline, uint256[] memory payouts) = _advance(channel, channelId, state, next);
        emit MoveExpired(channelId, nextDeadline, next);
        if (payouts.length != 0) _settle(channel, channelId, payouts);
    }

    /// @inheritdoc IStateChannels
    function conclude(Channel calldata channel, ChannelState calldata state) external nonReentrant {
        bytes32 channelId = _idOf(channel);
        ChannelStatus storage status = _requireDisputed(channelId, state);
        // A round that ends through `play` or `expire` is paid out immediately. A finished round can therefore only
        // reach this point as a signed state, in the `Disputed` phase.
        if (status.phase == ChannelPhase.Disputed) {
            (bool isOver, uint256[] memory payouts) = _result(channel, state);
            if (isOver) {
                _settle(channel, channelId, payouts);
                return;
            }
        }
        if (block.timestamp <= status.end) revert RoundRuns(block.timestamp, status.end);
        _settle(channel, channelId, _payoutsOnTimeout(channel, channelId, state));
    }

    /// @inheritdoc IStateChannels
    function channelIdOf(Channel calldata channel) external view returns (bytes32) {
        return _idOf(channel);
    }

    /// @inheritdoc IStateChannels
    function statusOf(bytes32 channelId) external view returns (ChannelStatus memory) {
        return _channels[channelId];
    }

    function _idOf(Channel calldata channel) private view returns (bytes32) {
        return ChannelHash.idOf(channel, block.chainid, address(this));
    }

    function _pull(IERC20 token, uint256 amount) private {
        uint256 before = token.balanceOf(address(this));
        token.safeTransferFrom(msg.sender, address(this), amount);
        uint256 received = token.balanceOf(address(this)) - before;
        if (received != amount) revert WrongDepositReceived(received, amount);
    }

    /// @dev Closes the channel and pays each participant their entry in `payouts`. If a transfer fails, the amount is
    /// recorded as owed. The caller must ensure that `payouts` sums to the channel's total deposits.
    function _settle(Channel calldata channel, bytes32 channelId, uint256[] memory payouts) private {
        // Effect
        ChannelStatus storage status = _channels[channelId];
        if (status.phase != ChannelPhase.Open) status.stateHash = 0;
        status.phase = ChannelPhase.Closed;
        emit ChannelClosed(channelId, payouts);

        // Interaction
        for (uint256 i = 0; i < payouts.length; ++i) {
            _payOrOwe(channel.participants[i].account, channel.token, payouts[i]);
        }
    }

    /// @dev Processes the game state `next`, which the rules returned after a move or a missed deadline. If the round
    /// continues, this stores the new state hash and move deadline. Otherwise it stores nothing and returns the
    /// payouts, which the caller must settle.
    /// @return deadline The last Unix second at which the next move can be played, or 0 if the round has ended.
    /// @return payouts The amount to pay each participant, or an empty array if the round continues. If `IGame.outcome`
    /// fails or returns malformed data, the round ends and all wagers are refunded.
    function _advance(
        Channel calldata channel,
        bytes32 channelId,
        ChannelState calldata state,
        bytes memory next
    ) private returns (uint40 deadline, uint256[] memory payouts) {
        (bool ok, bool isOver, uint256[] memory shareBps) = GameCall.outcome(
            _rulesOf(channel),
            next,
            channel.participants.length
        );
        if (!ok) return (0, state.balances);
        if (isOver) return (0, RoundPayout.settle(state.balances, state.stake, shareBps));
        deadline = uint40(block.timestamp + channel.challengeSeconds);
        ChannelStatus storage status = _channels[channelId];
        (status.phase, status.deadline) = (ChannelPhase.Playing, deadline);
        status.stateHash = channelId.ofState(state, next);
    }

    /// @dev Returns the payouts of a signed state as it stands, without playing further moves. `isOver` is false if the
    /// state's round is still in progress. A state without a round pays out its balances. If `IGame.outcome` fails or
    /// returns malformed data, the round counts as over and all wagers are refunded, as in `_advance`.
    function _result(
        Channel calldata channel,
        ChannelState calldata state
    ) private view returns (bool isOver, uint256[] memory payouts) {
        if (state.gameState.length == 0) return (true, state.balances);
        uint256[] memory shareBps;
        bool ok;
        (ok, isOver, shareBps) = GameCall.outcome(_rulesOf(channel), state.gameState, channel.participants.length);
        if (!ok) return (true, state.balances);
        if (isOver) payouts = RoundPayout.settle(state.balances, state.stake, shareBps);
    }

    /// @dev Returns the payouts for a round that is unfinished at `end`. If a move deadline before `end` was missed,
    /// `IGame.expire` is applied, so the late player gains nothing when nobody called `expire` in time. If no
    /// deadline was missed, or the rules do not end the round, the wagers are refunded.
    function _payoutsOnTimeout(
        Channel calldata channel,
        bytes32 channelId,
        ChannelState calldata state
    ) private returns (uint256[] memory payouts) {
        ChannelStatus storage status = _channels[channelId];
        if (_moveDeadline(channel, status) >= status.end) return state.balances;
        (bool ok, bytes memory next) = GameCall.expire(_rulesOf(channel), state.gameState);
        if (!ok) return state.balances;
        emit MoveExpired(channelId, 0, next);
        bool isOver;
        uint256[] memory shareBps;
        (ok, isOver, shareBps) = GameCall.outcome(_rulesOf(channel), next, channel.participants.length);
        return ok && isOver ? RoundPayout.settle(state.balances, state.stake, shareBps) : state.balances;
    }

    /// @dev Returns the last Unix second at which the next move can be played. For the first on-chain move, this is
    /// `challengeSeconds` after the end of the challenge window.
    function _moveDeadline(Channel calldata channel, ChannelStatus storage status) private view returns (uint256) {
        return status.deadline + (status.phase == ChannelPhase.Disputed ? channel.challengeSeconds : 0);
    }

    /// @dev Reverts unless the channel is in a dispute whose challenge window has ended, so that newer signed states
    /// are no longer accepted, and `state` matches the stored state hash. Returns the channel's status.
    function _requireDisputed(
        bytes32 channelId,
        ChannelState calldata state
    ) private view returns (ChannelStatus storage status) {
        status = _channels[channelId];
        ChannelPhase phase = status.phase;
        if (phase == ChannelPhase.Disputed) {
            if (block.timestamp <= status.deadline) revert WindowOpen(block.timestamp, status.deadline);
        } else if (phase != ChannelPhase.Playing) {
            revert WrongChannelPhase(channelId, phase);
        }
        bytes32 given = channelId.ofState(state);
        if (given != status.stateHash) revert NotTheDisputedState(given, status.stateHash);
    }

    /// @dev Reverts unless the round in `state` can continue on chain through `play` or `expire`. The challenge window
    /// must have ended, `state` must match the stored state hash, the round must be unfinished, and the time limit on
    /// on-chain play must not have passed.
    /// @return deadline The last Unix second at which the next move can be played.
    function _requirePlaying(
        Channel calldata channel,
        bytes32 channelId,
        ChannelState calldata state
    ) private view returns (uint256 deadline) {
        ChannelStatus storage status = _requireDisputed(channelId, state);
        if (block.timestamp > status.end) revert LifeOver(block.timestamp, status.end);
        if (status.phase == ChannelPhase.Disputed) {
            (bool isOver, ) = _result(channel, state);
            if (isOver) revert NothingToPlay(channelId);
        }
        return _moveDeadline(channel, status);
    }

    /// @dev Validates a state and returns its struct hash. It must be signed by all participants or be the initial
    /// state.
    function _acceptedHash(
        Channel calldata channel,
        bytes32 channelId,
        ChannelState calldata state,
        bytes calldata signatures
    ) private view returns (bytes32 stateHash) {
        uint256 length = state.gameState.length;
        if (length > GameCall.MAX_STATE_BYTES) revert GameStateTooLong(length, GameCall.MAX_STATE_BYTES);
        if (length == 0 && state.stake != 0) revert StakeWithoutRound(state.stake);
        _requireBalances(channel, state.balances, state.stake);
        stateHash = channelId.ofState(state);
        if (state.version != 0) {
            _requireSigned(channel, stateHash, signatures);
            return stateHash;
        }
        if (signatures.length != 0) revert SignatureBytes(signatures.length, 0);
        if (length != 0) revert NotTheInitialState();
        for (uint256 i = 0; i < state.balances.length; ++i) {
            if (state.balances[i] != channel.participants[i].deposit) revert NotTheInitialState();
        }
    }

    function _rulesOf(Channel calldata channel) private pure returns (Rules) {
        return GameCall.rulesOf(channel.rules, channel.callGas);
    }

    function _requireBalances(Channel calldata channel, uint256[] calldata balances, uint256 stake) private pure {
        uint256 count = channel.participants.length;
        if (balances.length != count) revert BalanceCount(balances.length, count);
        uint256 deposits = 0;
        uint256 sum = 0;
        for (uint256 i = 0; i < count; ++i) {
            deposits += channel.participants[i].deposit;
            if (balances[i] < stake) revert StakeAboveBalance(i, stake, balances[i]);
            // Limiting each balance prevents the sum from overflowing.
            if (balances[i] > MAX_DEPOSITS) revert BalancesNotDeposits(balances[i], MAX_DEPOSITS);
            sum += balances[i];
        }
        if (sum != deposits) revert BalancesNotDeposits(sum, deposits);
    }

    function _requireSigned(Channel calldata channel, bytes32 structHash, bytes calldata signatures) private view {
        uint256 count = channel.participants.length;
        uint256 required = count * CompactSignature.BYTES;
        if (signatures.length != required) revert SignatureBytes(signatures.length, required);
        bytes32 digest = _hashTypedDataV4(structHash);
        for (uint256 i = 0; i < count; ++i) {
            uint256 at = i * CompactSignature.BYTES;
            address recovered = CompactSignature.recover(digest, signatures[at:at + CompactSignature.BYTES]);
            address signer = channel.participants[i].signer;
            if (recovered != signer) revert NotSignedBy(i, signer, recovered);
        }
    }

    /// @dev Reverts unless a channel with these parameters can be opened now. It checks the participants, deposits and
    /// time limits, that the game is not retired, and that the rules and `callGas` match the registry.
    function _requireChannel(Channel calldata channel) private view {
        uint256 count = channel.participants.length;
        if (count < MIN_PARTICIPANTS || count > MAX_PARTICIPANTS) {
            revert ParticipantCount(count, MIN_PARTICIPANTS, MAX_PARTICIPANTS);
        }
        uint256 total = 0;
        for (uint256 i = 0; i < count; ++i) {
            Participant calldata party = channel.participants[i];
            // An invalid signature recovers to the zero address, so that address must not be a signer.
            if (party.account == address(0) || party.signer == address(0)) revert ParticipantMissing(i);
            if (party.deposit == 0) revert DepositMissing(i);
            if (party.deposit > MAX_DEPOSITS) revert DepositsTooLarge(party.deposit, MAX_DEPOSITS);
            total += party.deposit;
        }
        if (total > MAX_DEPOSITS) revert DepositsTooLarge(total, MAX_DEPOSITS);
        uint256 responseTime = channel.challengeSeconds;
        if (responseTime < MIN_CHALLENGE_SECONDS || responseTime > MAX_CHALLENGE_SECONDS) {
            revert ChallengeTimeOutOfRange(responseTime, MIN_CHALLENGE_SECONDS, MAX_CHALLENGE_SECONDS);
        }
        uint256 minLife = MIN_MOVES_IN_LIFE * responseTime;
        if (channel.lifeSeconds < minLife || channel.lifeSeconds > MAX_LIFE_SECONDS) {
            revert LifeOutOfRange(channel.lifeSeconds, minLife, MAX_LIFE_SECONDS);
        }
        (IGame rules, uint256 callGas) = REGISTRY.rulesForNew(channel.gameId);
        if (channel.rules != rules) revert NotTheRules(address(channel.rules), address(rules));
        if (channel.callGas != callGas) revert WrongCallGas(channel.callGas, callGas);
    }

    function _requireAnyParticipant(Channel calldata channel) private view {
        for (uint256 i = 0; i < channel.participants.length; ++i) {
            if (_isAccountOrSigner(msg.sender, channel.participants[i])) return;
        }
        revert NotAParticipant(msg.sender);
    }

    function _asAccount(
        Channel calldata channel,
        uint256 participant
    ) private view returns (Participant calldata party) {
        party = _participant(channel, participant);
        if (msg.sender != party.account) revert NotTheAccount(msg.sender, party.account);
    }

    function _participant(
        Channel calldata channel,
        uint256 participant
    ) private pure returns (Participant calldata party) {
        uint256 count = channel.participants.length;
        if (participant >= count) revert UnknownParticipant(participant, count);
        return channel.participants[participant];
    }

    function _isAccountOrSigner(address caller, Participant calldata party) private pure returns (bool) {
        return caller == party.account || caller == party.signer;
    }
}
