import "./scene.css";
import type { ComponentChildren } from "preact";

export interface PromptProps {
  readonly title: ComponentChildren;
  readonly detail?: string | undefined;
  /** Explains a rule during the player's first game. It replaces `detail`. */
  readonly hint?: string | false | undefined;
}

/** Says what is happening at the table. Screen readers announce each change. */
export const Prompt = ({ title, detail, hint }: PromptProps) => (
  <p class="prompt" aria-live="polite" aria-atomic="true">
    <strong>{title}</strong>{" "}
    {hint ? (
      <span key={hint} class="hint">
        {hint}
      </span>
    ) : (
      <span>{detail}</span>
    )}
  </p>
);
