import { cpSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";

/**
 * The files that releases include from each folder. These folders are never copied whole, because people keep their own
 * files there, such as passwords and keys. Git cannot tell those apart, because a container build has no repository.
 */
export const SHIPPED_FILES: Readonly<Record<string, readonly string[]>> = {
  ops: [
    "README.md",
    "alertmanager/alertmanager.example.yml",
    "grafana/dashboards/relayer.json",
    "grafana/dashboards/site.json",
    "grafana/provisioning/dashboards/dashboards.yml",
    "grafana/provisioning/datasources/prometheus.yml",
    "haproxy.cfg",
    "prometheus/alerts.test.yml",
    "prometheus/alerts.yml",
    "prometheus/prometheus.yml",
    "prometheus/site.yml",
    "systemd/cos-gamenet-proxy.service",
    "systemd/cos-gamenet@.service",
  ],
  "sdk/realTimeTemplate": [
    "board/board.css",
    "board/board.ts",
    "board/bot.ts",
    "board/controls.ts",
    "board/floor.ts",
    "board/world.ts",
    "contracts/MyGame.sol",
    "game.json",
    "picture.png",
    "test/MyGame.test.ts",
  ],
  "sdk/singlePlayerTemplate": ["board/board.ts", "contracts/MyGame.sol", "game.json", "test/MyGame.test.ts"],
  "sdk/template": [
    "README.md",
    "board/assets.d.ts",
    "board/board.css",
    "board/board.ts",
    "contracts/MyGame.sol",
    "game.json",
    "gitignore",
    "npmrc",
    "package.json",
    "picture.png",
    "scripts/compile.ts",
    "test/MyGame.test.ts",
    "tsconfig.json",
  ],
};

/**
 * Copies a file, or the listed files of a folder in {@link SHIPPED_FILES}. Throws for any other folder.
 * @param path The path below `root`, with forward slashes.
 */
export function copyShipped(root: string, path: string, destination: string): void {
  const files = SHIPPED_FILES[path] ?? [""];
  for (const file of files) cpSync(join(root, path, file), join(destination, file));
}

/** The pages that the build of the documentation site generates. A fresh checkout does not have them. */
const GENERATED_PAGE = /^docs\/(project\/|reference\/(?!README\.md$))/;

/**
 * Returns the Markdown pages that can be reached by links from the documentation's index. Somebody's own notes in the
 * same folders are therefore left out.
 */
export function documentationPages(root: string): readonly string[] {
  const pages = new Set(["docs/README.md"]);
  for (const page of pages) {
    const text = readFileSync(join(root, page), "utf8");
    for (const [, link = ""] of text.matchAll(/\]\(([\w./-]+\.md)[#)]/g)) {
      const target = posix.join(posix.dirname(page), link);
      if (target.startsWith("docs/") && !GENERATED_PAGE.test(target)) pages.add(target);
    }
  }
  return [...pages];
}
