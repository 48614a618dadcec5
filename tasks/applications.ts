import type { ApplicationName } from "../deploy/applications";
import type { ContractName } from "../deploy/contracts";

interface AppTasks {
  /** The modules in `apps/<name>/` that define tasks. */
  readonly modules: readonly string[];
  /** A contract of the application that can hold roles, and the task that proposes a call to it. */
  readonly roleMember?: { readonly contract: ContractName; readonly proposeTask: string };
}

/** The tasks of the optional applications. Every Hardhat command loads this file, so it imports only types. */
export const APP_TASKS: Readonly<Partial<Record<ApplicationName, AppTasks>>> = {
  governance: {
    modules: ["propose", "show", "vote", "finish", "handOver"],
    roleMember: { contract: "StakeGovernor", proposeTask: "govern:propose" },
  },
  cover: { modules: ["members", "balance", "claims", "show"] },
  distribution: { modules: ["release"] },
  items: { modules: ["link", "limit", "send", "reclaim", "describe"] },
  world: { modules: ["land", "collect", "files/pin", "files/complaints"] },
  mining: { modules: ["campaign", "pay", "holdings"] },
  people: { modules: ["register", "give", "primary", "show"] },
  eas: { modules: ["publish", "personal", "show"] },
  swap: { modules: ["swap", "pool"] },
};
