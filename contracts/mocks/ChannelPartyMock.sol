// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice A contract account that makes the calls of its owner, and accepts or refuses BNB as configured.
contract ChannelPartyMock {
    enum Behaviour {
        Accept,
        Reject,
        BurnGas,
        ReturnBomb,
        Reenter
    }

    Behaviour public behaviour;
    address private _target;
    bytes private _call;

    /// @dev Result of the call made within `receive`; an event, because little gas is left.
    event Reentered(bool done, bytes returnData);

    error Rejects();

    receive() external payable {
        if (behaviour == Behaviour.Reject) revert Rejects();
        if (behaviour == Behaviour.BurnGas) {
            while (true) continue;
        }
        if (behaviour == Behaviour.ReturnBomb) {
            assembly ("memory-safe") {
                revert(0, 50000)
            }
        }
        if (behaviour == Behaviour.Reenter) {
            (bool done, bytes memory returnData) = _target.call(_call);
            emit Reentered(done, returnData);
        }
    }

    function setBehaviour(Behaviour value) external {
        behaviour = value;
    }

    function setReentry(address to, bytes calldata data) external {
        (behaviour, _target, _call) = (Behaviour.Reenter, to, data);
    }

    function execute(address to, uint256 value, bytes calldata data) external payable returns (bytes memory result) {
        bool done;
        (done, result) = to.call{value: value}(data);
        if (done) return result;
        assembly ("memory-safe") {
            revert(add(result, 32), mload(result))
        }
    }
}
