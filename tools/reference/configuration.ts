import { readFileSync } from "node:fs";
import { join } from "node:path";
import type * as z from "zod";
import { documentSchema } from "../../relayer/config/configSchema";
import { siteSchema } from "../../services/supervisor/config/siteSchema";
import { inputOf, keyTable } from "./jsonSchema";
import { code, fenced, pageOf, type Pages } from "../docs/blocks";

const SEQUENCER_NOTE =
  "The example leaves out the sequencer's keys, because a sequencer normally runs as part of a [site](site.md). To run " +
  "one in a relayer, see [Sequencer settings](../../specification/relayer.md#sequencer-settings).";

function fileBlocks(root: string, path: string, language = "yaml"): readonly string[] {
  return [`Source: [${code(path)}](../../../${path}).`, fenced(language, readFileSync(join(root, path), "utf8"))];
}

function programPage(root: string, file: string, example: string, schema: z.ZodType, ...notes: string[]): string {
  return pageOf([
    `# ${file}`,
    "The annotated example explains what each key does. The table after it is generated from the schema that " +
      "validates the file, and lists every key with its type and default value.",
    ...notes,
    "## Annotated example",
    ...fileBlocks(root, example),
    "## All keys",
    "A key that is marked as required must be present whenever its parent is.",
    ...keyTable(inputOf(schema)),
  ]);
}

/** Generates the pages of the configuration files from their schemas and annotated examples. */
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
  const relayer = programPage(root, "relayer.yaml", "relayer/config.example.yaml", documentSchema, SEQUENCER_NOTE);
  return new Map([
    ["configuration/deployment.md", deployment],
    ["configuration/relayer.md", relayer],
    ["configuration/site.md", programPage(root, "site.yaml", "services/config.example.yaml", siteSchema)],
  ]);
}
