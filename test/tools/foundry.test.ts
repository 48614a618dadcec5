import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { expect } from "chai";
import { DEFAULT_SETTINGS, SOLC_VERSION, settingsOf, type CodeSettings } from "../../tools/compiler/settings";
import { allSources } from "../../tools/contractSources";

const [, DEFAULT_PROFILE = "", GAMES_PROFILE = ""] = readFileSync("foundry.toml", "utf8").split(/^\[profile\..*/m);

/** Reads a string, number or boolean, or a list of them, which TOML writes as JSON does. */
function valueOf<Value>(profile: string, key: string): Value {
  const [, text = "null"] = new RegExp(String.raw`^${key} = (\[[^\]]*\]|.*)`, "m").exec(profile) ?? [];
  return JSON.parse(text.replace(/,\s*\]$/, "]")) as Value;
}

/** Returns the settings of the profile that builds a source: the games' profile if the default one skips it. */
function forgeSettingsOf(source: string): CodeSettings {
  const restrictions = DEFAULT_PROFILE.matchAll(/paths = "(.*)", max_optimizer_runs = (\d+)/g);
  const maxRuns = Array.from(restrictions).find(([, path]) => path === source)?.[2];
  const isSkipped = valueOf<string[]>(DEFAULT_PROFILE, "skip").some((glob) => posix.matchesGlob(source, glob));
  const settings = {
    evmVersion: valueOf<string>(DEFAULT_PROFILE, "evm_version"),
    viaIR: valueOf<boolean>(DEFAULT_PROFILE, "via_ir"),
    optimizer: {
      enabled: valueOf<boolean>(DEFAULT_PROFILE, "optimizer"),
      runs: Number(maxRuns ?? valueOf<number>(DEFAULT_PROFILE, "optimizer_runs")),
    },
  };
  return isSkipped ? { ...settings, metadata: { appendCBOR: valueOf(GAMES_PROFILE, "cbor_metadata") } } : settings;
}

describe("foundry.toml", () => {
  const sources = allSources(".").map((path) => `contracts/${path}`);

  it("gives every source the compiler and the settings that Hardhat gives it", () => {
    expect(valueOf(DEFAULT_PROFILE, "solc")).to.equal(SOLC_VERSION);
    for (const source of sources) expect(forgeSettingsOf(source), source).to.deep.equal(settingsOf(source));
  });

  it("has a compiler profile for each number of optimizer runs, with the highest first", () => {
    const profiles = DEFAULT_PROFILE.matchAll(/name = "\w+", optimizer_runs = (\d+)/g);
    const offered = [DEFAULT_SETTINGS.optimizer.runs, ...Array.from(profiles, ([, runs]) => Number(runs))];
    const needed = new Set(sources.map((source) => settingsOf(source).optimizer.runs));
    expect(offered).to.deep.equal([...needed].sort((a, b) => b - a));
  });

  it("builds into .data, and not into Hardhat's folders", () => {
    for (const profile of [DEFAULT_PROFILE, GAMES_PROFILE]) {
      for (const key of ["out", "cache_path"]) expect(valueOf(profile, key), key).to.match(/^\.data\/forge\//);
    }
  });

  it("does not make Slither build with Forge, which it would prefer to Hardhat", () => {
    const config: unknown = JSON.parse(readFileSync("slither.config.json", "utf8"));
    expect(config).to.include({ compile_force_framework: "hardhat" });
  });
});
