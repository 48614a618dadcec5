import { expect } from "chai";
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parse, stringify } from "yaml";
import { loadConfig, parseConfig } from "../../../relayer/app/loadConfig";
import type { RelayerConfig } from "../../../relayer/config/config";
import { RelayerError } from "../../../runtime/errors";
import { writeDeploymentFile } from "../../support/deploymentFile";

type Document = Record<string, unknown> & { chains: Record<string, unknown>[] };

const KEY = `0x${"11".repeat(32)}`;

const addressOf = (byte: string): string => `0x${byte.repeat(20)}`;
const HOME_CONTRACTS = {
  Gateway: { address: addressOf("AA"), block: 5 },
  Rollup: { address: addressOf("dd"), block: 7 },
  ValidatorRegistry: addressOf("01"),
  Liveness: addressOf("02"),
  StateChannels: addressOf("cc"),
  COSStaking: addressOf("03"),
};
const LEFT = writeDeploymentFile(31337);
const RIGHT = writeDeploymentFile(31338);
const HOME = writeDeploymentFile(31337, HOME_CONTRACTS);

/** Returns the path of a record after a change of its text. */
function spoiled(change: (text: string) => string): string {
  const path = writeDeploymentFile(31337);
  writeFileSync(path, change(readFileSync(path, "utf8")));
  return path;
}

const minimal = (): Document => ({
  operator: "one",
  chains: [
    { name: "left", deployment: LEFT, rpcUrls: ["http://127.0.0.1:8545"] },
    { name: "right", deployment: RIGHT, rpcUrls: ["http://127.0.0.1:8546"] },
  ],
  lanes: [["left", "right"]],
});

const NO_ROLES = {
  attestor: false,
  deliverer: false,
  watchtower: false,
  certifier: false,
  challenger: false,
  sequencer: false,
};

const NAMED = [
  { url: "https://rpc.one.net", operator: "one" },
  { url: "https://rpc.two.net", operator: "two" },
];

/** Makes the first chain a live network, with these endpoints. */
const live = (document: Document, endpoints: readonly unknown[] = NAMED, change: Record<string, unknown> = {}): void =>
  void Object.assign(document.chains[0]!, { deployment: writeDeploymentFile(9_700), rpcUrls: endpoints, ...change });

/** Changes a document that has everything a watchtower needs. */
const watch = (document: Document, change: Record<string, unknown>): void => {
  document.chains[0]!.deployment = HOME;
  Object.assign(document, { roles: { watchtower: true }, send: true, sender: { privateKey: KEY }, ...change });
};

/** Changes a document that has everything a challenger and a certifier need. */
const follow = (document: Document, change: Record<string, unknown>): void => {
  document.chains[0]!.deployment = HOME;
  const keys = { signer: { privateKey: KEY }, sender: { privateKey: KEY } };
  Object.assign(document, { roles: { certifier: true, challenger: true }, send: true, ...keys, ...change });
};

/** Changes a document that has everything a sequencer needs. */
const sequence = (document: Document, sequencer: Record<string, unknown>): void =>
  follow(document, { roles: { sequencer: true }, rollup: { sequencer } });

const remote = (rpc: unknown) => ({ rpc, address: addressOf("11") });

const parsed = (document: Document, environment = {}): RelayerConfig =>
  parseConfig(stringify(document), "/etc/relayer", environment);

function rejection(parse: () => unknown): readonly string[] {
  try {
    parse();
  } catch (error) {
    if (error instanceof RelayerError && error.code === "CONFIG_INVALID") {
      return error.context.problems as readonly string[];
    }
    throw error;
  }
  throw new Error("it was not refused");
}

describe("the default of submitEvidence", () => {
  const attestor = { attestor: true, certifier: false, challenger: false };
  const cases: readonly (readonly [submits: boolean, condition: string, change: Record<string, unknown>])[] = [
    [true, "an attestor delivers", { roles: { ...attestor, deliverer: true } }],
    [true, "a certifier sends", { roles: { certifier: true } }],
    [true, "an attestor is a watchtower", { roles: { ...attestor, watchtower: true } }],
    [false, "the operator has turned it off", { submitEvidence: false }],
    [false, "a validator does not send", { roles: { attestor: true, deliverer: true }, send: false }],
    [false, "a validator has no role that sends", { roles: attestor }],
    [false, "a certifier has no sender", { roles: { certifier: true }, sender: undefined }],
    [false, "a deliverer has a signer that no role opens", { roles: { deliverer: true, challenger: true } }],
    [false, "a validator lacks the home chain", { roles: { attestor: true, deliverer: true }, ...minimal() }],
    [true, "the operator has turned it on for a deliverer", { roles: { deliverer: true }, submitEvidence: true }],
  ];
  for (const [submits, condition, change] of cases) {
    it(`is ${submits} if ${condition}`, () => {
      const document = minimal();
      follow(document, change);
      expect(parsed(document).submitEvidence).to.equal(submits);
    });
  }
});

describe("relayer configuration", () => {
  /** The rejected key, the condition for the title, and the change to the minimal document that makes it invalid. */
  const rejected: readonly (readonly [key: string, condition: string, spoil: (document: Document) => void])[] = [
    ["operator", "it is missing", (document) => delete document.operator],
    [
      "operatr",
      "it is an unknown key",
      (document) => {
        document.operatr = "x";
      },
    ],
    [
      "roles.atestor",
      "it is an unknown role",
      (document) => {
        document.roles = { atestor: true };
      },
    ],
    [
      "send",
      "it is not a boolean",
      (document) => {
        document.send = "yes please";
      },
    ],
    ["send", "it is false while the watchtower role is enabled", (document) => watch(document, { send: false })],
    [
      "api.channels",
      "it is enabled together with the watchtower role",
      (document) => watch(document, { api: { channels: true } }),
    ],
    [
      "chains",
      "api.channels is enabled but no chain has a StateChannels contract",
      (document) => {
        document.api = { channels: true };
      },
    ],
    [
      "sender",
      "it is missing while the watchtower role is enabled",
      (document) => watch(document, { sender: undefined }),
    ],
    [
      "chains",
      "the watchtower role is enabled but no chain has a StateChannels contract",
      (document) => watch(document, { chains: minimal().chains }),
    ],
    [
      "rollup.cacheMegabytes",
      "it is below the minimum",
      (document) => follow(document, { rollup: { cacheMegabytes: 127 } }),
    ],
    ["rollup.sequencer.mode", "it is an unknown mode", (document) => sequence(document, { mode: "blob" })],
    ["rollup.sequencer.quotas.free", "it is an unknown key", (document) => sequence(document, { quotas: { free: 2 } })],
    [
      "rollup.sequencer.gasMarginPercent",
      "it is not a number",
      (document) => sequence(document, { gasMarginPercent: true }),
    ],
    [
      "rollup.sequencer.quotas.signerPercent",
      "it is zero",
      (document) => sequence(document, { quotas: { signerPercent: 0 } }),
    ],
    [
      "rollup.sequencer.fastStakes.0.stake",
      "it is negative",
      (document) => sequence(document, { fastStakes: [{ asset: 0, stake: -1 }] }),
    ],
    [
      "rollup",
      "the challenger role is enabled but no chain has a Rollup contract",
      (document) => follow(document, { chains: minimal().chains, roles: { challenger: true } }),
    ],
    [
      "rollup",
      "the certifier role is enabled but no chain has a Rollup contract",
      (document) => follow(document, { chains: minimal().chains, roles: { certifier: true } }),
    ],
    [
      "signer",
      "it is missing while the certifier role is enabled",
      (document) => follow(document, { signer: undefined }),
    ],
    [
      "sender",
      "it is missing while the challenger role is enabled",
      (document) => follow(document, { sender: undefined }),
    ],
    ["send", "it is false while the challenger role is enabled", (document) => follow(document, { send: false })],
    [
      "send",
      "it is false while submitEvidence is enabled",
      (document) => follow(document, { submitEvidence: true, roles: { certifier: true }, send: false }),
    ],
    [
      "sender",
      "it is missing while submitEvidence is enabled",
      (document) => follow(document, { submitEvidence: true, roles: { certifier: true }, sender: undefined }),
    ],
    [
      "roles",
      "submitEvidence is enabled without any role",
      (document) => follow(document, { submitEvidence: true, roles: {} }),
    ],
    [
      "chains",
      "submitEvidence is enabled but no chain has a ValidatorRegistry contract",
      (document) => follow(document, { submitEvidence: true, roles: { deliverer: true }, ...minimal() }),
    ],
    [
      "signer.rpc",
      "the remote signer's URL uses plain HTTP with a public host",
      (document) => {
        document.signer = remote("http://signer.example.net");
      },
    ],
    [
      "signer.tls",
      "a client certificate has no key",
      (document) => {
        document.signer = { ...remote("https://signer.net"), tls: { certificateFile: "client.crt" } };
      },
    ],
    [
      "sender.tls",
      "one of the remote signer's URLs uses plain HTTP",
      (document) => {
        document.sender = { ...remote({ 31337: "https://a.net", 31338: "http://10.0.0.5" }), tls: { caFile: "a.crt" } };
      },
    ],
    [
      "signer.address",
      "it is missing for a remote signer",
      (document) => {
        document.signer = { rpc: "https://signer.net" };
      },
    ],
    [
      "sender.rpc",
      "one of the chains has no remote signer URL",
      (document) => {
        document.sender = remote({ 31337: "http://10.0.0.5:8550" });
      },
    ],
    [
      "sender.rpc.31338",
      "that chain's remote signer URL uses plain HTTP with a public host",
      (document) => {
        document.sender = remote({ 31337: "https://a.net", 31338: "http://a.net" });
      },
    ],
    [
      "nextSigner",
      "it is set without signer",
      (document) => {
        document.nextSigner = remote("https://signer.net");
      },
    ],
    ["chains", "it is not a list", (document) => Object.assign(document, { chains: "none" })],
    [
      "chains.0.endpoint",
      "it is an unknown key",
      (document) => {
        document.chains[0]!.endpoint = "http://127.0.0.1";
      },
    ],
    [
      "chains.0.rpcUrls",
      "the list is empty",
      (document) => {
        document.chains[0]!.rpcUrls = [];
      },
    ],
    [
      "chains.0.rpcUrls.0",
      "it is a WebSocket URL",
      (document) => {
        document.chains[0]!.rpcUrls = ["ws://127.0.0.1"];
      },
    ],
    [
      "chains.0.rpcUrls",
      "a URL is listed twice",
      (document) => {
        document.chains[0]!.rpcUrls = ["http://a.b", "http://a.b"];
      },
    ],
    [
      "chains.0.quorum",
      "it exceeds the number of RPC URLs",
      (document) => {
        document.chains[0]!.quorum = 2;
      },
    ],
    [
      "chains.0.rpcUrls.0",
      "a public chain's URL is a plain string without its RPC provider",
      (document) => live(document, ["https://rpc.one.net", NAMED[1]]),
    ],
    [
      "chains.0.rpcUrls.0.operator",
      "it is missing",
      (document) => live(document, [{ url: "https://rpc.one.net" }, NAMED[1]]),
    ],
    [
      "chains.0.rpcUrls.0.operator",
      "it contains capital letters and a space",
      (document) => live(document, [{ ...NAMED[0], operator: "One Ltd" }, NAMED[1]]),
    ],
    ["chains.0.rpcUrls", "a public chain has only one third-party RPC URL", (document) => live(document, [NAMED[0]])],
    [
      "chains.0.rpcUrls",
      "all of a public chain's URLs belong to one RPC provider",
      (document) => live(document, [NAMED[0], { ...NAMED[1], operator: "one" }]),
    ],
    [
      "chains.0.rpcUrls.1",
      "the same host is listed under two RPC providers",
      (document) => live(document, [NAMED[0], { ...NAMED[1], url: "https://rpc.one.net/b" }]),
    ],
    [
      "chains.0.rpcUrls.0",
      "the URL has a placeholder .example host",
      (document) => live(document, [{ ...NAMED[0], url: "https://a.example/b" }, NAMED[1]]),
    ],
    [
      "chains.0.rpcUrls.1",
      "the URL still contains a <key> placeholder",
      (document) => live(document, [NAMED[0], { ...NAMED[1], url: "https://c.net/<key>" }]),
    ],
    [
      "chains.0.quorum",
      "it is 1 on a public chain with two third-party RPC providers",
      (document) => live(document, NAMED, { quorum: 1 }),
    ],
    [
      "chains.0.quorum",
      "it is 3 but the three URLs belong to only two RPC providers",
      (document) => live(document, [...NAMED, { ...NAMED[1], url: "http://c.d" }], { quorum: 3 }),
    ],
    [
      "chains.0.quorum",
      "it is 1 on a public chain with a self-hosted node and a third-party RPC provider",
      (document) => live(document, [NAMED[0], { ...NAMED[1], own: true }], { quorum: 1 }),
    ],
    [
      "chains.0.finality",
      "it is an unknown value",
      (document) => {
        document.chains[0]!.finality = "soon";
      },
    ],
    [
      "chains.0.gateway",
      "the address is set in the configuration instead of the deployment file",
      (document) => {
        document.chains[0]!.gateway = addressOf("aa");
      },
    ],
    ["chains.0.deployment", "it is missing", (document) => delete document.chains[0]!.deployment],
    [
      "chains.0.deployment",
      "the deployment file does not exist",
      (document) => {
        document.chains[0]!.deployment = "missing.json";
      },
    ],
    [
      "chains.0.deployment",
      "the deployment file is not valid JSON",
      ({ chains }) => {
        chains[0]!.deployment = spoiled((text) => text.slice(9));
      },
    ],
    [
      "chains.0.deployment",
      "the deployment file has no Gateway contract",
      ({ chains }) => {
        chains[0]!.deployment = spoiled((text) => text.replace("Gateway", "A"));
      },
    ],
    [
      "chains.0.deployment",
      "the deployment file shows that the admin roles were not handed over",
      ({ chains }) => {
        chains[0]!.deployment = spoiled((text) => text.replace("true", "false"));
      },
    ],
    [
      "chains.0.payout",
      "the address has no 0x prefix",
      (document) => {
        document.chains[0]!.payout = "ab".repeat(20);
      },
    ],
    [
      "chains.0.pollMs",
      "it is below the minimum",
      (document) => {
        document.chains[0]!.pollMs = 1;
      },
    ],
    [
      "chains.0.maxGasPriceGwei",
      "it is zero",
      (document) => {
        document.chains[0]!.maxGasPriceGwei = 0;
      },
    ],
    [
      "chains.0.minGasPriceGwei",
      "it is zero",
      (document) => {
        document.chains[0]!.minGasPriceGwei = 0;
      },
    ],
    [
      "chains.0.maxGasPriceGwei",
      "it is only 20% above minGasPriceGwei",
      (document) => Object.assign(document.chains[0]!, { minGasPriceGwei: 1, maxGasPriceGwei: 1.2 }),
    ],
    [
      "chains.0.maxGasPriceGwei",
      "it leaves no room for fee increases above BSC's default minimum gas price",
      (document) => live(document, NAMED, { deployment: writeDeploymentFile(56), maxGasPriceGwei: 0.05 }),
    ],
    [
      "chains.0.maxBlobGasPriceGwei",
      "it is zero",
      (document) => {
        document.chains[0]!.maxBlobGasPriceGwei = 0;
      },
    ],
    [
      "chains.2.name",
      "another chain has the same name",
      (document) => document.chains.push({ ...document.chains[0], deployment: writeDeploymentFile(31339) }),
    ],
    [
      "chains.1.deployment",
      "another deployment file has the same chain ID",
      (document) => {
        document.chains[1]!.deployment = LEFT;
      },
    ],
    [
      "chains",
      "two deployment files contain a ValidatorRegistry contract",
      (document) =>
        [31337, 31338].forEach((id, at) => {
          document.chains[at]!.deployment = writeDeploymentFile(id, HOME_CONTRACTS);
        }),
    ],
    [
      "lanes",
      "the list is empty while the deliverer role is enabled",
      (document) => Object.assign(document, { lanes: [], roles: { deliverer: true } }),
    ],
    [
      "lanes.0.1",
      "it refers to a chain that is not configured",
      (document) => {
        document.lanes = [["left", "nowhere"]];
      },
    ],
    [
      "lanes.0",
      "the lane connects a chain to itself",
      (document) => {
        document.lanes = [["left", "left"]];
      },
    ],
    [
      "lanes.1",
      "the same pair of chains is already listed in reverse order",
      (document) => {
        document.lanes = [
          ["left", "right"],
          ["right", "left"],
        ];
      },
    ],
    [
      "signer",
      "it is missing while the attestor role is enabled",
      (document) => {
        document.roles = { attestor: true };
      },
    ],
    [
      "sender",
      "it is missing while the deliverer role is enabled",
      (document) => {
        document.roles = { deliverer: true };
        document.send = true;
      },
    ],
    [
      "signer.privateKey",
      "it is too short",
      (document) => {
        document.signer = { privateKey: "0x12" };
      },
    ],
    [
      "store",
      "it specifies an unsupported database",
      (document) => {
        document.store = { mysql: "x" };
      },
    ],
    [
      "store.postgres",
      "it is not a PostgreSQL URL",
      (document) => {
        document.store = { postgres: "mysql://x" };
      },
    ],
    [
      "api.port",
      "it is above 65535",
      (document) => {
        document.api = { port: 70_000 };
      },
    ],
    [
      "peers.static.0",
      "it is not a URL",
      (document) => {
        document.peers = { static: ["nonsense"] };
      },
    ],
    [
      "peers.fromRegistry",
      "it is enabled but no chain has a ValidatorRegistry contract",
      (document) => {
        document.peers = { fromRegistry: true };
      },
    ],
    [
      "logLevel",
      "it is an unknown level",
      (document) => {
        document.logLevel = "loud";
      },
    ],
  ];
  for (const [key, condition, spoil] of rejected) {
    it(`reports one error for the setting "${key}" if ${condition}`, () => {
      const document = minimal();
      spoil(document);
      const problems = rejection(() => parsed(document));
      expect(problems).to.have.length(1);
      expect(problems[0]?.split(": ")[0]).to.equal(key);
      expect(problems[0]?.length).to.be.greaterThan(key.length + 10);
    });
  }

  it("reports all invalid keys at once", () => {
    const document = { ...minimal(), logLevel: "loud", operator: "", color: "blue" };
    const keys = rejection(() => parsed(document)).map((problem) => problem.split(": ")[0]);
    expect(keys).to.have.members(["logLevel", "operator", "color"]);
  });

  for (const chainId of [56, 97, 1, 31336, 31400]) {
    it(`rejects a plaintext private key if a configured chain has the non-local ID ${chainId}`, () => {
      const document: Document = { ...minimal(), signer: { privateKey: KEY }, sender: { privateKey: KEY } };
      Object.assign(document.chains[1]!, { deployment: writeDeploymentFile(chainId), rpcUrls: NAMED });
      const keys = rejection(() => parsed(document)).map((problem) => problem.split(": ")[0]);
      expect(keys).to.deep.equal(["signer.privateKey", "sender.privateKey"]);
    });
  }

  it('rejects the finality setting "latest" on a public chain', () => {
    const document = minimal();
    document.chains[0]!.finality = "latest";
    expect(parsed(document).chains[0]?.finality).to.equal("latest");
    live(document);
    expect(rejection(() => parsed(document))[0]).to.match(/^chains\.0\.finality: /);
  });

  it("rejects invalid YAML, an empty file and a missing file", () => {
    expect(rejection(() => parseConfig("a: [", "/"))[0]).to.match(/^\(file\): not YAML/);
    expect(rejection(() => loadConfig("/nowhere/relayer.yaml", {}))[0]).to.match(/cannot be read/);
    expect(rejection(() => parseConfig("", "/"))).not.to.be.empty;
  });

  it("rejects a DATABASE_URL that is not a PostgreSQL URL", () => {
    expect(rejection(() => parsed(minimal(), { DATABASE_URL: "mysql://a" }))[0]).to.match(/^DATABASE_URL: /);
  });

  it("applies defaults for omitted keys, with all roles and transaction sending disabled", () => {
    const config = parsed(minimal());
    expect(config.roles).to.deep.equal(NO_ROLES);
    expect(config.send).to.equal(false);
    expect(config.store).to.deep.equal({ sqlite: resolve("/etc/relayer/relayer.sqlite") });
    expect(config.chains[0]).to.deep.include({ chainId: 31337n, quorum: 1, finality: "finalized", startBlock: 0n });
    expect(config.api.host).to.equal("127.0.0.1");
  });

  it("reads the chain ID, contract addresses and start block from a deployment file relative to the configuration file", () => {
    const chains = [{ name: "home", deployment: "record.json", rpcUrls: ["http://127.0.0.1:8545"] }];
    expect(parseConfig(stringify({ operator: "one", chains }), dirname(HOME)).chains[0]).to.deep.include({
      chainId: 31337n,
      gateway: addressOf("aa"),
      startBlock: 5n,
      registry: addressOf("01"),
      liveness: addressOf("02"),
      stateChannels: addressOf("cc"),
    });
  });

  it("enables the certifier and challenger roles by default for an attestor, even if only the home chain is configured", () => {
    const rolesOf = (roles: object, send = true): readonly string[] => {
      const document = minimal();
      follow(document, { chains: document.chains.slice(0, 1), lanes: undefined, roles, send });
      return Object.entries(parsed(document).roles).flatMap(([role, on]) => (on ? [role] : []));
    };
    expect(rolesOf({ attestor: true, deliverer: true })).to.have.members([
      "attestor",
      "deliverer",
      "certifier",
      "challenger",
    ]);
    expect(rolesOf({ attestor: true }, false)).to.have.members(["attestor", "certifier"]);
    expect(rolesOf({ attestor: true, certifier: false, challenger: false })).to.deep.equal(["attestor"]);
    expect(rolesOf({ sequencer: true })).to.deep.equal(["sequencer"]);
  });

  it("creates lanes between the home chain and every other chain unless lanes are listed", () => {
    const document = minimal();
    document.chains.unshift({ ...document.chains[0], name: "third", deployment: writeDeploymentFile(31339) });
    document.chains[1]!.deployment = HOME;
    const targets = (lanes: unknown) => parsed({ ...document, lanes }).lanes.map(({ targetChainId }) => targetChainId);
    expect(targets(undefined)).to.deep.equal([31339n, 31337n, 31338n, 31337n]);
    expect(targets([["left", "right"]])).to.deep.equal([31338n, 31337n]);
  });

  it("accepts a challenger-only relayer with one chain and no lanes", () => {
    const document = minimal();
    const roles = { challenger: true };
    follow(document, { chains: document.chains.slice(0, 1), lanes: undefined, signer: undefined, roles });
    const { rollup, lanes } = parsed(document);
    expect(lanes).to.deep.equal([]);
    expect(rollup).to.deep.equal({
      chainId: 31_337n,
      address: addressOf("dd"),
      startBlock: 7n,
      pollMs: 2_000,
      directory: resolve("/etc/relayer/data/rollup"),
      cacheMegabytes: 512,
      snapshots: resolve("/etc/relayer/data/snapshots"),
      snapshotHours: 24,
      peers: [],
      payout: undefined,
      freeze: true,
    });
  });

  it("gives a sequencer default quotas, and parses its wager caps for tables with short turns (fastStakes) as whole-token amounts", () => {
    const sequencerOf = (given: Record<string, unknown>) => {
      const document = minimal();
      sequence(document, given);
      return parsed(document).rollup?.sequencer;
    };
    expect(sequencerOf({})).to.deep.include({
      quotas: { signerPercent: 2, ipPercent: 25, burstSeconds: 10, dailyGas: 1e10, sponsored: new Set() },
      fastStakes: new Map([[0, 10n ** 16n]]),
      staking: addressOf("03"),
    });
    const given = sequencerOf({ quotas: { sponsored: [3] }, fastStakes: [{ asset: 2, stake: 0.07 }] });
    expect([given?.quotas.sponsored, given?.fastStakes]).to.deep.equal([
      new Set([3n]),
      new Map([[2, 7n * 10n ** 16n]]),
    ]);
  });

  it("accepts the watchtower role if sending is enabled and a sender key is set", () => {
    const document = minimal();
    watch(document, {});
    const { roles, chains } = parsed(document);
    expect(roles).to.deep.equal({ ...NO_ROLES, watchtower: true });
    expect(chains.map(({ stateChannels }) => stateChannels)).to.deep.equal([`0x${"cc".repeat(20)}`, undefined]);
  });

  it("accepts a process without roles or keys that only receives channel states for a separate watchtower", () => {
    const document = minimal();
    document.chains[0]!.deployment = HOME;
    Object.assign(document, { store: { postgres: "postgres://127.0.0.1/relayer" }, api: { channels: true } });
    const { roles, api, signer, sender } = parsed(document);
    expect([roles, signer, sender]).to.deep.equal([NO_ROLES, undefined, undefined]);
    expect(api.channels).to.equal(true);
    expect(parsed(minimal()).api.channels).to.equal(false);
  });

  it("expands a chain pair into two lanes, and defaults the RPC quorum to a majority of the endpoints", () => {
    const document = minimal();
    document.chains[0]!.rpcUrls = ["http://a.b", "http://c.d", "http://e.f", "http://g.h"];
    const config = parsed(document);
    expect(config.chains[0]?.quorum).to.equal(3);
    expect(config.lanes.map((lane) => [lane.sourceChainId, lane.targetChainId])).to.deep.equal([
      [31337n, 31338n],
      [31338n, 31337n],
    ]);
  });

  it("defaults the min gas price to 0.1 gwei on BSC testnet, and uses minGasPriceGwei if it is set", () => {
    const document = minimal();
    live(document, NAMED, { deployment: writeDeploymentFile(97) });
    document.chains[1]!.minGasPriceGwei = "0.2";
    expect(parsed(document).chains.map(({ minGasPrice }) => minGasPrice)).to.deep.equal([100_000_000n, 200_000_000n]);
    document.chains[0]!.minGasPriceGwei = 0.3;
    expect(parsed(document).chains[0]?.minGasPrice).to.equal(300_000_000n);
  });

  it("lets acknowledgments wait a minute on a live chain and 250 ms on a local one, unless ackDelayMs is set", () => {
    const document = minimal();
    live(document, NAMED, { deployment: writeDeploymentFile(97) });
    expect(parsed(document).chains.map(({ ackDelayMs }) => ackDelayMs)).to.deep.equal([60_000, 250]);
    document.chains[0]!.ackDelayMs = 0;
    expect(parsed(document).chains[0]?.ackDelayMs).to.equal(0);
  });

  it("computes the RPC quorum from the number of providers, not the number of URLs", () => {
    const document = minimal();
    const third = { url: "https://other.two.net", operator: "two" };
    live(document, [...NAMED, third]);
    expect(parsed(document).chains[0]).to.deep.include({
      endpoints: [...NAMED, third].map((each) => ({ ...each, own: false })),
      quorum: 2,
    });
  });

  it("accepts a single RPC endpoint for a live chain if it is the operator's own node", () => {
    const document = minimal();
    live(document, [{ url: "http://10.0.0.7:8545", operator: "one", own: true }]);
    expect(parsed(document).chains[0]?.quorum).to.equal(1);
  });

  it("defaults the store to the sequencer's PostgreSQL database, but requires an explicit store if other roles are enabled", () => {
    const log = "postgres://127.0.0.1/log";
    const other = "postgres://127.0.0.1/other";
    const shared = (changes: object = {}, postgres = log): Document => ({
      operator: "one",
      roles: { sequencer: true },
      send: true,
      sender: { privateKey: KEY },
      chains: [{ name: "home", deployment: HOME, rpcUrls: ["http://127.0.0.1:8545"] }],
      rollup: { sequencer: { postgres } },
      ...changes,
    });
    const roles = { sequencer: true, challenger: true };
    expect(parsed(shared()).store).to.deep.equal({ postgres: log });
    expect(parsed(shared({ roles, store: { postgres: other } })).store).to.deep.equal({ postgres: other });
    expect(rejection(() => parsed(shared({ roles })))[0]).to.match(/^store: /);
    expect(rejection(() => parsed(shared({}, "mysql://a")))[0]).to.match(/^sequencer.postgres: /);
  });

  it("reads the database URL and the keystore password file from environment variables", () => {
    const document = {
      ...minimal(),
      signer: { keystore: "signer.json" },
      sender: { keystore: resolve("/a/sender.json") },
    };
    const config = parsed(document, {
      DATABASE_URL: "postgres://user:secret@127.0.0.1/db",
      RELAYER_SIGNER_PASSWORD_FILE: "signer.password",
    });
    expect(config.store).to.deep.equal({ postgres: "postgres://user:secret@127.0.0.1/db" });
    expect(config.signer).to.deep.equal({
      keystore: resolve("/etc/relayer/signer.json"),
      passwordFile: resolve("/etc/relayer/signer.password"),
    });
    expect(config.sender).to.deep.equal({ keystore: resolve("/a/sender.json"), passwordFile: undefined });
  });

  it("returns a deeply frozen object", () => {
    const config = parsed(minimal());
    expect(Object.isFrozen(config)).to.equal(true);
    expect(Object.isFrozen(config.chains[0]?.endpoints)).to.equal(true);
  });

  it("accepts config.example.yaml once its placeholder RPC URLs are filled in", () => {
    const text = readFileSync(join(__dirname, "../../../relayer/config.example.yaml"), "utf8")
      .replace("deploy/deployments/bsc.json", writeDeploymentFile(56, HOME_CONTRACTS))
      .replace("deploy/deployments/custom.json", writeDeploymentFile(9_700));
    const rejected = rejection(() => parseConfig(text, "/etc/relayer")).map((problem) => problem.split(": ")[0]);
    expect(rejected).to.deep.equal([0, 1].flatMap((chain) => [0, 1].map((at) => `chains.${chain}.rpcUrls.${at}`)));
    const filled = text.replaceAll("<key>", "0123abcd").replaceAll(".example,", ".net,");
    const config = parseConfig(filled, "/etc/relayer");
    expect(config.send).to.equal(false);
    expect(config.lanes).to.have.length(2);
    expect(Object.keys(parse(text) as object)).to.include.members(["operator", "roles", "send", "chains"]);
  });
});
