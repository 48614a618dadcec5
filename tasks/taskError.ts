import { inspect } from "node:util";
import { HardhatPluginError } from "hardhat/plugins";
import { printable } from "../sdk/printable";

/** An error that ends a task. Hardhat prints only its message, without a stack trace, and exits with code 1. */
export class TaskError extends HardhatPluginError {
  override readonly cause: unknown;
  /** The stack trace. Hardhat computes `stack` by inspecting the error, so inspecting it must not read `stack`. */
  private readonly trace: string;

  constructor(message: string, cause?: unknown) {
    super("gamenet", printable(message));
    // The cause is not passed to Hardhat as the parent error, because Hardhat would print its stack trace.
    this.cause = cause;
    this.trace = this.stack ?? "";
    // Hardhat's constructor overwrites the prototype, so restore it to make `instanceof TaskError` work.
    Object.setPrototypeOf(this, TaskError.prototype);
  }

  /**
   * Shortens the error's inspected form. On machines without a display, such as hosted CI runners, Hardhat prints the
   * whole error object after its message.
   */
  [inspect.custom](): string {
    return process.argv.includes("--show-stack-traces")
      ? this.trace
      : "Add --show-stack-traces to see the stack trace.";
  }
}
