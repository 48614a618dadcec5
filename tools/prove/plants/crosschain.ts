import type { Plants } from "../plant";

/** Bugs in the gateway, the quorum checks and the codecs. */
export const CROSSCHAIN_PLANTS: Plants = {
  Gateway: [
    {
      breaks: ["MSG-1: The hash chain covers every accepted message"],
      at: "crosschain/Outbox.sol:_append",
      code: "lane.outAcc = acc;",
      bug: "lane.outAcc = leaf;",
    },
    {
      breaks: ["MSG-2: A message succeeds at most once"],
      at: "crosschain/Inbox.sol:retry",
      code: "delete lane.retriable[seq];",
      bug: "",
    },
    {
      breaks: ["MSG-2: A delivery cannot skip a message"],
      at: "crosschain/Inbox.sol:deliver",
      code: "_acceptMessages(inSeq, delivery, start, count)",
      bug: "_acceptMessages(inSeq = delivery.uint64At(start + 3) - 1, delivery, start, count)",
    },
    {
      breaks: ["MSG-2: Unexpired messages are executed in order"],
      at: "crosschain/Inbox.sol:_expired",
      code: "block.timestamp > deadline",
      bug: "false",
    },
    {
      breaks: ["MSG-3: An altered message is rejected"],
      at: "crosschain/Inbox.sol:_acceptMessages",
      code: "acc != delivery.acc()",
      bug: "false",
    },
    {
      breaks: ["MSG-3: A retry is never altered"],
      at: "crosschain/Inbox.sol:retry",
      code: "leaf != keccak256(message)",
      bug: "false",
    },
    {
      breaks: ["MSG-3: The recipient gets the sender and payload that were sent"],
      at: "crosschain/libraries/RecipientCall.sol:fill",
      code: "message.senderOf()",
      bug: "message.recipientOf()",
    },
    {
      breaks: ["MSG-4: An altered acknowledgment is never recorded"],
      at: "crosschain/Outbox.sol:_acknowledge",
      code: "acc != resAcc",
      bug: "false",
    },
    {
      breaks: ["MSG-4: Every delivered message is acknowledged once"],
      at: "crosschain/Inbox.sol:_executeAndRecord",
      code: "lane.resAcc = acc;",
      bug: "lane.resAcc = leaf;",
    },
    {
      breaks: ["MSG-5: A final failure is never executed"],
      at: "crosschain/Inbox.sol:_executeBatch",
      code: "!message.isReclaimable()",
      bug: "true",
    },
    {
      breaks: ["MSG-5: The status is the true outcome"],
      at: "crosschain/Outbox.sol:_recordFailures",
      code: "high != 0",
      bug: "false",
    },
    {
      breaks: ["MSG-6: A delivery needs a quorum of distinct members"],
      at: "crosschain/Quorum.sol:_checkQuorum",
      code: "bad != 0",
      bug: "false",
    },
    {
      breaks: ["MSG-7: Only the last two epochs are valid, until they expire"],
      at: "crosschain/Quorum.sol:_installEpoch",
      code: "$.epochs[$.previous].validUntil = 0;",
      bug: "",
    },
    {
      breaks: ["MSG-8: A message is accepted unless its lane is paused"],
      at: "crosschain/Outbox.sol:_admit",
      code: "if (paused) revert LanePaused(chainId);",
      bug: "",
    },
    {
      breaks: ["MSG-8: A paused lane delivers nothing"],
      at: "crosschain/Gateway.sol:_setPaused",
      code: "lane.inPaused = paused;",
      bug: "",
    },
    {
      breaks: ["MSG-10: The balance covers all fees"],
      at: "crosschain/Outbox.sol:_credit",
      code: "lane.sum(first, last)",
      bug: "lane.sum(first, last + 1)",
    },
    {
      breaks: ["MSG-10: All fees can be withdrawn in the end"],
      at: "crosschain/libraries/FeeLedger.sol:add",
      code: "before + units",
      bug: "units",
    },
    {
      breaks: ["MSG-11: Each fee is credited once, to its deliverer"],
      at: "crosschain/Outbox.sol:_credit",
      code: "payout == address(0)",
      bug: "true",
    },
    {
      breaks: ["MSG-12: A true delivery with anything new is accepted"],
      at: "crosschain/Inbox.sol:_acceptMessages",
      code: "last > inSeq",
      bug: "last != inSeq",
    },
    {
      // A message that fails blocks its lane.
      breaks: ["MSG-13: Both lanes can be drained"],
      at: "crosschain/Inbox.sol:_executeBatch",
      code: "failures |= 1 << i;",
      bug: "revert();",
    },
  ],
  Quorum: [
    {
      breaks: ["check_MSG_6_headerNeedsTwoThirds"],
      at: "crosschain/Quorum.sol:_checkQuorum",
      code: "2 * size + 2",
      bug: "2 * size + 1",
    },
    {
      breaks: ["check_MSG_6_quorumIsAcceptedUntilExpiry"],
      at: "crosschain/Quorum.sol:_acceptedSet",
      code: "block.timestamp > validUntil",
      bug: "block.timestamp >= validUntil",
    },
    {
      breaks: ["check_certificateNeedsTwoThirds"],
      at: "layer2/libraries/BatchCertificate.sol:requireQuorum",
      code: "given != needed",
      bug: "given > needed",
    },
  ],
  Codecs: [
    {
      breaks: ["check_addressRoundTrips"],
      at: "crosschain/libraries/CompactAddress.sol:referenceLength",
      code: "++length;",
      bug: "if (length < 7) ++length;",
    },
    {
      breaks: ["check_addressParserIsStrict"],
      at: "crosschain/libraries/CompactAddress.sol:parse",
      code: "rest >> 248 != 20",
      bug: "false",
    },
    {
      breaks: ["check_MSG_3_messageRoundTrips"],
      at: "crosschain/libraries/MessageCodec.sol:isReclaimable",
      code: "message[57]",
      bug: "message[56]",
    },
    {
      breaks: ["check_messageIdRoundTrips"],
      at: "crosschain/types/MessageId.sol:messageId",
      code: "uint256(tag)",
      bug: "uint256(uint32(tag))",
    },
    {
      breaks: ["check_deliveryHeadIsReadExactly", "check_MSG_6_signedHeaderIsTheOneThatIsUsed"],
      at: "crosschain/libraries/DeliveryCodec.sol:ackSeq",
      code: "uint64At(delivery, 64)",
      bug: "uint64At(delivery, 65)",
    },
    {
      breaks: ["check_deliveryPartsStayInBounds"],
      at: "crosschain/libraries/DeliveryCodec.sol:section",
      code: "cursor + length > delivery.length",
      bug: "length > delivery.length",
    },
    {
      breaks: ["check_MSG_4_acknowledgmentHashCoversEveryField"],
      at: "crosschain/libraries/HashChain.sol:resultLeaf",
      bug: "payout = address(0);",
    },
    {
      breaks: ["check_signatureIsCanonical", "check_signatureLoopAgreesWithRecover"],
      at: "crosschain/libraries/CompactSignature.sol:recover",
      code: "s > MAX_S",
      bug: "false",
    },
    {
      breaks: ["check_ROLLUP_5_depositRoundTrips"],
      at: "layer2/libraries/VaultEntry.sol:itemOf",
      code: "ITEM_AMOUNT",
      bug: "AMOUNT",
    },
  ],
};
