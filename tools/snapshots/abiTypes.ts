import { ErrorFragment, EventFragment, FunctionFragment, type Fragment, type ParamType } from "ethers";

/** Words that Solidity allows as parameter names, but TypeScript does not allow as tuple labels. */
const RESERVED = /^(class|const|debugger|export|extends|finally|instanceof|super|this|throw|void|with)$/;

/** Returns the body of a contract's `AbiTypes` interface (see `protocol/contractAbi.ts`), with one line per member. */
export function abiTypeLines(fragments: readonly Fragment[]): readonly string[] {
  return [
    ...section("functions", fragments.filter(FunctionFragment.isFragment), functionType),
    ...section("events", fragments.filter(EventFragment.isFragment), ({ inputs }) => objectType(inputs)),
    ...section("errors", fragments.filter(ErrorFragment.isFragment), ({ inputs }) => tupleType(inputs)),
  ];
}

function section<Member extends ErrorFragment | EventFragment | FunctionFragment>(
  title: string,
  members: readonly Member[],
  typeOfMember: (member: Member) => string,
): readonly string[] {
  if (members.length === 0) return [`  ${title}: Record<never, never>;`];
  const lines = members.map((member) => {
    const isOverloaded = members.some((other) => other !== member && other.name === member.name);
    return `    ${isOverloaded ? `"${member.format("sighash")}"` : member.name}: ${typeOfMember(member)};`;
  });
  return [`  ${title}: {`, ...lines, "  };"];
}

function functionType({ inputs, outputs }: FunctionFragment): string {
  const hasNames = outputs.length > 1 && outputs.some(({ name }) => name !== "");
  const named = hasNames ? `; named: ${objectType(outputs)}` : "";
  return `{ args: ${tupleType(inputs)}; outputs: ${tupleType(outputs)}${named} }`;
}

function tupleType(parameters: readonly ParamType[]): string {
  const items = parameters.map((parameter) => {
    const { name } = parameter;
    return name === "" || RESERVED.test(name) ? typeOf(parameter) : `${name}: ${typeOf(parameter)}`;
  });
  return `readonly [${items.join(", ")}]`;
}

function objectType(parameters: readonly ParamType[]): string {
  const fields = parameters.filter(({ name }) => name !== "").map((field) => `${field.name}: ${fieldType(field)}`);
  return fields.length === 0 ? "Record<never, never>" : `{ ${fields.join("; ")} }`;
}

/** A log contains only the hash of an indexed string, byte string, array or struct. */
function fieldType(field: ParamType): string {
  const isHashed = field.indexed === true && ["string", "bytes", "array", "tuple"].includes(field.baseType);
  return isHashed ? "unknown" : typeOf(field);
}

function typeOf(parameter: ParamType): string {
  if (parameter.isTuple()) return objectType(parameter.components);
  if (parameter.isArray()) {
    const item = typeOf(parameter.arrayChildren);
    return `readonly ${parameter.arrayChildren.isArray() ? `(${item})` : item}[]`;
  }
  const { type } = parameter;
  if (/^u?int\d+$/.test(type)) return "Integer";
  if (/^bytes\d*$/.test(type)) return "Bytes";
  if (type === "address" || type === "string") return "string";
  if (type === "bool") return "boolean";
  throw new Error(`Cannot generate a TypeScript type for the Solidity type ${type}. Add it to abiTypes.ts.`);
}
