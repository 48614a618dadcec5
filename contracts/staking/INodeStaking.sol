// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRegistryBound} from "../validators/IRegistryBound.sol";
import {IStakePool} from "./IStakePool.sol";

/// @notice Parameters of a node pool: `constructor(address authority, IERC20 cos, address ecosystem, NodeParams
/// params)`.
/// @param cellularPrice Wei of BNB of a cellular node; a core node costs 100 times as much. Not zero; 1 BNB on chain 56.
/// @param minTakenBps Basis points of all places' weight: the pool pays a node as if at least that much were taken.
/// @param cellularCap Maximum number of cellular nodes.
/// @param coreCap Maximum number of core nodes, including the genesis operators'.
/// @param coreOpensAt Number of cellular pledges in all from which anyone can open a core node; at most `cellularCap`.
/// A withdrawal does not lower the count, and a renewal does not raise it.
/// @param idleSeconds Time after which an ended node that is neither renewed nor withdrawn can lose its place.
/// @param treasury Receives slashed principals.
/// @param genesisOperators Each has one core place reserved from the start: distinct, at most `coreCap`.
struct NodeParams {
    uint96 cellularPrice;
    uint16 minTakenBps;
    uint32 cellularCap;
    uint32 coreCap;
    uint32 coreOpensAt;
    uint64 idleSeconds;
    address treasury;
    address[] genesisOperators;
}

/// @notice On BSC a cellular node costs 1 BNB and a core node 100 BNB; only a core node can back a validator.
enum NodeKind {
    Cellular,
    Core
}

/// @notice State of a node's principal and place.
/// - Held: the pool has both, whether the node still earns or has ended.
/// - Released: its place is free, its principal is still in the pool.
/// - Withdrawn: its principal was paid out.
/// - Renewed: a new position has taken over both.
/// - Slashed: its principal was taken.
enum NodeState {
    Held,
    Released,
    Withdrawn,
    Renewed,
    Slashed
}

/// @title Nodes: BNB that is locked for two years and earns COS
/// @notice BNB in wei. A cellular node weighs 10^18 and a core node 100 times as much, from the pledge until `end`,
/// 63,072,000 seconds later. A node earns `rewardRate · weight / max(totalWeight, FLOOR_WEIGHT)` per second. Source: COS
/// paper (cellular and core nodes).
interface INodeStaking is IStakePool, IRegistryBound {
    event NodePledged(uint256 indexed position, address indexed owner, NodeKind kind, uint64 end);
    /// @dev Follows the `NodePledged` of `renewal`, which takes over the principal and the place of `position`.
    event NodeRenewed(uint256 indexed position, uint256 indexed renewal);
    event NodeWithdrawn(uint256 indexed position, address indexed to, uint256 amount);
    event PlaceReleased(uint256 indexed position, NodeKind kind);
    /// @dev `CORE_OPENS_AT` cellular nodes were pledged: from now on anyone can open a core node.
    event CoreOpened();
    event NodeBound(address indexed operator, uint256 indexed position);
    event NodeUnbound(address indexed operator, uint256 indexed position, uint64 bondedUntil);
    event NodeSlashed(address indexed operator, uint256 indexed position, uint256 amount);
    event NodeSlashSwept(address indexed treasury, uint256 amount);
    event NodeTreasurySet(address treasury);

    error ZeroTreasury();
    /// @dev The price is zero, or not the paper's on chain 56.
    error InvalidPrice(uint256 cellularPrice);
    error CapOutOfRange(uint256 cap, uint256 min);
    error InvalidGenesisOperator(uint256 index, address operator);
    error WrongPledge(uint256 value, uint256 price);
    error NoPlaceLeft(NodeKind kind, uint256 cap);
    error CoreNotOpen(uint256 cellularPledges, uint256 coreOpensAt);
    error WrongNodeState(uint256 position, NodeState state, NodeState expected);
    /// @dev The pool no longer has the position's principal.
    error PrincipalGone(uint256 position, NodeState state);
    error NodeLocked(uint256 timestamp, uint256 withdrawableAt);
    error NotIdle(uint256 timestamp, uint256 releasableAt);
    error NotCore(uint256 position);
    /// @dev The operator's node `position` is bound, or still liable for old signatures until `bondedUntil`.
    error NodeStillBound(uint256 position, uint256 bondedUntil);
    error NotBound(address operator);
    error NothingToSlash(address operator);

    /// @notice Opens a node of the caller for exactly `priceOf(kind)` wei, if a place is left. Core nodes open after
    /// `CORE_OPENS_AT` cellular pledges; a genesis operator's first core node needs no such wait. Reverts with
    /// `WrongPledge`, `EmissionEndsTooEarly`, `NoPlaceLeft`, `CoreNotOpen`, `PokeFirst`.
    /// @param minEmissionEnd Reverts unless rewards are funded until this time; 0: any.
    function pledge(NodeKind kind, uint64 minEmissionEnd) external payable returns (uint256 position);

    /// @notice Closes an ended node and opens a new one with its principal, its place and, if it is bound, its bond.
    /// The old node's reward stays claimable. Owner only. Reverts with `UnknownPosition`, `NotPositionOwner`,
    /// `NotEnded`, `WrongNodeState`, `EmissionEndsTooEarly`, `PokeFirst`.
    function repledge(uint256 position, uint64 minEmissionEnd) external returns (uint256 renewal);

    /// @notice Pays the principal to `to`, from `withdrawableAt` on. Depends on no token, no pause and no other
    /// account. Owner only. Reverts with `UnknownPosition`, `NotPositionOwner`, `ZeroReceiver`, `PrincipalGone`,
    /// `NodeLocked`.
    function withdraw(uint256 position, address to) external returns (uint256 amount);

    /// @notice Frees the place of a node that has been withdrawable for `IDLE_SECONDS`; its principal and reward stay
    /// its owner's. Anyone may call. Reverts with `UnknownPosition`, `WrongNodeState`, `NotIdle`.
    function release(uint256 position) external;

    /// @notice Binds a core node of `operator`, which can then be slashed for the operator's signatures. Registry only,
    /// which does it in the owner's own `register` and nowhere else.
    /// Reverts with `UnknownPosition`, `NotPositionOwner`, `NotCore`, `WrongNodeState`, and with `NodeStillBound` while
    /// this node is bound, or another node of the operator is bound or not yet free.
    function bind(address operator, uint256 position) external;

    /// @notice Ends the operator's bond; its node is free `BOND_SECONDS` later. Registry only. Reverts with `NotBound`.
    function unbind(address operator) external;

    /// @notice Takes the whole principal of the operator's node, bound or unbound, unless it was withdrawn. The reward
    /// up to now stays the owner's, claimable from `endOf` on. Registry only. Reverts with `NothingToSlash`,
    /// `PokeFirst`.
    function slash(address operator) external returns (uint256 amount);

    /// @notice Pays slashed principals to the treasury. Anyone may call. Reverts with `NothingToSweep`.
    function sweepSlashed() external;

    /// @notice Sets the receiver of slashed principals; not zero. Role TREASURER.
    function setTreasury(address treasury) external;

    /// @notice Exact price of a node of this kind, in wei.
    function priceOf(NodeKind kind) external view returns (uint256);

    /// @notice Weight of a node of this kind, whatever its price.
    function weightOf(NodeKind kind) external pure returns (uint256);

    /// @notice Cellular or core. Reverts with `UnknownPosition`.
    function kindOf(uint256 position) external view returns (NodeKind);

    /// @notice State of the position's principal and place. Reverts with `UnknownPosition`.
    function stateOf(uint256 position) external view returns (NodeState);

    /// @notice Wei of BNB that the position holds.
    function principalOf(uint256 position) external view returns (uint256);

    /// @notice Unix seconds from which the principal can be withdrawn; the largest uint64 while the node is bound.
    function withdrawableAt(uint256 position) external view returns (uint64);

    /// @notice The operator's bound node; 0 if there is none.
    function boundPosition(address operator) external view returns (uint256);

    /// @notice The operator's latest deposit: the node, kept after an unbinding or a slash, and the time from which the
    /// node is free; the largest uint64 while it is bound.
    function depositOf(address operator) external view returns (uint256 position, uint64 bondedUntil);

    /// @notice True if `account` had a core place reserved at the start, used or not.
    function isGenesisOperator(address account) external view returns (bool);

    /// @notice Core places reserved for genesis operators that have not pledged yet.
    function genesisPlaces() external view returns (uint32);

    /// @notice Number of places taken.
    function places(NodeKind kind) external view returns (uint32);

    /// @notice True once anyone can open a core node; before, only genesis operators can.
    function coreOpen() external view returns (bool);

    /// @notice Wei of BNB in all positions.
    function totalPrincipal() external view returns (uint256);

    /// @notice Wei of BNB that were slashed and not yet swept.
    function unswept() external view returns (uint256);

    /// @notice Receiver of `sweepSlashed`.
    function treasury() external view returns (address);
}
