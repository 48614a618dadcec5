import type { DeploymentEvent } from "../../deploy/deploymentRun";

/** Prints the steps of a deployment as they happen, and adds up what they cost. */
export class DeploymentProgress {
  gasUsed = 0n;
  /** The fees paid so far, in wei. */
  paid = 0n;
  /** The steps that have begun, including those that an earlier run completed. */
  private readonly steps = new Set<string>();
  private lastMined = "";
  /** Names the step whose transaction is being sent, such as `[3/47] create Gateway: `. It is empty between steps. */
  private label = "";
  private lastNote = "";

  /** @param stepCount The number of steps in the whole deployment. */
  constructor(
    private readonly say: (line: string) => void,
    private readonly stepCount: number,
  ) {}

  /** Prints a line about a transaction that is being sent, such as its hash, after the name of its step. */
  note(line: string): void {
    this.lastNote = line;
    this.say(`  ${this.label}${line.trim()}`);
  }

  observe(event: DeploymentEvent): void {
    const { step, phase, transaction } = event;
    this.steps.add(step);
    this.gasUsed += event.gasUsed ?? 0n;
    this.paid += event.fee ?? 0n;
    if (phase === "done") this.say(`  ${step}: already done`);
    if (phase === "mined") {
      this.lastMined = step;
      // On a live network, the step got its line when the transaction was sent.
      if (!this.lastNote.includes(`${transaction}`)) this.note(`${event.gasUsed} gas, ${transaction}`);
    }
    this.label = phase === "sending" ? `[${this.steps.size}/${this.stepCount}] ${step}: ` : "";
    // An earlier run sent this step's transaction, but stopped before saving it to the deployment file.
    if (phase === "recorded" && step !== this.lastMined) this.say(`  ${step}: found on chain and saved`);
  }
}
