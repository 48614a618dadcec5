// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Errors} from "@openzeppelin/contracts/utils/Errors.sol";

/// @title Bytecode purity checker
/// @notice Checks that a contract's bytecode is pure, which is required of a game's rules. It scans the code once
/// against an allowlist of opcodes whose results are the same on every machine and at any time. Undefined opcodes are
/// rejected, because a future hard fork may define them.
/// @dev The scan parses code as the EVM does: the bytes after a PUSH are its data, and a jump can only reach a
/// JUMPDEST outside such data. An instruction that the scan did not see can therefore never run. Data after the last
/// instruction, such as compiler metadata, is also scanned as instructions.
library PurityChecker {
    /// @dev A lookup table with one byte per opcode. The byte is the length of the instruction, including any PUSH
    /// data, or 0 if the opcode is forbidden. Each row covers 32 opcodes. The allowed opcodes are, by row:
    /// - 0x00: STOP, ADD to SIGNEXTEND, LT to SAR
    /// - 0x20: KECCAK256, CALLVALUE (always 0), CALLDATALOAD, CALLDATASIZE, CALLDATACOPY, CODESIZE, CODECOPY
    /// - 0x40: POP, MLOAD, MSTORE, MSTORE8, JUMP, JUMPI, JUMPDEST, MCOPY, PUSH0
    /// - 0x60: PUSH1 to PUSH32
    /// - 0x80: DUP1 to SWAP16
    /// - 0xe0: RETURN, REVERT, INVALID
    ///
    /// PC, MSIZE and RETURNDATASIZE would also be pure, but they are forbidden because the compiler does not need them.
    bytes private constant STEPS =
        hex"0101010101010101010101010000000001010101010101010101010101010000"
        hex"0100000000000000000000000000000000000000010101010101000000000000"
        hex"0000000000000000000000000000000001010101000001010000000100000101"
        hex"02030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f2021"
        hex"0101010101010101010101010101010101010101010101010101010101010101"
        hex"0000000000000000000000000000000000000000000000000000000000000000"
        hex"0000000000000000000000000000000000000000000000000000000000000000"
        hex"0000000000000000000000000000000000000001000000000000000000010100";
    /// @dev Init code that deploys the bytes that follow it as runtime code: PUSH2 size, DUP1, PUSH1 10, PUSH0,
    /// CODECOPY, PUSH0, RETURN. `copyOf` inserts the code size as the operand of PUSH2.
    uint256 private constant RETURN_REST = 0x610000_80_600a_5f_39_5f_f3;
    uint256 private constant RETURN_REST_BYTES = 10;
    uint256 private constant SIZE_SHIFT = 56;
    /// @dev The largest code that layer 2 nodes can execute. It equals the limit of EIP-170, but does not rise with it.
    uint256 private constant MAX_CODE_BYTES = 24_576;

    /// @notice The account has no code: it is not a contract, or its constructor is still running.
    error NoCode(address account);
    /// @notice The code is larger than layer 2 nodes can execute. Both sizes are in bytes.
    error CodeTooLarge(uint256 size, uint256 max);
    /// @notice The code contains a forbidden opcode, and `offset` is the position of the first one. The opcode 0xEF
    /// at offset 0 indicates an EOA with delegated code (EIP-7702).
    error ImpureCode(address account, uint256 offset, uint8 opcode);

    /// @notice Checks the code of `account` without reverting.
    /// @return isPure True if the account has code and all of its opcodes are allowed.
    /// @return offset The position of the first forbidden opcode. Zero if the code is pure or the account has no
    /// code.
    /// @return opcode The first forbidden opcode. Zero if the code is pure or the account has no code, which is
    /// unambiguous because opcode 0 (STOP) is allowed.
    function inspect(address account) internal view returns (bool isPure, uint256 offset, uint8 opcode) {
        bytes memory code = _load(account);
        if (code.length == 0) return (false, 0, 0);
        return _scan(code);
    }

    /// @notice Reverts with `NoCode` or `ImpureCode` unless the code of `account` is pure.
    function requirePure(address account) internal view {
        _requirePure(account, _load(account));
    }

    /// @notice Checks that the code of `account` is pure, deploys a copy of it and returns the copy's address.
    /// @dev The original cannot be trusted to stay in place. A contract whose constructor delegatecalls a
    /// SELFDESTRUCT is deleted at the end of the transaction, and different code can then be deployed at its address.
    /// The copy has no such constructor. Reverts with `NoCode`, `CodeTooLarge` or `ImpureCode`.
    function copyOf(address account) internal returns (address copy) {
        bytes memory code = _load(account);
        uint256 size = code.length;
        if (size > MAX_CODE_BYTES) revert CodeTooLarge(size, MAX_CODE_BYTES);
        _requirePure(account, code);
        uint256 init = RETURN_REST | (size << SIZE_SHIFT);
        // Write the init code directly before the runtime code, over the array's length word, which is no longer
        // needed.
        assembly ("memory-safe") {
            mstore(code, init)
            copy := create(0, add(code, sub(32, RETURN_REST_BYTES)), add(size, RETURN_REST_BYTES))
        }
        if (copy == address(0)) revert Errors.FailedDeployment();
    }

    function _requirePure(address account, bytes memory code) private pure {
        if (code.length == 0) revert NoCode(account);
        (bool isPure, uint256 offset, uint8 opcode) = _scan(code);
        if (!isPure) revert ImpureCode(account, offset, opcode);
    }

    /// @dev Copies the code of `account` into memory. It is followed by 64 bytes of 0xff, which the array's length does
    /// not include. 0xff is a forbidden opcode, so these bytes stop `_scan` at the end of the code.
    function _load(address account) private view returns (bytes memory code) {
        assembly ("memory-safe") {
            let size := extcodesize(account)
            code := mload(0x40)
            mstore(code, size)
            let end := add(add(code, 32), size)
            extcodecopy(account, add(code, 32), 0, size)
            mstore(end, not(0))
            mstore(add(end, 32), not(0))
            mstore(0x40, and(add(end, 95), not(31)))
        }
    }

    /// @dev Searches `code` for the first forbidden opcode. It is written in assembly to save gas, because it does one
    /// table lookup for each of up to 24,576 instructions.
    ///
    /// `code` must come from `_load`. The loop has no bounds check and relies on the 64 forbidden bytes after the code
    /// to stop it. A PUSH at the end of the code skips at most 32 of them, so it cannot skip them all.
    function _scan(bytes memory code) private pure returns (bool isPure, uint256 offset, uint8 opcode) {
        bytes memory steps = STEPS;
        assembly ("memory-safe") {
            let first := add(code, 32)
            let table := add(steps, 32)
            let at := first
            for {
                let step := byte(0, mload(add(table, byte(0, mload(at)))))
            } step {
                step := byte(0, mload(add(table, byte(0, mload(at)))))
            } {
                at := add(at, step)
            }
            offset := sub(at, first)
            isPure := iszero(lt(offset, mload(code)))
            opcode := byte(0, mload(at))
        }
        if (isPure) return (true, 0, 0);
    }
}
