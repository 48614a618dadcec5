import type { JsonFragmentType } from "ethers";
import type { EnumDefinition, StructDefinition } from "solidity-ast";
import { natspecOf } from "./natspec";
import { cell, code, table, typeName } from "../../docs/blocks";

/** Returns the names of the structs and enums used by ABI parameters, including those of nested members. */
export function typesIn(parameters: readonly JsonFragmentType[]): readonly string[] {
  return parameters.flatMap(({ internalType = "", components = [] }) => [
    ...(/^(?:struct|enum) ([\w.]+)/.exec(internalType)?.slice(1) ?? []),
    ...typesIn(components),
  ]);
}

/** Renders the documentation for a struct and its members, or for an enum and its values. */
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
  return [...head, ...table(["Member", "Type", "Description"], rows)];
}
