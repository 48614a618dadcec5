// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {NodeKind, NodeParams, NodeState} from "../../../contracts/staking/INodeStaking.sol";
import {NodeStaking} from "../../../contracts/staking/NodeStaking.sol";
import {OpenAuthority, Token} from "../support/StandIns.sol";
import {StakePoolCampaign} from "./StakePoolCampaign.sol";

/// @notice Fuzzes `NodeStaking`. The campaign acts as the validator registry, and actor 0 is a genesis operator.
contract NodeStakingCampaign is StakePoolCampaign {
    uint32 private constant CELLULAR_CAP = 3;
    uint32 private constant CORE_CAP = 3;
    address private constant TREASURY = address(0xb000);

    NodeStaking private _nodes;
    mapping(address operator => uint256 id) private _collateral;
    mapping(address operator => uint256 time) private _boundUntil;
    bool private _isReservationUsed;
    uint256 private _slashed;

    function pledge(uint256 seed) external action(seed) {
        if (_positions.length == MAX_POSITIONS) return;
        address owner = _anyActor();
        NodeKind kind = _oneIn(2) ? NodeKind.Cellular : NodeKind.Core;
        uint256 price = kind == NodeKind.Core ? 100 ether : 1 ether;
        bool ok = _send(owner, address(_nodes), price, abi.encodeCall(_nodes.pledge, (kind, 0)));
        _reach(!ok && _nodes.coreOpen(), "a cap rejects a node");
        if (!ok) return;
        if (owner == _actor(0) && kind == NodeKind.Core) _isReservationUsed = true;
        _open(owner, price);
        if (kind == NodeKind.Core && !_oneIn(4)) _bind(_positions.length);
    }

    function renewOrRelease(uint256 seed) external action(seed) {
        if (_positions.length == 0 || _positions.length == MAX_POSITIONS) return;
        uint256 id = _anyPosition();
        Position storage position = _positions[id - 1];
        if (_oneIn(2)) {
            _reach(_send(_anyActor(), address(_nodes), 0, abi.encodeCall(_nodes.release, (id))), "a node is released");
        } else if (_send(position.owner, address(_nodes), 0, abi.encodeCall(_nodes.repledge, (id, 0)))) {
            _reach(true, "a node is renewed");
            position.principal = 0;
            _open(position.owner, position.stake);
            if (_collateral[position.owner] == id) _collateral[position.owner] = _positions.length;
        }
    }

    function manageCollateral(uint256 seed) external action(seed) {
        if (_positions.length == 0) return;
        uint256 choice = _draw(4);
        address operator = _positions[_anyPosition() - 1].owner;
        if (choice == 0) _slash(operator);
        else if (choice == 1) _bind(_anyPosition());
        else if (choice == 2) _send(_anyActor(), address(_nodes), 0, abi.encodeCall(_nodes.sweepSlashed, ()));
        else if (_unbind(operator)) {
            _waitUntil(block.timestamp + 15 days - _draw(2));
            _withdraw(_collateral[operator]);
        }
    }

    function _deploy() internal override {
        _cos = new Token();
        NodeParams memory params;
        (params.cellularPrice, params.minTakenBps, params.idleSeconds) = (1 ether, 5_000, 30 days);
        (params.cellularCap, params.coreCap, params.coreOpensAt) = (CELLULAR_CAP, CORE_CAP, 1);
        (params.treasury, params.genesisOperators) = (TREASURY, new address[](1));
        params.genesisOperators[0] = _actor(0);
        _pool = _nodes = new NodeStaking(address(new OpenAuthority()), _cos, address(this), params);
        _nodes.setRegistry(address(this));
    }

    function _checkState() internal override {
        super._checkState();
        uint256 principal = _totalPrincipal();
        _check(
            _nodes.totalPrincipal() == principal && address(_nodes).balance == principal + _nodes.unswept(),
            "STAKE-1: All BNB is covered"
        );
        _check(_nodes.unswept() + TREASURY.balance == _slashed, "STAKE-9: A slash takes the whole collateral, once");
        uint256[2] memory held = [uint256(0), _isReservationUsed ? 0 : 1];
        for (uint256 id = 1; id <= _positions.length; ++id) {
            if (_nodes.stateOf(id) == NodeState.Held) ++held[uint256(_nodes.kindOf(id))];
        }
        _check(held[0] <= CELLULAR_CAP && held[1] <= CORE_CAP, "STAKE-8: Caps and reservations hold");
    }

    function _unlockAll() internal override {
        for (uint256 i = 0; i < ACTORS; ++i) _unbind(_actor(i));
    }

    function _withdraw(uint256 id) internal override returns (bool ok) {
        Position storage position = _positions[id - 1];
        address owner = position.owner;
        bool hasEnded = position.principal != 0 && block.timestamp >= position.end;
        bool isBound = _collateral[owner] == id && block.timestamp < _boundUntil[owner];
        uint256 expected = owner.balance + position.principal;
        ok = _send(owner, address(_nodes), 0, abi.encodeCall(_nodes.withdraw, (id, owner)));
        _check(!ok || !isBound, "STAKE-9: Collateral is locked until 15 days after it is unbound");
        _check(
            ok == (hasEnded && !isBound) && (!ok || owner.balance == expected),
            "STAKE-7: A node is repaid in full, once, as soon as it unlocks"
        );
        _reach(hasEnded && isBound, "an expired node is held back as collateral");
        if (ok) position.principal = 0;
    }

    function _cappedRate(uint256 rate, uint256 weight, uint256) internal pure override returns (uint256) {
        uint256 floor = (uint256(CELLULAR_CAP) * 1 ether + uint256(CORE_CAP) * 100 ether) / 2;
        return (rate * weight) / floor;
    }

    function _stakedCOS() internal pure override returns (uint256) {
        return 0;
    }

    function _open(address owner, uint256 price) private {
        _positions.push(Position(owner, price, price, price, block.timestamp + 730 days, 0, 0));
    }

    function _bind(uint256 id) private {
        address owner = _positions[id - 1].owner;
        if (!_send(address(this), address(_nodes), 0, abi.encodeCall(_nodes.bind, (owner, id)))) return;
        (_collateral[owner], _boundUntil[owner]) = (id, NEVER);
    }

    function _unbind(address operator) private returns (bool ok) {
        ok = _send(address(this), address(_nodes), 0, abi.encodeCall(_nodes.unbind, (operator)));
        if (ok) _boundUntil[operator] = block.timestamp + 15 days;
    }

    function _slash(address operator) private {
        if (!_send(address(this), address(_nodes), 0, abi.encodeCall(_nodes.slash, (operator)))) return;
        Position storage position = _positions[_collateral[operator] - 1];
        _reach(position.end > block.timestamp, "an earning node is slashed");
        _slashed += position.principal;
        (position.principal, position.end) = (0, Math.min(position.end, block.timestamp));
        _boundUntil[operator] = block.timestamp;
    }
}
