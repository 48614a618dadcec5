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

/** Checks a message as the index shows it against both chains: its content, its signatures and its result. */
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
      t("The id is that of another message."),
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
        text: t("The server shows no quorum of signatures for it, so none were checked."),
      });
    } else {
      const { acc, toSeq, source: signedSource } = signed.header;
      check(
        Number(signedSource) === from.chainId && accs[Number(toSeq) - seq] === acc,
        "signatures",
        t("The signed header is not about this message."),
      );
      await proveSigned(prover, signed, source, target);
    }
    proveResult(prover, message, evidence, target);
    prover.report({
      kind: "trusted",
      text: t(
        "Times, fees, which members are marked as signers, and all that followed the delivery, are the server’s word.",
      ),
    });
    return { kind: from.isProven && to.isProven ? "true" : "consistent" };
  });
}

/** Proves a gateway's lane to another, with its checkpoint after message `seq`. */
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
    t("The lane of {name} does not lead to this gateway of {name2}.", { name: chain.name, name2: other.name }),
  );
  return { ...chain, lane: readLaneState(lane), checkpoint: checkpoint === 0n ? undefined : wordToHex(checkpoint) };
}

/** Accumulators after each of some leaves. */
function accumulate(before: string, leaves: readonly string[]): string[] {
  let acc = before;
  return leaves.map((leaf) => (acc = extend(acc, leaf)));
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
    t("This message and those after it do not lead to the hash that {name} stores: one is changed or left out.", {
      name: source.name,
    }),
  );
  const moved =
    transfer && transfer.from + transfer.to.slice(2) + BigInt(transfer.amount).toString(16).padStart(24, "0");
  check(transfer === undefined || moved === payload, "hash chain", t("The message moves other tokens than are shown."));
  report({
    kind: "checked",
    text: t(
      "Hash chain: this message, byte for byte, leads to the hash that the gateway of {name} stores for its first {last}.",
      { name: source.name, last },
    ),
  });
  return accs;
}

/** Proves the signers of an epoch in a gateway's storage; empty if it never had that epoch. */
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
    t("These are not the signers that {name} stores for epoch {epoch}.", { name: source.name, epoch: header.epoch }),
  );
  // The registry's chain has every epoch; another may have skipped it, or not have it yet.
  check(
    isSame(there) || (there.length === 0 && !target.hasRegistry),
    "signer set",
    t("The two chains store different signers for epoch {epoch}.", { epoch: header.epoch }),
  );
  prover.report({
    kind: "checked",
    text: t("Signer set: epoch {epoch} has these {members} signers in the storage of {value}.", {
      epoch: header.epoch,
      members: members.length,
      value: there.length > 0 ? t("both chains") : source.name,
    }),
  });
  for (const end of [source, target])
    if (end.chainId in prover.trust.signers || (end.votes === undefined && !end.hasRegistry))
      await followEpochs(prover, end, Number(header.epoch), members);
  const signatures = signed.signatures.map(({ signature }) => signature);
  const digest = headerDigest(header, { chainId: BigInt(target.chainId), gateway: target.gateway });
  const [count, needed] = [countSigners(members, digest, signatures), quorumOf(members.length)];
  check(count === signatures.length, "signatures", t("A signature is not that of another member of the set."));
  check(
    count >= needed,
    "signatures",
    t("Only {count} of {members} signed; {needed} are needed.", { count, members: members.length, needed }),
  );
  prover.report({
    kind: "checked",
    text: t("Signatures: {count} of {members} signed a header with this message; {needed} are needed.", {
      count,
      members: members.length,
      needed,
    }),
  });
}

/** Links the signers of a chain without votes to those that this browser has trusted. */
async function followEpochs(
  prover: Prover,
  { chainId, name, gateway, lane, time }: End,
  epoch: number,
  signers: readonly string[],
): Promise<void> {
  const { trust, now, report } = prover;
  const known = trust.signers[chainId];
  if (known !== undefined && isFresh(known, now)) {
    if (known.epoch > epoch)
      return report({
        kind: "trusted",
        text: t(
          "These signers are older than those of {name} that this browser trusted, and were not linked to them.",
          { name },
        ),
      });
    const followed = await followSigners(prover, { chainId: BigInt(chainId), gateway }, known, epoch);
    check(
      followed.signers.join() === signers.join(),
      "signer set",
      t("These signers do not follow from those of {name} that you trusted.", { name }),
    );
    report({
      kind: "checked",
      text: t("Signer epochs: they follow from epoch {epoch} of {name}, which this browser trusted{value}.", {
        epoch: known.epoch,
        name,
        value: followed.jumps > 0 ? t("; signed handovers: {jumps}", { jumps: followed.jumps }) : "",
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
    if (isDelivered || status !== "sent" || acknowledged !== undefined)
      throw new Unavailable(t("The message has moved on since this page showed it. Try again."));
    return report({
      kind: "checked",
      text: t("Storage: {name} has not received it up to its block {block}, of {value}.", {
        name,
        block,
        value: new Date(1_000 * time).toUTCString(),
      }),
    });
  }
  check(
    isDelivered && results !== undefined,
    "result",
    t("The storage of {name} does not have this delivery.", { name }),
  );
  const accs = accumulate(
    results.accBefore,
    [delivered, ...results.records.slice(1)].map((record) => resultLeaf(recordOf(record))),
  );
  const isStored = accs.includes(checkpoint ?? lane.resAcc) && delivered.first <= seq && seq <= delivered.last;
  const shown = hasFailed(delivered, seq) ? ["failed", reclaimable ? "reclaimed" : "retried"] : ["executed"];
  check(isStored && shown.includes(status), "result", t("The storage of {name} has another result.", { name }));
  report({
    kind: "checked",
    text: t("Storage: {name} has recorded that it {shown} in its delivery, and who carried it.", {
      name,
      shown: status === "executed" ? t("executed") : t("failed"),
    }),
  });
}
