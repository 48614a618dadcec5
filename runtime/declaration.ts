import type * as z from "zod";
import type { Alert } from "./declared/alerts";
import type { Duties } from "./declared/duties";
import type { MetricSet } from "./declared/metrics";
import type { Routes } from "./declared/routes";

/** The data that a program keeps between two starts. */
export interface StoreDeclaration {
  readonly description: string;
  /** The SQLite file that the program uses by default, relative to its data directory. */
  readonly sqlite?: string;
}

/**
 * Describes the relayer or one process of a site, as plain data. Every process of a site loads all declarations, so a
 * declaration must not import the code that it describes.
 */
export interface Declaration {
  readonly name: string;
  /** What the program does, in the form of a command's help, such as "referee real-time matches". */
  readonly description: string;
  /** Schema of the program's configuration file, or of its section in `site.yaml`. */
  readonly settings: z.ZodType;
  /** Absent if the program keeps no data. */
  readonly store?: StoreDeclaration;
  readonly routes: Routes;
  /** Absent if the program has no duties for which it would hand a lease over. */
  readonly duties?: Duties;
  readonly metrics: readonly MetricSet[];
  readonly alerts?: readonly Alert[];
}
