import { childrenOf, nodesOf, nodeOf, numbersOf, parametersOf, textOf, type AstNode } from "./ast";
import type { Compiled } from "./build";

/** Returns the id of the declaration that an expression refers to. */
function referenceOf(node: AstNode): number | undefined {
  const value = node.referencedDeclaration;
  return typeof value === "number" ? value : undefined;
}

function typeOf(node: AstNode): string {
  const described = node.typeDescriptions as { readonly typeIdentifier?: string } | undefined;
  return described?.typeIdentifier ?? "";
}

const shapeOf = (callable: AstNode): string =>
  [callable.nodeType, textOf(callable, "name"), ...parametersOf(callable).map(typeOf)].join(" ");

/**
 * True for `super.f` and `Base.f`, which call exactly that function; a plain `f` calls the last override of the
 * deployed contract.
 */
const isExact = (node: AstNode): boolean => node.nodeType === "MemberAccess";

/**
 * Finds the errors with which a contract's functions revert in its own code, including internal calls, modifiers and
 * libraries, but not errors of external calls.
 */
export class Reverts {
  readonly #contract: Compiled;
  readonly #bases: readonly AstNode[];

  constructor(contract: Compiled) {
    this.#contract = contract;
    this.#bases = numbersOf(contract.node, "linearizedBaseContracts").flatMap((id) => {
      const base = contract.build.byId.get(id);
      return base === undefined ? [] : [base];
    });
  }

  of(callables: readonly AstNode[]): readonly AstNode[] {
    const found = new Map<number, AstNode>();
    const visited = new Set<number>();
    for (const callable of callables) this.#visit(callable, visited, found);
    return [...found.values()].sort((a, b) => (textOf(a, "name") < textOf(b, "name") ? -1 : 1));
  }

  #visit(callable: AstNode, visited: Set<number>, found: Map<number, AstNode>): void {
    if (visited.has(callable.id)) return;
    visited.add(callable.id);
    const body = nodeOf(callable, "body");
    for (const node of [...nodesOf(callable, "modifiers"), ...(body === undefined ? [] : [body])]) {
      this.#read(node, visited, found);
    }
  }

  #read(node: AstNode, visited: Set<number>, found: Map<number, AstNode>): void {
    // Only a call of an error raises it; `Error.selector` does not.
    const called = node.nodeType === "FunctionCall" ? nodeOf(node, "expression") : undefined;
    const error = called === undefined ? undefined : this.#declaration(called);
    if (error?.nodeType === "ErrorDefinition") found.set(error.id, error);

    const declared = this.#declaration(node);
    const isInside = declared?.nodeType === "ModifierDefinition" || typeOf(node).startsWith("t_function_internal");
    if (declared !== undefined && isInside) {
      this.#visit(isExact(node) ? declared : this.#override(declared), visited, found);
    }
    for (const child of childrenOf(node)) this.#read(child, visited, found);
  }

  #declaration(node: AstNode): AstNode | undefined {
    const id = referenceOf(node);
    return id === undefined ? undefined : this.#contract.build.byId.get(id);
  }

  #override(declared: AstNode): AstNode {
    const shape = shapeOf(declared);
    const isOfOurs = this.#bases.some((base) => nodesOf(base, "nodes").some(({ id }) => id === declared.id));
    if (!isOfOurs) return declared;
    const candidates = this.#bases.flatMap((base) => nodesOf(base, "nodes"));
    return candidates.find((node) => shapeOf(node) === shape && nodeOf(node, "body") !== undefined) ?? declared;
  }
}
