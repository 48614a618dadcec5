import { createRequire } from "node:module";
import { appToolFiles } from "../modules";
import type { Equivalent, Target } from "./target";

/** What an application exports as `MUTATION` from its `mutation.ts` in `tools/apps`. */
export interface AppMutation {
  readonly targets: readonly Target[];
  /** Equivalent mutants, which behave exactly like the original code, keyed by source file. */
  readonly equivalent?: Readonly<Record<string, readonly Equivalent[]>>;
}

export const APP_MUTATIONS: readonly AppMutation[] = appToolFiles("mutation.ts").map(
  (file) => (createRequire(__filename)(file) as { readonly MUTATION: AppMutation }).MUTATION,
);
