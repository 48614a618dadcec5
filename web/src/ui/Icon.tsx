import { ICONS, type IconName } from "./icons";

/**
 * A decorative icon that is hidden from screen readers. Use it next to text, or inside a control that has its own
 * label.
 */
export const Icon = ({ name }: { readonly name: IconName }) => (
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={ICONS[name]} />
  </svg>
);
