import type { ComponentChildren } from "preact";
import { Address, Status } from "./parts";
import { Section } from "../../ui/parts";
import { durationText } from "../../ui/text";
import { t } from "../../ui/language";

interface Step {
  readonly name: string;
  readonly isDone: boolean;
  /** Timestamp of the block in which the step happened, in Unix seconds. */
  readonly time?: number | undefined;
  readonly text: ComponentChildren;
  /** Reserves three lines on a phone, so that the page stays still when the step's text arrives. */
  readonly isTall?: boolean;
}

/** Shows a sequence of steps, with the time that passed between them. */
export function Timeline({ steps }: { readonly steps: readonly Step[] }) {
  return (
    <Section title={t("Timeline")}>
      <ol class="timeline">
        {steps.map(({ name, isDone, time, text, isTall }, at) => {
          const before = steps.slice(0, at).findLast((step) => step.time !== undefined)?.time;
          return (
            <li key={name} class={isDone ? "done" : ""}>
              <strong>{name}</strong>{" "}
              <span class="muted">{isDone ? time && before && `+${durationText(time - before)}` : t("pending")}</span>
              <div class={isTall ? "muted tall" : "muted"}>{text}</div>
            </li>
          );
        })}
      </ol>
    </Section>
  );
}

/**
 * Lists the members of a signer set and marks those whose signature is included. A transaction includes only two thirds
 * of the signatures, so the other members may have signed too.
 */
export function Signers({ members, signers }: Readonly<Record<"members" | "signers", readonly string[]>>) {
  return (
    <ul class="signers">
      {members.map((member) => (
        <li key={member}>
          <Address id={member} /> <Status word={signers.includes(member) ? "signed" : "absent"} />
        </li>
      ))}
    </ul>
  );
}
