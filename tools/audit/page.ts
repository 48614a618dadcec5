/** The result of one of the commands that the audit report runs. */
export interface Outcome {
  readonly title: string;
  readonly command: string;
  readonly passed: boolean;
  /** The line of the command's output that summarizes its result. */
  readonly summary: string;
  /** Paths of the command's output files, relative to the report page. */
  readonly files: readonly string[];
}

export interface Report {
  readonly commit: string;
  readonly date: string;
  readonly machine: string;
  readonly outcomes: readonly Outcome[];
  /** Summary rows of the last saved mutation testing run. */
  readonly mutation: readonly Readonly<Record<string, string | number>>[];
  /** Paths of the documents to link to, relative to the report page. */
  readonly documents: readonly string[];
}

const STYLE = `:root { color-scheme: light dark } body { font: 16px/1.5 system-ui; max-width: 50rem; margin: auto; padding: 1rem }
p { overflow-wrap: anywhere } h2 { margin-bottom: 0; font-size: 1.2rem } table { display: block; overflow-x: auto }
td, th { padding: 0 0.5rem; text-align: right } strong { color: light-dark(#b00020, #ff8a80) }`;

const escaped = (text: string | number): string => `${text}`.replace(/[&<>"]/g, (each) => `&#${each.charCodeAt(0)};`);
const links = (paths: readonly string[]): string =>
  paths.map((path) => `<a href="${escaped(path)}">${escaped(path.replaceAll("../", ""))}</a>`).join(" · ");
const row = (tag: string, cells: readonly (string | number)[]): string =>
  `<tr>${cells.map((cell) => `<${tag}>${escaped(cell)}</${tag}>`).join("")}</tr>`;

const section = ({ title, command, passed, summary, files }: Outcome): string =>
  `<h2>${escaped(title)}: ${passed ? "passed" : "<strong>failed</strong>"}</h2>
<p><code>${escaped(command)}</code><br>${escaped(summary)}<br>${links(files)}</p>`;

/** Renders the report as a static HTML page that works without scripts or a server. */
export function pageOf({ commit, date, machine, outcomes, mutation, documents }: Report): string {
  return `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>COS GameNet: report for auditors</title><style>${STYLE}</style>
<h1>COS GameNet: report for auditors</h1>
<p>Commit <code>${escaped(commit)}</code><br>${escaped(date)}, on ${escaped(machine)}</p>
<p>${links(documents)}</p>
${outcomes.map(section).join("\n")}
<h2>Mutation testing: as recorded</h2>
<p><code>npm run mutation</code> was not run for this report. The mutants of a source that has changed since count as untried.</p>
<table>${row("th", Object.keys(mutation[0] ?? {}))}${mutation.map((each) => row("td", Object.values(each))).join("\n")}</table>
</html>\n`;
}
