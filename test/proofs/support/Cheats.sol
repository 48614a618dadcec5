// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

struct Log {
    bytes32[] topics;
    bytes data;
    address emitter;
}

/// @notice The cheat codes of Foundry that the campaigns and proofs use. Halmos implements those that the proofs need.
interface ICheats {
    function addr(uint256 key) external pure returns (address);
    function chainId(uint256 id) external;
    function coinbase(address account) external;
    function deal(address account, uint256 balance) external;
    function envOr(string calldata name, uint256 otherwise) external view returns (uint256);
    function envOr(string calldata name, string calldata otherwise) external view returns (string memory);
    function etch(address account, bytes calldata code) external;
    function getRecordedLogs() external returns (Log[] memory);
    function prank(address sender, address origin) external;
    function recordLogs() external;
    function roll(uint256 number) external;
    function signCompact(uint256 key, bytes32 digest) external pure returns (bytes32 r, bytes32 vs);
    function toString(uint256 value) external pure returns (string memory);
    function warp(uint256 timestamp) external;
    function writeLine(string calldata path, string calldata line) external;
}

ICheats constant VM = ICheats(address(uint160(uint256(keccak256("hevm cheat code")))));

/// @dev Switches on the planted bug whose number is in the environment variable `PLANT`. This has no effect on the real
/// contracts, which never read `block.coinbase`. See `tools/prove/plant.ts`.
function activatePlant() {
    VM.coinbase(address(uint160(VM.envOr("PLANT", uint256(0)))));
}
