import { serveJobs } from "../../../runtime/threads/jobProgram";
import type { RulesEvm } from "../../../sdk/rules/engine/rulesEvm";
import { createRulesEvm } from "../../../sdk/rules/evmRules";
import { Run, RunError, type RunSetup } from "../../../sdk/rules/run";

const jobsFor = (evm: RulesEvm) => ({
  /** Returns the score of an input log, or the reason why it has none. */
  replay(setup: RunSetup, log: string): number | RunError["code"] {
    try {
      return Run.replay(evm, setup, log).score;
    } catch (error) {
      if (error instanceof RunError) return error.code;
      throw error;
    }
  },
});

export type ReplayJobs = ReturnType<typeof jobsFor>;

void createRulesEvm().then((evm) => serveJobs(jobsFor(evm)));
