import type { ProgramName } from "../runtime/hints";

/** The subcommands that are programs of their own. */
export const PROGRAMS: readonly string[] = ["start", "trial", "rehearsal", "relayer", "site"] satisfies ProgramName[];

/** The subcommands that the SDK's program parses. */
export const STUDIO_COMMANDS: readonly string[] = ["create", "dev", "check", "publish", "items", "earnings", "bridge"];
