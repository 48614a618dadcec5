import { existsSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { LIVE_CALL_GAS } from "../../protocol/game/live";
import { CommandError } from "./commandError";
import { TEMPLATE_CONTRACT, TEMPLATE_NAME } from "./gameTemplate";

/** Selects a template whose files replace their counterparts in the turn-based one. */
export interface TemplateOptions {
  readonly singlePlayer?: true;
  readonly realTime?: true;
}

/**
 * Creates a game project from the template, in a folder that does not exist yet. Returns instructions for the next
 * steps.
 * @param installed The folder of the installed package, which contains the templates.
 */
export function createGame(installed: string, folder: string, { singlePlayer, realTime }: TemplateOptions): string {
  const name = basename(resolve(folder));
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(name)) {
    throw new CommandError(
      `Invalid game name "${name}". Start with a letter and use only lowercase letters, digits and hyphens, ` +
        "such as my-game.",
    );
  }
  if (existsSync(folder)) {
    throw new CommandError(`${folder} already exists, so nothing was written. Choose another folder name.`);
  }
  const contract = name.replace(/(?:^|-)(.)/g, (_, first: string) => first.toUpperCase());
  const rename = (text: string): string => text.replaceAll(TEMPLATE_NAME, name).replaceAll(TEMPLATE_CONTRACT, contract);

  copyTemplate(join(installed, "template"), folder, rename);
  if (singlePlayer) copyTemplate(join(installed, "singlePlayerTemplate"), folder, rename);
  if (realTime) {
    copyTemplate(join(installed, "realTimeTemplate"), folder, rename);
    const script = join(folder, "scripts/compile.ts");
    writeFileSync(script, readFileSync(script, "utf8").replace(/(?<=CALL_GAS = )\w+/, `${LIVE_CALL_GAS}`));
  }
  takeFrom(tarballOf(installed), join(folder, "package.json"));
  return `Created ${folder}. Next steps:\n\n  cd ${folder}\n  npm install\n  npm start`;
}

function copyTemplate(template: string, folder: string, rename: (text: string) => string): void {
  for (const file of readdirSync(template, { recursive: true, encoding: "utf8" })) {
    if (statSync(join(template, file)).isDirectory()) continue;
    // These two files are shipped without their dot, because npm omits `.gitignore` and `.npmrc` from packages.
    const target = join(folder, rename(file).replace(/^(gitignore|npmrc)$/, ".$1"));
    mkdirSync(dirname(target), { recursive: true });
    const content = readFileSync(join(template, file));
    writeFileSync(target, file.endsWith(".png") ? content : rename(content.toString()));
  }
}

/**
 * Returns the path of the tarball that this package was installed from, or `undefined` if it was installed from the
 * registry.
 */
function tarballOf(installed: string): string | undefined {
  const modules = dirname(installed);
  const lock = join(modules, ".package-lock.json");
  if (!existsSync(lock)) return undefined;
  const { packages } = JSON.parse(readFileSync(lock, "utf8")) as {
    readonly packages: Readonly<Record<string, { readonly resolved?: string }>>;
  };
  const resolved = packages[`node_modules/${basename(installed)}`]?.resolved ?? "";
  return resolved.startsWith("file:") ? resolve(modules, "..", resolved.slice("file:".length)) : undefined;
}

/** Points the new game's `cos-gamenet` dependency at the tarball, if there is one. */
function takeFrom(tarball: string | undefined, manifest: string): void {
  if (tarball === undefined) return;
  const content = JSON.parse(readFileSync(manifest, "utf8")) as { dependencies: Record<string, string> };
  content.dependencies["cos-gamenet"] = `file:${tarball}`;
  writeFileSync(manifest, `${JSON.stringify(content, null, 2)}\n`);
}
