import { isBuiltin } from "node:module";
import { join, resolve, sep } from "node:path";
import { build, type Plugin } from "esbuild";
import { fileIdOf } from "../../protocol/files/blocks";
import { type FileId } from "../../protocol/files/cid";
import { MAX_BYTES, isPicture, manifestSchema, type Manifest } from "../../protocol/game/manifest";
import { BROWSER_CHECK, BROWSER_TARGET } from "../../protocol/minimumBrowser";
import { CommandError } from "./commandError";
import { readBoardSource } from "./boardSource";
import { compileCss } from "./compileCss";
import { GAME_FILE, readGameFile, type GameSource } from "./gameFile";
import { readProjectFile } from "./projectFile";

/** The extensions of the files that a board can import as `data:` URLs. The template's `assets.d.ts` declares them. */
export const ASSET_TYPES = [
  "png",
  "webp",
  "jpg",
  "svg",
  "glb",
  "mp3",
  "ogg",
  "wav",
  "m4a",
  "woff2",
  "woff",
  "ttf",
  "otf",
  "wasm",
  "data",
  "pck",
  "bin",
  "gz",
];

/**
 * Emscripten's scripts load modules such as `fs` in branches that run only in Node.js. This plugin leaves those calls in
 * place unless a package provides the module. A static import of such a module still fails the build.
 */
const skipNodeModules: Plugin = {
  name: "skip-node-modules",
  setup(bundler) {
    bundler.onResolve({ filter: /^[a-z]/ }, async ({ path, kind, resolveDir, pluginData: isNested }) => {
      if (isNested || kind === "import-statement" || !isBuiltin(path)) return undefined;
      const { errors } = await bundler.resolve(path, { kind, resolveDir, pluginData: true });
      return errors.length > 0 ? { external: true } : undefined;
    });
  },
};

/** esbuild reads only UTF-8. This plugin decodes the studio's own sources, and collects the errors in `undecoded`. */
const decodeSources = (undecoded: CommandError[]): Plugin => ({
  name: "decode-sources",
  setup(bundler) {
    bundler.onLoad({ filter: /\.([cm]?[jt]sx?|css|json|txt)$/, namespace: "file" }, ({ path }) => {
      if (path.split(sep).includes("node_modules")) return undefined;
      const source = readBoardSource(path);
      if (source.undecoded !== undefined) undecoded.push(source.undecoded);
      return { contents: source.bytes, loader: "default" };
    });
  },
});

export interface PackedGame {
  readonly source: GameSource;
  readonly manifest: Manifest;
  /** CID of the manifest. */
  readonly cid: string;
  /** The contents of all files, keyed by CID. The manifest is the first entry. */
  readonly files: ReadonlyMap<string, Uint8Array>;
}

/**
 * Builds a game's board and manifest from the sources in its folder. The build is deterministic, so the same sources
 * produce the same CIDs.
 * @throws `CommandError` if a source file is missing or invalid.
 */
export async function packGame(folder: string): Promise<PackedGame> {
  const source = readGameFile(folder);
  const files = new Map<string, Uint8Array>();
  const add = (bytes: Uint8Array): FileId => {
    const id = fileIdOf(bytes);
    files.set(id.cid, bytes);
    return id;
  };
  const picture = (path: string): FileId => {
    const bytes = readProjectFile(join(folder, path));
    if (!isPicture(bytes)) throw new CommandError(`${path} must be a PNG or WebP image.`);
    return add(bytes);
  };
  const board = await boardOf(folder, source.board);
  if (board.length > MAX_BYTES.board) {
    throw new CommandError(
      `The board has ${board.length} bytes, but the limit is ${MAX_BYTES.board}. Imported files grow by a third, so ` +
        "compress or remove the largest ones.",
    );
  }
  const items = source.items.map((item) => ({
    ...item,
    picture: picture(item.picture),
    model: item.model === undefined ? undefined : add(readProjectFile(join(folder, item.model))),
  }));
  const manifest = checkedManifest({ ...source, picture: picture(source.picture), board: add(board), items });
  const text = new TextEncoder().encode(JSON.stringify(manifest));
  if (text.length > MAX_BYTES.manifest) {
    throw new CommandError(
      `The manifest built from ${GAME_FILE} exceeds ${MAX_BYTES.manifest} bytes. Shorten the text in that file.`,
    );
  }
  const { cid } = fileIdOf(text);
  return { source, manifest, cid, files: new Map([[cid, text], ...files]) };
}

async function boardOf(folder: string, path: string): Promise<Uint8Array> {
  if (!/\.html$/i.test(path)) return await bundle(folder, path);
  const { bytes, undecoded } = readBoardSource(join(folder, path));
  if (undecoded !== undefined) throw undecoded;
  return bytes;
}

/** Bundles a script and everything that it imports into a single HTML file for the minimum browser. */
export async function bundle(folder: string, entry: string): Promise<Uint8Array> {
  const inlined = ASSET_TYPES.map((type) => [`.${type}`, "dataurl"] as const);
  const undecoded: CommandError[] = [];
  const { outputFiles } = await build({
    absWorkingDir: resolve(folder),
    entryPoints: [entry],
    outdir: "board",
    loader: Object.fromEntries(inlined),
    bundle: true,
    minify: true,
    write: false,
    target: BROWSER_TARGET,
    logLevel: "silent",
    charset: "utf8",
    plugins: [skipNodeModules, decodeSources(undecoded)],
    define: { "import.meta.url": "location.href" },
  }).catch((cause: Error): never => {
    const reasons = [cause, ...undecoded].map(({ message }) => message);
    throw new CommandError(`Could not bundle ${entry}. ${reasons.join("\n")}`, { cause });
  });
  // Comments have been removed by now, so their encoding does not matter.
  if (undecoded.length > 0 && outputFiles.some(({ text }) => /\ufffd|\\u?fffd/i.test(text))) throw undecoded[0];
  const [script = "", style = ""] = [".js", ".css"].map(
    (type) => outputFiles.find(({ path }) => path.endsWith(type))?.text,
  );
  const head = `<meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Board</title><script>${BROWSER_CHECK}</script><style>${compileCss(style)}</style>`;
  // esbuild escapes `</script>` but not `<!--`, which can make the HTML parser miss the script's closing tag.
  return new TextEncoder().encode(
    `<!doctype html><html lang="en">${head}<body><script>${script.replaceAll("<!--", "\\x3C!--")}</script>`,
  );
}

/** Validates what `game.json` alone does not show, which is the size of each file. */
function checkedManifest(value: unknown): Manifest {
  const { data, error } = manifestSchema.safeParse(value);
  if (error === undefined) return data;
  throw new CommandError(
    error.issues.map(({ path, message }) => `${GAME_FILE}: ${path.join(".")}: ${message}`).join("\n"),
  );
}
