// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRegistryBound} from "../validators/IRegistryBound.sol";
import {IStakePool} from "./IStakePool.sol";

/// @notice Deployment parameters of `NodeStaking`.
/// @param cellularPrice The stake of a cellular node, in wei of BNB. A core node takes 100 times as much. It must not
/// be zero, and must be exactly 1 BNB on BSC (chain 56).
/// @param minTakenBps A share of the pool's full capacity by weight, in basis points. Rewards are computed as if at
/// least this share were staked, which limits what the first stakers earn.
/// @param cellularCap The maximum number of cellular nodes.
/// @param coreCap The maximum number of core nodes, including those of genesis operators.
/// @param coreOpensAt The number of cellular nodes that must have been created before anyone can create a core node, at
/// most `cellularCap`. Withdrawals do not lower the count, and renewals do not raise it.
/// @param idleSeconds How long a withdrawable node is protected from `release`.
/// @param treasury The account that receives slashed BNB.
/// @param genesisOperators The initial validator operators, each of which has one core node reserved. They must be
/// distinct and nonzero, and there can be at most `coreCap`.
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

/// @notice The two sizes of BNB stake. On BSC, a `Cellular` node is a stake of 1 BNB and a `Core` node is a stake of
/// 100 BNB. Only a core node can serve as a validator's collateral.
enum NodeKind {
    Cellular,
    Core
}

/// @notice The state of a node's principal, and whether the node counts toward the cap for its kind.
/// - `Held`: The pool holds the principal, and the node counts toward the cap. It may be earning or expired.
/// - `Released`: The pool still holds the principal, but the node no longer counts toward the cap.
/// - `Withdrawn`: The principal was paid out.
/// - `Renewed`: The principal moved to a new position, which counts toward the cap instead.
/// - `Slashed`: The principal was confiscated.
enum NodeState {
    Held,
    Released,
    Withdrawn,
    Renewed,
    Slashed
}

/// @title BNB staking
/// @notice Locks BNB for two years in exchange for COS rewards. A position is called a node, but it is only a stake and
/// needs no software. A cellular node is a stake of 1 BNB on BSC, and a core node is a stake of 100 BNB. The number of
/// nodes of each kind is capped.
///
/// When a node expires, its owner can claim the reward, and either withdraw or renew the principal. The owner of a core
/// node can also register as a validator, which binds the node as collateral that can be slashed.
/// @dev BNB amounts are in wei. A cellular node has a weight of 1e18 and a core node of 100e18, for 63,072,000 seconds
/// (730 days) from its creation. A node earns `rewardRate * weight / max(totalWeight, FLOOR_WEIGHT)` per second.
/// Source: COS paper (cellular and core nodes).
interface INodeStaking is IStakePool, IRegistryBound {
    /// @notice Emitted when a node is created by staking or renewal. It expires at the Unix time `end`.
    event NodePledged(uint256 indexed position, address indexed owner, NodeKind kind, uint64 end);
    /// @notice Emitted when the principal of the expired node `position` moves to the new node `renewal`.
    /// @dev It follows the `NodePledged` event of the new node.
    event NodeRenewed(uint256 indexed position, uint256 indexed renewal);
    /// @notice Emitted when a node's principal is paid to `to`.
    event NodeWithdrawn(uint256 indexed position, address indexed to, uint256 amount);
    /// @notice Emitted when `release` stops an idle node from counting toward the cap for its kind.
    event NodeReleased(uint256 indexed position, NodeKind kind);
    /// @notice Emitted when the number of cellular nodes ever created reaches `CORE_OPENS_AT`. From then on, anyone can
    /// create a core node.
    event CoreOpened();
    /// @notice Emitted when a core node becomes a validator's collateral.
    event NodeBound(address indexed operator, uint256 indexed position);
    /// @notice Emitted when a validator's collateral starts unbonding, which lasts until the Unix time `bondedUntil`.
    event NodeUnbound(address indexed operator, uint256 indexed position, uint64 bondedUntil);
    /// @notice Emitted when a validator's collateral of `amount` wei is confiscated.
    event NodeSlashed(address indexed operator, uint256 indexed position, uint256 amount);
    /// @notice Emitted when slashed BNB is sent to the treasury.
    event NodeSlashSwept(address indexed treasury, uint256 amount);
    /// @notice Emitted when the receiver of slashed BNB is set.
    event NodeTreasurySet(address treasury);

    /// @notice The treasury is the zero address.
    error ZeroTreasury();
    /// @notice The cellular node price given at deployment is zero, or is not 1 BNB on BSC (chain 56).
    error InvalidPrice(uint256 cellularPrice);
    /// @notice A node cap given at deployment is below `min`. The cellular cap must be at least 1 and at least
    /// `coreOpensAt`, and the core cap must cover all genesis operators.
    error CapOutOfRange(uint256 cap, uint256 min);
    /// @notice The genesis operator at `index` is the zero address or a duplicate.
    error InvalidGenesisOperator(uint256 index, address operator);
    /// @notice The BNB sent with the call is not exactly the price of the node.
    error WrongPledge(uint256 value, uint256 price);
    /// @notice The cap for this kind of node is reached. Core nodes reserved for genesis operators count toward it.
    error NodeCapReached(NodeKind kind, uint256 cap);
    /// @notice Core nodes are not open to everyone yet, because too few cellular nodes have been created.
    error CoreNotOpen(uint256 cellularPledges, uint256 coreOpensAt);
    /// @notice The node is not in the state that the function requires.
    error WrongNodeState(uint256 position, NodeState state, NodeState expected);
    /// @notice The node's principal was already withdrawn, renewed or slashed.
    error PrincipalGone(uint256 position, NodeState state);
    /// @notice The principal cannot be withdrawn before `withdrawableAt`, because the node has not expired or still
    /// serves as collateral.
    error NodeLocked(uint256 timestamp, uint256 withdrawableAt);
    /// @notice The node has not yet been withdrawable for `IDLE_SECONDS`.
    error NotIdle(uint256 timestamp, uint256 releasableAt);
    /// @notice The position is a cellular node, which cannot serve as collateral.
    error NotCore(uint256 position);
    /// @notice The operator's node `position` is still bound as collateral, or is unbonding until `bondedUntil`.
    error NodeStillBound(uint256 position, uint256 bondedUntil);
    /// @notice The operator has no node that is bound as collateral.
    error NotBound(address operator);
    /// @notice The operator never had collateral, or it was already withdrawn or slashed.
    error NothingToSlash(address operator);

    /// @notice Stakes BNB as a new node that the caller owns. Send exactly `priceOf(kind)` with the call. Core nodes
    /// become available after `CORE_OPENS_AT` cellular nodes have been created, but a genesis operator can create its
    /// first one at any time. Anyone can call this.
    /// @dev Reverts with `WrongPledge` if the value is wrong, with `NodeCapReached` if the cap is reached, and with
    /// `CoreNotOpen` if core nodes are not available yet. Reverts with `PokeFirst` if more than 100 expired nodes are
    /// unsettled.
    /// @param minEmissionEnd The call reverts with `EmissionEndsTooEarly` unless rewards are funded until this Unix
    /// time. Pass 0 to skip the check.
    /// @return position The ID of the new node.
    function pledge(NodeKind kind, uint64 minEmissionEnd) external payable returns (uint256 position);

    /// @notice Renews an expired node for another two years by moving its principal to a new position. The renewal is
    /// not blocked by the node cap, and it takes over any role as collateral. The old node's reward stays claimable.
    /// Only the owner can call this.
    /// @dev Reverts with `UnknownPosition` or `NotPositionOwner` unless the caller owns the node, with `NotEnded` if it
    /// has not expired, and with `WrongNodeState` unless it is `Held`. Reverts with `PokeFirst` if more than 100
    /// expired nodes are unsettled.
    /// @param minEmissionEnd The call reverts with `EmissionEndsTooEarly` unless rewards are funded until this Unix
    /// time. Pass 0 to skip the check.
    /// @return renewal The ID of the new node.
    function repledge(uint256 position, uint64 minEmissionEnd) external returns (uint256 renewal);

    /// @notice Pays a node's principal to `to`. Only the owner can call this. A withdrawal cannot be paused, and does
    /// not depend on the COS token or on any other account.
    /// @dev Reverts with `UnknownPosition` or `NotPositionOwner` unless the caller owns the node, and with
    /// `ZeroReceiver` if `to` is zero. Reverts with `PrincipalGone` if the node holds no BNB, and with `NodeLocked`
    /// before `withdrawableAt`.
    /// @return amount The BNB paid, in wei.
    function withdraw(uint256 position, address to) external returns (uint256 amount);

    /// @notice Stops an idle node from counting toward the cap, so that someone else can stake. The owner keeps the
    /// principal and the reward, but can no longer renew the node. Anyone can call this.
    /// @dev Reverts with `UnknownPosition` if the node does not exist, with `WrongNodeState` unless it is `Held`, and
    /// with `NotIdle` until it has been withdrawable for `IDLE_SECONDS`.
    function release(uint256 position) external;

    /// @notice Binds a core node as the collateral of `operator`, so that it can be slashed for the operator's
    /// signatures. Only the validator registry can call this, and it does so only when the owner calls `register`.
    /// @dev Reverts with `UnknownPosition`, `NotPositionOwner`, `NotCore` or `WrongNodeState` unless the position is a
    /// `Held` core node of the operator. Reverts with `NodeStillBound` if this node is already bound, or if another
    /// node of the operator is bound or unbonding.
    function bind(address operator, uint256 position) external;

    /// @notice Starts the unbonding of the operator's collateral, which lasts `BOND_SECONDS` (15 days). Only the
    /// validator registry can call this.
    /// @dev Reverts with `NotBound` if the operator has no bound node.
    function unbind(address operator) external;

    /// @notice Confiscates the operator's whole collateral, even if it has been unbound. The node stops earning, but
    /// the owner keeps the reward earned so far and can claim it from `endOf`. Only the validator registry can call
    /// this.
    /// @dev Reverts with `NothingToSlash` if no collateral is left. Reverts with `PokeFirst` if the node has not
    /// expired and more than 100 expired nodes are unsettled.
    /// @return amount The confiscated BNB, in wei.
    function slash(address operator) external returns (uint256 amount);

    /// @notice Sends all slashed BNB to the treasury. Anyone can call this.
    /// @dev Reverts with `NothingToSweep` if `unswept` is zero.
    function sweepSlashed() external;

    /// @notice Changes the account that receives slashed BNB. Requires the `TREASURER` role.
    /// @dev Reverts with `ZeroTreasury` for the zero address.
    function setTreasury(address treasury) external;

    /// @notice Returns the exact stake for a node of this kind, in wei of BNB.
    function priceOf(NodeKind kind) external view returns (uint256);

    /// @notice Returns the reward weight of a node of this kind, which does not depend on its price.
    function weightOf(NodeKind kind) external pure returns (uint256);

    /// @notice Returns whether a position is a cellular node or a core node.
    /// @dev Reverts with `UnknownPosition` if the position does not exist.
    function kindOf(uint256 position) external view returns (NodeKind);

    /// @notice Returns the state of a node.
    /// @dev Reverts with `UnknownPosition` if the position does not exist.
    function stateOf(uint256 position) external view returns (NodeState);

    /// @notice Returns the BNB held for a node in wei, or 0 once it has been withdrawn, renewed or slashed.
    function principalOf(uint256 position) external view returns (uint256);

    /// @notice Returns the Unix time from which a node's principal can be withdrawn. This is its expiry or the end of
    /// its unbonding, whichever is later, and `type(uint64).max` while it is bound as collateral.
    function withdrawableAt(uint256 position) external view returns (uint64);

    /// @notice Returns the ID of the node that is bound as the operator's collateral, or 0 if there is none.
    function boundPosition(address operator) external view returns (uint256);

    /// @notice Returns the core node that is, or last was, the operator's collateral.
    /// @return position The ID of the node, or 0 if there never was one. It remains set after unbinding or a slash.
    /// @return bondedUntil The Unix time at which unbonding ends, or `type(uint64).max` while the node is bound.
    function depositOf(address operator) external view returns (uint256 position, uint64 bondedUntil);

    /// @notice Returns true if a core node was reserved for `account` at deployment, even if it has been used.
    function isGenesisOperator(address account) external view returns (bool);

    /// @notice Returns the number of core nodes still reserved for genesis operators that have not staked one.
    function reservedCoreNodes() external view returns (uint32);

    /// @notice Returns the number of nodes of this kind that count toward its cap, excluding unused reservations.
    function nodeCount(NodeKind kind) external view returns (uint32);

    /// @notice Returns true once anyone can create a core node. Until then, only genesis operators can.
    function coreOpen() external view returns (bool);

    /// @notice Returns the total BNB held for all nodes, in wei.
    function totalPrincipal() external view returns (uint256);

    /// @notice Returns the slashed BNB that has not been sent to the treasury yet, in wei.
    function unswept() external view returns (uint256);

    /// @notice Returns the account to which `sweepSlashed` sends slashed BNB.
    function treasury() external view returns (address);
}
