import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { PRODUCT_FOLDER } from "../../runtime/installation";
import { settingsOf } from "../../tools/compiler/settings";
import { placeOf, selectionOf, type CompilationSource } from "./compilation";
import { readPacked, type PackedBuild } from "./packedArtifacts";

let build: Promise<PackedBuild> | undefined;

function packedBuild(): Promise<PackedBuild> {
  build ??= readPacked().then((text) => JSON.parse(text) as PackedBuild);
  return build;
}

async function readSource(name: string): Promise<readonly [string, { readonly content: string }]> {
  const file = name.startsWith("@") ? require.resolve(name) : join(PRODUCT_FOLDER, name);
  return [name, { content: await readFile(file, "utf8") }];
}

/**
 * Returns the compilations of the packed build, for an installation that has no compiler.
 * @param others Supplies the contracts that are not the product's.
 */
export function packedCompilations(others: CompilationSource): CompilationSource {
  return async (name) => {
    const [source, contract] = placeOf(name);
    const packed = (await packedBuild()).compilations[`${source}:${contract}`];
    if (packed === undefined) return others(name);
    const { sources: names, ...compilation } = packed;
    const sources = Object.fromEntries(await Promise.all(names.map(readSource)));
    const settings = { ...settingsOf(source), outputSelection: selectionOf(source, contract) };
    return { ...compilation, input: { language: "Solidity", sources, settings } };
  };
}
