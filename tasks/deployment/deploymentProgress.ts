import type { DeploymentEvent } from "../../deploy/deploymentRun";

/** Prints the steps of a deployment as they happen, and adds up what they cost. */
export class DeploymentProgress {
  gasUsed = 0n;
  /** The fees paid so far, in wei. */
  paid = 0n;
  /** The steps that have begun, including those that an earlier run completed. */
  private readonly steps = new Set<string>();
  private lastMined = "";

  /** @param stepCount The number of steps in the whole deployment. */
  constructor(
    private readonly say: (line: string) => void,
    private readonly stepCount: number,
  ) {}

  observe(event: DeploymentEvent): void {
    const { step, phase } = event;
    this.steps.add(step);
    this.gasUsed += event.gasUsed ?? 0n;
    this.paid += event.fee ?? 0n;
    if (phase === "done") this.say(`  ${step}: already done`);
    if (phase === "retrying") this.say(`  ${step}: not accepted yet (${event.reason}), so sending it again`);
    if (phase === "mined") {
      this.lastMined = step;
      this.say(`  [${this.steps.size}/${this.stepCount}] ${step}: ${event.gasUsed} gas, ${event.transaction}`);
    }
    // An earlier run sent this step's transaction, but stopped before saving it to the deployment file.
    if (phase === "recorded" && step !== this.lastMined) this.say(`  ${step}: found on chain and saved`);
  }
}
