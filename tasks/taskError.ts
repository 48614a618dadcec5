import { inspect } from "node:util";
import { HardhatPluginError } from "hardhat/plugins";
import { printable } from "../sdk/printable";

/** Ends a task: Hardhat prints the message alone and exits with 1. */
export class TaskError extends HardhatPluginError {
  override readonly cause: unknown;

  constructor(message: string, cause?: unknown) {
    super("gamenet", printable(message));
    // Not as Hardhat's parent error, whose stack it would print.
    this.cause = cause;
    // Hardhat's class makes every instance its own.
    Object.setPrototypeOf(this, TaskError.prototype);
  }

  /** Hardhat has said the message, and on machines without a display, as on those of hosted CI, shows the error besides. */
  [inspect.custom](): string {
    return process.argv.includes("--show-stack-traces")
      ? (this.stack ?? "")
      : "Add --show-stack-traces to see the stack trace.";
  }
}
