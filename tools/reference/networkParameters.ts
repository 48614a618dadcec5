import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseDocument, type Pair, type Scalar, type YAMLMap, type YAMLSeq } from "yaml";
import { code, pageOf, table } from "../docs/blocks";
import { linkDocuments } from "./documentLinks";

/** Matches the comment that starts a section of a network's file, and captures its title without a cited page. */
const SECTION = /^ --- (.+?)(?: \(.*\))? ---\n/m;

type Entry = Pair<Scalar<string>, Scalar<string> | YAMLSeq>;

function entriesOf(root: string, network: string): readonly Entry[] {
  const text = readFileSync(join(root, `deploy/networks/${network}.yaml`), "utf8");
  // This schema leaves every value as it is written, so large amounts keep their digits.
  const { contents } = parseDocument(text, { schema: "failsafe" });
  return (contents as YAMLMap).items as Entry[];
}

function valueOf(entry: Entry | undefined): string {
  const text = String(entry?.value?.toJSON() ?? "");
  return text === "" ? "Not set" : code(text);
}

/** Returns a parameter's description, after the heading of the section that it starts, if any. */
function descriptionOf({ key }: Entry): readonly string[] {
  const parts = (key.commentBefore ?? "").split(SECTION);
  const comment = (parts.at(-1) ?? "").replaceAll("\n", "").trim();
  const heading = parts.length > 1 ? [`## ${parts[1]}`] : [];
  return [...heading, `**${code(key.value)}.** ${linkDocuments(comment)}`];
}

/** Generates the page that compares the parameters of BSC and its testnet, with the descriptions in BSC's file. */
export function networkParametersPage(root: string): string {
  const mainnet = entriesOf(root, "bsc");
  const testnet = new Map(entriesOf(root, "bscTestnet").map((entry) => [entry.key.value, entry]));
  const rows = mainnet.map((entry) => [code(entry.key.value), valueOf(entry), valueOf(testnet.get(entry.key.value))]);
  return pageOf([
    "# Network parameters",
    "`npx hardhat deploy` reads these parameters from the file in [`deploy/networks`](../../../deploy/networks) that is " +
      "named after the network. The descriptions below are those of the mainnet's file. A remote chain has further " +
      "parameters, which are described with the [environment variables](environment.md).",
    ...table(["Parameter", "BSC", "BSC testnet"], rows),
    ...mainnet.flatMap(descriptionOf),
  ]);
}
