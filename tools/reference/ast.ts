/** A node of the compiler's syntax tree, with the fields that are used here. */
export interface AstNode {
  readonly id: number;
  readonly nodeType: string;
  readonly [key: string]: unknown;
}

export function isNode(value: unknown): value is AstNode {
  return typeof value === "object" && value !== null && "nodeType" in value;
}

/** Returns a node's children. */
export function childrenOf(node: AstNode): readonly AstNode[] {
  return Object.values(node).flatMap((value) => (Array.isArray(value) ? value : [value]).filter(isNode));
}

/** Yields a node and all its descendants. */
export function* walk(node: AstNode): Generator<AstNode> {
  yield node;
  for (const child of childrenOf(node)) yield* walk(child);
}

export function textOf(node: AstNode, key: string): string {
  const value = node[key];
  return typeof value === "string" ? value : "";
}

export function numbersOf(node: AstNode, key: string): readonly number[] {
  const value = node[key];
  return Array.isArray(value) ? value.filter((entry): entry is number => typeof entry === "number") : [];
}

/** Returns the nodes in a list of a node. */
export function nodesOf(node: AstNode, key: string): readonly AstNode[] {
  const value = node[key];
  return Array.isArray(value) ? value.filter(isNode) : [];
}

export function nodeOf(node: AstNode, key: string): AstNode | undefined {
  const value = node[key];
  return isNode(value) ? value : undefined;
}

/** Returns the parameters of a function, event or error; with `returnParameters`, the returned values. */
export function parametersOf(node: AstNode, key = "parameters"): readonly AstNode[] {
  const list = nodeOf(node, key);
  return list === undefined ? [] : nodesOf(list, "parameters");
}
