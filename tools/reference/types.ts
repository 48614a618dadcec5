import type { JsonFragmentType } from "ethers";
import type { EnumDefinition, StructDefinition } from "solidity-ast";
import { natspecOf } from "./natspec";
import { cell, code, table, typeName } from "./text";

/** Names the structs and enums in parameters and in their members. */
export function typesIn(parameters: readonly JsonFragmentType[]): readonly string[] {
  return parameters.flatMap(({ internalType = "", components = [] }) => [
    ...(/^(?:struct|enum) ([\w.]+)/.exec(internalType)?.slice(1) ?? []),
    ...typesIn(components),
  ]);
}

/** Describes a struct with its members, or an enum with its values. */
export function typeSection(node: StructDefinition | EnumDefinition): readonly string[] {
  const { text, params } = natspecOf(node);
  const head = [`### ${node.canonicalName}`, ...text];
  if (node.nodeType === "EnumDefinition") {
    return [...head, `Values: ${node.members.map(({ name }, index) => `${index} ${code(name)}`).join(", ")}.`];
  }
  const rows = node.members.map(({ name, typeDescriptions }) => [
    code(name),
    code(typeName(typeDescriptions.typeString ?? "")),
    cell(params.get(name) ?? ""),
  ]);
  return [...head, ...table(["member", "type", "meaning"], rows)];
}
