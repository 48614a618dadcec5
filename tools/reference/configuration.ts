import { readFileSync } from "node:fs";
import { join } from "node:path";
import type * as z from "zod";
import { RELAYER } from "../../relayer/declaration";
import { siteSchema } from "../../services/supervisor/config/siteSchema";
import { code, fenced, pageOf, type Pages } from "../docs/blocks";
import { listSettings, type Setting } from "./settings";

function fileBlocks(root: string, path: string, language = "yaml"): readonly string[] {
  return [`Source: [${code(path)}](../../../${path}).`, fenced(language, readFileSync(join(root, path), "utf8"))];
}

/** Matches the path of a document in a description, with its anchor. */
const DOCUMENT = /\bdocs\/[\w/-]+\.md(#[\w-]+)?/g;

function settingItem({ key, type, default: fallback, isRequired, description }: Setting): string {
  const facts = [type];
  if (fallback !== undefined) facts.push(`default ${code(JSON.stringify(fallback))}`);
  else if (isRequired) facts.push("required");
  const text = description.replaceAll("\n", " ").replace(DOCUMENT, "[$&](../../../$&)");
  return `- ${code(key)} (${facts.join("; ")}): ${text}`;
}

function programPage(file: string, example: string, schema: z.ZodType): string {
  const sections = Map.groupBy(listSettings(schema), ({ key }) => key.split(/[.[]/)[0]);
  return pageOf([
    `# ${file}`,
    "This page lists every key of the file. A key that is marked as required must be present whenever its parent is. " +
      `For a complete file, see [${code(example)}](../../../${example}).`,
    ...[...sections].flatMap(([name, settings]) => [`## ${name}`, settings.map(settingItem).join("\n")]),
  ]);
}

/** Generates the pages of the configuration files from their schemas, and that of the deployment parameters. */
export function configurationPages(root: string): Pages {
  const deployment = pageOf([
    "# Deployment parameters",
    "`npx hardhat deploy` reads its parameters from the file in `deploy/networks` that is named after the network.",
    "## BNB Smart Chain",
    ...fileBlocks(root, "deploy/networks/bsc.yaml"),
    "## BNB Smart Chain testnet",
    ...fileBlocks(root, "deploy/networks/bscTestnet.yaml"),
    "## Environment variables",
    ...fileBlocks(root, ".env.example", "sh"),
  ]);
  return new Map([
    ["configuration/deployment.md", deployment],
    ["configuration/relayer.md", programPage("relayer.yaml", "relayer/config.example.yaml", RELAYER.settings)],
    ["configuration/site.md", programPage("site.yaml", "services/config.example.yaml", siteSchema)],
  ]);
}
