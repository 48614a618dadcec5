import { existsSync } from "node:fs";
import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { parse } from "yaml";

/** Files that an operator creates, by the document. */
const OPERATORS_OWN = [
  "./relayer.yaml",
  "./relayer-api.yaml",
  "./site.yaml",
  "./keys",
  "./data",
  "./deploy/deployments",
];
/** Each file with its document, and the ports that are open to others by the name of their service. */
const FILES = [
  { file: "compose.yaml", guide: "docs/OPERATING.md", open: /^relayer\S* .*:7400$/ },
  { file: "compose.site.yaml", guide: "docs/launch.md", open: /^network (80:80|443:443)$/ },
];

interface Service {
  readonly image: string;
  readonly volumes?: readonly string[];
  readonly ports?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly stop_grace_period?: string;
  readonly read_only?: boolean;
  readonly build?: string;
}

async function compose(
  file: string,
): Promise<{ readonly text: string; readonly services: Readonly<Record<string, Service>> }> {
  const text = await readFile(file, "utf8");
  const { services } = parse(text, { merge: true }) as { readonly services: Readonly<Record<string, Service>> };
  return { text, services };
}

const dockerfile = (): Promise<string> => readFile("Dockerfile", "utf8");

/** Paths that the image copies, besides node_modules. */
async function copied(): Promise<readonly string[]> {
  const lines = (await dockerfile()).split("\n").filter((line) => /^COPY (?!--from)/.test(line));
  return lines.flatMap((line) => line.split(" ").slice(1, -1));
}

async function sources(folder: string): Promise<readonly string[]> {
  const found = await readdir(folder, { recursive: true });
  return found.filter((file) => file.endsWith(".ts")).map((file) => join(folder, file));
}

describe("Dockerfile", () => {
  it("copies what is there, and what .dockerignore lets through", async () => {
    const ignore = (await readFile(".dockerignore", "utf8")).split("\n");
    expect(ignore).to.include("*");
    for (const path of await copied()) {
      expect(existsSync(path), path).to.equal(true);
      expect(ignore, path).to.include(`!${path}`);
    }
  });

  it("has in it all that relayer and services import: production packages, and sources of the folders that are copied", async () => {
    const { dependencies, optionalDependencies } = JSON.parse(await readFile("package.json", "utf8")) as Readonly<
      Record<string, Readonly<Record<string, string>>>
    >;
    const installed = new Set(Object.keys({ ...dependencies, ...optionalDependencies }));
    const folders = (await copied()).filter((path) => !path.includes("."));
    const seen = new Set<string>();
    const visit = async (file: string): Promise<void> => {
      if (seen.has(file)) return;
      seen.add(file);
      const text = await readFile(file, "utf8");
      for (const [, , spec = ""] of text.matchAll(/\b(from |import\(|require\()"([^"]+)"/g)) {
        if (spec.startsWith(".")) {
          const target = join(file, "..", spec);
          expect(folders, `${file} imports ${spec}`).to.include(target.split("/")[0]);
          await visit(existsSync(`${target}.ts`) ? `${target}.ts` : join(target, "index.ts"));
        } else if (!spec.startsWith("node:")) {
          const name = spec.split("/").slice(0, spec.startsWith("@") ? 2 : 1);
          expect([...installed], `${file} imports ${spec}`).to.include(name.join("/"));
        }
      }
    };
    for (const file of [...(await sources("relayer")), ...(await sources("services"))]) await visit(file);
    expect(seen.size).to.be.greaterThan(100);
  });

  it("runs as nobody special, from an image of a long-term release that hosted CI tests", async () => {
    const text = await dockerfile();
    expect(text).to.match(/^USER node$/m);
    const [, major = ""] = /^ARG NODE_IMAGE=node:(\d+)\.\d+\.\d+-/m.exec(text) ?? [];
    expect(await readFile(".github/workflows/check.yml", "utf8")).to.contain(`, "${major}"`);
  });
});

for (const { file, guide, open } of FILES)
  describe(file, () => {
    const documented = async (): Promise<string> =>
      (await readFile(guide, "utf8")) + (await readFile("docs/OPERATING.md", "utf8"));

    it("mounts what is there, or what the operator is told to make", async () => {
      const { services } = await compose(file);
      const document = await documented();
      const mounted = Object.values(services).flatMap(({ volumes = [] }) =>
        volumes.map((each) => each.split(":")[0] ?? ""),
      );
      for (const path of mounted.filter((each) => each.startsWith("."))) {
        if (OPERATORS_OWN.includes(path)) expect(document, path).to.include(path.slice(2));
        else expect(existsSync(path), path).to.equal(true);
      }
    });

    it("names no variable that the document does not explain, and no password in place of a missing one", async () => {
      const { text } = await compose(file);
      const document = await documented();
      const variables = Array.from(text.matchAll(/\$\{(\w+)(:?[-?])?/g));
      expect(variables).not.to.be.empty;
      for (const [, name = "", otherwise] of variables) {
        expect(document, name).to.include(`\`${name}\``);
        if (name.includes("PASSWORD")) expect(otherwise, name).to.equal(":?");
      }
    });

    it("opens its public ports to others, and no other one", async () => {
      const { services } = await compose(file);
      for (const [name, { ports = [] }] of Object.entries(services)) {
        for (const port of ports) {
          if (!port.startsWith("127.0.0.1:")) expect(`${name} ${port}`).to.match(open);
        }
      }
    });

    it("pins every image to a version", async () => {
      const { services } = await compose(file);
      for (const [name, { image }] of Object.entries(services)) expect(image, name).to.match(/:\D*\d+\.\d+/);
    });

    it("gives our programs longer to end than it takes, and a disk that it cannot write besides its data", async () => {
      const [, drain = ""] = /DRAIN_MS = ([\d_]+)/.exec(await readFile("runtime/command.ts", "utf8")) ?? [];
      const { services } = await compose(file);
      const relayers = Object.entries(services).filter(([, { build }]) => build !== undefined);
      expect(relayers).not.to.be.empty;
      for (const [name, { stop_grace_period: grace = "", read_only: readOnly }] of relayers) {
        expect(1_000 * Number(grace.replace(/s$/, "")), name).to.be.greaterThan(Number(drain.replaceAll("_", "")));
        expect(readOnly, name).to.equal(true);
      }
    });
  });
