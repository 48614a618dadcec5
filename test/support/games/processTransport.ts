import type { ChildProcess } from "node:child_process";
import type { Transport } from "../../../sdk/transport/transport";

/**
 * Connects a Node process with its forked child: `new ProcessTransport(child)` in the parent, `new
 * ProcessTransport(process)` in the child.
 */
export class ProcessTransport implements Transport {
  constructor(private readonly other: ChildProcess | NodeJS.Process) {}

  send(text: string): void {
    // Errors are ignored: the parent notices the death of its child by other means.
    if (this.other.connected) this.other.send?.(text, undefined, {}, () => undefined);
  }

  onText(listener: (text: string) => void): void {
    (this.other as NodeJS.EventEmitter).on("message", (message: unknown) => {
      if (typeof message === "string") listener(message);
    });
  }

  onOpen(listener: () => void): void {
    if (this.other.connected) queueMicrotask(listener);
  }

  close(): void {
    if (this.other.connected) this.other.disconnect?.();
  }
}
