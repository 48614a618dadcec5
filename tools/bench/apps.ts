import { createRequire } from "node:module";
import { appToolFiles } from "../modules";
import type { GasReport } from "./receipts";

type Measurement = () => Promise<GasReport>;

/**
 * The type of the `BENCH` export of an application's `bench.ts` in `tools/apps`. It lists the measurements that the
 * application adds to each benchmark.
 */
export type AppBench = Readonly<Partial<Record<"game" | "economy", readonly Measurement[]>>>;

/** Returns the measurements that the applications add to a benchmark. */
export const appMeasurements = (benchmark: keyof AppBench): readonly Measurement[] =>
  appToolFiles("bench.ts").flatMap(
    (file) => (createRequire(__filename)(file) as { readonly BENCH: AppBench }).BENCH[benchmark] ?? [],
  );
