import { ICONS, type IconName } from "./icons";

/** A decoration beside a text, or in a control that has a label. */
export const Icon = ({ name }: { readonly name: IconName }) => (
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={ICONS[name]} />
  </svg>
);
