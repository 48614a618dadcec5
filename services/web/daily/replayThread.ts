import { serveJobs } from "../../../runtime/threads/jobProgram";
import type { RulesEvm } from "../../../sdk/rules/engine/rulesEvm";
import { createRulesEvm } from "../../../sdk/rules/evmRules";
import { Run, RunError, type RunSetup } from "../../../sdk/rules/run";
import { fingerprintOf } from "./places";

/** The result of a legal run. See `fingerprintOf`. */
export interface Replayed {
  readonly score: number;
  readonly fingerprint: string;
}

const jobsFor = (evm: RulesEvm) => ({
  /** Returns the score and fingerprint of an input log, or the reason why the run is invalid. */
  replay(setup: RunSetup, log: string): Replayed | RunError["code"] {
    try {
      const { score, states } = Run.replay(evm, setup, log);
      return { score, fingerprint: fingerprintOf(states) };
    } catch (error) {
      if (error instanceof RunError) return error.code;
      throw error;
    }
  },
});

export type ReplayJobs = ReturnType<typeof jobsFor>;

void createRulesEvm().then((evm) => serveJobs(jobsFor(evm)));
