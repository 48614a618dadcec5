import { readdirSync, readFileSync } from "node:fs";
import { builtinModules } from "node:module";
import { join, relative, sep } from "node:path";
import { expect } from "chai";
import { build, type Plugin } from "esbuild";

const SDK = join(__dirname, "../../sdk");
/** Modules that need Node, and say so in their comments. */
const NODE_ONLY: ReadonlySet<string> = new Set([
  "announceWait.ts",
  "keys/nativeSignatures.ts",
  "records/commandRecord.ts",
  "records/commandSender.ts",
  "records/nonceChooser.ts",
  "records/otherRecords.ts",
  "records/recordFile.ts",
  "records/stepSender.ts",
  "records/recordedSequencer.ts",
  "records/resumeCommand.ts",
  "records/settleSubmission.ts",
  "records/submission.ts",
  "store/fileStore.ts",
  "store/fileSystem.ts",
  "store/folderLock.ts",
  "store/userFile.ts",
  "store/userFolder.ts",
  "store/gitIgnore.ts",
  "store/journalFormat.ts",
  "store/tornWrite.ts",
  "terminal.ts",
  "transport/connectionReuse.ts",
  "transport/webSocketServer.ts",
]);
/** Import path of those modules in the package. */
const NODE_ENTRY = "exports/node.ts";

/** Folders that no page imports: the source of the WebAssembly, the command, and the projects that it writes. */
const OTHERS = /^(rules\/engine\/assembly|command|template|singlePlayerTemplate|realTimeTemplate)\//;

function sources(): string[] {
  const files = readdirSync(SDK, { recursive: true, encoding: "utf8" }).map((file) => file.replaceAll(sep, "/"));
  return files.filter((file) => file.endsWith(".ts") && !OTHERS.test(file)).sort();
}

/** Records imports of Node's modules, and leaves them out of the bundle. */
function nodeImports(found: string[]): Plugin {
  const names = builtinModules.map((name) => name.replaceAll("/", "\\/")).join("|");
  return {
    name: "node-imports",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: new RegExp(`^(node:.*|${names})$`) }, ({ path, importer }) => {
        found.push(`${path} in ${relative(SDK, importer)}`);
        return { path, namespace: "node-module" };
      });
      onLoad({ filter: /.*/, namespace: "node-module" }, () => ({ contents: "" }));
    },
  };
}

async function bundled(files: readonly string[]): Promise<{ nodeImports: string[]; bytes: number }> {
  const found: string[] = [];
  const contents = files.map((file) => `export * from ${JSON.stringify(join(SDK, file))};`).join("\n");
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: SDK },
    bundle: true,
    write: false,
    minify: true,
    platform: "browser",
    format: "esm",
    target: "es2022",
    plugins: [nodeImports(found)],
    logLevel: "silent",
  });
  return { nodeImports: found, bytes: outputFiles[0]?.contents.length ?? 0 };
}

describe("SDK: browser compatibility", () => {
  it("bundles for browsers without importing any Node.js built-in module [SDK-2]", async () => {
    const { nodeImports: found, bytes } = await bundled(
      sources().filter((file) => file !== NODE_ENTRY && !NODE_ONLY.has(file)),
    );
    expect(found).to.deep.equal([]);
    expect(bytes).to.be.greaterThan(0);
  });

  for (const file of NODE_ONLY) {
    it(`detects Node.js built-in imports in the Node-only file ${file}`, async () => {
      expect((await bundled([file])).nodeImports).not.to.deep.equal([]);
    });
  }

  it("uses no Node.js globals, such as process or Buffer, in files that browsers load [SDK-2]", () => {
    for (const file of sources()) {
      if (NODE_ONLY.has(file)) continue;
      const text = readFileSync(join(SDK, file), "utf8").replaceAll(/\/\*.*?\*\/|\/\/.*$/gms, "");
      expect(text, file).not.to.match(/\b(process|Buffer|__dirname|__filename|require)\b[.(]/);
    }
  });
});
