import { existsSync, statSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { Scalar, isPair, isScalar, visit } from "yaml";
import { decodeText } from "../../protocol/input/decodeText";
import { yamlTree } from "../../protocol/input/document";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { requireDecoded } from "../../protocol/input/text";
import { readUserFile } from "../../sdk/store/userFile";
import { formatYaml } from "../config/editableYaml";
import { requireParsed } from "../config/settings";
import { mapPostgresFiles } from "../sql/postgresUrl";

/**
 * What a backup does with the paths in a setting:
 * - `input`: The operator provides the file or folder, and the backup contains a copy.
 * - `database`: The setting is a PostgreSQL URL, and each file that it names is an input.
 * - `data`: The program writes its data there, and its `DataItem`s decide what is copied.
 * - `installed`: Another tool maintains the file or folder, so the backup only names it.
 */
export type PathKind = "input" | "database" | "data" | "installed";

/** Patterns of settings' full names. A test checks them against every text setting in the programs' schemas. */
const PATH_SETTINGS: readonly (readonly [PathKind, RegExp])[] = [
  ["input", /(^|\.)(deployment|keystore|haproxyConfig|airdrops|\w+Files?)$/],
  ["database", /(^|\.)postgres$/],
  ["data", /(^|\.)(directory|snapshots|sqlite)$/],
  ["installed", /^(proxy\.(certificate|filesCertificate)|web\.appDirectory)$/],
];

/** Classifies a setting by its full name, such as `signer.keystore`. Returns undefined if it holds no path. */
export const pathKindOf = (setting: string): PathKind | undefined =>
  PATH_SETTINGS.find(([, pattern]) => pattern.test(setting))?.[0];

/** A configuration file, prepared so that it works in any folder on any machine. */
export interface PortableConfig {
  /** The file's content, in which no setting of data or inputs leads out of the file's folder. */
  readonly content: Buffer;
  /** The files and folders that the operator provides, each with the name of its setting and its absolute path. */
  readonly inputs: readonly { readonly setting: string; readonly path: string }[];
  /** For each other file that a setting refers to, a sentence that says that the backup lacks it. */
  readonly omissions: readonly string[];
  /** For each setting of data outside the file's folder, a sentence that says where a restore puts that data. */
  readonly moves: readonly string[];
  /** Returns the name in a backup of a file at an absolute path, so that it is restored where `content` expects it. */
  nameOf(path: string): string;
}

/** Returns `path` relative to `folder` with forward slashes, or undefined if it is outside that folder. */
function inside(folder: string, path: string): string | undefined {
  const parts = relative(folder, path).split(sep);
  return parts[0] === ".." || isAbsolute(parts.join(sep)) ? undefined : parts.join("/");
}

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

/** Like `mapPostgresFiles`, but keeps an invalid URL. The program runs with one if an environment variable overrides it. */
function mapDatabaseFiles(url: string, replace: (path: string, parameter: string) => string): string {
  try {
    return mapPostgresFiles(url, replace);
  } catch {
    return url;
  }
}

/**
 * Reads a configuration file for a backup. A restore writes only inside one folder, so each path outside the file's
 * folder is replaced with one in its subfolder `external`.
 */
export function portableConfig(configPath: string): PortableConfig {
  const folder = dirname(resolve(configPath));
  const original = requireParsed(configPath, () => readUserFile(configPath, "document"));
  const text = decodeText(original);
  const document = yamlTree(text);
  const inputs: { setting: string; path: string }[] = [];
  /** The name in the backup of each folder or file that a name can start from. */
  const roots = new Map([[folder, ""]]);
  const moves: string[] = [];
  const omissions: string[] = [];
  const portablePath = (setting: string, given: string, kind: "input" | "data"): string => {
    const path = resolve(folder, given);
    if (kind === "input") inputs.push({ setting, path });
    const local = inside(folder, path);
    if (local === undefined && !roots.has(path)) roots.set(path, `external/${roots.size}-${basename(path)}`);
    // A path such as `../site/keys` depends on the folder's own name, although it stays inside.
    if (local !== undefined && !isAbsolute(given) && !given.includes("..")) return given;
    const portable = (local ?? roots.get(path)) || ".";
    if (local === undefined && kind === "data") {
      moves.push(
        `${setting}: a restore changes ${path} to ${portable}. To use another disk, or the systemd unit, ` +
          "move that data and change the setting before you start.",
      );
    }
    return portable;
  };
  const portableValue = (setting: string, given: string): string => {
    const kind = pathKindOf(setting);
    if (kind === "input" || kind === "data") return portablePath(setting, given, kind);
    if (kind === "database") {
      return mapDatabaseFiles(given, (path, parameter) => portablePath(`${setting} (${parameter})`, path, "input"));
    }
    // A file is named even if its setting has not been classified.
    if (kind === "installed" || isFile(resolve(folder, given))) {
      omissions.push(`${setting}: ${given} is not in the backup. Install it again on a new machine.`);
    }
    return given;
  };
  // An alias can give one value to settings of different kinds, so each setting gets its own copy.
  visit(document, {
    Alias(_, alias) {
      const target = alias.resolve(document);
      return isScalar(target) ? new Scalar(target.value) : undefined;
    },
  });
  let isChanged = false;
  visit(document, {
    Scalar(position, node, ancestors) {
      if (position === "key" || typeof node.value !== "string") return;
      const keys = ancestors.filter(isPair).map((pair) => String(pair.key));
      const portable = portableValue(keys.join("."), node.value);
      isChanged ||= portable !== node.value;
      node.value = portable;
    },
  });
  if (isChanged && tryParse(() => requireDecoded(text)) instanceof InputError) {
    omissions.push(`Some comments in ${configPath} are unreadable in the backup. Save this file as UTF-8.`);
  }
  const longestFirst = [...roots].sort(([a], [b]) => b.length - a.length);
  return {
    content: isChanged ? Buffer.from(formatYaml(document, text)) : original,
    inputs,
    omissions,
    moves,
    nameOf(path) {
      for (const [root, name] of longestFirst) {
        const rest = inside(root, path);
        if (rest !== undefined) return join(name, rest).replaceAll(sep, "/");
      }
      // A file outside the configuration's folder can have neighbors that belong into a backup too.
      const neighbors = longestFirst.filter(([root]) => root !== folder && dirname(root) === dirname(path));
      const [owner, ownerName] = neighbors.find(([root]) => path.startsWith(`${root}.`)) ?? [];
      if (owner !== undefined) return ownerName + path.slice(owner.length);
      if (neighbors[0] !== undefined) return `${neighbors[0][1]}.neighbors/${basename(path)}`;
      throw new RangeError(`Cannot back up ${path}, because no setting in ${configPath} leads to it.`);
    },
  };
}
