import { quorumOf } from "../../../protocol/crosschain/quorum";
import { isoTime } from "../../../runtime/isoTime";
import type { Clock } from "../../../runtime/ports";
import type { PeerSettings } from "../../role/peerRequest";
import { noEpochYet, renewedBeforeSeconds, type ChainAccess } from "../chainAccess";
import { RESTORE_RESERVE, quorumProblem, quorumReserve } from "../quorumReserve";
import { onChain, problemIf, type StateCheck } from "./stateCheck";

/**
 * Checks that a gateway's signer set is not about to expire, and that it includes this relayer.
 * @param own The addresses of the signing keys that this relayer holds, if any.
 */
export function signerSetCheck(access: ChainAccess, own: readonly string[], clock: Pick<Clock, "now">): StateCheck {
  const { subject, labels } = onChain(access.config);
  return {
    name: "signer set",
    subject,
    labels,
    async read(signal) {
      const { epoch, validUntil, signers } = await access.currentEpoch(signal);
      if (epoch === 0n) {
        return { summary: "epoch 0", problems: [{ name: "EpochEndsSoon", message: `${subject} has ${noEpochYet()}` }] };
      }
      const open = await access.publishableFrom(signal);
      const secondsLeft = validUntil - BigInt(Math.floor(clock.now() / 1_000));
      const quorum = `quorum ${quorumOf(signers.length)} of ${signers.length}`;
      return {
        summary: `epoch ${epoch}, ${quorum}, valid until ${isoTime(validUntil)}`,
        details: [
          ...(open === undefined ? [] : [`the registry accepts the next epoch from ${isoTime(open)} on`]),
          ...signers.map((each) => `${each}${own.includes(each) ? " (this operator)" : ""}`),
        ],
        problems: [
          ...problemIf(
            secondsLeft < renewedBeforeSeconds(access.config.chainId),
            "EpochEndsSoon",
            `the signer set of ${subject} is only valid until ${isoTime(validUntil)}. Renew it with qcp:rotate.`,
          ),
          ...problemIf(
            own.length > 0 && !own.some((each) => signers.includes(each)),
            "SignerNotInSet",
            `this operator's signer ${own.join(" or ")} is not in epoch ${epoch} of ${subject}, so its signatures ` +
              "do not count. The next epoch includes the registered key of each active validator.",
          ),
        ],
        record(metrics) {
          metrics.epoch.set(labels, Number(epoch));
          metrics.epochEnd.set(labels, Number(validUntil));
        },
      };
    },
  };
}

/** Checks that the validators reach a quorum, and still would if one more of them went offline. */
export function quorumCheck(
  settings: PeerSettings,
  access: ChainAccess,
  registry: string,
  own: readonly string[],
): StateCheck {
  const { subject, labels } = onChain(access.config);
  return {
    name: "quorum",
    subject,
    labels,
    isExpensive: true,
    async read(signal) {
      const quorum = await quorumReserve(settings, access, registry, own, signal);
      const { reserve, missing, summary } = quorum;
      const problem = quorumProblem(quorum);
      return {
        summary,
        figures: { quorum: { isLost: reserve < 0, reserve, missing } },
        problems: problemIf(problem !== undefined, "QuorumWithoutReserve", `${problem}. ${RESTORE_RESERVE}`),
        record: (metrics) => metrics.quorumReserve.set(labels, reserve),
      };
    },
  };
}
