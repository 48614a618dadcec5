import { numbersOf, textOf, type AstNode } from "./ast";
import { compiledContracts, type Compiled } from "./build";
import { callersOf } from "./callers";
import { sectionOf, type Unexplained } from "./contractSection";
import { capital } from "./text";
import { typeSection } from "./types";

export interface Reference {
  /** Texts by file name in `docs/reference`. */
  readonly pages: ReadonlyMap<string, string>;
  readonly unexplained: readonly Unexplained[];
}

const NOTICE = "Written by `npm run docs` from the sources; `test/docs/reference.test.ts` holds it to them.";

const moduleOf = ({ source }: Compiled): string => source.split("/")[1] ?? "";

/** Returns the contracts that implement an interface. */
function implementations(contract: Compiled, all: readonly Compiled[]): readonly Compiled[] {
  return all.filter(
    (other) =>
      other.isDeployed &&
      numbersOf(other.node, "linearizedBaseContracts").some((id) => {
        const base = other.build.byId.get(id);
        return (
          base !== undefined &&
          textOf(base, "name") === contract.name &&
          other.build.sourceOf.get(id) === contract.source
        );
      }),
  );
}

/**
 * True if a contract gets its own section. An interface with a single implementation is described with that contract.
 */
function isShown(contract: Compiled, all: readonly Compiled[]): boolean {
  if (contract.isDeployed) return true;
  if (textOf(contract.node, "contractKind") !== "interface") return false;
  return implementations(contract, all).length !== 1;
}

export function referenceOf(root: string, threatModel: string): Reference {
  const callers = callersOf(threatModel);
  const all = compiledContracts(root);
  const shown = all.filter((contract) => isShown(contract, all));
  const modules = [...new Set(shown.map(moduleOf))].sort();
  const pages = new Map<string, string>();
  const unexplained: Unexplained[] = [];
  const index = ["# Reference", "", NOTICE, "", "| module | deployed | interfaces |", "| --- | --- | --- |"];

  for (const module of modules) {
    const contracts = shown.filter((contract) => moduleOf(contract) === module);
    const ordered = [...contracts.filter((each) => !each.isDeployed), ...contracts.filter((each) => each.isDeployed)];
    const sections = ordered.map((contract) => sectionOf(contract, callers));
    unexplained.push(...sections.flatMap((section) => section.unexplained));
    const types = new Map<string, AstNode>();
    for (const node of sections.flatMap((section) => section.types)) types.set(textOf(node, "canonicalName"), node);
    const sorted = [...types.values()].sort((a, b) =>
      textOf(a, "canonicalName") < textOf(b, "canonicalName") ? -1 : 1,
    );
    const anchors = (deployed: boolean): string =>
      ordered
        .filter((contract) => contract.isDeployed === deployed)
        .map(
          ({ name }) => `[${name}](${module}.md#${deployed ? name.toLowerCase() : `${name.toLowerCase()}-interface`})`,
        )
        .join(", ");
    index.push(`| [${module}](${module}.md) | ${anchors(true)} | ${anchors(false)} |`);
    pages.set(
      `${module}.md`,
      [
        `# ${capital(module)}`,
        "",
        `${NOTICE} What the module is for: [README](../../contracts/${module}/README.md).`,
        "",
        ...sections.map(({ markdown }) => markdown),
        ...(sorted.length === 0 ? [] : ["## Types", "", ...sorted.map(typeSection)]),
      ].join("\n"),
    );
  }
  pages.set("README.md", `${index.join("\n")}\n`);
  return { pages, unexplained };
}
