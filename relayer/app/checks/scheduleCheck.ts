import { taskCommand } from "../../../runtime/hints";
import type { ScheduledCall, ScheduleRepository } from "../../store/repositories/scheduleRepository";
import type { ChainAccess } from "../chainAccess";
import { suspectRestorations, type SuspectRestoration } from "./restorations";
import { MAX_CHECKED_CALLS, ScheduleReader } from "./scheduleReader";
import { onChain, problemIf, unknownState, type Problem, type StateCheck } from "./stateCheck";

export interface ScheduleDeps {
  readonly schedules: Pick<ScheduleRepository, "load" | "save">;
  /** The chains that the process reads, by chain ID. */
  readonly access: ReadonlyMap<bigint, ChainAccess>;
}

type Suspects = ReadonlyMap<ScheduledCall, SuspectRestoration>;

function problemOf(call: ScheduledCall, suspects: Suspects): Problem["name"] {
  if (suspects.has(call)) return "UnpublishedSetScheduled";
  return call.isAdmission ? "RecoveryAdmissionScheduled" : "CallScheduled";
}

/** Identifies one scheduling of an operation, so that a silenced alert does not cover a repetition of the call. */
const labelOf = ({ id, nonce }: ScheduledCall): string => `${id}/${nonce}`;

/** Checks for calls that are scheduled in a chain's `AccessManager`, so that there is time to cancel a harmful one. */
export function scheduleCheck(access: ChainAccess, manager: string, deps: ScheduleDeps): StateCheck {
  const { schedules } = deps;
  const home = [...deps.access.values()].find(({ config }) => config.registry !== undefined);
  const { subject, labels } = onChain(access.config);
  const key = { chainId: access.config.chainId, manager };
  const initial = { searchedTo: access.config.startBlock - 1n, gap: undefined, calls: [] };
  let reader: ScheduleReader | undefined;
  let published: readonly { chain: string; operation: string; problem: string; cancel?: string }[] = [];
  return {
    name: "scheduled calls",
    subject,
    labels,
    isExpensive: true,
    async read(signal) {
      const stored = (await schedules.load(key)) ?? initial;
      const problems: Problem[] = [];
      const reportUnknown = (error: unknown): undefined => {
        const message = unknownState(`the state of the scheduled calls (${subject})`, error);
        problems.push({ name: "StateUnknown", message });
      };
      if (reader?.signal !== signal) reader = new ScheduleReader(access, manager, signal);
      // If the chain cannot be read, the stored calls are reported, so that their alerts return after any restart.
      const updated = await reader.update(stored).catch(reportUnknown);
      if (updated?.gapFailure !== undefined) reportUnknown(updated.gapFailure);
      const { calls, gap } = updated ?? stored;
      const suspects = await suspectRestorations(calls, access.config, home, signal);
      const shown = [...new Set([...suspects.keys(), ...calls])].slice(0, MAX_CHECKED_CALLS);
      return {
        summary: `scheduled calls ${updated === undefined ? "unknown" : calls.length}`,
        details: [
          ...shown.map(
            (call) => `${problemOf(call, suspects)}: operation ${labelOf(call)} from ${call.caller} to ${call.target}`,
          ),
          ...(gap === undefined ? [] : [`blocks ${gap.from} to ${gap.to} have not been searched yet`]),
        ],
        problems: [...problems, ...restorationProblems(subject, suspects), ...callProblems(subject, calls, suspects)],
        async record(metrics) {
          for (const series of published) metrics.scheduledCall.remove(series);
          published = shown.map((call) => {
            const series = { chain: labels.chain, operation: labelOf(call), problem: problemOf(call, suspects) };
            const cancel = suspects.get(call)?.cancel;
            return cancel === undefined ? series : { ...series, cancel };
          });
          for (const series of published) metrics.scheduledCall.set(series, 1);
          if (updated !== undefined) await schedules.save(key, updated);
        },
      };
    },
  };
}

function restorationProblems(chain: string, suspects: Suspects): readonly Problem[] {
  return [...suspects.values()].slice(0, MAX_CHECKED_CALLS).map(({ fault, cancel }) => ({
    name: "UnpublishedSetScheduled",
    message:
      `a scheduled restoreEpoch on ${chain} ${fault}. Unless that was announced, the guardian or the security ` +
      `council must cancel it with: ${cancel}`,
  }));
}

function callProblems(chain: string, calls: readonly ScheduledCall[], suspects: Suspects): readonly Problem[] {
  const names = new Set(calls.map((call) => problemOf(call, suspects)));
  const review = taskCommand("role:pending");
  const remedy = `Review it with ${review}, and notify the security council unless it was announced.`;
  return [
    ...problemIf(
      names.has("RecoveryAdmissionScheduled"),
      "RecoveryAdmissionScheduled",
      `a call is scheduled on ${chain} that lets ADMIN admit a validator without the normal vote. ${remedy}`,
    ),
    ...problemIf(
      names.has("CallScheduled"),
      "CallScheduled",
      `an administrative call is scheduled on ${chain}. ${remedy}`,
    ),
  ];
}
