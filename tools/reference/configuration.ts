import { readFileSync } from "node:fs";
import { join } from "node:path";
import type * as z from "zod";
import { RELAYER } from "../../relayer/declaration";
import { siteSchema } from "../../services/supervisor/config/siteSchema";
import { code, fenced, pageOf, type Pages } from "../docs/blocks";
import { linkDocuments } from "./documentLinks";
import { networkParametersPage } from "./networkParameters";
import { listSettings, type Setting } from "./settings";

function settingItem({ key, type, default: fallback, isRequired, description }: Setting): string {
  const facts = [type];
  if (fallback !== undefined) facts.push(`default ${code(JSON.stringify(fallback))}`);
  else if (isRequired) facts.push("required");
  const text = linkDocuments(description.replaceAll("\n", " "));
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

/** Generates the pages of the configuration files, the network parameters and the environment variables. */
export function configurationPages(root: string): Pages {
  const environment = pageOf([
    "# Environment variables",
    "Tasks read these variables from the shell, or from a copy of [`.env.example`](../../../.env.example).",
    fenced("sh", readFileSync(join(root, ".env.example"), "utf8")),
  ]);
  return new Map([
    ["configuration/network.md", networkParametersPage(root)],
    ["configuration/environment.md", environment],
    ["configuration/relayer.md", programPage("relayer.yaml", "relayer/config.example.yaml", RELAYER.settings)],
    ["configuration/site.md", programPage("site.yaml", "services/config.example.yaml", siteSchema)],
  ]);
}
