import { network } from "./networkState";

/** Shows the progress of a network that is starting; empty once it is ready. */
export function Starting() {
  const now = network.value;
  if (now?.state !== "starting") return null;
  const done = now.steps.filter((step) => step.done).length;
  const next = now.steps.find((step) => !step.done);
  return (
    <section class="starting" role="status">
      <p>
        <strong>The {now.name} is starting.</strong> {next && `Now: ${next.name}.`} You can practise meanwhile.
      </p>
      <progress max={now.steps.length} value={done} aria-label="Start of the network" />
    </section>
  );
}
