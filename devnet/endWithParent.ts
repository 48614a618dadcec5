import type { ChildProcess } from "node:child_process";

const running = new Map<ChildProcess, (() => void) | undefined>();

// One listener for all: Node warns of a leak from the eleventh on.
process.once("exit", () => {
  for (const child of running.keys()) child.kill("SIGKILL");
  for (const cleanUp of running.values()) cleanUp?.();
});

/**
 * Kills a child if it is still running when this process exits.
 * @param cleanUp Runs after the child's end, whatever has ended it.
 */
export function endWithParent(child: ChildProcess, cleanUp?: () => void): void {
  running.set(child, cleanUp);
  child.once("exit", () => {
    running.delete(child);
    cleanUp?.();
  });
}
