import type { Manifest } from "../../../../protocol/game/manifest";
import { localize } from "../../chain/games";

export function RulesList({ manifest }: { readonly manifest: Manifest }) {
  const { line, rules } = localize(manifest);
  return (rules.length === 0 ? [line] : rules).map((rule) => <p>{rule}</p>);
}
