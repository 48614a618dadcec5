import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join, resolve } from "node:path";
import { build, type Plugin } from "esbuild";
import * as z from "zod";
import { fileIdOf } from "../../protocol/files/blocks";
import { type FileId } from "../../protocol/files/cid";
import { MAX_RAKE_BPS } from "../../protocol/game/gameCall";
import { MAX_BYTES, isPicture, manifestSchema, type Manifest } from "../../protocol/game/manifest";
import { CommandError } from "./commandError";

export const GAME_FILE = "game.json";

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

/** The fields of `game.json` that are not in the manifest, or that hold a path where the manifest has a file ID. */
export const sourceSchema = z.looseObject({
  /** Path of the compiled rules. */
  contract: z.string(),
  /** The share of each pot that goes to the game as revenue, in basis points. It cannot be changed after `publish`. */
  rakeBps: z.int().min(0).max(MAX_RAKE_BPS).default(0),
  picture: z.string(),
  /**
   * The path of the game's user interface. It is either a complete HTML file, or a script that is bundled with its
   * imports and styles.
   */
  board: z.string(),
  items: z
    .array(
      z.looseObject({
        number: z.int().min(1),
        picture: z.string(),
        /** Path of a GLB file that visitors of the world can wear. */
        model: z.string().optional(),
        /** Unit price in the shop, in the native token. */
        price: z
          .string()
          .regex(/^\d+(\.\d{1,9})?$/, 'must be an amount of the native token as a string, such as "0.01"'),
        /** Quantity to mint for the shop. */
        stock: z.int().min(1),
      }),
    )
    .default([]),
  quests: z
    .array(
      z.strictObject({
        /** Number of the reward item. Each player who completes the quest gets one. */
        item: z.int().min(1),
        played: z.int().min(0).default(0),
        won: z.int().min(0).default(0),
        /** Required achievements, as indexes into the game's list of achievements. */
        achievements: z.array(z.int().min(0).max(255)).default([]),
        /** Maximum number of players who can claim the reward. */
        claims: z.int().min(1),
        /** The quest ends at 00:00 UTC on this date. */
        until: z.iso.date("must be a date, such as 2030-12-31"),
      }),
    )
    .max(20)
    .default([]),
});
export type GameSource = z.output<typeof sourceSchema>;

export interface PackedGame {
  readonly source: GameSource;
  readonly manifest: Manifest;
  /** CID of the manifest. */
  readonly cid: string;
  /** The contents of all files, keyed by CID. The manifest is the first entry. */
  readonly files: ReadonlyMap<string, Uint8Array>;
}

/**
 * Reads and validates the `game.json` file in a folder.
 * @throws `CommandError` if the file is missing or invalid.
 */
export const readGameFile = (folder: string): GameSource => checked(sourceSchema, readJson(join(folder, GAME_FILE)));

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
    const bytes = read(join(folder, path));
    if (!isPicture(bytes)) throw new CommandError(`${path} must be a PNG or WebP image.`);
    return add(bytes);
  };
  const board = source.board.endsWith(".html") ? read(join(folder, source.board)) : await bundle(folder, source.board);
  if (board.length > MAX_BYTES.board) {
    throw new CommandError(
      `The board has ${board.length} bytes, but the limit is ${MAX_BYTES.board}. Imported files grow by a third, so ` +
        "compress or remove the largest ones.",
    );
  }
  const items = source.items.map((item) => ({
    ...item,
    picture: picture(item.picture),
    model: item.model === undefined ? undefined : add(read(join(folder, item.model))),
  }));
  const manifest = checked(manifestSchema, { ...source, picture: picture(source.picture), board: add(board), items });
  const text = new TextEncoder().encode(JSON.stringify(manifest));
  if (text.length > MAX_BYTES.manifest) {
    throw new CommandError(
      `The manifest built from ${GAME_FILE} exceeds ${MAX_BYTES.manifest} bytes. Shorten the text in that file.`,
    );
  }
  const { cid } = fileIdOf(text);
  return { source, manifest, cid, files: new Map([[cid, text], ...files]) };
}

/** Bundles a script and everything that it imports into a single HTML file. */
export async function bundle(folder: string, entry: string): Promise<Uint8Array> {
  const inlined = ASSET_TYPES.map((type) => [`.${type}`, "dataurl"] as const);
  const { outputFiles } = await build({
    absWorkingDir: resolve(folder),
    entryPoints: [entry],
    outdir: "board",
    loader: Object.fromEntries(inlined),
    bundle: true,
    minify: true,
    write: false,
    target: "es2022",
    logLevel: "silent",
    charset: "utf8",
    plugins: [skipNodeModules],
    define: { "import.meta.url": "location.href" },
  }).catch((cause: Error): never => {
    throw new CommandError(`Could not bundle ${entry}. ${cause.message}`, { cause });
  });
  const [script, style] = [".js", ".css"].map(
    (type) => outputFiles.find(({ path }) => path.endsWith(type))?.text ?? "",
  );
  const head = `<meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Board</title><style>${style}</style>`;
  // esbuild escapes `</script>` but not `<!--`, which can make the HTML parser miss the script's closing tag.
  return new TextEncoder().encode(
    `<!doctype html><html lang="en">${head}<body><script>${script?.replaceAll("<!--", "\\x3C!--")}</script>`,
  );
}

function checked<Schema extends z.ZodType>(schema: Schema, value: unknown): z.output<Schema> {
  const { data, error } = schema.safeParse(value);
  if (error === undefined) return data;
  throw new CommandError(
    error.issues.map(({ path, message }) => `${GAME_FILE}: ${path.join(".")}: ${message}`).join("\n"),
  );
}

function read(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (cause) {
    throw new CommandError(
      `Cannot read ${path}. Check that it exists, and run this command in a game folder made by npx cos-gamenet create.`,
      {
        cause,
      },
    );
  }
}

function readJson(path: string): unknown {
  const text = read(path).toString();
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new CommandError(`${path} is not valid JSON: ${(cause as Error).message}`, { cause });
  }
}
