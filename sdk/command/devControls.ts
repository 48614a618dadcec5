/* The parts of the preview page that every kind of game has. Choices are stored in the query string. */
import type { Manifest } from "../../protocol/game/manifest";
import type { CompiledRules } from "../rules/testRules";

/** A game, and the elements in which it is previewed. */
export interface Preview {
  readonly manifest: Manifest;
  readonly compiled: CompiledRules;
  readonly seats: number;
  readonly language: string;
  readonly form: HTMLElement;
  readonly status: HTMLElement;
  /** Shows why a call to the rules failed. */
  readonly failure: HTMLElement;
  /** Contains the boards. */
  readonly main: HTMLElement;
}

export const query = new URLSearchParams(location.search);

export function add<Tag extends keyof HTMLElementTagNameMap>(
  parent: Element,
  tag: Tag,
  textContent = "",
): HTMLElementTagNameMap[Tag] {
  return parent.appendChild(Object.assign(document.createElement(tag), { textContent }));
}

/** Adds a drop-down menu that reloads the page when it changes, and returns the selected value. */
export function menu(
  parent: Element,
  name: string,
  options: readonly (readonly [value: unknown, label: string])[],
): string {
  const select = Object.assign(add(add(parent, "label", `${name} `), "select"), { name });
  for (const [value, label] of options) {
    select.add(new Option(label, `${value}`, false, query.get(name) === `${value}`));
  }
  select.onchange = () => {
    query.set(name, select.value);
    location.search = `${query}`;
  };
  return select.value;
}
