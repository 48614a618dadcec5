import { LIVENESS } from "../../../protocol/abi/liveness";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import type { ChainAccess } from "../chainAccess";
import { readOwnValidator } from "../ownValidator";
import { onChain, problemIf, type StateCheck } from "./stateCheck";

/**
 * The number of missed liveness checks in open periods that counts as a problem. On a live network, a validator loses a
 * day's rewards at eight.
 */
const MISSED_IN_OPEN_PERIODS = 3;
/** The maximum number of slots that are read, regardless of what the RPC endpoint reports. */
const MAX_SLOTS = 100n;

interface Contracts {
  readonly registry: string;
  readonly liveness: string;
}

/**
 * Checks how close the validator is to being jailed for downtime. The contract counts missed liveness checks only when
 * it closes a period, which is up to a day later, so this also counts those of the periods that are still open.
 */
export function livenessCheck(access: ChainAccess, contracts: Contracts, signers: readonly string[]): StateCheck {
  const { subject, labels } = onChain(access.config);
  const settled = new Set<bigint>();
  return {
    name: "liveness checks",
    subject,
    labels,
    isExpensive: true,
    async read(signal) {
      const view = access.views(LIVENESS, contracts.liveness, signal);
      const { account } = await readOwnValidator(access, contracts.registry, signers, signal);
      const closed = Number((await view("missedOf", account)) / (await view("ATTESTATIONS_PER_CHECK")));
      const limit = Number(await view("MAX_MISSED_CHECKS"));
      const open = await missedInOpenPeriods(access, contracts, signers, settled, signal);
      const summary = `missed ${closed} recent liveness checks in closed periods, and ${open} in open ones`;
      return {
        summary,
        problems: problemIf(
          open >= MISSED_IN_OPEN_PERIODS || 2 * (closed + open) > limit,
          "LivenessChecksMissed",
          `this validator has ${summary}. It is jailed when it has missed more than ${limit}. Make sure that the ` +
            "relayer is signing, and that other validators can reach its public URL.",
        ),
        record(metrics) {
          metrics.missedChecks.set({ ...labels, period: "closed" }, closed);
          metrics.missedChecks.set({ ...labels, period: "open" }, open);
        },
      };
    },
  };
}

/**
 * The current slot is left out, because signatures are still being added to its liveness check.
 * @param settled The slots that can no longer count as missed, which are not read again. This function updates it.
 */
async function missedInOpenPeriods(
  access: ChainAccess,
  { registry, liveness }: Contracts,
  signers: readonly string[],
  settled: Set<bigint>,
  signal: AbortSignal,
): Promise<number> {
  const view = access.views(LIVENESS, liveness, signal);
  const first = (await view("openPeriod")) * (await view("SLOTS"));
  const current = await view("currentSlot");
  const sets = new Map<bigint, readonly string[]>();
  const isMissed = async (slot: bigint): Promise<boolean> => {
    const { epoch, signed } = await view("checkOf", slot);
    if (epoch === 0n) return false;
    const set =
      sets.get(epoch) ?? (await access.view(VALIDATOR_REGISTRY, registry, "epochRecord", [epoch], signal)).signers;
    sets.set(epoch, set);
    const index = set.findIndex((each) => signers.includes(each));
    return index >= 0 && ((signed >> BigInt(index)) & 1n) === 0n;
  };
  let missed = 0;
  for (const slot of settled) if (slot < first) settled.delete(slot);
  for (let slot = current - 1n; slot >= first && current - slot <= MAX_SLOTS; slot--) {
    if (settled.has(slot)) continue;
    if (await isMissed(slot)) missed++;
    // The cached view of the latest slot may be older than its check.
    else if (slot < current - 1n) settled.add(slot);
  }
  return missed;
}
