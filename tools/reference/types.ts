import { nodesOf, textOf, type AstNode } from "./ast";
import { cell } from "./text";
import { natspecOf } from "./natspec";

/** Describes a struct with its members, or an enum with its values. */
export function typeSection(node: AstNode): string {
  const doc = natspecOf(node);
  const members = nodesOf(node, "members");
  const head = [`### ${textOf(node, "canonicalName")}`, "", ...doc.text.flatMap((paragraph) => [paragraph, ""])];
  if (node.nodeType === "EnumDefinition") {
    const values = members.map((member, index) => `${index} \`${textOf(member, "name")}\``);
    return [...head, `Values: ${values.join(", ")}.`, ""].join("\n");
  }
  const rows = members.map((member) => {
    const described = member.typeDescriptions as { readonly typeString?: string } | undefined;
    const type = (described?.typeString ?? "").replaceAll(/\b(struct|enum|contract) /g, "");
    return `| \`${textOf(member, "name")}\` | \`${type}\` | ${cell(doc.params.get(textOf(member, "name")) ?? "")} |`;
  });
  return [...head, "| member | type | meaning |", "| --- | --- | --- |", ...rows, ""].join("\n");
}
