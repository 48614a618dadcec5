import type { FunctionDefinition, ModifierDefinition } from "solidity-ast";
import { findAll, isNodeType } from "solidity-ast/utils";
import type { Compiled } from "./build";

type Callable = FunctionDefinition | ModifierDefinition;

const isCallable = isNodeType(["FunctionDefinition", "ModifierDefinition"]);
const shapeOf = ({ nodeType, name, parameters }: Callable): string =>
  [nodeType, name, ...parameters.parameters.map(({ typeDescriptions }) => typeDescriptions.typeIdentifier)].join(" ");

/**
 * Returns the names of the custom errors that the given functions can revert with. It follows internal calls, modifiers
 * and libraries, but not external calls.
 */
export function revertsOf({ bases, deref }: Compiled, functions: readonly FunctionDefinition[]): readonly string[] {
  const members = bases.flatMap(({ nodes }) => nodes).filter(isCallable) as Callable[];
  const lastOverride = (declared: Callable): Callable =>
    (members.includes(declared) && members.find((each) => each.body && shapeOf(each) === shapeOf(declared))) ||
    declared;
  // Built-ins have negative IDs, which the compiler outputs as unsigned 32-bit numbers.
  const declarationOf = ({ referencedDeclaration: id }: { readonly referencedDeclaration?: number | null }) =>
    typeof id === "number" && (id | 0) >= 0 ? deref("*", id) : undefined;

  const errors = new Set<string>();
  const reached = new Set<Callable>(functions);
  for (const callable of reached) {
    for (const node of findAll(["FunctionCall", "Identifier", "IdentifierPath", "MemberAccess"], callable)) {
      if (node.nodeType === "FunctionCall") {
        // Only calling an error raises it. A reference such as `Error.selector` does not.
        const called = "referencedDeclaration" in node.expression ? declarationOf(node.expression) : undefined;
        if (called?.nodeType === "ErrorDefinition") errors.add(called.name);
        continue;
      }
      const declared = declarationOf(node);
      const type = node.nodeType === "IdentifierPath" ? "" : (node.typeDescriptions.typeIdentifier ?? "");
      const isInternal = declared?.nodeType === "FunctionDefinition" && type.startsWith("t_function_internal");
      if (!isInternal && declared?.nodeType !== "ModifierDefinition") continue;
      // `super.f` and `Base.f` call exactly that function, while a plain `f` calls the most derived override.
      reached.add(node.nodeType === "MemberAccess" ? declared : lastOverride(declared));
    }
  }
  return [...errors].sort();
}
