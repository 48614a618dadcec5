import type { CatalogTask } from "./tasks/taskCatalog";

/** A line of the overview. A name that ends in `:*` stands for all tasks with that prefix. */
type Entry = readonly [names: string, summary: string];

/** The commands by job, with the core jobs first. With its heading and footer, the overview fits on two screens. */
export const JOBS: Readonly<Record<string, readonly Entry[]>> = {
  "Try it": [
    ["start", "Run two chains, four relayers and the web app"],
    ["trial", "Run the validators of a trial on BSC testnet"],
    ["rehearsal", "Run a local chain on which to rehearse a launch"],
  ],
  "Deploy and audit": [
    ["deploy", "Deploy the contracts, or resume a deployment"],
    ["status", "Summarize a deployment"],
    ["verify verify:*", "Check the state, and publish the sources"],
    ["roles role:* council:*", "Show and use the administrative roles"],
    ["fund", "Fund the accounts of a relayer or a site"],
  ],
  "Send messages and tokens": [
    ["qcp:*", "Send, follow and retry messages, and manage lanes"],
    ["qsc:*", "Create, issue, freeze, pause and bridge tokens"],
    ["airdrop:* vesting:* vault:*", "Distribute COS"],
  ],
  "Stake and operate": [
    ["node:* cos:*", "Stake BNB or COS, and claim the rewards"],
    ["validator:*", "Register, manage and delegate to validators"],
    ["relayer", "Set up, check and run a relayer"],
    ["site", "Set up, check and run a site"],
    ["payouts revenue:*", "Withdraw fees and revenue"],
  ],
  "Build a game": [
    ["create", "Create a game project"],
    ["dev", "Preview the game"],
    ["check", "Check its rules, and measure their gas"],
    ["publish", "Publish the game on a site"],
    ["items", "Mint its items, and create its quests"],
    ["earnings", "Show and withdraw its income"],
    ["bridge", "Let a game engine play through a WebSocket"],
    ["game:* layer2:*", "Register and play games, and use the rollup"],
    ["asset:* market:*", "Define, mint and trade items"],
  ],
  "Use the optional applications": [
    ["govern:* name:* eas:*", "Governance, names and attestations"],
    ["swap swap:* mining:*", "Swaps and merchant payments"],
    ["cover:* world:* files:*", "Mutual cover, land and files"],
  ],
};

const row = (name: string, summary: string, width: number): string => `  ${name.padEnd(width)}  ${summary}`;

export function overview(): string {
  const entries = Object.values(JOBS).flat();
  const width = Math.max(...entries.map(([names]) => names.length));
  const jobs = Object.entries(JOBS).map(([job, lines]) =>
    [`${job}:`, ...lines.map(([names, summary]) => row(names, summary, width))].join("\n"),
  );
  const footer = [
    'List the tasks with a prefix: "npx cos-gamenet help qcp".',
    'Show the options of a command: "npx cos-gamenet qcp:send --help".',
  ];
  return `${["Usage: npx cos-gamenet <command> [options]", ...jobs, footer.join("\n")].join("\n\n")}\n`;
}

/**
 * Lists the tasks of a family, or returns undefined if there are none.
 * @param word The prefix, such as `qcp`, `qcp:` or `qcp:*`.
 */
export function familyHelp(word: string, catalog: readonly CatalogTask[]): string | undefined {
  const prefix = word.replace(/:\*?$/, "");
  const isMember = ({ name }: CatalogTask): boolean => name.split(":")[0] === prefix;
  const tasks = catalog.filter(isMember).toSorted((a, b) => a.name.localeCompare(b.name));
  if (!tasks.some(({ name }) => name !== prefix)) return undefined;
  const width = Math.max(...tasks.map(({ name }) => name.length));
  const rows = tasks.map(({ name, description }) => row(name, description, width));
  return `Usage: npx cos-gamenet <task> --network <name> [options]\n\n${rows.join("\n")}\n`;
}
