import { ICONS, type IconName } from "./icons";

/**
 * A decorative icon that is hidden from screen readers. Use it next to text, or inside a control that has its own
 * label.
 */
export const Icon = ({ name }: { readonly name: IconName }) => <PathIcon path={ICONS[name]} />;

/** Like `Icon`, for an SVG path that only one page needs. */
export const PathIcon = ({ path }: { readonly path: string }) => (
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={path} />
  </svg>
);
