// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Lane} from "../types/Lane.sol";
import {LaneFees} from "../types/QCP.sol";

/// @title FeeLedger
/// @notice Prices messages, and stores the fee that the deliverer of each message earns.
/// @dev Fees are 64-bit amounts in units of 10^6 wei, packed four per storage word. Only one in four paid messages
/// initializes a new word, and crediting 256 messages reads about 64 words. A lane on which no fee was ever paid does
/// not access these words when it sends or records acknowledgments.
library FeeLedger {
    /// @notice The size of one fee unit in wei (1 mwei).
    uint256 internal constant UNIT = 1e6;
    uint256 private constant PER_WORD = 4;
    uint256 private constant BITS = 64;

    /// @notice Returns the fee for a message at the lane's current prices, in fee units.
    function price(Lane storage lane, uint256 gasLimit, uint256 payloadBytes) internal view returns (uint256 units) {
        (uint256 base, uint256 perGas, uint256 perByte) = (lane.feeBase, lane.feePerGas, lane.feePerByte);
        unchecked {
            // This cannot overflow for a valid message. With a 32-bit gas limit and a 24-bit payload length, the three
            // terms have at most 48, 64 and 56 bits.
            units = base + perGas * gasLimit + perByte * payloadBytes;
        }
    }

    function setPrices(Lane storage lane, LaneFees calldata fees) internal {
        (lane.feeBase, lane.feePerGas, lane.feePerByte) = (fees.base, fees.perGas, fees.perByte);
    }

    function prices(Lane storage lane) internal view returns (LaneFees memory) {
        return LaneFees({base: lane.feeBase, perGas: lane.feePerGas, perByte: lane.feePerByte});
    }

    /// @notice Adds `units` to the fee of message `seq`. Reverts if the sum does not fit into 64 bits.
    function add(Lane storage lane, uint64 seq, uint256 units) internal {
        uint256 shift = (seq % PER_WORD) * BITS;
        uint256 word = lane.fees[uint64(seq / PER_WORD)];
        uint256 before = uint64(word >> shift);
        uint256 total = SafeCast.toUint64(before + units);
        lane.fees[uint64(seq / PER_WORD)] = word ^ ((before ^ total) << shift);
        if (!lane.hasFees) lane.hasFees = true;
    }

    /// @notice Returns the total fees of the messages `first` to `last`, inclusive, in fee units.
    function sum(Lane storage lane, uint64 first, uint64 last) internal view returns (uint256 units) {
        unchecked {
            // The sum cannot overflow, because callers add at most 256 fees of 64 bits each.
            uint256 word = lane.fees[uint64(first / PER_WORD)] >> ((first % PER_WORD) * BITS);
            for (uint64 seq = first; ;) {
                units += uint64(word);
                if (seq == last) break;
                word = ++seq % PER_WORD == 0 ? lane.fees[uint64(seq / PER_WORD)] : word >> BITS;
            }
        }
    }
}
