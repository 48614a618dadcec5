import { existsSync, readFileSync, readdirSync } from "node:fs";
import type { DefaultTheme } from "vitepress";
import { titleOf } from "../../tools/docs/markdown";

type Item = DefaultTheme.SidebarItem;

const DOCS = new URL("../", import.meta.url);

/** Returns the entry of a page, with the page's own title. The path is relative to `docs`, without the extension. */
const page = (path: string): Item => ({
  text: titleOf(readFileSync(new URL(`${path}.md`, DOCS), "utf8")),
  link: `/${path.replace(/README$/, "")}`,
});

/** Lists a folder's pages: its README, then those that `order` names, then all others alphabetically. */
function pagesIn(folder: string, order = ""): Item[] {
  const names = readdirSync(new URL(folder, DOCS))
    .filter((file) => file.endsWith(".md"))
    .map((file) => file.slice(0, -".md".length))
    .sort();
  const first = [...names.filter((name) => name === "README"), ...order.split(" ").filter((name) => name !== "")];
  return [...new Set([...first, ...names])].map((name) => chapter(`${folder}/${name}`));
}

/** Returns the entry of a page, followed by the pages in the folder of the same name, if there is one. */
function chapter(path: string): Item {
  return existsSync(new URL(path, DOCS)) ? { ...page(path), items: pagesIn(path), collapsed: true } : page(path);
}

const group = (text: string, items: Item[]): Item => ({ text, items, collapsed: true });

const modules = readdirSync(new URL("reference/contracts", DOCS)).sort();

const GUIDES_AND_CONCEPTS: Item[] = [
  {
    text: "Introduction",
    items: [
      page("README"),
      ...pagesIn("introduction"),
      page("benchmarks"),
      page("WHITEPAPER"),
      page("project/changelog"),
    ],
  },
  group("Tutorials", pagesIn("tutorials", "local-network core-contracts testnet-trial first-game first-message")),
  group("How-to guides", [
    group(
      "Deploy and administer",
      pagesIn(
        "guides/deploy",
        "deploy-contracts launch-testnet environment signing transactions rpc-providers safe-changes security-council governance-handover airdrop",
      ),
    ),
    group(
      "Operate",
      pagesIn(
        "guides/operate",
        "run-deliverer run-validator sizing containers builds host-site reverse-proxy several-machines postgresql failover remote-signers maintenance backup upgrade monitoring costs runbook hard-forks " +
          "gas-repricing capacity report-validator recover-validators",
      ),
    ),
    group(
      "Build games",
      pagesIn(
        "guides/games",
        "rules test-rules hidden-information board engines publish versions items single-player real-time single-sign-on sdk",
      ),
    ),
    group("Send messages", pagesIn("guides/messaging")),
    group("Use the app", pagesIn("guides/use", "play deposit-and-withdraw stake")),
    group("Optional applications", pagesIn("guides/apps")),
    group("Contribute", [page("project/contributing"), ...pagesIn("guides/contribute", "code-tour testing writing")]),
  ]),
  group(
    "Concepts",
    pagesIn(
      "concepts",
      "messaging bridging games rollup withdrawals free-moves abuse-protection state-channels accounts " +
        "receivers input validators economics releases",
    ),
  ),
  group("Specification", [
    ...pagesIn(
      "specification",
      "messaging bridges relayer validators token-and-staking deployment games game-items real-time state-channels " +
        "channel-protocol watchtower rollup-state rollup-transactions rollup-settlement rollup-vault followers sequencer " +
        "sequencer-api seat-lane",
    ),
    group("Services", pagesIn("specification/services")),
    group("Optional applications", pagesIn("specification/apps")),
  ]),
  group("Security", [
    ...pagesIn(
      "security",
      "audit-guide scope threat-model services admin-powers keys known-issues rollup-risks bounds testing before-mainnet",
    ),
    page("project/security"),
  ]),
  { text: "Reference", link: "/reference/" },
];

const REFERENCE: Item[] = [
  page("reference/README"),
  group(
    "Contracts",
    modules.map((module) => group(module, pagesIn(`reference/contracts/${module}`))),
  ),
  group("SDK", pagesIn("reference/sdk")),
  group("Tasks and commands", pagesIn("reference/commands", "hardhat relayer site")),
  group("Configuration", pagesIn("reference/configuration")),
  ...["routes", "indexer-api", "stores", "duties", "errors", "roles", "constants"].map((name) =>
    page(`reference/${name}`),
  ),
  group("Monitoring", pagesIn("reference/monitoring", "metrics")),
  page("reference/invariants"),
  page("reference/test-results"),
  page("reference/results/benchmarks"),
];

export const SIDEBAR: DefaultTheme.Sidebar = { "/reference/": REFERENCE, "/": GUIDES_AND_CONCEPTS };

export const NAVIGATION: DefaultTheme.NavItem[] = [
  { text: "Tutorials", link: "/tutorials/local-network", activeMatch: "^/tutorials/" },
  { text: "Guides", link: "/guides/deploy/deploy-contracts", activeMatch: "^/guides/" },
  { text: "Concepts", link: "/concepts/messaging", activeMatch: "^/concepts/" },
  { text: "Specification", link: "/specification/", activeMatch: "^/specification/" },
  { text: "Security", link: "/security/audit-guide", activeMatch: "^/security/" },
  { text: "Reference", link: "/reference/", activeMatch: "^/reference/" },
];
