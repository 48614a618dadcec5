/**
 * V8 flags for processes that run many tests. Such a process loads large libraries and produces much short-lived
 * garbage, so these flags trade memory for fewer garbage collections, and keep compiled functions between test files.
 */
export const TEST_HEAP_FLAGS = [
  "--min-semi-space-size=64",
  "--max-semi-space-size=64",
  "--initial-old-space-size=1024",
  "--no-flush-bytecode",
] as const;
