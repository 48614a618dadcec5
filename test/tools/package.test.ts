import { resolve } from "node:path";
import { expect } from "chai";
import { mergeImports } from "../../tools/package/mergeImports";
import { publicDeclarations } from "../../tools/package/publicDeclarations";

describe("SDK packaging tool", () => {
  it("merges duplicate imports without changing property names or exported names", () => {
    const bundled = [
      'import "./chunk-1.js";',
      'import { id } from "ethers";',
      'import { id as id2, concat } from "ethers";',
      "var { id2: key = id2 } = f({ id2 }, { id2: id2 }, concat.id2, `id2 ${id2}`);",
      "export { id2, id2 as hash };",
    ];
    expect(mergeImports(bundled.join("\n")).split("\n")).to.deep.equal([
      'import { id, concat } from "ethers";',
      "var { id2: key = id } = f({ id2: id }, { id2: id }, concat.id2, `id2 ${id}`);",
      "export { id as id2, id as hash };",
    ]);
  });

  it("keeps only the type declarations that are reachable from an entry point, with their doc comments", () => {
    const files = {
      entry: 'export { Client } from "./client";',
      client: `import type { Options, Hidden } from "./options";
        /** A client. */
        export declare class Client { private first; private second; private constructor(); run(options: Options): import("./result").Result; }
        export declare function internal(hidden: Hidden): import("./unused").Unused;`,
      options: "export interface Options { Hidden: 1 }\nexport interface Hidden {}",
      result: "type Inner = 1;\nexport type Result = Inner;\nexport {};",
      unused: "export type Unused = 1;",
    };
    const pathOf = (name: string): string => resolve(`${name}.d.ts`);
    const all = new Map(Object.entries(files).map(([name, text]) => [pathOf(name), text]));
    const kept = publicDeclarations(all, [pathOf("entry")]);
    const [client, options, result, unused] = ["client", "options", "result", "unused"].map((name) =>
      kept.get(pathOf(name))?.trim(),
    );
    expect(client).to.contain("/** A client. */").and.contain("private first; private constructor();");
    expect(client).not.to.match(/Hidden|internal/);
    expect([options, result, unused]).to.deep.equal([
      "export interface Options { Hidden: 1 }",
      files.result,
      undefined,
    ]);
  });
});
