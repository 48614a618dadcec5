import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { WITHOUT_DOTENV } from "../../../../tasks/dotenv/ignoreDotenv";
import { hardhat, plainEnvironment, type Outcome } from "../../../support/processes/commandLine";
import { temporaryFolder } from "../../../support/temporaryFolder";

const REPOSITORY = resolve(__dirname, "../../../..");
/** A user's shell lacks what this test run has set. */
const SHELL = { IGNORE_DOTENV: "", CUSTOM_RPC: "", CUSTOM_CHAIN_ID: "31338" };
/** The error of this task shows which URL it got. Its network has no default URL to fall back on. */
const TASK = ["qcp:status", "--network", "custom"];

/** A script or test that starts a task, and prints its error. */
const STARTING_TASK = `const { spawnSync } = require("node:child_process");
const args = [require.resolve("hardhat/internal/cli/cli.js"), ...${JSON.stringify(TASK)}];
console.log(spawnSync(process.execPath, args, { env: { ...process.env, CUSTOM_RPC: "child" } }).stderr.toString());`;

describe(".env in a checkout", () => {
  let folder: string;

  const write = (path: string, content: string): void => writeFileSync(join(folder, path), content);
  const run = (args: readonly string[], shell: Readonly<Record<string, string>> = {}, cwd = folder): Promise<Outcome> =>
    hardhat(args, { ...SHELL, ...shell }, undefined, cwd);

  before(() => {
    folder = temporaryFolder("checkout-");
    for (const shared of ["node_modules", "protocol", "runtime", "tasks", "tools"]) {
      symlinkSync(join(REPOSITORY, shared), join(folder, shared), "junction");
    }
    for (const file of ["hardhat.config.ts", "tsconfig.json", "package.json"]) {
      cpSync(join(REPOSITORY, file), join(folder, file));
    }
    mkdirSync(join(folder, "contracts"));
    write("startTask.js", STARTING_TASK);
  });

  it("is read by a task, from any folder, and by a script, and yields to the shell", async () => {
    write(".env", "\ufeffCUSTOM_RPC = file\r\n");
    write("script.js", "console.log(hre.config.networks.custom.url);");
    expect((await run(TASK)).output).to.contain("custom file: not a URL");
    expect((await run(TASK, {}, join(folder, "contracts"))).output).to.contain("custom file: not a URL");
    expect((await run(TASK, { CUSTOM_RPC: "shell\r" })).output).to.contain("custom shell: not a URL");
    expect((await run(["run", "--no-compile", "script.js"])).output).to.equal("file\n");
  });

  describe("that cannot be read", () => {
    before(() => write(".env", "garbage\n"));

    it("stops a task without a stack trace, unless the shell says to ignore the file", async () => {
      const { code, output } = await run(TASK, { CUSTOM_RPC: "shell" });
      expect(code).to.equal(1);
      expect(output)
        .to.contain(".env, line 1")
        .and.not.match(/^ +at /m);
      expect((await run(TASK, { ...WITHOUT_DOTENV, CUSTOM_RPC: "shell" })).output).to.contain("custom shell");
    });

    it("does not affect the compiler or the help", async () => {
      for (const args of [
        ["compile", "--no-typechain"],
        ["help", "deploy"],
        ["deploy", "--help"],
      ]) {
        const { code, output } = await run(args);
        expect(code, output).to.equal(0);
      }
    });

    it("does not affect a task that a test, a benchmark or an npm script starts", async () => {
      expect((await run(["test", "--no-compile", "startTask.js"])).output).to.contain("custom child");
      const options = { cwd: folder, env: { ...plainEnvironment(), ...SHELL }, encoding: "utf8" } as const;
      for (const runner of [["--require", "hardhat/register"], ["tools/build/tsx.cjs"]]) {
        expect(execFileSync(process.execPath, [...runner, "startTask.js"], options)).to.contain("custom child");
      }
    });
  });
});
