import { keccak256 } from "ethers";
import { extend, resultLeaf } from "../../../../../protocol/crosschain/hashChain";
import { headerDigest } from "../../../../../protocol/crosschain/header";
import { wordToHex } from "../../../../../protocol/hex";
import {
  evidenceSchema,
  wholeMessageSchema,
  type Evidence,
  type SignedHeader,
  type WholeMessage,
} from "../../../../../protocol/api/indexerApi";
import {
  CHECKPOINT_INTERVAL,
  hasFailed,
  headerOf,
  packMessage,
  partsOfId,
  recordOf,
} from "../../../../../protocol/api/indexedMessage";
import {
  LANE_FIELD,
  epochSlot,
  laneSlot,
  laneSlots,
  mappingSlot,
  readEpoch,
  readLaneState,
  readSignerSet,
} from "../../../../../protocol/crosschain/laneStorage";
import { quorumOf } from "../../../../../protocol/crosschain/quorum";
import { Unavailable, check, isFresh, parsed, verdictOf, type Prover, type Verdict } from "./proof";
import { withChains, type ProvenChain } from "./provenChain";
import { countSigners, followSigners } from "./signerEpochs";
import { t } from "../../../ui/language";

type End = Awaited<ReturnType<typeof endOf>>;

/**
 * Verifies a cross-chain message, as the indexer reports it, against both chains. It checks the message's content, its
 * signatures and its delivery result.
 */
export function proveMessage(prover: Prover, shown: WholeMessage): Promise<Verdict> {
  return verdictOf(async () => {
    const message = parsed(wholeMessageSchema, shown);
    const { id, seq } = message;
    const { hints: evidence, chains } = await withChains(
      prover,
      `/messages/${id}/evidence`,
      evidenceSchema,
      ({ source, target }) => [source, target],
    );
    const [from, to] = chains as [ProvenChain, ProvenChain];
    const named = Object.values(partsOfId(id)).join();
    const isNamed =
      named === [message.source, message.target, seq].join() && named === [from.chainId, to.chainId, seq].join();
    check(
      isNamed && id.slice(34, 50) === from.gateway.slice(-16),
      "hash chain",
      t("The ID belongs to a different message."),
    );
    const [source, target] = await Promise.all([
      endOf(from, to, LANE_FIELD.checkpoints, seq),
      endOf(to, from, LANE_FIELD.resultCheckpoints, seq),
    ]);
    const accs = proveSent(prover, message, evidence, source);
    const { signed } = evidence;
    if (signed === undefined) {
      prover.report({
        kind: "trusted",
        text: t("The server returned no quorum of signatures, so none were checked."),
      });
    } else {
      const { acc, toSeq, source: signedSource } = signed.header;
      check(
        Number(signedSource) === from.chainId && accs[Number(toSeq) - seq] === acc,
        "signatures",
        t("The signed header does not include this message."),
      );
      await proveSigned(prover, signed, source, target);
    }
    proveResult(prover, message, evidence, target);
    prover.report({
      kind: "trusted",
      text: t(
        "Times, fees, the members marked as signers, and everything after delivery are reported by the server and not verified.",
      ),
    });
    return { kind: from.isProven && to.isProven ? "true" : "consistent" };
  });
}

/**
 * Reads a gateway's lane state for another chain using storage proofs, together with the first hash chain checkpoint
 * that covers message `seq`.
 */
async function endOf(chain: ProvenChain, other: ProvenChain, checkpoints: bigint, seq: number) {
  const remote = BigInt(other.chainId);
  const slots = [
    laneSlot(remote, LANE_FIELD.remoteGateway),
    mappingSlot(laneSlot(remote, checkpoints), BigInt(Math.ceil(seq / CHECKPOINT_INTERVAL))),
  ];
  const [gateway, checkpoint = 0n, ...lane] = await chain.storage(chain.gateway, [...slots, ...laneSlots(remote)]);
  check(
    gateway === BigInt(other.gateway),
    "storage",
    t("The lane on {name} does not lead to this gateway on {name2}.", { name: chain.name, name2: other.name }),
  );
  return { ...chain, lane: readLaneState(lane), checkpoint: checkpoint === 0n ? undefined : wordToHex(checkpoint) };
}

/** Extends a hash chain with each leaf in turn, and returns the hash chain head after each one. */
function accumulate(before: string, leaves: readonly string[]): string[] {
  let acc = before;
  return leaves.map((leaf) => {
    acc = extend(acc, leaf);
    return acc;
  });
}

function proveSent(
  { report }: Prover,
  message: WholeMessage,
  { accBefore, leavesAfter }: Evidence,
  source: End,
): string[] {
  const { seq, transfer, payload } = message;
  const accs = accumulate(accBefore, [keccak256(packMessage(message)), ...leavesAfter]);
  const last = Math.min(Number(source.lane.toSeq), Math.ceil(seq / CHECKPOINT_INTERVAL) * CHECKPOINT_INTERVAL);
  check(
    accs[last - seq] === (source.checkpoint ?? source.lane.acc),
    "hash chain",
    t("This message and the later ones do not produce the hash stored on {name}. One of them was altered or omitted.", {
      name: source.name,
    }),
  );
  const moved =
    transfer && transfer.from + transfer.to.slice(2) + BigInt(transfer.amount).toString(16).padStart(24, "0");
  check(
    transfer === undefined || moved === payload,
    "hash chain",
    t("The message’s transfer differs from the one shown."),
  );
  report({
    kind: "checked",
    text: t(
      "Hash chain: this exact message produces the hash that the gateway on {name} stores for messages up to #{last}.",
      { name: source.name, last },
    ),
  });
  return accs;
}

/**
 * Reads an epoch's signers from a gateway using storage proofs. Returns an empty list if the gateway never had that
 * epoch.
 */
async function signersAt(chain: ProvenChain, epoch: bigint): Promise<readonly string[]> {
  const [record = 0n] = await chain.storage(chain.gateway, [epochSlot(epoch)]);
  return record === 0n
    ? []
    : readSignerSet(await chain.code(readEpoch(record).set)).map((signer) => signer.toLowerCase());
}

async function proveSigned(prover: Prover, signed: SignedHeader, source: End, target: End): Promise<void> {
  const header = headerOf(signed.header);
  const [members, there] = await Promise.all([signersAt(source, header.epoch), signersAt(target, header.epoch)]);
  const isSame = (set: readonly string[]): boolean => set.join() === members.join();
  check(
    members.length > 0 && isSame(signed.members),
    "signer set",
    t("These signers differ from those stored on {name} for epoch {epoch}.", {
      name: source.name,
      epoch: header.epoch,
    }),
  );
  // The chain with the validator registry has every epoch. A remote chain may have skipped this one or not have it yet.
  check(
    isSame(there) || (there.length === 0 && !target.hasRegistry),
    "signer set",
    t("The two chains store different signers for epoch {epoch}.", { epoch: header.epoch }),
  );
  prover.report({
    kind: "checked",
    text: t("Signer set: these {members} signers are stored for epoch {epoch} on {value}.", {
      epoch: header.epoch,
      members: members.length,
      value: there.length > 0 ? t("both chains") : source.name,
    }),
  });
  for (const end of [source, target]) {
    if (end.chainId in prover.trust.signers || (end.votes === undefined && !end.hasRegistry)) {
      await followEpochs(prover, end, Number(header.epoch), members);
    }
  }
  const signatures = signed.signatures.map(({ signature }) => signature);
  const digest = headerDigest(header, { chainId: BigInt(target.chainId), gateway: target.gateway });
  const count = countSigners(members, digest, signatures);
  const needed = quorumOf(members.length);
  check(
    count === signatures.length,
    "signatures",
    t("A signature is duplicated or is not from a member of the signer set."),
  );
  check(
    count >= needed,
    "signatures",
    t("Only {count} of {members} signers signed, but {needed} are required.", {
      count,
      members: members.length,
      needed,
    }),
  );
  prover.report({
    kind: "checked",
    text: t(
      "Signatures: {count} of {members} signers signed a header that includes this message ({needed} required).",
      {
        count,
        members: members.length,
        needed,
      },
    ),
  });
}

/**
 * For a chain without verifiable validator votes, checks that a signer set follows from the one that this browser
 * already trusts.
 */
async function followEpochs(
  prover: Prover,
  { chainId, name, gateway, lane, time }: End,
  epoch: number,
  signers: readonly string[],
): Promise<void> {
  const { trust, now, report } = prover;
  const known = trust.signers[chainId];
  if (known !== undefined && isFresh(known, now)) {
    if (known.epoch > epoch) {
      return report({
        kind: "trusted",
        text: t(
          "These signers are older than the set that your browser trusts for {name}, and were not checked against it.",
          { name },
        ),
      });
    }
    const followed = await followSigners(prover, { chainId: BigInt(chainId), gateway }, known, epoch);
    check(
      followed.signers.join() === signers.join(),
      "signer set",
      t("These signers do not follow from the set that you trusted for {name}.", { name }),
    );
    report({
      kind: "checked",
      text: t("Signer epochs: they follow from epoch {epoch} on {name}, which your browser trusted{value}.", {
        epoch: known.epoch,
        name,
        value: followed.jumps > 0 ? t("; signed rotations: {jumps}", { jumps: followed.jumps }) : "",
      }),
    });
  }
  if (Number(lane.epoch) === epoch) trust.signers[chainId] = { epoch, signers, time: Math.min(time, now) };
}

function proveResult(
  { report }: Prover,
  { seq, status, delivered, acknowledged, reclaimable }: WholeMessage,
  { results }: Evidence,
  { name, block, time, lane, checkpoint }: End,
): void {
  const isDelivered = lane.ackSeq >= seq;
  if (delivered === undefined) {
    if (isDelivered || status !== "sent" || acknowledged !== undefined) {
      throw new Unavailable(t("The message’s status has changed since this page loaded. Try again."));
    }
    return report({
      kind: "checked",
      text: t("Storage: {name} had not received the message by block {block} ({value}).", {
        name,
        block,
        value: new Date(1_000 * time).toUTCString(),
      }),
    });
  }
  check(isDelivered && results !== undefined, "result", t("This delivery is not stored on {name}.", { name }));
  const accs = accumulate(
    results.accBefore,
    [delivered, ...results.records.slice(1)].map((record) => resultLeaf(recordOf(record))),
  );
  const isStored = accs.includes(checkpoint ?? lane.resAcc) && delivered.first <= seq && seq <= delivered.last;
  const shown = hasFailed(delivered, seq) ? ["failed", reclaimable ? "reclaimed" : "retried"] : ["executed"];
  check(isStored && shown.includes(status), "result", t("A different result is stored on {name}.", { name }));
  report({
    kind: "checked",
    text: t("Storage: {name} records the message’s result ({shown}) and its deliverer.", {
      name,
      shown: status === "executed" ? t("executed") : t("failed"),
    }),
  });
}
