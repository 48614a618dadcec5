import { spawnSync } from "node:child_process";
import { resolve } from "node:path";
import { expect } from "chai";
import { engines } from "../../../package.json";
import { plainEnvironment } from "./commandLine";

const REPOSITORY = resolve(__dirname, "../../..");

/** Runs Node.js with these arguments, while `process.versions.node` reports another version. */
export function runAsVersion(version: string, args: readonly string[]) {
  const disguise = `Object.defineProperty(process.versions, "node", { value: "${version}" })`;
  const preload = ["--import", `data:text/javascript,${encodeURIComponent(disguise)}`];
  const env = { ...plainEnvironment(), NODE_OPTIONS: "" };
  return spawnSync(process.execPath, [...preload, ...args], { cwd: REPOSITORY, env, encoding: "utf8" });
}

/** Expects a program to fail on an old version of Node.js, and to print only one line, which names both versions. */
export function expectRefusal(args: readonly string[], version = "24.16.0"): void {
  const { status, stdout, stderr } = runAsVersion(version, args);
  expect({ status, stdout }, stderr).to.deep.equal({ status: 1, stdout: "" });
  expect(stderr.trimEnd().split("\n")).to.have.lengthOf(1);
  expect(stderr).to.contain(version).and.contain(engines.node.replace(">=", ""));
}
