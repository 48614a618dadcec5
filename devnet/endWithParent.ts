import type { ChildProcess } from "node:child_process";

const running = new Set<ChildProcess>();

// One listener for all: Node warns of a leak from the eleventh on.
process.once("exit", () => {
  for (const child of running) child.kill("SIGKILL");
});

/** Kills a child if it is still running when this process exits. */
export function endWithParent(child: ChildProcess): void {
  running.add(child);
  child.once("exit", () => running.delete(child));
}
