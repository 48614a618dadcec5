import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { VariableDeclaration } from "solidity-ast";
import { code, headed, pageOf } from "../../docs/blocks";
import type { Build } from "./build";
import { natspecOf } from "./natspec";

/** Returns a constant's value as it is written. The compiler's source locations count bytes. */
function valueOf(source: Buffer, { value }: VariableDeclaration): string {
  const [start = 0, length = 0] = (value?.src ?? "").split(":").map(Number);
  return source.toString("utf8", start, start + length).replace(/\s+/g, " ");
}

/** Generates the page of the constants that contracts and libraries declare. */
export function constantsPage(root: string, { contracts }: Build): string {
  const sections = contracts.flatMap(({ name, node, source }) => {
    const bytes = readFileSync(join(root, source));
    const items = node.nodes
      .filter((member) => member.nodeType === "VariableDeclaration")
      .filter(({ constant }) => constant)
      .map((constant) => {
        const description = natspecOf(constant).text.join(" ");
        return `- ${code(constant.name)} = ${code(valueOf(bytes, constant))}${description && `. ${description}`}`;
      });
    const link = `Source: [${code(source)}](../../${source}).`;
    return headed(`## ${name}`, items.length === 0 ? [] : [link, items.join("\n")]);
  });
  return pageOf([
    "# Constants",
    "These values are compiled into the contracts, so no role can change them. " +
      "[Gas and overflow bounds](../security/bounds.md) explains the limits among them.",
    ...sections,
  ]);
}
