import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { getAddress, id } from "ethers";
import * as z from "zod";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { networkSettings } from "../../../deploy/networkFile";
import { formsOf } from "../../../protocol/input/typedValues";
import { configuredUses } from "../../../relayer/app/homeNetwork/configuredUses";
import { enrol } from "../../../relayer/app/init/enrol";
import { loadConfig } from "../../../relayer/app/loadConfig";
import { documentSchema } from "../../../relayer/config/configSchema";
import { readDeploymentFile } from "../../../relayer/config/deploymentFile";
import { portableConfig } from "../../../runtime/backup/portableConfig";
import { parseSettings } from "../../../runtime/config/settings";
import { readTemplate } from "../../../services/proxy/haproxyConfig";
import { siteSchema } from "../../../services/supervisor/config/siteSchema";
import { proxyReport } from "../../../services/supervisor/machineReport";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { errorOf } from "../../support/expectError";
import { savedForms } from "../../support/savedForms";
import { temporaryFolder } from "../../support/temporaryFolder";

const ADDRESS = getAddress(`0x${"ab".repeat(20)}`);
const HASH = id("block");

const SITE = `chains: [{ name: bsc, deployment: bsc.json, rpcUrls: [https://rpc.one.net] }]
sponsor: { sender: { keystore: sponsor.json } }
`;
const site = (lines: string, sequencer = "") =>
  parseSettings(siteSchema, `${SITE}sequencer:\n  sender: { keystore: sequencer.json }\n  ${sequencer}\n${lines}`);

describe("The values of a configuration file", () => {
  it("keeps text as it is written, whatever number it resembles", () => {
    for (const name of ["1.10", "007", "1e3", "0x1F", "0o17", "12345678901234567890", "no", "True", "2027-02-30"]) {
      expect(site(`name: ${name}`).name).to.equal(name);
    }
    expect(site("files: { denylist: [12, '3,2'] }").files.denylist).to.deep.equal(["12", "3,2"]);
  });

  it("accepts no-break spaces after a key and a list marker", () => {
    const pasted = "tokens:\n - symbol: A\n   decimals: 6\n   contracts: []".replaceAll(" ", "\u00a0");
    expect(site(pasted).tokens).to.deep.equal([{ symbol: "A", decimals: 6, contracts: [] }]);
  });

  it("reads each spelling of a boolean, with or without quotes", () => {
    const spellings = { True: true, yes: true, '"ON"': true, FALSE: false, "'no'": false, off: false, 0: false };
    for (const [text, value] of Object.entries(spellings)) {
      expect(site(`wagers: { enabled: ${text} }`).wagers.enabled, text).to.equal(value);
    }
  });

  it("reads numbers, amounts, durations, times and choices with the shared parsers", () => {
    const file = site(`
stake: 0.002 BNB
certifiedAbove: 1,234.5
pollMs: 1.5s
snapshotHours: 2d
logLevel: WARN
shopkeeper: ${ADDRESS.toLowerCase()}\u200b
web: { port: "8000" }
files:
  maxBytes: 2,000,000,000
tournaments: [{ game: 7, from: 2027-01-31 18:00 +08:00, minutes: 2h }]`);
    expect(file).to.deep.include({
      stake: 2n * 10n ** 15n,
      certifiedAbove: 12_345n * 10n ** 17n,
      pollMs: 1_500,
      snapshotHours: 48,
      logLevel: "warn",
      shopkeeper: ADDRESS,
      tournaments: [{ gameId: 7, from: 1_801_389_600, until: 1_801_396_800 }],
    });
    expect([file.web.port, file.files.maxBytes]).to.deep.equal([8_000, 2_000_000_000]);
  });

  it("reads YAML's exponents and hex numbers where a number is expected", () => {
    const file = site("stake: 1e-3\npollMs: 1e3\nweb: { port: 0x1F90 }");
    expect([file.stake, file.pollMs, file.web.port]).to.deep.equal([10n ** 15n, 1_000, 8_080]);
  });

  it("tells 0 from false, and keeps every digit of a wager", () => {
    const sequencerOf = (line: string) => site("", line).sequencer;
    expect(sequencerOf("gasMarginPercent: 0")).to.include({ gasMarginPercent: 0 });
    expect(sequencerOf("gasMarginPercent: 20%")).to.include({ gasMarginPercent: 20 });
    expect(sequencerOf("gasMarginPercent: off")).to.include({ gasMarginPercent: false });
    expect(sequencerOf("quotas: { sponsored: [1,2, 345] }")).to.deep.nested.include({
      "quotas.sponsored": [1, 2, 345],
    });
    expect(sequencerOf("fastStakes: [{ asset: 1, stake: 123456789.123456789 }]")).to.deep.include({
      fastStakes: [{ asset: 1, stake: 123_456_789_123_456_789n * 10n ** 9n }],
    });
  });

  it("rejects a value that is ambiguous or that YAML would change, and names its key and the cause", () => {
    const rejected: readonly (readonly [problem: string, line: string, ofSequencer?: string])[] = [
      ["stake: ambiguous", "stake: 1,000"],
      ["web.port: not a whole number", `web: { port: ${ADDRESS} }`],
      ["web.sockets: not a whole number", "web: { sockets: 0o1750 }"],
      ["web.sockets: ambiguous", "web: { sockets: 100,5 }"],
      ["files.maxBytes: ", "files: { maxBytes: 9007199254740993 }"],
      ["files.denylist.0: ambiguous", "files: { denylist: [3,2] }"],
      ["wagers.enabled: must be true or false", "wagers: { enabled: flase }"],
      ["directory: has no value", "directory: ~"],
      ["from: not a valid time", "tournaments: [{ game: 1, from: 2027-02-30T18:00:00Z, minutes: 5 }]"],
      ["shopkeeper: not an address. Its checksum", `shopkeeper: ${ADDRESS.replace("AB", "Ab")}`],
      ["quotas.sponsored.0: ambiguous", "", "quotas: { sponsored: [1,234] }"],
      ["fastStakes.0.stake: ambiguous", "", "fastStakes: [{ asset: 0, stake: 1,5 }]"],
      ["sequencer.batch.agems: no such key. Did you mean ageMs?", "", "batch: { agems: 100 }"],
      ["keeper.sender.keystor: no such key. Did you mean keystore?", "keeper: { sender: { keystor: a } }"],
    ];
    for (const [problem, line, ofSequencer] of rejected) {
      expect(() => site(line, ofSequencer)).to.throw(problem);
    }
  });

  it("has no object or record that accepts any key", () => {
    const looseIn = (schema: z.core.$ZodType, path: string): readonly string[] =>
      formsOf(schema).flatMap((form): readonly string[] => {
        if (form instanceof z.ZodArray) return looseIn(form.element, path);
        if (form instanceof z.ZodTuple) return form.def.items.flatMap((item) => looseIn(item, path));
        if (form instanceof z.ZodRecord) {
          const isLoose = z.safeParse(form.keyType, "typo").success || form.def.mode === "loose";
          return isLoose ? [path] : looseIn(form.valueType, path);
        }
        if (form instanceof z.ZodObject) {
          const inner = Object.entries(form.shape).flatMap(([key, each]) => looseIn(each, `${path}.${key}`));
          return form.def.catchall instanceof z.ZodNever ? inner : [path, ...inner];
        }
        return ["string", "number", "boolean", "enum", "literal"].includes(form._zod.def.type) ? [] : [path];
      });
    const nested = z.strictObject({ a: z.array(z.union([z.string(), z.object({})])).optional() });
    expect(looseIn(nested, "sample")).to.deep.equal(["sample.a"]);
    expect([...looseIn(documentSchema, "relayer"), ...looseIn(siteSchema, "site")]).to.deep.equal([]);
  });
});

describe("The files that an operator saves", () => {
  let folder: string;
  let relayer: string;
  before(() => {
    folder = temporaryFolder("saved-");
    relayer = `# 说明
operator: 运营者
chains:
  - name: bsc
    deployment: ${writeDeploymentFile(97, { ValidatorRegistry: ADDRESS })}
    rpcUrls: [https://rpc.one.net]
    votes: { trustedBlock: ${HASH} }
    payout: ${ADDRESS}
sender: { keystore: keys/sender.json }
`;
  });

  function saved(name: string, content: string | Buffer): string {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  }

  /** Returns the result of `read`, which must be the same for each form in which the text can be saved. */
  async function resultOf<Result>(
    name: string,
    text: string,
    read: (path: string) => Result,
  ): Promise<Awaited<Result>> {
    const expected = await read(saved(name, text));
    for (const [form, bytes] of Object.entries(savedForms(text))) {
      expect(await read(saved(name, bytes)), form).to.deep.equal(expected);
    }
    return expected;
  }

  it("reads relayer.yaml in each form, with an unquoted address and hash", async () => {
    const { operator, chains } = await resultOf("relayer.yaml", relayer, (path) => loadConfig(path, {}));
    expect(operator).to.equal("运营者");
    expect([chains[0]?.payout, chains[0]?.votes?.trustedBlock]).to.deep.equal([ADDRESS.toLowerCase(), HASH]);
    expect(await resultOf("relayer.yaml", relayer, () => configuredUses(folder))).to.have.length(1);
  });

  it("names the file and the line of a malformed value, a conflict and a value in another encoding", () => {
    const mistakes = [
      ["line 8: chains.0.payout: not an address", relayer.replace(ADDRESS, "0x12")],
      ["line 10: lanes.0.1: ", `${relayer}lanes: [[bsc, other]]`],
      ["line 2: (file): some characters", Buffer.from(relayer.replace(/#.*\n.*/, "\noperator: Müller"), "latin1")],
    ] as const;
    for (const [problem, content] of mistakes) {
      const path = saved("relayer.yaml", content);
      expect(() => loadConfig(path, {})).to.throw(`${path}, ${problem}`);
    }
  });

  it("gives machines the same hash of site.yaml for each form, and another one for another value", async () => {
    const hashOf = (path: string) => proxyReport(path, saved("secret", "ab".repeat(32))).shared["site.yaml"];
    const text = `${SITE}sequencer: https://layer2.one.net\nshopkeeper: 0x${"1".repeat(40)}\n`;
    const hash = await resultOf("site.yaml", text, hashOf);
    expect(hashOf(saved("site.yaml", text.replace("1\n", "2\n")))).not.to.equal(hash);
  });

  it("reads a deployment file in each form, and names the line of a conflict from a merge", async () => {
    const text = JSON.stringify(JSON.parse(readFileSync(writeDeploymentFile(97), "utf8")), undefined, 2);
    const read = async (path: string) => [
      readDeploymentFile(path, "deployment"),
      await fileDeploymentStore(path).load(),
    ];
    expect((await resultOf("bsc.json", text, read)).map((file) => file?.chainId)).to.deep.equal([97, 97]);
    const path = saved("bsc.json", text.replace("{\n", '{\n  "chainId": 56,\n'));
    expect(() => readDeploymentFile(path, "deployment")).to.throw(/line \d+: duplicate key/);
    expect((await errorOf(fileDeploymentStore(path).load(), Error)).message).to.match(/line \d+: duplicate key/);
  });

  it("reads and edits a network file in each form, without changing its other values or its comments", async () => {
    const text = "# 多签\nDEPLOYMENT_SALT: 1.10\nTREASURY:\nCORE_CAP: 017\nGENESIS_OPERATORS: []\n";
    const result = await resultOf("bsc.yaml", text, async (path) => {
      await enrol(path, "GENESIS_OPERATORS", ADDRESS);
      return [readFileSync(path, "utf8").includes("# 多签"), networkSettings("bsc", {}, folder).settings];
    });
    const settings = { DEPLOYMENT_SALT: "1.10", TREASURY: "", CORE_CAP: "017", GENESIS_OPERATORS: ADDRESS };
    expect(result).to.deep.equal([true, settings]);
  });

  it("does not edit a file whose comment is in another encoding", async () => {
    const bytes = Buffer.from("SEQUENCER:\n# Käse\n", "latin1");
    const path = saved("bsc.yaml", bytes);
    expect((await errorOf(enrol(path, "SEQUENCER", ADDRESS), Error)).message).to.match(/line 2: .* as UTF-8/);
    expect(readFileSync(path)).to.deep.equal(bytes);
  });

  it("keeps a file's bytes in a backup, or else the spelling of its values", async () => {
    for (const bytes of Object.values(savedForms("signer: { keystore: 007 }\n"))) {
      const { content, inputs } = portableConfig(saved("a.yaml", bytes));
      expect([content, inputs[0]?.path]).to.deep.equal([bytes, join(folder, "007")]);
    }
    const values = await resultOf("relayer.yaml", `${relayer}logLevel: Info\n`, (path) =>
      parseSettings(documentSchema, portableConfig(path).content.toString()),
    );
    expect(values.chains[0]).to.include({ payout: ADDRESS });
    expect(values.chains[0]?.deployment).to.match(/^external\//);
  });

  it("reads HAProxy's template in each form, and rejects a rule that did not decode", async () => {
    expect(await resultOf("haproxy.cfg", "global\n  daemon\n", readTemplate)).to.equal("global\n  daemon\n");
    const path = saved("haproxy.cfg", Buffer.from("global # Käse\n  description Käse", "latin1"));
    expect(() => readTemplate(path)).to.throw(/line 2: .* as UTF-8/);
  });
});
