// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Lockbox} from "./Lockbox.sol";

/// @title LockboxTrial
/// @notice Simulates locking and unlocking a token before its lockbox is deployed, to check that the token can be
/// withdrawn again.
/// @dev This contract is never deployed. For a single `eth_call`, the `qsc:lockbox` task overrides the code of a token
/// holder and of the gateway with it.
contract LockboxTrial {
    /// @dev An arbitrary recipient, which no token exempts from its fees or restrictions.
    address private constant STRANGER = address(uint160(uint256(keccak256("gamenet.LockboxTrial.stranger"))));

    /// @notice Runs at the holder's address. It deploys the lockbox, locks `amount`, and unlocks it to an unrelated
    /// account. Any revert bubbles up. Anyone can call this.
    /// @param creation Calldata that makes `creator` deploy `lockbox`.
    /// @param counterpart ERC-7930 address of one of the lockbox's counterparts.
    /// @return gas Gas used by locking or by unlocking, whichever is higher. Unlocking alone would underestimate the
    /// cost, because its storage is already warm.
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

    /// @notice Runs at the gateway's address, and delivers a bridge transfer of `amount` from the counterpart. Anyone
    /// can call this.
    function unlock(Lockbox lockbox, bytes calldata counterpart, uint96 amount) external {
        lockbox.receiveMessage(0, counterpart, abi.encodePacked(STRANGER, STRANGER, amount));
    }

    /// @notice Runs at the gateway's address, and accepts any message without a fee.
    function sendMessage(bytes calldata, bytes calldata, bytes[] calldata) external pure returns (bytes32 sendId) {
        return 0;
    }

    /// @notice Runs at the gateway's address, and returns true. A lockbox calls this when it links a counterpart.
    function supportsAttribute(bytes4) external pure returns (bool) {
        return true;
    }
}
