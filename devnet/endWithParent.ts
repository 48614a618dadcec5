import type { ChildProcess } from "node:child_process";

const running = new Map<ChildProcess, (() => void) | undefined>();

// Use one listener for all children, because Node warns of a leak when there are more than ten.
process.once("exit", () => {
  for (const child of running.keys()) child.kill("SIGKILL");
  for (const cleanUp of running.values()) cleanUp?.();
});

/**
 * Kills a child process if it is still running when this process exits.
 * @param cleanUp Runs after the child has exited, for any reason.
 */
export function endWithParent(child: ChildProcess, cleanUp?: () => void): void {
  running.set(child, cleanUp);
  child.once("exit", () => {
    running.delete(child);
    cleanUp?.();
  });
}
