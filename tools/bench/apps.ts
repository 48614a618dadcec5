import { createRequire } from "node:module";
import { appToolFiles } from "../modules";
import type { GasReport } from "./receipts";

type Measurement = () => Promise<GasReport>;

/** What an application exports as `BENCH` from its `bench.ts` in `tools/apps`: its measurements, by benchmark. */
export type AppBench = Readonly<Partial<Record<"game" | "economy", readonly Measurement[]>>>;

/** Returns the measurements that the applications add to a benchmark. */
export const appMeasurements = (benchmark: keyof AppBench): readonly Measurement[] =>
  appToolFiles("bench.ts").flatMap(
    (file) => (createRequire(__filename)(file) as { readonly BENCH: AppBench }).BENCH[benchmark] ?? [],
  );
