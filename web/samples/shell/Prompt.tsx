import "./scene.css";

export interface PromptProps {
  readonly title: string;
  readonly detail?: string | undefined;
  /** Explains a rule during the player's first game. It replaces `detail`. */
  readonly hint?: string | false | undefined;
}

/**
 * Says what is happening at the table. Screen readers announce each change. A new text gets new elements, so that it
 * replaces the old one instead of moving it.
 */
export const Prompt = ({ title, detail, hint }: PromptProps) => (
  <p class="prompt" aria-live="polite" aria-atomic="true">
    <strong key={`${title} ${hint || detail}`}>{title}</strong>{" "}
    {hint ? (
      <span key={hint} class="hint">
        {hint}
      </span>
    ) : (
      <span key={`${detail} ${title}`}>{detail}</span>
    )}
  </p>
);
