import { readFile, readdir, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { Wallet, id } from "ethers";
import { EnvironmentReader, type Environment } from "../../deploy/parameters/environment";
import { NETWORK_KEYS, collectNetworkSettings, networkSettings } from "../../deploy/networkFile";
import { liveParameters, readLiveParameters } from "../../deploy/parameters";
import { Problems } from "../../deploy/parameters/problems";
import { thrownBy } from "../support/expectError";
import { temporaryFolder } from "../support/temporaryFolder";

const ROOT = resolve(__dirname, "../..");
const FILES = ["bsc", "bscTestnet"] as const;
const account = (name: string): string => new Wallet(id(name)).address;
const ACCOUNTS: Environment = {
  MULTISIG: account("multisig"),
  GUARDIAN: account("guardian"),
  SECURITY_COUNCIL: account("council"),
  GENESIS_OPERATORS: ["a", "b", "c", "d", "e"].map(account).join(","),
  CONTRIBUTORS: account("contributors"),
  ADVISORS: account("advisors"),
  INVESTORS: account("investors"),
  COS_START: "1800000000",
};
const GENESIS: Environment = {
  GENESIS_EPOCH: "3",
  GENESIS_VALID_UNTIL: "1800000000",
  GENESIS_SIGNERS: ["a", "b", "c", "d"].map(account).join(","),
};

/** The keys that the parameters of a live chain are read from. */
function keysOfParameters(): ReadonlySet<string> {
  const asked = new Set<string>();
  for (const environment of [ACCOUNTS, { ...ACCOUNTS, ...GENESIS, HOME_CHAIN: "false" }]) {
    const observed = new Proxy(environment, {
      get: (target, key: string) => {
        asked.add(key);
        return target[key];
      },
    });
    liveParameters("bscTestnet", 97n, observed);
  }
  return asked;
}

/** Keys that sources read by name. */
async function keysOfSources(): Promise<ReadonlySet<string>> {
  const read =
    /(?:process\.env\.|environment\.|_SETTING = "|read\s*\.(?:optional|parsed|required|address|addresses|integer|flag)\(\s*")([A-Z][A-Z0-9_]+)/g;
  const found = new Set<string>(["KEYSTORE", "SIGNER_RPC", "DEPLOYER_KEY"]);
  for (const folder of ["deploy", "tasks"]) {
    for (const file of await readdir(join(ROOT, folder), { recursive: true })) {
      if (!file.endsWith(".ts")) continue;
      for (const [, key] of (await readFile(join(ROOT, folder, file), "utf8")).matchAll(read)) found.add(key ?? "");
    }
  }
  for (const file of ["hardhat.config.ts", "runtime/installation.ts"]) {
    for (const [, key] of (await readFile(join(ROOT, file), "utf8")).matchAll(read)) found.add(key ?? "");
  }
  return found;
}

describe("Deployment settings", () => {
  it("documents in .env.example exactly the environment variables that the code reads", async () => {
    const documented = [...(await readFile(join(ROOT, ".env.example"), "utf8")).matchAll(/^([A-Z][A-Z0-9_]*)=/gm)];
    const read = new Set([...keysOfParameters(), ...(await keysOfSources())]);
    expect(documented.map(([, key]) => key)).to.have.members([...read]);
  });

  it("lists in NETWORK_KEYS exactly the keys that liveParameters reads", () => {
    expect(NETWORK_KEYS).to.have.members([...keysOfParameters()]);
  });

  for (const network of FILES) {
    it(`has a comment for each value in ${network}.yaml, and uses only default values except for the testnet's CELLULAR_PRICE`, async () => {
      const lines = (await readFile(join(ROOT, "deploy/networks", `${network}.yaml`), "utf8")).split("\n");
      for (const [index, line] of lines.entries()) {
        if (/^[A-Z]/.test(line)) expect(lines[index - 1], line).to.match(/^# \w/);
      }
      const { settings, overridden } = networkSettings(network, ACCOUNTS);
      expect(overridden.map(({ key }) => key)).to.have.members(Object.keys(ACCOUNTS));
      const usual = network === "bsc" ? ACCOUNTS : { ...ACCOUNTS, CELLULAR_PRICE: settings.CELLULAR_PRICE };
      const chainId = network === "bsc" ? 56n : 97n;
      expect(liveParameters(network, chainId, settings)).to.deep.equal(liveParameters(network, chainId, usual));
    });
  }

  it("selects no optional application on chain 56 unless APPS names one, whatever the network is called", () => {
    expect(liveParameters("bsc", 56n, networkSettings("bsc", ACCOUNTS).settings).apps).to.deep.equal({});
    expect(liveParameters("bsc", 56n, ACCOUNTS).apps).to.deep.equal({});
    expect(liveParameters("custom", 56n, { ...ACCOUNTS, HOME_CHAIN: "true" }).apps).to.deep.equal({});
    expect(liveParameters("bsc", 56n, { ...ACCOUNTS, APPS: "governance" }).apps).to.have.keys("governance");
    expect(liveParameters("bscTestnet", 97n, ACCOUNTS).apps).to.include.keys("governance", "world");
  });

  it("lets environment variables override the network's YAML file and reports each override, even if the file's value is empty", async () => {
    const folder = temporaryFolder("networks-");
    const file = join(folder, "bscTestnet.yaml");
    await writeFile(
      file,
      'MIN_SIGNERS: 4\nCORE_CAP: 7\nGENESIS_SIGNERS: [0x01, 0x02]\nTREASURY: ""\nADMISSION_BPS: 5\n',
    );
    const set = { MIN_SIGNERS: "5", GUARDIAN: "0x03", TREASURY: "0x04", ADMISSION_BPS: "5" };
    const environment = { ...set, CORE_CAP: " ", HOME: "/home" };
    expect(networkSettings("bscTestnet", environment, folder)).to.deep.equal({
      settings: { ...set, CORE_CAP: "7", GENESIS_SIGNERS: "0x01,0x02", HOME: "/home" },
      file,
      overridden: [
        { key: "MIN_SIGNERS", value: "5", inFile: "4" },
        { key: "GUARDIAN", value: "0x03", inFile: "" },
        { key: "TREASURY", value: "0x04", inFile: "" },
      ],
    });
    const none = networkSettings("custom", environment, folder);
    expect(none).to.deep.equal({ settings: environment, file: undefined, overridden: [] });
  });

  it("reads an empty APPS list in the network file as none", async () => {
    const folder = temporaryFolder("networks-");
    await writeFile(join(folder, "bsc.yaml"), "APPS: []");
    expect(networkSettings("bsc", {}, folder).settings.APPS).to.equal("none");
  });

  it("reports every unknown key and nested value of a network file, and does not call a nested value missing", async () => {
    const folder = temporaryFolder("networks-");
    await writeFile(join(folder, "bsc.yaml"), "MULTSIG: 1\nGUARDIAN: { a: b }\nLANE: 2\n");
    const problems = new Problems();
    const { settings } = networkSettings("bsc", { ...ACCOUNTS, GUARDIAN: "" }, folder, problems.unreadable);
    readLiveParameters("bsc", 56n, new EnvironmentReader(settings, problems.unreadable));
    expect(problems.lines.map((line) => line.split(":")[0])).to.deep.equal(["MULTSIG", "GUARDIAN", "LANE"]);
    expect(problems.lines[2]).to.contain("LANES").and.contain("bsc.yaml, line 3");
  });

  it("names the line of a value's problem, unless the value comes from the environment", () => {
    const problems = new Problems();
    collectNetworkSettings("bsc", { CORE_CAP: "many" }, problems);
    for (const key of ["MIN_SIGNERS", "CORE_CAP"]) problems.invalid(key, "is wrong.");
    expect(problems.lines[0]).to.match(/\(bsc\.yaml, line \d+\)$/);
    expect(problems.lines[1]).to.equal("CORE_CAP: is wrong.");
  });

  it("rejects a network file that has an unknown key or a nested value, or is not a YAML map", async () => {
    const folder = temporaryFolder("networks-");
    for (const content of ["DEPLOYER_KEY: 0x01", "MULTISIG: { a: b }", "- MULTISIG", "MULTISIG: [", ""]) {
      await writeFile(join(folder, "bsc.yaml"), content);
      expect(thrownBy(() => networkSettings("bsc", {}, folder)).message, content).to.contain("bsc.yaml");
    }
  });
});
