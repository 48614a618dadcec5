import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect } from "chai";
import { keccak256 } from "ethers";
import { artifacts } from "hardhat";
import { buildCompilations, fingerprintOf } from "../../deploy/build/compilation";
import { lastPacked } from "../../deploy/build/packedArtifacts";
import { CONTRACT_NAMES, sourceOf } from "../../deploy/contracts";
import { SERVED_CODE } from "../../protocol/releases/servedCode";
import { CREATION_CODE, FROZEN_SOURCES } from "./frozenContracts";

const FROZEN =
  "The contracts of 3.0.0 are frozen, because deployed networks depend on their exact bytecode. The bytecode ends " +
  "with a hash of all its inputs, so this also freezes comments, file names, OpenZeppelin, the compiler and its " +
  "settings. Undo the change, and put new behavior into a new contract (docs/concepts/releases.md)";

const DEPLOYED = CONTRACT_NAMES.filter((name) => !sourceOf(name).startsWith("contracts/game/samples/"));

function hashOfSource(source: string): string | undefined {
  const path = join(source.startsWith("@") ? "node_modules" : "", source);
  return existsSync(path) ? createHash("sha256").update(readFileSync(path)).digest("hex").slice(0, 16) : undefined;
}

describe("The contracts of 3.0.0", () => {
  it("have unchanged sources", () => {
    const changed = Object.keys(FROZEN_SOURCES).filter((source) => hashOfSource(source) !== FROZEN_SOURCES[source]);
    expect(changed, `${FROZEN}. Changed sources`).to.deep.equal([]);
  });

  it("compile to the creation code that was released", async () => {
    const changed: string[] = [];
    for (const [source, hash] of Object.entries(CREATION_CODE)) {
      const { bytecode } = await artifacts.readArtifact(`${source}:${basename(source, ".sol")}`);
      if (keccak256(bytecode) !== hash) changed.push(source);
    }
    expect(changed, `${FROZEN}. Changed contracts`).to.deep.equal([]);
  });

  it("are in the packed build, from which tasks deploy, with the creation code that was released", async () => {
    const packed = await lastPacked();
    const found: Record<string, string> = {};
    for (const name of DEPLOYED) found[sourceOf(name)] = keccak256((await packed(name)).bytecode);
    expect(found, FROZEN).to.include(CREATION_CODE);
  });
});

describe("SERVED_CODE", () => {
  it("has the fingerprint of every contract that can be deployed, apart from the sample games", async () => {
    const compilations = buildCompilations();
    for (const name of DEPLOYED) {
      const fingerprint = fingerprintOf(await compilations(name));
      const advice = `If ${name} is new, add ${JSON.stringify(fingerprint)} to protocol/releases/servedCode.ts`;
      expect(SERVED_CODE[name], advice).to.deep.equal(fingerprint);
    }
  });
});
