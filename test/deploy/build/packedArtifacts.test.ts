import { appendFileSync, mkdirSync, truncateSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { settingsOf } from "../../../tools/compiler/settings";
import type { Compilation } from "../../../deploy/build/compilation";
import {
  CONTRACT_NAMES,
  buildArtifacts,
  sourceOf,
  type ArtifactSource,
  type ContractArtifact,
} from "../../../deploy/contracts";
import {
  PACKED_BUILD,
  packBuild,
  packedArtifacts,
  presentArtifacts,
  readPacked,
  writePacked,
} from "../../../deploy/build/packedArtifacts";
import { scaled } from "../../support/operationCount";
import { temporaryFolder } from "../../support/temporaryFolder";

const OWN = "contracts/token/Vault.sol";
const LIBRARY = "@openzeppelin/contracts/access/Ownable.sol";
const SOURCES: Readonly<Record<string, string>> = { [OWN]: "contract Vault {}", [LIBRARY]: "contract Ownable {}" };

const artifactOf = (name: string): ContractArtifact => ({
  abi: [{ type: "error", name, inputs: [] }],
  bytecode: `0x60${name.length}`,
  deployedBytecode: "0x60",
});
const fakeArtifacts: ArtifactSource = (name) => Promise.resolve(artifactOf(sourceOf(name)));
const fakeCompilation: Compilation = {
  qualifiedName: "fake.sol:Fake",
  abi: [],
  compiler: "0.8.30",
  deployedBytecode: "0x60",
  immutables: [],
  input: {
    language: "Solidity",
    sources: Object.fromEntries(Object.entries(SOURCES).map(([name, content]) => [name, { content }])),
    settings: {},
  },
};

/** A repository with two sources, and a packed build that was made from them. */
async function repository(): Promise<string> {
  const root = temporaryFolder("packed-");
  const write = (path: string, content: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  };
  write(OWN, SOURCES[OWN] as string);
  write(`node_modules/${LIBRARY}`, SOURCES[LIBRARY] as string);
  write("contracts/mocks/Mock.sol", "contract Mock {}");
  mkdirSync(join(root, dirname(PACKED_BUILD)), { recursive: true });
  await writePacked(await packBuild(fakeArtifacts, () => Promise.resolve(fakeCompilation)), root);
  return root;
}

const reasonOf = async (root: string, settings = settingsOf): Promise<string | undefined> => {
  const packed = await packedArtifacts(root, settings);
  return packed.kind === "stale" ? packed.reason : undefined;
};

describe("packedArtifacts: prebuilt contract artifacts", () => {
  let root: string;

  beforeEach(async () => {
    root = await repository();
  });

  it("returns every contract as compiled if no source has changed", async () => {
    const packed = await packedArtifacts(root);
    if (packed.kind === "stale") throw new Error(packed.reason);
    for (const name of CONTRACT_NAMES) {
      expect(await packed.artifacts(name)).to.deep.include(artifactOf(sourceOf(name)));
    }
  });

  it("reports a stale build if a contract or library source has changed or been emptied", async () => {
    appendFileSync(join(root, OWN), " ");
    expect(await reasonOf(root)).to.contain(OWN);
    writeFileSync(join(root, OWN), SOURCES[OWN] as string);
    expect(await reasonOf(root)).to.equal(undefined);
    truncateSync(join(root, "node_modules", LIBRARY));
    expect(await reasonOf(root)).to.contain(LIBRARY);
  });

  it("reports a stale build if the compiler settings of a packed contract have changed", async () => {
    const changed: typeof settingsOf = (source) => ({ ...settingsOf(source), viaIR: source === OWN });
    expect(await reasonOf(root, changed)).to.contain(OWN);
  });

  it("stays current if only sources outside the packed build, or their compiler settings, change", async () => {
    appendFileSync(join(root, "contracts/mocks/Mock.sol"), " ");
    mkdirSync(join(root, "contracts/games"));
    writeFileSync(join(root, "contracts/games/Duel.sol"), "contract Duel {}");
    const changed: typeof settingsOf = (source) => ({ ...settingsOf(source), viaIR: source.includes("/mocks/") });
    expect(await reasonOf(root, changed)).to.equal(undefined);
  });

  it("reports a stale build if the packed file is damaged or missing", async () => {
    const file = join(root, PACKED_BUILD);
    truncateSync(file, 100);
    expect(await reasonOf(root)).to.contain(PACKED_BUILD);
    writeFileSync(file, "<<<<<<< ours");
    expect(await reasonOf(root)).to.contain(PACKED_BUILD);
    expect(await reasonOf(temporaryFolder("packed-"))).to.contain(PACKED_BUILD);
  });

  it("recompiles the contracts only if the packed build is stale", async () => {
    const build: ArtifactSource = () => Promise.resolve({ abi: [], bytecode: "0x01" });
    const reasons: string[] = [];
    const compile = (reason: string): Promise<void> => Promise.resolve(void reasons.push(reason));
    expect(await (await presentArtifacts(build, compile, root))("Gateway")).not.to.have.property("bytecode", "0x01");
    expect(reasons).to.deep.equal([]);
    appendFileSync(join(root, OWN), " ");
    expect(await (await presentArtifacts(build, compile, root))("Gateway")).to.have.property("bytecode", "0x01");
    expect(reasons).to.have.length(1);
  });

  it("packs the compiled ABIs and bytecode deterministically, and reads them back unchanged", async () => {
    const text = await packBuild();
    expect(await packBuild()).to.equal(text);
    // Compressing the whole build takes several seconds.
    const written = scaled(text.slice(0, 50_000), text);
    await writePacked(written, root);
    expect(await readPacked(root)).to.equal(written);
    const { contracts } = JSON.parse(text) as { readonly contracts: Readonly<Record<string, ContractArtifact>> };
    const build = buildArtifacts();
    for (const name of CONTRACT_NAMES) {
      const { abi, bytecode, deployedBytecode } = await build(name);
      expect(contracts[sourceOf(name)], name).to.deep.include({ abi, bytecode, deployedBytecode });
    }
  });
});
