import "./match.css";
import type { ComponentChildren } from "preact";
import type { Notice } from "./matchTexts";

/** Covers the board with a notice. The children are its buttons. */
export const NoticeCover = ({ title, text, children }: Notice & { readonly children?: ComponentChildren }) => (
  <div class="match-notice">
    <div role="alert" key={title}>
      <h2>{title}</h2>
      <p key={text}>{text}</p>
    </div>
    {children}
  </div>
);
