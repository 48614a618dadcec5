import { network } from "./networkState";
import { t } from "../ui/language";

/** Shows the startup progress of the network. Renders nothing once the network is ready. */
export function Starting() {
  const now = network.value;
  if (now?.state !== "starting") return null;
  const done = now.steps.filter((step) => step.done).length;
  const next = now.steps.find((step) => !step.done);
  return (
    <section class="starting" role="status">
      <p>
        <strong>{t("The {name} is starting.", { name: now.name })}</strong>{" "}
        {next && t("Current step: {name}.", { name: next.name })} {t("You can practise while you wait.")}
      </p>
      <progress max={now.steps.length} value={done} aria-label={t("Network startup")} />
    </section>
  );
}
