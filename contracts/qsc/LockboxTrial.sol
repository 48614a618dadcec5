// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Lockbox} from "./Lockbox.sol";

/// @title Trial of a token's way into a lockbox and out of it, before the lockbox exists
/// @notice Never deployed. `qsc:lockbox` puts this code in the place of a holder and of the gateway, for one `eth_call`.
contract LockboxTrial {
    /// @dev An account that no token exempts from its fees or rules.
    address private constant STRANGER = address(uint160(uint256(keccak256("gamenet.LockboxTrial.stranger"))));

    /// @notice As the holder: creates the lockbox, locks `amount`, and unlocks it to a stranger. Passes on every error.
    /// @param creation Call of `creator` that creates `lockbox`.
    /// @param counterpart ERC-7930 address of a counterpart of the lockbox.
    /// @return gas Gas of the costlier direction: the way out alone would seem cheaper than it is, on warm storage.
    function lockAndUnlock(
        address creator,
        bytes calldata creation,
        Lockbox lockbox,
        bytes calldata counterpart,
        uint96 amount
    ) external returns (uint256 gas) {
        Address.functionCall(creator, creation);
        SafeERC20.forceApprove(lockbox.TOKEN(), address(lockbox), amount);
        uint256 start = gasleft();
        lockbox.qcpExchange(counterpart, amount);
        uint256 middle = gasleft();
        LockboxTrial(address(lockbox.GATEWAY())).unlock(lockbox, counterpart, amount);
        return Math.max(start - middle, middle - gasleft());
    }

    /// @notice As the gateway: delivers an exchange of `amount` from the counterpart.
    function unlock(Lockbox lockbox, bytes calldata counterpart, uint96 amount) external {
        lockbox.receiveMessage(0, counterpart, abi.encodePacked(STRANGER, STRANGER, amount));
    }

    /// @notice As the gateway: accepts a message, without a fee.
    function sendMessage(bytes calldata, bytes calldata, bytes[] calldata) external pure returns (bytes32 sendId) {
        return 0;
    }

    /// @notice As the gateway: answers the check that a lockbox makes when it links a counterpart.
    function supportsAttribute(bytes4) external pure returns (bool) {
        return true;
    }
}
