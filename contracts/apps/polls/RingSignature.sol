// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @notice A point in the G1 group of the BN254 curve, in the affine coordinates that the EIP-196 precompiles use.
struct Point {
    uint256 x;
    uint256 y;
}

/// @title Ring signature verification
/// @notice Verifies linkable ring signatures (Liu, Wei and Wong, 2004) and Schnorr proofs on the BN254 curve.
/// @dev Callers must first check every point with `isValid`. `docs/specification/apps/polls.md` specifies the formats.
library RingSignature {
    using Address for address;

    uint256 private constant FIELD = 21888242871839275222246405745257275088696311157297823662689037894645226208583;
    uint256 private constant ORDER = 21888242871839275222246405745257275088548364400416034343698204186575808495617;
    /// @dev Raising a quadratic residue to this power gives its square root, because `FIELD` is 3 modulo 4.
    uint256 private constant ROOT = (FIELD + 1) / 4;
    uint256 private constant WORD_BYTES = 32;
    address private constant POWER = address(5);
    address private constant ADD = address(6);
    address private constant MULTIPLY = address(7);

    /// @notice Returns true if `point` is on the curve and both coordinates are below the field modulus, so that each
    /// point has only one valid encoding. Returns false for the point at infinity.
    function isValid(Point memory point) internal pure returns (bool) {
        return point.x < FIELD && point.y < FIELD && mulmod(point.y, point.y, FIELD) == _squareAt(point.x);
    }

    /// @notice Returns true if `challenge` and `response` are a valid Schnorr proof of knowledge of the private key
    /// that belongs to `key`.
    /// @param context A hash that the proof is bound to, so that the proof cannot be replayed elsewhere.
    function isPossessed(
        Point memory key,
        bytes32 context,
        uint256 challenge,
        uint256 response
    ) internal view returns (bool) {
        bytes memory commitment = _sum(Point(1, 2), response, key, challenge);
        return response < ORDER && challenge == _scalarOf(abi.encodePacked(context, key.x, key.y, commitment));
    }

    /// @notice Returns true if the owner of one of the keys in `ring` signed `message`, and `tag` is that key's
    /// linking tag for `scope`.
    /// @param scope A hash that must commit to the ring. A key always has the same tag within one scope.
    /// @param message A hash that must commit to the scope and the tag.
    function isSigned(
        Point[] memory ring,
        bytes32 scope,
        bytes32 message,
        Point memory tag,
        uint256 challenge,
        uint256[] calldata responses
    ) internal view returns (bool) {
        if (responses.length != ring.length) return false;
        Point[2] memory bases = [Point(1, 2), _baseOf(scope)];
        uint256 next = challenge;
        for (uint256 i; i < ring.length; ++i) {
            uint256 response = responses[i];
            if (response >= ORDER) return false;
            bytes memory left = _sum(bases[0], response, ring[i], next);
            bytes memory right = _sum(bases[1], response, tag, next);
            next = _scalarOf(abi.encodePacked(message, left, right));
        }
        return next == challenge;
    }

    /// @dev Hashes `scope` to a curve point whose discrete logarithm is unknown, by incrementing x until it lies on
    /// the curve. About half of all x values do.
    function _baseOf(bytes32 scope) private view returns (Point memory base) {
        for (base.x = uint256(scope) % FIELD; ; ++base.x) {
            bytes memory input = abi.encode(WORD_BYTES, WORD_BYTES, WORD_BYTES, _squareAt(base.x), ROOT, FIELD);
            base.y = uint256(bytes32(POWER.functionStaticCall(input)));
            if (isValid(base)) break;
        }
    }

    /// @dev Returns the point `s * a + c * b`, encoded as 64 bytes.
    function _sum(Point memory a, uint256 s, Point memory b, uint256 c) private view returns (bytes memory) {
        bytes memory first = MULTIPLY.functionStaticCall(abi.encode(a.x, a.y, s));
        return ADD.functionStaticCall(abi.encodePacked(first, MULTIPLY.functionStaticCall(abi.encode(b.x, b.y, c))));
    }

    function _squareAt(uint256 x) private pure returns (uint256) {
        return addmod(mulmod(mulmod(x, x, FIELD), x, FIELD), 3, FIELD);
    }

    function _scalarOf(bytes memory data) private pure returns (uint256) {
        return uint256(keccak256(data)) % ORDER;
    }
}
