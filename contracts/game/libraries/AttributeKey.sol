// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice Type of an attribute's value. `None` is invalid: a key of zeros names no attribute.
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

    /// @notice True if `key` consists of a name, zeros and a known type.
    function isKey(bytes32 key) internal pure returns (bool) {
        uint256 name = uint256(key) & ~TYPE_MASK;
        uint256 kind = uint256(key) & TYPE_MASK;
        return name != 0 && _isText(name) && kind != 0 && kind <= uint256(type(AttributeType).max);
    }

    /// @notice True if `value` fits the key's type. Zero always does: it removes the attribute.
    function isValue(bytes32 key, bytes32 value) internal pure returns (bool) {
        AttributeType kind = AttributeType(uint256(key) & TYPE_MASK);
        uint256 word = uint256(value);
        if (kind == AttributeType.Bool) return word <= 1;
        if (kind == AttributeType.Text) return _isText(word);
        if (kind == AttributeType.Address) return word <= type(uint160).max;
        return true;
    }

    /// @dev True if only zeros follow the first zero byte.
    function _isText(uint256 word) private pure returns (bool) {
        while (word >> 248 != 0) word <<= 8;
        return word == 0;
    }
}
