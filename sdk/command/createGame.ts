import { existsSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { LIVE_CALL_GAS } from "../../protocol/game/live";
import { CommandError } from "./commandError";
import { TEMPLATE_CONTRACT, TEMPLATE_NAME } from "./gameTemplate";
import { packageSource } from "./packageSource";

/** Selects a template whose files replace their counterparts in the turn-based one. */
export interface TemplateOptions {
  readonly singlePlayer?: true;
  readonly realTime?: true;
}

interface GameManifest {
  readonly allowScripts: Readonly<Record<string, boolean>>;
}

/**
 * Creates a game project from the template, in a folder that does not exist yet. Returns instructions for the next
 * steps. The project compiles with `solc`, which is a much smaller install than Hardhat.
 * @param built The package's `dist/package` folder, which contains the templates.
 */
export function createGame(built: string, folder: string, { singlePlayer, realTime }: TemplateOptions): string {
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

  copyTemplate(join(built, "template"), folder, rename);
  if (singlePlayer) copyTemplate(join(built, "singlePlayerTemplate"), folder, rename);
  if (realTime) {
    copyTemplate(join(built, "realTimeTemplate"), folder, rename);
    const script = join(folder, "scripts/compile.ts");
    writeFileSync(script, readFileSync(script, "utf8").replace(/(?<=CALL_GAS = )\w+/, `${LIVE_CALL_GAS}`));
  }
  dependOn(packageSource(resolve(built, "../..")), join(folder, "package.json"));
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

/** Makes the game depend on the package at `source`, whose `prepare` script builds it from a Git URL or a folder. */
function dependOn(source: string, file: string): void {
  const manifest = JSON.parse(readFileSync(file, "utf8")) as GameManifest;
  const allowScripts = { ...manifest.allowScripts, [source]: true };
  const dependencies = { "cos-gamenet": source };
  writeFileSync(file, `${JSON.stringify({ ...manifest, allowScripts, dependencies }, null, 2)}\n`);
}
