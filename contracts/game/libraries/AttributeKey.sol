// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice The type of an item attribute's value. `None` is not a valid type, so an all-zero key never identifies an
/// attribute.
enum AttributeType {
    None,
    Uint,
    Int,
    Bool,
    Text,
    Address
}

/// @title Attribute key encoding
/// @notice Validates the keys and values of item attributes. A key consists of a name of 1 to 31 bytes, zero padding,
/// and an `AttributeType` in the last byte. The type is part of the key so that all clients display a value in the
/// same way.
library AttributeKey {
    uint256 private constant TYPE_MASK = 0xff;

    /// @notice Returns true if `key` is well formed: a non-empty name, followed by zero padding and by an
    /// `AttributeType` other than `None` in the last byte.
    function isKey(bytes32 key) internal pure returns (bool) {
        uint256 name = uint256(key) & ~TYPE_MASK;
        uint256 kind = uint256(key) & TYPE_MASK;
        return name != 0 && _isText(name) && kind != 0 && kind <= uint256(type(AttributeType).max);
    }

    /// @notice Returns true if `value` is valid for the type encoded in `key`. Zero is valid for every type, because
    /// setting an attribute to zero removes it.
    function isValue(bytes32 key, bytes32 value) internal pure returns (bool) {
        AttributeType kind = AttributeType(uint256(key) & TYPE_MASK);
        uint256 word = uint256(value);
        if (kind == AttributeType.Bool) return word <= 1;
        if (kind == AttributeType.Text) return _isText(word);
        if (kind == AttributeType.Address) return word <= type(uint160).max;
        return true;
    }

    /// @dev Returns true if `word` is left-aligned, zero-padded text, meaning that no nonzero byte follows a zero byte.
    function _isText(uint256 word) private pure returns (bool) {
        while (word >> 248 != 0) word <<= 8;
        return word == 0;
    }
}
