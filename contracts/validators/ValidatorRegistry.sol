// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {IGateway} from "../crosschain/IGateway.sol";
import {CompactSignature} from "../crosschain/libraries/CompactSignature.sol";
import {SignerSet} from "../crosschain/libraries/SignerSet.sol";
import {Rotation} from "../crosschain/types/QCP.sol";
import {Admission} from "./Admission.sol";
import {IAdmission} from "./IAdmission.sol";
import {ICoreNodes} from "./ICoreNodes.sol";
import {IDelegation} from "./IDelegation.sol";
import {
    Absence,
    IValidatorRegistry,
    Offence,
    Operator,
    OperatorStatus,
    Registration,
    RegistryParams,
    SignerKey
} from "./IValidatorRegistry.sol";

/// @title ValidatorRegistry
/// @notice Registers validators, maintains the active set of up to 21, and publishes their signing keys to the
/// cross-chain gateway. See `IValidatorRegistry` for the concepts, and `IAdmission` for how new validators are
/// admitted.
/// @dev The invariants and design decisions are in `docs/specification/validators.md`.
contract ValidatorRegistry is IValidatorRegistry, Admission, AccessManaged, EIP712 {
    using SignerSet for bytes;

    /// @dev The state of the most recently published signer set.
    /// - `slashed`: The number of its validators that have been slashed.
    /// - `recent`: The number of slashes that count toward the automatic pause of the gateway's lanes. The count
    /// carries over to a new set only if the previous set had a slash, and is reset when the pause is executed.
    /// - `changed`: True if the active set or one of its keys has changed since the publication.
    /// - `pauseDue`: True if the lanes must be paused and the pause has not been executed.
    /// - `isPreviousSlashed`: True if a validator of the set before this one has been slashed.
    struct Latest {
        uint64 epoch;
        uint64 publishedAt;
        uint8 slashed;
        uint32 recent;
        bool changed;
        bool pauseDue;
        bool isPreviousSlashed;
    }

    /// @notice The maximum size of the active set, which equals the gateway's maximum number of signers.
    uint256 public constant MAX_ACTIVE_VALIDATORS = 21;
    /// @notice How long a published signer set is valid, in seconds. This is the longest validity that a gateway
    /// accepts.
    uint64 public constant VALIDITY_SECONDS = 7 days;
    /// @notice How long an inactive operator has to return with `unjail`, in seconds (7 days).
    /// @dev An operator cannot be closed earlier. This must be at least `VALIDITY_SECONDS`, so that every signer set
    /// with one of its keys has expired before its collateral starts unbonding.
    uint64 public constant RETURN_SECONDS = VALIDITY_SECONDS;
    /// @notice How long genesis operators can still join without a vote after the first epoch is published, in seconds.
    uint64 public constant GENESIS_SECONDS = 7 days;
    /// @notice The share of a validator's delegated COS that is slashed for a proven offence, in basis points.
    uint256 public constant OFFENCE_BPS = 2_000;
    /// @notice The share of a validator's delegated COS that is slashed for missed signatures, in basis points.
    uint256 public constant MISSED_BPS = 1;
    /// @notice The maximum length of an operator's public URL, in bytes.
    uint256 public constant MAX_PUBLIC_URL_BYTES = 256;
    bytes32 private constant CLAIM_TYPEHASH = keccak256("SignerClaim(address operator,address signer)");

    /// @inheritdoc IValidatorRegistry
    IGateway public immutable GATEWAY;
    /// @inheritdoc IValidatorRegistry
    ICoreNodes public immutable NODES;
    /// @inheritdoc IValidatorRegistry
    IDelegation public immutable DELEGATION;
    /// @inheritdoc IValidatorRegistry
    uint64 public immutable RENEW_AFTER;
    /// @notice The minimum number of seconds between two publications, unless a validator in the latest set was
    /// slashed. It is twice the gateway's rotation delay, so that a lagging gateway on another chain can install two
    /// epochs for each one published here, and catch up.
    uint64 public immutable MIN_INTERVAL;
    /// @notice The smallest active set that can be published, which equals the gateway's minimum number of signers.
    uint256 public immutable MIN_ACTIVE_VALIDATORS;

    /// @inheritdoc IValidatorRegistry
    address public slashing;
    /// @inheritdoc IValidatorRegistry
    address public certificateSlashing;
    /// @inheritdoc IValidatorRegistry
    address public liveness;
    /// @inheritdoc IValidatorRegistry
    uint64 public genesisEndsAt;
    Latest private _latest;
    /// @dev The address of a contract whose bytecode holds the signing keys of the active set in ascending order.
    /// Publishing a signer set reads all of the keys, and bytecode is cheaper to read than storage.
    address private _activeSet;
    address[] private _accounts;
    mapping(address account => Operator) private _operators;
    mapping(address signer => SignerKey) private _keys;
    /// @dev The Unix time at which each epoch expires, as originally published, or zero if this registry did not
    /// publish the epoch. The epoch's signers are stored in the gateway.
    mapping(uint64 epoch => uint64) private _validUntil;

    /// @notice Deploys the registry with no operators.
    /// @dev Reverts with `NotAContract` if an address has no code, and with `RenewalOutOfRange`,
    /// `AdmissionShareOutOfRange` or `VotingPeriodOutOfRange` if a parameter is out of range.
    /// @param authority The `AccessManager` that controls the restricted functions.
    /// @param gateway The cross-chain gateway on this chain, in which epochs are installed.
    /// @param params The remaining settings. See `RegistryParams`.
    constructor(
        address authority,
        IGateway gateway,
        RegistryParams memory params
    ) AccessManaged(authority) Admission(params.admissionBps, params.votingSeconds) EIP712("ValidatorRegistry", "1") {
        _requireContract(authority);
        _requireContract(address(gateway));
        _requireContract(address(params.nodes));
        _requireContract(address(params.delegation));
        uint64 interval = 2 * gateway.ROTATION_DELAY();
        if (params.renewAfter < interval || params.renewAfter >= VALIDITY_SECONDS) {
            revert RenewalOutOfRange(params.renewAfter, interval, VALIDITY_SECONDS - 1);
        }
        GATEWAY = gateway;
        NODES = params.nodes;
        DELEGATION = params.delegation;
        RENEW_AFTER = params.renewAfter;
        MIN_INTERVAL = interval;
        MIN_ACTIVE_VALIDATORS = gateway.MIN_SIGNERS();
    }

    /// @inheritdoc IValidatorRegistry
    function register(Registration calldata registration) external {
        // Check
        _requireStatus(msg.sender, OperatorStatus.None);

        // Effect
        _accounts.push(msg.sender);
        _operators[msg.sender].status = OperatorStatus.Candidate;
        emit OperatorRegistered(msg.sender, registration.position);
        _setSigner(registration.signer, registration.consent);
        _setPublicUrl(registration.publicUrl);
        if (_joinsWithoutVote(msg.sender)) _enter(msg.sender);
        else _open(msg.sender);

        // Interaction
        NODES.bind(msg.sender, registration.position);
        DELEGATION.open(
            msg.sender,
            registration.maxCommissionBps,
            registration.maxChangeBps,
            registration.commissionBps
        );
    }

    /// @inheritdoc IValidatorRegistry
    function setSigner(address signer, bytes calldata consent) external {
        _requirePresent(msg.sender);
        _setSigner(signer, consent);
    }

    /// @inheritdoc IValidatorRegistry
    function setPublicUrl(string calldata publicUrl) external {
        _requirePresent(msg.sender);
        _setPublicUrl(publicUrl);
    }

    /// @inheritdoc IValidatorRegistry
    function revoke() external {
        if (_operators[msg.sender].status == OperatorStatus.Candidate) _close(msg.sender);
        else _deactivate(msg.sender, Absence.Revoked);
    }

    /// @inheritdoc IValidatorRegistry
    function unjail() external {
        _requireStatus(msg.sender, OperatorStatus.Inactive);
        uint256 deadline = closableAt(msg.sender);
        if (block.timestamp >= deadline) revert ReturnTooLate(block.timestamp, deadline);
        _enter(msg.sender);
    }

    /// @inheritdoc IValidatorRegistry
    function close(address operator) external {
        _requireStatus(operator, OperatorStatus.Inactive);
        uint256 earliest = closableAt(operator);
        if (block.timestamp < earliest) revert CloseTooEarly(block.timestamp, earliest);
        _close(operator);
    }

    /// @inheritdoc IAdmission
    function admitByRecovery(address candidate) external restricted {
        _admit(candidate, recoveryVotesNeeded());
    }

    /// @inheritdoc IValidatorRegistry
    function jailMissing(address operator) external {
        if (msg.sender != liveness) revert WrongCaller(msg.sender, liveness);
        // An inactive operator is still slashed, so leaving just before the period closes does not avoid the penalty.
        if (_operators[operator].status != OperatorStatus.Inactive) _deactivate(operator, Absence.Missed);
        DELEGATION.slash(operator, MISSED_BPS);
    }

    /// @inheritdoc IValidatorRegistry
    function enterActiveSet(address operator) external {
        // Check
        _requireStatus(operator, OperatorStatus.Standby);
        address weakest;
        if (_activeCount() == MAX_ACTIVE_VALIDATORS) {
            uint256 lowestBond;
            (weakest, lowestBond) = _weakestActive();
            uint256 bond = DELEGATION.bondOf(operator);
            if (bond <= lowestBond) revert NotOutranking(operator, bond, lowestBond);
        }

        // Effect
        if (weakest != address(0)) _setStatus(weakest, OperatorStatus.Standby);
        _setStatus(operator, OperatorStatus.Active);
        _updateActiveSet(_operators[weakest].signer, _operators[operator].signer);
    }

    /// @inheritdoc IValidatorRegistry
    function publishEpoch() external returns (uint64 epoch) {
        // Check
        uint256 earliest = publishableFrom();
        if (block.timestamp < earliest) revert PublishedTooEarly(block.timestamp, earliest);
        address[] memory signers = activeSigners();
        if (signers.length < MIN_ACTIVE_VALIDATORS) revert TooFewOperators(signers.length, MIN_ACTIVE_VALIDATORS);

        // Effect
        Latest memory previous = _latest;
        epoch = previous.epoch + 1;
        uint64 validUntil = uint64(block.timestamp) + VALIDITY_SECONDS;
        _validUntil[epoch] = validUntil;
        if (previous.epoch == 0) genesisEndsAt = uint64(block.timestamp) + GENESIS_SECONDS;
        _latest = Latest({
            epoch: epoch,
            publishedAt: uint64(block.timestamp),
            slashed: 0,
            // Carry the count over, so that publishing a new set after each slash cannot avoid the automatic pause.
            recent: previous.slashed == 0 ? 0 : previous.recent,
            changed: false,
            pauseDue: previous.pauseDue,
            isPreviousSlashed: previous.slashed != 0
        });
        emit EpochPublished(epoch, validUntil, keccak256(abi.encodePacked(signers)));

        // Interaction
        GATEWAY.setEpoch(Rotation(epoch, validUntil, signers));
    }

    /// @inheritdoc IValidatorRegistry
    function slash(address signer, Offence offence, bytes32 evidence) external {
        // Check
        if (msg.sender != slashing && msg.sender != certificateSlashing) revert WrongCaller(msg.sender, slashing);
        address account = _keys[signer].operator;
        OperatorStatus status = _operators[account].status;
        bool stands = status > OperatorStatus.Candidate && status < OperatorStatus.Slashed;
        (uint256 position, ) = NODES.depositOf(account);
        uint256 amount = stands ? NODES.principalOf(position) : 0;
        if (amount == 0) revert NotSlashable(account, status);

        // Effect
        if (_isMember(account)) _leave(account);
        _setStatus(account, OperatorStatus.Slashed);
        emit OperatorSlashed(account, signer, offence, evidence, amount);

        // Interaction
        NODES.slash(account);
        DELEGATION.slash(account, OFFENCE_BPS);
        DELEGATION.close(account);
        _countSlash(account);
    }

    /// @inheritdoc IValidatorRegistry
    function pauseLanes() external {
        if (!_latest.pauseDue) revert NoPauseDue();
        _endPauseDue();
        GATEWAY.pauseAll();
    }

    /// @inheritdoc IValidatorRegistry
    function setSlashers(address ofStatements, address ofCertificates) external restricted {
        if (slashing != address(0)) revert AlreadySet(slashing);
        _requireContract(ofStatements);
        (slashing, certificateSlashing) = (ofStatements, ofCertificates);
        emit SlashersSet(ofStatements, ofCertificates);
    }

    /// @inheritdoc IValidatorRegistry
    function setLiveness(address account) external restricted {
        if (liveness != address(0)) revert AlreadySet(liveness);
        liveness = account;
        emit LivenessSet(account);
    }

    /// @inheritdoc IValidatorRegistry
    function operatorOf(address account) external view returns (Operator memory) {
        return _operators[account];
    }

    /// @inheritdoc IValidatorRegistry
    function keyOf(address signer) external view returns (SignerKey memory) {
        return _keys[signer];
    }

    /// @inheritdoc IValidatorRegistry
    function operators() external view returns (address[] memory) {
        return _accounts;
    }

    /// @inheritdoc IValidatorRegistry
    function activeOperators() external view returns (address[] memory active) {
        active = activeSigners();
        for (uint256 i = 0; i < active.length; ++i) {
            active[i] = _keys[active[i]].operator;
        }
    }

    /// @inheritdoc IValidatorRegistry
    function nextActiveSetCandidate() external view returns (address operator) {
        bool free = _activeCount() < MAX_ACTIVE_VALIDATORS;
        uint256 greatest = 0;
        if (!free) (, greatest) = _weakestActive();
        for (uint256 i = 0; i < _accounts.length; ++i) {
            if (_operators[_accounts[i]].status != OperatorStatus.Standby) continue;
            uint256 bond = DELEGATION.bondOf(_accounts[i]);
            if (bond > greatest || (free && operator == address(0))) (operator, greatest) = (_accounts[i], bond);
        }
    }

    /// @inheritdoc IValidatorRegistry
    function latestEpoch() external view returns (uint64) {
        return _latest.epoch;
    }

    /// @inheritdoc IValidatorRegistry
    function epochRecord(uint64 epoch) external view returns (uint64 validUntil, address[] memory signers) {
        validUntil = _validUntil[epoch];
        if (validUntil != 0) signers = GATEWAY.signersOf(epoch);
    }

    /// @inheritdoc IValidatorRegistry
    function isAccountable(uint64 epoch) external view returns (bool) {
        Latest memory latest = _latest;
        if (epoch == 0 || epoch > latest.epoch) return false;
        if (epoch == latest.epoch) return latest.slashed == 0;
        return epoch == latest.epoch - 1 && !latest.isPreviousSlashed;
    }

    /// @inheritdoc IValidatorRegistry
    function activeSigners() public view returns (address[] memory signers) {
        bytes memory set = SignerSet.load(_activeSet);
        signers = new address[](set.count());
        for (uint256 i = 0; i < signers.length; ++i) {
            signers[i] = set.at(i);
        }
    }

    /// @inheritdoc IValidatorRegistry
    function publishableFrom() public view returns (uint256) {
        Latest memory latest = _latest;
        if (latest.epoch == 0 || latest.slashed != 0) return 0;
        return uint256(latest.publishedAt) + (latest.changed ? MIN_INTERVAL : RENEW_AFTER);
    }

    /// @inheritdoc IValidatorRegistry
    function closableAt(address operator) public view returns (uint256) {
        if (_operators[operator].status != OperatorStatus.Inactive) return 0;
        return _operators[operator].inactiveSince + RETURN_SECONDS;
    }

    /// @inheritdoc IValidatorRegistry
    function signerClaimDigest(address operator, address signer) public view returns (bytes32) {
        return _hashTypedDataV4(keccak256(abi.encode(CLAIM_TYPEHASH, operator, signer)));
    }

    /// @inheritdoc IValidatorRegistry
    function pauseDue() external view returns (bool) {
        return _latest.pauseDue;
    }

    /// @dev Makes the operator a member. It enters the active set if there is room, and otherwise goes on standby.
    function _enter(address operator) internal override {
        ++members;
        bool free = _activeCount() < MAX_ACTIVE_VALIDATORS;
        _setStatus(operator, free ? OperatorStatus.Active : OperatorStatus.Standby);
        if (free) _updateActiveSet(address(0), _operators[operator].signer);
    }

    function _isMember(address account) internal view override returns (bool) {
        OperatorStatus status = _operators[account].status;
        return status == OperatorStatus.Active || status == OperatorStatus.Standby;
    }

    function _isCandidate(address account) internal view override returns (bool) {
        return _operators[account].status == OperatorStatus.Candidate;
    }

    function _joinsWithoutVote(address account) internal view override returns (bool) {
        bool isLaunching = _latest.epoch == 0 || block.timestamp < genesisEndsAt;
        return isLaunching && NODES.isGenesisOperator(account);
    }

    function _setSigner(address signer, bytes calldata consent) private {
        if (signer == address(0)) revert ZeroSigner();
        SignerKey storage key = _keys[signer];
        if (key.operator != address(0)) revert SignerTaken(signer, key.operator);
        address recovered = CompactSignature.recover(signerClaimDigest(msg.sender, signer), consent);
        if (recovered != signer) revert NotSignedBySigner(recovered, signer);
        key.operator = msg.sender;
        Operator storage operator = _operators[msg.sender];
        if (operator.status == OperatorStatus.Active) _updateActiveSet(operator.signer, signer);
        operator.signer = signer;
        emit SignerChanged(msg.sender, signer);
    }

    function _setPublicUrl(string calldata publicUrl) private {
        uint256 length = bytes(publicUrl).length;
        if (length == 0 || length > MAX_PUBLIC_URL_BYTES) {
            revert PublicUrlLengthOutOfRange(length, 1, MAX_PUBLIC_URL_BYTES);
        }
        _operators[msg.sender].publicUrl = publicUrl;
        emit PublicUrlSet(msg.sender, publicUrl);
    }

    function _setStatus(address account, OperatorStatus status) private {
        Operator storage operator = _operators[account];
        if (operator.absence == Absence.Missed) {
            if (operator.status == OperatorStatus.Inactive) --jailed;
            if (status == OperatorStatus.Inactive) ++jailed;
        }
        operator.status = status;
        emit StatusSet(account, status, operator.absence);
    }

    /// @dev Lowers the member count and, if the operator is active, removes it from the active set. The calling
    /// function must then set the operator's new status.
    function _leave(address account) private {
        --members;
        Operator storage operator = _operators[account];
        if (operator.status == OperatorStatus.Active) _updateActiveSet(operator.signer, address(0));
    }

    /// @dev Removes the signing key `leaving` from the active set and inserts the signing key `entering`, keeping the
    /// keys sorted. Pass the zero address for either key to skip that step.
    function _updateActiveSet(address leaving, address entering) private {
        (address from, address to) = (_keys[leaving].operator, _keys[entering].operator);
        if (from != to) DELEGATION.updateActiveSet(from, to);
        if (entering != address(0) && _keys[entering].since == 0) _keys[entering].since = _latest.epoch + 1;
        address[] memory before = activeSigners();
        uint256 length = before.length;
        if (leaving != address(0)) --length;
        if (entering != address(0)) ++length;
        address[] memory signers = new address[](length);
        uint256 next = 0;
        for (uint256 i = 0; i < before.length; ++i) {
            if (before[i] == leaving) continue;
            if (entering != address(0) && entering < before[i]) {
                signers[next++] = entering;
                entering = address(0);
            }
            signers[next++] = before[i];
        }
        if (entering != address(0)) signers[next] = entering;
        _activeSet = SignerSet.store(signers);
        _latest.changed = true;
    }

    function _deactivate(address account, Absence absence) private {
        if (!_isMember(account)) revert NotAMember(account);
        _leave(account);
        Operator storage operator = _operators[account];
        operator.absence = absence;
        operator.inactiveSince = uint64(block.timestamp);
        _setStatus(account, OperatorStatus.Inactive);
    }

    function _close(address operator) private {
        _setStatus(operator, OperatorStatus.Closed);
        NODES.unbind(operator);
        DELEGATION.close(operator);
    }

    /// @dev Records the slash of `account` for the two signer sets that the gateway may still accept. It pauses all of
    /// the gateway's lanes once a third of the latest set is slashed. An operator outside that set does not count
    /// toward the pause, so that slashing it cannot pause the lanes again after the `RECOVERY` role has resumed them.
    function _countSlash(address account) private {
        uint64 epoch = _latest.epoch;
        if (epoch > 1 && _hasKeyOf(GATEWAY.signersOf(epoch - 1), account)) _latest.isPreviousSlashed = true;
        address[] memory signers = GATEWAY.signersOf(epoch);
        if (!_hasKeyOf(signers, account)) return;
        ++_latest.slashed;
        uint256 recent = ++_latest.recent;
        if (3 * recent < signers.length) return;
        _latest.pauseDue = true;
        emit PauseDue(epoch, recent, signers.length);
        // The slash must succeed even if the pause fails, for example because the caller supplied too little gas. The
        // pause then stays pending, and anyone can execute it with `pauseLanes`.
        try GATEWAY.pauseAll() {
            _endPauseDue();
        } catch {}
    }

    /// @dev Marks the pause as executed and resets the slash count. Without the reset, a single further slash would
    /// pause the lanes again after the `RECOVERY` role has resumed them.
    function _endPauseDue() private {
        _latest.pauseDue = false;
        _latest.recent = 0;
        emit PauseDone();
    }

    /// @dev Returns true if one of `signers` is a current or former signing key of `account`.
    function _hasKeyOf(address[] memory signers, address account) private view returns (bool) {
        for (uint256 i = 0; i < signers.length; ++i) {
            if (_keys[signers[i]].operator == account) return true;
        }
        return false;
    }

    function _activeCount() private view returns (uint256) {
        return SignerSet.load(_activeSet).count();
    }

    /// @dev Returns the active operator with the least delegated COS, and that amount in wei. In a tie, the operator
    /// whose signing key has the highest address is chosen.
    function _weakestActive() private view returns (address weakest, uint256 lowestBond) {
        lowestBond = type(uint256).max;
        address[] memory signers = activeSigners();
        for (uint256 i = 0; i < signers.length; ++i) {
            address operator = _keys[signers[i]].operator;
            uint256 bond = DELEGATION.bondOf(operator);
            if (bond <= lowestBond) (weakest, lowestBond) = (operator, bond);
        }
    }

    function _requirePresent(address account) private view {
        OperatorStatus status = _operators[account].status;
        if (status == OperatorStatus.None || status >= OperatorStatus.Closed) revert NotRegistered(account, status);
    }

    function _requireStatus(address account, OperatorStatus expected) private view {
        OperatorStatus status = _operators[account].status;
        if (status != expected) revert WrongOperatorStatus(account, status, expected);
    }

    function _requireContract(address account) private view {
        if (account.code.length == 0) revert NotAContract(account);
    }
}
