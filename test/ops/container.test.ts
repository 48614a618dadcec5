import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readFile } from "node:fs/promises";
import { expect } from "chai";
import { parse } from "yaml";
import { INCOMPLETE_MARKER } from "../../runtime/backup/keyFiles";
import { TARGETS } from "../../tools/build/targets.cjs";
import { temporaryFolder } from "../support/temporaryFolder";

/** Files that an operator creates, by the document. */
const OPERATORS_OWN = [
  "./relayer.yaml",
  "./relayer-api.yaml",
  "./site.yaml",
  "./alertmanager.yml",
  "./keys",
  "./keys/token-secret",
  "./data",
  "./data/site/proxy",
  "./deploy/deployments",
];
/** Each file with its document, and the ports that are open to others by the name of their service. */
const FILES = [
  { file: "compose.yaml", guide: "docs/guides/operate/containers.md", open: /^relayer\S* .*:7400$/ },
  { file: "compose.site.yaml", guide: "docs/guides/operate/containers.md", open: /^$/ },
];

interface Service {
  readonly image: string;
  readonly volumes?: readonly string[];
  readonly ports?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly stop_grace_period?: string;
  readonly read_only?: boolean;
  readonly build?: unknown;
  readonly network_mode?: string;
  readonly entrypoint?: readonly string[];
  readonly depends_on?: object;
  readonly command?: readonly string[];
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

describe("Dockerfile", () => {
  it("copies only paths that exist and that .dockerignore allows", async () => {
    const ignore = (await readFile(".dockerignore", "utf8")).split("\n");
    expect(ignore).to.include("*");
    for (const path of await copied()) {
      expect(existsSync(path), path).to.equal(true);
      expect(ignore, path).to.include(`!${path}`);
    }
  });

  it("copies every input of the programs and the web app into its build stage", async () => {
    const inputs = [...TARGETS.programs.inputs, ...TARGETS.web.inputs];
    expect(await copied()).to.include.members(inputs.filter((path) => !path.startsWith("node_modules/")));
  });

  it("copies only the build output into its final stage, and starts the bundled relayer", async () => {
    const finalStage = (await dockerfile()).split(/^FROM /m).at(-1);
    expect(finalStage?.match(/^COPY .*/gm)).to.deep.equal(["COPY --from=build /app ."]);
    expect(finalStage).to.contain('ENTRYPOINT ["node", "dist/bin/relayer.js"]');
  });

  it("fills the compile cache as the user that runs the programs, and then gives it to root", async () => {
    const finalStage = (await dockerfile()).split(/^FROM /m).at(-1);
    expect(finalStage).to.match(/^ENV NODE_COMPILE_CACHE=.*--reuid=node .*chown -R root:root .*^USER node$/ms);
  });

  it("runs as the unprivileged node user, on a pinned Node.js image whose major version CI tests", async () => {
    const text = await dockerfile();
    expect(text).to.match(/^USER node$/m);
    const [, major = ""] = /^FROM node:(\d+)\.\d+\.\d+-/m.exec(text) ?? [];
    expect(await readFile(".github/workflows/check.yml", "utf8")).to.contain(`, "${major}"`);
  });
});

describe("compose.yaml: keys", () => {
  it("mounts the folder of the keys only into a container without a network, on which the relayers wait", async () => {
    const { services } = await compose("compose.yaml");
    const mounting = (source: string): readonly Service[] =>
      Object.values(services).filter(({ volumes = [] }) => volumes.some((each) => each.startsWith(source)));
    expect(mounting("./keys")).to.deep.equal([services.keys]);
    expect(services.keys?.network_mode).to.equal("none");
    for (const name of ["relayer", "relayer-second"]) {
      expect(mounting("relayer-keys:")).to.include(services[name]);
      expect(services[name]?.depends_on).to.deep.include({ keys: { condition: "service_completed_successfully" } });
    }
  });

  it("copies every key except the owner's with its permissions, and deletes the copies of retired keys", async () => {
    const original = temporaryFolder("keys-");
    const copy = temporaryFolder("copy-");
    const kept = ["signer-2.json", "signer-2.password", "signer-2.network", "tls", "tls/client.key"];
    mkdirSync(join(original, "tls"));
    for (const name of ["owner.json", "owner.password", ...kept.filter((each) => each !== "tls")]) {
      writeFileSync(join(original, name), "", { mode: 0o600 });
    }
    writeFileSync(join(copy, "signer.json"), "");
    const { entrypoint = [] } = (await compose("compose.yaml")).services.keys ?? {};
    const [shell = "", ...args] = entrypoint.map((word) =>
      word.replaceAll("/config/keys", `"$COPY"`).replaceAll("/original", `"$ORIGINAL"`),
    );
    execFileSync(shell, args, { env: { ...process.env, COPY: copy, ORIGINAL: original } });
    expect(readdirSync(copy, { recursive: true })).to.have.members([...kept, INCOMPLETE_MARKER]);
    expect(statSync(join(copy, "signer-2.password")).mode).to.equal(statSync(join(original, "signer-2.password")).mode);
  });
});

describe("compose.site.yaml: networking", () => {
  it("uses host networking so that the proxy sees visitors' IP addresses, and binds the monitoring services to loopback", async () => {
    const { services } = await compose("compose.site.yaml");
    for (const [name, service] of Object.entries(services)) expect(service.network_mode, name).to.equal("host");
    expect(services.prometheus?.command).to.include("--web.listen-address=127.0.0.1:9090");
    expect(services.alertmanager?.command).to.include.members([
      "--web.listen-address=127.0.0.1:9093",
      "--cluster.listen-address=",
    ]);
    expect(services.grafana?.environment).to.include({ GF_SERVER_HTTP_ADDR: "127.0.0.1" });
  });
});

describe("compose.machines.yaml", () => {
  it("overrides only services of compose.site.yaml, uses only documented site variables, and gives the proxy only SITE_MACHINE", async () => {
    const { services } = await compose("compose.machines.yaml");
    const site = await compose("compose.site.yaml");
    expect(site.services).to.include.keys(Object.keys(services));
    const guide = await readFile("docs/guides/operate/several-machines.md", "utf8");
    for (const name of Object.keys(services.site?.environment ?? {})) expect(guide).to.include(`\`${name}\``);
    expect(services.proxy?.environment).to.have.all.keys("SITE_MACHINE");
  });
});

for (const { file, guide, open } of FILES) {
  describe(file, () => {
    const documented = (): Promise<string> => readFile(guide, "utf8");

    it("mounts only paths that exist in the repository or that the guide tells the operator to create", async () => {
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

    it("uses only environment variables that the guide documents, and has no default for any password", async () => {
      const { text } = await compose(file);
      const document = await documented();
      const variables = Array.from(text.matchAll(/\$\{(\w+)(:?[-?])?/g));
      expect(variables).not.to.be.empty;
      for (const [, name = "", otherwise] of variables) {
        expect(document, name).to.include(`\`${name}\``);
        if (name.includes("PASSWORD")) expect(otherwise, name).to.equal(":?");
      }
    });

    it("binds every port to loopback except the intended public ones", async () => {
      const { services } = await compose(file);
      for (const [name, { ports = [] }] of Object.entries(services)) {
        for (const port of ports) {
          if (!port.startsWith("127.0.0.1:")) expect(`${name} ${port}`).to.match(open);
        }
      }
    });

    it("runs the Alertmanager to which its Prometheus sends alerts", async () => {
      const { prometheus, alertmanager } = (await compose(file)).services;
      const [, name] = /--config\.file=\/etc\/prometheus\/(\S+)/.exec(prometheus?.command?.join(" ") ?? "") ?? [];
      const host = alertmanager?.network_mode === "host" ? "127.0.0.1" : "alertmanager";
      expect(alertmanager?.image).to.match(/^prom\/alertmanager:/);
      expect(parse(await readFile(`ops/prometheus/${name}`, "utf8"))).to.have.deep.property("alerting", {
        alertmanagers: [{ static_configs: [{ targets: [`${host}:9093`] }] }],
      });
    });

    it("pins every image to a version", async () => {
      const { services } = await compose(file);
      for (const [name, { image }] of Object.entries(services)) expect(image, name).to.match(/:\D*\d+\.\d+/);
    });

    it("gives the project's containers a read-only file system and a stop grace period longer than their drain time", async () => {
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
}
