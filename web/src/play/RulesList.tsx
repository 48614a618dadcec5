import type { Manifest } from "../../../protocol/game/manifest";
import { wordsOf } from "./games";

export function RulesList({ manifest }: { readonly manifest: Manifest }) {
  const { line, rules } = wordsOf(manifest);
  return (rules.length === 0 ? [line] : rules).map((rule) => <p>{rule}</p>);
}
