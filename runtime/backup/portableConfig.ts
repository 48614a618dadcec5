import { readFileSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { isPair, isScalar, parseDocument, visit } from "yaml";

/** Settings that name a file or folder which the operator provides. A backup contains a copy of each. */
const INPUT_SETTING = /^(deployment|keystore|haproxyConfig|airdrops|\w+File)$/;
/** Settings that say where a program writes its data. */
const DATA_SETTING = /^(directory|snapshots|sqlite)$/;

/** A configuration file, prepared so that it works in any folder on any machine. */
export interface PortableConfig {
  /** The file's text, in which no setting of data or inputs leads out of the file's folder. */
  readonly text: string;
  /** The files and folders that the operator provides, each with the name of its setting and its absolute path. */
  readonly inputs: readonly { readonly setting: string; readonly path: string }[];
  /** For each setting of data outside the file's folder, a sentence that says where a restore puts that data. */
  readonly moves: readonly string[];
  /** Returns the name in a backup of a file at an absolute path, so that it is restored where `text` expects it. */
  nameOf(path: string): string;
}

/** Returns `path` relative to `folder` with forward slashes, or undefined if it is outside that folder. */
function inside(folder: string, path: string): string | undefined {
  const parts = relative(folder, path).split(sep);
  return parts[0] === ".." || isAbsolute(parts.join(sep)) ? undefined : parts.join("/");
}

/**
 * Reads a configuration file for a backup. A restore writes only inside one folder, so each path outside the file's
 * folder is replaced with one in its subfolder `external`.
 */
export function portableConfig(configPath: string): PortableConfig {
  const folder = dirname(resolve(configPath));
  const original = readFileSync(configPath, "utf8");
  const document = parseDocument(original);
  const inputs: { setting: string; path: string }[] = [];
  /** The name in the backup of each folder or file that a name can start from. */
  const roots = new Map([[folder, ""]]);
  const moves: string[] = [];
  let isChanged = false;
  visit(document, {
    Pair(_, { key, value }, ancestors) {
      const name = String(key);
      if (!isScalar(value) || typeof value.value !== "string") return;
      if (!INPUT_SETTING.test(name) && !DATA_SETTING.test(name)) return;
      const path = resolve(folder, value.value);
      const setting = [...ancestors.filter(isPair).map((pair) => String(pair.key)), name].join(".");
      if (INPUT_SETTING.test(name)) inputs.push({ setting, path });
      const local = inside(folder, path);
      if (local === undefined && !roots.has(path)) roots.set(path, `external/${roots.size}-${basename(path)}`);
      // A path such as `../site/keys` depends on the folder's own name, although it stays inside.
      if (local !== undefined && !isAbsolute(value.value) && !value.value.includes("..")) return;
      value.value = (local ?? roots.get(path)) || ".";
      isChanged = true;
      if (local === undefined && DATA_SETTING.test(name)) {
        moves.push(
          `${setting}: a restore changes ${path} to ${value.value}. To use another disk, or the systemd unit, ` +
            "move that data and change the setting before you start.",
        );
      }
    },
  });
  const longestFirst = [...roots].sort(([a], [b]) => b.length - a.length);
  return {
    text: isChanged ? document.toString({ lineWidth: 0 }) : original,
    inputs,
    moves,
    nameOf(path) {
      for (const [root, name] of longestFirst) {
        const rest = inside(root, path);
        if (rest !== undefined) return join(name, rest).replaceAll(sep, "/");
      }
      throw new RangeError(`Cannot back up ${path}, because no setting in ${configPath} leads to it.`);
    },
  };
}
