import { moduleFolderOf, moduleOf } from "../modules";
import { buildOf, type Compiled } from "./build";
import { callersOf } from "./callers";
import { ContractSection, type Unexplained } from "./contractSection";
import { capital, headed, table } from "./text";
import { typeSection, typesIn } from "./types";

export interface Reference {
  /** The content of each page, keyed by its file name in `docs/reference`. */
  readonly pages: ReadonlyMap<string, string>;
  readonly unexplained: readonly Unexplained[];
}

const NOTICE = "Written by `npm run docs` from the sources; `test/docs/reference.test.ts` holds it to them.";

const folderOf = ({ source }: Compiled): string => moduleFolderOf(source.slice("contracts/".length));
const pageOf = (blocks: readonly string[]): string => `${blocks.join("\n\n")}\n`;

/**
 * True if a contract gets its own section. An interface with a single implementation is described with that contract.
 */
function isShown({ isDeployed, node }: Compiled, _index: number, all: readonly Compiled[]): boolean {
  const implementations = all.filter((other) => other.isDeployed && other.bases.includes(node));
  return isDeployed || (node.contractKind === "interface" && implementations.length !== 1);
}

export function referenceOf(root: string, threatModel: string): Reference {
  const callers = callersOf(threatModel);
  const { contracts, types } = buildOf(root);
  const shown = contracts.filter(isShown);
  const pages = new Map<string, string>();
  const unexplained: Unexplained[] = [];
  const index: string[][] = [];

  for (const folder of [...new Set(shown.map(folderOf))].sort()) {
    const module = moduleOf(folder);
    const interfaces = shown.filter((contract) => folderOf(contract) === folder && !contract.isDeployed);
    const deployed = shown.filter((contract) => folderOf(contract) === folder && contract.isDeployed);
    const sections = [...interfaces, ...deployed].map((contract) => new ContractSection(contract, callers));
    const abi = [...interfaces, ...deployed].flatMap((contract) => contract.abi);
    const named = typesIn(abi.flatMap(({ inputs = [], outputs = [] }) => [...inputs, ...outputs]));
    const blocks = [
      `# ${capital(module)}`,
      `${NOTICE} What the module is for: [README](../../contracts/${folder}/README.md).`,
      ...sections.flatMap((section) => section.render()),
      ...headed("## Types", types.filter(({ canonicalName }) => named.includes(canonicalName)).flatMap(typeSection)),
    ];
    pages.set(`${module}.md`, pageOf(blocks));
    unexplained.push(...sections.flatMap((section) => section.unexplained));
    const links = (listed: readonly Compiled[], suffix: string): string =>
      listed.map(({ name }) => `[${name}](${module}.md#${name.toLowerCase()}${suffix})`).join(", ");
    index.push([`[${module}](${module}.md)`, links(deployed, ""), links(interfaces, "-interface")]);
  }
  pages.set("README.md", pageOf(["# Reference", NOTICE, ...table(["module", "deployed", "interfaces"], index)]));
  return { pages, unexplained };
}
