// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IRegistryBound} from "../validators/IRegistryBound.sol";
import {RegistryBound} from "../validators/RegistryBound.sol";
import {INodeStaking, NodeKind, NodeParams, NodeState} from "./INodeStaking.sol";
import {StakePool} from "./StakePool.sol";

/// @title NodeStaking
/// @notice Locks BNB for two years in exchange for COS rewards, and holds the validators' collateral. See
/// `INodeStaking` for how cellular and core nodes work.
/// @dev All nodes have the same lock period, so they expire in the order of their IDs, and a counter serves as the
/// expiry queue. The invariants and design decisions are in `docs/specification/token-and-staking.md`.
contract NodeStaking is INodeStaking, AccessManaged, StakePool, RegistryBound {
    /// @dev The core node that an operator has bound as its validator collateral. `until` equals `BOUND` while the node
    /// is bound, and afterward holds the Unix time at which unbonding ends.
    struct Bond {
        uint64 position;
        uint64 until;
    }

    /// @dev The state of the core node that is reserved for a genesis operator, one of the initial validators listed at
    /// deployment. It is `Reserved` until the operator stakes its first core node, and `Used` afterward. All other
    /// accounts have `None`.
    enum GenesisReservation {
        None,
        Reserved,
        Used
    }

    /// @notice The lock period of a node, in seconds (730 days).
    uint256 public constant LOCK_SECONDS = 730 days;
    /// @notice The unbonding period of a validator's collateral, in seconds. It is longer than the validity of a signer
    /// set, which leaves time to prove an offence.
    uint256 public constant BOND_SECONDS = 15 days;
    uint64 private constant BOUND = type(uint64).max;
    /// @dev The reward weights of the two node kinds. On every chain, they equal the prices that the COS white paper
    /// specifies, in wei of BNB. The deployment's actual prices are not used as weights, because testnet prices are
    /// below the minimum weight that the reward accumulators require (`Accrual.MIN_WEIGHT`).
    uint256 private constant CELLULAR_WEIGHT = 1 ether;
    uint256 private constant CORE_WEIGHT = 100 ether;
    uint256 private constant BSC_CHAIN_ID = 56;
    uint256 private constant BPS = 10_000;

    /// @notice The stake of a cellular node, in wei of BNB.
    uint256 public immutable CELLULAR_PRICE;
    /// @notice The stake of a core node, in wei of BNB.
    uint256 public immutable CORE_PRICE;
    /// @notice The total weight at which the pool pays its whole reward stream. Below it, the pool pays the fraction
    /// `totalWeight / FLOOR_WEIGHT`.
    uint256 public immutable FLOOR_WEIGHT;
    /// @notice Maximum number of cellular nodes.
    uint32 public immutable CELLULAR_CAP;
    /// @notice Maximum number of core nodes, including the genesis operators'.
    uint32 public immutable CORE_CAP;
    /// @notice The number of cellular nodes that must have been created before core nodes become available to everyone.
    /// Genesis operators can create their reserved core node earlier.
    uint32 public immutable CORE_OPENS_AT;
    /// @notice The number of seconds after a node becomes withdrawable before anyone can `release` it.
    uint64 public immutable IDLE_SECONDS;

    /// @dev The total principal of all nodes, in wei of BNB. It shares one storage slot with the next four variables.
    uint128 private _totalPrincipal;
    uint32 private _cellularCount;
    uint32 private _coreCount;
    /// @inheritdoc INodeStaking
    uint32 public reservedCoreNodes;
    /// @dev The number of cellular nodes ever created, excluding renewals. Counting stops at `CORE_OPENS_AT`.
    uint32 private _cellularPledges;
    /// @inheritdoc INodeStaking
    address public treasury;
    /// @inheritdoc INodeStaking
    uint256 public unswept;
    /// @dev The ID of the last position that was removed from the expiry queue.
    uint256 private _ended;
    mapping(address operator => Bond) private _bonds;
    mapping(address operator => GenesisReservation) private _genesis;

    /// @notice Deploys the pool and reserves one core node for each genesis operator.
    /// @dev Reverts with `NotAContract`, `CapOutOfRange`, `InvalidPrice`, `InvalidGenesisOperator` or `ZeroTreasury` if
    /// a parameter is invalid.
    /// @param authority The `AccessManager` that controls the restricted functions.
    /// @param cos The COS token, in which rewards are paid.
    /// @param ecosystem The vault that funds the rewards.
    /// @param params The remaining settings. See `NodeParams`.
    constructor(
        address authority,
        IERC20 cos,
        address ecosystem,
        NodeParams memory params
    ) AccessManaged(authority) StakePool(cos, ecosystem) {
        if (authority.code.length == 0) revert NotAContract(authority);
        uint256 count = params.genesisOperators.length;
        uint256 min = Math.max(params.coreOpensAt, 1);
        if (params.cellularCap < min) revert CapOutOfRange(params.cellularCap, min);
        if (params.coreCap < count) revert CapOutOfRange(params.coreCap, count);
        uint256 price = params.cellularPrice;
        if (price == 0 || (block.chainid == BSC_CHAIN_ID && price != CELLULAR_WEIGHT)) revert InvalidPrice(price);
        CELLULAR_PRICE = price;
        CORE_PRICE = price * (CORE_WEIGHT / CELLULAR_WEIGHT);
        uint256 fullWeight = params.cellularCap * CELLULAR_WEIGHT + params.coreCap * CORE_WEIGHT;
        FLOOR_WEIGHT = (fullWeight * params.minTakenBps) / BPS;
        CELLULAR_CAP = params.cellularCap;
        CORE_CAP = params.coreCap;
        CORE_OPENS_AT = params.coreOpensAt;
        IDLE_SECONDS = params.idleSeconds;
        for (uint256 i = 0; i < count; ++i) {
            address operator = params.genesisOperators[i];
            if (operator == address(0) || isGenesisOperator(operator)) revert InvalidGenesisOperator(i, operator);
            _genesis[operator] = GenesisReservation.Reserved;
        }
        reservedCoreNodes = uint32(count);
        _setTreasury(params.treasury);
    }

    /// @inheritdoc INodeStaking
    function pledge(NodeKind kind, uint64 minEmissionEnd) external payable returns (uint256 position) {
        // Check
        _sync();
        if (msg.value != priceOf(kind)) revert WrongPledge(msg.value, priceOf(kind));
        _requireEmission(minEmissionEnd);

        // Effect
        _increaseNodeCount(kind);
        _totalPrincipal += uint128(msg.value);
        position = _openNode(kind);
    }

    /// @inheritdoc INodeStaking
    function repledge(uint256 position, uint64 minEmissionEnd) external returns (uint256 renewal) {
        // Check
        Stake storage stake = _stakeOfCaller(position);
        uint256 end = _endOf(stake);
        if (block.timestamp < end) revert NotEnded(block.timestamp, end);
        _requireState(position, stake, NodeState.Held);
        _sync();
        _requireEmission(minEmissionEnd);

        // Effect
        stake.state = uint8(NodeState.Renewed);
        renewal = _openNode(NodeKind(stake.class));
        Bond storage bond = _bonds[msg.sender];
        if (bond.position == position) bond.position = uint64(renewal);
        emit NodeRenewed(position, renewal);
    }

    /// @inheritdoc INodeStaking
    function withdraw(uint256 position, address to) external nonReentrant returns (uint256 amount) {
        // Check
        Stake storage stake = _stakeOfCaller(position);
        if (to == address(0)) revert ZeroReceiver();
        amount = _principalOf(stake);
        if (amount == 0) revert PrincipalGone(position, NodeState(stake.state));
        uint256 free = _freeAt(position, stake);
        if (block.timestamp < free) revert NodeLocked(block.timestamp, free);

        // Effect
        _takePrincipal(stake, NodeState.Withdrawn, amount);
        emit NodeWithdrawn(position, to, amount);

        // Interaction
        Address.sendValue(payable(to), amount);
    }

    /// @inheritdoc INodeStaking
    function release(uint256 position) external {
        // Check
        Stake storage stake = _stakeOf(position);
        _requireState(position, stake, NodeState.Held);
        uint256 earliest = _freeAt(position, stake) + IDLE_SECONDS;
        if (block.timestamp < earliest) revert NotIdle(block.timestamp, earliest);

        // Effect
        NodeKind kind = NodeKind(stake.class);
        stake.state = uint8(NodeState.Released);
        _vacate(kind);
        emit NodeReleased(position, kind);
    }

    /// @inheritdoc INodeStaking
    function bind(address operator, uint256 position) external onlyRegistry {
        // Check
        Stake storage stake = _stakeOf(position);
        if (operator != stake.owner) revert NotPositionOwner(operator, stake.owner);
        if (NodeKind(stake.class) != NodeKind.Core) revert NotCore(position);
        _requireState(position, stake, NodeState.Held);
        Bond storage bond = _bonds[operator];
        (uint256 former, uint256 until) = (bond.position, bond.until);
        bool free = former == position ? until != BOUND : until <= block.timestamp;
        if (!free) revert NodeStillBound(former, until);

        // Effect
        (bond.position, bond.until) = (uint64(position), BOUND);
        emit NodeBound(operator, position);
    }

    /// @inheritdoc INodeStaking
    function unbind(address operator) external onlyRegistry {
        // Check
        Bond storage bond = _bonds[operator];
        if (bond.until != BOUND) revert NotBound(operator);

        // Effect
        uint64 until = uint64(block.timestamp + BOND_SECONDS);
        bond.until = until;
        emit NodeUnbound(operator, bond.position, until);
    }

    /// @inheritdoc INodeStaking
    function slash(address operator) external onlyRegistry returns (uint256 amount) {
        // Check
        Bond storage bond = _bonds[operator];
        uint256 position = bond.position;
        Stake storage stake = _stakes[position];
        if (position != 0) amount = _principalOf(stake);
        if (amount == 0) revert NothingToSlash(operator);

        // Effect
        if (block.timestamp < _endOf(stake)) {
            _sync();
            _endEarningPeriod(position, stake);
        }
        _takePrincipal(stake, NodeState.Slashed, amount);
        unswept += amount;
        bond.until = uint64(block.timestamp);
        emit NodeSlashed(operator, position, amount);
    }

    /// @inheritdoc INodeStaking
    function sweepSlashed() external nonReentrant {
        // Check
        uint256 amount = unswept;
        if (amount == 0) revert NothingToSweep();

        // Effect
        unswept = 0;
        emit NodeSlashSwept(treasury, amount);

        // Interaction
        Address.sendValue(payable(treasury), amount);
    }

    /// @inheritdoc IRegistryBound
    function setRegistry(address account) external restricted {
        _setRegistry(account);
    }

    /// @inheritdoc INodeStaking
    function setTreasury(address account) external restricted {
        _setTreasury(account);
    }

    /// @inheritdoc INodeStaking
    function kindOf(uint256 position) external view returns (NodeKind) {
        return NodeKind(_stakeOf(position).class);
    }

    /// @inheritdoc INodeStaking
    function stateOf(uint256 position) external view returns (NodeState) {
        return NodeState(_stakeOf(position).state);
    }

    /// @inheritdoc INodeStaking
    function principalOf(uint256 position) external view returns (uint256) {
        return _principalOf(_stakeOf(position));
    }

    /// @inheritdoc INodeStaking
    function withdrawableAt(uint256 position) external view returns (uint64) {
        return uint64(_freeAt(position, _stakeOf(position)));
    }

    /// @inheritdoc INodeStaking
    function boundPosition(address operator) external view returns (uint256) {
        Bond storage bond = _bonds[operator];
        return bond.until == BOUND ? bond.position : 0;
    }

    /// @inheritdoc INodeStaking
    function depositOf(address operator) external view returns (uint256 position, uint64 bondedUntil) {
        Bond storage bond = _bonds[operator];
        return (bond.position, bond.until);
    }

    /// @inheritdoc INodeStaking
    function nodeCount(NodeKind kind) external view returns (uint32) {
        return kind == NodeKind.Cellular ? _cellularCount : _coreCount;
    }

    /// @inheritdoc INodeStaking
    function totalPrincipal() external view returns (uint256) {
        return _totalPrincipal;
    }

    /// @inheritdoc INodeStaking
    function coreOpen() public view returns (bool) {
        return _cellularPledges == CORE_OPENS_AT;
    }

    /// @inheritdoc INodeStaking
    function isGenesisOperator(address account) public view returns (bool) {
        return _genesis[account] != GenesisReservation.None;
    }

    /// @inheritdoc INodeStaking
    function priceOf(NodeKind kind) public view returns (uint256) {
        return kind == NodeKind.Cellular ? CELLULAR_PRICE : CORE_PRICE;
    }

    /// @inheritdoc INodeStaking
    function weightOf(NodeKind kind) public pure returns (uint256) {
        return kind == NodeKind.Cellular ? CELLULAR_WEIGHT : CORE_WEIGHT;
    }

    function _dequeue(uint256 position) internal override {
        _ended = position;
    }

    function _nextEnd() internal view override returns (uint256 position, uint256 end) {
        position = _ended + 1;
        Stake storage stake = _stakes[position];
        if (stake.owner == address(0)) return (0, 0);
        end = _endOf(stake);
    }

    function _endOf(Stake storage stake) internal view override returns (uint256) {
        return stake.from + LOCK_SECONDS;
    }

    function _weightOf(uint256 position) internal view override returns (uint256) {
        return weightOf(NodeKind(_stakes[position].class));
    }

    function _paidOf(uint256 rate, uint256 weight) internal view override returns (uint256) {
        return weight < FLOOR_WEIGHT ? (rate * weight) / FLOOR_WEIGHT : rate;
    }

    function _openNode(NodeKind kind) private returns (uint256 position) {
        position = _open(msg.sender, uint8(kind), weightOf(kind));
        emit NodePledged(position, msg.sender, kind, uint64(block.timestamp + LOCK_SECONDS));
    }

    function _increaseNodeCount(NodeKind kind) private {
        if (kind == NodeKind.Cellular) {
            uint32 taken = _cellularCount;
            if (taken >= CELLULAR_CAP) revert NodeCapReached(kind, CELLULAR_CAP);
            _cellularCount = taken + 1;
            if (!coreOpen() && ++_cellularPledges == CORE_OPENS_AT) emit CoreOpened();
            return;
        }
        if (_genesis[msg.sender] == GenesisReservation.Reserved) {
            _genesis[msg.sender] = GenesisReservation.Used;
            reservedCoreNodes -= 1;
        } else {
            if (!coreOpen()) revert CoreNotOpen(_cellularPledges, CORE_OPENS_AT);
            if (_coreCount + reservedCoreNodes >= CORE_CAP) revert NodeCapReached(kind, CORE_CAP);
        }
        _coreCount += 1;
    }

    /// @dev Moves a position to the final `state` and subtracts its principal, `amount`, from the pool's total. Also
    /// lowers the node count, unless `release` has already done so.
    function _takePrincipal(Stake storage stake, NodeState state, uint256 amount) private {
        if (NodeState(stake.state) == NodeState.Held) _vacate(NodeKind(stake.class));
        stake.state = uint8(state);
        _totalPrincipal -= uint128(amount);
    }

    function _vacate(NodeKind kind) private {
        if (kind == NodeKind.Cellular) _cellularCount -= 1;
        else _coreCount -= 1;
    }

    function _setTreasury(address account) private {
        if (account == address(0)) revert ZeroTreasury();
        treasury = account;
        emit NodeTreasurySet(account);
    }

    function _requireState(uint256 position, Stake storage stake, NodeState expected) private view {
        NodeState state = NodeState(stake.state);
        if (state != expected) revert WrongNodeState(position, state, expected);
    }

    function _principalOf(Stake storage stake) private view returns (uint256) {
        return NodeState(stake.state) <= NodeState.Released ? priceOf(NodeKind(stake.class)) : 0;
    }

    /// @dev Returns the Unix time from which a position's BNB can be withdrawn. This is the end of its lock period or,
    /// if the node is validator collateral and unbonding ends later, the end of unbonding. While the node is bound, the
    /// result is `BOUND`.
    function _freeAt(uint256 position, Stake storage stake) private view returns (uint256) {
        Bond storage bond = _bonds[stake.owner];
        uint256 end = _endOf(stake);
        return bond.position == position ? Math.max(end, bond.until) : end;
    }
}
