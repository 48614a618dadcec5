// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {CompactAddress} from "../../../contracts/crosschain/libraries/CompactAddress.sol";
import {CompactSignature} from "../../../contracts/crosschain/libraries/CompactSignature.sol";
import {DeliveryCodec} from "../../../contracts/crosschain/libraries/DeliveryCodec.sol";
import {HashChain} from "../../../contracts/crosschain/libraries/HashChain.sol";
import {MessageCodec} from "../../../contracts/crosschain/libraries/MessageCodec.sol";
import {QCPHash} from "../../../contracts/crosschain/libraries/QCPHash.sol";
import {MessageId, messageId} from "../../../contracts/crosschain/types/MessageId.sol";
import {Envelope, Header} from "../../../contracts/crosschain/types/QCP.sol";
import {LedgerQueue} from "../../../contracts/layer2/libraries/LedgerQueue.sol";
import {VaultEntry} from "../../../contracts/layer2/libraries/VaultEntry.sol";
import {Proof} from "../support/Proof.sol";

/// @notice Proves that the packed encodings lose nothing, and that their assembly agrees with plain Solidity. The
/// decoders read calldata, so the proofs reach them through the external functions at the end.
contract CodecProofs is Proof {
    using DeliveryCodec for bytes;
    using MessageCodec for bytes;
    using VaultEntry for bytes;

    uint256 private constant HALF_CURVE_ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141 >> 1;

    function check_addressRoundTrips(uint64 chainId, address account) external view {
        bytes memory parsed = _mustReturn(abi.encodeCall(this.parseAddress, (CompactAddress.format(chainId, account))));
        assert(_equal(parsed, abi.encode(chainId, account)));
    }

    /// @notice Whatever parses to an account consists of exactly the fields of an ERC-7930 address.
    /// @custom:halmos --array-lengths encoded={0,25,26,27,28,34,58,59}
    function check_addressParserIsStrict(bytes calldata encoded) external pure {
        (uint256 chainId, address account) = CompactAddress.parse(encoded);
        require(account != address(0));
        assert(encoded.length >= 26 && encoded.length <= 58);
        bytes calldata chain = encoded[5:encoded.length - 21];
        assert(_equal(encoded, abi.encodePacked(hex"00010000", uint8(chain.length), chain, uint8(20), account)));
        assert(chainId == uint256(bytes32(bytes.concat(new bytes(32 - chain.length), chain))));
    }

    /// @custom:halmos --array-lengths payload={0,1,32,65}
    function check_MSG_3_messageRoundTrips(Envelope memory envelope, bytes calldata payload) external view {
        bytes memory decoded = _mustReturn(
            abi.encodeCall(this.decodeMessage, (MessageCodec.encode(envelope, payload)))
        );
        assert(_equal(decoded, abi.encode(envelope, payload)));
    }

    function check_messageIdRoundTrips(uint64 source, uint64 target, uint64 tag, uint64 seq) external pure {
        MessageId id = messageId(source, target, tag, seq);
        assert(
            id.sourceChainId() == source && id.targetChainId() == target && id.gatewayTag() == tag && id.seq() == seq
        );
    }

    /// @notice Together with the source block, the fields that are read from a delivery's head are exactly its bytes.
    /// @custom:halmos --array-lengths head=163
    function check_deliveryHeadIsReadExactly(bytes calldata head) external pure {
        bytes memory read = abi.encodePacked(head.source(), head[8:16], head.epoch(), head.toSeq(), head.acc());
        read = abi.encodePacked(read, head.ackSeq(), head.resAcc(), head.payout(), uint24(head.signers()));
        read = abi.encodePacked(read, uint16(head.messageCount()), uint16(head.resultCount()), head.accBefore());
        assert(_equal(read, head));
        assert(head.signers() < 1 << 24 && head.messageCount() < 1 << 16 && head.resultCount() < 1 << 16);
    }

    /// @custom:halmos --array-lengths head=163
    function check_MSG_6_signedHeaderIsTheOneThatIsUsed(bytes calldata head) external pure {
        Header memory header;
        (header.source, header.sourceBlock, header.epoch) = (head.source(), head.uint64At(8), head.epoch());
        (header.toSeq, header.acc) = (head.toSeq(), head.acc());
        (header.ackSeq, header.resAcc) = (head.ackSeq(), head.resAcc());
        assert(QCPHash.headerStructHash(head) == QCPHash.structHash(header));
    }

    /// @custom:halmos --array-lengths delivery={0,2,3,100}
    function check_deliveryPartsStayInBounds(bytes calldata delivery, uint128 cursor, uint128 length) external pure {
        if (length != 0) {
            assert(delivery.section(cursor, length).length + cursor <= delivery.length);
        } else {
            (bytes calldata message, uint256 next) = delivery.messageAt(0);
            assert(next <= delivery.length && next == 3 + message.length);
        }
    }

    function check_MSG_4_acknowledgmentHashCoversEveryField(
        uint64 first,
        uint64 last,
        uint256 failures,
        address payout
    ) external pure {
        bytes32 expected = keccak256(abi.encodePacked(first, last, failures, payout));
        assert(HashChain.resultLeaf(first, last, failures, payout) == expected);
    }

    /// @notice A signature recovers an account only if it has 64 bytes and a low `s`.
    /// @custom:halmos --array-lengths signature={0,63,64,65}
    function check_signatureIsCanonical(bytes32 digest, bytes calldata signature) external pure {
        require(CompactSignature.recover(digest, signature) != address(0));
        assert(signature.length == 64 && (uint256(bytes32(signature[32:])) << 1) >> 1 <= HALF_CURVE_ORDER);
    }

    /// @custom:halmos --array-lengths signature=64
    function check_signatureLoopAgreesWithRecover(
        address member,
        bytes32 digest,
        bytes calldata signature
    ) external view {
        require(member != address(0));
        (, uint256 bad, ) = CompactSignature.check(abi.encodePacked(member), 1, digest, signature);
        assert((bad == 0) == (CompactSignature.recover(digest, signature) == member));
    }

    /// @notice A refund reads back the receiver, the asset and the amount that a deposit wrote.
    function check_ROLLUP_5_depositRoundTrips(
        uint64 time,
        address to,
        uint32 target,
        uint256 id,
        uint128 amount
    ) external pure {
        bytes memory entry = abi.encodePacked(time, VaultEntry.ofAsset(to, target, uint32(id), amount));
        (uint256 readId, uint256 readAmount) = entry.assetOf();
        assert(entry.isAsset() && entry.receiverOf() == to && readId == uint32(id) && readAmount == amount);

        entry = abi.encodePacked(time, VaultEntry.ofItems(LedgerQueue.ITEM_DEPOSIT, to, target, id, uint64(amount)));
        (readId, readAmount) = entry.itemOf();
        assert(entry.isItems() && entry.receiverOf() == to && readId == id && readAmount == uint64(amount));
    }

    function parseAddress(bytes calldata encoded) external pure returns (uint256 chainId, address account) {
        return CompactAddress.parse(encoded);
    }

    function decodeMessage(bytes calldata message) external pure returns (Envelope memory envelope, bytes memory) {
        (envelope.seq, envelope.sender, envelope.recipient) = (
            message.seqOf(),
            message.senderOf(),
            message.recipientOf()
        );
        (envelope.gasLimit, envelope.deadline) = (message.gasLimitOf(), message.deadlineOf());
        envelope.reclaimable = message.isReclaimable();
        return (envelope, message.payloadOf());
    }

    function _equal(bytes memory a, bytes memory b) private pure returns (bool) {
        return keccak256(a) == keccak256(b);
    }
}
