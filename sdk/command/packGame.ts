import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { build } from "esbuild";
import * as z from "zod";
import { fileIdOf } from "../../protocol/files/blocks";
import { type FileId } from "../../protocol/files/cid";
import { MAX_BYTES, isPicture, manifestSchema, type Manifest } from "../../protocol/game/manifest";
import { CommandError } from "./commandError";

export const GAME_FILE = "game.json";

/** The keys of `game.json` that are not the manifest's, or name a path in the place of a file. */
const sourceSchema = z.looseObject({
  /** Path of the compiled rules. */
  contract: z.string(),
  /** Share of each pot that is the game's revenue, in basis points. It never changes after `publish`. */
  rakeBps: z.int().min(0).default(0),
  picture: z.string(),
  /** A whole HTML file, or a script that is bundled with its imports and styles. */
  board: z.string(),
  items: z
    .array(
      z.looseObject({
        number: z.int().min(1),
        picture: z.string(),
        /** Path of a GLB file that visitors of the world can wear. */
        model: z.string().optional(),
        /** Price of a piece in the shop, in coins. */
        price: z.string().regex(/^\d+(\.\d{1,9})?$/, 'give coins as a text, such as "0.01"'),
        /** Pieces that the shop gets. */
        stock: z.int().min(1),
      }),
    )
    .default([]),
  quests: z
    .array(
      z.strictObject({
        /** Number of the item, of which each player gets a piece. */
        item: z.int().min(1),
        played: z.int().min(0).default(0),
        won: z.int().min(0).default(0),
        /** Places in the list of achievements. */
        achievements: z.array(z.int().min(0).max(255)).default([]),
        /** Players who can get the reward. */
        claims: z.int().min(1),
        /** It ends when this day of UTC begins. */
        until: z.iso.date("give a day, such as 2030-12-31"),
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
  /** All files by their CIDs, the manifest first. */
  readonly files: ReadonlyMap<string, Uint8Array>;
}

/** Reads a folder's `game.json`. Throws CommandError. */
export const readGameFile = (folder: string): GameSource => checked(sourceSchema, readJson(join(folder, GAME_FILE)));

/** Builds a game's board and manifest from its folder. The same sources give the same CIDs. Throws CommandError. */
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
    if (!isPicture(bytes)) throw new CommandError(`${path} is no PNG or WebP file`);
    return add(bytes);
  };
  const board = source.board.endsWith(".html") ? read(join(folder, source.board)) : await bundle(folder, source.board);
  const items = source.items.map((item) => ({
    ...item,
    picture: picture(item.picture),
    model: item.model === undefined ? undefined : add(read(join(folder, item.model))),
  }));
  const manifest = checked(manifestSchema, { ...source, picture: picture(source.picture), board: add(board), items });
  const text = new TextEncoder().encode(JSON.stringify(manifest));
  if (text.length > MAX_BYTES.manifest)
    throw new CommandError(`${GAME_FILE} gives more than ${MAX_BYTES.manifest} bytes: shorten its texts`);
  const { cid } = fileIdOf(text);
  return { source, manifest, cid, files: new Map([[cid, text], ...files]) };
}

/** Returns one HTML file with a script and all that it imports. */
export async function bundle(folder: string, entry: string): Promise<Uint8Array> {
  const inlined = ["png", "webp", "jpg", "svg", "mp3", "ogg", "woff2", "glb"].map(
    (type) => [`.${type}`, "dataurl"] as const,
  );
  const { outputFiles } = await build({
    ...{ absWorkingDir: resolve(folder), entryPoints: [entry], outdir: "board", loader: Object.fromEntries(inlined) },
    ...{ bundle: true, minify: true, write: false, target: "es2022", logLevel: "silent", charset: "utf8" },
  }).catch((cause: Error): never => {
    throw new CommandError(`${entry} cannot be built. ${cause.message}`, { cause });
  });
  const [script, style] = [".js", ".css"].map(
    (type) => outputFiles.find(({ path }) => path.endsWith(type))?.text ?? "",
  );
  const head = `<meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Board</title><style>${style}</style>`;
  // esbuild escapes the end of a script, but not the start of a comment, after which that end may be missed.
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
    throw new CommandError(`${path} cannot be read: run this in a game's folder, as \`cos-gamenet create\` makes it`, {
      cause,
    });
  }
}

function readJson(path: string): unknown {
  const text = read(path).toString();
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new CommandError(`${path} is no JSON: ${(cause as Error).message}`, { cause });
  }
}
