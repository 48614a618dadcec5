import type { ApplicationName } from "../deploy/applications";
import type { ContractName } from "../deploy/contracts";
import type * as Allocations from "./apps/distribution/allocations";
import type { SupplyPlanReader } from "./qsc/supplyPlan";

interface AppTasks {
  /** The modules in `apps/<name>/` that define tasks. */
  readonly modules: readonly string[];
  /** A contract of the application that can hold roles, and the task that proposes a call to it. */
  readonly roleMember?: { readonly contract: ContractName; readonly proposeTask: string };
  /** Implements the `--allocations` parameter of `qsc:create`. */
  readonly readSupplyPlan?: SupplyPlanReader;
}

/** The tasks of the optional applications. Every Hardhat command loads this file, so it loads their code only on use. */
export const APP_TASKS: Readonly<Partial<Record<ApplicationName, AppTasks>>> = {
  governance: {
    modules: ["propose", "show", "vote", "finish", "handOver"],
    roleMember: { contract: "StakeGovernor", proposeTask: "govern:propose" },
  },
  cover: { modules: ["members", "balance", "claims", "show"] },
  distribution: {
    modules: ["release"],
    readSupplyPlan(session, file, decimals) {
      const { readSupplyPlan } = require("./apps/distribution/allocations") as typeof Allocations;
      return readSupplyPlan(session, file, decimals);
    },
  },
  items: { modules: ["link", "limit", "send", "reclaim", "describe"] },
  world: { modules: ["land", "collect", "files/pin", "files/complaints"] },
  mining: { modules: ["campaign", "pay", "holdings"] },
  people: { modules: ["register", "give", "primary", "show"] },
  eas: { modules: ["publish", "personal", "show"] },
  swap: { modules: ["swap", "pool"] },
  echo: { modules: ["echo"] },
};
