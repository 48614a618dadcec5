import { readFileSync, readdirSync } from "node:fs";
import { basename, join, sep } from "node:path";
import { SAMPLES_FILE } from "../protocol/api/hostedGames";
import { withoutPreview } from "../protocol/api/linkPreview";
import { PAGE_PATHS_FILE } from "../protocol/api/siteNetwork";
import { STAMP_FILE } from "../tools/build/cache.cjs";
import { ensureBuilt } from "../tools/build/targets.cjs";

/**
 * The content encodings to check, because a site could serve different content depending on the encoding that a browser
 * accepts.
 */
const ENCODINGS = ["br", "gzip", "identity"];
const TIMEOUT_MS = 30_000;

/**
 * Compares what a site serves with a local build of the web app. It checks every file and the HTML at every route, in
 * each content encoding. This covers all of the app's code, because it loads only code that these files reference.
 * @returns A description of each difference.
 */
export async function differencesOf(origin: string, build: string): Promise<readonly string[]> {
  const pages = JSON.parse(readFileSync(join(build, PAGE_PATHS_FILE), "utf8")) as readonly string[];
  const files = readdirSync(build, { recursive: true, encoding: "utf8" }).filter(
    (file) =>
      /\.(?!br$|gz$)\w+$|\bbaf\w+$/.test(file) &&
      !["index.html", PAGE_PATHS_FILE, SAMPLES_FILE, STAMP_FILE].includes(file),
  );
  const expected = [
    ...pages.map((path) => [path.replace(":id", "1"), "index.html"] as const),
    ...files.map((file) => [`/${file.replaceAll(sep, "/")}`, file] as const),
    ...files.filter((file) => /\bbaf\w+$/.test(file)).map((file) => [`/boards/${basename(file)}`, file] as const),
  ];
  const differences = new Set<string>();
  for (const [path, file] of expected) {
    for (const encoding of ENCODINGS) {
      const response = await fetch(new URL(path, origin), {
        headers: { "accept-encoding": encoding, ...(path.startsWith("/boards/") && { "sec-fetch-dest": "iframe" }) },
        redirect: "manual",
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
      const served = Buffer.from(await response.arrayBuffer());
      const built = readFileSync(join(build, file));
      // A site adds a link preview to some pages.
      const textOf = (bytes: Buffer): string => withoutPreview(bytes.toString("latin1"));
      const isSame = file === "index.html" ? textOf(served) === textOf(built) : served.equals(built);
      if (response.status !== 200) differences.add(`${path}: status ${response.status}`);
      else if (!isSame) differences.add(`${path}: other content`);
    }
  }
  return [...differences];
}

/** Entry point of `npm run compare:web`. */
async function main([origin = ""]: readonly string[]): Promise<void> {
  if (!/^https?:\/\//.test(origin)) {
    throw new Error("give the site's address: npm run compare:web -- https://play.example");
  }
  const differences = await differencesOf(origin, await ensureBuilt("web"));
  if (differences.length === 0) return console.log(`${origin} serves exactly the pages of this checkout.`);
  console.log(differences.join("\n"));
  throw new Error(
    `${origin} serves other pages. Check out the release that it names; if they still differ, do not use it.`,
  );
}

if (require.main === module) {
  main(process.argv.slice(2)).catch(({ message, cause }: Error) => {
    console.error(cause === undefined ? message : `The site does not answer: ${String(cause)}`);
    process.exitCode = 1;
  });
}
